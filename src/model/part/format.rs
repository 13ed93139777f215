//! Types for scalars with a fixed format or range, each defined once.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use kube_verdict::schedule_problem;
use kube_verdict::source::excerpt;
use kube_verdict::text::{dns_1035_label, dns_label, dns_subdomain};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::values::FormatError;

/// Name of a platform: a DNS label, short enough for the suffixes that cpgen adds.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct PlatformName(#[schemars(regex(pattern = r"^[a-z]([-a-z0-9]{0,30}[a-z0-9])?$"))] pub String);

/// Checks the name of a disk or an additional cluster: a DNS label of at most 20 characters.
pub fn short_label(text: &str) -> Result<(), FormatError> {
    label_up_to(20, text, || format!("`{}` is not a short DNS label", excerpt(text)))
}

/// Checks a [`PlatformName`]: an RFC 1035 label of at most 32 characters, because names of Services begin with it.
pub fn platform_name(text: &str) -> Result<(), FormatError> {
    let sentence = || format!("`{}` cannot name a platform, since names of Services begin with it", excerpt(text));
    label_up_to(32, text, sentence)
}

fn label_up_to(most: usize, text: &str, sentence: impl Fn() -> String) -> Result<(), FormatError> {
    if text.len() <= most && dns_1035_label(text).is_empty() {
        return Ok(());
    }
    let fix = format!("use at most {most} of a-z, 0-9 and -, beginning with a letter and ending in a letter or digit");
    Err(FormatError { sentence: sentence(), fix })
}

/// Name of a Helm release.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct ReleaseName(#[schemars(regex(pattern = r"^[a-z0-9]([-a-z0-9.]{0,51}[a-z0-9])?$"))] pub String);

/// Checks a [`ReleaseName`] as Helm does (`chartutil.ValidateReleaseName`): at most 53 characters of `[a-z0-9.-]`.
pub fn release_name(text: &str) -> Result<(), FormatError> {
    if text.len() <= 53 && dns_subdomain(text).is_empty() {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not the name of a Helm release", excerpt(text)),
        fix: "write it as `helm list` shows it: at most 53 of a-z, 0-9, - and .".into(),
    })
}

/// A namespace: a DNS label (RFC 1123).
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Namespace(#[schemars(regex(pattern = r"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"))] pub String);

/// Returns the flag of kubectl for a namespace: ` -n streaming`.
pub(crate) fn in_namespace(name: Option<&str>) -> String {
    name.map(|name| format!(" -n {name}")).unwrap_or_default()
}

/// The fix for a text that is not a DNS label (RFC 1123).
pub const WRITE_LABEL: &str = "use at most 63 of a-z, 0-9 and -, beginning and ending with a letter or digit";

/// Checks a [`Namespace`].
pub fn namespace(text: &str) -> Result<(), FormatError> {
    if dns_label(text).is_empty() {
        return Ok(());
    }
    Err(FormatError { sentence: format!("`{}` is not a namespace", excerpt(text)), fix: WRITE_LABEL.into() })
}

/// A DNS domain: `cluster.local`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Domain(pub String);

/// Checks a [`Domain`]: DNS labels joined by dots.
pub fn domain(text: &str) -> Result<(), FormatError> {
    if text.len() <= 253 && text.split('.').all(|label| dns_label(label).is_empty()) {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not a DNS domain", excerpt(text)),
        fix: "write labels of a-z, 0-9 and - joined by dots, as in cluster.local".into(),
    })
}

/// An IPv4 or IPv6 address.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct IpAddress(pub String);

impl IpAddress {
    /// Returns it as it stands before a port.
    pub(crate) fn as_host(&self) -> String {
        if self.0.contains(':') { format!("[{}]", self.0) } else { self.0.clone() }
    }
}

/// Checks an [`IpAddress`].
pub(crate) fn ip_address(text: &str) -> Result<(), FormatError> {
    text.parse::<std::net::IpAddr>().map(drop).map_err(|_| FormatError {
        sentence: format!("`{}` is not an IP address", excerpt(text)),
        fix: "write one address without brackets, port or mask: `203.0.113.10`".into(),
    })
}

/// Name of a Secret.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct SecretName(pub String);

