use indexmap::IndexMap;
use kafka_verdict::dialect::cpgen as dialect;
use kube_verdict::source::Findings;
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::pod::{self, Handler, Java, METRICS, NamedPort};
use super::volumes::{Claim, Volumes};
use super::{Component, Context, Endpoint, Files, License, PlacedExporter, TemplateObject, naming, placement, service};
use crate::model::part::expose::Expose;
use crate::model::part::lines::Feature;
use crate::model::part::logging::LogFormat;
use crate::model::part::secret::SecretKey;
use crate::model::part::workload::{NetworkPolicySettings, PodManagement, Workload};
use crate::model::section::NamingStyle;

type Selector = IndexMap<String, String>;

/// A StatefulSet, Deployment or Job with all objects that belong to it. In templates it is called `workload`. Fields without
/// documentation are named after the Kubernetes field that a template fills with them.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Instance {
    pub component: &'static str,
    /// The folder for its objects: the component, and the cluster if there are several.
    pub folder: String,
    pub name: String,
    pub labels: IndexMap<String, String>,
    pub selector: IndexMap<String, String>,
    pub annotations: IndexMap<String, String>,
    pub pod_labels: IndexMap<String, String>,
    pub pod_annotations: IndexMap<String, String>,
    pub replicas: u32,
    /// True if an autoscaler sets the number of pods, so that the manifest must not.
    pub is_scaled_elsewhere: bool,
    /// The name of the Service for clients.
    pub service: String,
    pub headless_service: String,
    pub pod_management: PodManagement,
    pub revision_history_limit: u32,
    pub service_account: String,
    /// True if the pods get a token for the API server.
    pub mount_token: bool,
    pub image: String,
    pub env: Vec<Value>,
    pub env_from: Vec<Value>,
    pub ports: Vec<NamedPort>,
    /// Ports of sidecars that the Services also expose.
    #[serde(skip)]
    pub ports_of_sidecars: Vec<NamedPort>,
    pub startup_probe: Value,
    pub readiness_probe: Value,
    pub liveness_probe: Value,
    pub lifecycle: Value,
    pub resources: Value,
    pub container_security_context: Map<String, Value>,
    pub pod_security_context: Map<String, Value>,
    #[serde(flatten)]
    pub storage: Volumes,
    pub sidecars: Vec<Value>,
    pub init_containers: Vec<Value>,
    pub affinity: Value,
    pub topology_spread_constraints: Vec<Value>,
    pub node_selector: Map<String, Value>,
    pub tolerations: Vec<Value>,
    pub priority_class: Option<String>,
    pub restart_policy: Option<&'static str>,
    pub termination_grace_period_seconds: u32,
    pub min_ready_seconds: u32,
    pub update_strategy: Value,
    /// Derived properties whose values are in Secrets.
    #[serde(skip)]
    pub secrets: IndexMap<String, SecretKey>,
    /// Its JMX exporter, if it runs one.
    #[serde(skip)]
    pub(crate) exporter: Option<PlacedExporter>,
    /// True if its process reloads certificates.
    #[serde(skip)]
    pub(crate) needs_tls_agent: bool,
    /// The variable with the options of its Java.
    #[serde(skip)]
    pub(crate) options_variable: String,
    /// True if its Kafka clients get tokens only from URLs that those options list.
    #[serde(skip)]
    pub(crate) restricts_urls: bool,
    /// What its server waits for.
    #[serde(skip)]
    pub(crate) startup: super::Startup,
    /// The URLs that its pods download before they start.
    #[serde(skip)]
    pub(crate) downloads: Vec<String>,
    /// True if its pods turn PEM files into Java key stores.
    #[serde(skip)]
    pub(crate) makes_key_stores: bool,
    /// The Secret with the PEM certificate of its HTTP interface.
    #[serde(skip)]
    pub(crate) https_secret: Option<String>,
    /// The section of its HTTP interface, and how that is exposed.
    #[serde(skip)]
    pub(crate) http_exposure: Option<(Vec<String>, Expose)>,
    /// True if its Services may lead to pods of another program, whose ports have other names.
    #[serde(skip)]
    pub(crate) is_taken_over: bool,
    /// The naming scheme of its objects.
    #[serde(skip)]
    pub style: NamingStyle,
    /// See [`Component::chart_ports`].
    #[serde(skip)]
    pub chart_ports: &'static [(&'static str, &'static str)],
    /// The scheme of its HTTP interface, if it has one.
    #[serde(skip)]
    pub http_scheme: &'static str,
    /// The ports in the pods to which clients outside the cluster are led.
    #[serde(skip)]
    pub exposed: Vec<u32>,
    /// Who may connect to the pods.
    #[serde(skip)]
    pub network_policy: NetworkPolicySettings,
    /// The objects to render.
    #[serde(skip)]
    pub objects: Vec<TemplateObject>,
    /// The addresses for clients.
    #[serde(skip)]
    pub endpoints: Vec<Endpoint>,
}

