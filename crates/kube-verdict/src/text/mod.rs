//! The text forms of Kubernetes: names, labels, quantities, durations, addresses, times and URLs, as the API server
//! reads them.
//!
//! A function that is named after a form, such as [`dns_label`], returns the problems of a text, in the words of the API
//! server (`k8s.io/apimachinery/pkg/util/validation`). There are none if the text is valid:
//!
//! ```
//! use kube_verdict::text::{Quantity, dns_label};
//!
//! assert!(dns_label("my-name").is_empty());
//! assert_eq!(dns_label("my.name"), ["must not contain dots"]);
//! assert_eq!(Quantity::parse("1.5Ki").map(Quantity::units), Some(1536));
//! ```
//!
//! An API server reads texts with Go's standard library. The crates `url`, `ipnet` and `humantime` accept other texts,
//! so they could not predict its verdict.

mod address;
mod base64;
mod domain_path;
mod duration;
mod name;
mod number;
mod path;
mod pattern;
mod pem;
mod quantity;
mod signer;
mod time;
mod url;

pub use address::{address, is_ip, is_ipv6, prefix_of};
pub(crate) use base64::has_line_break;
pub use base64::is_base64;
pub use domain_path::domain_prefixed_path;
pub use duration::go_duration;
pub use name::{
    DNS_LABEL, DNS_SUBDOMAIN, config_key, dns_1035_label, dns_label, dns_subdomain, env_name, header_name, label_key,
    label_value, path_segment, port_name, relaxed_env_name, underscored_subdomain, wildcard_subdomain,
};
pub use number::{in_range, percent, port};
pub use path::{local_path, no_backsteps, relative_path};
pub use pattern::{go_pattern, go_pattern_problem};
pub use pem::{Der, PemBlock};
pub use quantity::{Quantity, canonical_quantity, is_quantity, rounded_quantity};
pub(crate) use quantity::{QuantityParts, Unit};
pub use signer::{is_kubernetes_signer, signer_name, trust_bundle_name};
pub use time::{instant, is_micro_time, is_time};
pub use url::Url;
