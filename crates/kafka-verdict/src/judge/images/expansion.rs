//! Values of variables that reach the server in another form than their author means.

use std::collections::HashSet;

use kube_verdict::pod::items;
use serde_json::Value;

use crate::dialect::cpgen;
use crate::judge::{At, Fault, found};
use crate::platform::Platform;
use crate::platform::process::{Process, Vendor};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_container() {
        return Vec::new();
    }
    found([unexpanded(process), of_shell(process), several_lines(process)])
}

/// Kubernetes replaces `$(NAME)` only by variables that stand above it.
fn unexpanded<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    if !process.is_in_cluster() || items(process.container, "envFrom").next().is_some() {
        return None;
    }
    let mut above = HashSet::new();
    for env in items(process.container, "env") {
        let text = |field: &str| env.get(field).and_then(Value::as_str).unwrap_or_default();
        let (name, value) = (text("name"), text("value"));
        // Two dollar signs are one, and mean no variable.
        let plain = value.replace("$$", "");
        let used = plain.split("$(").skip(1).filter_map(|rest| Some(rest.split_once(')')?.0));
        // Each Service has such variables too.
        let is_unknown = |used: &&str| !above.contains(*used) && !used.contains("_SERVICE_") && !used.contains("_PORT");
        let own = process.variables.get(name).map(String::as_str).unwrap_or_default();
        let is_literal = |used: &&str| own.contains(&format!("{{{used}}}"));
        let is_property = name.starts_with(process.program.prefix()) || name == cpgen::JVM_OPTIONS;
        if let Some(used) = used.filter(|_| is_property).filter(is_unknown).find(is_literal) {
            let is_below =
                items(process.container, "env").any(|one| one.get("name").and_then(Value::as_str) == Some(used));
            let sentence = format!("`$({used})` stays as it is, because no variable above `{name}` has this name");
            let fix = if is_below { format!("move `{used}` above it") } else { format!("add `{used}` above it") };
            let fix = cpgen::fix(process, &fix, |section| format!("set `{used}` in `{section}.env`"));
            return Some(process.warns("variable-order", At::Variable(name.to_owned()), sentence, fix));
        }
        above.insert(name);
    }
    None
}

/// Only a shell replaces `${NAME}`, and the start scripts use the values as they are.
fn of_shell<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let has_shell = items(process.container, "command").chain(items(process.container, "args")).next().is_some();
    if has_shell || !process.is_in_cluster() || process.vendor == Vendor::Other {
        return None;
    }
    let name = |env: &'o Value| env.get("name").and_then(Value::as_str);
    let own: HashSet<&str> = items(process.container, "env").filter_map(name).chain(["HOSTNAME"]).collect();
    let prefix = process.program.prefix();
    let used = items(process.container, "env").filter_map(|env| Some((name(env)?, env.get("value")?.as_str()?)));
    let mut used =
        used.filter(|(name, _)| name.starts_with(prefix) && !name.ends_with("OPTS")).flat_map(|(variable, value)| {
            value.split("${").skip(1).filter_map(move |rest| Some((variable, rest.split_once('}')?.0)))
        });
    let (variable, used) =
        used.find(|(_, used)| own.contains(used.split(['#', '%', ':']).next().unwrap_or_default()))?;
    let sentence = format!("`{variable}` keeps the text `${{{used}}}`, which only a shell replaces");
    let fix = match own.contains(used) && used != "HOSTNAME" {
        true => format!("write `$({used})`, and define `{used}` above it"),
        false => format!("set `{variable}` in a start script: `export {variable}=...; exec /etc/confluent/docker/run`"),
    };
    Some(process.warns("shell-variable", At::Variable(variable.to_owned()), sentence, fix))
}

/// The start scripts write each value into a properties file as it is, where a new line is a new property.
fn several_lines<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let prefix = process.program.prefix();
    let is_cut = |value: &str| value.trim().lines().rev().skip(1).any(|line| !line.trim_end().ends_with('\\'));
    let is_property = |name: &str| name.starts_with(prefix) && !name.ends_with("OPTS") && !name.contains("LOG4J");
    let (name, _) = process.variables.iter().find(|(name, value)| is_property(name) && is_cut(value))?;
    matches!(process.vendor, Vendor::Confluent | Vendor::Apache).then(|| {
        let sentence = format!("only the first line of `{name}` counts");
        let mut fault = process.warns("several-lines", At::Variable(name.clone()), sentence, "write it in one line");
        fault.mistake.is_secret = true;
        fault
    })
}
