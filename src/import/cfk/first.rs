//! Confluent's first operator, of 2019: its resources, and the values of its Helm chart. Both have nearly the same keys.

use kube_verdict::source::Findings;

use super::workload::{self, PEER};
use super::{DELETES, access, image, servers};
use crate::import::engine::{Hit, Writer, recognize, row, scheduling};
use crate::import::platform::authorization::Authorization;
use crate::import::platform::input::{Input, Object, choose};
use crate::import::platform::listeners::{Listener, Listeners, Security};
use crate::import::platform::properties::{self, Settings};
use crate::import::platform::{Conversion, Options, Row, To, names, overrides, pod, process, security, version};
use crate::import::release::{Chart, Release};
use crate::model::part::sasl::Mechanism;

const GROUP: &str = "cluster.confluent.com";

/// The charts of the components beside Kafka, with their sections and their default replicas.
const SERVERS: [(&str, &str, u64); 5] = [
    ("schemaregistry", "schemaRegistry", 2),
    ("connect", "connect", 2),
    ("replicator", "connect", 2),
    ("ksql", "ksql", 2),
    ("controlcenter", "controlCenter", 1),
];

const ZONES: To = To::Open("pods may run in all zones now; limit them with `placement`");
const OWN: To = To::Drop("only the operator needs it");

const COMPONENT: &[Row] = &[
    row("name", To::Drop("all names begin with that of the platform")),
    row("enabled", To::Used("enabled")),
    row("image.repository", To::Drop("cpgen has Confluent's usual images, not those for the operator")),
    row("image.tag", To::Drop("the component has platform.version")),
    row("image.pullPolicy", To::Code(scheduling::pull_policy)),
    row("jvmConfig.heapSize", To::Code(heap)),
    row("configOverrides.server", To::Code(properties::convert)),
    row("configOverrides.jvm", To::Code(process::java)),
    row("configOverrides.log4j", To::Open("set the levels in `logging`")),
    row("resources.requests.cpu", To::Text("resources.requests.cpu")),
    row("resources.requests.memory", To::Text("resources.requests.memory")),
    row("resources.limits.cpu", To::Text("resources.limits.cpu")),
    row("resources.limits.memory", To::Text("resources.limits.memory")),
    row("podAnnotations", To::Code(scheduling::pod_annotations)),
    row("podSecurityContext", To::Code(pod::security)),
    row("affinity", To::Open("write it in `placement`, as a pod has it")),
    row("tolerations", To::Code(scheduling::tolerations)),
    row("nodeAffinity", To::Open("write it as `placement.nodeSelector`")),
    row("placement.nodeAffinity", To::Open("write it as `placement.nodeSelector`")),
    row("oneReplicaPerNode", To::Code(workload::one_for_each_node)),
    row("disableHostPort", To::Drop("cpgen uses no host ports; `placement.hosts` keeps pods apart")),
    row("placement.disableHostPort", To::Drop("cpgen uses no host ports; `placement.hosts` keeps pods apart")),
    row("rack", To::Open("brokers take their zone as rack from Kubernetes 1.35 on; before, use pools")),
    row("terminationGracePeriodInSecond", To::Code(pod::grace)),
    row("metricReporter", To::Drop("cpgen reports metrics if Control Center is enabled")),
    row("initContainers", OWN),
    row("zones", ZONES),
    row("zookeeper", To::Drop("the new platform has its own metadata")),
    row("dependencies", PEER),
    row("options.enterprise", To::Only("true", "set `platform.edition: community`")),
    row("license", To::Open("put it into a Secret, and set platform.license")),
    row("tls", To::Drop("the certificates of the new platform are in Secrets")),
    row("auth", To::Drop("it is off")),
    row("loadBalancer", To::Feature("set `expose` when the interface is protected again")),
    row("nodePort", To::Feature("set `expose.nodePort`")),
    row("network", To::Drop("the listener is internal")),
];

const CHART: &[Row] = &[
    row("operator", OWN),
    row("global.initContainer", OWN),
    row("global.provider.name", OWN),
    row("global.provider.region", OWN),
    row("global.provider.kubernetes.deployment.zones", ZONES),
    row("global.provider.storage", To::Open("cpgen creates no StorageClass; create one, and name it in `storage`")),
    row("global.provider.registry.fqdn", To::Code(|c, hit| c.map(hit, "images.registry", hit.value()))),
    row("global.provider.registry.credential.required", To::Feature("create a Secret, and set images.pullSecrets")),
    row("global.provider.registry.credential.username", LOGIN),
    row("global.provider.registry.credential.password", LOGIN),
    row("global.sasl.plain", LOGIN),
    row("global.authorization", To::Drop("it is off")),
    row("global.dependencies.mds.endpoint", workload::RBAC),
    row("global.dependencies.mds.publicKey", workload::RBAC),
];

