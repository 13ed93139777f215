use crate::property::Version;

/// The version and edition of Kafka in an image, read from the name of the image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Image {
    /// The minor version in the tag: `(8, 3)` for `confluentinc/cp-kafka:8.3.0`.
    pub release: (u32, u32),
    /// The version of Apache Kafka: `(4, 3)`.
    pub kafka: (u32, u32),
    /// True for the brokers of Confluent's enterprise edition.
    pub is_enterprise: bool,
}

impl Image {
    /// Returns `None` for images whose tags may count anything.
    pub fn parse(reference: &str) -> Option<Image> {
        let (owner, name) = names(reference);
        let tag = tag(reference);
        if name == "kafka" && owner == "wurstmeister" {
            // Its tags begin with the version of Scala, and it ended with Kafka 2.8.
            return Image::of_kafka(tag.filter(|tag| *tag != "latest").unwrap_or("2.8").rsplit('-').next()?);
        }
        let release = version(tag?)?;
        let is_of_confluent = name.starts_with("cp-") && !name.ends_with("next-gen") || name == "confluent-local";
        if name.starts_with("kafka") && ["apache", "bitnami", "bitnamilegacy"].contains(&owner) {
            return Image::of_kafka(tag?);
        }
        Image::of_confluent(release, name == "cp-server").filter(|_| is_of_confluent)
    }

    /// Returns an image of a minor version of Confluent Platform.
    pub fn of_confluent(release: (u32, u32), is_enterprise: bool) -> Option<Image> {
        let kafka = match release {
            (major @ 7.., minor) => (major - 4, minor),
            (6, minor) => (2, minor + 6),
            (5, minor) => (2, minor),
            (4, minor) => (1, minor),
            (3, _) => (0, 11),
            _ => return None,
        };
        Some(Image { release, kafka, is_enterprise })
    }

    /// The version of Apache Kafka.
    pub fn version(self) -> Version {
        Version { major: self.kafka.0, minor: self.kafka.1 }
    }

    /// Returns an image with this version of Apache Kafka: `4.1.0`.
    pub fn of_kafka(text: &str) -> Option<Image> {
        version(text).map(|version| Image { release: version, kafka: version, is_enterprise: false })
    }
}

/// Returns the owner and the name of an image: `confluentinc` and `cp-kafka`.
pub fn names(reference: &str) -> (&str, &str) {
    let mut parts = reference.rsplit('/');
    let name = parts.next().and_then(|last| last.split([':', '@']).next()).unwrap_or_default();
    (parts.next().unwrap_or_default(), name)
}

/// Returns the tag of an image.
pub fn tag(reference: &str) -> Option<&str> {
    Some(reference.split('@').next()?.rsplit('/').next()?.split_once(':')?.1)
}

/// Returns the first two numbers of a version: `(3, 9)` for `3.9-IV0`.
pub fn version(text: &str) -> Option<(u32, u32)> {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit()).map(|part| part.parse().ok().filter(|n| *n < 10_000));
    Some((numbers.next()??, numbers.next()??))
}
