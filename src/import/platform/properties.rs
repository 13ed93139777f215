//! Properties of servers, topics and connectors, in all forms in which sources write them.

use indexmap::IndexMap;
use kafka_verdict::properties::read;
use serde_json::json;

use super::Conversion;
use super::names::label;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm, secrets};
use crate::values::{Node, Tree, join};

/// Properties by name, with their value and their key in the source.
#[derive(Default)]
pub struct Settings(pub IndexMap<String, (String, Hit)>);

impl Settings {
    /// Adds the properties at `path`: a map, a list of `name=value`, or the text of a file. They replace earlier ones.
    pub fn read(&mut self, c: &mut Conversion, parent: &Hit, path: &str) {
        if let Some(hit) = parent.get(path) {
            self.add_all(c, &hit);
        }
    }

    /// Like [`Settings::read`], for a value that is found already.
    pub fn add_all(&mut self, c: &mut Conversion, hit: &Hit) {
        match hit.tree.node {
            Node::Map(_) => self.add_map(c, "", hit),
            Node::List(_) => hit.items().iter().for_each(|item| self.add_text(c, item)),
            _ => self.add_text(c, hit),
        }
        c.done(hit);
    }

    fn add_map(&mut self, c: &mut Conversion, prefix: &str, hit: &Hit) {
        for (key, inner) in hit.entries() {
            let name = format!("{prefix}{key}");
            match &inner.tree.node {
                Node::Map(map) if !map.is_empty() => self.add_map(c, &format!("{name}."), &inner),
                Node::List(_) => self.add(c, name, inner.words().join(","), inner),
                Node::Scalar { .. } => self.add(c, name, helm::text(&inner.tree).unwrap_or_default(), inner),
                _ => c.tell(&inner, Fate::Default("it sets nothing".into())),
            }
        }
    }

    fn add_text(&mut self, c: &mut Conversion, hit: &Hit) {
        let Some(text) = hit.value().filter(|text| text.contains('=')) else { return c.wrong(hit, "`name=value`") };
        let entries = read(&text);
        if entries.is_empty() {
            c.tell(hit, Fate::Default("it sets nothing".into()));
        }
        for entry in entries {
            let inner = hit.inside(&entry.name, &hit.place, &Tree::empty_map(hit.place.clone()));
            self.add(c, entry.name, entry.value.trim_end().to_owned(), inner);
        }
    }

    /// Adds one property.
    pub fn add(&mut self, c: &mut Conversion, name: String, value: String, hit: Hit) {
        let key = hit.key.clone();
        c.done(&hit);
        if let Some((_, before)) = self.0.insert(name, (value, hit)).filter(|(_, before)| before.key != key) {
            c.leave(&before, format!("{key} sets it again"));
        }
    }

    /// Returns the value of a property.
    pub fn value(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(|(value, _)| value.as_str())
    }

    /// Returns the value of a property that becomes the value `to` of the section instead.
    pub fn take(&mut self, c: &mut Conversion, name: &str, to: &str) -> Option<(String, Hit)> {
        let (value, hit) = self.0.shift_remove(name)?;
        c.tell(&hit, Fate::Mapped(c.path(to)));
        Some((value, hit))
    }

    /// Leaves out the properties that the source does not pass on, for this reason.
    pub fn ignore(&mut self, c: &mut Conversion, reason: &str, is_ignored: impl Fn(&str) -> bool) {
        self.0.iter().filter(|(name, _)| is_ignored(name)).for_each(|(_, (_, hit))| c.ignore(hit, reason));
        self.0.retain(|name, _| !is_ignored(name));
    }

    /// Writes all properties to `config` of the section.
    pub fn write(&self, c: &mut Conversion) {
        for (name, (value, hit)) in &self.0 {
            match (c.section().first().copied(), name.as_str()) {
                (Some("connect"), "group.id") => c.map(hit, "groupId", value.as_str()),
                (Some("ksql"), "ksql.service.id") => c.map(hit, "serviceId", value.as_str()),
                _ => property(c, hit, name, value),
            }
        }
    }
}

/// Converts the properties in a value.
pub fn convert(c: &mut Conversion, hit: &Hit) {
    let mut settings = Settings::default();
    settings.add_all(c, hit);
    settings.write(c);
}

/// Properties of Kafka's nodes that describe the old cluster.
const OF_OLD_CLUSTER: [&str; 14] = [
    "broker.id",
    "node.id",
    "process.roles",
    "log.dir",
    "log.dirs",
    "logs.dir",
    "metadata.log.dir",
    "controller.listener.names",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "zookeeper.connect",
    "zookeeper.metadata.migration.enable",
    "inter.broker.protocol.version",
    "log.message.format.version",
];

