//! The groups of nodes, and their settings that need code.

use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, row};
use crate::import::platform::properties::Settings;
use crate::import::platform::{Conversion, Row, To, pod, process};
use crate::import::properties::property;

/// The nodes of one StatefulSet.
pub struct Group {
    /// Their values, or their StatefulSet.
    pub hit: Hit,
    pub is_broker: bool,
    pub is_controller: bool,
    /// Their own properties.
    pub settings: Settings,
}

/// The beginnings of the properties that decide about listeners and ACLs, which all nodes share.
const SHARED: [&str; 8] =
    ["listener", "advertised.", "inter.broker.", "sasl.", "ssl.", "authorizer.", "super.users", "allow.everyone."];

/// Gives each group a section, and converts it with `code`. Properties that all brokers share move to `shared`.
pub fn arrange(
    c: &mut Conversion,
    mut groups: Vec<Group>,
    shared: &mut Settings,
    code: impl Fn(&mut Conversion, &Hit),
) {
    // The properties of brokers come last, and win.
    groups.sort_by_key(|group| (group.is_broker, !group.is_controller));
    let has_pools = groups.iter().filter(|group| group.is_broker).count() > 1;
    // A takeover must not leave an empty StatefulSet.
    let has_main = c.options.is_in_place;
    if has_pools && !has_main {
        c.draft.set(&["kafka", "replicas"], 0, "all nodes are in pools");
    }
    for (number, Group { hit, is_broker, is_controller, settings }) in groups.into_iter().enumerate() {
        let is_controller = is_controller && c.has_kraft;
        let section: &[&str] = match (is_broker, has_pools) {
            (false, _) if !is_controller => {
                c.leave(&hit, "the new platform has ZooKeeper");
                continue;
            }
            (false, _) => &["kraft"],
            (true, false) => &["kafka"],
            (true, true) if has_main && is_controller => &["kafka"],
            (true, true) => {
                &["kafka", "pools", if is_controller || number == 0 && !has_main { "combined" } else { "brokers" }]
            }
        };
        c.within(section, |c| {
            if is_broker && is_controller {
                c.set(&["roles"], vec!["broker", "controller"], "");
            }
            if section.len() > 1 {
                c.set(&["nodeIds", "first"], 1000 * number, "with room to grow");
            }
            code(c, &hit);
            let mut own = Settings::default();
            for (name, (value, hit)) in settings.0 {
                let is_shared = section == ["kafka"] || SHARED.iter().any(|start| name.starts_with(start));
                if is_shared { &mut *shared } else { &mut own }.add(c, name, value, hit);
            }
            own.write(c);
        });
    }
}

/// Why a variable has no effect (`kafka_initialize` in the image's `libkafka.sh`).
pub const BESIDE_FILE: &str = "the image takes no property from a variable when the chart mounts server.properties";

/// Moves the variables of the list at `path` that the image turns into properties to `settings`.
pub fn read_variables(c: &mut Conversion, parent: &Hit, path: &str, settings: &mut Settings) {
    for hit in parent.part(path).items() {
        let name = hit.text("name").unwrap_or_default();
        let name = match name.as_str() {
            "KAFKA_INTER_BROKER_LISTENER_NAME" => "inter.broker.listener.name".to_owned(),
            "KAFKA_TLS_CLIENT_AUTH" => "ssl.client.auth".to_owned(),
            name if name.starts_with("KAFKA_CFG_") => property(name.trim_start_matches("KAFKA_CFG_")),
            _ => continue,
        };
        let from = ["name", "key"].map(|key| hit.text(&format!("valueFrom.secretKeyRef.{key}")));
        match (from, hit.text("value")) {
            ([Some(secret), Some(key)], _) => settings.add(c, name, format!("${{secrets:{secret}:{key}}}"), hit),
            (_, Some(value)) => settings.add(c, name, value, hit),
            _ if hit.get("valueFrom").is_some() => c.open(&hit, "its value is elsewhere; set the property in `config`"),
            _ => c.tell(&hit, Fate::Default("it sets nothing".into())),
        }
    }
}

