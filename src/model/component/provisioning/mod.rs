//! The Jobs that make topics, users, connectors and schemas as the values want them: one for the platform, and one for
//! each team.

mod acls;
mod connectors;
mod mirrors;
mod schemas;
mod servers;
mod state;
mod statements;
mod teams;
mod topics;
mod users;

pub use acls::Operation;
pub use connectors::Connector;
pub use schemas::{Loaded, Schema};
pub use teams::Team;
pub use topics::Topic;
pub use users::User;

use indexmap::IndexMap;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;
use serde_json::json;

use super::derived::{
    CLIENT, add_program, check_program, job_limits, program_files, program_plan, program_workload, refuse_derived,
    run_on_change,
};
use super::{Component, License};
use crate::model::part::format::{Schedule, Seconds};
use crate::model::part::logging::{Level, Logging};
use crate::model::part::quantity::Bytes;
use crate::model::part::resources::Resources;
use crate::model::part::settings::component;
use crate::model::part::workload::{Exporter, Workload};
use crate::model::resolved::{Context, Files, Instance, InstancePlan, JOB, Kafka, MAIN, SecretFiles, TemplateObject};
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
    /// The CronJob corrects what others have changed. `false`: it only reports that, and fails.
    repair: bool = false,
    /// Bytes per second that each broker may copy at most while replicas move.
    move_throttle: Bytes = Bytes("50Mi".to_string()),
    /// A run that would delete more than this deletes nothing, and fails.
    max_deletions: u32 = 5,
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
    resolve,
};

const DERIVED: &[(&str, &str)] = &[("bootstrap.servers", "kafka or external.kafka.bootstrap")];

/// The first version whose clients can do all that the program needs.
const FIRST: (u32, u32) = (7, 1);
/// Seconds that a run waits for Kafka before it fails.
const WAIT_SECONDS: u32 = 600;

/// Returns the first section that the Job of a scope makes so.
fn first_section(context: &Context, scope: &Scope) -> Option<&'static str> {
    let of_queries = (scope.team.is_none() && !context.facts.statements.is_empty()).then_some("ksql");
    let of_users = users::is_any(context, scope).then_some("users");
    scope.sections().first().copied().or(of_users).or(of_queries)
}

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let scopes = if context.values.provisioning.enabled { Scope::all(context.values) } else { Vec::new() };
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
        connectors::check(context, scope, findings);
    }
    users::check_open(context, findings);
    let mut instances: Vec<Instance> = Vec::new();
    for (scope, _) in busy() {
        let is_first = instances.is_empty();
        instances.push(instance(context, scope, kafka, is_first, findings));
    }
    instances
}

/// Returns the Jobs of a scope. All of them share the program, which belongs to the first one.
fn instance(context: &Context, scope: &Scope, kafka: &Kafka, is_first: bool, findings: &mut Findings) -> Instance {
    let own = &context.values.provisioning;
    let workload = program_workload(context);
    let plan = InstancePlan { cluster: scope.team, ..program_plan(context, &COMPONENT, "job", &workload) };
    refuse_derived(context, &plan, DERIVED, findings);
    check_program(context, &workload, FIRST, "the Job", findings);
    let mut instance = Instance::new(context, &plan);
    // Each attempt is a new pod, which reads the newest ConfigMaps.
    instance.restart_policy = Some("Never");
    add_program(&mut instance, format!("{}-program", context.name(&COMPONENT, None)), is_first);
    add_files(context, scope, &plan, kafka, &mut instance, findings);
    add_jobs(own, &plan, &mut instance);
    instance
}

fn add_files(
    context: &Context,
    scope: &Scope,
    plan: &InstancePlan,
    kafka: &Kafka,
    instance: &mut Instance,
    findings: &mut Findings,
) {
    let own = &context.values.provisioning;
    let mut config = program_files(plan, kafka, instance);
    let mut logins = SecretFiles::new("/etc/cpgen/logins");
    let mut settings = json!({
        "moveThrottle": own.move_throttle.count(),
        "maxDeletions": own.max_deletions,
        "waitSeconds": WAIT_SECONDS,
    });
    for (mechanism, login) in users::login_clients(context, scope, &mut logins) {
        let file = format!("login-{mechanism}.properties");
        config.properties(&file, &login);
        settings["logins"][mechanism] = format!("/tmp/{file}").into();
    }
    if users::has_managed_logins(context) {
        settings["managedLogins"] = true.into();
    }
    for section in scope.sections().into_iter().filter(|_| scope.team.is_some()) {
        settings["owns"][section] = teams::owned(section, scope.owns).into();
    }
    let registry = context.facts.schema_registry.as_ref().filter(|_| scope.schemas.is_some());
    let mut sections = vec![
        ("topics", topics::wanted(scope)),
        ("users", users::wanted(context, scope, &mut logins)),
        ("connectors", connectors::wanted(scope)),
        ("schemas", schemas::wanted(scope)),
        ("connect", servers::wanted(connectors::servers(context, scope), &mut logins)),
        ("schemaRegistry", servers::wanted(registry.map(|server| (MAIN, server)), &mut logins)),
    ];
    if scope.team.is_none() {
        sections.push(("statements", statements::wanted(context)));
        sections.push(("ksql", servers::wanted(statements::servers(context), &mut logins)));
    }
    logins.mount("logins", &mut instance.storage);
    state::add(context, scope, instance, &settings, &sections, findings);
    // Last, because it compares the user's volumes with all others.
    instance.add_files(context, plan, config, Files::default(), findings);
}

/// Adds the Job, which runs after every change, and the CronJob.
fn add_jobs(own: &Provisioning, plan: &InstancePlan, instance: &mut Instance) {
    instance.add_objects(plan, JOB);
    run_on_change(instance);
    let mut fields = job_limits();
    // Without a schedule it never runs by itself, but Kubernetes wants one.
    let schedule = if own.schedule.0.is_empty() { "0 0 * * *" } else { &own.schedule.0 };
    fields.insert("schedule".into(), schedule.into());
    fields.insert("suspend".into(), own.schedule.0.is_empty().into());
    let args = if own.repair { Vec::new() } else { vec!["--report"] };
    let cron_job = TemplateObject { args, ..instance.object("cronjob.yaml", fields) };
    instance.objects.push(cron_job);
}
