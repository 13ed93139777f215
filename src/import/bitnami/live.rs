//! The objects of a running release, or those that `helm template` prints. They say what runs, which values may not.

use std::collections::HashSet;

use kube_verdict::source::{Finding, Findings, excerpt};

use super::appended;
use super::listeners::{self, Declared};
use super::nodes::{self, Group};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, row, scheduling};
use crate::import::platform::input::{Input, Object, choose, refusal};
use crate::import::platform::properties::{self, Settings};
use crate::import::platform::{Conversion, Options, Row, To, pod, security, version};
use crate::values::Tree;

pub(super) const INSTANCE: &str = "app.kubernetes.io/instance";
const OWN: To = To::Drop("cpgen has its own");

const RACK: &str = "the old pods ask the cloud for their rack. The new ones take the zone label of their node, which needs Kubernetes \
                    1.35 and may be another name: set kafka.brokers.ID.rack to keep the racks";

const KEPT_SERVICE: &str = "it stays, and leads to the new pods; name its address in kafka.brokers.ID.advertise";

const SET: &[Row] = &[
    row("selector", To::Code(name)),
    row("serviceName", To::Code(name)),
    row("revisionHistoryLimit", OWN),
    row("podManagementPolicy", OWN),
    row("minReadySeconds", OWN),
    row("updateStrategy", To::Code(nodes::strategy)),
    row("persistentVolumeClaimRetentionPolicy", To::Code(retention)),
    row("template.metadata", To::Drop("most are the chart's; add your own to `podLabels` and `podAnnotations`")),
];

const POD: &[Row] = &[
    row("securityContext", To::Code(pod::security)),
    row("serviceAccount", OWN),
    row("hostNetwork", To::Only("false", "set it with `patches`")),
    row("hostIPC", To::Only("false", "set it with `patches`")),
    row("enableServiceLinks", OWN),
    row("serviceAccountName", To::Open("cpgen's own ServiceAccount has another name; give it any cloud identity")),
    row("automountServiceAccountToken", OWN),
    row("restartPolicy", OWN),
    row("initContainers", To::Open("the chart's are not needed; add your own to `initContainers`")),
    row("volumes", To::Open("the chart's are not needed; add your own to `volumes`")),
];

const CONTAINER: &[Row] = &[
    row("name", OWN),
    row("image", To::Drop("cpgen runs Confluent's image")),
    row("imagePullPolicy", To::Code(scheduling::pull_policy)),
    row("command", OWN),
    row("args", OWN),
    row("ports", OWN),
    row("volumeMounts", OWN),
    row("terminationMessagePath", OWN),
    row("terminationMessagePolicy", OWN),
    row("securityContext", To::Code(pod::security)),
    row("envFrom", To::Open("its variables are not in the input, and may secure the listeners: check them")),
];

const OTHER_CHECKS: To = To::Drop("its times are too short for the checks of a takeover");
const PROBES: &[Row] =
    &[row("startupProbe", OTHER_CHECKS), row("livenessProbe", OTHER_CHECKS), row("readinessProbe", OTHER_CHECKS)];

/// Returns the main container of a StatefulSet of Bitnami's chart `chart`.
pub(super) fn container(set: &Object, chart: &str) -> Option<Hit> {
    let is_of_chart = set.label("helm.sh/chart").is_some_and(|label| label.starts_with(&format!("{chart}-")));
    let is_main = |one: &Hit| {
        let is_bitnamis = one.text("image").is_some_and(|image| image.contains("bitnami"));
        one.text("name").as_deref() == Some(chart) && (is_of_chart || is_bitnamis)
    };
    set.spec.part("template.spec.containers").items().into_iter().find(is_main).filter(|_| set.kind == "StatefulSet")
}

