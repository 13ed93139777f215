//! The StatefulSet of one pool.

use kafka_verdict::dialect::cpgen as dialect;
use kube_verdict::source::Findings;
use serde_json::{Map, Value};

use super::advertise::Listeners;
use super::tiering::MetadataClient;
use super::{COMPONENT, DERIVED, DISK, gate, properties, reporters, security};
use crate::model::component::derived::{budget, oauth};
use crate::model::component::derived::{install_on_class_path, refuse_derived, statefulset_strategy};
use crate::model::part::format::short_label;
use crate::model::part::resources::HeapRule;
use crate::model::resolved::{
    AUTHORIZED, BATCH_ANNOTATION, Context, ControllerRole, Controllers, Files, Handler, Instance, InstancePlan, Java,
    NamedPort, POOL_ROLE, Pool, STATEFUL_SET, affinity, all_pools, env, env_from_field, telemetry_secrets,
};

/// The nodes of one pool, whatever their roles.
pub struct Nodes<'a> {
    pub context: &'a Context<'a>,
    pub listeners: &'a Listeners<'a>,
    pub pool: &'a Pool,
    /// `None` for brokers that are no controllers.
    pub controller: Option<ControllerRole<'a>>,
    pub tiering: MetadataClient,
}

impl<'a> Nodes<'a> {
    pub fn new(context: &'a Context<'a>, listeners: &'a Listeners<'a>, pool: &'a Pool) -> Nodes<'a> {
        Nodes {
            context,
            listeners,
            pool,
            controller: ControllerRole::of(context, pool),
            tiering: MetadataClient::of(context, pool),
        }
    }

    /// Returns the StatefulSet and its ConfigMaps. The objects that all pools share are added later.
    pub fn instance(&self, findings: &mut Findings) -> Instance {
        let Nodes { context, pool, .. } = *self;
        let own = &context.values.kafka;
        let plan = self.plan();
        refuse_derived(context, &plan, DERIVED, findings);
        if own.authorization.is_some() {
            refuse_derived(context, &plan, AUTHORIZED, findings);
        }
        let mut instance = Instance::new(context, &plan);
        security::settings(own).equip(&mut instance);
        if self.controllers().is_some() {
            context.values.kraft.security(pool.roles.is_controller).equip(&mut instance);
        }
        instance.secrets.extend(telemetry_secrets(context));
        instance.pod_management = own.rollout.pod_management;
        if pool.name.is_some() {
            let main = context.name(&COMPONENT, None);
            // Cloud identities of the brokers hold for a new pool too.
            if pool.workload.service_account.name.is_empty() {
                instance.service_account = main;
            }
            instance.affinity = affinity(&pool.workload.placement, &all_pools(context, &COMPONENT));
        }
        self.add_disks(&mut instance, findings);
        let (config, live) = self.files(&plan, &mut instance, findings);
        instance.add_files(context, &plan, config, live, findings);
        install_on_class_path(context, &plan, &own.plugins, &mut instance, findings);
        let mut stateful_set = instance.object(STATEFUL_SET, Map::new());
        if own.rollout.batch.0 > 1 {
            stateful_set.annotations.insert(BATCH_ANNOTATION.to_owned(), own.rollout.batch.0.to_string());
        }
        instance.objects.push(stateful_set);
        if budget::is_on(context) && !pool.roles.is_broker {
            instance.readiness_probe =
                budget::controller_readiness(context, &pool.workload.probes.readiness, self.serving_port(), &[]);
        }
        budget::equip(context, &mut instance);
        budget::check(context, &pool.path(&[]), &pool.workload, findings);
        if self.has_jolokia() {
            instance.ports.push(NamedPort::new("jolokia", own.roll_gate.port.0));
        }
        instance
    }

    fn plan(&self) -> InstancePlan<'a> {
        let Nodes { context, pool, .. } = *self;
        let version = context.version(&pool.workload.version);
        let mut ports = if pool.roles.is_broker { self.listeners.ports() } else { Vec::new() };
        if self.controller.is_some() {
            ports.extend(context.values.kraft.ports());
        }
        let alive = || Handler::TcpPort(self.serving_port());
        let is_gated = pool.roles.is_broker && context.values.kafka.roll_gate.enabled;
        InstancePlan {
            component: &COMPONENT,
            section: pool.path(&[]),
            role: if pool.name.is_some() { POOL_ROLE } else { "broker" },
            cluster: pool.name.as_deref(),
            workload: &pool.workload,
            repository: context.kafka_image(),
            tag: version.0.clone(),
            java: Java {
                prefix: "KAFKA",
                heap: HeapRule { percent: 50, at_most: 6 << 30 },
                log4j2: version.has_log4j2(),
            },
            ports,
            probes: [alive(), if is_gated { Handler::Script("ready.sh") } else { alive() }, alive()],
            env: self.environment(),
            update_strategy: statefulset_strategy(&context.values.kafka.rollout),
        }
    }

    /// The port that probes check. For brokers it is that of the platform's own clients, which depends on nothing outside.
    fn serving_port(&self) -> u32 {
        if self.pool.roles.is_broker {
            self.listeners.client_port()
        } else {
            self.context.values.kraft.dialled().1.port.0
        }
    }

