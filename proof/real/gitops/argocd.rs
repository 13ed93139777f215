//! The real application controller and repo server of Argo CD, as processes beside the control plane.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use kube_verdict::pod::items;
use serde_json::json;
use tempfile::TempDir;

use super::{Repository, Tool, Verdict, example};
use crate::real::build::conda;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::Process;
use crate::real::platform::make_namespace;

const APPLICATION: &str = "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/kafka-prod";

/// The package has no manifests, so these are the least that the controller needs.
const SETTINGS: &str = "---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: argocd-cm, labels: { app.kubernetes.io/part-of: argocd } } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: argocd-secret }, stringData: { server.secretkey: test } }
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: { name: default }
spec: { sourceRepos: ['*'], destinations: [{ server: '*', namespace: '*' }] }
";

pub struct ArgoCd<'a> {
    cluster: &'a Cluster,
    _processes: [Process; 3],
    _home: TempDir,
}

/// Returns the folder with Argo CD and the programs that it needs.
pub fn programs() -> Result<PathBuf> {
    conda::programs("argocd", "argocd-cli=3.4.3 redis-server=8.8.0 kustomize=5.8.1")
}

impl<'a> ArgoCd<'a> {
    /// Starts Argo CD with the Application in a file of the manual.
    pub fn start(cluster: &'a Cluster, file: &str) -> Result<ArgoCd<'a>> {
        make_namespace(cluster, "argocd", &[])?;
        cluster.define("argoproj.io", "v1alpha1", &["Application", "AppProject"])?;
        cluster.apply(SETTINGS, &["-n", "argocd"])?;
        let mut application = example(file)?.remove(0);
        application["spec"]["source"]["repoURL"] = Repository::URL.into();
        cluster.apply(&application.to_string(), &[])?;

        let (programs, logs) = (programs()?, cluster.folder().join("logs"));
        let home = TempDir::with_prefix_in("argocd-", cluster.folder())?;
        let start = |name: &str, flags: &str| {
            let mut command = cluster.command("argocd")?;
            command.env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH")?));
            command.envs(["HOME", "TMPDIR", "ARGOCD_PLUGINSOCKFILEPATH"].map(|variable| (variable, home.path())));
            command.env("ARGOCD_FAKE_IN_CLUSTER", "true").env("ARGOCD_GPG_ENABLED", "false");
            command.env("ARGOCD_BINARY_NAME", name).arg("--redis=127.0.0.1:6379").args(flags.split(' '));
            Process::start(name, &logs, &mut command)
        };
        let mut redis = Command::new(programs.join("redis-server"));
        let _processes = [
            Process::start("redis", &logs, redis.args(["--bind", "127.0.0.1", "--save", ""]))?,
            start("argocd-repo-server", "--address=127.0.0.1 --disable-tls --revision-cache-expiration=3s")?,
            start(
                "argocd-application-controller",
                "--namespace=argocd --repo-server=127.0.0.1:8081 --repo-server-plaintext --app-resync=10 --app-resync-jitter=0",
            )?,
        ];
        Ok(ArgoCd { cluster, _processes, _home: home })
    }

    /// Deletes the Application with its objects, as `argocd app delete` does.
    pub fn delete(&self) -> Result<()> {
        let finalizers = json!({ "metadata": { "finalizers": ["resources-finalizer.argocd.argoproj.io"] } });
        self.cluster.api.patch(APPLICATION, &finalizers)?;
        self.cluster.ask(&["delete", "application", "kafka-prod", "-n", "argocd", "--wait=false"]).map(drop)
    }

    /// Returns how many tries of the current sync have failed.
    pub fn failed_tries(&self) -> Result<u64> {
        Ok(self.cluster.api.get(APPLICATION)?["status"]["operationState"]["retryCount"].as_u64().unwrap_or(0))
    }

    /// Points the Application at another folder.
    pub fn follow(&self, path: &str) -> Result<()> {
        self.cluster.api.patch(APPLICATION, &json!({ "spec": { "source": { "path": path } } }))
    }
}

impl Tool for ArgoCd<'_> {
    fn verdict(&self, repository: &Repository) -> Result<(Verdict, String)> {
        let application = self.cluster.api.get(APPLICATION)?;
        let status = &application["status"];
        let (sync, health, operation) = (&status["sync"], &status["health"]["status"], &status["operationState"]);
        let is_current =
            sync["revision"] == repository.head()? && sync["comparedTo"]["source"] == application["spec"]["source"];
        let is_done =
            sync["status"] == "Synced" && application["operation"].is_null() && operation["phase"] == "Succeeded";
        let verdict = match health.as_str() {
            Some("Degraded") if is_current => Verdict::Failed,
            Some("Healthy") if is_current && is_done => Verdict::Synced,
            _ => Verdict::Progressing,
        };
        let drifted = Vec::from_iter(items(status, "resources").filter(|resource| resource["status"] == "OutOfSync"));
        Ok((verdict, json!([health, operation["message"], status["conditions"], drifted]).to_string()))
    }

    /// The change that `argocd app terminate-op` makes.
    fn preempt(&self) -> Result<()> {
        self.cluster.api.patch(APPLICATION, &json!({ "status": { "operationState": { "phase": "Terminating" } } }))
    }
}