/// Converts the StatefulSets of one release, and returns one of them under the name of the release. `None` if the input has none.
pub fn convert(input: &Input, options: &Options) -> Result<Option<(Conversion, Object)>, Findings> {
    let objects = input.objects();
    let sets: Vec<(&Object, Hit)> = objects.iter().filter_map(|set| Some((set, container(set, "kafka")?))).collect();
    let release_of = |set: &Object| set.label(INSTANCE).unwrap_or_else(|| set.name.clone());
    let mut releases = indexmap::IndexMap::new();
    for (set, _) in &sets {
        releases
            .entry((release_of(set), &set.namespace))
            .or_insert_with(|| Object { name: release_of(set), ..(*set).clone() });
    }
    let wanted = options.cluster.as_deref();
    let Some(release) = choose(&releases.values().collect::<Vec<_>>(), wanted, "--release")? else { return Ok(None) };
    let is_own = |one: &Object| release_of(one) == release.name && one.is_beside(release);
    let mut conversion = Conversion::new(options, &release.name, release.namespace.clone(), input.lines.clone());
    let c = &mut conversion;
    let mut groups = Vec::new();
    for (set, main) in sets.iter().filter(|(set, _)| is_own(set)) {
        if set.spec.text("replicas").as_deref() == Some("0") {
            c.leave(&set.hit, "it has no pods");
        } else {
            groups.push(group(c, set, main, &objects)?);
        }
    }
    let brokers = groups.iter().filter(|group| group.is_broker).count();
    let Some((_, main)) = sets.iter().find(|(set, _)| is_own(set)).filter(|_| brokers > 0 && groups.len() <= 2) else {
        let sentence =
            format!("the release has {} StatefulSets with pods, and {brokers} of them with brokers", groups.len());
        let fix = "give its StatefulSets of controllers and of brokers, each once";
        return Err(refusal(Finding::error("nothing-to-import", "", sentence, fix), Some(&release.hit.place)));
    };
    let image = main.part("image");
    let tag = image.value().and_then(|image| version::of_kafka(image.split('@').next()?.rsplit(':').next()?));
    version::set(
        c,
        &image,
        tag,
        groups.iter().any(|group| group.is_controller || group.settings.value("process.roles").is_some()),
    );
    let zookeeper = objects.iter().filter(|one| is_own(one)).find(|set| container(set, "zookeeper").is_some());
    if let Some(set) = zookeeper {
        version::zookeeper(c, &set.hit, |c| {
            let variables = container(set, "zookeeper").map(|main| main.part("env").items()).unwrap_or_default();
            let is_switch = |name: String| {
                name.starts_with("ZOO_") && name.contains("ENABLE") && (name.contains("AUTH") || name.contains("TLS"))
            };
            variables
                .iter()
                .filter(|one| one.text("name").is_some_and(is_switch) && one.is_on("value"))
                .for_each(|hit| security::quorum(c, hit));
            stateful_set(c, &set.spec);
        });
    }
    c.within(&["kafka"], |c| {
        let mut settings = Settings::default();
        nodes::arrange(c, groups, &mut settings, stateful_set);
        if let Some((_, hit)) = settings.0.shift_remove("advertised.listeners") {
            c.leave(&hit, "brokers advertise the names of their pods");
        }
        listeners::resolve(c, Declared::new(), &release.hit, &mut settings).write(c);
        settings.write(c);
        properties::kafka_defaults(c);
    });
    for one in &objects {
        others(c, one, is_own(one));
    }
    c.note(
        "topics and SCRAM users are in Kafka, not in these objects: use `cpgen import topics` and `cpgen import users`",
    );
    c.sweep(&objects, &["apps"]);
    Ok(Some((conversion, release.clone())))
}

fn others(c: &mut Conversion, one: &Object, is_own: bool) {
    let is_outside = one.spec.text("type").is_some_and(|kind| kind != "ClusterIP");
    match one.kind.as_str() {
        "StatefulSet" if c.is_done(&one.spec.key) => {}
        "Service" if is_own && is_outside => c.open(
            &one.hit,
            if c.options.is_in_place { KEPT_SERVICE } else { "the new listeners are internal; set `expose`" },
        ),
        "NetworkPolicy" if is_own => c.open(&one.hit, "if it keeps clients out, set kafka.networkPolicy"),
        "Secret" if is_own => c.leave(&one.hit, "values name Secrets, and never contain them"),
        _ if is_own => c.leave(&one.hit, "cpgen renders its own objects"),
        _ => c.leave(&one.hit, "it is not part of the release"),
    }
}

