//! A new version: first ZooKeeper or the controllers, then the brokers, then their clients, and last what cannot be undone.

use kafka_verdict::property::Version;
use kube_verdict::source::Findings;

use super::images::{self, EDITION, REGISTRY};
use crate::model::component::kraft::MetadataVersion;
use crate::model::part::image::Image;
use crate::model::part::lines::Feature;
use crate::model::part::version::{BRIDGE, PlatformVersion};
use crate::model::resolved::of_kafka;
use crate::model::{Edition, Metadata};
use crate::plan::Side;
use crate::plan::draft::{Draft, State, Style};
use crate::plan::edit::below;
use crate::plan::step::{Back, Step, Way};

pub(crate) const PROTOCOL: &str = "inter.broker.protocol.version";
pub(crate) const MESSAGE_FORMAT: &str = "log.message.format.version";
/// No later version has another format of records.
pub(crate) const LAST_FORMAT: Version = Version { major: 0, minor: 11 };
const METADATA_VERSION: [&str; 2] = ["kraft", "metadataVersion"];

fn is_upgrade(old: &PlatformVersion, new: &PlatformVersion) -> bool {
    old != new && old.minor() <= new.minor()
}

/// Returns the highest version that brokers have for a property. Without a value, it is their own.
fn level(state: &State, property: &str) -> Option<Version> {
    let brokers = state.platform.cluster.pools.iter().filter(|pool| pool.roles.is_broker);
    let own = of_kafka(state.kafka_version());
    brokers.map(|pool| pool.workload.config.get(property).and_then(|pin| Version::parse(pin)).unwrap_or(own)).max()
}

fn raises_format(now: &State, target: &State) -> bool {
    let [old, new] = [now, target].map(|state| level(state, MESSAGE_FORMAT).map(|format| format.min(LAST_FORMAT)));
    now.platform.metadata == Metadata::Zookeeper && old < new
}

/// Gives a section what goes with its new version: image, logging, Java options, and no property that has been removed.
fn follow(section: &[&str], now: &State, target: &State, next: &mut Side) {
    if !target.side.has(section) {
        return;
    }
    for setting in ["image", "logging", "jvmOptions"] {
        next.take(&below(section, &[setting]), &target.side);
    }
    // Control Center has this disk from version 8 on.
    if section == ["controlCenter"] && now.version(&now.values.control_center.version).has_zookeeper() {
        next.take(&below(section, &["storage", "prometheus"]), &target.side);
    }
    for property in now.side.keys(&below(section, &["config"])) {
        let path = below(section, &["config", property]);
        let has_stage = super::listeners::is_security(property)
            || property == PROTOCOL
            || property == MESSAGE_FORMAT && raises_format(now, target);
        if !target.side.has(&path) && !has_stage {
            next.put(&path, None);
        }
    }
}

/// Calls [`follow`] for all pools of brokers or controllers, which share one image.
fn follow_nodes(key: &str, now: &State, target: &State, next: &mut Side) {
    now.side.sections(key).iter().for_each(|section| follow(section, now, target, next));
    // With KRaft, all nodes change their edition in one later stage, so they pass through the new version of the old one.
    if images::is_same(&EDITION, next, target) {
        images::pin(&[key], target, next);
    }
}

fn changes_edition(now: &State, target: &State) -> bool {
    now.values.platform.edition != target.values.platform.edition
        || now.values.kafka.image.is_retired() && !target.values.kafka.image.is_retired()
}

fn step(name: &'static str, title: &'static str, about: String) -> Step {
    let note = "`cpgen diff` reports `version-order` for an older Kafka, because it cannot see the metadata version. The rollback is \
                safe until that is raised.";
    Step {
        back: Back::Edges(Way { note, handles: &["version-order"], ..Way::default() }),
        ..Step::new(name, title, about)
    }
}

fn brokers(version: &PlatformVersion, now: &State, target: &State) -> Step {
    let mut about = format!("The brokers get version {}.", version.0);
    let gets_server =
        target.values.kafka.image == Image::default() && target.values.platform.edition == Edition::Enterprise;
    if changes_edition(now, target) && gets_server {
        about.push_str(
            " **They become cp-server, which needs a licence.** `platform.edition: community` takes cp-kafka.",
        );
    }
    if version.has(Feature::OneWayDisks) && !now.kafka_version().has(Feature::OneWayDisks) {
        about.push_str(" An older version does not start on a disk that this one has formatted, so add no node while you may go back.");
    }
    if !version.has_zookeeper() {
        about.push_str(
            " It refuses clients older than Kafka 2.1: look for them first, in the metric `DeprecatedRequestsPerSec`.",
        );
    }
    step("new-brokers", "Upgrade the brokers", about)
}

