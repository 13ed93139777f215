//! Programs that a probe, a hook or a start script calls, and that the image does not have.

use kube_verdict::pod::items;
use serde_json::Value;

use super::{PROBES, TOOLS, command, shown};
use crate::judge::{At, Fault, found, when};
use crate::platform::Platform;
use crate::platform::process::{Process, Program, Vendor};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    found([when(process.is_container(), || missing(process))])
}

/// Finds programs that an image does not contain, and commands that ZooKeeper refuses.
fn missing<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const TINY: [&str; 5] = ["curl", "wget", "nc", "openssl", "tar"];
    const PYTHON: [&str; 4] = ["cub", "dub", "python", "python3"];
    let release = process.image.filter(|_| process.vendor == Vendor::Confluent).map_or((0, 0), |image| image.release);
    let is_gone = |word: &str| {
        release >= (8, 3) && TINY.contains(&word)
            || release >= (8, 1) && PYTHON.contains(&word)
            || release >= (8, 1) && process.program == Program::Ksql && word == "/etc/confluent/docker/run"
    };
    // Confluent's tools have no ending, and those of Apache are not on the path.
    let renamed = |word: &str| {
        let tool = TOOLS
            .iter()
            .find(|tool| word.rsplit('/').next().is_some_and(|name| name.trim_end_matches(".sh") == **tool))?;
        match process.vendor {
            Vendor::Confluent if word.ends_with(".sh") => Some((*tool).to_owned()),
            Vendor::Apache if !word.contains('/') && !process.variables.contains_key("PATH") => {
                Some(format!("/opt/kafka/bin/{tool}.sh"))
            }
            _ => None,
        }
    };
    let script = |container: &Value| {
        let words = items(container, "command").chain(items(container, "args"));
        Some(words.filter_map(Value::as_str).collect::<Vec<_>>().join(" "))
    };
    let fields = PROBES
        .into_iter()
        .map(|probe| (probe, command(process, probe)))
        .chain([("command", script(process.container))]);
    let hook = items(&process.container["lifecycle"]["preStop"]["exec"], "command").filter_map(Value::as_str);
    let same = items(process.pod, "initContainers").filter(|one| one["image"] == process.reference());
    let fields = fields.chain([("lifecycle", Some(hook.collect::<Vec<_>>().join(" ")))]);
    let fields = fields.chain(same.map(|one| ("command", script(one))));
    for (field, command) in fields {
        let Some(command) = command else { continue };
        let is_word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '/' | '_' | '.');
        if let Some(word) = command.split(|c| !is_word(c)).find(|word| is_gone(word)) {
            let sentence = format!("the image has no `{word}`, which {} needs", shown(process, field));
            let fix = match word {
                "/etc/confluent/docker/run" => "call `/etc/confluent/docker/entrypoint.sh ksqldb-server`",
                _ if !field.ends_with("Probe") || !process.is_in_cluster() => "use bash, or the tools of Kafka",
                _ => "use `tcpSocket` or `httpGet`",
            };
            return Some(process.warns("missing-tool", At::Container(field), sentence, fix));
        }
        if let Some((word, right)) = command.split(|c| !is_word(c)).find_map(|word| Some((word, renamed(word)?))) {
            let sentence = format!("the image has no `{word}`, which {} needs", shown(process, field));
            return Some(process.warns("missing-tool", At::Container(field), sentence, format!("call `{right}`")));
        }
        let may_ask = process.variables.values().any(|value| value.contains("4lw.commands.whitelist"));
        let is_confluent = process.program == Program::ZooKeeper && process.vendor == Vendor::Confluent;
        if is_confluent
            && command.contains("ruok")
            && !may_ask
            && field.ends_with("Probe")
            && (process.is_in_cluster() || command.contains("imok"))
        {
            let sentence = format!("ZooKeeper does not answer `ruok`, so that {} always fails", shown(process, field));
            let fix = "add `-Dzookeeper.4lw.commands.whitelist=ruok` to `KAFKA_OPTS`, or ask with `srvr`";
            return Some(process.warns("refused-command", At::Container(field), sentence, fix));
        }
    }
    None
}
