//! A tool that syncs commits as Argo CD and Flux do.

use cpgen::cluster::{Cascade, ObjectRef};
use serde_json::{Value, json};

use super::lab::{Lab, of_flux};
use crate::support::memory::{End, Manager, Outcome, World, label, text};
use crate::support::platform::merged;

pub const TOOLS: [&str; 2] = ["argocd", "flux"];
pub const IMAGE: &str = concat!("registry.example.com/cpgen:", env!("CARGO_PKG_VERSION"), "-runner");
pub const SIGNAL: &str = "job.batch/orders-runner-plan";
pub const TRACKING: &str = "argocd.argoproj.io/tracking-id";

/// A repository whose commits are values files, and the cluster that follows it.
pub struct Site {
    pub tool: &'static str,
    pub lab: Lab,
    pub world: World,
}

pub fn is_runner(object: &Value) -> bool {
    label(object, "app.kubernetes.io/name") == "runner"
}

pub fn on(version: &str, more: Value) -> Value {
    merged(&json!({ "platform": { "version": version, "metadata": "kraft" }, "kafka": { "replicas": 4 } }), &more)
}

impl Site {
    /// Syncs the commit `old`.
    pub fn new(tool: &'static str) -> Site {
        let mut site = Site::empty(tool);
        site.syncs("old", &["no stages"]);
        site
    }

    pub fn empty(tool: &'static str) -> Site {
        let staged = on("8.3.0", json!({ "kafka": { "replicas": 3 }, "kraft": { "metadataVersion": "newest" } }));
        let commits = [
            ("old", on("7.9.2", json!({}))),
            ("plain", on("7.9.2", json!({ "kafka": { "env": { "A": "b" } }, "topics": { "orders": {} } }))),
            ("upgrade", on("8.3.0", json!({}))),
            ("upgrade-and-topic", on("8.3.0", json!({ "topics": { "orders": {} } }))),
            ("grown", on("8.3.0", json!({ "kafka": { "storage": { "disk0": { "size": "900Gi" } } } }))),
            ("fewer", on("7.9.2", json!({ "kafka": { "replicas": 3 } }))),
            ("staged", staged),
        ];
        let runner = json!({ "gitops": { "runner": { "tool": tool, "image": IMAGE } } });
        let lab = Lab::new(&commits.map(|(name, values)| (name, merged(&values, &runner))));
        Site { tool, lab, world: World::answering() }
    }

    pub fn apply(&mut self, manifests: &[Value]) {
        let tracked = |manifest: &Value| {
            let name = ObjectRef::of(manifest);
            let id = format!("kafka:{}/{}:streaming/{}", name.group, text(manifest, "/kind"), name.name);
            merged(manifest, &json!({ "metadata": { "annotations": { TRACKING: id } } }))
        };
        match self.tool {
            "flux" => self.world.apply_all(&of_flux(manifests), Manager::ServerSide("kustomize-controller")),
            _ => self.world.apply_all(&Vec::from_iter(manifests.iter().map(tracked)), Manager::ClientSide),
        }
    }

    /// Deletes what the tool has applied, and these manifests lack.
    fn prune(&mut self, manifests: &[Value]) {
        let names: Vec<ObjectRef> = manifests.iter().map(ObjectRef::of).collect();
        let is_tracked = |object: &Value| {
            object["metadata"]["annotations"][TRACKING].is_string()
                || !label(object, "kustomize.toolkit.fluxcd.io/name").is_empty()
        };
        self.world.objects.retain(|name, object| names.contains(name) || !is_tracked(object));
    }

    /// Applies the objects of the runner, and returns the arguments of its Job.
    pub fn start(&mut self, commit: &str) -> String {
        let own: Vec<Value> = self.lab.manifests(commit).iter().filter(|object| is_runner(object)).cloned().collect();
        let is_earlier = |job: &&Value| is_runner(job) && job["spec"]["parallelism"].is_null();
        for job in Vec::from_iter(self.world.of_kind("Job").filter(is_earlier).map(ObjectRef::of)) {
            self.world.remove(&job, Cascade::Background);
        }
        self.apply(&own);
        let arguments = own[own.len() - 1]["spec"]["template"]["spec"]["containers"][0]["args"].as_array().unwrap();
        assert_eq!(arguments[..2], ["apply", "--yes"]);
        Vec::from_iter(arguments[2..].iter().map(|word| text(word, ""))).join(" ")
    }

    pub fn run(&mut self, commit: &str, end: End) -> Outcome {
        let line = self.start(commit);
        self.lab.run(&mut self.world, &line, end)
    }

    #[track_caller]
    pub fn interrupt(&mut self, commit: &str, text: &'static str) {
        let line = self.start(commit);
        self.lab.interrupt(&mut self.world, &line, text);
    }

    /// Checks that the runner lets the sync pass, and that after stages the sync changes no workload.
    #[track_caller]
    pub fn syncs(&mut self, commit: &str, texts: &[&str]) -> Outcome {
        let line = self.start(commit);
        let outcome = self.lab.ends(&mut self.world, &line, 0, texts);
        let before = self.specs();
        let manifests = self.lab.manifests(commit);
        self.apply(&manifests);
        self.prune(&manifests);
        assert!(outcome.said.contains("no stages") || before == self.specs(), "{}", outcome.said);
        self.world.settle();
        self.lab.assert_complete(&self.world, commit, &outcome.said);
        outcome
    }

    /// Checks that the runner holds the sync back, and returns its last line.
    #[track_caller]
    pub fn stops(&mut self, commit: &str, texts: &[&str]) -> String {
        let line = self.start(commit);
        let said = self.lab.ends(&mut self.world, &line, 1, texts).said;
        self.world.settle();
        said.lines().last().unwrap().to_owned()
    }

    pub fn specs(&self) -> Vec<Value> {
        self.world.of_kind("StatefulSet").map(|set| set["spec"].clone()).collect()
    }

    /// Returns the versions of the brokers and of the controllers.
    pub fn versions(&self) -> Vec<&str> {
        self.world.of_kind("StatefulSet").map(|set| label(set, "app.kubernetes.io/version")).collect()
    }

    /// Writes the commit `name`, which is `commit` with these values.
    pub fn amend(&self, name: &str, commit: &str, values: &Value) {
        let old: Value = self.lab.folder.read(&format!("{commit}.yaml")).parse().unwrap();
        self.lab.folder.write(&format!("{name}.yaml"), merged(&old, values).to_string());
    }
}

/// Returns the values that the last line of a runner asks for.
pub fn acceptance(line: &str) -> Value {
    serde_yaml::from_str(line.rsplit('`').nth(1).unwrap()).unwrap()
}