/// Sets or removes a property of all pools.
pub(super) fn configure(now: &State, next: &mut Side, property: &str, value: &str) {
    now.side.sections("kafka").iter().for_each(|pool| next.set(&below(pool, &["config", property]), value));
}

/// Upgrades a platform that uses ZooKeeper, as far as it has to before a migration.
pub(in crate::plan) fn on_zookeeper(draft: &mut Draft) -> Result<(), Findings> {
    let (start, target, mut next) = draft.sides();
    if start.platform.metadata != Metadata::Zookeeper || !start.values.kafka.enabled {
        return Ok(());
    }
    let migrates = target.platform.metadata != Metadata::Zookeeper;
    let can_migrate = migrates && start.kafka_version().has_kraft();
    let version = match target.kafka_version() {
        wanted if wanted.has_zookeeper() && changes_edition(&start, &target) => wanted.clone(),
        _ if can_migrate => start.kafka_version().clone(),
        wanted if wanted.has_zookeeper() => wanted.clone(),
        _ => PlatformVersion(BRIDGE.to_owned()),
    };
    let upgrades = is_upgrade(start.kafka_version(), &version);
    if upgrades && !can_migrate {
        let of_servers = if migrates { &version } else { target.version(&target.values.zookeeper.version) };
        next.set(&["zookeeper", "version"], &*of_servers.0);
        if !migrates {
            follow(&["zookeeper"], &start, &target, &mut next);
            images::pin(&["zookeeper"], &target, &mut next);
        }
        let about = format!("The ZooKeeper servers get version {}.", of_servers.0);
        draft.push(step("new-zookeeper", "Upgrade ZooKeeper", about), next.clone())?;
    }
    // After a migration, the metadata belongs to one edition.
    if upgrades || migrates && changes_edition(&start, &target) {
        next.set(&["kafka", "version"], &*version.0);
        images::switch_edition(&start, &target, &mut next);
        if version == *target.kafka_version() {
            follow_nodes("kafka", &start, &target, &mut next);
        } else if changes_edition(&start, &target) {
            next.take(&["kafka", "image", "repository"], &target.side);
            images::pin(&["kafka"], &target, &mut next);
        }
        if version.minor() > start.kafka_version().minor() && !start.values.kafka.config.contains_key(PROTOCOL) {
            configure(&start, &mut next, PROTOCOL, &of_kafka(start.kafka_version()).to_string());
        }
        draft.push(brokers(&version, &start, &target), next)?;
        if !migrates {
            clients(draft)?;
        }
    }
    // Brokers that go back to an older version would first raise the protocol to that of the newer one.
    let stays = start.kafka_version().minor() == version.minor();
    let raises_protocol = stays && level(&start, PROTOCOL) < level(&target, PROTOCOL);
    if upgrades || migrates || raises_protocol {
        let next = with_property_of_target(draft, PROTOCOL);
        let about =
            "The brokers begin to speak the protocol of their version. Wait until you are sure that you keep it.";
        let back = Back::Never("Older brokers do not understand what has been written with the new protocol.");
        draft.push(Step { back, ..Step::new("protocol", "Raise the inter-broker protocol", about) }, next)?;
    }
    if raises_format(&start, &target) {
        let next = with_property_of_target(draft, MESSAGE_FORMAT);
        let about = "The brokers begin to write a newer format of records. First upgrade all consumers.";
        let back = Back::Never("The records that have been written keep the new format.");
        draft.push(Step { back, ..Step::new("message-format", "Raise the message format", about) }, next)?;
    }
    Ok(())
}

/// Returns the current values, in which all pools have a property as in the target.
fn with_property_of_target(draft: &Draft, property: &str) -> Side {
    let (now, target, mut next) = draft.sides();
    now.side.sections("kafka").iter().for_each(|pool| next.take(&below(pool, &["config", property]), &target.side));
    next
}

