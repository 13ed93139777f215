//! Builds everything that a real Kubernetes with a real Kafka needs. The files in `proof/real` pin the version of each
//! module and package. Results stay in a cache outside this repository.

pub mod cache;
mod classes;
pub mod command;
pub mod conda;
mod debian;
pub mod faithful;
mod files;
pub mod go;
mod image;
mod kafka;
mod kubernetes;
mod layers;
mod line;
pub mod maven;
mod release;
mod requirements;
mod steps;
mod store;

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use files::files_in;

pub use image::{runner as runner_image, with_servers as image_with_servers};
pub use kubernetes::{Minor, etcd, kubernetes};
pub use line::Line;
pub use release::released_cpgen;
pub use requirements::{CNI, requirements};
pub use store::store;

/// The name of the pause image, whose container holds the namespaces of a pod.
pub const PAUSE: &str = "cpgen.test/pause:1";

/// Returns the program that judges objects with the code of Kubernetes 1.`minor`.
pub fn oracle(minor: u32) -> Result<PathBuf> {
    Ok(go::build(&format!("oracle-1.{minor}"))?.join("oracle"))
}

/// Returns the program that simulates the kubelets of nodes.
pub fn kwok() -> Result<PathBuf> {
    Ok(go::build("kwok")?.join("kwok"))
}

/// The lines by which a stage of kwok deletes a pod.
const DELETE: &str = "  next:\n    delete: true";

/// Returns the stages of simulated nodes and pods, for kwok's `--config`. Deleting a pod takes a second. If a new pod
/// with the same name came sooner, the disruption controller would not notice, and would wait two minutes for the
/// deletion (`DeletionTimeout` in `pkg/controller/disruption`).
pub fn kwok_stages() -> Result<PathBuf> {
    let folder = go::source_of("kwok")?.join("kustomize/stage");
    let mut stages = Vec::new();
    for part in ["node/fast", "node/heartbeat-with-lease", "pod/fast"] {
        for name in files_in(&folder.join(part))? {
            if name.ends_with(".yaml") && name != "kustomization.yaml" {
                stages.push(fs::read_to_string(folder.join(part).join(name))?);
            }
        }
    }
    let text = stages.join("\n---\n");
    ensure!(text.contains(DELETE), "kwok has another stage in which pods go");
    let text = text.replace(DELETE, &format!("  delay:\n    durationMilliseconds: 1000\n{DELETE}"));
    let place = cache::artefact("kwok-stages", cache::Inputs::new(&text), |place, _| {
        Ok(fs::write(place.join("stages.yaml"), &text)?)
    })?;
    Ok(place.join("stages.yaml"))
}

/// Returns the DNS server.
pub fn coredns() -> Result<PathBuf> {
    Ok(go::build("coredns")?.join("coredns"))
}

/// Returns the folder with containerd, its shim and ctr.
pub fn containerd() -> Result<PathBuf> {
    go::build("containerd")
}

/// Downloads what the images of a line consist of: Debian, Java and Kafka.
pub fn download(line: Line) -> Result<()> {
    debian::base()?;
    debian::java(line)?;
    kafka::jars(line).map(drop)
}

/// Returns an archive for `ctr -n k8s.io images import` with all images of a line, under their real names.
pub fn image(line: Line) -> Result<PathBuf> {
    image::platform(line)
}

/// Returns the same for the image [`PAUSE`].
pub fn pause_image() -> Result<PathBuf> {
    image::pause(PAUSE)
}

/// Returns the flag by which the verifiable `producer` or `consumer` (`side`) takes a file with settings.
pub fn settings_flag(line: Line, side: &str) -> String {
    if line < Line::V8_2 { format!("--{side}.config") } else { "--command-config".to_string() }
}

/// Returns the class path of a line's Kafka on this machine.
pub fn libraries(line: Line) -> Result<String> {
    Ok(format!("{}/libs/*", kafka::jars(line)?.display()))
}

/// Returns the folder with the connectors that read and write files.
pub fn file_connectors(line: Line) -> Result<PathBuf> {
    Ok(kafka::jars(line)?.join("connect-file"))
}

/// Returns the Java class of a command such as `kafka-topics`.
pub fn main_class(line: Line, command: &str) -> Result<&'static str> {
    kafka::main_class(line, command).with_context(|| format!("{} has no {command}", line.name()))
}
