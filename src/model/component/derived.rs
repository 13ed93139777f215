//! Functions that several components share.

use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};
use serde_json::{Map, Value, json};

use crate::model::part::disk::Disk;
use crate::model::part::expose::Expose;
use crate::model::part::format::short_label;
use crate::model::part::image::Image;
use crate::model::part::resources::HeapRule;
use crate::model::part::secret::SecretKey;
use crate::model::part::workload::{Autoscaling, Rollout, Strategy, Workload};
use crate::model::resolved::{
    Audience, Component, Context, DEPLOYMENT, Endpoint, Files, Handler, HttpSecurity, Instance, InstancePlan, JOB,
    Java, Kafka, MAIN, NamedPort, Properties, TemplateObject, brokers_needed, env, env_from_field, expose, jetty_login,
};

/// Reports properties in `config` that cpgen derives. `derived` lists them with the values key to use instead; a final
/// `*` matches any ending.
pub fn refuse_derived(context: &Context, plan: &InstancePlan, derived: &[(&str, &str)], findings: &mut Findings) {
    let set = plan.workload.config.keys().map(|p| ("config", p));
    let from_secrets = plan.workload.config_from_secrets.keys().map(|p| ("configFromSecrets", p));
    for (section, property) in set.chain(from_secrets) {
        let hit = derived.iter().find(|(name, _)| match name.strip_suffix('*') {
            Some(start) => property.starts_with(start),
            None => name == property,
        });
        if let Some((_, key)) = hit {
            let path = [&plan.section[..], &[section, property]].concat();
            let sentence = format!("cpgen derives `{property}`");
            context.error(findings, "derived-property", &path, sentence, instead(key));
        }
    }
}

/// Reports a topic of the values in which a server keeps its state: it would lose the settings that the server gave it. A
/// team that owns its name would delete it.
pub fn refuse_state(context: &Context, server: &str, topic: &str, findings: &mut Findings) {
    if context.values.topics.contains_key(topic) {
        let sentence = format!("{server} keeps its state in `{topic}`, and loses it with other settings");
        let fix = format!("remove it: {server} creates it as it needs it");
        context.error(findings, "internal-topic", &["topics", topic], sentence, fix);
    }
    for (name, team) in &context.values.teams {
        for (number, prefix) in team.owns.iter().enumerate().filter(|(_, prefix)| topic.starts_with(*prefix)) {
            let path = ["teams", name, "owns", &number.to_string()];
            let sentence = format!("{server} keeps its state in `{topic}`, which would belong to this team");
            let fix = format!("write more than `{}`, so that `{topic}` does not begin with it", excerpt(prefix));
            context.error(findings, "internal-topic", &path, sentence, fix);
        }
    }
}

/// Returns the fix for a property that follows from `key`, or from `nothing: REASON`.
pub fn instead(key: &str) -> String {
    match key.strip_prefix("nothing: ") {
        Some(why) => format!("remove it: {why}"),
        None => format!("remove it and set {key}"),
    }
}

/// Returns the `updateStrategy` of a StatefulSet. It always sets the partition, even to 0. Without one, the controller
/// recreates a pod that was lost during a rolling update in the old revision (`newVersionedStatefulSetPod`). From 1.35
/// on it then deletes the pod at once for being unavailable and outdated (`MaxUnavailableStatefulSet`), again and
/// again.
pub fn statefulset_strategy(rollout: &Rollout) -> Value {
    match rollout.strategy {
        Strategy::OnDelete => json!({ "type": "OnDelete" }),
        Strategy::RollingUpdate => {
            json!({ "type": "RollingUpdate", "rollingUpdate": { "partition": rollout.partition } })
        }
    }
}

/// Returns the `strategy` of a Deployment that starts a new pod before it stops an old one.
pub fn deployment_strategy() -> Value {
    json!({ "type": "RollingUpdate", "rollingUpdate": { "maxSurge": 1, "maxUnavailable": 0 } })
}

/// Returns the `strategy` of a Deployment whose old and new pod must not run at the same time.
pub fn single_strategy() -> Value {
    json!({ "type": "Recreate" })
}

/// How often Kubernetes repeats a run that failed. It waits longer each time, up to six minutes.
const RETRIES: u32 = 6;
/// Seconds after which Kubernetes deletes a Job that has ended, with its log.
const KEPT_SECONDS: u32 = 86400;

/// Returns the fields of all Jobs.
pub fn job_limits() -> Map<String, Value> {
    Map::from_iter([
        ("backoffLimit".into(), RETRIES.into()),
        ("ttlSecondsAfterFinished".into(), KEPT_SECONDS.into()),
        ("activeDeadlineSeconds".into(), Value::Null),
    ])
}

