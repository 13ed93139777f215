//! What rules ask a process about its pods, its ports and its image.

use std::ops::Range;

use kube_verdict::pod::{items, pod_template};
use serde_json::Value;

use super::image::{Image, names};
use super::process::{Process, Program, Vendor};
use super::{OF_POD, STRIMZI, texts};
use crate::dialect::cpgen;

impl<'o> Process<'o> {
    /// True if a map of labels selects its pods, or one of them.
    pub fn is_selected(&self, labels: Option<&Value>) -> bool {
        let own: Vec<(&str, &str)> = self.labels().collect();
        texts(labels).all(|pair| own.contains(&pair) || pair.0 == OF_POD)
    }

    /// The labels of its pods.
    pub fn labels(&self) -> impl Iterator<Item = (&'o str, &'o str)> + use<'o> {
        texts(pod_template(self.value).and_then(|pod| pod.pointer("/metadata/labels")))
    }

    /// Other names under which Compose knows its container.
    pub(super) fn aliases(&self) -> impl Iterator<Item = &'o str> + use<'o> {
        items(self.pod, "hostAliases").flat_map(|one| items(one, "hostnames")).filter_map(Value::as_str)
    }

    /// The host of the first server with the metadata of a Kafka node.
    pub fn quorum(&self) -> Option<&str> {
        let properties = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"];
        let first = properties.iter().find_map(|property| self.list(property).next())?;
        first.rsplit('@').next()?.split([':', '/']).next()
    }

    /// The host and the port of the first broker to which a client connects.
    pub fn bootstrap(&self) -> Option<(String, String)> {
        let property = match self.program {
            Program::Kafka | Program::ZooKeeper => return None,
            Program::SchemaRegistry => "kafkastore.bootstrap.servers",
            Program::Ksql if self.get("ksql.streams.bootstrap.servers").is_some() => "ksql.streams.bootstrap.servers",
            _ => "bootstrap.servers",
        };
        let first = self.list(property).next()?;
        let (_, address) = first.split_once("://").unwrap_or(("", first));
        let (host, port) = address.rsplit_once(':')?;
        Some((host.to_owned(), port.to_owned()))
    }

    /// A label of its pods.
    pub fn label(&self, name: &str) -> Option<&'o str> {
        pod_template(self.value)?.get("metadata")?.get("labels")?.get(name)?.as_str()
    }

    /// The numbers in the names of its pods.
    pub fn ordinals(&self) -> Range<i64> {
        let first = self.value.pointer("/spec/ordinals/start").and_then(Value::as_i64).unwrap_or(0);
        first..first.saturating_add(self.replicas)
    }

    /// The ports on which the server answers. There are none if one of them is unknown.
    pub fn own_ports(&self) -> Vec<i64> {
        let listed = self.list("listeners").take(100).map(|text| text.rsplit_once(':')?.1.parse().ok());
        let listed = listed.collect::<Option<Vec<i64>>>().unwrap_or_default();
        if self.get("listeners").is_some() || !self.is_complete {
            return listed;
        }
        let (property, usual) = match self.program {
            Program::SchemaRegistry => ("port", 8081),
            Program::RestProxy => ("port", 8082),
            // Connect reads `rest.port` up to Kafka 2.8.
            Program::Connect if self.version().is_some_and(|version| version.major >= 3) => ("", 8083),
            Program::Connect => ("rest.port", 8083),
            Program::Ksql if self.get("ksql.queries.file").is_none() => ("", 8088),
            Program::ZooKeeper if self.get("secure.client.port").is_none() => ("client.port", 2181),
            _ => return Vec::new(),
        };
        self.get(property).map_or(Some(usual), |port| port.parse().ok()).into_iter().collect()
    }

    /// The name or the scheme of its listener on a port.
    pub fn listener_at(&self, port: &str) -> Option<&str> {
        let mut bound = self.list("listeners").filter_map(|text| text.split_once("://"));
        bound.find(|(_, address)| address.rsplit(':').next() == Some(port)).map(|(name, _)| name)
    }

    /// True if a property that is not set has Kafka's default.
    pub fn knows_defaults(&self) -> bool {
        self.is_complete || self.id.group == STRIMZI
    }

    /// Forgets all about the image that its name does not say.
    pub fn know_image_by_name(&mut self) {
        (self.vendor, self.image) = (Vendor::of(self.reference()), Image::parse(self.reference()));
        self.is_complete &= self.vendor != Vendor::Other;
        self.is_renamed = false;
    }

    /// True for a node of Apache Kafka, or of Confluent's community edition.
    pub fn is_community(&self) -> bool {
        let is_own_node = self.program == Program::Kafka && cpgen::is_rendered(self);
        self.has_community_jars() || is_own_node && !cpgen::is_enterprise(self.reference(), &self.properties)
    }

    /// True for an image without the classes of Confluent's enterprise edition.
    pub fn has_community_jars(&self) -> bool {
        self.vendor == Vendor::Apache || names(self.reference()).1 == "cp-kafka"
    }

    /// True if people bring classes with them.
    pub fn has_own_classes(&self) -> bool {
        let has_jars = |path: &str| path.ends_with(".jar") || path.contains("/share/java") || path.contains("/libs");
        // These folders have agents, and are on no class path.
        let mut mounts = self.mounts.iter().filter(|mount| !mount.path.starts_with("/usr/share/java/cp-base-"));
        self.variables.contains_key("CLASSPATH") || mounts.any(|mount| has_jars(&mount.path))
    }
}
