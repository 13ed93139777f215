//! The Job and the CronJob of one scope.

use kafka_verdict::schema::in_context;
use kube_verdict::source::Findings;
use serde_json::{Map, Value, json};

use super::super::derived::{
    add_program, check_program, job_limits, program_files, program_plan, program_workload, refuse_derived,
    run_on_change, run_once,
};
use super::kept::Used;
use super::{
    COMPONENT, Provisioning, Scope, connectors, groups, index, quotas, schemas, servers, state, statements, teams,
    topics, users,
};
use crate::model::SyncTool;
use crate::model::part::lines::Feature;
use crate::model::resolved::{
    Context, Files, Instance, InstancePlan, JOB, Kafka, MAIN, Properties, SecretFiles, TemplateObject, env,
};

const DERIVED: &[(&str, &str)] = &[("bootstrap.servers", "kafka or external.kafka.bootstrap")];

/// Seconds that a run waits for Kafka before it fails.
const WAIT_SECONDS: u32 = 600;
/// Seconds after which a run that was killed loses the lock.
const LEASE_SECONDS: u32 = 30;
/// The most seconds that a new watcher waits for the Jobs of its values. A revert starts no Job.
const HEAD_START_SECONDS: u32 = 20;

/// The folder with the Secrets that the state names.
pub const LOGINS: &str = "/etc/cpgen/logins";
/// Its volume. The Secrets in it are optional for the pod, and required for the result.
pub(crate) const LOGINS_VOLUME: &str = "logins";

/// What the Jobs of all scopes need.
pub struct Shared<'a> {
    pub kafka: &'a Kafka,
    pub kept: Used,
    /// The subjects of all scopes, as the program reads them.
    pub schemas: Map<String, Value>,
}

/// The objects of a scope, and what the watcher needs to do the same work.
pub struct Job<'a> {
    pub team: Option<&'a str>,
    pub instance: Instance,
    pub parts: Vec<state::StateFile>,
    pub secrets: SecretFiles,
    /// The clients that try passwords, by the name of their file.
    pub logins: Vec<(String, Properties)>,
}

impl<'a> Job<'a> {
    /// All Jobs share the program, which belongs to the first one.
    pub fn new(
        context: &Context,
        scope: &Scope<'a>,
        shared: &Shared,
        is_first: bool,
        findings: &mut Findings,
    ) -> Job<'a> {
        let workload = program_workload(context);
        let plan = InstancePlan { cluster: scope.team, ..program_plan(context, &COMPONENT, "job", &workload) };
        refuse_derived(context, &plan, DERIVED, findings);
        check_program(context, &workload, Feature::ProvisioningClients, "the Job", findings);
        let mut instance = Instance::new(context, &plan);
        // Each attempt is a new pod, which reads the newest ConfigMaps.
        instance.restart_policy = Some("Never");
        add_program(&mut instance, program_name(context), is_first);

        let mut config = program_files(&plan, shared.kafka, &mut instance);
        let mut secrets = SecretFiles::new(LOGINS);
        let mut settings = settings(context, scope, shared);
        let mut logins = Vec::new();
        for (mechanism, login) in users::login_clients(context, scope, &mut secrets) {
            let file = format!("login-{mechanism}.properties");
            config.properties(&file, &login);
            settings["logins"][mechanism] = format!("/tmp/{file}").into();
            logins.push((file, login));
        }
        let sections = sections(context, scope, shared, &mut secrets);
        // Without a Secret the pod starts all the same, so that the Job fails with its name.
        SecretFiles::optional(LOGINS, [&secrets].into_iter()).mount(LOGINS_VOLUME, &mut instance.storage);
        let (revision, parts) = state::add(context, scope, &mut instance, &settings, &sections, findings);
        instance.env.push(env(index::REVISION, revision));
        // An old Job may run when the state has fewer parts than before.
        let source =
            |(number, part): (usize, &state::StateFile)| json!({ "name": part.config_map, "optional": number > 0 });
        index::mount(context, &mut instance, parts.iter().enumerate().map(source));
        // Last, because it compares the user's volumes with all others.
        instance.add_files(context, &plan, config, Files::default(), findings);
        instance.fail_without_secrets();
        instance.add_objects(&plan, JOB);
        // Beside a hook in the last wave, Argo CD waits without a limit until all workloads are healthy, and a revert waits too.
        match &context.values.gitops.runner {
            Some(runner) if runner.always_roll && runner.tool == SyncTool::Argocd => run_once(&mut instance, None),
            _ => run_on_change(&mut instance),
        }
        instance.objects.push(cron_job(&context.values.provisioning, &instance));
        for job in instance.objects.iter_mut().filter(|object| [JOB, "cronjob.yaml"].contains(&object.template)) {
            job.fields.insert("activeDeadlineSeconds".into(), context.values.provisioning.deadline_seconds.0.into());
        }
        Job { team: scope.team, instance, parts, secrets, logins }
    }
}

