//! Quotas of users and of client ids.

use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::acls::ALL;
use super::users::has_managed_logins;
use crate::model::part::format::Count;
use crate::model::part::quantity::Bytes;
use crate::model::resolved::Context;

/// The section with the quotas of client ids.
pub const SECTION: &str = "clientQuotas";

const UNUSED: &str = "unused-quota";

/// Quotas of a user or a client id, for each broker.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Quotas {
    /// Bytes per second that it may write.
    pub producer_byte_rate: Option<Bytes>,
    /// Bytes per second that it may read.
    pub consumer_byte_rate: Option<Bytes>,
    /// Share of the time of a broker's threads, in percent of one thread.
    pub request_percentage: Option<Count>,
    /// Topics and partitions per second that it may create or delete.
    pub controller_mutation_rate: Option<Count>,
}

impl Quotas {
    /// Returns those that are set, by Kafka's names.
    pub(super) fn wanted(&self) -> Map<String, Value> {
        let rate = |rate: &Option<Bytes>| rate.as_ref().map(Bytes::count);
        let number = |number: Option<Count>| number.map(|number| u64::from(number.0));
        let all = [
            ("producer_byte_rate", rate(&self.producer_byte_rate)),
            ("consumer_byte_rate", rate(&self.consumer_byte_rate)),
            ("request_percentage", number(self.request_percentage)),
            ("controller_mutation_rate", number(self.controller_mutation_rate)),
        ];
        all.into_iter().filter_map(|(name, number)| Some((name.to_string(), number?.into()))).collect()
    }
}

/// Reports quotas of client ids that Kafka would refuse or never use.
pub fn check(context: &Context, findings: &mut Findings) {
    check_each(context, findings);
    let everybody = context.values.users.get(ALL).filter(|user| !user.is_absent());
    let of_all_users = everybody.and_then(|user| user.quotas.as_ref()).map(Quotas::wanted).unwrap_or_default();
    for (id, quotas) in &context.values.client_quotas {
        let path = [SECTION, id];
        check_default_name(context, &path, id, findings);
        if id.is_empty() {
            context.error(
                findings,
                "bad-format",
                &path,
                "Kafka takes no quota for an empty client id",
                "write `\"*\"` for the default",
            );
        }
        if has_managed_logins(context) {
            let sentence = "the provider of this Kafka cluster manages quotas";
            context.error(findings, "managed-logins", &path, sentence, "set them where you manage the cluster");
        }
        if let Some(name) = quotas.wanted().keys().find(|name| of_all_users.contains_key(*name)) {
            let sentence = format!("Kafka never uses this `{name}`, because the default for all users comes first");
            context.warning(findings, UNUSED, &path, sentence, "move the default from `users` to `clientQuotas`");
        }
    }
}

/// The least that a client can work with: one batch of a producer a second, or a few requests.
const LEAST: [(&str, &str, u64); 3] = [
    ("producer_byte_rate", "producerByteRate", 16 << 10),
    ("consumer_byte_rate", "consumerByteRate", 16 << 10),
    ("request_percentage", "requestPercentage", 3),
];

/// Warns of quotas that stop their clients, or that a plugin replaces.
fn check_each(context: &Context, findings: &mut Findings) {
    const CALLBACK: &str = "client.quota.callback.class";
    let values = context.values;
    let of_users = values.all_users().filter(|(.., user)| !user.is_absent()).filter_map(|(team, name, user)| {
        let path = team.into_iter().flat_map(|team| ["teams", team]).chain(["users", name, "quotas"]);
        Some((path.collect::<Vec<_>>(), user.quotas.as_ref()?))
    });
    let of_clients = values.client_quotas.iter().map(|(id, quotas)| (vec![SECTION, id], quotas));
    let own = values.provisioning.platform_quotas.iter().map(|quotas| (vec!["provisioning", "platformQuotas"], quotas));
    let mut brokers = context.facts.cluster.pools.iter().filter(|pool| pool.roles.is_broker);
    let mut has_plugin =
        brokers.any(|pool| pool.workload.config.get(CALLBACK).is_some_and(|class| !class.trim().is_empty()));
    for (path, quotas) in of_users.chain(of_clients).chain(own) {
        let wanted = quotas.wanted();
        if !wanted.is_empty() && std::mem::take(&mut has_plugin) {
            let sentence = format!("the plugin in `{CALLBACK}` replaces Kafka's own quotas, such as these");
            context.warning(
                findings,
                UNUSED,
                &path,
                sentence,
                "remove the quotas or the plugin, unless the plugin reads them",
            );
        }
        // The platform's clients need more, which `platform-quota` says.
        for (name, key, least) in LEAST.into_iter().filter(|_| path[0] != "provisioning") {
            let Some(limit) = wanted.get(name).and_then(Value::as_u64).filter(|limit| *limit < least) else { continue };
            let (sentence, fix) = match name {
                "request_percentage" => (
                    format!("clients get {limit}% of one thread, and are throttled all the time"),
                    "write 25 or more".to_owned(),
                ),
                _ if limit < 1 << 10 => (
                    format!("clients get {limit} bytes a second, and time out"),
                    format!("write the unit, as in `{}Mi`", limit.max(1)),
                ),
                _ => (
                    format!("clients get {limit} bytes a second, which is less than one batch"),
                    "write `100Ki` or more".to_owned(),
                ),
            };
            context.warning(findings, "small-quota", &[&path[..], &[key]].concat(), sentence, fix);
        }
    }
}

/// Warns of the name with which Kafka's tools print a default.
pub fn check_default_name(context: &Context, path: &[&str], name: &str, findings: &mut Findings) {
    if name == "<default>" {
        context.warning(
            findings,
            UNUSED,
            path,
            "Kafka takes `<default>` as an ordinary name",
            "write `\"*\"` for the default",
        );
    }
}

/// Returns the client ids as the program reads them.
pub fn wanted(context: &Context) -> Map<String, Value> {
    context.values.client_quotas.iter().map(|(id, quotas)| (id.clone(), json!({ "quotas": quotas.wanted() }))).collect()
}
