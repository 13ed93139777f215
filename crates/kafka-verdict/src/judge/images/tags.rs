//! Images that do not exist, that change, or that do not fit.

use crate::change::words::quoted;
use crate::judge::storage::disks::keeps_data;
use crate::judge::{At, Fault, found, when};
use crate::platform::Platform;
use crate::platform::image::names;
use crate::platform::process::{Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_container() {
        return Vec::new();
    }
    found([
        gone(process),
        layout(process),
        when(process.is_in_cluster(), || floating(process)),
        when(process.has_known_image(), || other_numbering(process)),
        when(process.has_known_image(), || release_mismatch(process, platform)),
    ])
}

/// Confluent Platform 8 has no ZooKeeper, and its Control Center has another image.
fn gone<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let image = process.container.get("image")?.as_str()?;
    let (name, fix) = match process.program {
        Program::ZooKeeper => {
            ("cp-zookeeper", "take a version below 8.0, or brokers and controllers without ZooKeeper")
        }
        Program::ControlCenter => ("cp-enterprise-control-center", "take `cp-enterprise-control-center-next-gen`"),
        _ => return None,
    };
    let is_gone = image.rsplit('/').next()?.split(':').next()? == name && process.image?.release >= (8, 0);
    let sentence = format!("there is no image {}: the last version is 7.9", quoted(image));
    is_gone.then(|| process.warns("missing-image", At::Container("image"), sentence, fix))
}

/// Finds a start script for Confluent's images in an image with other folders and programs.
fn layout<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OWNERS: [&str; 10] = [
        "apache",
        "bitnami",
        "bitnamilegacy",
        "bitnamisecure",
        "debezium",
        "redpandadata",
        "strimzi",
        "ubuntu",
        "vectorized",
        "wurstmeister",
    ];
    let (owner, name) = names(process.reference());
    let is_foreign = OWNERS.contains(&owner);
    let script = || format!("{} {}", process.container["command"], process.container["args"]);
    let needs_layout = || crate::dialect::cpgen::is_rendered(process) || script().contains("/etc/confluent/docker/");
    (is_foreign && needs_layout()).then(|| {
        let sentence = format!(
            "the container does not start: {} has its programs in other places than Confluent's images, which the start script is for",
            quoted(&format!("{owner}/{name}"))
        );
        process.warns("foreign-image", At::Container("image"), sentence, "take an image of Confluent, or one that is built on it")
    })
}

/// Confluent Platform and Apache Kafka count their versions differently.
fn other_numbering<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (major, minor) = process.image?.release;
    let fix = match names(process.reference()) {
        ("confluentinc", _) if matches!((major, minor), (3, 4..) | (4, 2..)) => {
            format!("Kafka {major}.{minor} is in {}.{minor}", major + 4)
        }
        ("apache", _) if (7..=8).contains(&major) => {
            format!("Confluent Platform {major}.{minor} has Kafka {}.{minor}", major - 4)
        }
        ("apache", _) if (major, minor) < (3, 7) => "the first one is 3.7.0".to_owned(),
        _ => return None,
    };
    let sentence = format!("there is no image {}", quoted(process.reference()));
    Some(process.warns("missing-image", At::Container("image"), sentence, format!("take another tag: {fix}")))
}

/// Kafka 4 and clients before 2.1 have no version of the protocol in common, and neither have the opposite ones.
fn release_mismatch<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let broker = platform.broker_of(process)?;
    let (own, other) = (process.image?.kafka, broker.image?.kafka);
    let has_new_groups = process
        .properties
        .iter()
        .any(|(name, value)| name.ends_with("group.protocol") && value.eq_ignore_ascii_case("consumer"));
    let is_old_center = names(process.reference()).1 == "cp-enterprise-control-center";
    let what = match () {
        _ if own.min(other) < (2, 1) && own.max(other) >= (4, 0) => "the protocol of this image",
        _ if has_new_groups && other < (3, 7) => "`group.protocol=consumer`",
        _ if is_old_center && other >= (4, 0) => "this Control Center",
        _ => return None,
    };
    let sentence = format!("{} runs Kafka {}.{}, which does not support {what}", broker.id.name, other.0, other.1);
    Some(process.warns("release-mismatch", At::Container("image"), sentence, "take the same release for both"))
}

fn floating<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let image = process.container.get("image")?.as_str().filter(|_| keeps_data(process))?;
    let name = image.rsplit('/').next()?;
    let is_floating = !image.contains('@') && name.split_once(':').is_none_or(|(_, tag)| tag == "latest");
    is_floating.then(|| {
        let sentence = format!(
            "{} is another version whenever a node pulls it, and Kafka cannot go back to an older one",
            quoted(image)
        );
        process.warns("floating-version", At::Container("image"), sentence, "name a version in its tag")
    })
}
