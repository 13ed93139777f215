//! `cpgen apply`. This file has what happens before a cluster answers, and its modules use a cluster in memory. The cases
//! `applying::` of the proofs have a real API server.

mod bystanders;
mod carried;
mod colleagues;
mod company;
mod deadline;
mod downgrades;
mod drift;
mod edits;
mod failures;
mod histories;
mod interference;
mod lab;
mod operating;
mod outages;
mod owners;
mod partial;
mod passwords;
mod pruning;
mod remedies;
mod restarts;
mod reverts;
mod roll_model;
mod rolls;
mod runner;
mod second_day;
mod size;
mod syncing;
mod takeover;

use std::os::unix::fs::PermissionsExt;

use crate::support::binary::{Folder, Run, SMALL, finish};

/// Runs cpgen with this script as the only kubectl.
fn run(folder: &Folder, kubectl: Option<&str>, args: &[&str]) -> Run {
    if let Some(script) = kubectl {
        folder.write("bin/kubectl", format!("#!/bin/sh\necho \"$@\" >>calls\n{script}\n"));
        std::fs::set_permissions(folder.0.join("bin/kubectl"), PermissionsExt::from_mode(0o755)).unwrap();
    }
    let mut command = folder.command(args);
    command.env("PATH", folder.0.join("bin")).env("KUBERC", "kuberc");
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

/// A kubeconfig without a current context lets the run go on, so a kill must not look like one.
#[test]
fn a_killed_kubectl_has_not_said_that_there_is_no_context() {
    for (script, cause) in [("kill -KILL $$", "SIGKILL"), ("exit 130", "signal")] {
        let folder = Folder::new();
        let run = run(&folder, Some(script), &["uninstall", "cp", "-n", "shop", "--yes"]);
        assert!(run.code == 3 && run.stderr.contains("kubectl config") && run.stderr.contains(cause), "{}", run.stderr);
        assert_eq!(folder.read("calls"), "config current-context\n");
    }
}

#[test]
fn what_is_wrong_offline_never_reaches_the_cluster() {
    let folder = Folder::with(&[("values.yaml", SMALL), ("wrong.yaml", "kafka: { replica: 3 }")]);
    assert_eq!(folder.run(&["plan", "rebalance", "--output-dir", "newer"]).code, 0);
    folder.write("newer/plan.json", folder.read("newer/plan.json").replace("\"format\": 3", "\"format\": 99"));
    for (args, words) in [
        (&["apply"][..], "--yes"),
        (&["apply", "--yes", "-f", "wrong.yaml"], "replicas"),
        (&["apply", "--yes", "values.yaml"], "write `-f values.yaml`"),
        (&["apply", "--yes", "newer"], "format 99"),
    ] {
        let run = run(&folder, Some("exit 1"), args);
        assert!(run.code == 2 && run.stderr.contains(words), "{args:?}: {}", run.stderr);
    }
    assert!(!folder.has("calls"));
}

/// A kuberc can make kubectl ask before a deletion, and apply on the server.
#[test]
fn calls_that_write_state_their_flags_and_the_uid() {
    let folder = Folder::with(&[("values.yaml", SMALL)]);
    let kubectl = r#"
        case $* in
          version*) echo '{"clientVersion": {"minor": "34"}, "serverVersion": {"minor": "34"}}' ;;
          api-resources*) echo configmaps ;;
          get*" lease."*) [ ! -e lease ] || { read -r lease <lease; echo "$lease"; } ;;
          *--dry-run=server\ -o*) ;;
          create*) read -r list; lease=${list#*\[}; lease=${lease%\]*}; echo "${lease%%\"name\"*}\"uid\":\"u1\",\"namespace\":\"n\",\"name\"${lease#*\"name\"}" >lease ;;
          delete*) read -r options; echo "$options" >>calls ;;
          "get Namespace"*) echo n ;;
          apply*) echo 'Error from server (Forbidden)' >&2; exit 1 ;;
        esac"#;
    let run = run(&folder, Some(kubectl), &["apply", "--yes", "-n", "n", "--accept", "missing-requirement"]);
    let calls = folder.read("calls");
    assert!(run.code == 3 && calls.contains("--prune=false --server-side=false"), "{}\n{calls}", run.stderr);
    assert!(calls.contains("create --dry-run=none"), "{calls}");
    let raw = "delete --interactive=false --raw /apis/coordination.k8s.io/v1/namespaces/n/leases/";
    assert!(calls.contains(raw) && calls.contains(r#""preconditions":{"uid":"u1"}"#), "{calls}");
}