/// Checks a [`SecretName`]: like most object names, a DNS subdomain.
pub fn secret_name(text: &str) -> Result<(), FormatError> {
    if dns_subdomain(text).is_empty() {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` cannot be the name of a Secret", excerpt(text)),
        fix: "write its name alone: a-z, 0-9, - and ., beginning and ending with a letter or digit".into(),
    })
}

/// One or more options of the Java virtual machine: `-Dname=value`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct JvmOption(pub String);

/// Checks a [`JvmOption`]. Start scripts split all options at spaces, and Java takes the first word that is not an
/// option as the class to run.
pub fn jvm_option(text: &str) -> Result<(), FormatError> {
    let mut takes_word = false;
    for word in text.split_whitespace() {
        if !takes_word && !word.starts_with(['-', '@']) {
            return Err(FormatError {
                sentence: format!("Java takes `{}` for a class and not for an option", excerpt(word)),
                fix: "begin each option with `-`, and write it without blanks: `-Dname=value`".into(),
            });
        }
        // `--add-opens java.base/java.lang=ALL-UNNAMED`
        takes_word = word.starts_with("--") && !word.contains('=');
    }
    Ok(())
}

/// True if `text` is a DNS name, an IPv4 address, or an IPv6 address in brackets.
pub fn is_host(text: &str) -> bool {
    if let Some(inner) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        return inner.parse::<std::net::Ipv6Addr>().is_ok();
    }
    let label = |label: &str| {
        (1..=63).contains(&label.len()) && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_')
    };
    text.len() <= 253 && text.strip_suffix('.').unwrap_or(text).split('.').all(label)
}

/// Returns why a text is no host, and the fix. `form` says how to write one, if the cause is not its length.
pub(crate) fn host_mistake(written: &str, host: &str, form: &str) -> Option<(String, String)> {
    let longest_label = host.split('.').map(str::len).max().unwrap_or(0);
    let has_only_labels = host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let (cause, fix) = match (longest_label, host.len()) {
        _ if is_host(host) => return None,
        (length @ 64.., _) if has_only_labels => {
            (format!(": one of its labels has {length} characters"), "shorten it: DNS allows 63 between two dots")
        }
        (_, length @ 254..) if has_only_labels => {
            (format!(": it has {length} characters"), "shorten it: DNS allows 253")
        }
        _ => (String::new(), form),
    };
    Some((format!("`{}` is not a host that clients can dial{cause}", excerpt(written)), fix.to_owned()))
}

/// True if `text` is `host:port`.
pub fn is_address(text: &str) -> bool {
    text.rsplit_once(':').is_some_and(|(host, number)| is_host(host) && port(number).is_ok())
}

fn whole(text: &str, low: u64, high: u64, what: &str) -> Result<(), FormatError> {
    match text.parse::<u64>() {
        Ok(number) if (low..=high).contains(&number) => Ok(()),
        _ => Err(FormatError {
            sentence: format!("`{}` is out of range for {what}", excerpt(text)),
            fix: format!("write a whole number from {low} to {high}"),
        }),
    }
}

/// A TCP port.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct Port(#[schemars(range(min = 1, max = 65535))] pub u32);

/// Checks a [`Port`].
pub fn port(text: &str) -> Result<(), FormatError> {
    whole(text, 1, 65535, "a TCP port")
}

/// A node port in the default range of API servers (`--service-node-port-range`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct NodePort(#[schemars(range(min = 30000, max = 32767))] pub u32);

/// Checks a [`NodePort`].
pub fn node_port(text: &str) -> Result<(), FormatError> {
    whole(text, 30000, 32767, "a node port")
}

/// Number of pods. To run none, set `enabled: false`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct Replicas(#[schemars(range(min = 1, max = 1000))] pub u32);

/// Checks [`Replicas`].
pub fn replicas(text: &str) -> Result<(), FormatError> {
    if text == "0" {
        return Err(FormatError {
            sentence: "a component with 0 replicas does not run".into(),
            fix: "to stop its pods and keep its Services and disks, leave `replicas` as it was, and add `{ target: { kind: KIND, \
                  name: NAME }, merge: { spec: { replicas: 0 } } }` for its StatefulSet or Deployment to `patches`; `enabled: false` \
                  removes a component".into(),
        });
    }
    whole(text, 1, 1000, "a number of replicas")
}

/// Checks `kafka.replicas`, which may be 0 if pools have the brokers.
pub(crate) fn replicas_beside_pools(text: &str) -> Result<(), FormatError> {
    if text == "0" { Ok(()) } else { replicas(text) }
}

/// A duration in whole seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct Seconds(#[schemars(range(min = 0, max = 86400))] pub u32);

/// Checks [`Seconds`]: at most one day.
pub fn seconds(text: &str) -> Result<(), FormatError> {
    whole(text, 0, 86400, "a duration in seconds")
}

/// A number of at least 1, such as a threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct Count(#[schemars(range(min = 1, max = 1000000))] pub u32);

/// Checks a [`Count`].
pub fn count(text: &str) -> Result<(), FormatError> {
    whole(text, 1, 1_000_000, "a count")
}

/// A schedule as in a CronJob: `0 3 * * *`. May be empty.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Schedule(pub String);

/// Checks a [`Schedule`] as the API server does.
pub fn schedule(text: &str) -> Result<(), FormatError> {
    if text.is_empty() || !text.contains("TZ") && schedule_problem(text).is_none() {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not a schedule", excerpt(text)),
        fix: "write minute, hour, day of month, month and day of week: `0 3 * * *` is every night at three".into(),
    })
}

/// Kafka's `node.id` or `broker.id`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
pub struct NodeId(#[schemars(range(min = 0, max = 2000000000))] pub u32);

/// Checks a [`NodeId`]: it must fit into a Java int, even after the ordinal of the pod is added.
pub fn node_id(text: &str) -> Result<(), FormatError> {
    whole(text, 0, 2_000_000_000, "a node id")
}

/// Kafka's cluster id: 16 bytes in base64url, 22 characters, as `kafka-storage random-uuid` prints it. May be empty.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct ClusterId(#[schemars(regex(pattern = r"^([A-Za-z0-9_][A-Za-z0-9_-]{21})?$"))] pub String);

impl ClusterId {
    /// Returns the cluster id with these bytes, except for the highest bit. It is always 0, because Kafka refuses ids
    /// that begin with `-`, the base64url character for 62.
    pub fn of(mut bytes: [u8; 16]) -> ClusterId {
        bytes[0] &= 0x7f;
        ClusterId(URL_SAFE_NO_PAD.encode(bytes))
    }
}

/// Checks a [`ClusterId`] like `kafka-storage format`, which parses it as `org.apache.kafka.common.Uuid`.
pub fn cluster_id(text: &str) -> Result<(), FormatError> {
    // Kafka compares the text, and takes any last character. Bitnami's chart draws all 22 at random.
    let is_id = text.len() == 22 && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
    if text.is_empty() || is_id && !text.starts_with('-') {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not a cluster id", excerpt(text)),
        fix: "write 16 bytes in base64url (22 characters, not beginning with -), or take the one that `cpgen init` \
              writes"
            .into(),
    })
}
