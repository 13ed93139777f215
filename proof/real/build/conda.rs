//! Installs programs from conda-forge.

use std::path::PathBuf;

use anyhow::{Context, Result};

use super::cache::{Inputs, artefact};
use super::command::{command, run};

/// Installs packages such as `kcat=1.7.1` if necessary, and returns the folder with their programs.
pub fn programs(name: &str, packages: &str) -> Result<PathBuf> {
    let folder = artefact(name, Inputs::new(packages), |place, log| {
        let mut create = command("micromamba");
        create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"]);
        run(create.arg(place.join("env")).args(packages.split(' ')), log)
    });
    Ok(folder.context("this test needs micromamba, and conda-forge")?.join("env/bin"))
}

/// Returns the path of kcat. Debian's has librdkafka 2.0.2, which cannot authenticate to Kafka 4 with SCRAM.
pub fn kcat() -> Result<PathBuf> {
    Ok(programs("kcat", "kafkacat=1.7.1 librdkafka=2.13.2")?.join("kcat"))
}

/// Returns the path of nginx.
pub(crate) fn nginx() -> Result<PathBuf> {
    Ok(programs("nginx", "nginx=1.31.1")?.with_file_name("sbin").join("nginx"))
}