/// Makes the Job of an instance run again after every change of its content.
pub fn run_on_change(instance: &mut Instance) {
    let Some(job) = instance.objects.iter_mut().find(|object| object.template == JOB) else { return };
    job.fields.extend(job_limits());
    for (name, value) in [
        ("cpgen.dev/run", "on-change"),
        // Argo CD runs it with every sync, and does not miss it when it is gone.
        ("argocd.argoproj.io/hook", "Sync"),
        ("argocd.argoproj.io/hook-delete-policy", "BeforeHookCreation"),
    ] {
        job.annotations.entry(name.to_string()).or_insert_with(|| value.to_string());
    }
}

/// Leaves the number of pods to an autoscaler, and adds a HorizontalPodAutoscaler if the settings ask for one.
pub fn autoscale(
    context: &Context,
    section: &[&str],
    settings: &Option<Autoscaling>,
    instance: &mut Instance,
    findings: &mut Findings,
) {
    let Some(settings) = settings else { return };
    instance.is_scaled_elsewhere = true;
    let Some(most) = settings.max_replicas else { return };
    if most.0 < instance.replicas {
        let path = [section, &["autoscaling", "maxReplicas"]].concat();
        let sentence = format!("the highest number of pods, {}, is below the lowest, {}", most.0, instance.replicas);
        let fix = format!("raise it, or lower {}.replicas", section.join("."));
        context.error(findings, "autoscaling-range", &path, sentence, fix);
    }
    let fields = [("maxReplicas", most.0), ("cpuPercent", settings.cpu_percent.0)];
    let fields = fields.map(|(name, number)| (name.to_string(), number.into())).into_iter().collect();
    instance.objects.push(instance.object("horizontalpodautoscaler.yaml", fields));
}

/// Reports disks that need a claim if the component is a Deployment, which has no claim templates.
pub fn refuse_claims(
    context: &Context,
    template: &str,
    section: &[&str],
    disks: &[(&str, &Disk)],
    findings: &mut Findings,
) {
    for (name, _) in disks.iter().filter(|(_, disk)| template == DEPLOYMENT && !disk.ephemeral) {
        let path = [section, &["storage", name]].concat();
        let sentence = "the old chart runs this as a Deployment, whose pods cannot have a claim each";
        let fix = "set `ephemeral: true`, or use `naming.style: cpgen`";
        context.error(findings, "no-claims", &path, sentence, fix);
    }
}

/// Returns the Kafka cluster that a component needs. Reports an error if there is none.
pub fn client_kafka<'a>(context: &'a Context, section: &[&str], findings: &mut Findings) -> Option<&'a Kafka> {
    if context.facts.kafka.is_none() {
        let sentence = format!("{} needs Kafka, which is disabled", section.join("."));
        let fix = "set external.kafka.bootstrap to another Kafka cluster, or set `enabled: false` here too";
        context.error(findings, "missing-kafka", section, sentence, fix);
    }
    context.facts.kafka.as_ref()
}

/// Returns the variable with the number of brokers that a start script waits for: as many as the internal topics need,
/// by default or by the component's `config`.
pub fn wait_env(kafka: &Kafka, config: &IndexMap<String, String>) -> Value {
    let said = brokers_needed(config).map(|(_, brokers)| brokers).max().unwrap_or(0);
    env("CPGEN_WAIT_BROKERS", kafka.needed(said))
}

/// Returns the settings of pods that run the program in `java/`: those of `provisioning`, and the image that the nodes have
/// already.
pub fn program_workload(context: &Context) -> Workload {
    let brokers = &context.values.kafka;
    let mut workload = context.values.provisioning.workload();
    if workload.image == Image::default() && brokers.enabled {
        workload.image = brokers.image.clone();
    }
    workload.version = workload.version.or_else(|| brokers.version.clone().filter(|_| brokers.enabled));
    workload
}

/// Returns the plan for a pod that runs a program in Kafka's image.
pub fn program_plan<'a>(
    context: &Context,
    component: &'static Component,
    role: &'static str,
    workload: &'a Workload,
) -> InstancePlan<'a> {
    let version = context.version(&workload.version);
    InstancePlan {
        component,
        section: vec!["provisioning"],
        role,
        cluster: None,
        workload,
        repository: context.kafka_image(),
        tag: version.0.clone(),
        java: Java { prefix: "KAFKA", heap: HeapRule { percent: 70, at_most: 1 << 30 }, log4j2: version.has_log4j2() },
        ports: Vec::new(),
        probes: [Handler::None, Handler::None, Handler::None],
        env: Vec::new(),
        update_strategy: Value::Null,
    }
}

/// Reports an image whose Kafka is older than the program needs for `task`.
pub fn check_program(context: &Context, workload: &Workload, first: (u32, u32), task: &str, findings: &mut Findings) {
    let version = context.version(&workload.version);
    if version.minor() < first {
        let (major, minor) = first;
        let sentence =
            format!("{task} needs Kafka's clients of Confluent Platform {major}.{minor} or later, not {}", version.0);
        let fix = "set it to `7.9.11`, also for older brokers";
        context.error(findings, "provisioning-version", &["provisioning", "version"], sentence, fix);
    }
}

