//! A platform that is deployed like a user would do it: `cpgen render | kubectl apply -f -`.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Error, Result, anyhow, ensure};
use serde_json::Value;

use crate::real::cluster::Cluster;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::process::{run, wait};
use crate::support::binary::{executable, repository};

/// The arguments of `cpgen render`, and the target namespace.
#[derive(Clone, Debug)]
pub struct Platform {
    /// The prefix of its object names.
    pub name: String,
    /// Its namespace.
    pub namespace: String,
    arguments: Vec<String>,
    is_server_side: bool,
}

impl Platform {
    /// Returns a platform with a preset of `values/`, or with a profile of `proof/real/profiles/`, which opens and spreads
    /// more than a preset does.
    pub fn of_profile(profile: &str, namespace: &str, arguments: &[&str]) -> Platform {
        let own = project(&format!("proof/real/profiles/{profile}.yaml"));
        let file = if Path::new(&own).exists() { own } else { project(&format!("values/{profile}.yaml")) };
        let mut own = vec!["-f".to_string(), file];
        own.extend(arguments.iter().map(|argument| argument.to_string()));
        own.extend(["-n".to_string(), namespace.to_string()]);
        let name = if matches!(profile, "quickstart" | "default" | "laptop" | "classic") { "cp" } else { "orders" };
        Platform { name: name.to_string(), namespace: namespace.to_string(), arguments: own, is_server_side: false }
    }

    /// Returns the platform that a values file describes.
    pub fn of_values(file: &Path, name: &str, namespace: &str) -> Platform {
        let arguments = vec!["-f".to_string(), file.display().to_string()];
        Platform { name: name.to_string(), namespace: namespace.to_string(), arguments, is_server_side: false }
    }

    /// Returns the platform with additional arguments.
    pub fn with(&self, arguments: &[&str]) -> Platform {
        let mut more = self.clone();
        more.arguments.extend(arguments.iter().map(|argument| argument.to_string()));
        more
    }

    /// Returns the platform with these values over its own.
    pub fn changed(&self, values: &Value) -> Platform {
        self.with(&["--set-json", &values.to_string()])
    }

    /// Returns its files and flags.
    pub fn arguments(&self) -> &[String] {
        &self.arguments
    }

    /// Returns the platform with server-side apply.
    pub fn server_side(mut self) -> Platform {
        self.is_server_side = true;
        self
    }

    /// Returns the platform with plain `kubectl apply`.
    pub fn client_side(mut self) -> Platform {
        self.is_server_side = false;
        self
    }

    /// Returns the additional arguments of `kubectl apply` and `kubectl diff`.
    pub fn mode(&self) -> &'static [&'static str] {
        if self.is_server_side { &["--server-side"] } else { &[] }
    }

    /// True if `standing` is this platform, whatever has changed in it since.
    pub fn is_served_by(&self, standing: &Platform) -> bool {
        standing.namespace == self.namespace && standing.is_server_side == self.is_server_side
    }

    /// Returns the rendered manifests.
    pub fn render(&self) -> Result<String> {
        run(Command::new(executable()).arg("render").args(&self.arguments))
    }

    /// Returns what `cpgen show` prints.
    pub fn show(&self, what: &[&str]) -> Result<String> {
        run(Command::new(executable()).arg("show").args(what).args(&self.arguments))
    }

    /// Writes the stages of `cpgen plan` to a folder.
    pub fn plan(&self, what: &str, folder: &Path) -> Result<String> {
        let plan = ["plan", what, "--output-dir"];
        run(Command::new(executable()).args(plan).arg(folder).args(&self.arguments))
    }

    /// Returns the addresses for clients.
    pub fn endpoints(&self) -> Result<Vec<Value>> {
        let said = self.show(&["endpoints", "--json"])?;
        Ok(serde_json::from_str::<Value>(&said)?.as_array().cloned().unwrap_or_default())
    }

    /// Creates its namespace, which enforces the `restricted` Pod Security Standard, and the Secret that the profiles
    /// use.
    pub fn make_namespace(&self, cluster: &Cluster) -> Result<()> {
        make_namespace(cluster, &self.namespace, &["enforce", "warn"])?;
        let secret =
            "apiVersion: v1\nkind: Secret\nmetadata: {name: confluent-license}\nstringData: {license.txt: none}\n";
        cluster.apply(secret, &["-n", &self.namespace])?;
        Ok(())
    }

    /// Applies the manifests. Fails if the server warns.
    pub fn apply(&self, cluster: &Cluster) -> Result<()> {
        let said = cluster.apply(&self.render()?, self.mode())?;
        ensure!(said.errors.is_empty(), "kubectl apply said: {}", said.errors);
        Ok(())
    }

    /// Waits until every StatefulSet and Deployment has rolled out, and returns the seconds.
    pub fn wait(&self, cluster: &Cluster, limit: u64) -> Result<f64> {
        let begin = Instant::now();
        wait(&format!("{} in {}", self.name, self.namespace), Duration::from_secs(limit), || {
            let late = self.late(cluster)?;
            ensure!(late.is_empty(), "not rolled out: {}", late.join(", "));
            Ok(())
        })
        .map_err(|late| described(late, cluster, &self.namespace))?;
        Ok(begin.elapsed().as_secs_f64())
    }

    /// Returns the workloads that have not rolled out.
    pub fn late(&self, cluster: &Cluster) -> Result<Vec<String>> {
        let mut late = Vec::new();
        for kind in ["statefulsets", "deployments"] {
            for set in cluster.api.list(&format!("/apis/apps/v1/namespaces/{}/{kind}", self.namespace))? {
                let (wanted, status) = (&set["spec"]["replicas"], &set["status"]);
                let count = |key: &str| status[key].as_u64().unwrap_or(0);
                let wanted = wanted.as_u64().unwrap_or(1);
                let seen = status["observedGeneration"] == set["metadata"]["generation"];
                let complete = ["readyReplicas", "updatedReplicas", "availableReplicas", "replicas"];
                if !seen || complete.iter().any(|key| count(key) != wanted) {
                    late.push(format!("{} ({} of {wanted} ready)", name(&set), count("readyReplicas")));
                }
            }
        }
        Ok(late)
    }

    /// Returns the pods of one component, sorted by name.
    pub fn pods(&self, cluster: &Cluster, component: &str) -> Result<Vec<Value>> {
        let mut pods = cluster
            .api
            .pods(&self.namespace, &format!("cpgen.dev/platform={},app.kubernetes.io/name={component}", self.name))?;
        pods.sort_by_key(|pod| name(pod).to_string());
        Ok(pods)
    }

    /// Waits until this many pods of a component are ready.
    pub fn wait_for(&self, cluster: &Cluster, component: &str, count: usize, limit: u64) -> Result<()> {
        wait(&format!("{count} ready pods of {component}"), Duration::from_secs(limit), || {
            let ready = self.pods(cluster, component)?.iter().filter(|pod| has(pod, "Ready")).count();
            ensure!(ready == count, "{ready} are ready");
            Ok(())
        })
        .map_err(|late| described(late, cluster, &self.namespace))
    }

    /// Deletes its namespace.
    pub fn remove(&self, cluster: &Cluster) -> Result<()> {
        remove_namespace(cluster, &self.namespace)
    }
}

