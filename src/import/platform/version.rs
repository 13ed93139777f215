//! The version of the new platform, and where it keeps its metadata.

use kafka_verdict::property::Version;

use super::Conversion;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer};
use crate::model::Values;
use crate::model::part::lines::{Feature, Line};
use crate::model::part::version::{BRIDGE, PlatformVersion, platform_version};

/// Returns the version of Confluent Platform that contains a version of Apache Kafka, such as `3.9.0-debian-12-r1`.
pub fn of_kafka(text: &str) -> Option<String> {
    let kafka = Version::parse(text)?;
    // Kafka 2.5 is in Confluent Platform 5.5.
    let (major, minor) = if kafka < Version::OLDEST { (5, kafka.minor) } else { kafka.platform() };
    let is_bridge = (major, minor) == Feature::Kraft.first().minor();
    Some(if is_bridge { BRIDGE.to_owned() } else { format!("{major}.{minor}.0") })
}

/// Sets the version and the store of the metadata. `old` is the source's version, as one of Confluent Platform, and `hit` the
/// key that has it. The version is raised where cpgen cannot run it.
pub fn set(c: &mut Conversion, hit: &Hit, old: Option<String>, had_kraft: bool) {
    let newest = Values::default().platform.version.0;
    let known = old.clone().map(PlatformVersion);
    let way_up = |why: String| {
        let advice = format!(
            "{why}. The new platform has {BRIDGE}, and mirroring works across versions. Test your clients with it, or \
             choose a later version with --upgrade-to"
        );
        (BRIDGE.to_owned(), Fate::Open(advice))
    };
    let (version, fate) = match (c.options.upgrade_to.clone(), known) {
        (Some(wanted), _) => (wanted, Fate::Dropped("--upgrade-to replaces it".into())),
        (None, Some(old)) if old.minor() < Line::OLDEST.minor() => {
            way_up(format!("this is as old as Confluent Platform {}, and cpgen begins with 6.0 (Kafka 2.6)", old.0))
        }
        (None, Some(old)) if had_kraft && !old.has_kraft() => way_up(format!(
            "this is KRaft as in Confluent Platform {}, and cpgen runs it from 7.9 (Kafka 3.9) on",
            old.0
        )),
        (None, Some(old)) if platform_version(&old.0).is_ok() => (old.0, Fate::Mapped("platform.version".into())),
        _ => {
            let version = if had_kraft { newest } else { BRIDGE.to_owned() };
            let advice =
                format!("no version that cpgen knows is named, so {version} is taken; choose with --upgrade-to");
            (version, Fate::Open(advice))
        }
    };
    c.tell(hit, fate);
    c.draft.set(&["platform", "version"], version.as_str(), hit.origin());
    c.version = PlatformVersion(version);
    c.has_kraft = !c.version.has_zookeeper() || (had_kraft && c.version.has_kraft());
    c.draft.set(&["platform", "metadata"], if c.has_kraft { "kraft" } else { "zookeeper" }, "");
}

/// Raises the version for a listener with TLS, which `hit` asks for, if its Kafka reads no PEM files.
pub(super) fn with_pem(c: &mut Conversion, hit: &Hit) {
    let first = Feature::Pem.first().patch;
    if !c.version.has(Feature::Pem) {
        c.version = PlatformVersion(first.into());
        c.draft.set(&["platform", "version"], first, "the first that reads PEM files");
        c.open(&hit.implied("version"), format!("cpgen's TLS needs Kafka 2.7, so the new platform has {first}"));
    }
}

/// Gives the Job newer clients than those of an old platform, which it cannot use.
pub(super) fn provisioning(c: &mut Conversion) {
    let work: [&[&str]; 5] = [&["topics"], &["users"], &["connectors"], &["schemas"], &["kafka", "authorization"]];
    if !c.version.has(Feature::ProvisioningClients) && work.iter().any(|path| c.has(path)) {
        c.draft.set(&["provisioning", "version"], BRIDGE, "the Job needs newer clients");
    }
}

/// Converts the source's ZooKeeper with `code`, if the new platform has one.
pub fn zookeeper(c: &mut Conversion, hit: &Hit, code: impl FnOnce(&mut Conversion)) {
    if c.has_kraft {
        c.leave(hit, "the new platform has KRaft");
    } else {
        c.within(&["zookeeper"], code);
    }
}