/// Mounts the ConfigMap `name` with the jar of the instance's component. Its owner also renders it.
pub fn add_program(instance: &mut Instance, name: String, is_owner: bool) {
    instance.storage.mount("program", "/etc/cpgen/program", false, json!({ "configMap": { "name": name } }));
    if is_owner {
        let mut files = Files::default();
        files.file("cpgen.jar", &format!("{}/cpgen.jar", instance.component));
        let object = instance.config_map("configmap-program.yaml", "program", files);
        instance.objects.push(TemplateObject { name, ..object });
    }
}

/// The prefixes of the program's properties: it is nothing but a client.
pub const CLIENT: &[&str] = &[""];

/// Returns the properties with which the program logs in to Kafka, without those in Secrets.
pub fn program_login(workload: &Workload, kafka: &Kafka) -> Properties {
    let mut properties = Properties::default();
    properties.set("bootstrap.servers", &kafka.bootstrap);
    kafka.security.properties(CLIENT, &mut properties);
    properties.overlay(&workload.config);
    properties
}

/// Returns the files of the program: start script, logging, and its login to Kafka.
pub fn program_files(plan: &InstancePlan, kafka: &Kafka, instance: &mut Instance) -> Files {
    instance.secrets.extend(kafka.security.secrets(CLIENT));
    let mut config = Files::default();
    config
        .properties("client.properties", &program_login(plan.workload, kafka))
        .file("start.sh", &format!("{}/start.sh", plan.component.name))
        .file("functions.sh", "part/functions.sh")
        .text(plan.java.log4j_file(), plan.java.log4j(&plan.workload.logging));
    config
}

/// A component that needs nothing but a Deployment with a REST interface.
pub struct RestServer<'a> {
    /// The component.
    pub component: &'static Component,
    /// `app.kubernetes.io/component`.
    pub role: &'static str,
    /// Confluent's image, without registry.
    pub repository: &'static str,
    /// See [`Java::prefix`].
    pub java_prefix: &'static str,
    /// The REST port.
    pub port: u32,
    /// The path that answers once the server can serve clients.
    pub ready_path: &'static str,
    /// See [`refuse_derived`].
    pub derived: &'static [(&'static str, &'static str)],
    /// TLS and users of the REST interface.
    pub http: HttpSecurity<'a>,
    /// Properties whose values are in Secrets.
    pub secrets: Vec<(String, SecretKey)>,
    /// Returns the configuration files.
    pub files: fn(&Context, &Kafka, &Workload) -> Files,
}

impl RestServer<'_> {
    /// Returns the instance, or none if the component is disabled.
    pub fn resolve(
        &self,
        context: &Context,
        workload: &Workload,
        exposed: &Expose,
        findings: &mut Findings,
    ) -> Vec<Instance> {
        let section = vec![self.component.key];
        let Some(kafka) = workload.enabled.then(|| client_kafka(context, &section, findings)).flatten() else {
            return Vec::new();
        };
        let version = context.version(&workload.version);
        let plan = InstancePlan {
            component: self.component,
            section,
            role: self.role,
            cluster: None,
            workload,
            repository: self.repository,
            tag: version.0.clone(),
            java: Java {
                prefix: self.java_prefix,
                heap: HeapRule { percent: 70, at_most: 8 << 30 },
                log4j2: version.has_log4j2(),
            },
            ports: vec![NamedPort::new("rest", self.port)],
            probes: [Handler::Tcp("rest"), self.http.answers(self.ready_path, true), Handler::Tcp("rest")],
            env: vec![env_from_field("CPGEN_POD_IP", "status.podIP"), wait_env(kafka, &workload.config)],
            update_strategy: deployment_strategy(),
        };
        refuse_derived(context, &plan, self.derived, findings);
        let mut files = (self.files)(context, kafka, workload);
        self.http.add_users(jetty_login(&version), &mut files);
        let mut instance = Instance::new(context, &plan);
        self.http.serve(context, &plan.section, "", &mut instance, findings);
        instance.secrets.extend(self.secrets.iter().cloned());
        vec![finish_http(context, &plan, instance, kafka, files, exposed, findings)]
    }
}

/// Completes a component that serves HTTP from a Deployment: files, volumes, objects, and access from outside.
pub fn finish_http(
    context: &Context,
    plan: &InstancePlan,
    mut instance: Instance,
    kafka: &Kafka,
    config: Files,
    exposed: &Expose,
    findings: &mut Findings,
) -> Instance {
    add_client_files(context, plan, &mut instance, kafka, config, Files::default(), findings);
    instance.add_objects(plan, DEPLOYMENT);
    add_http(context, plan, &mut instance, exposed, findings);
    instance
}

