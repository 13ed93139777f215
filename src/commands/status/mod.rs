//! `cpgen status`.

mod facts;
pub(super) mod screen;

use std::thread;
use std::time::{Duration, Instant};

use kube_verdict::source::{is_hidden, visible};
use serde_json::json;

use super::running::Reader;
use super::{Failure, Output};
use crate::cli::{Status, StatusFormat};
use crate::cluster::{self, Aim, ErrorKind, Process, Target};
use crate::observe::{self, Depth, Health, HealthState, Scope};

/// The version of the JSON. New fields do not change it.
const FORMAT: u32 = 1;

/// The pause between two looks of `--wait`.
const PAUSE: Duration = Duration::from_secs(5);

/// Runs `cpgen status`. The exit code is 0 for healthy, 1 for not healthy and 3 for unknown.
pub fn run(args: &Status, output: &mut Output) -> Result<(), Failure> {
    let failure = |error: cluster::Error| Failure::Io(anyhow::anyhow!("the health is unknown: {error}"));
    let target =
        Target { context: args.context.clone(), kubeconfig: args.kubeconfig.clone(), is_verbose: args.verbose };
    let aim = Aim::new(&target, None);
    let reader =
        Reader::connect(if args.wait { Process::pinned(target).map_err(failure)? } else { Process::new(target) });
    let retrying = reader.kubectl();
    // `--wait` looks again by itself, and has its own time limit.
    let kubectl = if args.wait { retrying.once() } else { &retrying };
    let namespace = match &args.namespace {
        None if !args.all_namespaces => Some(kubectl.default_namespace().map_err(failure)?),
        named => named.clone(),
    };
    let scope = Scope {
        namespace: namespace.as_deref(),
        platform: args.name.as_deref(),
        depth: if args.all_disks { Depth::AllDisks } else { Depth::Applications },
        time: None,
    };
    let look = || Ok(observe::read_all(kubectl, scope)?.iter().map(observe::diagnose).collect());
    let mut platforms: Vec<Health> = if args.wait { wait(look, args.timeout) } else { look() }.map_err(failure)?;
    let Some(verdict) = platforms.iter().map(|platform| platform.verdict).max() else {
        return Err(Failure::Io(anyhow::anyhow!(aim.text(&nothing_found(scope)))));
    };
    platforms.iter_mut().for_each(|platform| aim_commands(platform, &aim));
    let text = match args.output {
        StatusFormat::Json => {
            escaped(&format!("{:#}\n", json!({ "format": FORMAT, "health": verdict, "platforms": platforms })))
        }
        StatusFormat::Text => {
            Vec::from_iter(platforms.iter().map(|platform| screen::draw(platform, output.colours()))).join("\n")
        }
    };
    output.text = text.into_bytes();
    output.verdict = match verdict {
        HealthState::Healthy if args.wait && !platforms.iter().all(|platform| platform.is_settled) => {
            output.messages.push_str("error: the time is up, but a rolling update or a Job is still running\n");
            1
        }
        HealthState::Healthy => 0,
        HealthState::Unhealthy => 1,
        HealthState::Unknown => 3,
    };
    Ok(())
}

/// Returns the platforms of `cpgen status -o json`, as of `time`. The tests record and replay looks with it.
pub fn status_at(kubectl: &dyn cluster::Kubectl, namespace: &str, time: i64) -> cluster::Result<serde_json::Value> {
    let scope = Scope { namespace: Some(namespace), time: Some(time), ..Scope::default() };
    Ok(observe::read_all(kubectl, scope)?.iter().map(|observation| json!(observe::diagnose(observation))).collect())
}

/// Looks until all platforms are healthy and settled, the time is up, or waiting cannot help. Returns the last look.
fn wait(look: impl Fn() -> cluster::Result<Vec<Health>>, timeout: Duration) -> cluster::Result<Vec<Health>> {
    let (begin, mut said) = (Instant::now(), String::new());
    loop {
        let platforms = look();
        let obstacle = match &platforms {
            Ok(platforms) if platforms.is_empty() => Some("there is no such platform yet".to_owned()),
            Ok(platforms) => platforms.iter().find_map(obstacle),
            Err(error) => (error.kind == ErrorKind::Unavailable).then(|| error.to_string()),
        };
        let left = timeout.saturating_sub(begin.elapsed());
        let Some(obstacle) = obstacle.filter(|_| !left.is_zero()) else { return platforms };
        if obstacle != said {
            eprintln!("waiting: {}", visible(&obstacle));
            said = obstacle;
        }
        thread::sleep(PAUSE.min(left));
    }
}

/// Returns what `--wait` still waits for. A missing right does not come by waiting.
fn obstacle(platform: &Health) -> Option<String> {
    let problem = platform.findings.problems.first().map(|problem| problem.headline());
    let gap = || platform.findings.unknown.iter().find(|gap| !gap.is_refusal).map(|gap| gap.headline());
    let rollout =
        || platform.components.iter().find_map(|set| Some(format!("{}: {}", set.name, set.rollout.as_ref()?)));
    let job = || Some(format!("Job {} runs", platform.jobs.known()?.running.first()?));
    problem.or_else(gap).or_else(rollout).or_else(job)
}

fn nothing_found(scope: Scope) -> String {
    let platform = scope.platform.map_or("no platform of cpgen".to_owned(), |name| format!("no platform {name}"));
    match scope.namespace {
        Some(namespace) => format!("there is {platform} in namespace {namespace}; `cpgen status -A` looks everywhere"),
        None => format!("there is {platform} in this cluster"),
    }
}

/// Makes the recommended commands go to the cluster that was read.
fn aim_commands(platform: &mut Health, aim: &Aim) {
    for problem in platform.findings.problems.iter_mut().chain(&mut platform.findings.warnings) {
        (problem.next, problem.fix) = (aim.command(&problem.next), aim.text(&problem.fix));
        problem
            .remedies
            .iter_mut()
            .flat_map(|remedy| &mut remedy.command)
            .for_each(|command| *command = aim.command(command));
    }
}

/// Escapes the characters that JSON allows in strings, but that would control a terminal.
pub(super) fn escaped(json: &str) -> String {
    let mut text = String::with_capacity(json.len());
    for character in json.chars() {
        match character != '\n' && is_hidden(character) {
            true => text.extend(character.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04x}"))),
            false => text.push(character),
        }
    }
    text
}
