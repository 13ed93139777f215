//! `cpgen apply`. This file has what happens before a cluster answers, and its modules use a cluster in memory. The cases
//! `applying::` of the proofs have a real API server.

mod carried;
mod deadline;
mod histories;
mod lab;
mod operating;
mod owners;
mod partial;
mod runner;
mod second_day;

use std::os::unix::fs::PermissionsExt;

use crate::support::binary::{Folder, Run, SMALL, finish};

/// Runs cpgen with this script as the only kubectl.
fn run(folder: &Folder, kubectl: Option<&str>, args: &[&str]) -> Run {
    if let Some(script) = kubectl {
        folder.write("bin/kubectl", format!("#!/bin/sh\necho \"$@\" >>calls\n{script}\n"));
        std::fs::set_permissions(folder.0.join("bin/kubectl"), PermissionsExt::from_mode(0o755)).unwrap();
    }
    let mut command = folder.command(args);
    command.env("PATH", folder.0.join("bin"));
    finish(command, b"")
}

#[test]
fn without_kubectl_or_a_connection_the_error_says_so() {
    let folder = Folder::with(&[("values.yaml", SMALL)]);
    let args = ["apply", "--yes", "--context", "staging", "--kubeconfig", "my config"];
    for (kubectl, words) in [(None, "kubectl"), (Some("echo 'connection refused' >&2; exit 1"), "connection refused")] {
        let run = run(&folder, kubectl, &args);
        assert!(run.code == 3 && run.stderr.contains(words), "{}", run.stderr);
        assert!(run.stderr.contains("the same command continues"), "{}", run.stderr);
    }
    for call in folder.read("calls").lines() {
        assert!(call.contains("staging") && call.contains("my config"), "{call}");
    }
}

#[test]
fn what_is_wrong_offline_never_reaches_the_cluster() {
    let folder = Folder::with(&[("values.yaml", SMALL), ("wrong.yaml", "kafka: { replica: 3 }")]);
    assert_eq!(folder.run(&["plan", "rebalance", "--output-dir", "newer"]).code, 0);
    folder.write("newer/plan.json", folder.read("newer/plan.json").replace("\"format\": 3", "\"format\": 4"));
    for (args, words) in [
        (&["apply"][..], "--yes"),
        (&["apply", "--yes", "-f", "wrong.yaml"], "replicas"),
        (&["apply", "--yes", "values.yaml"], "write `-f values.yaml`"),
        (&["apply", "--yes", "newer"], "format 4"),
    ] {
        let run = run(&folder, Some("exit 1"), args);
        assert!(run.code == 2 && run.stderr.contains(words), "{args:?}: {}", run.stderr);
    }
    assert!(!folder.has("calls"));
}