/// Reads the properties of a StatefulSet: its ConfigMap, its Secret, and its variables.
fn group(c: &mut Conversion, set: &Object, main: &Hit, objects: &[Object]) -> Result<Group, Findings> {
    let mut settings = Settings::default();
    let volumes = set.spec.part("template.spec.volumes").items();
    let names: HashSet<String> = volumes.iter().filter_map(|volume| volume.text("configMap.name")).collect();
    for map in objects.iter().filter(|one| one.kind == "ConfigMap" && names.contains(&one.name) && one.is_beside(set)) {
        for (_, file) in map.hit.part("data").entries().iter().filter(|(name, _)| name == "server.properties") {
            settings.add_all(c, file);
            c.tell(&map.hit, Fate::Mapped("kafka.config and kafka.listeners".into()));
        }
    }
    match appended::secret_config(set, objects) {
        Ok(secret) => add_secret_config(c, set, secret, &mut settings),
        Err(sentence) => {
            c.open(&set.hit.implied("secretConfig"), format!("{sentence}: they may turn on ACLs or keep data"))
        }
    }
    if appended::sets_rack(set, objects) {
        c.open(&set.hit.implied("brokerRackAwareness"), RACK);
    }
    let has_file = settings.value("listeners").is_some();
    let mut variables = Settings::default();
    nodes::read_variables(c, main, "env", &mut variables);
    for (name, (value, hit)) in variables.0 {
        // A command of the pod's own may apply them after all.
        if has_file && name != "process.roles" && settings.value(&name) != Some(&value) {
            c.open(&hit, format!("it is copied, but {}; compare it with a running broker", nodes::BESIDE_FILE));
        }
        settings.add(c, name, value, hit);
    }
    if settings.value("listeners").is_none() {
        let sentence = format!("the listeners of `{}` are in a ConfigMap that is not in the input", excerpt(&set.name));
        let fix = "add it: `kubectl get statefulset,configmap,service -o yaml`";
        return Err(refusal(Finding::error("nothing-to-import", "", sentence, fix), Some(&set.hit.place)));
    }
    let roles = settings.value("process.roles").unwrap_or("broker");
    Ok(Group {
        hit: set.spec.clone(),
        is_broker: roles.contains("broker"),
        is_controller: roles.contains("controller"),
        settings,
    })
}

fn add_secret_config(c: &mut Conversion, set: &Object, secret: appended::SecretConfig, settings: &mut Settings) {
    let Some(hit) = secret.hit else { return };
    for (name, mut value) in secret.properties {
        let entry = hit.inside(&name, &hit.place, &Tree::empty_map(hit.place.clone()));
        if appended::is_confidential(&name, &value) {
            let (secret, key) = (secret_name(c), appended::key(set, &name));
            if !c.options.is_in_place {
                c.open(&entry, format!("put its value into the Secret `{secret}`, under the key `{}`", excerpt(&key)));
            }
            value = format!("${{secrets:{secret}:{key}}}");
        }
        settings.add(c, name, value, entry);
    }
    c.tell(&hit, Fate::Mapped("kafka.config, kafka.configFromSecrets and kafka.authorization".into()));
}

/// Returns the name of the Secret for the passwords of the release.
pub(super) fn secret_name(c: &Conversion) -> String {
    format!("{}-jaas", c.name)
}

fn stateful_set(c: &mut Conversion, spec: &Hit) {
    pod::replicas(c, spec, "replicas", 1);
    let claims = c.list(spec, "volumeClaimTemplates");
    let (data, others): (Vec<Hit>, Vec<Hit>) =
        claims.into_iter().partition(|claim| claim.text("metadata.name").as_deref() == Some("data"));
    others.iter().for_each(|claim| c.leave(claim, "it holds no records"));
    pod::each_disk(c, |c| match data.first() {
        Some(claim) => {
            c.map(claim, "size", claim.text("spec.resources.requests.storage"));
            claim.text("spec.storageClassName").into_iter().for_each(|class| c.set(&["class"], class, claim.origin()));
        }
        None => c.set(&["ephemeral"], true, "the old pods have no PVC"),
    });
    let pods = spec.part("template.spec");
    for one in c.list(&pods, "containers") {
        match one.text("name").as_deref() {
            Some("kafka" | "zookeeper") => {
                nodes::variables(c, &one, "env");
                let probes = if c.options.is_in_place { PROBES } else { &[] };
                c.walk(&[probes, CONTAINER, pod::ROWS], &one);
            }
            Some("jmx-exporter") => c.leave(&one, "cpgen has its own exporter, with other metric names"),
            _ => c.open(&one, "add it to `sidecars`"),
        }
    }
    c.walk(&[POD, pod::ROWS], &pods);
    c.walk(&[SET], spec);
}

fn name(c: &mut Conversion, hit: &Hit) {
    if c.options.is_in_place {
        c.tell(hit, Fate::Mapped("naming.keep".into()))
    } else {
        c.leave(hit, "cpgen has its own")
    }
}

fn retention(c: &mut Conversion, hit: &Hit) {
    if hit.entries().iter().any(|(_, when)| when.value().as_deref() == Some("Delete")) {
        c.open(hit, "with `Delete`, uninstalling or scaling deletes the old PVCs");
    } else {
        c.leave(hit, "the new PVCs are kept too");
    }
}
