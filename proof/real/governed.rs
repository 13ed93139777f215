//! The company profile for one namespace of a real API server: a webhook that rewrites and injects (`go/admission`), a LimitRange,
//! a quota, and a user with only the Roles of the manual. Every namespace of a case enforces Pod Security `restricted` anyway.

use std::process::Command;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::real::applier::Applier;
use crate::real::build::{PAUSE, go};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Process, wait};
use crate::real::platform::Platform;
use crate::support::role::documented_rules;

const ADDRESS: &str = "127.0.0.1:9443";

/// The profile holds until this is dropped.
pub struct Governed<'c> {
    cluster: &'c Cluster,
    namespace: String,
    /// The path of the user's kubeconfig.
    pub kubeconfig: String,
    _webhook: Process,
}

/// Returns the name that the webhook gives an image.
pub fn mirrored(image: &str) -> String {
    format!("mirror.test/{}@sha256:{:x}", image.split(':').next().unwrap_or(image), Sha256::digest(image))
}

impl<'c> Governed<'c> {
    pub fn start(cluster: &'c Cluster, namespace: &str) -> Result<Governed<'c>> {
        let folder = cluster.folder();
        let certificate = cluster.shell(
            folder,
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=webhook -days 1 \
             -addext subjectAltName=IP:127.0.0.1 -keyout webhook.key -out webhook.crt && base64 -w0 webhook.crt",
        )?;
        let mut command = Command::new(go::build("admission")?.join("admission"));
        command.args(["-listen", ADDRESS, "-sidecar", PAUSE]).current_dir(folder);
        let webhook = Process::start("webhook", &folder.join("logs"), &mut command)?;
        let kubeconfig = folder.join("developer").display().to_string();
        let governed = Governed { cluster, namespace: namespace.to_owned(), kubeconfig, _webhook: webhook };

        let rule = |resources: &[&str], operations: &[&str]| json!({ "apiGroups": ["*"], "apiVersions": ["v1"], "resources": resources, "operations": operations });
        let webhooks = json!([{
            "name": "rewrite.company.test", "admissionReviewVersions": ["v1"], "sideEffects": "None", "timeoutSeconds": 30,
            "clientConfig": { "url": format!("https://{ADDRESS}"), "caBundle": certificate },
            "namespaceSelector": { "matchLabels": { "kubernetes.io/metadata.name": namespace } },
            "rules": [rule(&["pods"], &["CREATE"]), rule(&["statefulsets", "deployments", "jobs"], &["CREATE", "UPDATE"])],
        }]);
        let metadata = json!({ "name": "company" });
        let objects = json!([
            { "apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration", "metadata": metadata, "webhooks": webhooks },
            { "apiVersion": "v1", "kind": "LimitRange", "metadata": metadata, "spec": { "limits": [{ "type": "Container", "max": { "memory": "2Gi" } }] } },
            { "apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": { "hard": { "limits.memory": "20Gi", "requests.cpu": "10" } } },
            { "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": metadata, "rules": documented_rules() },
        ]);
        cluster
            .apply(&json!({ "apiVersion": "v1", "kind": "List", "items": objects }).to_string(), &["-n", namespace])?;
        governed.sh("k create rolebinding company --role company --user developer
            kubectl config view --raw --minify >developer
            kubectl --kubeconfig developer config set users.admin.act-as developer
            k wait quota/company --for=jsonpath={.status.used} --timeout=120s")?;
        wait("the webhook", Duration::from_secs(60), || {
            let stored = governed.sh("k create job probe --image=a:1 --dry-run=server -o json")?;
            ensure!(stored.contains(&mirrored("a:1")), "it has rewritten nothing");
            Ok(())
        })?;
        Ok(governed)
    }

    /// Runs shell commands as the administrator. `k` is kubectl in the namespace.
    pub fn sh(&self, commands: &str) -> Result<String> {
        self.cluster.shell_in(&self.namespace, commands)
    }

    /// Starts `cpgen apply` as the user.
    pub fn apply(&self, platform: &Platform, more: &[&str]) -> Result<Applier> {
        Applier::of(self.cluster, platform, &[&["--kubeconfig", &self.kubeconfig], more].concat())
    }

    /// Starts `cpgen rollback` or `cpgen uninstall` as the user.
    pub fn run(&self, verb: &str, more: &[&str]) -> Result<Applier> {
        Applier::command(
            self.cluster,
            verb,
            &[&["--kubeconfig", &self.kubeconfig, "-n", &self.namespace], more].concat(),
        )
    }
}

impl Drop for Governed<'_> {
    fn drop(&mut self) {
        // Without its server, the webhook would refuse the next case in this namespace.
        let _ = self.cluster.ask(&["delete", "mutatingwebhookconfiguration", "company"]);
    }
}
