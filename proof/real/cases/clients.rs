//! `cpgen status` sees what Java and librdkafka clients get, its advice makes them work, and a healthy platform reads as healthy.

use std::time::{Duration, Instant};

use anyhow::{Context, Error, Result, ensure};
use serde_json::json;

use super::Case;
use super::incidents::Scene;
use super::status::NAMESPACE;
use super::strict::{case, secrets, shop};
use crate::real::build::{self, Line};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{run, wait};
use crate::real::platform::{Platform, project};
use crate::real::recorder;
use crate::real::stand::Stand;
use crate::support::incident::ClientFault;

pub const CASES: &[Case] = &[case("status::clients", clients)];

/// What no transcript of a healthy run has, in lower case.
const ALARMING: [&str; 12] = [
    "error",
    "exception",
    "fail",
    "unknown",
    "unclean",
    "refused",
    "correct the",
    "warning",
    "crash",
    "not checked",
    "is 0 behind",
    "instead:",
];
const LONGEST_SILENCE: f64 = 15.0;

/// Runs `cpgen apply`, and returns its transcript if that is calm and never pauses for long.
fn calm_apply(cluster: &Cluster, platform: &Platform, flags: &[&str]) -> Result<String> {
    let script =
        r#"cpgen apply --yes --timeout 15m "$@" 2>&1 | while IFS= read -r line; do echo "$EPOCHREALTIME $line"; done"#;
    let transcript = run(cluster
        .command("bash")?
        .args(["-o", "pipefail", "-c", script, "-"])
        .args(platform.arguments())
        .args(flags))?;
    eprintln!("{transcript}");
    // The findings about the values come before the run.
    let lines = Vec::from_iter(transcript.lines().skip_while(|line| !line.contains(" in namespace ")));
    let alarming = lines.iter().find(|line| ALARMING.iter().any(|word| line.to_lowercase().contains(word)));
    ensure!(alarming.is_none() && !lines.is_empty(), "this reads like a fault: {alarming:?}");
    let times = Vec::from_iter(lines.iter().filter_map(|line| line.split(' ').next()?.parse::<f64>().ok()));
    let silence = times.windows(2).map(|pair| pair[1] - pair[0]).fold(0.0, f64::max);
    ensure!(silence <= LONGEST_SILENCE, "the run was silent for {silence:.1} s");
    Ok(transcript)
}

/// Lets the faults of a round happen side by side, and follows the advice. Returns the seconds until all were named.
fn round(scene: &Scene, platform: &mut Platform, name: &str) -> Result<u64> {
    let faults = ClientFault::of_round(name);
    faults.iter().try_for_each(|fault| scene.shell(&fault.setup).map(drop))?;
    for fault in &faults {
        scene.shell(&format!("attempt() {{\n{}\n}}\nbackground repeat attempt", fault.client))?;
    }
    let begin = Instant::now();
    let warnings =
        wait(name, Duration::from_secs(240), || ClientFault::judge(&faults, &scene.look()?).map_err(Error::msg));
    let seconds = begin.elapsed().as_secs();
    eprintln!("==== {name}\n{}", scene.shell("screen")?);
    if std::env::var_os("CPGEN_BLESS").is_some() {
        recorder::save(scene.cluster.folder(), &ClientFault::recording(name))?;
    }
    let restart = scene.shell("cpgen restart kafka -n streaming --dry-run");
    scene.shell("end_background; signal CONT")?;
    for warning in warnings? {
        scene.shell(warning["next"].as_str().unwrap_or_default()).with_context(|| warning.to_string())?;
    }
    restart.context("a warning stops a roll")?;
    for values in faults.iter().filter_map(|fault| fault.values.as_ref()) {
        *platform = platform.changed(values);
    }
    calm_apply(scene.cluster, platform, &[])?;
    for fault in &faults {
        scene.shell(fault.corrected.as_ref().unwrap_or(&fault.client)).with_context(|| fault.name.clone())?;
    }
    scene.is_clean()?;
    Ok(seconds)
}

/// Looks for ten minutes at healthy clients, while a roll passes. Returns the number of looks.
fn healthy_traffic(scene: &Scene, platform: &Platform) -> Result<usize> {
    scene.shell("healthy_clients")?;
    let (begin, mut looks, mut has_traffic) = (Instant::now(), 0, false);
    std::thread::scope(|scope| {
        let roll = scope.spawn(|| {
            std::thread::sleep(Duration::from_secs(45));
            calm_apply(scene.cluster, platform, &[])
        });
        while begin.elapsed().as_secs() < 600 || !roll.is_finished() {
            let seen = scene.look()?;
            ensure!(seen["warnings"] == json!([]), "after {:?}: {}", begin.elapsed(), seen["warnings"]);
            has_traffic =
                seen["clients"]["bytesOutPerSecond"].as_u64() > Some(0) && seen["clients"]["writes"].is_object();
            looks += 1;
            std::thread::sleep(Duration::from_secs(7));
        }
        let transcript = roll.join().ok().context("the roll has panicked")??;
        ensure!(transcript.contains("3 of 3 updated") && has_traffic, "there was no roll, or no traffic");
        Ok(())
    })?;
    scene.shell("end_background")?;
    Ok(looks)
}

/// A dry run shows the run's own steps, and the repair of a hand edit announces only the pod that has got it.
fn announcements(scene: &Scene, platform: &Platform) -> Result<()> {
    let transcript = calm_apply(scene.cluster, platform, &["--dry-run", "--set", "kafka.storage.disk0.size=11Gi"])?;
    ensure!(transcript.contains("resize the PVCs") && !transcript.contains("restart orders"), "{transcript}");
    let transcript = scene.shell("break_image; reapply --dry-run")?;
    ensure!(transcript.contains("restart orders-kafka: orders-kafka-2; the others"), "{transcript}");
    Ok(())
}

fn clients(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    stand.clear()?;
    let mut values = shop(&stand.cluster);
    values["kafka"]["roles"] = json!(["broker", "controller"]);
    let own = ["--kube-version", stand.kube_version(), "-f", &project("proof/real/clients/values.yaml")];
    values["users"] = json!({});
    let mut platform = Platform::of_profile("nodes", NAMESPACE, &own).changed(&values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    stand.spend();
    let cluster = &stand.cluster;
    secrets(cluster, &platform, &[])?;
    // A scene takes minutes, so a failure does not end the case.
    let mut results = vec![calm_apply(cluster, &platform, &[]).map(|_| "a calm install".to_owned())];
    let mut scene = Scene::new(cluster, &platform)?;
    scene.prelude += &format!(
        "\njava=({} -cp {:?}) commands={}\n. {}",
        crate::java::OPTIONS,
        build::libraries(Line::V8)?,
        project("proof/real/images/kafka-4.3/commands"),
        project("proof/real/clients/functions.sh")
    );
    scene.is_clean()?;
    for name in ClientFault::ROUNDS {
        results.push(round(&scene, &mut platform, name).map(|seconds| format!("{name}: all named after {seconds} s")));
    }
    let rolled = platform.changed(&json!({ "kafka": { "config": { "num.io.threads": 6 } } }));
    results.push(healthy_traffic(&scene, &rolled).map(|looks| format!("no warning in {looks} looks")));
    results.push(announcements(&scene, &rolled).map(|()| "exact announcements".to_owned()));
    let lines = Vec::from_iter(
        results.iter().map(|result| result.as_ref().map_or_else(|error| format!("{error:#}"), String::clone)),
    );
    ensure!(results.iter().all(Result::is_ok), "{}", lines.join("\n"));
    Ok(lines.join("; "))
}