/// Converts the other variables of the list at `path`.
pub fn variables(c: &mut Conversion, parent: &Hit, path: &str) {
    for hit in c.list(parent, path) {
        let name = hit.text("name").unwrap_or_default();
        let is_of_image =
            ["KAFKA_", "ZOO_", "MY_POD_", "ALLOW_", "JMX_PORT"].iter().any(|start| name.starts_with(start));
        if c.is_done(&hit.key) {
            continue;
        } else if is_of_image && !name.ends_with("_OPTS") {
            c.leave(&hit, "only Bitnami's image reads it");
        } else {
            process::variable(c, &hit);
        }
    }
}

/// Converts `persistence`. `class` is the StorageClass of the whole release.
pub fn disks(c: &mut Conversion, persistence: &Hit, class: Option<&Hit>) {
    const DISK: &[Row] = &[
        row("enabled", To::Used("ephemeral")),
        row("size", To::Text("size")),
        row("storageClass", To::Text("class")),
        row("annotations", To::Texts("annotations")),
        row("labels", To::Texts("labels")),
        row("selector.matchLabels", To::Texts("selector")),
        row("accessModes", To::Drop("each pod has its own PVC, with ReadWriteOnce")),
        row("mountPath", To::Drop("cpgen has its own folders")),
        row("existingClaim", To::Open("the new platform gets new PVCs: check their size")),
    ];
    let disk = |c: &mut Conversion| {
        c.set(&["size"], "8Gi", pod::DEFAULT);
        class.iter().for_each(|class| c.set(&["class"], class.value(), class.origin()));
        if persistence.is_off("enabled") {
            c.set(&["ephemeral"], true, persistence.part("enabled").origin());
        }
        c.walk(&[DISK], persistence);
    };
    pod::each_disk(c, disk);
}

/// Converts `resourcesPreset`, which counts only without `resources`.
pub fn preset(c: &mut Conversion, hit: &Hit) {
    let amounts = match hit.value().unwrap_or_default().as_str() {
        _ if c.draft.item(&[&c.section()[..], &["resources"]].concat()).is_some() => {
            return c.leave(hit, "`resources` wins");
        }
        "none" | "nano" | "micro" | "small" => {
            return c.leave(hit, "that is too little for Kafka with its agents; set `resources`");
        }
        "medium" => ["500m", "1Gi", "750m", "1536Mi"],
        "large" => ["1", "2Gi", "1500m", "3Gi"],
        "xlarge" => ["1", "3Gi", "3", "6Gi"],
        "2xlarge" => ["1", "3Gi", "6", "12Gi"],
        _ => return c.wrong(hit, "the name of a preset"),
    };
    for (path, amount) in ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"].iter().zip(amounts) {
        c.map(hit, &format!("resources.{path}"), amount);
    }
}

/// Converts `podAntiAffinityPreset`.
pub fn anti_affinity(c: &mut Conversion, hit: &Hit) {
    c.map(hit, "placement.hosts", if hit.value().as_deref() == Some("hard") { "required" } else { "preferred" });
}

/// Converts `updateStrategy`, a text or a map.
pub fn strategy(c: &mut Conversion, hit: &Hit) {
    match hit.value().or(hit.text("type")).as_deref() {
        Some("OnDelete") => c.map(hit, "rollout.strategy", "OnDelete"),
        _ => c.tell(hit, Fate::Default("pods are replaced one at a time".into())),
    }
}

/// Converts `command`.
pub fn command(c: &mut Conversion, hit: &Hit) {
    if hit.words() == ["/scripts/setup.sh"] {
        c.leave(hit, "it is the chart's own script");
    } else {
        c.open(hit, "cpgen's own script starts Kafka; use `initContainers` or `config`");
    }
}

/// Converts `autoscaling`, which has a switch for each autoscaler.
pub fn autoscaling(c: &mut Conversion, hit: &Hit) {
    if hit.entries().iter().any(|(_, autoscaler)| autoscaler.is_on("enabled")) {
        c.open(hit, "cpgen does not scale brokers by itself, because partitions must move");
    } else {
        c.tell(hit, Fate::Default("it is off".into()));
    }
}
