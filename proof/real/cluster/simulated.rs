//! Nodes that exist only in the API: kwok acts as their kubelets and runs no containers.

use std::fmt::Write;
use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::process::Process;
use super::volumes;
use crate::real::build;

/// The number of nodes. They are spread over three zones.
pub const NODES: usize = 10;

/// Returns the name of a node, counted from 1.
pub fn name(index: usize) -> String {
    format!("node{index}")
}

/// Returns the zone of a node.
pub fn zone(index: usize) -> String {
    format!("zone-{}", (b'a' + ((index - 1) % 3) as u8) as char)
}

/// Starts kwok, which simulates the kubelets.
pub fn start(kubeconfig: &Path, logs: &Path) -> Result<Process> {
    let mut command = Command::new(build::kwok()?);
    command.arg("--kubeconfig").arg(kubeconfig).arg("--config").arg(build::kwok_stages()?).args([
        "--manage-all-nodes=true",
        "--cidr=10.244.0.0/16",
        "--node-lease-duration-seconds=40",
    ]);
    Process::start("kwok", logs, &mut command)
}

/// No process runs on these nodes. A policy says so, because cpgen would wait for the answers of Kafka before it stops a pod.
const NO_EXEC: &str = "---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: no-exec }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: [v1], operations: [CONNECT], resources: [pods/exec] }]
  validations: [{ expression: 'false', message: no process runs here }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: no-exec }
spec: { policyName: no-exec, validationActions: [Deny] }
";

/// Returns the manifests of the nodes, their volumes and their policy.
pub fn manifests() -> String {
    let mut text = volumes::classes() + NO_EXEC;
    for index in 1..=NODES {
        let (name, zone) = (name(index), zone(index));
        let _ = write!(
            text,
            "---\napiVersion: v1\nkind: Node\nmetadata:\n  name: {name}\n  labels: {{kubernetes.io/hostname: {name}, \
             kubernetes.io/os: linux, topology.kubernetes.io/zone: {zone}}}\nstatus:\n  allocatable: {{cpu: \"64\", \
             memory: 256Gi, pods: \"110\"}}\n  capacity: {{cpu: \"64\", memory: 256Gi, pods: \"110\"}}\n"
        );
        for class in volumes::CLASSES {
            for number in 1..=12 {
                text.push_str(&volumes::local(
                    &format!("{name}-{class}-{number}"),
                    class,
                    &name,
                    &format!("/disks/{class}-{number}"),
                ));
            }
        }
    }
    text
}
