//! Pastes the `next` command of a finding into a shell in an empty folder. The case `status::incidents` does so on real nodes.

use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::Command;

use serde_json::Value;

use super::site::{Site, name};
use crate::support::binary::{Folder, executable, finish};

/// Stands in for kubectl and argocd, and prints its arguments.
const ECHO: &str = "#!/bin/bash\nprintf '%s\\n' \"${0##*/}\" \"$@\"\n";
const RETAIN: &str = r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#;
const LISTS: [&str; 11] = [
    "pods",
    "nodes",
    "pv",
    "storageclass",
    "priorityclass",
    "quota",
    "service",
    "configmap",
    "serviceaccount",
    "deployment",
    "statefulset,deployment",
];

/// Fails unless the command needs no file, names objects that exist, and only looks or secures data.
pub fn run(site: &Site, finding: &Value) {
    let next = finding["next"].as_str().unwrap();
    let (tools, empty) = (Folder::new(), Folder::new());
    for tool in ["kubectl", "argocd"] {
        tools.write(tool, ECHO);
        std::fs::set_permissions(tools.0.join(tool), PermissionsExt::from_mode(0o755)).unwrap();
    }
    symlink(executable(), tools.0.join("cpgen")).unwrap();
    let mut shell = Command::new("/bin/bash");
    shell.args(["-c", next]).current_dir(&empty.0).env("PATH", &tools.0);
    let run = finish(shell, b"");
    assert!(run.code == 0 && run.stderr.is_empty() && !run.stdout.is_empty(), "{finding:#}\n{}", run.stderr);
    if next.starts_with("cpgen explain ") {
        return;
    }
    let mut words = Vec::from_iter(run.stdout.lines());
    if let Some(flag) = words.iter().position(|word| *word == "-n") {
        assert!(["streaming", "kube-system"].contains(&words[flag + 1]), "{next}");
        words.drain(flag..flag + 2);
    }
    let exists = |kind: &str, wanted: &str| {
        let kind = match kind {
            "pvc" => "persistentvolumeclaim",
            "pdb" => "poddisruptionbudget",
            kind => kind,
        };
        let is_it =
            |object: &Value| object["kind"].as_str().unwrap().eq_ignore_ascii_case(kind) && name(object) == wanted;
        site.objects.iter().chain(&site.around).chain(&site.kept).any(is_it)
    };
    let is_harmless = match words.as_slice() {
        ["kubectl", "get" | "describe", kind] | ["kubectl", "get", kind, "-l" | "-L" | "-o", _] => LISTS.contains(kind),
        ["kubectl", "get", "pods", "-A", "--field-selector", address] => address.starts_with("status.podIP="),
        ["kubectl", "describe", kind, names @ ..] => names.iter().all(|name| exists(kind, name)),
        ["kubectl", "logs", pod, ..] => exists("pod", pod),
        ["kubectl", "patch", "pv", volumes @ .., "-p", RETAIN] => {
            volumes.iter().all(|volume| volume.starts_with("pv-"))
        }
        ["kubectl", "exec", pod, "--", tool, "--bootstrap-server", _, verb, ..] => {
            exists("pod", pod)
                && tool.starts_with("kafka-")
                && ["--describe", "--list", "describe", "find-hanging"].contains(verb)
        }
        _ => false,
    };
    assert!(is_harmless, "{finding:#}");
}
