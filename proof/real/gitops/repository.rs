//! A Git repository with rendered manifests, and its server on loopback.

use std::path::Path;
use std::process::Command;

use anyhow::Result;
use tempfile::TempDir;

use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Process, run};
use crate::real::platform::Platform;
use crate::support::binary::executable;

pub struct Repository {
    folder: TempDir,
    _server: Process,
}

impl Repository {
    pub const URL: &str = "git://127.0.0.1/.git";

    pub fn start(cluster: &Cluster) -> Result<Repository> {
        let folder = TempDir::with_prefix_in("repository-", cluster.folder())?;
        // `git daemon` would start this program as a child, which outlives a kill.
        let mut daemon =
            Command::new(Path::new(run(Command::new("git").arg("--exec-path"))?.trim()).join("git-daemon"));
        daemon.args(["--listen=127.0.0.1", "--reuseaddr", "--export-all"]);
        daemon.arg(format!("--base-path={}", folder.path().display()));
        let _server = Process::start("git", &cluster.folder().join("logs"), &mut daemon)?;
        let repository = Repository { folder, _server };
        repository.git(&["init", "--initial-branch=rendered"])?;
        Ok(repository)
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Renders a platform into the folder `prod`, and commits all files.
    pub fn commit(&self, subject: &str, platform: &Platform) -> Result<()> {
        let mut render = Command::new(executable());
        render.args(["render", "--output-dir", "prod", "--prune", "--kustomization"]).args(platform.arguments());
        run(render.current_dir(self.folder()))?;
        self.git(&["add", "--all"])?;
        self.git(&["commit", "--message", subject]).map(drop)
    }

    pub fn revert(&self) -> Result<()> {
        self.git(&["revert", "--no-edit", "HEAD"]).map(drop)
    }

    pub fn head(&self) -> Result<String> {
        self.git(&["rev-parse", "HEAD"])
    }

    pub fn subject(&self) -> Result<String> {
        self.git(&["log", "-1", "--format=%s"])
    }

    fn git(&self, arguments: &[&str]) -> Result<String> {
        let mut git = Command::new("git");
        git.args(["-c", "user.name=test", "-c", "user.email=test@example.com"]).env("GIT_CONFIG_GLOBAL", "/dev/null");
        Ok(run(git.args(arguments).current_dir(self.folder()))?.trim().to_owned())
    }
}
