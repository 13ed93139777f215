//! The parts that all charts have in common.

use kube_verdict::source::visible;

use crate::import::cp_helm_charts::containers;
use crate::import::cp_helm_charts::environment::{self, JMX};
use crate::import::cp_helm_charts::heap::{self, heap};
use crate::import::cp_helm_charts::part::{Part, Row, To};
use crate::import::cp_helm_charts::release::{Release, is_known, is_version, minor};
use crate::import::engine::draft::Draft;
use crate::import::engine::report::{Fate, Report};
use crate::import::engine::{Hit, Writer, helm, pod, row, scheduling};
use crate::values::Tree;

const SIDECAR: &str = "the exporter runs inside the process and has no container of its own";

/// The keys of every chart, including those of the usual forks.
pub const ROWS: &[Row] = &[
    row("enabled", To::Used("enabled")),
    row("nameOverride", To::Code(name_override)),
    row("fullnameOverride", To::Code(name_override)),
    row("image", To::Used("image.repository")),
    row("imageTag", To::Code(tag)),
    row("imagePullPolicy", To::Code(|part, hit| scheduling::pull_policy(part, hit))),
    row("imagePullSecrets", To::Code(|part, hit| scheduling::pull_secrets(part, hit))),
    row("heapOptions", To::Code(heap)),
    row("resources", To::Code(|part, hit| scheduling::resources(part, hit))),
    row("podAnnotations", To::Code(|part, hit| scheduling::pod_annotations(part, hit))),
    row("podLabels", To::Code(|part, hit| scheduling::pod_labels(part, hit))),
    row("nodeSelector", To::Code(|part, hit| scheduling::node_selector(part, hit))),
    row("tolerations", To::Code(|part, hit| scheduling::tolerations(part, hit))),
    row("affinity", To::Code(|part, hit| scheduling::affinity(part, hit))),
    row("securityContext", To::Code(|part, hit| scheduling::security(part, hit))),
    row("podSecurityContext", To::Code(|part, hit| scheduling::security(part, hit))),
    row("configurationOverrides", To::Code(environment::overrides)),
    row("customEnv", To::Code(environment::custom)),
    row("jmx.port", To::Drop(JMX)),
    row("jmx.enabled", To::Drop(JMX)),
    row("prometheus.jmx.enabled", To::Truth("exporter.enabled")),
    row("prometheus.jmx.port", To::Number("exporter.port")),
    row("prometheus.jmx.image", To::Drop(SIDECAR)),
    row("prometheus.jmx.imageTag", To::Drop(SIDECAR)),
    row("prometheus.jmx.imagePullPolicy", To::Drop(SIDECAR)),
    row("prometheus.jmx.resources", To::Drop(SIDECAR)),
    // Keys of forks.
    row("priorityClassName", To::Text("priorityClass")),
    row("terminationGracePeriodSeconds", To::Number("terminationGracePeriodSeconds")),
    row("serviceAccount", To::Code(|part, hit| scheduling::service_account(part, hit))),
    row("serviceAccountName", To::Text("serviceAccount.name")),
    row("serviceMonitor", To::Code(monitor)),
    row("prometheus.serviceMonitor", To::Code(monitor)),
    row("livenessProbe", To::Code(|part, hit| pod::probe(part, hit, "liveness"))),
    row("readinessProbe", To::Code(|part, hit| pod::probe(part, hit, "readiness"))),
    row("startupProbe", To::Code(|part, hit| pod::probe(part, hit, "startup"))),
    row("volumes", To::Code(|part, hit| pod::volumes(part, Some(hit), part.get("volumeMounts").as_ref()))),
    row("extraVolumes", To::Drop("write it as `volumes`, as the chart of Connect has them")),
    row("volumeMounts", To::Code(mounts)),
    row("initContainers", To::Code(containers::init_containers)),
    row("extraContainers", To::Code(containers::sidecars)),
    row("sidecars", To::Code(containers::sidecars)),
    row("env", To::Code(|part, hit| pod::env(part, hit, pod::variable))),
    row("extraEnv", To::Code(|part, hit| pod::env(part, hit, pod::variable))),
    row("envFromSecret", To::Code(containers::env_from_secret)),
    row("podDisruptionBudget.enabled", To::Truth("disruptionBudget.enabled")),
    row("podDisruptionBudget.maxUnavailable", To::Number("disruptionBudget.maxUnavailable")),
];