/// Adds the pods and the last events of the namespace to an error.
fn described(error: Error, cluster: &Cluster, namespace: &str) -> Error {
    let pods = cluster.ask(&["get", "pods", "-o", "wide", "-n", namespace]).unwrap_or_default();
    let events = cluster.ask(&["get", "events", "-n", namespace, "--sort-by=.lastTimestamp"]);
    let events: Vec<String> = events.unwrap_or_default().lines().map(str::to_string).collect();
    anyhow!("{error:#}\n{pods}{}", events[events.len().saturating_sub(12)..].join("\n"))
}

/// The label of every namespace that the cases create. It lets them remove all of these from an existing cluster.
const OWN: &str = "cpgen.dev/case";

/// Deletes all namespaces that cases left behind.
pub fn remove_namespaces(cluster: &Cluster) -> Result<()> {
    let left = cluster.api.list(&format!("/api/v1/namespaces?labelSelector={}", OWN.replace('/', "%2F")))?;
    left.iter().try_for_each(|namespace| remove_namespace(cluster, name(namespace)))
}

/// Deletes a namespace with everything in it.
pub fn remove_namespace(cluster: &Cluster, namespace: &str) -> Result<()> {
    // If pods are left, the deletion of a namespace waits for half of their grace period before it checks again. Pods
    // that are deleted through their owner get the full grace period, and brokers would wait for each other. So orphan
    // the pods first, and then delete them with a short grace period.
    let (all, here) = (["--all", "--wait=false"], ["-n", namespace]);
    let owners = ["delete", "statefulsets,deployments,replicasets", "--cascade=orphan"];
    cluster.ask(&[&owners[..], &all, &here].concat())?;
    cluster.ask(&[&["delete", "pods", "--grace-period=1"][..], &all, &here].concat())?;
    wait("pods to go", Duration::from_secs(120), || {
        let left = cluster.api.pods(namespace, "")?;
        ensure!(left.is_empty(), "{} are left", left.len());
        Ok(())
    })
    .map_err(|left| described(left, cluster, namespace))?;
    // Objects with a finalizer delay the deletion of the namespace by eight seconds.
    cluster.ask(&[&["delete", "persistentvolumeclaims", "--all", "--timeout=60s"][..], &here].concat())?;
    cluster.ask(&["delete", "namespace", namespace, "--wait=true", "--timeout=120s"])?;
    Ok(())
}

/// Creates a namespace with the `restricted` Pod Security Standard in these modes.
pub fn make_namespace(cluster: &Cluster, name: &str, modes: &[&str]) -> Result<()> {
    let modes = modes.iter().map(|mode| format!("pod-security.kubernetes.io/{mode}: restricted"));
    let labels: Vec<String> = modes.chain([format!("{OWN}: \"true\"")]).collect();
    let labels = labels.join(", ");
    cluster
        .apply(&format!("apiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}, labels: {{{labels}}}}}\n"), &[])?;
    wait("service account", Duration::from_secs(20), || {
        cluster.api.get(&format!("/api/v1/namespaces/{name}/serviceaccounts/default"))
    })?;
    Ok(())
}

/// Returns the path of a file in the project.
pub fn project(path: &str) -> String {
    repository().join(path).display().to_string()
}
