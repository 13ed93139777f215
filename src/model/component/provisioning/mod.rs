//! The Jobs that make topics, users, connectors and schemas as the values want them: one for the platform, and one for
//! each team.

mod acls;
mod classes;
mod connectors;
mod grants;
mod groups;
mod index;
mod job;
mod kept;
mod mirrors;
mod offsets;
mod old_brokers;
mod own_quotas;
mod quotas;
mod schemas;
mod servers;
mod state;
mod statements;
mod teams;
mod topics;
mod users;
mod watcher;

pub use crate::model::part::file::Loaded;
pub use acls::Operation;
pub(crate) use acls::has_effect;
pub use connectors::Connector;
pub(crate) use connectors::ConnectorState;
pub use grants::ForeignGrants;
pub(crate) use grants::foreign_grant;
pub use groups::Group;
pub(crate) use index::index;
pub(crate) use job::LOGINS_VOLUME;
pub(crate) use kept::matches as is_kept;
pub use offsets::{OffsetRequest, PartitionOffset};
pub use quotas::Quotas;
pub use schemas::Schema;
pub use teams::Team;
pub use topics::Topic;
pub use users::User;
pub(crate) use users::component_acls;
pub use watcher::Watcher;
pub(crate) use watcher::{ROLE as WATCHER, STATE_TOPICS};

use indexmap::IndexMap;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::derived::{CLIENT, check_throttle, refuse_state};
use super::{Component, License};
use crate::model::part::format::{Count, Schedule, Seconds};
use crate::model::part::logging::{Level, Logging};
use crate::model::part::quantity::Bytes;
use crate::model::part::resources::Resources;
use crate::model::part::settings::component;
use crate::model::part::workload::{Exporter, Workload};
use crate::model::resolved::{Context, Instance};
use job::Job;
use kafka_verdict::topic::judge_name;
use teams::Scope;

component! {
    /// The Jobs that make topics, users, connectors and schemas as the values want them: one for the platform, and one for
    /// each team. They run after every change, and exist only if there is something to do.
    job Provisioning from Workload {
        resources: Resources::of("100m", "512Mi"),
        // The program itself says all that matters.
        logging: Logging {
            loggers: IndexMap::from([("org.apache.kafka".to_string(), Level::Off)]),
            ..Logging::default()
        },
        exporter: Exporter { enabled: false, ..Exporter::default() },
        termination_grace_period_seconds: Seconds(30),
        ..Workload::default()
    },
    /// When the CronJob runs, such as `0 3 * * *`. Empty: only when you start it, with `kubectl create job
    /// --from=cronjob/NAME NEW-NAME`.
    schedule: Schedule = Schedule(String::new()),
    /// Jobs and the CronJob correct drift: what others have changed. `false`: a Job applies only the entries that have
    /// changed in the values, and the CronJob reports drift and fails.
    repair: bool = false,
    /// Bytes per second that each broker may copy at most while replicas move.
    move_throttle: Bytes = Bytes("50Mi".to_string()),
    /// Kubernetes ends a Job after so many seconds, also one whose pod cannot start. `cpgen apply` and the GitOps runner start
    /// it again if it was making progress. With other tools, raise this before a change of `replicas` that copies for longer.
    deadline_seconds: Count = Count(2 * 3600),
    /// A run that would delete more than this deletes nothing, and fails.
    max_deletions: u32 = 5,
    /// The compacted topic that records what was applied. No two platforms may share it. Unset:
    /// `__cpgen-provisioning-NAME`, on an external Kafka `__cpgen-provisioning-NAME_NAMESPACE`.
    record_topic: Option<String> = None,
    /// What happens if a team grants access outside its prefixes.
    foreign_grants: ForeignGrants = ForeignGrants::Warn,
    /// Quotas of the users that the platform's own servers, mirrors and Jobs log in as. They exempt these from the defaults in
    /// `users` and `clientQuotas`. Unset: their quotas stay as they are.
    platform_quotas: Option<Quotas> = None,
    /// The pod that applies a revert of the values, and a new password in a Secret.
    watcher: Watcher = Watcher::default(),
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "provisioning",
    key: "provisioning",
    title: "Provisioning",
    server: Some(Server::Admin),
    client_prefixes: CLIENT,
    has_clusters: false,
    clients: &[],
    license: License::Never,
    // cp-helm-charts has no such Job. Its name follows its pattern.
    chart_name: "cp-provisioning",
    chart_ports: &[],
    shared_templates: "configmap configmap-agent configmap-index configmap-program configmap-state configmap-watcher cronjob deployment job \
                       serviceaccount",
    interfaces: None,
    resolve,
};

/// Returns the first section that the Job of a scope makes so.
fn first_section(context: &Context, scope: &Scope) -> Option<&'static str> {
    let only_of_platform = [
        ("ksql", context.facts.statements.len()),
        ("groups", context.values.groups.len()),
        (quotas::SECTION, context.values.client_quotas.len()),
    ];
    let watcher = &context.values.provisioning.watcher;
    let is_watched = watcher.enabled && watcher.always && scope.team.is_none() && context.facts.brokers.is_some();
    let of_platform = only_of_platform.into_iter().find(|(_, entries)| scope.team.is_none() && *entries > 0);
    let of_users = users::is_any(context, scope).then_some("users");
    scope
        .sections()
        .first()
        .copied()
        .or(of_users)
        .or(of_platform.map(|(section, _)| section))
        .or(is_watched.then_some("provisioning"))
}

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let scopes = if context.values.provisioning.enabled { Scope::all(context.values) } else { Vec::new() };
    offsets::check_job(context, findings);
    teams::check(context, &scopes, findings);
    let busy = || scopes.iter().filter_map(|scope| Some((scope, first_section(context, scope)?)));
    let Some((first, section)) = busy().next() else { return Vec::new() };
    let Some(kafka) = &context.facts.brokers else {
        let sentence = format!("there is no Kafka that could have these {section}");
        let fix = format!("set external.kafka.bootstrap to a Kafka cluster, or remove the {section}");
        context.error(findings, "missing-kafka", &first.path(&[section]), sentence, fix);
        return Vec::new();
    };
    topics::check(context, &scopes, kafka, findings);
    schemas::check(context, &scopes, findings);
    for scope in &scopes {
        users::check(context, scope, findings);
        grants::check(context, scope, findings);
        connectors::check(context, scope, findings);
    }
    users::check_open(context, findings);
    old_brokers::check(context, findings);
    groups::check(context, findings);
    quotas::check(context, findings);
    own_quotas::check(context, findings);
    check_record(context, findings);
    check_throttle(context, &["provisioning", "moveThrottle"], &context.values.provisioning.move_throttle, findings);
    let shared = job::Shared {
        kafka,
        kept: kept::Used::of(context, &scopes),
        schemas: scopes.iter().flat_map(schemas::wanted).collect(),
    };
    let jobs: Vec<Job> = busy()
        .enumerate()
        .map(|(number, (scope, _))| Job::new(context, scope, &shared, number == 0, findings))
        .collect();
    let watchers = watcher::instances(context, kafka, &jobs, findings);
    jobs.into_iter().map(|job| job.instance).chain(watchers).collect()
}

fn check_record(context: &Context, findings: &mut Findings) {
    let Some(topic) = &context.values.provisioning.record_topic else { return };
    let path = ["provisioning", "recordTopic"];
    findings.extend(judge_name(topic).map(|mistake| context.placed(&path, mistake.finding(path.join(".")))));
    refuse_state(context, "provisioning", topic, findings);
}
