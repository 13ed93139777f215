//! Rendered Jobs and the watcher as processes, with their files as the kubelet mounts them.

use std::fs::File;
use std::process::{Child, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

use serde_json::{Value, json};

use super::platform::{Platform, until};
use super::rendered::here;
use crate::support::platform::{Objects, merged, named};

/// The objects in the cluster.
pub struct Manifests<'p> {
    platform: &'p Platform,
    objects: Objects,
}

impl<'p> Manifests<'p> {
    /// Renders a platform with one broker. Files that the values name are in the folder of `platform`.
    pub fn of(platform: &'p Platform, values: &Value) -> Manifests<'p> {
        let values = merged(&json!({ "name": "orders", "kafka": { "replicas": 1 } }), values);
        platform.folder.write("values.json", values.to_string());
        Manifests { platform, objects: Objects::by(&["render", "-f", &platform.path("values.json"), "-o", "json"], "") }
    }

    /// Applies other values. As with `kubectl apply`, objects that they do not have stay, except for Jobs.
    pub fn apply(&mut self, values: &Value) -> &Manifests<'p> {
        let new = Manifests::of(self.platform, values).objects;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let stays = |old: &Value| new.get(&text(&old["kind"]), &text(&old["metadata"]["name"])).is_null();
        self.objects.0.retain(|old| old["kind"] != "Job" && stays(old));
        self.objects.0.extend(new.0);
        self
    }

    /// Returns a pod of the Job of a team, or with `""` of the platform.
    pub fn job(&self, team: &str) -> Pod<'p> {
        self.pod(&self.of_team("Job", team)["spec"])
    }

    pub fn cron_job(&self, team: &str) -> Pod<'p> {
        self.pod(&self.of_team("CronJob", team)["spec"]["jobTemplate"]["spec"])
    }

    pub fn watcher(&self) -> Pod<'p> {
        self.pod(&self.objects.get("Deployment", "orders-provisioning-watcher")["spec"])
    }

    fn of_team(&self, kind: &'static str, team: &str) -> &Value {
        let is_own = |one: &&Value| one["metadata"]["labels"]["cpgen.dev/team"].as_str().unwrap_or_default() == team;
        self.objects.of_kind(kind).find(is_own).expect("it is rendered")
    }

    fn pod(&self, workload: &Value) -> Pod<'p> {
        static PODS: AtomicU32 = AtomicU32::new(0);
        let folder = format!("pod-{}", PODS.fetch_add(1, Ordering::Relaxed));
        let pod = Pod { platform: self.platform, spec: workload["template"]["spec"].clone(), folder, process: None };
        pod.mount(self);
        pod
    }
}

/// A pod whose files are mounted. Its process is killed when it is dropped.
pub struct Pod<'p> {
    platform: &'p Platform,
    spec: Value,
    folder: String,
    process: Option<Child>,
}

impl Pod<'_> {
    /// Writes the current content of the ConfigMaps, with shorter waits.
    pub fn mount(&self, cluster: &Manifests) {
        for source in named(&self.spec["volumes"], "state")["projected"]["sources"].as_array().expect("sources") {
            let source = &source["configMap"];
            let data = &cluster.objects.get("ConfigMap", source["name"].as_str().expect("a name"))["data"];
            for (key, text) in data.as_object().expect("files") {
                let text = here(self.platform, text.as_str().expect("a text"))
                    .replace("\"leaseSeconds\":30", "\"leaseSeconds\":10")
                    .replace("\"headStartSeconds\":20", "\"headStartSeconds\":0");
                let path = format!("{}/state/{}", self.folder, source["items"][0]["path"].as_str().unwrap_or(key));
                let unfinished = format!("{path}.new");
                self.platform.folder.write(&unfinished, text);
                std::fs::rename(self.platform.path(&unfinished), self.platform.path(&path)).expect("it is renamed");
            }
        }
    }

    /// Sets the arguments of the program.
    pub fn with(mut self, args: &[&str]) -> Self {
        self.spec["containers"][0]["args"] = json!(args);
        self
    }

    pub fn start(mut self) -> Self {
        if self.process.is_some() {
            return self;
        }
        let container = &self.spec["containers"][0];
        let own = self.platform.path(&self.folder);
        let mut java = self.platform.provision(&format!("{}/state", self.folder), &[]);
        let args = container["args"].as_array().into_iter().flatten().filter_map(Value::as_str);
        java.args(args.map(|arg| if arg == "/tmp/ready" { format!("{own}/ready") } else { arg.to_owned() }));
        for name in ["CPGEN_REVISION", "CPGEN_STORES"] {
            java.envs(named(&container["env"], name)["value"].as_str().map(|value| (name, value)));
        }
        let log = File::create(format!("{own}/log")).expect("the log is created");
        java.stdin(Stdio::null()).stderr(log.try_clone().expect("a file")).stdout(log);
        self.process = Some(java.spawn().expect("java starts"));
        self
    }

    pub fn log(&self) -> String {
        self.platform.folder.read(&format!("{}/log", self.folder))
    }

    /// Waits for one of these texts in the log.
    pub fn says(&self, texts: &[&str]) {
        until(&format!("{texts:?}"), || texts.iter().any(|text| self.log().contains(text)));
    }

    /// Runs the watcher until its readiness probe passes.
    pub fn ready(self) -> Self {
        let pod = self.start();
        pod.says(&["The values are"]);
        assert!(pod.platform.folder.has(&format!("{}/ready", pod.folder)));
        pod
    }

    /// Runs it to its end, and checks the exit code and parts of the log. Returns the log.
    #[track_caller]
    pub fn ends(self, code: i32, texts: &[&str]) -> String {
        let mut pod = self.start();
        let status = pod.process.as_mut().expect("it has started").wait().expect("it ends");
        let log = pod.log();
        assert!(status.code() == Some(code) && texts.iter().all(|text| log.contains(text)), "{status}, {texts:?}");
        log
    }
}

impl Drop for Pod<'_> {
    fn drop(&mut self) {
        let Some(mut process) = self.process.take() else { return };
        let _ = process.kill().and_then(|()| process.wait());
        if std::thread::panicking() {
            eprintln!("--- {}\n{}", self.folder, self.log());
        }
    }
}