    /// Returns the controllers, if these nodes dial them.
    pub fn controllers(&self) -> Option<&'a Controllers> {
        let facts = &self.context.facts;
        facts.controllers.as_ref().filter(|_| !facts.metadata.is_in_zookeeper() || facts.metadata.is_in_both())
    }

    fn has_jolokia(&self) -> bool {
        self.context.values.kafka.roll_gate.enabled
            || self.controller.as_ref().is_some_and(ControllerRole::has_format_guard)
    }

    /// True if brokers take their rack from the zone of their node.
    pub fn reads_zone(&self) -> bool {
        let values = self.context.values;
        self.pool.roles.is_broker
            && self.pool.rack.is_none()
            && values.kafka.reads_zone_label(values.kubernetes.version.minor())
    }

    fn environment(&self) -> Vec<Value> {
        let Nodes { context, pool, .. } = *self;
        let roll_gate = &context.values.kafka.roll_gate;
        let mut list = vec![env(dialect::FIRST_ID, pool.ids.start)];
        if context.facts.metadata.is_in_zookeeper() {
            list.push(env("CPGEN_WAIT_ZOOKEEPER", 1));
        } else if let Some(controllers) = &context.facts.controllers {
            list.push(env(dialect::CLUSTER_ID, &controllers.cluster_id));
            // Brokers must not restart when controllers join a quorum that can change.
            let majority = controllers.addresses.1.split(',').count() / 2 + 1;
            match &self.controller {
                Some(controller) => list.extend(controller.environment()),
                None => list.push(env("CPGEN_WAIT_CONTROLLERS", majority)),
            }
        }
        if self.reads_zone() {
            list.push(env_from_field("CPGEN_ZONE", "metadata.labels['topology.kubernetes.io/zone']"));
        }
        if self.listeners.advertise_host_ip() {
            list.push(env_from_field("CPGEN_HOST_IP", "status.hostIP"));
        }
        if self.has_jolokia() {
            list.push(env("CPGEN_JOLOKIA_PORT", roll_gate.port.0));
        }
        if roll_gate.enabled {
            list.extend(gate::environment(context, pool, self.serving_port()));
        }
        list
    }

    /// Returns the files that a node reads at its start, and those that it reads again.
    fn files(&self, plan: &InstancePlan, instance: &mut Instance, findings: &mut Findings) -> (Files, Files) {
        let Nodes { context, pool, .. } = *self;
        let (server, mut logging) = (properties::server(self), pool.workload.logging.clone());
        reporters::check(context, pool, &server, findings);
        self.tiering.check(context, pool, findings);
        self.tiering.equip(instance, &mut logging);
        let mut config = Files::default();
        config
            .properties("server.properties", &server)
            .text(dialect::POD_FILE, properties::pod(self, None))
            .file("start.sh", self.controller.as_ref().map_or("kafka/start.sh", ControllerRole::start_script))
            .file("functions.sh", "part/functions.sh")
            .file("fallback.sh", "part/fallback.sh")
            .file("node.sh", "part/node.sh")
            .text(plan.java.log4j_file(), plan.java.reloaded_log4j(&logging));
        properties::overrides(self, &mut config);
        oauth::add_files(context, instance, &mut config);
        let mut live = Files::default();
        context.values.kafka.guard_disks(context.facts.metadata, &mut live);
        if let Some(of_tools) = security::of_tools(&context.values.kafka) {
            live.properties("admin.properties", &of_tools);
        }
        // During a migration, brokers that have not changed yet still start with ZooKeeper.
        if let Some(ensemble) = &context.facts.ensemble {
            live.addresses("zookeeper", &ensemble.hosts);
        }
        if let Some(controllers) = &context.facts.controllers {
            live.addresses("controllers", &controllers.hosts);
        }
        if let Some(brokers) = context.facts.brokers.as_ref().filter(|_| self.has_jolokia()) {
            config.file("jolokia-access.xml", context.jolokia_access());
            live.addresses("brokers", &brokers.hosts);
            if context.values.kafka.traffic_agent {
                live.file("traffic.jar", "traffic/cpgen.jar");
            } else {
                // A broker loads the agent at its start, and a change of the live files restarts nothing.
                config.text("no-traffic-agent", "true\n".to_owned());
            }
            gate::add_agent(context, pool, instance);
        }
        if let Some(controller) = &self.controller {
            controller.add_format_guard(&mut config, &mut live);
        }
        if context.values.kafka.roll_gate.enabled {
            gate::add(context, pool, instance, &mut live);
            budget::add_files(context, &COMPONENT, self.listeners.client_port(), &mut live);
        }
        (config, live)
    }

    fn add_disks(&self, instance: &mut Instance, findings: &mut Findings) {
        let Nodes { context, pool, .. } = *self;
        for (name, disk) in &pool.storage {
            if let Err(problem) = short_label(name) {
                context.error(findings, "bad-format", &pool.path(&["storage", name]), problem.sentence, problem.fix);
            }
            instance.storage.disk(name, &Pool::mount_path(name), disk);
        }
        let path = pool.path(&["storage"]);
        if pool.storage.len() > 1
            && let Some(disk) = pool.storage.get(DISK)
            && context.tree.get(&pool.path(&["storage", DISK])).is_some_and(|disk| disk.place.is_default())
        {
            let sentence = format!("beside these disks brokers keep the default `{DISK}` of {}", disk.size.0);
            let fix = format!("set `{DISK}: null` to have these alone, or say how large it is");
            context.warning(findings, "default-disk", &path, sentence, fix);
        }
        if pool.storage.is_empty() {
            let fix = "give it one, as in `storage: { disk0: { size: 100Gi } }`, ephemeral if need be";
            context.error(findings, "no-disk", &path, "brokers have no disk", fix);
        }
    }
}
