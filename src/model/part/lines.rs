//! The lines of Confluent Platform, and what each has brought. Code asks [`super::version::PlatformVersion::has`], and compares no
//! numbers. The properties of each Kafka are in the tables of `kafka-verdict`.

use std::fmt;

use super::version::minor;
use Feature::*;

/// What a line has, and all later ones.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Feature {
    /// Certificates as PEM (KIP-651).
    Pem,
    /// The API for SCRAM credentials (KIP-554), and the quota on mutations (KIP-599).
    ScramApi,
    /// Connect reads Secrets from a folder (KIP-632).
    DirectoryProvider,
    /// The images contain the JMX exporter and Jolokia.
    Agents,
    /// The clients can do all that provisioning and the startup agent need.
    ProvisioningClients,
    /// Connect keeps its file connectors in a separate folder, outside the image's `plugin.path`.
    SeparateFileConnectors,
    /// The clients ask for the quorum, for the size of disks, and for many groups at once. All other programs need that.
    OperationClients,
    /// Connect can stop connectors (KIP-875).
    StoppedConnectors,
    /// The config provider for environment variables (KIP-887).
    EnvProvider,
    /// Apache Kafka's tiered storage (KIP-405).
    TieredStorage,
    /// Connect creates a connector without starting it (KIP-980), so that its offsets can come first.
    InitialState,
    /// A write never needs more replicas than its topic has.
    CappedMinIsr,
    /// cpgen runs KRaft, and migrates to it.
    Kraft,
    /// cpgen sets up OAuth.
    OAuth,
    /// Connect answers `GET /health` (KIP-1017).
    ConnectHealth,
    NoZookeeper,
    /// `cp-enterprise-kafka` is gone.
    NoEnterpriseKafkaImage,
    Log4j2,
    Jetty12,
    /// Control Center has version numbers of its own, and brings Prometheus.
    NextControlCenter,
    /// A list of reporters no longer gets the one for JMX.
    ExplicitJmxReporter,
    /// The URLs of OIDC providers must be allowed by an option of Java.
    AllowedUrls,
    /// Groups have properties (KIP-848).
    GroupProperties,
    /// The jars say which metadata version is the newest.
    NewestMetadataVersion,
    /// Share groups (KIP-932).
    ShareGroups,
    /// The class that validates tokens can be chosen.
    JwtValidators,
    /// `kafka-features` can make a static quorum dynamic.
    QuorumUpgrade,
    /// Controllers join a quorum by themselves.
    JoiningControllers,
    /// Schema Registry validates the names and defaults of new Avro schemas.
    StrictAvro,
    /// A node does not start on a disk that a newer version has formatted.
    OneWayDisks,
}

/// A minor version. It is shown as `7.9`.
pub(crate) struct Line {
    /// The release that cpgen names: the newest whose images have been seen in a public source, or else the first.
    pub patch: &'static str,
    /// The newest level of the feature `metadata.version`, from Kafka's `MetadataVersion`.
    pub metadata_level: Option<u64>,
    /// The lines of next-generation Control Center that support no later platform, from Confluent's documentation.
    pub control_centers: &'static [(u32, u32)],
    brings: &'static [Feature],
}

const fn line(patch: &'static str, brings: &'static [Feature]) -> Line {
    Line { patch, metadata_level: None, control_centers: &[], brings }
}

const fn kraft(patch: &'static str, level: u64, centers: &'static [(u32, u32)], brings: &'static [Feature]) -> Line {
    Line { patch, metadata_level: Some(level), control_centers: centers, brings }
}

/// The last release with ZooKeeper, which is also the first one on which cpgen runs KRaft.
pub(crate) const BRIDGE: &str = "7.9.11";

/// All lines, the oldest first. Images before 6.0 are configured differently.
pub(crate) const LINES: &[Line] = &[
    line("6.0.0", &[]),
    line("6.1.0", &[Pem, ScramApi, DirectoryProvider]),
    line("6.2.0", &[Agents]),
    line("7.0.0", &[]),
    line("7.1.0", &[ProvisioningClients]),
    line("7.2.0", &[SeparateFileConnectors]),
    line("7.3.0", &[OperationClients]),
    line("7.4.0", &[]),
    line("7.5.0", &[StoppedConnectors, EnvProvider]),
    line("7.6.0", &[TieredStorage]),
    line("7.7.0", &[InitialState, CappedMinIsr]),
    line("7.8.0", &[]),
    kraft(BRIDGE, 21, &[], &[Kraft, OAuth, ConnectHealth]),
    kraft(
        "8.0.0",
        25,
        &[(2, 2)],
        &[
            NoZookeeper,
            NoEnterpriseKafkaImage,
            Log4j2,
            Jetty12,
            NextControlCenter,
            ExplicitJmxReporter,
            AllowedUrls,
            GroupProperties,
            NewestMetadataVersion,
        ],
    ),
    kraft("8.1.0", 27, &[(2, 3), (2, 4)], &[ShareGroups, JwtValidators, QuorumUpgrade]),
    kraft("8.2.1", 29, &[(2, 5)], &[JoiningControllers, StrictAvro]),
    kraft("8.3.2", 30, &[(2, 6)], &[]),
    kraft("8.4.1", 33, &[], &[OneWayDisks]),
];

impl Line {
    pub const OLDEST: &Line = &LINES[0];
    const NEWEST: &Line = &LINES[LINES.len() - 1];

    pub fn minor(&self) -> (u32, u32) {
        minor(self.patch).unwrap_or_default()
    }

    /// True if cpgen renders a version. A line after the table is taken for the newest one, unless it has another major number.
    pub fn is_supported(version: (u32, u32)) -> bool {
        version >= Line::OLDEST.minor() && version.0 <= Line::NEWEST.minor().0
    }
}

impl fmt::Display for Line {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let (major, minor) = self.minor();
        write!(formatter, "{major}.{minor}")
    }
}

impl Feature {
    /// Returns the line that has brought it.
    pub fn first(self) -> &'static Line {
        LINES.iter().find(|line| line.brings.contains(&self)).unwrap_or(Line::NEWEST)
    }
}
