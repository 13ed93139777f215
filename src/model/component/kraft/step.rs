//! Jobs that change the metadata of a running cluster, or wait until a change is complete.

use indexmap::IndexMap;
use serde_json::{Value, json};

use super::COMPONENT;
use crate::model::component::derived::{CHECK_SECONDS, add_operations, program_plan, run_once};
use crate::model::part::resources::HeapRule;
use crate::model::part::secret::SecretKey;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Context, Files, Instance, InstancePlan, JOB, Java, Properties, Tls};

/// A Job that runs `dev.cpgen.Operate` in the image of the brokers.
pub struct Step<'a> {
    /// The role of the Job: `app.kubernetes.io/component`.
    pub role: &'static str,
    /// The stage for which it waits.
    pub stage: &'a str,
    /// The template of its script.
    pub script: &'static str,
    /// Environment variables of the script.
    pub env: Vec<Value>,
    /// The script's own files.
    pub files: Files,
    /// Properties for its commands whose values are in Secrets.
    pub secrets: IndexMap<String, SecretKey>,
}

impl Step<'_> {
    /// Returns the Job and its ConfigMap.
    pub fn instance(mut self, context: &Context) -> Instance {
        let brokers = &context.values.kafka;
        // The nodes have the image of the brokers already.
        let workload = Workload {
            image: brokers.image.clone(),
            version: brokers.version.clone(),
            ..context.values.provisioning.workload()
        };
        let base = program_plan(context, &COMPONENT, self.role, &workload);
        let java = Java { heap: HeapRule { percent: 50, at_most: 1 << 30 }, ..base.java };
        let plan = InstancePlan { cluster: Some(self.stage), env: self.env, java, ..base };
        let mut instance = Instance::new(context, &plan);
        instance.restart_policy = Some("Never");
        instance.secrets = self.secrets;
        // The Jobs of a migration call brokers, with files of their own.
        if self.role == "quorum" {
            let mut login = Properties::default();
            context.values.kraft.equip(&mut login, &mut instance);
            self.files.properties("client.properties", &login);
        }
        instance.needs_tls_agent |=
            context.facts.brokers.iter().filter_map(|kafka| kafka.security.tls.as_ref()).any(Tls::is_reloading);
        instance.add_secrets(context, &instance.secrets.clone());
        self.files
            .file("start.sh", self.script)
            .file("functions.sh", "part/functions.sh")
            // Only users' copies of earlier scripts source these two.
            .file("complete.sh", "kraft/complete.sh")
            .file("stopped.sh", "kraft/stopped.sh")
            .text(plan.java.log4j_file(), plan.java.log4j(&workload.logging))
            .text("stage", format!("{}\n", self.stage));
        instance.add_config_map("configmap.yaml", "config", self.files, false);
        instance.storage.mount("tmp", "/tmp", true, json!({ "emptyDir": {} }));
        instance.add_objects(&plan, JOB);
        run_once(&mut instance, Some(CHECK_SECONDS));
        add_operations(&mut instance);
        instance
    }
}
