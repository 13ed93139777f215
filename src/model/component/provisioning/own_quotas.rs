//! The quotas of the platform's own clients, which a default quota would limit like any other.

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use serde_json::{Map, Value};

use super::Quotas;
use super::acls::ALL;
use super::quotas::SECTION;
use crate::model::component::servers;
use crate::model::resolved::{ANONYMOUS, Context, Identity, Kafka};

const KEY: &str = "provisioning.platformQuotas";

/// Each quota by Kafka's name and by its key, the least that servers and that Jobs can work with, and a value that limits neither.
const NEEDS: [(&str, &str, [u64; 2], &str); 4] = [
    ("producer_byte_rate", "producerByteRate", [100 << 20, 1 << 20], "1Gi"),
    ("consumer_byte_rate", "consumerByteRate", [100 << 20, 1 << 20], "1Gi"),
    ("request_percentage", "requestPercentage", [200, 50], "1000"),
    ("controller_mutation_rate", "controllerMutationRate", [100, 100], "1000"),
];

/// Returns how the clients of a listener prove who they are. `None`: they are anonymous, or only their provider knows.
pub(super) fn identity(kafka: Option<&Kafka>) -> Option<Identity> {
    let is_named = |(Identity::Login(at) | Identity::Certificate(at)): &Identity| !at.secret.is_empty();
    kafka?.security.identity("", &IndexMap::new()).filter(is_named)
}

/// Warns of default quotas that slow the platform down.
pub(super) fn check(context: &Context, findings: &mut Findings) {
    let (values, facts) = (context.values, &context.facts);
    let wanted = |quotas: Option<&Quotas>| quotas.map(Quotas::wanted).unwrap_or_default();
    let of_user = |name: &str| {
        wanted(values.users.get(name).filter(|user| !user.is_absent()).and_then(|user| user.quotas.as_ref()))
    };
    let running = servers().filter(|server| {
        server.interfaces.is_some_and(|all| !all(values).is_empty()) || server.key == "ksql" && values.ksql.enabled
    });
    let mirrors = values.mirrors.values().any(|mirror| mirror.is_running()).then_some("the mirrors");
    let clients = [
        (running.map(|server| server.title).chain(mirrors).collect(), &facts.kafka),
        (vec!["the Jobs"], &facts.brokers),
    ];
    let is_anonymous = |kafka: &Option<Kafka>| identity(kafka.as_ref()).is_none();
    let exempt = [wanted(values.provisioning.platform_quotas.as_ref()), of_user(ANONYMOUS)];
    if !exempt[0].is_empty() && clients.iter().all(|(_, kafka)| is_anonymous(kafka)) {
        let sentence =
            "Kafka cannot tell the platform's clients from others, because they have no login that cpgen knows";
        let path = ["provisioning", "platformQuotas"];
        return context.warning(findings, "unused-quota", &path, sentence, "set `security.mode: strict`, or remove it");
    }
    for (name, key, [_, least], ample) in NEEDS {
        if exempt[0].get(name).and_then(Value::as_u64).is_some_and(|limit| limit < least) {
            let (path, fix) = (["provisioning", "platformQuotas", key], format!("write `{ample}`"));
            context.warning(findings, "platform-quota", &path, "even the Jobs need more than this", fix);
        }
    }
    let defaults: [(&[&str], Map<String, Value>); 2] =
        [(&["users", ALL, "quotas"], of_user(ALL)), (&[SECTION, ALL], wanted(values.client_quotas.get(ALL)))];
    for (path, limits) in defaults {
        let (mut names, mut lacking): (Vec<&str>, [IndexMap<&str, &str>; 2]) = Default::default();
        for (group, (titles, kafka)) in clients.iter().enumerate().filter(|(_, (titles, _))| !titles.is_empty()) {
            let way = usize::from(is_anonymous(kafka));
            let is_low =
                |name: &str, least: u64| limits.get(name).and_then(Value::as_u64).is_some_and(|limit| limit < least);
            let low = NEEDS
                .iter()
                .filter(|(name, _, least, _)| is_low(name, least[group]) && !exempt[way].contains_key(*name));
            let low: Vec<(&str, &str)> = low.map(|(_, key, _, ample)| (*key, *ample)).collect();
            names.extend(titles.iter().filter(|_| !low.is_empty()));
            lacking[way].extend(low);
        }
        if !names.is_empty() {
            let sentence = format!("this default also limits the platform's own clients: {}", names.join(", "));
            context.warning(findings, "platform-quota", path, sentence, fix(context, &lacking));
        }
    }
}

/// `lacking` has the quotas that clients with a login lack, and those that anonymous ones lack.
fn fix(context: &Context, lacking: &[IndexMap<&str, &str>; 2]) -> String {
    let setting = |key: &str, quotas: &IndexMap<&str, &str>| {
        let pairs: Vec<String> = quotas.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        format!("`{key}: {{ {} }}`", pairs.join(", "))
    };
    let kafka = &context.values.kafka;
    if !lacking[1].is_empty() && !kafka.enabled {
        return "raise it, or list the platform's user in `users` with quotas of its own, and accept this warning"
            .to_owned();
    }
    // A quota for anonymous clients would replace the default for everybody.
    if !lacking[1].is_empty() && !kafka.listeners.values().any(|listener| listener.authenticates()) {
        return format!("raise it, or set `security.mode: strict` and {}", setting(KEY, &lacking[1]));
    }
    let keys = [KEY, "users.ANONYMOUS.quotas"].into_iter().zip(lacking).filter(|(_, quotas)| !quotas.is_empty());
    format!("set {}", keys.map(|(key, quotas)| setting(key, quotas)).collect::<Vec<_>>().join(" and "))
}
