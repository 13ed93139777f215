//! The Job that waits until one stage of a migration from ZooKeeper to KRaft is complete.

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use serde_json::json;

use super::step::Step;
use crate::model::component::derived::{CLIENT, OPERATION, operation, program_login};
use crate::model::part::format::in_namespace;
use crate::model::part::secret::SecretKey;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Context, Files, Instance, Kafka, Properties, env, unless_set};
use crate::model::section::Metadata;
use crate::model::values::Values;
use crate::monitoring::threshold;

/// Returns the Job of the current stage, or `None` outside a migration.
pub fn job(context: &Context, findings: &mut Findings) -> Option<Instance> {
    let values = context.values;
    let facts = &context.facts;
    let (true, Some(ensemble)) = (facts.metadata.is_migrated(), &facts.ensemble) else { return None };
    check(context, findings);
    let brokers = &values.kafka;
    let stage = json!(facts.metadata);
    let stage = stage.as_str().unwrap_or_default();
    let broker_hosts = facts.brokers.as_ref().map_or(&[][..], |kafka| &kafka.hosts);
    let controller_hosts = facts.controllers.as_ref().map_or(&[][..], |controllers| &controllers.hosts);
    // Below this share, the alert says that the disk is nearly full.
    let share = threshold("KafkaDiskNearlyFull", &values.monitoring.alerts.thresholds);
    let mut operation = operation(context, "migration");
    operation["jolokiaPort"] = brokers.roll_gate.port.0.into();
    operation["migration"] = json!({
        "stage": stage,
        "clusterId": values.kraft.cluster_id.0,
        "brokers": broker_hosts,
        "controllers": controller_hosts,
        "zookeeper": ensemble.connect,
        "freeShare": share,
    });
    let mut config = Files::default();
    config.text(OPERATION, format!("{operation}\n"));
    // These files and the variables are for a `migration.sh` among the user's templates.
    config
        .file("jolokia.sh", "part/jolokia.sh")
        .addresses("brokers", broker_hosts)
        .addresses("controllers", controller_hosts)
        .text("zookeeper", format!("{}\n", ensemble.connect));
    let mut settings =
        vec![env("CPGEN_CLUSTER_ID", &values.kraft.cluster_id.0), env("CPGEN_JOLOKIA_PORT", brokers.roll_gate.port.0)];
    let (login, secrets) = match (facts.metadata, &facts.brokers) {
        (Metadata::MigrationCheck, Some(kafka)) => {
            settings.push(env("CPGEN_FREE_SHARE", share));
            to_brokers(&values.provisioning.workload(), kafka)
        }
        (Metadata::MigrationBack, _) => to_zookeeper(values),
        _ => Default::default(),
    };
    config.properties("login.properties", &login);
    let script = "kraft/migration.sh";
    Some(Step { role: "migration", stage, script, env: settings, files: config, secrets }.instance(context))
}

/// Properties of a login, and those whose values are in Secrets.
type Login = (Properties, IndexMap<String, SecretKey>);

fn to_brokers(workload: &Workload, kafka: &Kafka) -> Login {
    let derived = kafka.security.secrets(CLIENT).into_iter().collect();
    (program_login(workload, kafka), unless_set(&workload.config, workload.config_from_secrets.clone(), &derived))
}

/// Returns the login that brokers have.
fn to_zookeeper(values: &Values) -> Login {
    let brokers = &values.kafka;
    let is_of_zookeeper = |property: &str| property.starts_with("zookeeper.");
    let mut login = Properties::default();
    for (property, value) in brokers.config.iter().filter(|(property, _)| is_of_zookeeper(property)) {
        login.set(property, value);
    }
    let mut secrets = brokers.config_from_secrets.clone();
    secrets.retain(|property, _| is_of_zookeeper(property));
    (login, secrets)
}

/// Reports settings with which a migration would fail, or could not be watched.
fn check(context: &Context, findings: &mut Findings) {
    const RULE: &str = "cannot-migrate";
    const PROVIDERS: &str = "confluent.authorizer.access.rule.providers";
    const PROTOCOL: &str = "inter.broker.protocol.version";
    let values = context.values;
    if !values.kafka.enabled {
        let fix = "migrate with the values of the platform that has the brokers";
        context.error(findings, RULE, &["kafka", "enabled"], "a migration needs the brokers", fix);
    }
    if values.kraft.cluster_id.0.is_empty() {
        let sentence = "controllers need the cluster id that the brokers have";
        let broker = context.facts.brokers.as_ref().and_then(|kafka| kafka.hosts.first()?.split('.').next());
        let disk = values.kafka.storage.keys().next().map_or("", String::as_str);
        let namespace = in_namespace(values.namespace.as_ref().map(|namespace| namespace.0.as_str()));
        let fix = format!(
            "set it to the `cluster.id` that `kubectl exec{namespace} {} -- cat /var/lib/kafka/{disk}/logs/meta.properties` prints",
            broker.unwrap_or_default()
        );
        context.error(findings, "missing-cluster-id", &["kraft", "clusterId"], sentence, fix);
    }
    if values.kafka.config.contains_key(PROTOCOL) {
        let sentence = "brokers hold back their protocol, and controllers need the newest of 7.9";
        let fix = "remove it, and apply this before the migration: brokers restart once";
        context.error(findings, RULE, &["kafka", "config", PROTOCOL], sentence, fix);
    }
    let providers = values.kafka.config.get(PROVIDERS).filter(|_| !context.facts.metadata.is_in_zookeeper());
    if providers.is_some_and(|list| list.split(',').any(|provider| provider.trim() == "ZK_ACL")) {
        let sentence = "brokers on KRaft cannot read their ACLs from ZooKeeper";
        let fix = "use kafka.authorization, or render each stage with platform.metadata, and write `KRAFT_ACL` for \
                   `ZK_ACL` from `migration-brokers` on";
        context.error(findings, RULE, &["kafka", "config", PROVIDERS], sentence, fix);
    }
    for (section, is_on) in [
        (["kafka", "rollGate"], values.kafka.roll_gate.enabled),
        (["kraft", "formatGuard"], values.kraft.format_guard.enabled),
    ] {
        if !is_on {
            let sentence = "nobody could see if a stage is complete";
            let path = [&section[..], &["enabled"]].concat();
            context.error(findings, RULE, &path, sentence, "remove it, at least until the migration is over");
        }
    }
    if values.kafka.roll_gate.port != values.kraft.format_guard.port {
        let path = ["kraft", "formatGuard", "port"];
        let sentence = "controllers and brokers answer on different ports";
        context.error(findings, RULE, &path, sentence, "set it to the port of kafka.rollGate");
    }
}