/// Reports `volumeMounts` without volumes. Otherwise they are converted with those.
fn mounts(part: &mut Part, hit: &Hit) {
    if part.get("volumes").is_none() {
        pod::volumes(part, None, Some(hit));
    }
}

/// Converts `imageTag`. For Confluent's images, this is a version of Confluent Platform.
fn tag(part: &mut Part, hit: &Hit) {
    let Some(text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    let is_confluent = part.text("image").is_none_or(|image| image.contains("confluentinc/"));
    let fate = match (is_known(&text), is_confluent, &part.release.options.upgrade_to) {
        (_, true, Some(version)) => match too_old(part, &text) {
            Some(obstacle) => Fate::Open(format!("{obstacle}; only then go to {version}")),
            None => Fate::Dropped(format!("it goes to {version}")),
        },
        (true, true, _) => Fate::Mapped("platform.version".into()),
        (false, true, _) => {
            let why = "cpgen's scripts are written for 6.0 and later; upgrade the release first";
            Fate::Open(format!("{}: {why}", part.path("image.tag")))
        }
        (_, false, _) => Fate::Mapped(part.path("image.tag")),
    };
    part.tell(hit, fate);
}

/// Returns why a component cannot be upgraded in place from the version in its tag.
fn too_old(part: &Part, tag: &str) -> Option<&'static str> {
    let (first, obstacle) = match part.chart.section {
        // KIP-902.
        "kafka" | "zookeeper" => {
            ((5, 4), "Kafka below 2.4 cannot talk to a newer ZooKeeper: first upgrade the release to 6.1")
        }
        "ksql" => ((5, 5), "ksqlDB below 0.7 cannot be upgraded in place: first create its queries again on 6.1"),
        _ => return None,
    };
    let runs = part.release.adopts() && part.release.has(part.chart.name);
    (runs && ((1, 0)..first).contains(&minor(tag))).then_some(obstacle)
}

/// Converts the ServiceMonitor of forks, which is a custom resource.
fn monitor(part: &mut Part, hit: &Hit) {
    let is_off = hit.tree.get(&["enabled"]).and_then(helm::truth) == Some(false);
    let fate = if is_off {
        Fate::Default("cpgen renders none".into())
    } else {
        Fate::Open("cpgen renders no ServiceMonitor; keep it as a file of your own, or see --templates".into())
    };
    part.tell(hit, fate);
}

