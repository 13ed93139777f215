//! Images of brokers that values take over from cp-helm-charts: one without a successor of its name, and tags that are too old.

use kube_verdict::source::Findings;

use super::COMPONENT;
use crate::model::part::image::Image;
use crate::model::part::lines::{Feature, Line};
use crate::model::part::version::minor;
use crate::model::resolved::Context;

/// Its brokers are those of the community edition, although it has Confluent's metrics reporter.
const RETIRED: &str = "cp-enterprise-kafka";

/// True if the tag of this image follows the version, although later versions lack it.
pub(crate) fn has_retired_image(image: &Image) -> bool {
    image.repository.0.rsplit('/').next() == Some(RETIRED) && image.tag.0.is_empty() && image.digest.0.is_empty()
}

/// Asks for another image where it is too old, does not exist, or would run beside controllers of another edition.
pub(super) fn check(context: &Context, findings: &mut Findings) {
    for pool in context.facts.cluster.pools_of(&COMPONENT) {
        let Image { repository, tag, .. } = &pool.workload.image;
        let is_confluent = repository.0.is_empty() || repository.0.contains("confluentinc/");
        if is_confluent && minor(&tag.0).is_some_and(|line| line < Line::OLDEST.minor()) {
            let sentence =
                format!("cpgen's scripts and properties are for Confluent Platform {} and later", Line::OLDEST);
            let fix = "upgrade the brokers to 6.1 with the tool that runs them, and then remove it";
            context.warning(findings, "old-brokers", &pool.path(&["image", "tag"]), sentence, fix);
        }
    }
    for pool in context.facts.cluster.pools_of(&COMPONENT).filter(|pool| has_retired_image(&pool.workload.image)) {
        let version = context.version(&pool.workload.version);
        let sentence = if version.has(Feature::NoEnterpriseKafkaImage) {
            format!("Confluent Platform {} has no image {RETIRED}", version.0)
        } else if context.facts.controllers.is_some() && context.is_enterprise() {
            format!("{RETIRED} has community brokers, which cannot read the metadata of enterprise controllers")
        } else {
            continue;
        };
        let fix = "remove it, and choose `platform.edition`: `enterprise` takes cp-server, which needs a licence, and \
                   `community` takes cp-kafka";
        context.warning(findings, "retired-image", &pool.path(&["image", "repository"]), sentence, fix);
    }
}