/// Upgrades a platform that uses KRaft.
pub(in crate::plan) fn on_kraft(draft: &mut Draft) -> Result<(), Findings> {
    let (start, target, mut next) = draft.sides();
    let [old, new] = [&start, &target].map(|state| state.version(&state.values.kraft.version));
    let is_wanted = is_upgrade(old, new) || is_upgrade(start.kafka_version(), target.kafka_version());
    let is_possible = [&start, &target].iter().all(|state| state.platform.metadata == Metadata::Kraft)
        && start.kafka_version().minor() <= target.kafka_version().minor();
    if draft.style == Style::Change && !(is_wanted && is_possible) {
        return Ok(());
    }
    next.set(&METADATA_VERSION, "keep");
    next.set(&["kraft", "version"], &*new.0);
    follow_nodes("kraft", &start, &target, &mut next);
    if start.platform.cluster.pools.iter().any(|pool| pool.component == "kraft") || draft.style == Style::Released {
        let about = format!("The controllers get version {}.", new.0);
        draft.push(step("new-controllers", "Upgrade the controllers", about), next.clone())?;
    }
    next.set(&["kafka", "version"], &*target.kafka_version().0);
    follow_nodes("kafka", &start, &target, &mut next);
    draft.push(brokers(target.kafka_version(), &start, &target), next)?;
    clients(draft)
}

fn clients(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    next.take(&["platform", "version"], &target.side);
    let version = &target.values.platform.version.0;
    let mut about = format!("The other components get version {version}.");
    if images::is_same(&EDITION, &next, &target) {
        next.take(&REGISTRY, &target.side);
    }
    for section in super::clients().flat_map(|key| now.side.sections(key)) {
        let path = below(&section, &["version"]);
        // Jobs inherit the image of the brokers.
        let is_server = section != ["provisioning"] && images::repository(&now, &section).is_some();
        if is_server && images::repository(&target, &section).is_none() {
            // A later stage removes it.
            if !next.has(&path) {
                next.set(&path, &*now.values.platform.version.0);
            }
            images::pin(&section, &now, &mut next);
        } else if target.side.has(&section) {
            follow(&section, &now, &target, &mut next);
            if is_server {
                images::pin(&section, &target, &mut next);
            }
            next.take(&path, &target.side);
            let pinned = target.side.tree.get(&path).and_then(|pinned| pinned.to_json().as_str().map(str::to_owned));
            if let Some(pinned) = pinned.filter(|pinned| pinned != version) {
                about.push_str(&format!(" `{}` has {pinned}, because its `version` is set.", section.join(".")));
            }
        }
    }
    let mut step = step("new-platform", "Upgrade everything else", about);
    if let Back::Edges(way) = &mut step.back {
        way.note = if now.values.ksql.enabled && now.version(&now.values.ksql.version).has_zookeeper() {
            "If `ksql-state` is listed, first scale ksqlDB to 0 and delete its PVCs. It restores its state from Kafka."
        } else {
            ""
        };
    }
    if draft.style == Style::Released {
        step.then = format!("Set `platform.version: {version}` in your values. `cpgen render` then gives what runs.");
    } else if target.platform.metadata == Metadata::Kraft
        && target.values.kraft.metadata_version == MetadataVersion::Keep
    {
        step.then = "The metadata version stays, so that you can go back. When all is well for some days, set \
                     `kraft.metadataVersion: newest` and plan again."
            .to_owned();
    }
    draft.push(step, next)
}

fn raises(now: &State, target: &State) -> bool {
    now.values.kraft.metadata_version == MetadataVersion::Keep
        && target.values.kraft.metadata_version == MetadataVersion::Newest
}

/// Keeps the metadata version for [`metadata`].
pub(super) fn hold(now: &State, target: &State, next: &mut Side) {
    if raises(now, target) {
        next.set(&METADATA_VERSION, "keep");
    }
}

/// Raises the metadata version and the features.
pub(in crate::plan) fn metadata(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, _) = draft.sides();
    if !raises(&now, &target) {
        return Ok(());
    }
    let version = &target.kafka_version().0;
    let about = format!(
        "Wait some days, until you are sure that you keep version {version}. A Job raises the metadata version to the newest, and \
         then the features, such as the new protocols for consumer groups and transactions. This takes a minute."
    );
    let back = Back::Never("Older versions do not understand the new metadata.");
    draft.push(Step { back, ..Step::new("metadata", "Raise the metadata version", about) }, (*target.side).clone())
}
