//! What cpgen makes of a kubectl that ends without an answer.

use std::os::unix::fs::symlink;

use crate::support::binary::{Folder, finish};

/// A kubeconfig without a current context lets the run go on, so a kill must not look like one.
#[test]
fn a_killed_kubectl_has_not_said_that_there_is_no_context() {
    // `kubectl VERB` is bash with the script VERB.
    let folder = Folder::with(&[("config", "kill -KILL $$"), ("version", "touch reached; exit 1")]);
    symlink("/bin/bash", folder.0.join("kubectl")).unwrap();
    let mut command = folder.command(&["uninstall", "cp", "-n", "shop", "--yes"]);
    command.env("PATH", format!("{}:/usr/bin:/bin", folder.0.display())).env("CPGEN_KUBECTL_PROXY", "off");
    let run = finish(command, b"");
    assert!(run.code == 3 && run.stderr.contains("kubectl config") && run.stderr.contains("SIGKILL"), "{}", run.stderr);
    assert!(!folder.has("reached"), "{}", run.stderr);
}