/// Folders and classes that only the pods of the sources have.
const OF_OLD_PODS: [&str; 7] =
    ["/mnt/sslcerts", "/mnt/config", "/mnt/secrets", "/opt/kafka/", "/tmp/kafka/", "/bitnami/", "io.strimzi."];

/// With this before a property or a Java option, CFK removes it from its own.
pub(super) const REMOVAL: &str = "---";
pub(super) const REMOVAL_ADVICE: &str = "it removes a setting of the operator; check that cpgen does not set it either";

fn property(c: &mut Conversion, hit: &Hit, name: &str, value: &str) {
    let section: Vec<String> = c.section().into_iter().map(str::to_owned).collect();
    let component = section.first().map_or("", String::as_str);
    let path = join(&c.path("configFromSecrets"), name);
    if matches!(component, "kafka" | "kraft") && OF_OLD_CLUSTER.contains(&name) {
        c.leave(hit, "it describes the old cluster; cpgen derives it for the new one");
    } else if name.starts_with(REMOVAL) {
        c.open(hit, REMOVAL_ADVICE);
    } else if component == "topics" {
        c.property(hit, name, value.to_owned());
    } else if let Some((secret, key)) = secrets::reference(value) {
        c.set(&["configFromSecrets", name], json!({ "secret": secret, "key": key }), hit.origin());
        c.tell(hit, Fate::Mapped(format!("{path}; the Secret must be in the namespace of the platform")));
    } else if value.contains("{{") && matches!(component, "kafka" | "kraft" | "zookeeper") {
        c.open(hit, "it is a template; set its result in `config`");
    } else if is_of_old_pods(c, value) {
        c.open(
            hit,
            "it names a file or a class of the old pods; add that with `volumes` or an image, and set it again",
        );
    } else if secrets::is_secret(name, value) || value.contains("${secrets:") || value.contains("${configmaps:") {
        let secret = format!("{}-{}", c.name, label(&section.join("-"), 100));
        c.set(&["configFromSecrets", name], json!({ "secret": secret, "key": name }), hit.origin());
        c.open(hit, format!("{path} reads it from a Secret: put its value into `{secret}`, under the property's name"));
    } else {
        c.property(hit, name, value.to_owned());
        if ["bootstrap.servers", "schema.registry.url"].iter().any(|end| name.ends_with(end)) {
            c.open(hit, "it is copied; if it is an address of the old platform, take one of `cpgen show endpoints`");
        }
    }
}

/// True if a value names something that the new pods do not have.
pub fn is_of_old_pods(c: &Conversion, value: &str) -> bool {
    let owner = match c.section()[..] {
        ["connectors", ..] => "connect",
        [component, ..] => component,
        [] => "",
    };
    let is_mounted = || {
        let volumes = c.draft.item(&[owner, "volumes"]).into_iter().flat_map(|all| all.inside.entries.values());
        let mut paths = volumes.filter_map(|volume| volume.inside.get(&["mountPath"])?.as_str());
        paths.any(|path| value.contains(path.trim_end_matches('/')))
    };
    OF_OLD_PODS.iter().any(|part| value.contains(part)) && !is_mounted()
}

/// Keeps Kafka's own defaults for topics, on which clients may rely.
pub fn kafka_defaults(c: &mut Conversion) {
    const KAFKA: &str = "Kafka's default, as in the source; cpgen's own is safer";
    for (name, value) in
        [("auto.create.topics.enable", "true"), ("default.replication.factor", "1"), ("min.insync.replicas", "1")]
    {
        c.fill_for(&["config", name], value, KAFKA);
    }
}

/// Begins an entry of `topics`, `users` or `connectors`, and converts it with `code`.
pub fn entry(c: &mut Conversion, hit: &Hit, [section, name]: [&str; 2], code: impl FnOnce(&mut Conversion)) {
    if name.is_empty() {
        c.open(hit, "it has no name, and is left out");
    } else if c.has(&[section, name]) {
        c.open(hit, format!("{} is there already, so this one is left out; compare them", join(section, name)));
    } else if section == "topics" && ["__", "_confluent", "_schemas"].iter().any(|start| name.starts_with(start)) {
        c.leave(hit, "a server creates this topic itself");
    } else {
        c.draft.set(&[section, name], json!({}), hit.origin());
        c.within(&[section, name], code);
    }
}

/// Begins an entry of `connectors`. `cluster` is the new name of its Connect cluster.
pub fn connector(c: &mut Conversion, hit: &Hit, name: &str, cluster: &str, code: impl FnOnce(&mut Conversion)) {
    c.note("connectors start when you apply: stop the old ones first, or both write to the same systems");
    entry(c, hit, ["connectors", name], |c| {
        if c.has(&["connect", "clusters"]) {
            c.set(&["connect"], cluster, "");
        }
        code(c);
    });
}
