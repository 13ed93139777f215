use serde_json::{Value, json};

use super::settings::{ControlCenter, Monitor};
use crate::model::resolved::{Context, Files, Instance, NamedPort, env};

/// The default port of Prometheus. Brokers and controllers push their metrics to it.
pub const PROMETHEUS_PORT: u32 = 9090;
/// The default port of Alertmanager.
pub const ALERTMANAGER_PORT: u32 = 9093;

/// The folder in both images that holds the data of Prometheus and Alertmanager. No setting changes it.
const DATA: &str = "/var/lib/confluent/control-center";

/// Copies cpgen's configuration, and the recording rules from the image, which belong to this version of Control
/// Center. Recording rules among the user's templates replace them.
const SHARE: &str = "cp /etc/confluent-control-center/recording_rules-generated.yml /mnt/config/ && \
                     cp -f /etc/cpgen/monitoring/*.yml /mnt/config/";

/// Adds Prometheus and Alertmanager to Control Center's pod. They share a folder with Control Center, which rewrites
/// their configuration files while it runs.
pub fn add(context: &Context, own: &ControlCenter, instance: &mut Instance) {
    let mut files = Files::default();
    for name in [
        "prometheus-generated.yml",
        "trigger_rules-generated.yml",
        "alertmanager-generated.yml",
        "web-config-prom.yml",
        "web-config-am.yml",
    ] {
        files.file(name, &format!("control-center/{name}"));
    }
    instance.add_config_map("configmap-monitoring.yaml", "monitoring", files, false);
    instance.storage.mount("shared", "/mnt/config", true, json!({ "emptyDir": {} }));
    instance.storage.claim("prometheus", &own.storage.prometheus);
    let shared = json!({ "name": "shared", "mountPath": "/mnt/config" });
    let source = json!({ "name": "monitoring", "mountPath": "/etc/cpgen/monitoring", "readOnly": true });
    instance.init_containers.insert(
        0,
        json!({
            "name": "share-configuration",
            "image": instance.image,
            "imagePullPolicy": context.values.images.pull_policy,
            "command": ["bash", "-c", SHARE],
            "resources": instance.resources,
            "securityContext": instance.container_security_context,
            "volumeMounts": [source, shared],
        }),
    );
    let prometheus = Process {
        name: "prometheus",
        repository: "confluentinc/cp-enterprise-prometheus",
        settings: &own.next_generation.prometheus,
        port: PROMETHEUS_PORT,
        data: "prometheus/data",
        env: vec![env("METRICS_RETENTION_DAYS", format!("{}d", own.next_generation.retention_days.0))],
    };
    let alertmanager = Process {
        name: "alertmanager",
        repository: "confluentinc/cp-enterprise-alertmanager",
        settings: &own.next_generation.alertmanager,
        port: ALERTMANAGER_PORT,
        data: "alertmanager",
        env: Vec::new(),
    };
    let sidecars = [prometheus, alertmanager].map(|process| process.container(context, own, instance));
    instance.sidecars.splice(0..0, sidecars);
    instance.ports_of_sidecars.push(NamedPort::new("prometheus", PROMETHEUS_PORT));
}

struct Process<'a> {
    name: &'static str,
    repository: &'static str,
    settings: &'a Monitor,
    port: u32,
    /// The folder of the data, below [`DATA`] and on the claim.
    data: &'static str,
    env: Vec<Value>,
}

impl Process<'_> {
    /// Returns the container. It has its own `/tmp`, because that of Control Center holds the license. The claim is
    /// mounted exactly at the data folder: mounted higher, it would be hidden by the image's own volume.
    fn container(self, context: &Context, own: &ControlCenter, instance: &mut Instance) -> Value {
        let tmp = format!("tmp-{}", self.name);
        instance.storage.volumes.push(json!({ "name": tmp, "emptyDir": {} }));
        let mut env =
            vec![env("CONFIG_PATH", "/mnt/config"), env("SHOULD_LOG_TO_FILE", false), env("LOG_FILE", "/dev/null")];
        env.extend(self.env);
        let mounts = json!([
            { "name": "shared", "mountPath": "/mnt/config" },
            { "name": "prometheus", "mountPath": format!("{DATA}/{}", self.data), "subPath": self.data },
            { "name": tmp, "mountPath": "/tmp" },
            { "name": tmp, "mountPath": "/var/log/confluent/control-center", "subPath": "log" },
        ]);
        let registry = &context.values.images.registry;
        let ready =
            json!({ "httpGet": { "path": "/-/ready", "port": self.name }, "periodSeconds": 10, "timeoutSeconds": 5 });
        json!({
            "name": self.name,
            "image": self.settings.image.reference(registry, self.repository, &own.next_generation.version),
            "imagePullPolicy": context.values.images.pull_policy,
            "command": [format!("{}-start", self.name)],
            "env": env,
            "ports": [{ "name": self.name, "containerPort": self.port, "protocol": "TCP" }],
            "readinessProbe": ready,
            "resources": self.settings.resources.with_memory_request(),
            "securityContext": instance.container_security_context,
            "volumeMounts": mounts,
        })
    }
}
