//! The programs and images that cases need.

use std::collections::BTreeSet;

use anyhow::Result;

use super::{Case, Shape, faithful, tiering, upgrading};
use crate::real::build::{self, Line, Minor};
use crate::real::cluster::process::at_once;

/// The cases that run the Prometheus Operator.
const WITH_OPERATOR: [&str; 4] = ["watching::", "alerting::", "rolling::kraft", "rolling::zookeeper"];

/// The cases that import the images of a further line.
const WITH_IMAGES: [(&str, Line); 11] = [
    ("healthy::", Line::V6_1),
    ("healthy::", Line::V6_2),
    ("healthy::", Line::V7_4),
    ("healthy::", Line::V8_2),
    ("healthy::", Line::V8_4),
    ("old::6_1", Line::V6_1),
    ("old::6_2", Line::V6_2),
    ("old::7_4", Line::V7_4),
    ("takeover::", Line::V6_1),
    ("takeover::to_8_4", Line::V8_4),
    ("quorum::unregistered", Line::V8_4),
];

/// Builds everything that these cases need, so that nothing is built while a case runs.
pub fn prepare(chosen: &[(&Case, Minor)]) -> Result<()> {
    at_once(&[download, prepare_programs], |prepare| prepare(chosen))?;
    // This starts brokers, which could time out beside the compiler.
    if has_real_nodes(chosen) {
        build::store()?;
    }
    for line in further_lines(chosen) {
        build::image(line)?;
    }
    for (_, line) in faithful::LINES.into_iter().filter(|(start, _)| has_any(chosen, &[start])) {
        build::faithful::prepare(line)?;
    }
    Ok(())
}

/// True if the name of a chosen case begins with one of `prefixes`.
fn has_any(chosen: &[(&Case, Minor)], prefixes: &[&str]) -> bool {
    chosen.iter().any(|(case, _)| prefixes.iter().any(|prefix| case.name.starts_with(prefix)))
}

fn has_real_nodes(chosen: &[(&Case, Minor)]) -> bool {
    chosen.iter().any(|(case, _)| matches!(case.shape, Shape::Real(_)))
}

fn further_lines(chosen: &[(&Case, Minor)]) -> impl Iterator<Item = Line> {
    WITH_IMAGES.into_iter().filter(move |(start, _)| has_any(chosen, &[start])).map(|(_, line)| line)
}

/// Has all calls of Maven, whose local repository takes one writer at a time.
fn download(chosen: &[(&Case, Minor)]) -> Result<()> {
    if has_real_nodes(chosen) {
        [Line::V7, Line::V8].into_iter().chain(further_lines(chosen)).try_for_each(build::download)?;
    }
    if has_any(chosen, &["tiering::"]) {
        tiering::STORAGE.download()?;
    }
    Ok(())
}

fn prepare_programs(chosen: &[(&Case, Minor)]) -> Result<()> {
    // These install in seconds, so every case gets them.
    build::conda::kcat()?;
    build::conda::nginx()?;
    crate::helm::program()?;
    let needs: BTreeSet<(Minor, Shape)> = chosen.iter().map(|(case, minor)| (*minor, case.shape)).collect();
    for (minor, shape) in needs {
        build::kubernetes(minor)?;
        build::etcd()?;
        match shape {
            Shape::ControlPlane => {
                build::kubernetes(minor.of_quick_kubectl())?;
            }
            Shape::Simulated => {
                build::kwok()?;
                build::kwok_stages()?;
            }
            Shape::Real(_) => {
                build::coredns()?;
            }
        }
    }
    for (_, minor) in chosen.iter().filter(|(case, _)| case.name.starts_with("judging::")) {
        build::oracle(minor.number())?;
    }
    if has_any(chosen, &WITH_OPERATOR) {
        build::go::build("prometheus-operator")?;
        build::go::source_of("prometheus-operator")?;
        build::go::build("prometheus")?;
    }
    if has_any(chosen, &["backup::", "minimal_plans::restore"]) {
        build::go::source_of("snapshots")?;
    }
    if chosen.iter().any(|(case, _)| case.name.starts_with("gitops::") && !case.name.ends_with("flux")) {
        crate::real::gitops::argocd::programs()?;
    }
    if has_any(chosen, &["gitops::flux", "gitops::reverts_flux", "strict::cert_manager", "applications::issued"]) {
        build::go::build("add-ons")?;
        build::go::source_of("add-ons")?;
    }
    if has_any(chosen, &["governed::", "applying::model"]) {
        build::go::build("admission")?;
    }
    if has_any(chosen, &["governed::life"]) {
        build::go::build("kube-router")?;
    }
    if has_any(chosen, &["upgrading::cpgen_5ec1098d_apply", "replacing::last_release"]) {
        build::released_cpgen(upgrading::LAST_RELEASE)?;
    }
    if has_any(chosen, &["connection::"]) {
        build::go::build("gateway")?;
    }
    Ok(())
}