/// Converts the name that a release gave a component. In cpgen, all other components follow it.
fn name_override(part: &mut Part, hit: &Hit) {
    let Some(text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    if !part.release.adopts() {
        return part.tell(hit, Fate::Dropped("cpgen has names of its own".into()));
    }
    let component = match part.cluster {
        Some(cluster) => format!("{}-{cluster}", part.chart.component),
        None => part.chart.component.to_string(),
    };
    let key = if hit.key.ends_with("fullnameOverride") { "fullName" } else { "name" };
    part.draft.set(&["naming", "overrides", &component, key], text, hit.origin());
    part.tell(hit, Fate::Mapped(format!("naming.overrides.{component}.{key}")));
}

/// Writes the defaults that all charts have in common.
pub fn finish(part: &mut Part) {
    image(part);
    // Control Center has no exporter in the chart, and reads the heap from another variable.
    if part.chart.section != "controlCenter" {
        part.fill(&["exporter", "port"], 5556);
        heap::fill(part);
    }
    const NONE: &str = "the chart asks for nothing, cpgen would";
    part.fill_for(&["resources", "requests", "cpu"], serde_json::Value::Null, NONE);
    part.fill_for(&["resources", "limits", "memory"], serde_json::Value::Null, NONE);
}

/// Sets the image, unless it follows from version and edition.
fn image(part: &mut Part) {
    let written = part.text("image").unwrap_or_else(|| part.chart.image.to_string());
    let tag = part.image_tag();
    let repository = written.trim_start_matches("docker.io/");
    let is_confluent = repository.starts_with("confluentinc/");
    if tag.len() == 64
        && let Some((repository, "sha256")) = repository.split_once('@')
    {
        part.set(&["image", "repository"], repository, part.origin("image"));
        part.set(&["image", "digest"], format!("sha256:{tag}"), part.origin("imageTag"));
        return;
    }
    let upgrades = part.release.options.upgrade_to.is_some();
    let own = part.chart.images[usize::from(part.release.enterprise)];
    // In later versions, this image exists only under another name.
    let renamed = upgrades && repository == "confluentinc/cp-enterprise-kafka";
    if repository != own && !renamed {
        part.set(&["image", "repository"], repository, part.origin("image"));
    }
    if upgrades && is_confluent {
        return;
    }
    if is_confluent
        && !part.release.adopts()
        && is_version(&tag)
        && !is_known(&tag)
        && let Some(hit) = part.get("imageTag")
    {
        let why = format!(
            "cpgen begins with 6.0, so the new platform has {}; choose with --upgrade-to",
            part.release.version
        );
        return part.tell(&hit, Fate::Open(why));
    }
    if upgrades && let Some(hit) = part.get("image") {
        let why = format!("build it on Confluent Platform {}", part.release.version);
        part.tell(&hit, Fate::Open(why));
    }
    match (is_known(&tag) && is_confluent, tag == part.release.version) {
        (true, true) => {}
        (true, false) => part.set(&["version"], tag, part.origin("imageTag")),
        (false, _) => part.set(&["image", "tag"], tag, part.origin("imageTag")),
    }
}

/// Adds the notes that are not about a single key to the report.
pub fn notes(release: &Release, draft: &Draft, report: &mut Report) {
    if release.is_too_old() {
        let why = "cpgen begins with Confluent Platform 6.0: upgrade the release to 6.1 with Helm, and import it again";
        report.notes.push(why.into());
    }
    if release.options.upgrade_to.is_some() && release.enterprise && release.has("cp-kafka") {
        let why = "the brokers become cp-server, which needs a licence from Confluent; `platform.edition: community` takes cp-kafka";
        report.notes.push(why.into());
    }
    if release.enterprise && release.has("cp-kafka") && !release.has("cp-control-center") {
        let why = "without Control Center, the brokers no longer write to `_confluent-metrics`; if something else reads that topic, \
                   set `metric.reporters` in kafka.config";
        report.notes.push(why.into());
    }
    if draft.get(&["name"]).and_then(serde_json::Value::as_str) != Some(release.name.as_str()) {
        report.notes.push("the platform is called `cp`: cpgen's own labels take up to 32 of a-z, 0-9 and -".into());
    }
    if draft.get(&["namespace"]).is_none() {
        let why = "without a namespace, only pods in the same namespace can connect to the brokers; add --namespace";
        report.notes.push(why.into());
    }
    if release.adopts() {
        report.notes.push(
            "take the release over with `cpgen plan takeover`; never run `helm uninstall`, which deletes the platform"
                .into(),
        );
    }
}

/// Returns the first lines of the values file.
pub fn header(release: &Release, values: &Tree) -> String {
    let source = if values.place.is_default() { "no values" } else { &values.place.source.name };
    format!("# Imported from cp-helm-charts: release {}, {}\n", visible(&release.name), visible(source))
}
