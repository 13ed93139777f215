//! A rendered platform that seems to run: its pods are made from the manifests, and are healthy until a test changes them.

use std::collections::BTreeMap;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex, MutexGuard};

use serde_json::{Value, json};

use super::peer::{Answers, serve};
use crate::support::binary::{Folder, Run, finish};
use crate::support::platform::Objects;

/// All that the script may run in a pod.
const PROGRAMS: [&str; 10] = ["bash", "cat", "cut", "od", "sleep", "stat", "tail", "timeout", "tr", "wc"];

/// A `df` that reads the file `usage` on the disk.
const DF: &str = "#!/bin/bash\necho 'Used Avail'\ncat \"${!#}/usage\" 2>/dev/null || echo '1073741824 9663676416'\n";

pub const METADATA: &str = "var/lib/kafka/disk0/logs/__cluster_metadata-0";

pub struct Site {
    pub folder: Folder,
    pub objects: Vec<Value>,
    /// Services, ConfigMaps, Secrets and all else that is no workload, pod or PVC.
    pub around: Vec<Value>,
    pub events: Vec<Value>,
    /// The record and the Lease.
    pub kept: Vec<Value>,
    answers: BTreeMap<String, Arc<Mutex<Answers>>>,
}

impl Site {
    pub fn of(values: &str) -> Site {
        Site::of_objects(Folder::with(&[("values.yaml", values)]), Site::rendered(values))
    }

    /// Renders values for the platform `orders`. Most tests begin with the same few, so the results are cached.
    fn rendered(values: &str) -> Vec<Value> {
        static KNOWN: Mutex<BTreeMap<String, Vec<Value>>> = Mutex::new(BTreeMap::new());
        if let Some(objects) = KNOWN.lock().unwrap().get(values) {
            return objects.clone();
        }

        let run = Folder::with(&[("values.yaml", values)]).run(&[
            "render",
            "--name",
            "orders",
            "-n",
            "streaming",
            "-o",
            "json",
        ]);
        assert_eq!(run.code, 0, "{}", run.stderr);
        let Objects(objects) = Objects::listed(&run.stdout);
        KNOWN.lock().unwrap().insert(values.to_owned(), objects.clone());
        objects
    }

    pub fn of_objects(folder: Folder, objects: Vec<Value>) -> Site {
        for (path, script) in [("bin/kubectl", include_str!("kubectl.sh")), ("coreutils/df", DF)] {
            folder.write(path, script);
            std::fs::set_permissions(folder.0.join(path), PermissionsExt::from_mode(0o755)).unwrap();
        }
        for program in PROGRAMS {
            let found =
                ["/usr/bin", "/bin"].map(|bin| Path::new(bin).join(program)).into_iter().find(|path| path.exists());
            symlink(found.unwrap(), folder.0.join("coreutils").join(program)).unwrap();
        }
        let (workloads, mut around): (Vec<Value>, Vec<Value>) =
            objects.into_iter().partition(|object| object["kind"] == "StatefulSet" || object["kind"] == "Deployment");
        for object in &mut around {
            object["metadata"]["namespace"] = json!("streaming");
            if object["kind"] == "Service" && object["spec"]["type"].is_null() {
                object["spec"]["type"] = json!("ClusterIP");
            }
            if object["spec"]["type"] == "LoadBalancer" {
                object["status"] = json!({ "loadBalancer": { "ingress": [{ "ip": "192.0.2.1" }] } });
            }
        }
        around.push(json!({ "kind": "ServiceAccount", "metadata": { "name": "default" } }));
        let mut secrets = BTreeMap::new();
        workloads.iter().for_each(|workload| add_secrets(workload, &mut secrets));
        around.extend(
            secrets.iter().map(|(name, data)| json!({ "kind": "Secret", "metadata": { "name": name }, "data": data })),
        );
        let (objects, events, kept, answers) = Default::default();
        let mut site = Site { folder, objects, around, events, kept, answers };
        workloads.into_iter().for_each(|workload| site.start(workload));
        site.elect();
        site
    }