/// Returns the name of the ConfigMap with the jar.
pub fn program_name(context: &Context) -> String {
    format!("{}-program", context.name(&COMPONENT, None))
}

fn settings(context: &Context, scope: &Scope, shared: &Shared) -> Value {
    let own = &context.values.provisioning;
    let mut settings = json!({
        "moveThrottle": own.move_throttle.count(),
        "maxDeletions": own.max_deletions,
        "waitSeconds": WAIT_SECONDS,
        "headStartSeconds": HEAD_START_SECONDS,
        "repair": own.repair,
        "record": record(context, shared.kafka),
    });
    if users::has_managed_logins(context) {
        settings["managedLogins"] = true.into();
    }
    if let Some(team) = scope.team {
        settings["team"] = team.into();
        settings["deleteUnlisted"] = scope.deletes_unlisted.into();
        for section in scope.sections() {
            settings["owns"][section] = teams::owned(section, scope.owns).into();
        }
        // Also without the section: the commit that adds it may remove the connector.
        for section in ["topics", "schemas"] {
            settings["keep"][section] = shared.kept.patterns(section, scope).into();
        }
    }
    settings
}

fn record(context: &Context, kafka: &Kafka) -> Value {
    let values = context.values;
    // Platforms of several namespaces may share an external Kafka. MirrorMaker copies no topic that begins with `__`.
    let namespace = values.namespace.as_ref().filter(|_| kafka.external).map(|namespace| format!("_{}", namespace.0));
    let usual = || format!("__cpgen-provisioning-{}{}", values.name.0, namespace.unwrap_or_default());
    let topic = values.provisioning.record_topic.clone().unwrap_or_else(usual);
    let mut record = json!({ "topic": topic, "leaseSeconds": LEASE_SECONDS });
    if !kafka.external {
        record["replicas"] = kafka.replication().into();
    }
    record
}

fn sections(
    context: &Context,
    scope: &Scope,
    shared: &Shared,
    secrets: &mut SecretFiles,
) -> Vec<(&'static str, Map<String, Value>)> {
    let registry = context.facts.schema_registry.as_ref().filter(|_| scope.schemas.is_some());
    let schemas = schemas::wanted(scope);
    let referenced = referenced(&schemas, &shared.schemas);
    let mut sections = vec![
        ("topics", super::mirrors::with_copies(context, topics::wanted(scope))),
        ("users", users::wanted(context, scope, secrets)),
        ("connectors", connectors::wanted(scope)),
        ("schemas", schemas),
        ("referencedSchemas", referenced),
        ("connect", servers::wanted(connectors::servers(context, scope), secrets)),
        ("schemaRegistry", servers::wanted(registry.map(|server| (MAIN, server)), secrets)),
    ];
    if scope.team.is_none() {
        sections.push(("clients", quotas::wanted(context)));
        sections.push(("groups", groups::wanted(context)));
        sections.push(("statements", statements::wanted(context)));
        sections.push(("ksql", servers::wanted(statements::servers(context), secrets)));
    }
    sections
}

/// Returns the subjects of other scopes that `own` refer to without a version. The Job finds their versions by their texts.
fn referenced(own: &Map<String, Value>, all: &Map<String, Value>) -> Map<String, Value> {
    let mut found = Map::new();
    let mut open: Vec<_> = own.iter().collect();
    while let Some((name, schema)) = open.pop() {
        let unpinned = schema["references"].as_array().into_iter().flatten().filter(|one| one["version"].is_null());
        for subject in unpinned.filter_map(|one| one["subject"].as_str()) {
            if let Some((other, schema)) = all.get_key_value(&in_context(name, subject))
                && !own.contains_key(other)
                && !found.contains_key(other)
            {
                found.insert(other.clone(), schema.clone());
                open.push((other, schema));
            }
        }
    }
    found
}

fn cron_job(own: &Provisioning, instance: &Instance) -> TemplateObject {
    let mut fields = job_limits();
    // Without a schedule it never runs by itself, but Kubernetes wants one.
    let schedule = if own.schedule.0.is_empty() { "0 0 * * *" } else { &own.schedule.0 };
    fields.insert("schedule".into(), schedule.into());
    fields.insert("suspend".into(), own.schedule.0.is_empty().into());
    let mut labels = json!(instance.pod_labels);
    let mut args = Vec::new();
    if !own.repair {
        args.push("--report");
        // A Job that fails because it has found drift is done, and `kubectl wait job -l` must not wait for it.
        fields.insert("backoffLimit".into(), 0.into());
        labels["app.kubernetes.io/name"] = "provisioning-report".into();
    }
    fields.insert("jobLabels".into(), labels);
    TemplateObject { args, ..instance.object("cronjob.yaml", fields) }
}
