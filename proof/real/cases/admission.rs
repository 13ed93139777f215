//! Admission by a real API server: it accepts all objects without a warning, with server-side apply too.

use std::process::Command;

use anyhow::{Result, bail, ensure};

use super::{Case, Shape, When};
use crate::chart_values::CASES as IMPORTS;
use crate::real::build::Minor;
use crate::real::cluster::process::{at_once, pipe};
use crate::real::platform::{Platform, make_namespace};
use crate::real::stand::Stand;

/// These cases need only a control plane.
pub const CASES: &[Case] = &[
    Case { name: "admission::profiles", shape: Shape::ControlPlane, when: When::Gate, run: profiles },
    Case { name: "admission::generated", shape: Shape::ControlPlane, when: When::Long, run: generated },
    Case { name: "admission::values_of_the_old_chart", shape: Shape::ControlPlane, when: When::Long, run: imported },
    Case { name: "admission::a_wrong_object_is_refused", shape: Shape::ControlPlane, when: When::Gate, run: wrong },
];

/// All profiles.
pub const PROFILES: [&str; 5] = ["default", "quickstart", "ensemble", "kraft", "tweets"];

/// The presets of `cpgen init`.
const PRESETS: [&str; 4] = ["laptop", "production", "enterprise", "zookeeper"];

/// Returns how many objects the two dry runs accept, client-side and server-side. They run in parallel.
fn in_both_modes(kubectl: impl Fn() -> Result<Command> + Sync, manifests: &str) -> Result<usize> {
    let modes = [&[][..], &["--server-side"]];
    Ok(at_once(&modes, |mode| accepted(kubectl()?, manifests, mode))?.iter().sum())
}

fn profiles(stand: &mut Stand) -> Result<String> {
    let mut objects = 0;
    for profile in PROFILES.into_iter().chain(PRESETS) {
        let platform = of(profile, stand);
        platform.make_namespace(&stand.cluster)?;
        let manifests = platform.render()?;
        objects += in_both_modes(|| Ok(stand.cluster.kubectl()), &manifests)?;
    }
    Ok(format!("{objects} objects of {} profiles accepted, no warning", PROFILES.len() + PRESETS.len()))
}

/// Returns how many objects a dry run accepts. Fails on any refusal or warning.
fn accepted(mut kubectl: Command, manifests: &str, mode: &[&str]) -> Result<usize> {
    let arguments = [&["apply", "--dry-run=server", "--validate=strict", "-f", "-"], mode].concat();
    let said = pipe(kubectl.args(&arguments), manifests)?;
    if !said.success || !said.errors.is_empty() {
        bail!("kubectl {} said:\n{}", arguments.join(" "), said.errors);
    }
    let lines = said.text.lines().filter(|line| line.contains("(server dry run)")).count();
    let sent = manifests.lines().filter(|line| line.starts_with("kind: ")).count();
    ensure!(lines == sent && sent > 0, "{sent} objects were sent, {lines} answered");
    Ok(lines)
}

fn generated(stand: &mut Stand) -> Result<String> {
    const PLATFORMS: u64 = 100;
    let (mut taken, mut refused, mut objects, mut batch) = (0, 0, 0, String::new());
    // The two versions use different seeds, so together they test twice as many platforms.
    for seed in FIRST[usize::from(stand.minor == Minor::Oldest)].. {
        let namespace = format!("generated-{}", taken / BATCH);
        let values = crate::real::values::random(seed);
        match crate::real::values::render(&values, &namespace, &format!("p{}", taken % BATCH), stand.kube_version())? {
            None => refused += 1,
            Some(manifests) => {
                taken += 1;
                batch.extend(manifests.split_inclusive("\n---\n").filter(|document| is_served(document)));
            }
        }
        if !batch.is_empty() && (taken % BATCH == 0 || taken == PLATFORMS) {
            // Parts that users add may violate the Pod Security Standard.
            make_namespace(&stand.cluster, &namespace, &[])?;
            objects += in_both_modes(|| stand.cluster.quick_kubectl(), &batch)
                .map_err(|error| error.context(format!("up to seed {seed}")))?;
            batch.clear();
        }
        if taken == PLATFORMS {
            break;
        }
        ensure!(refused < PLATFORMS, "cpgen refuses {refused} of {seed} generated values: the generator is no good");
    }
    Ok(format!("{taken} generated platforms, {objects} objects accepted, no warning"))
}

/// False for custom resources, whose definitions this server does not have.
fn is_served(document: &str) -> bool {
    const OTHERS: [&str; 2] = ["gateway.networking.k8s.io/", "route.openshift.io/"];
    let version = document.lines().find_map(|line| line.strip_prefix("apiVersion: "));
    !version.is_some_and(|version| OTHERS.iter().any(|group| version.starts_with(group)))
}

/// Imports values of cp-helm-charts, which keep the names of a release.
fn imported(stand: &mut Stand) -> Result<String> {
    const NAMESPACE: &str = "of-the-old-chart";
    // Values of the chart may violate the Pod Security Standard.
    make_namespace(&stand.cluster, NAMESPACE, &[])?;
    let mut objects = 0;
    for case in IMPORTS {
        let manifests = crate::real::values::import(case, NAMESPACE, stand.kube_version())?;
        objects += in_both_modes(|| stand.cluster.quick_kubectl(), &manifests)
            .map_err(|error| error.context(case.files.join(", ")))?;
    }
    Ok(format!("{} imports, {objects} objects accepted, no warning", IMPORTS.len()))
}

/// The first seed for the newest and for the oldest version.
const FIRST: [u64; 2] = [0, 1_000_000];

/// The number of platforms per kubectl process, because starting kubectl is slow.
const BATCH: u64 = 20;

/// The same dry run reports errors and warnings. Otherwise the cases above would prove nothing.
fn wrong(stand: &mut Stand) -> Result<String> {
    let platform = of("default", stand);
    platform.make_namespace(&stand.cluster)?;
    let manifests = platform.render()?;
    let breaks = [
        ("replicas: 3", "replicas: three", "cannot unmarshal"),
        ("publishNotReadyAddresses: true", "publishNotReady: true", "unknown field"),
        ("whenDeleted: Retain", "whenDeleted: Keep", "Unsupported value"),
        ("runAsNonRoot: true", "runAsNonRoot: false", "would violate PodSecurity"),
    ];
    for (from, to, expected) in breaks {
        ensure!(manifests.contains(from), "nothing says `{from}`");
        let said = accepted(stand.cluster.kubectl(), &manifests.replacen(from, to, 1), &[])
            .err()
            .map(|error| format!("{error:#}"));
        ensure!(said.as_ref().is_some_and(|said| said.contains(expected)), "`{to}`: {said:?}");
    }
    Ok(format!("{} broken fields refused or warned of", breaks.len()))
}

fn of(profile: &str, stand: &Stand) -> Platform {
    Platform::of_profile(profile, &format!("{profile}-dry"), &["--kube-version", stand.kube_version()])
}
