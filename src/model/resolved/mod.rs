//! The resolved platform: names, addresses, files and pods. The templates only turn them into YAML.

mod access;
mod amounts;
mod authorization;
mod cluster;
mod component;
mod configuration;
mod connectors;
mod context;
mod controller;
mod endpoint;
mod env_order;
mod exporter;
mod facts;
mod files;
mod free_form;
mod http;
mod ingress_path;
mod instance;
pub(crate) mod jars;
mod kept;
mod labels;
mod naming;
mod object;
mod placement;
mod pod;
mod properties;
pub(crate) mod scripts;
mod secret_files;
mod security;
mod service;
mod startup;
mod telemetry;
mod token_urls;
mod topics;
pub(crate) mod variables;
mod volumes;

pub use crate::passwords::holds_secret;
pub(crate) use crate::passwords::looks_secret;
pub use access::protect;
pub(crate) use access::{clients_rule, open_ports, open_rule, policy, ports};
pub use amounts::{brokers_needed, check_resources, counts_brokers};
pub use authorization::{
    ANONYMOUS, AUTHORIZED, Authorizer, authorize, check_user, has_authorizer, is_subject, principal,
};
pub(crate) use authorization::{NODE, node_rule};
pub(crate) use cluster::addresses;
pub use cluster::{Cluster, Node, Pool, Roles};
pub use component::{Component, License};
pub use configuration::{check_config, of_kafka};
pub(crate) use connectors::{check_token_urls, mirror_passwords, quoted_password, secret_of_connector};
pub use connectors::{connector_secret, connector_secrets};
pub use context::Context;
pub use context::host;
pub(crate) use controller::{CONTROLLER_CLIENTS, ControllerRole};
pub use endpoint::{Audience, Endpoint};
pub(crate) use endpoint::{bootstrap_servers, host_in};
pub(crate) use exporter::PlacedExporter;
pub use facts::{CONTROLLER_LISTENER, Controllers, Ensemble, Facts, Kafka, MIGRATION, Peers};
pub use files::Files;
pub use free_form::check_reference;
pub(crate) use free_form::{check_pem, move_to_secret};
pub(crate) use http::reloads_users;
pub use http::{HttpSecurity, HttpServer, jetty_login};
pub use instance::{Instance, InstancePlan, unless_set};
pub(crate) use labels::{
    BATCH_ANNOTATION, CLOSING_ANNOTATION, POOL as POOL_LABEL, POOL_ROLE, STAGE_ROLE, TEAM as TEAM_LABEL, all_pools,
};
pub use labels::{
    MAIN, PLATFORM as PLATFORM_LABEL, STAGE as STAGE_LABEL, check_keys, check_labels, platform as platform_labels,
};
pub use naming::{DEPLOYMENT, JOB, STATEFUL_SET, check as check_naming, object_name, release};
pub(crate) use naming::{headless_service, kept, service as service_name};
pub use object::TemplateObject;
pub(crate) use placement::affinity;
pub(crate) use pod::probe;
pub use pod::{Handler, Java, METRICS, NamedPort, env, env_from_field};
pub use properties::Properties;
pub use secret_files::SecretFiles;
pub use security::{Identity, Security, Tls, check_mechanisms};
pub(crate) use security::{JAAS_PASSWORD, UNWIRED_CLIENT};
pub use service::{expose, fields as service_fields, port as service_port};
pub(crate) use startup::Startup;
pub(crate) use telemetry::{keep_jmx, with_jmx};
pub use telemetry::{telemetry, telemetry_secrets};
pub(crate) use token_urls::{ALLOWED_URLS, TOKEN_URL, is_allowable, token_urls};
pub(crate) use topics::{SELF_BALANCING, TIERED_STORAGE, check_tiered, enable_migration, has_tiered_storage};
pub use topics::{default_min_isr, default_replicas, enterprise, replication, topic_defaults};

pub use crate::moved::in_resolved::*;
pub(crate) use authorization::checks_acls;
pub(crate) use security::KEY_STORE;
pub(crate) use volumes::{SECRETS_VOLUME, secret_path};