const LOGIN: To = To::Drop("credentials belong in Secrets");

/// Converts the resources, or else the Helm values.
pub fn convert(input: &Input, objects: &[Object], options: &Options) -> Result<Conversion, Findings> {
    let of_kind = |kind: &str| objects.iter().filter(|one| one.group == GROUP && one.kind == kind).collect::<Vec<_>>();
    let mut conversion = match choose(&of_kind("KafkaCluster"), options.cluster.as_deref(), "--cluster")? {
        Some(kafka) => resources(input, objects, options, kafka),
        None => {
            let chart = Chart { name: "confluent-operator", vendor: "confluent", globals: &[], locate: &|_| None };
            let release = input.release("cfk", &chart, options.cluster.as_deref())?;
            let Some(release) = release.filter(|release| recognize::importer(&release.values.tree) == Some("cfk"))
            else {
                let fix = "add it, as `kubectl get kafka,kraftcontroller,zookeeper -o yaml` prints it";
                return Err(input.lacks("cfk", "Kafka of Confluent's operators", fix));
            };
            values(release, options)
        }
    };
    conversion.note(DELETES);
    Ok(conversion)
}

fn resources(input: &Input, objects: &[Object], options: &Options, kafka: &Object) -> Conversion {
    let mut conversion = Conversion::new(options, &kafka.name, kafka.namespace.clone(), input.lines.clone());
    let c = &mut conversion;
    let (main, nothing) = (kafka.spec.part("image"), kafka.hit.part("global"));
    image::platform(c, &main, false);
    c.within(&["kafka"], |c| {
        image::component(c, &main, &main);
        brokers(c, &kafka.spec, &kafka.name, &nothing);
    });
    let zookeeper = objects.iter().find(|one| one.kind == "ZookeeperCluster" && one.is_beside(kafka));
    match zookeeper {
        Some(one) => version::zookeeper(c, &one.hit, |c| {
            image::component(c, &one.spec.part("image"), &main);
            component(c, &one.spec, 3, &nothing);
        }),
        None => c.open(&kafka.hit.implied("ZookeeperCluster"), "it is not in the input, so cpgen's defaults hold"),
    }
    for one in
        objects.iter().filter(|one| ![Some(kafka), zookeeper].iter().flatten().any(|own| own.hit.key == one.hit.key))
    {
        if one.group == GROUP {
            c.leave(&one.hit, "it belongs to another cluster");
        } else if one.kind == "PhysicalStatefulCluster" {
            c.open(
                &one.hit,
                "the operator's inner objects are not read; for the other components, import the Helm values",
            );
        }
    }
    c.sweep(objects, &[GROUP]);
    conversion
}

fn values(release: Release, options: &Options) -> Conversion {
    let values = &release.values;
    let (kafka, global) = (values.part("kafka"), values.part("global"));
    let name = kafka.text("name").unwrap_or_else(|| "kafka".into());
    let mut conversion = Conversion::new(options, &name, release.namespace.clone(), release.lines);
    let c = &mut conversion;
    image::platform(c, &kafka.part("image.tag"), false);
    c.within(&["kafka"], |c| brokers(c, &kafka, &name, &global));
    if let Some(hit) = values.get("zookeeper") {
        version::zookeeper(c, &hit, |c| component(c, &hit, 3, &global));
    }
    for (chart, section, replicas) in SERVERS {
        let Some(hit) = values.get(chart) else { continue };
        if hit.is_off("enabled") {
            c.leave(&hit, "it is off");
            continue;
        }
        let name = hit.text("name").unwrap_or_else(|| chart.into());
        c.within(&names::steps(&names::cluster(c, section, chart)), |c| {
            let tls = hit.get("tls").filter(|tls| tls.is_on("enabled"));
            let has_login = hit
                .entries()
                .iter()
                .any(|(key, auth)| key == "auth" && auth.entries().iter().any(|(_, way)| way.is_on("enabled")));
            let mtls =
                tls.as_ref().and_then(|tls| tls.get("authentication").filter(|login| login.get("type").is_some()));
            let rbac =
                global.get("authorization.rbac").filter(|rbac| rbac.is_on("enabled")).map(|_| hit.implied("RBAC"));
            let logins: Vec<Hit> = [hit.get("auth").filter(|_| has_login), mtls, rbac].into_iter().flatten().collect();
            if servers::protect(c, tls.as_ref(), &logins) && hit.is_on("loadBalancer.enabled") {
                access::balancer(c, &hit.part("loadBalancer"), &name);
            }
            if let Some(address) = hit.get("dependencies.kafka.bootstrapEndpoint") {
                let host = address.value().unwrap_or_default();
                let brokers = kafka.text("name").unwrap_or_else(|| "kafka".into());
                security::bootstrap(c, &address, host.split([':', '.']).next() == Some(&brokers));
            }
            component(c, &hit, replicas, &global);
            servers::identify(c, &hit, &name, release.namespace.as_deref());
            if section == "connect" {
                servers::converters(c, false);
            }
        });
        if chart == "replicator" {
            c.open(&hit.implied("image"), "these are plain Connect workers now; add Replicator to their image");
        }
    }
    c.note("the chart installs each component with `--set NAME.enabled=true`: disable those that you do not run");
    c.walk(&[CHART], values);
    conversion
}