/// The input from which an [`Instance`] is created.
pub struct InstancePlan<'a> {
    /// The component.
    pub component: &'static Component,
    /// The section in the values, for error messages: `["connect", "clusters", "mongo"]`.
    pub section: Vec<&'a str>,
    /// `app.kubernetes.io/component`.
    pub role: &'static str,
    /// The name of an additional cluster.
    pub cluster: Option<&'a str>,
    /// The settings that all components share.
    pub workload: &'a Workload,
    /// Confluent's image, without registry: `confluentinc/cp-kafka`.
    pub repository: &'static str,
    /// The image tag if the values set none.
    pub tag: String,
    /// The Java virtual machine.
    pub java: Java,
    /// Ports of the main container, without the exporter's.
    pub ports: Vec<NamedPort>,
    /// The checks for startup, readiness and liveness.
    pub probes: [Handler; 3],
    /// Environment variables of the start script.
    pub env: Vec<Value>,
    /// The update strategy of the StatefulSet or Deployment.
    pub update_strategy: Value,
}

impl Instance {
    /// Creates an instance with all fields that are the same for every component. Volumes and files are added later.
    pub fn new(context: &Context, plan: &InstancePlan) -> Instance {
        let workload = plan.workload;
        let name = context.name(plan.component, plan.cluster);
        let selector = super::labels::selector(context, plan);
        let mut ports = plan.ports.clone();
        if workload.exporter.enabled {
            ports.push(NamedPort::new(METRICS, workload.exporter.port.0));
        }
        let [startup, readiness, liveness] = &plan.probes;
        let is_server = !plan.update_strategy.is_null();
        let mut env = pod::java_env(plan.java, workload, is_server);
        env.extend(plan.env.iter().cloned());
        if is_server {
            // On the network of its node, a pod would get the node's name.
            env.push(pod::env_from_field("HOSTNAME", "metadata.name"));
        }
        Instance {
            component: plan.component.name,
            folder: naming::folder(plan.component.name, plan.cluster),
            style: context.values.naming.style,
            chart_ports: plan.component.chart_ports,
            service: naming::service(context.values, plan.component, plan.cluster),
            headless_service: naming::headless_service(context.values, plan.component, plan.cluster),
            options_variable: plan.java.options_variable(),
            restricts_urls: context.version(&workload.version).has(Feature::AllowedUrls),
            startup: super::Startup::default(),
            downloads: Vec::new(),
            exporter: None,
            needs_tls_agent: false,
            makes_key_stores: false,
            https_secret: None,
            http_exposure: None,
            is_taken_over: context.keeps_chart() || naming::kept(context.values, plan.component, None).is_some(),
            pod_management: PodManagement::default(),
            // The field is immutable up to Kubernetes 1.32, and the old chart had the API server's default of 10.
            revision_history_limit: if context.keeps_chart() { 10 } else { 5 },
            service_account: match workload.service_account.name.as_str() {
                "" => name.clone(),
                own => own.to_string(),
            },
            mount_token: workload.service_account.mount_token,
            labels: super::labels::object(context, plan, &selector),
            annotations: workload.annotations.clone(),
            pod_labels: super::labels::pod(context, plan, &selector),
            pod_annotations: super::labels::pod_annotations(workload, plan.component.name),
            replicas: workload.replicas.0,
            is_scaled_elsewhere: false,
            image: workload.image.reference(&context.values.images.registry, plan.repository, &plan.tag),
            env: pod::with_user_env(env, workload),
            env_from: workload.env_from.clone(),
            ports,
            ports_of_sidecars: Vec::new(),
            startup_probe: pod::probe(&workload.probes.startup, startup),
            readiness_probe: pod::probe(&workload.probes.readiness, readiness),
            liveness_probe: pod::probe(&workload.probes.liveness, liveness),
            lifecycle: Value::Null,
            resources: json!(workload.resources.with_memory_request()),
            container_security_context: placement::object(&workload.container_security_context),
            pod_security_context: placement::object(&workload.pod_security_context),
            storage: Volumes {
                claim_labels: if context.keeps_chart() { IndexMap::new() } else { selector.clone() },
                ..Volumes::default()
            },
            sidecars: super::labels::named(&workload.sidecars),
            init_containers: super::labels::named(&workload.init_containers),
            affinity: placement::affinity(&workload.placement, &selector),
            topology_spread_constraints: placement::spread(&workload.placement, &selector),
            node_selector: placement::object(&workload.placement.node_selector),
            tolerations: workload.placement.tolerations.clone(),
            priority_class: workload.priority_class.clone(),
            restart_policy: None,
            termination_grace_period_seconds: workload.termination_grace_period_seconds.0,
            min_ready_seconds: workload.min_ready_seconds.0,
            update_strategy: plan.update_strategy.clone(),
            secrets: IndexMap::new(),
            http_scheme: "http",
            exposed: Vec::new(),
            network_policy: workload.network_policy.clone(),
            objects: Vec::new(),
            endpoints: Vec::new(),
            selector,
            name,
        }
    }

