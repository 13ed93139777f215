//! Images, and the version and edition that they stand for.

use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer};
use crate::import::platform::{Conversion, version};
use crate::model::part::image::split;
use crate::model::part::lines::Feature;
use crate::model::part::version::{minor, platform_version};

/// Returns the version in an image or a tag: 6.1.0 for `6.1.0.0`, and 7.8.0 for `7.8.0-2-ubi8.arm64`.
fn version_of(hit: &Hit) -> Option<String> {
    let text = hit.value()?;
    let tag = if text.contains(':') { split(&text).1 } else { &text };
    let numbers: Vec<u16> = tag.split(['.', '-']).map_while(|number| number.parse().ok()).collect();
    match numbers[..] {
        [major, minor, patch, ..] if major >= 4 => Some(format!("{major}.{minor}.{patch}")),
        _ => None,
    }
}

/// Sets version and edition from the image of the brokers. Both operators run the enterprise edition.
pub fn platform(c: &mut Conversion, image: &Hit, had_kraft: bool) {
    let old = version_of(image);
    let is_later = old.as_deref().and_then(minor) >= Some(Feature::NoZookeeper.first().minor());
    version::set(c, image, old, had_kraft || is_later);
    c.draft.set(&["platform", "edition"], "enterprise", "as in the source; it needs a license after 30 days");
}

/// Converts the image of a component. `main` is that of the brokers.
pub fn component(c: &mut Conversion, hit: &Hit, main: &Hit) {
    let Some(text) = hit.value() else { return };
    let (repository, tag, _) = split(&text);
    let is_kept = version_of(main).as_ref() == Some(&c.version.0);
    let own = version_of(hit).filter(|own| is_kept && *own != c.version.0 && platform_version(own).is_ok());
    if let Some(own) = own {
        c.map(hit, "version", own);
    }
    match repository.rsplit_once("confluentinc/").filter(|(_, name)| name.starts_with("cp-")) {
        Some(("" | "docker.io/", _)) => {}
        Some((registry, _)) => c.draft.set(&["images", "registry"], registry.trim_end_matches('/'), hit.origin()),
        None if !hit.key.ends_with("image.application") => {
            c.open(hit, "images for this operator have another layout; build yours on Confluent's, and set `image`");
        }
        None => {
            c.map(hit, "image.repository", repository);
            c.set(&["image", "tag"], if tag.is_empty() { "latest" } else { tag }, hit.origin());
            if let Some((_, digest)) = text.split_once('@') {
                c.set(&["image", "digest"], digest, hit.origin());
            }
            if !is_kept {
                c.open(hit, format!("the platform has another version now: build this image for {}", c.version.0));
            }
        }
    }
    c.tell(hit, Fate::Mapped("platform.version".into()));
}
