//! What a server waits for before it starts, because it would exit without it. `dev.cpgen.startup.Agent` does the waiting.

use super::{Context, Files, Instance, InstancePlan, Kafka, Properties};
use crate::model::part::lines::Feature;

/// What a server needs beside its login and its ACLs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Startup {
    pub topics: Vec<String>,
    /// The paths that Schema Registry must serve.
    pub registry_paths: Vec<String>,
    /// The prefix of the properties of its client of the registry.
    pub registry_prefix: &'static str,
}

impl Startup {
    /// Mounts the agent if there can be something to wait for. Its settings are live, so that a new topic or authorizer restarts
    /// no pod. The first file of `config` has the server's properties.
    pub fn add(
        &self,
        context: &Context,
        plan: &InstancePlan,
        kafka: &Kafka,
        config: &Files,
        instance: &mut Instance,
        live: &mut Files,
    ) {
        let (values, workload) = (context.values, plan.workload);
        let prefix = plan.component.client_prefixes.first().copied().unwrap_or_default();
        // The Job does not know a user whose login is in `config`.
        let has_own_login = ["sasl.jaas.config", "ssl.keystore.location"]
            .iter()
            .any(|name| workload.config.contains_key(&format!("{prefix}{name}")));
        let is_provisioned = !kafka.external
            && !has_own_login
            && kafka.security.identity(prefix, &workload.config_from_secrets).is_some();
        let waits = is_provisioned || !self.topics.is_empty() || !self.registry_paths.is_empty();
        if !waits
            || !values.provisioning.enabled
            || !context.version(&workload.version).has(Feature::ProvisioningClients)
        {
            return;
        }
        let Some(file) = config.texts.keys().next() else { return };
        let mut settings = Properties::default();
        settings.set("file", format!("/tmp/{file}")).set("prefix", prefix);
        settings.set("acls", is_provisioned && values.kafka.authorization.is_some());
        if !self.topics.is_empty() {
            settings.set("topics", self.topics.join(","));
        }
        if !self.registry_paths.is_empty() {
            settings.set("registry.prefix", self.registry_prefix).set("registry.paths", self.registry_paths.join(","));
        }
        live.properties("startup", &settings);
        let mut jar = Files::default();
        jar.file("cpgen.jar", "startup/cpgen.jar");
        instance.add_config_map("configmap-startup.yaml", "startup-agent", jar, false);
    }
}