    /// Creates an object with the name of the instance, in a file with the name of the template.
    pub fn object(&self, template: &'static str, fields: Map<String, Value>) -> TemplateObject {
        TemplateObject {
            template,
            file: template.to_string(),
            name: self.name.clone(),
            labels: self.labels.clone(),
            annotations: self.annotations.clone(),
            files: IndexMap::new(),
            args: Vec::new(),
            fields,
        }
    }

    /// Returns the annotations of the instance and `more`, which override them.
    pub fn annotated(&self, more: &IndexMap<String, String>) -> IndexMap<String, String> {
        let mut all = self.annotations.clone();
        all.extend(more.clone());
        all
    }

    /// Adds the objects of every component: ServiceAccount, client Service, PodDisruptionBudget, the workload itself
    /// (`template`), and the headless Service of a StatefulSet.
    pub fn add_objects(&mut self, plan: &InstancePlan, template: &'static str) {
        let selector = self.selector.clone();
        let ports: Vec<NamedPort> = self.ports.iter().chain(&self.ports_of_sidecars).cloned().collect();
        self.add_service_account(plan.workload);
        self.add_client_service(plan.workload, &selector, &ports);
        if template == naming::STATEFUL_SET {
            self.add_headless_service(&selector, &ports);
        }
        self.add_budget(plan.workload, &selector, self.replicas);
        self.objects.push(self.object(template, Map::new()));
    }

    pub(crate) fn add_service_account(&mut self, workload: &Workload) {
        if workload.service_account.name.is_empty() {
            let annotations = self.annotated(&workload.service_account.annotations);
            self.objects.push(TemplateObject { annotations, ..self.object("serviceaccount.yaml", Map::new()) });
        }
    }

    pub(crate) fn add_client_service(&mut self, workload: &Workload, selector: &Selector, ports: &[NamedPort]) {
        // The API server refuses a Service without ports unless it is headless.
        if !ports.is_empty() {
            let mut client = self.object("service.yaml", self.service_fields(selector, ports));
            client.name.clone_from(&self.service);
            client.labels.extend(workload.service.labels.clone());
            client.annotations = self.annotated(&workload.service.annotations);
            self.objects.push(client);
        }
    }

    pub(crate) fn add_headless_service(&mut self, selector: &Selector, ports: &[NamedPort]) {
        let mut fields = self.service_fields(selector, ports);
        fields.insert("publishNotReadyAddresses".into(), true.into());
        let name = self.headless_service.clone();
        self.objects.push(TemplateObject { name, ..self.object("service-headless.yaml", fields) });
    }