    fn start(&mut self, mut workload: Value) {
        let (name, replicas) = (name(&workload).to_owned(), workload["spec"]["replicas"].as_u64().unwrap_or(1));
        workload["metadata"]["namespace"] = json!("streaming");
        workload["metadata"]["uid"] = json!(name);
        workload["status"] = json!({ "replicas": replicas, "readyReplicas": replicas, "updatedReplicas": replicas, "availableReplicas": replicas });
        for ordinal in 0..replicas {
            let (name, mut pod) = (format!("{name}-{ordinal}"), workload["spec"]["template"].clone());
            let creator = if workload["kind"] == "Deployment" { "ReplicaSet" } else { "StatefulSet" };
            pod["kind"] = json!("Pod");
            pod["metadata"]["name"] = json!(name);
            pod["metadata"]["uid"] = json!(name);
            pod["metadata"]["namespace"] = json!("streaming");
            pod["metadata"]["ownerReferences"] = json!([{ "kind": creator, "name": workload["metadata"]["name"] }]);
            pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] = json!(name);
            pod["spec"]["subdomain"] = workload["spec"]["serviceName"].clone();
            for volume in pod["spec"]["volumes"].as_array().unwrap().iter().filter(|_| component(&pod) == "kafka") {
                let is_mounted =
                    |map: &&Value| map["kind"] == "ConfigMap" && map["metadata"]["name"] == volume["configMap"]["name"];
                for (file, text) in
                    self.around.iter().filter(is_mounted).filter_map(|map| map["data"].as_object()).flatten()
                {
                    self.write(
                        &name,
                        &format!("etc/cpgen/{}/{file}", volume["name"].as_str().unwrap()),
                        text.as_str().unwrap(),
                    );
                }
            }
            for template in workload["spec"]["volumeClaimTemplates"].as_array().into_iter().flatten() {
                let claim = format!("{}-{name}", self::name(template));
                let volume = json!({ "name": self::name(template), "persistentVolumeClaim": { "claimName": claim } });
                pod["spec"]["volumes"].as_array_mut().unwrap().push(volume);
                let metadata = json!({ "name": claim, "namespace": "streaming", "labels": workload["spec"]["selector"]["matchLabels"] });
                self.objects.push(json!({ "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": { "volumeName": format!("pv-{claim}") }, "status": { "capacity": { "storage": "10Gi" } } }));
            }
            let answers = Arc::new(Mutex::new(healthy(&pod, ordinal)));
            let (port, container) = (serve(&answers), &mut pod["spec"]["containers"][0]);
            container["ports"]
                .as_array_mut()
                .into_iter()
                .flatten()
                .for_each(|entry| entry["containerPort"] = json!(port));
            let status = json!({ "name": container["name"], "ready": true, "state": { "running": {} } });
            pod["status"] = json!({ "phase": "Running", "podIP": "127.0.0.1", "hostIP": "192.0.2.7", "conditions": [{ "type": "Ready", "status": "True" }], "containerStatuses": [status] });
            for disk in [METADATA.to_owned(), METADATA.replace("disk0", "metadata")] {
                self.write(&name, &format!("{disk}/00000000000000000000.log"), "");
            }
            self.answers.insert(name.clone(), answers);
            if self.around.iter().any(|map| map["binaryData"]["traffic.jar"].is_string()) {
                self.window(&name, "Seconds", [60, 12, 0, 600]);
            }
            self.objects.push(pod);
        }
        self.objects.push(workload);
    }

    /// Makes the first controller the leader, and tells brokers where ZooKeeper is.
    fn elect(&mut self) {
        let first =
            |component: &str| self.objects.iter().find(|pod| pod["kind"] == "Pod" && self::component(pod) == component);
        let brokers: Vec<&Value> =
            self.objects.iter().filter(|pod| pod["kind"] == "Pod" && component(pod) == "kafka").collect();
        if let Some(leader) = first("kraft").or(first("kafka")) {
            for (mbean, value) in [("ActiveControllerCount", 1), ("ActiveBrokerCount", brokers.len() as u64)] {
                self.controller(name(leader), mbean, value);
            }
        }
        if let Some(server) = first("zookeeper") {
            let port = &server["spec"]["containers"][0]["ports"][0]["containerPort"];
            brokers.iter().for_each(|pod| {
                self.write(name(pod), "tmp/server.properties", format!("zookeeper.connect=127.0.0.1:{port}\n"))
            });
        }
    }

    pub fn answers(&self, pod: &str) -> MutexGuard<'_, Answers> {
        self.answers[pod].lock().unwrap()
    }

    pub fn controller(&self, pod: &str, name: &str, value: u64) {
        self.answers(pod).mbeans.insert(format!("kafka.controller:name={name},type=KafkaController"), value);
    }

    pub fn replicas(&self, pod: &str, name: &str, value: u64) {
        self.answers(pod).mbeans.insert(format!("kafka.server:name={name},type=ReplicaManager"), value);
    }

    /// Gives a broker a series of the last minute, with its value, samples, age and span.
    pub fn window(&self, pod: &str, series: &str, [value, samples, age, span]: [u64; 4]) {
        let attributes = json!({ "Value": value, "Samples": samples, "Age": age, "Span": span });
        self.answers(pod).windows.insert(format!("kafka.cpgen:name={series},type=Clients"), attributes);
    }

    pub fn object(&mut self, wanted: &str) -> &mut Value {
        self.objects.iter_mut().find(|object| name(object) == wanted).unwrap_or_else(|| panic!("no {wanted}"))
    }

    /// Returns an object that is no workload, pod or PVC.
    pub fn other(&mut self, kind: &str, wanted: &str) -> &mut Value {
        let found = self.around.iter_mut().find(|object| object["kind"] == kind && name(object) == wanted);
        found.unwrap_or_else(|| panic!("no {kind} {wanted}"))
    }

    pub fn delete(&mut self, kind: &str, wanted: &str) {
        let count = self.objects.len() + self.around.len();
        for list in [&mut self.objects, &mut self.around] {
            list.retain(|object| object["kind"] != kind || name(object) != wanted);
        }
        assert_eq!(self.objects.len() + self.around.len() + 1, count, "no {kind} {wanted}");
    }

    /// Writes a file of a pod. `log` is its log.
    pub fn write(&self, pod: &str, path: &str, content: impl AsRef<[u8]>) {
        self.folder.write(&format!("pods/{pod}/{path}"), content);
    }

    /// Makes a pod unready, with this state of its container.
    pub fn fail(&mut self, pod: &str, state: Value, last_state: Value) {
        let status = &mut self.object(pod)["status"];
        status["conditions"][0]["status"] = json!("False");
        let name = status["containerStatuses"][0]["name"].clone();
        status["containerStatuses"][0] =
            json!({ "name": name, "ready": false, "state": state, "lastState": last_state });
    }

    pub fn crash(&mut self, pod: &str, log: &str) {
        let waiting = json!({ "waiting": { "reason": "CrashLoopBackOff", "message": "back-off 10s" } });
        self.fail(pod, waiting, json!({ "terminated": { "exitCode": 1, "reason": "Error" } }));
        self.write(pod, "log", log);
    }

    pub fn warn(&mut self, kind: &str, name: &str, message: &str) {
        let about = json!({ "kind": kind, "name": name, "uid": name });
        self.events.push(json!({ "kind": "Event", "involvedObject": about, "message": message }));
    }

    /// Gives one listener of a pod a port of its own.
    pub fn move_port(&mut self, pod: &str, listener: &str, port: u16) {
        let container = &mut self.object(pod)["spec"]["containers"][0];
        let ports = container["ports"].as_array_mut().unwrap();
        ports.iter_mut().find(|entry| entry["name"] == listener).unwrap()["containerPort"] = json!(port);
    }

    /// Lets the watcher publish a finding.
    pub fn inspects(&self, kind: &str, r#type: &str, name: &str) {
        let found = json!([{ "kind": kind, "type": r#type, "name": name, "text": "a=b" }]);
        let inspection =
            json!({ "format": 1, "time": time::OffsetDateTime::now_utc().unix_timestamp(), "found": found });
        self.write("orders-provisioning-watcher-0", "tmp/cpgen-findings.json", inspection.to_string());
    }

    /// Lets a call such as `exec` or `get-configmap` fail for lack of a right.
    pub fn forbid(&self, call: &str, verb: &str, resource: &str) {
        let plural = resource.split('.').next().unwrap();
        let line = format!(
            "Error from server (Forbidden): {resource} is forbidden: User \"ann\" cannot {verb} resource \"{plural}\" in API group \"\" in the namespace \"streaming\"\n"
        );
        let file = format!("errors/{call}");
        self.folder.write(&file, if self.folder.has(&file) { self.folder.read(&file) + &line } else { line });
    }

    /// Runs `cpgen status`.
    pub fn run(&self, args: &[&str]) -> Run {
        self.cpgen(&[&["status"], args].concat())
    }

    pub fn cpgen(&self, args: &[&str]) -> Run {
        finish(self.command(args), b"")
    }

    /// Writes the answers of kubectl, and returns a cpgen that gets them.
    pub(super) fn command(&self, args: &[&str]) -> Command {
        let is_labelled = |object: &&Value| object["metadata"]["labels"]["cpgen.dev/platform"].is_string();
        let labelled: Vec<Value> = self.objects.iter().filter(is_labelled).cloned().collect();
        let of_pods: Vec<Value> = self.objects.iter().filter(|object| !is_labelled(object)).cloned().collect();
        let (secrets, listed): (Vec<&Value>, _) = self.around.iter().partition(|object| object["kind"] == "Secret");
        self.folder.write("outlines/secret", String::from_iter(secrets.into_iter().map(outline)));
        let listed = Vec::from_iter(self.kept.iter().chain(listed).cloned());
        let claims = Vec::from_iter(of_pods.iter().filter(|object| object["kind"] == "PersistentVolumeClaim").cloned());
        for (first_kind, items) in [
            ("statefulset", &labelled),
            ("pod", &of_pods),
            ("event", &self.events),
            ("configmap", &listed),
            ("--ignore-not-found", &claims),
        ] {
            self.folder.write(&format!("lists/{first_kind}"), json!({ "kind": "List", "items": items }).to_string());
        }
        self.folder.write("calls", "");
        let mut command = self.folder.command(args);
        command.env("PATH", format!("{}/bin:/usr/bin:/bin", self.folder.0.display())).env("CPGEN_KUBECTL_PROXY", "off");
        command
    }

    /// Returns the screen, after checking the exit code and its width.
    pub fn screen(&self, code: i32) -> String {
        let run = self.run(&["-n", "streaming"]);
        assert_eq!(run.code, code, "{}{}", run.stdout, run.stderr);
        assert!(run.stdout.lines().all(|line| line.chars().count() <= 80), "{}", run.stdout);
        run.stdout
    }

    /// Returns the JSON of the platform, after checking the exit code.
    pub fn json(&self, code: i32) -> Value {
        let run = self.run(&["-n", "streaming", "-o", "json"]);
        assert_eq!(run.code, code, "{}{}", run.stdout, run.stderr);
        serde_json::from_str::<Value>(&run.stdout).unwrap()["platforms"][0].take()
    }

    /// Returns the kind and the cause of the first problem.
    pub fn first_problem(&self) -> String {
        let problem = &self.json(1)["problems"][0];
        format!("{}: {}", problem["kind"].as_str().unwrap(), problem["cause"].as_str().unwrap())
    }

    pub fn calls(&self) -> Vec<String> {
        self.folder.read("calls").lines().map(str::to_owned).collect()
    }
}

/// Returns a time as Kubernetes writes it.
pub fn ago(seconds: i64) -> String {
    let time = time::UtcDateTime::now() - time::Duration::seconds(seconds);
    let (hour, minute, second) = time.as_hms();
    format!("{}T{hour:02}:{minute:02}:{second:02}Z", time.date())
}

pub fn name(object: &Value) -> &str {
    object["metadata"]["name"].as_str().unwrap()
}

/// Returns what kubectl prints of a ConfigMap or Secret.
fn outline(object: &Value) -> String {
    let keys = ["data", "binaryData"].into_iter().filter_map(|part| object[part].as_object()).flatten();
    let mark = if object["metadata"]["deletionTimestamp"].is_string() { " !" } else { "" };
    format!("{}{}{mark}\n", name(object), keys.map(|(key, _)| format!(" {key}")).collect::<String>())
}

/// Adds the Secrets and keys that a part of a workload names.
fn add_secrets(part: &Value, secrets: &mut BTreeMap<String, BTreeMap<String, String>>) {
    for source in [&part["secret"], &part["secretKeyRef"], &part["secretRef"]].into_iter().filter(|one| one.is_object())
    {
        let keys =
            source["items"].as_array().into_iter().flatten().chain([source]).filter_map(|item| item["key"].as_str());
        let name = source["name"].as_str().or(source["secretName"].as_str()).unwrap();
        secrets.entry(name.to_owned()).or_default().extend(keys.map(|key| (key.to_owned(), String::new())));
    }
    let children =
        part.as_array().into_iter().flatten().chain(part.as_object().into_iter().flat_map(|map| map.values()));
    children.for_each(|child| add_secrets(child, secrets));
}

fn component(pod: &Value) -> &str {
    pod["spec"]["containers"][0]["name"].as_str().unwrap()
}

fn healthy(pod: &Value, ordinal: u64) -> Answers {
    let mut answers = Answers { connectors: json!({}), ..Answers::default() };
    let mut add = |names: &[(&str, u64)], domain: &str, keys: &str| {
        answers.mbeans.extend(names.iter().map(|(name, value)| (format!("kafka.{domain}:name={name},{keys}"), *value)));
    };
    if component(pod) == "kafka" {
        add(&[("BrokerState", 3)], "server", "type=KafkaServer");
        add(
            &[
                ("UnderReplicatedPartitions", 0),
                ("UnderMinIsrPartitionCount", 0),
                ("ReassigningPartitions", 0),
                ("LeaderCount", 4 + ordinal * 3),
            ],
            "server",
            "type=ReplicaManager",
        );
        add(&[("Size", (ordinal + 1) << 26)], "log", "partition=0,topic=payments,type=Log");
    }
    add(
        &[
            ("ActiveControllerCount", 0),
            ("OfflinePartitionsCount", 0),
            ("GlobalPartitionCount", 21),
            ("FencedBrokerCount", 0),
        ],
        "controller",
        "type=KafkaController",
    );
    add(&[("LogEndOffset", 900 - ordinal), ("Size", 1 << 20)], "log", "partition=0,topic=__cluster_metadata,type=Log");
    answers.srvr = format!("Zxid: 0x100000020\nMode: {}\n", if ordinal == 0 { "leader" } else { "follower" });
    answers.znodes = b"ZNOD\xff\xff\xff\x9bDONE".to_vec();
    answers.metrics = match component(pod) {
        "connect" => "kafka_connect_connect_worker_metrics_task_count 0.0\n",
        "ksql" => "ksql_ksql_engine_query_stats_error_queries{ksql_service_id=\"orders\",} 0.0\n",
        _ => "",
    }
    .to_owned();
    answers
}
