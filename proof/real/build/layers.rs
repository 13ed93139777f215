//! The image layers above Debian: Kafka, and the programs of Control Center. The same files always give the same
//! archive.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::cache::{Inputs, artefact};
use super::command::{command, run};
use super::files::{files_below, source};
use super::line::Line;
use super::{go, kafka};

/// The name of the archive in the folder of a layer.
pub const ARCHIVE: &str = "layer.tar";

/// Returns the layer with Kafka, the Java agents and the start commands. The recorder stands in for Confluent's
/// servers, which are not available.
pub fn kafka(line: Line) -> Result<PathBuf> {
    let (jars, recorder, images) = (kafka::jars(line)?, go::build("recorder")?, source("images"));
    let own = images.join(line.contents().source);
    let inputs = Inputs::code(include_str!("layers.rs")).artefact(&jars).artefact(&recorder);
    let inputs = inputs.files(&own)?.files(&images.join("bin"))?.files(&images.join("control-center"))?;
    artefact(&format!("layer-{}", line.folder()), inputs, |place, log| {
        let tree = place.join("tree");
        if line < Line::V7 {
            // Where Confluent's images have them. In the other images, Connect starts sooner without searching them for plugins.
            copy(&jars.join("libs"), &tree.join("usr/share/java/kafka"))?;
            fs::create_dir_all(tree.join("opt/kafka"))?;
            symlink("/usr/share/java/kafka", tree.join("opt/kafka/libs"))?;
        } else {
            copy(&jars.join("libs"), &tree.join("opt/kafka/libs"))?;
        }
        copy(&jars.join("agents"), &tree.join("usr/share/java/cp-base-new"))?;
        copy(&jars.join("connect-file"), &tree.join("usr/share/filestream-connectors"))?;
        copy(&images.join("control-center"), &tree.join("etc/confluent-control-center"))?;
        copy(&own.join("etc"), &tree.join("etc/kafka"))?;
        for file in ["commands", "logging"] {
            fs::copy(own.join(file), tree.join("opt/kafka").join(file))?;
        }
        let bin = tree.join("usr/bin");
        fs::create_dir_all(&bin)?;
        for program in ["kafka-run-class", "kafka-command"] {
            fs::copy(images.join("bin").join(program), bin.join(program))?;
        }
        if line <= Line::V7 {
            let docker = tree.join("etc/confluent/docker");
            fs::create_dir_all(&docker)?;
            fs::copy(images.join("bin/run"), docker.join("run"))?;
        }
        fs::copy(recorder.join("recorder"), bin.join("recorder"))?;
        kafka::commands(line).try_for_each(|name| symlink("kafka-command", bin.join(name)))?;
        kafka::RECORDED.iter().try_for_each(|name| symlink("recorder", bin.join(name)))?;
        pack(place, log)
    })
}

/// Returns the layer with Prometheus and Alertmanager, which run in the pod of Control Center.
pub fn monitoring() -> Result<PathBuf> {
    let programs = [("prometheus", go::build("prometheus")?), ("alertmanager", go::build("alertmanager")?)];
    let scripts = source("images/bin");
    let inputs = Inputs::code(include_str!("layers.rs")).files(&scripts)?;
    let inputs = programs.iter().fold(inputs, |inputs, (_, folder)| inputs.artefact(folder));
    artefact("layer-monitoring", inputs, |place, log| {
        let bin = place.join("tree/usr/bin");
        fs::create_dir_all(&bin)?;
        for (name, folder) in &programs {
            fs::copy(folder.join(name), bin.join(name))?;
            let start = format!("{name}-start");
            fs::copy(scripts.join(&start), bin.join(&start))?;
        }
        pack(place, log)
    })
}

/// Returns the layer of the pause container, which holds the namespaces of a pod.
pub fn pause() -> Result<PathBuf> {
    let program = go::build("pause")?;
    artefact("layer-pause", Inputs::code(include_str!("layers.rs")).artefact(&program), |place, log| {
        fs::create_dir(place.join("tree"))?;
        fs::copy(program.join("pause"), place.join("tree/pause"))?;
        pack(place, log)
    })
}

/// Packs the folder `tree` in `place`, and deletes it.
pub fn pack(place: &Path, log: &Path) -> Result<()> {
    let mut tar = command("tar");
    tar.args(["--sort=name", "--mtime=@0", "--numeric-owner", "--format=gnu", "-C"]).arg(place.join("tree"));
    run(tar.arg("-cf").arg(place.join(ARCHIVE)).arg("."), log)?;
    Ok(fs::remove_dir_all(place.join("tree"))?)
}

pub(super) fn copy(from: &Path, to: &Path) -> Result<()> {
    for file in files_below(from)? {
        let target = to.join(file.strip_prefix(from)?);
        fs::create_dir_all(target.parent().context("a file lies in a folder")?)?;
        fs::copy(&file, target)?;
    }
    Ok(())
}
