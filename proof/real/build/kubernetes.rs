//! The versions of Kubernetes on which the tests run.

use std::env;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use super::cache::{Inputs, artefact};
use super::command::output;
use super::{conda, go};

/// A minor version of Kubernetes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Minor {
    /// The newest version that can be built from its modules. conda-forge lacks it.
    Newest,
    /// The newest version of conda-forge. The gate takes it, because it needs no build.
    Packaged,
    /// The oldest one, from conda-forge.
    Oldest,
}

impl Minor {
    /// Returns the version as text: `1.37`.
    pub fn name(self) -> &'static str {
        match self {
            Minor::Newest => "1.37",
            Minor::Packaged => "1.34",
            Minor::Oldest => "1.32",
        }
    }

    /// Returns the version as a number: 37.
    pub fn number(self) -> u32 {
        match self {
            Minor::Newest => 37,
            Minor::Packaged => 34,
            Minor::Oldest => 32,
        }
    }

    /// Returns the patch version: `1.37.2`.
    pub fn version(self) -> &'static str {
        match self {
            Minor::Newest => go::version(&self.folder()).unwrap_or_default(),
            Minor::Packaged => "1.34.3",
            Minor::Oldest => "1.32.3",
        }
    }

    /// Returns the version of a kubectl for many dry runs. Before 1.33, kubectl reads the OpenAPI documents again for each object,
    /// which takes 50 ms instead of 10.
    pub fn of_quick_kubectl(self) -> Minor {
        if self == Minor::Oldest { Minor::Packaged } else { self }
    }

    fn folder(self) -> String {
        format!("kubernetes-{}", self.name())
    }
}

/// Returns the folder with kube-apiserver, kube-controller-manager, kube-scheduler, kubelet, kube-proxy and kubectl.
pub fn kubernetes(minor: Minor) -> Result<PathBuf> {
    let built = match minor {
        Minor::Newest => go::build(&minor.folder())?,
        Minor::Packaged | Minor::Oldest => {
            conda::programs(&minor.folder(), &format!("kubernetes-server={0} kubernetes-client={0}", minor.version()))?
        }
    };
    let Some((assets, version)) = assets() else { return Ok(built) };
    if !version.starts_with(&format!("v{}.", minor.name())) {
        return Ok(built);
    }
    let inputs = Inputs::new(&version).artefact(&built).artefact(&assets);
    artefact(&format!("{}-assets", minor.folder()), inputs, |place, _| {
        for entry in fs::read_dir(&built)? {
            let name = entry?.file_name();
            let given = assets.join(&name);
            let from = if given.is_file() { given } else { built.join(&name) };
            symlink(from, place.join(name))?;
        }
        Ok(())
    })
}

/// Returns the program etcd.
pub fn etcd() -> Result<PathBuf> {
    match assets().map(|(folder, _)| folder.join("etcd")).filter(|etcd| etcd.is_file()) {
        Some(etcd) => Ok(etcd),
        None => Ok(go::build("etcd")?.join("etcd")),
    }
}

/// Returns the folder in `KUBEBUILDER_ASSETS` and the version of its API server, if there is one.
fn assets() -> Option<(PathBuf, String)> {
    let folder = PathBuf::from(env::var_os("KUBEBUILDER_ASSETS").filter(|value| !value.is_empty())?);
    let version = version_of(&folder.join("kube-apiserver"))?;
    Some((folder, version))
}

fn version_of(server: &Path) -> Option<String> {
    let printed = output(Command::new(server).arg("--version")).ok()?;
    printed.trim().strip_prefix("Kubernetes ").map(str::to_string)
}
