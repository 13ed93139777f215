//! The versions of Confluent Platform that images are built for.

use cpgen::model::PlatformSection;

/// A line of Confluent Platform, with Apache's Kafka in the place of Confluent's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Line {
    /// 6.1, the default of cp-helm-charts. Its images have no agents.
    V6_1,
    /// 6.2, the first one with agents.
    V6_2,
    /// 7.4, whose own image runs all Jobs.
    V7_4,
    /// 7.9, the last one with ZooKeeper.
    V7,
    /// 8.2, the last one with Java 21.
    V8_2,
    /// 8.3, the default of cpgen.
    V8,
    /// 8.4, the newest.
    V8_4,
}

/// What the images of a line contain.
pub(super) struct Contents {
    /// The version in the tags that cases use.
    pub tag: &'static str,
    pub kafka: &'static str,
    /// The folder of `proof/real/images` with its `pom.xml`, commands and logging.
    pub source: &'static str,
    /// The version of Java, and the Debian release that contains it.
    pub java: (u32, &'static str),
    /// The versions of the JMX exporter and of Jolokia.
    pub agents: Option<(&'static str, &'static str)>,
}

impl Line {
    pub(super) fn contents(self) -> Contents {
        let (eleven, current) = ((11, "bullseye"), Some(("0.20.0", "1.7.1")));
        let (tag, kafka, source, java, agents) = match self {
            Line::V6_1 => ("6.1.0", "2.7.2", "kafka-old", eleven, None),
            Line::V6_2 => ("6.2.0", "2.8.2", "kafka-old", eleven, Some(("0.14.0", "1.6.2"))),
            Line::V7_4 => ("7.4.0", "3.4.1", "kafka-old", eleven, Some(("0.18.0", "1.7.1"))),
            Line::V7 => ("7.9.2", "3.9.2", "kafka-3.9", (17, "bookworm"), current),
            Line::V8_2 => ("8.2.1", "4.2.1", "kafka-4.3", (21, "trixie"), current),
            Line::V8 => ("8.3.0", "4.3.1", "kafka-4.3", (25, "trixie"), current),
            // Confluent has the exporter 1.6.0. Maven Central has no later one than this.
            Line::V8_4 => ("8.4.1", "4.4.0", "kafka-4.3", (25, "trixie"), Some(("1.0.1", "1.7.1"))),
        };
        Contents { tag, kafka, source, java, agents }
    }

    /// True if every node has its images. A case imports those of other lines.
    pub fn is_on_nodes(self) -> bool {
        matches!(self, Line::V7 | Line::V8)
    }

    /// Returns the version of Kafka, as tables show it.
    pub fn name(self) -> String {
        format!("Kafka {}", minor(self.contents().kafka))
    }

    /// Returns the version of Confluent Platform, by which the recorder finds its tables.
    pub fn platform(self) -> &'static str {
        minor(self.contents().tag)
    }

    /// Returns the name of its folder in the cache.
    pub fn folder(self) -> String {
        format!("kafka-{}", minor(self.contents().kafka))
    }

    /// Returns the version that cases and pages use.
    pub fn version(self) -> String {
        if self == Line::V8 { PlatformSection::default().version.0 } else { self.contents().tag.to_owned() }
    }

    /// Returns the name of an image with Kafka's tools.
    pub fn client_image(self) -> String {
        format!("confluentinc/cp-kafka:{}", self.version())
    }
}

fn minor(version: &str) -> &str {
    version.rsplit_once('.').map_or(version, |(minor, _)| minor)
}
