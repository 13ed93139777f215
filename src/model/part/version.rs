use kube_verdict::schema::Minor;
use kube_verdict::source::excerpt;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub(crate) use super::lines::BRIDGE;
use super::lines::{Feature, LINES, Line};
pub use crate::moved::in_version::*;
use crate::values::FormatError;

/// A version of Confluent Platform: `7.9.11`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct PlatformVersion(
    #[schemars(regex(pattern = r"^[678]\.[0-9]{1,2}\.[0-9]{1,3}(-[0-9A-Za-z.-]+)?$"))] pub String,
);

/// Returns the first line that can read metadata of this level. `None` if that is newer than all that cpgen knows.
pub(crate) fn metadata_line(level: u64) -> Option<PlatformVersion> {
    LINES.iter().find(|line| line.metadata_level >= Some(level)).map(|line| PlatformVersion(line.patch.to_owned()))
}

impl PlatformVersion {
    /// Returns the major and minor number. (0, 0) if the text is malformed, which [`platform_version`] has already
    /// reported.
    pub fn minor(&self) -> (u32, u32) {
        minor(&self.0).unwrap_or_default()
    }

    pub(crate) fn has(&self, feature: Feature) -> bool {
        self.minor() >= feature.first().minor()
    }

    /// True if the images contain the JMX exporter and Jolokia (6.2 and later).
    pub fn has_agents(&self) -> bool {
        self.has(Feature::Agents)
    }

    /// True if this version supports ZooKeeper (up to 7.9).
    pub fn has_zookeeper(&self) -> bool {
        !self.has(Feature::NoZookeeper)
    }

    /// True if this version supports KRaft in production: 7.9, the bridge release, and later.
    pub fn has_kraft(&self) -> bool {
        self.has(Feature::Kraft)
    }

    /// True if `kafka-features` can say which metadata version is the newest (8.0 and later).
    pub fn has_metadata_versions(&self) -> bool {
        self.has(Feature::NewestMetadataVersion)
    }

    /// True if controllers can join a quorum by themselves (8.2 and later).
    pub fn has_joining_controllers(&self) -> bool {
        self.has(Feature::JoiningControllers)
    }

    /// True if the quorum may have become dynamic, although an empty controller cannot join it (8.1).
    pub(crate) fn may_lose_votes(&self) -> bool {
        self.has(Feature::QuorumUpgrade) && !self.has_joining_controllers()
    }

    /// True if a controller whose registration times out never tries again (8.2.0, with Kafka 4.2.0).
    pub(crate) fn loses_controller_registrations(&self) -> bool {
        numbers(&self.0) == Some((8, 2, 0))
    }

    /// True if the HTTP servers use Jetty 12, false if Jetty 9.
    pub fn has_jetty12(&self) -> bool {
        self.has(Feature::Jetty12)
    }

    /// True if the components log with Log4j 2 (8.0 and later), false if with Log4j 1.
    pub fn has_log4j2(&self) -> bool {
        self.has(Feature::Log4j2)
    }
}

/// Returns the major and minor number of a version with three numbers.
pub fn minor(text: &str) -> Option<(u32, u32)> {
    numbers(text).map(|(major, minor, _)| (major, minor))
}

fn numbers(text: &str) -> Option<(u32, u32, u32)> {
    let (core, suffix) = text.split_once('-').unwrap_or((text, "0"));
    let parts: Vec<u32> = core.split('.').map(|p| p.parse().ok()).collect::<Option<_>>()?;
    let tag = |c: char| c.is_ascii_alphanumeric() || c == '.' || c == '-';
    match parts[..] {
        [major, minor, patch] if !suffix.is_empty() && suffix.chars().all(tag) => Some((major, minor, patch)),
        _ => None,
    }
}

/// Checks a [`PlatformVersion`].
pub fn platform_version(text: &str) -> Result<(), FormatError> {
    match numbers(text) {
        Some((major, minor, _)) if Line::is_supported((major, minor)) => Ok(()),
        Some(_) => Err(FormatError {
            sentence: format!("Confluent Platform {} is not one that cpgen knows", excerpt(text)),
            fix: "take one from 6.0 to 8.x".into(),
        }),
        None => Err(FormatError {
            sentence: format!("`{}` is not a version of Confluent Platform", excerpt(text)),
            fix: "write all three numbers, as in 7.9.11".into(),
        }),
    }
}

/// A minor version of Kubernetes: `1.34`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct KubernetesVersion(#[schemars(regex(pattern = pattern()))] pub String);

/// Returns the pattern of a supported version, for editors.
fn pattern() -> String {
    let (tens, ones) = (Minor::oldest().number() / 10, Minor::oldest().number() % 10);
    format!(r"^v?1\.({tens}[{ones}-9]|[{}-9][0-9]|[1-9][0-9]{{2}})(\.[0-9]+)?$", tens + 1)
}

impl KubernetesVersion {
    /// Returns the minor version. It is the newest known one if the version is newer, or if the text is malformed, which
    /// [`kubernetes_version`] has already reported.
    pub fn minor(&self) -> Minor {
        kubernetes_minor(&self.0).and_then(Minor::of).unwrap_or(Minor::newest())
    }
}

fn kubernetes_minor(text: &str) -> Option<u32> {
    // Clouds add their own build: `v1.33.2-gke.100`.
    let text = text.split(['-', '+']).next().unwrap_or(text);
    let parts: Vec<&str> = text.strip_prefix('v').unwrap_or(text).split('.').collect();
    let digits = |p: &&str| !p.is_empty() && p.len() < 4 && p.chars().all(|c| c.is_ascii_digit());
    match parts[..] {
        ["1", minor] if digits(&minor) => minor.parse().ok(),
        ["1", minor, patch] if digits(&minor) && digits(&patch) => minor.parse().ok(),
        _ => None,
    }
}

/// Checks a [`KubernetesVersion`]: `1.34`, `v1.34`, `1.34.2` and `v1.34.2-gke.100` are valid.
pub fn kubernetes_version(text: &str) -> Result<(), FormatError> {
    match kubernetes_minor(text) {
        Some(minor) if minor >= Minor::oldest().number() => Ok(()),
        Some(_) => {
            let (oldest, newest) = (Minor::oldest(), Minor::newest());
            Err(FormatError {
                sentence: format!("cpgen does not know Kubernetes {}", excerpt(text)),
                fix: format!("take one from {oldest} to {newest}; {oldest} is the nearest"),
            })
        }
        None => Err(FormatError {
            sentence: format!("`{}` is not a version of Kubernetes", excerpt(text)),
            fix: "write it as in 1.34".into(),
        }),
    }
}

/// The rule for a version of Kubernetes that is newer than the built-in schemas. It fails no command.
pub(crate) const NEWER_KUBERNETES: &str = "newer-kubernetes";

/// Returns the note for a version of Kubernetes that is newer than the built-in schemas.
pub(crate) fn newer_kubernetes(text: &str) -> Option<String> {
    let newest = Minor::newest();
    let minor = kubernetes_minor(text).filter(|minor| *minor > newest.number())?;
    Some(format!("Kubernetes 1.{minor} is judged as {newest}, the newest version that this cpgen knows"))
}