    /// Adds a port that only the pods themselves call. A mesh protects it only if the headless Service has it.
    pub(crate) fn add_peer_port(&mut self, port: NamedPort) {
        let entry = service::port(self, &port);
        let headless = self.objects.iter_mut().find(|object| object.template == "service-headless.yaml");
        if let Some(ports) = headless.and_then(|service| service.fields.get_mut("ports")?.as_array_mut()) {
            ports.push(entry);
        }
        self.ports.push(port);
    }

    fn service_fields(&self, selector: &Selector, ports: &[NamedPort]) -> Map<String, Value> {
        service::fields("ClusterIP", selector, ports.iter().map(|port| service::port(self, port)).collect())
    }

    /// Adds the PodDisruptionBudget for the `pods` that `selector` matches.
    pub(crate) fn add_budget(&mut self, workload: &Workload, selector: &Selector, pods: u32) {
        if workload.disruption_budget.enabled && pods > 1 {
            let mut fields = Map::new();
            fields.insert("maxUnavailable".into(), workload.disruption_budget.max_unavailable.0.into());
            fields.insert("selector".into(), json!(selector));
            let mut budget = self.object("poddisruptionbudget.yaml", fields);
            if self.style == NamingStyle::CpHelmCharts {
                // Reuse the name of the old chart's budget, because a pod that two budgets select can never be evicted.
                budget.name = format!("{}-pdb", self.name);
            }
            self.objects.push(budget);
        }
    }

    /// Returns the PVCs of its pods, each with its name and its template.
    pub(crate) fn pvcs(&self) -> impl Iterator<Item = (String, &Claim)> {
        let is_stateful = self.objects.iter().any(|object| object.template == naming::STATEFUL_SET);
        let ordinals = 0..if is_stateful { self.replicas } else { 0 };
        ordinals.flat_map(move |at| {
            self.storage.claims.iter().map(move |one| (format!("{}-{}-{at}", one.name, self.name), one))
        })
    }

    /// Adds the `stop.sh` of the component to the live files, and runs it before a pod stops.
    pub(crate) fn hold_before_stop(&mut self, live: &mut Files) {
        live.file("stop.sh", &format!("{}/stop.sh", self.component)).file("stopping.sh", "part/stopping.sh");
        self.lifecycle = json!({ "preStop": { "exec": { "command": ["bash", "/etc/cpgen/live/stop.sh"] } } });
    }

    /// Adds the volumes and ConfigMaps of every component. The process reads `config` only when it starts, and rereads
    /// `live`.
    pub fn add_files(
        &mut self,
        context: &Context,
        plan: &InstancePlan,
        config: Files,
        live: Files,
        findings: &mut Findings,
    ) {
        let workload = plan.workload;
        super::labels::check(context, plan, findings);
        super::free_form::check(context, plan, findings);
        super::configuration::check(context, plan, findings);
        self.exporter = PlacedExporter::new(context, plan, findings);
        check_logging(context, plan, findings);
        super::amounts::check_heap(context, plan, findings);
        super::amounts::check_replication(context, plan, findings);
        let path = [&plan.section[..], &["resources"]].concat();
        super::amounts::check_resources(context, &path, &workload.resources, findings);
        self.allow_token_urls(super::token_urls(&workload.config).map(|(_, url)| url));
        self.storage.mount("tmp", "/tmp", true, json!({ "emptyDir": {} }));
        self.add_config_map("configmap.yaml", "config", config, false);
        // The pods of a Job never restart.
        if !plan.update_strategy.is_null() {
            let annotation = format!("metadata.annotations['{}']", dialect::CHECKSUM_ANNOTATION);
            self.env.push(pod::env_from_field(dialect::CHECKSUM_VARIABLE, &annotation));
        }
        if live.is_any() {
            self.add_config_map("configmap-live.yaml", "live", live, true);
        }
        if let Some(files) = self.exporter.as_ref().map(|exporter| exporter.files(plan.component.name)) {
            self.add_config_map("configmap-exporter.yaml", "exporter", files, true);
        }
        let mut secrets = workload.config_from_secrets.clone();
        if needs_license(context, plan)
            && let Some(license) = &context.values.platform.license
        {
            secrets.entry("confluent.license".into()).or_insert_with(|| license.clone());
        }
        let secrets = unless_set(&workload.config, secrets, &self.secrets);
        self.add_secrets(context, &secrets);
        self.storage.check_disks(context, &plan.section, findings);
        self.storage.user(context, &plan.section, workload, findings);
    }

