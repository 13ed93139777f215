//! Containers that are no servers: applications, and tools that create topics.

use kube_verdict::pod::{items, pod_template};
use serde_json::Value;

use super::bootstrap;
use crate::judge::replication::brokers::of_tool;
use crate::judge::{At, Fault, is_unknown};
use crate::platform::process::{Origin, Process, Program, Properties};
use crate::platform::{Manifest, Platform};

const SERVERS: &str = "bootstrap.servers";

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !platform.processes.iter().any(|one| one.is_broker() && one.origin == Origin::Container) {
        return Vec::new();
    }
    let jobs = platform.objects.iter().filter(|(id, _)| id.kind == "Job" || id.kind == "CronJob");
    let is_of_cpgen =
        |(_, value): &&Manifest| value["metadata"]["labels"].get(crate::dialect::cpgen::PLATFORM_LABEL).is_some();
    let workloads = platform.others.iter().chain(jobs).filter(|one| !is_of_cpgen(one)).take(1000);
    let of_workload = |manifest: &Manifest<'o>| {
        let pod = &pod_template(manifest.1)?["spec"];
        items(pod, "containers").take(10).find_map(|container| client_app(*manifest, pod, container, platform))
    };
    workloads.filter_map(of_workload).collect()
}

pub fn words(container: &Value) -> Vec<&str> {
    let script = items(container, "command").chain(items(container, "args")).filter_map(Value::as_str);
    let lines = script.flat_map(str::lines).filter(|line| !line.trim_start().starts_with('#'));
    lines.flat_map(|line| line.split([' ', '=', ';', '"', '\''])).filter(|word| !word.is_empty()).take(5000).collect()
}

/// Returns the values of an option in a script.
fn option<'w>(words: &'w [&'w str], name: &'w str) -> impl Iterator<Item = &'w str> {
    words.windows(2).filter(move |pair| pair[0] == name).map(|pair| pair[1])
}

fn client_app<'o>(
    (id, value): Manifest<'o>,
    pod: &'o Value,
    container: &'o Value,
    platform: &Platform<'o>,
) -> Option<Fault<'o>> {
    let words = words(container);
    let of_variable = items(container, "env").find_map(|one| {
        let name = one["name"].as_str().filter(|name| name.replace('_', "").ends_with("BOOTSTRAPSERVERS"))?;
        Some((At::Variable(name.to_owned()), one["value"].as_str()?))
    });
    // A container that only sleeps does not read its variables.
    let of_variable = of_variable.filter(|_| !words.iter().any(|word| ["sleep", "tail"].contains(word)));
    let of_script = option(&words, "--bootstrap-server").next().map(|address| (At::Container("command"), address));
    let (at, address) =
        of_script.or(of_variable).filter(|(_, address)| address.contains(':') && !is_unknown(address))?;
    let properties = Properties::from([(SERVERS.to_owned(), address.to_owned())]);
    let client =
        Process { pod, container, ..Process::plain(id, value, Origin::Container, Program::Client, properties) };
    if let Some(fault) = bootstrap::bootstrap(&client, platform) {
        return Some(if fault.id == id { Fault { at, ..fault } } else { fault });
    }
    let factors = option(&words, "--replication-factor").filter_map(|text| text.parse().ok());
    of_tool(&client, at, factors, platform)
}