fn component(c: &mut Conversion, hit: &Hit, replicas: u64, global: &Hit) {
    pod::replicas(c, hit, "replicas", replicas);
    let listed = [c.list(hit, "resources.storage"), c.list(hit, "resources.requests.storage")].concat();
    for (name, old) in pod::disks(c).iter().zip([["data0", "data"], ["txnlog", "log"]]) {
        let is_it = |disk: &&Hit| disk.text("name").is_some_and(|own| old.contains(&own.as_str()));
        c.below(&["storage", name], |c| {
            const DISK: &[Row] = &[
                row("name", To::Used("")),
                row("capacity", To::Text("size")),
                row("storageClassName", To::Text("class")),
                row("type", OWN),
            ];
            match hit.part("volume").first(&old) {
                Some(size) => c.map(&size, "size", size.value()),
                None => c.set(&["size"], "10Gi", pod::DEFAULT),
            }
            if let Some(class) = hit.get("storageClassName").or(global.get("storageClassName")) {
                c.map(&class, "class", class.value());
            }
            listed.iter().find(is_it).iter().for_each(|disk| c.walk(&[DISK], disk));
        });
    }
    listed.iter().for_each(|disk| c.walk(&[], disk));
    c.walk(&[COMPONENT], hit);
}

/// The operator's brokers always ask for PLAIN, unless they ask for a certificate.
fn brokers(c: &mut Conversion, hit: &Hit, name: &str, global: &Hit) {
    let plain = Security { sasl: Some(Mechanism::Plain), ..Security::default() };
    let has_mtls = c.text(hit, "tls.authentication.type", "listeners").as_deref() == Some("tls");
    let secure = if has_mtls { Security::MTLS } else { Security { has_tls: true, ..plain } };
    let has_tls = c.is_on(hit, "tls.enabled", "listeners");
    let is_inside_too =
        ["tls.internalTLS", "tls.interbrokerTLS"].map(|key| c.is_on(hit, key, "listeners")).contains(&true);
    let [internal, between, external] =
        [("internal", 9071), ("replication", 9072), ("external", 9092)].map(|(name, port)| {
            let security = if has_tls && (is_inside_too || name == "external") { secure } else { plain };
            Listener { security, ..Listener::new(c, name, port, &hit.implied(name)) }
        });
    c.within(&external.section(), |c| match c.text(hit, "network.type", "expose").as_deref() {
        Some("external") => access::by_host(c, &hit.part("network"), "loadBalancer", ["b", name]),
        Some("route") => access::by_host(c, &hit.part("network"), "route", ["b", name]),
        _ if hit.is_on("loadBalancer.enabled") => {
            access::by_host(c, &hit.part("loadBalancer"), "loadBalancer", ["b", name])
        }
        _ if hit.is_on("nodePort.enabled") => access::node_ports(c, &hit.part("nodePort"), "portOffset"),
        _ => {}
    });
    let switches =
        [(hit, "options.acl"), (global, "authorization.simple.enabled"), (global, "authorization.rbac.enabled")];
    let on: Vec<Hit> =
        switches.iter().filter(|(at, key)| c.is_on(at, key, "authorization")).map(|(at, key)| at.part(key)).collect();
    let mut authorization = on.first().cloned().map(Authorization::new);
    if let Some((authorization, rbac)) =
        authorization.as_mut().zip(on.iter().find(|switch| switch.key.contains("rbac")))
    {
        authorization.replace_other(c, rbac);
    }
    for (at, key) in [(hit, "options.supers"), (global, "authorization.superUsers")] {
        match (&mut authorization, at.get(key)) {
            (Some(authorization), Some(users)) => authorization.read_super_users(c, &users, ""),
            (None, Some(users)) => c.leave(&users, "there is no authorizer"),
            _ => {}
        }
    }
    let mut settings = Settings::default();
    settings.read(c, hit, "configOverrides.server");
    let mut listeners = Listeners { between, clients: vec![internal, external], authorization };
    overrides::adopt(c, &mut listeners, &mut settings);
    listeners.write(c);
    settings.write(c);
    component(c, hit, 3, global);
}

/// Converts `heapSize`, which may end in `GB`.
fn heap(c: &mut Conversion, hit: &Hit) {
    process::java_options(c, hit, &format!("-Xmx{}", hit.value().unwrap_or_default().trim_end_matches(['B', 'b'])));
}