    /// Mounts properties from Secrets, and the jar that reloads or converts the certificates among them.
    pub(crate) fn add_secrets(&mut self, context: &Context, secrets: &IndexMap<String, SecretKey>) {
        let others = &context.values.security.also_trust;
        let trusted = secrets.iter().filter(|(property, _)| property.ends_with("ssl.truststore.location"));
        let more: Vec<(&String, SecretKey)> = trusted
            .filter_map(|(property, at)| Some((property, SecretKey::of(&others.get(&at.secret)?.0, &at.key))))
            .collect();
        self.storage.secret_files(secrets.iter().chain(more.iter().map(|(property, at)| (*property, at))));
        if self.makes_key_stores {
            self.env.push(pod::env("CPGEN_KEY_STORES", 1));
        }
        if self.makes_key_stores || self.needs_tls_agent {
            let mut files = Files::default();
            files.file("cpgen.jar", "security/cpgen.jar");
            self.add_config_map("configmap-agent.yaml", "tls-agent", files, false);
        }
    }

    /// Lets a Job fail with the name of a missing Secret. Its pod would otherwise wait for the volume until the deadline.
    pub(crate) fn fail_without_secrets(&mut self) {
        let keys = Vec::from_iter(self.storage.make_secrets_optional());
        if !keys.is_empty() {
            self.env.push(pod::env("CPGEN_SECRET_KEYS", keys.join(" ")));
        }
    }

    /// Adds a ConfigMap and mounts it at `/etc/cpgen/<volume>`. With `live` its files are reread, so a change restarts
    /// no pods.
    pub fn add_config_map(&mut self, template: &'static str, volume: &str, files: Files, live: bool) {
        let mut object = self.config_map(template, volume, files);
        let source = json!({ "configMap": { "name": object.name } });
        self.storage.mount(volume, &format!("/etc/cpgen/{volume}"), false, source);
        if live {
            object.annotations.insert("cpgen.dev/reload".into(), "live".into());
        }
        self.objects.push(object);
    }

    /// Creates a ConfigMap with the name of the instance and `suffix`.
    pub fn config_map(&self, template: &'static str, suffix: &str, files: Files) -> TemplateObject {
        let fields = [("data", json!(files.texts)), ("binaryData", Value::Null)];
        let fields = fields.map(|(name, value)| (name.to_string(), value)).into_iter().collect();
        let name = format!("{}-{suffix}", self.name);
        TemplateObject { name, files: files.paths, ..self.object(template, fields) }
    }
}

/// Returns the user's properties from Secrets, and derived ones. The user's override those, although Secrets come last in the
/// file. Kafka accepts CA certificates from a file or from a property, but not from both.
pub fn unless_set(
    config: &IndexMap<String, String>,
    mut secrets: IndexMap<String, SecretKey>,
    derived: &IndexMap<String, SecretKey>,
) -> IndexMap<String, SecretKey> {
    for (property, at) in derived {
        let inline = property.replace("ssl.truststore.location", "ssl.truststore.certificates");
        let is_set = |name: &str| config.contains_key(name) || secrets.contains_key(name);
        let whole_login = property.replace(super::JAAS_PASSWORD, "sasl.jaas.config");
        if !is_set(property) && !is_set(&inline) && !is_set(&whole_login) {
            secrets.insert(property.clone(), at.clone());
        }
    }
    secrets
}

/// Reports logs in JSON from a version whose Log4j cannot escape texts.
fn check_logging(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    let logging = &plan.workload.logging;
    if logging.format == LogFormat::Json && !plan.java.log4j2 && logging.log4j.is_none() {
        let sentence = "this component writes logs in JSON only from Confluent Platform 8.0 on";
        let fix = "remove it, or set `log4j` to a configuration with a layout of your own";
        context.error(findings, "json-logs", &[&plan.section[..], &["logging", "format"]].concat(), sentence, fix);
    }
}

fn needs_license(context: &Context, plan: &InstancePlan) -> bool {
    match plan.component.license {
        License::Never => false,
        License::Enterprise => context.is_enterprise(),
        License::Always => true,
    }
}