/// Adds the files of every Kafka client: start script, logging, and the list of brokers to wait for.
pub fn add_client_files(
    context: &Context,
    plan: &InstancePlan,
    instance: &mut Instance,
    kafka: &Kafka,
    mut config: Files,
    mut live: Files,
    findings: &mut Findings,
) {
    config
        .file("start.sh", &format!("{}/start.sh", plan.component.name))
        .file("functions.sh", "part/functions.sh")
        .text(plan.java.log4j_file(), plan.java.log4j(&plan.workload.logging));
    instance.secrets.extend(kafka.security.secrets(plan.component.client_prefixes));
    live.addresses("brokers", &kafka.hosts);
    instance.add_files(context, plan, config, live, findings);
}

/// Adds the addresses of the first port, inside the cluster and, if exposed, outside.
pub fn add_http(
    context: &Context,
    plan: &InstancePlan,
    instance: &mut Instance,
    exposed: &Expose,
    findings: &mut Findings,
) {
    let Some(port) = plan.ports.first() else { return };
    instance.endpoints.push(Endpoint {
        component: instance.folder.clone(),
        audience: Audience::Inside,
        address: format!("{}://{}:{}", instance.http_scheme, context.host(&instance.name), port.port),
        purpose: port.name.to_uppercase(),
        protocol: if instance.http_scheme == "https" { "HTTPS" } else { "HTTP" },
    });
    check_open(context, plan, instance, exposed, findings);
    expose(context, instance, exposed, &plan.section, &port.name, findings);
}

/// Properties that turn on the login of a component's REST interface.
const LOGINS: [&str; 2] = ["authentication.method", "rest.extension.classes"];

/// Warns of an HTTP interface that everybody outside the cluster can use, or that sends data as text.
fn check_open(context: &Context, plan: &InstancePlan, instance: &Instance, exposed: &Expose, findings: &mut Findings) {
    let has_login = instance.storage.volumes.iter().any(|volume| volume["name"] == "users")
        || plan.workload.config.keys().any(|property| LOGINS.iter().any(|end| property.ends_with(end)));
    let has_tls = instance.http_scheme == "https";
    let balancer = exposed.load_balancer.as_ref();
    let is_open = exposed.node_port.is_some() || balancer.is_some_and(|balancer| balancer.source_ranges.is_empty());
    let (sentence, fix) = match &exposed.ingress {
        Some(ingress) if ingress.tls.is_none() => {
            ("clients outside the cluster send their data unencrypted", "add `tls: { secret: NAME }` to `ingress`")
        }
        None if is_open && !has_login && !has_tls => (
            "everybody outside the cluster can use this interface: it has no TLS and no login",
            "add `tls` and `authentication`, take `ingress` with `tls` and the login of its controller, or limit \
             `loadBalancer` with `sourceRanges`",
        ),
        None if is_open && !has_login => {
            ("everybody outside the cluster can use this interface: it has no login", "add `authentication`")
        }
        None if is_open && !has_tls => ("clients outside the cluster send their passwords unencrypted", "add `tls`"),
        _ => return,
    };
    context.warning(findings, "open-interface", &[&plan.section[..], &["expose"]].concat(), sentence, fix);
}

/// Returns the cluster that a section itself describes, and its additional `clusters` by name.
pub fn clusters<'v, C>(
    main: &'v C,
    additional: &'v IndexMap<String, C>,
) -> impl Iterator<Item = (Option<&'v str>, &'v C)> {
    std::iter::once((None, main)).chain(additional.iter().map(|(name, own)| (Some(name.as_str()), own)))
}

/// Returns the path of a cluster's section: the component's own, or an entry of `clusters`.
pub fn cluster_section<'a>(key: &'a str, cluster: Option<&'a str>) -> Vec<&'a str> {
    match cluster {
        Some(cluster) => vec![key, "clusters", cluster],
        None => vec![key],
    }
}

/// Reports a cluster whose name is not valid in object names, or that has clusters itself.
pub fn check_cluster(context: &Context, section: &[&str], has_clusters: bool, findings: &mut Findings) {
    let [_, _, cluster] = section else { return };
    if let Err(problem) = short_label(cluster) {
        context.error(findings, "bad-format", section, problem.sentence, problem.fix);
    }
    if *cluster == MAIN {
        let fix = "give it another name";
        context.error(findings, "cluster-name", section, format!("`{MAIN}` is the section's own cluster"), fix);
    }
    if has_clusters {
        let path = [section, &["clusters"]].concat();
        let fix = "move them up to the component's own `clusters`";
        context.error(findings, "nested-clusters", &path, "a cluster cannot have clusters", fix);
    }
}
