//! Shared scripts stand once in a platform, and the pods of earlier releases survive that.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::thread;

use cpgen::render::Templates;
use regex::Regex;
use serde_json::{Value, json};

use crate::scripts::Pod;
use crate::support::binary::{Folder, project};
use crate::support::platform::{Objects, named, profiles, refused};
use crate::support::recorded;

fn built_in(path: &str) -> String {
    Templates::default().text(path).unwrap().to_owned()
}

/// Returns the ConfigMaps with the whole of `functions.sh`.
fn copies(objects: &Objects) -> Vec<&str> {
    let names = objects.of_kind("ConfigMap").map(|map| map["metadata"]["name"].as_str().unwrap());
    names.filter(|name| objects.file(name, "functions.sh").contains("\nattach() {")).collect()
}

#[test]
fn presets_have_the_shared_scripts_once_and_kubectl_applies_them_first() {
    for profile in profiles() {
        assert_eq!(copies(&Objects::of_profile(&profile)).len(), 1, "{profile}");
        let files = fs::read_to_string(project(&format!("charts-out/{profile}/.cpgen-manifest"))).unwrap();
        let first = files.lines().filter(|file| file.ends_with(".yaml")).min();
        assert_eq!(first, Some("common/configmap-scripts.yaml"), "{profile}");
    }
}

#[test]
fn a_component_can_be_applied_and_deleted_alone() {
    let alone = Objects::by(&["render", "-f", "-", "-o", "json", "--show-only", "kafka"], "{}");
    assert_eq!(copies(&alone), ["cp-kafka-config"]);
    assert_eq!(alone.workload("cp-kafka"), Objects::of(&json!({})).workload("cp-kafka"));
    assert_eq!(named(&alone.pod("cp-kafka")["volumes"], "shared-scripts")["configMap"]["optional"], true);
    let running = Running::new(alone.workload("cp-kafka"));
    let empty = json!({ "kind": "ConfigMap", "metadata": { "name": "cp-shared-scripts" }, "data": {} });
    running.mount(&Objects([alone.0.clone(), vec![empty]].concat()));
    assert!(running.run("config/start.sh").unwrap().starts_with("kafka-server-start"));
}

#[test]
fn copies_stay_where_a_loader_might_not_be_enough() {
    let patch = |map: &str, file: &str| json!({ "patches": [{ "target": { "name": map }, "merge": { "data": { file: "own" } } }] });
    let sidecar = json!({ "image": "a:1", "volumeMounts": [{ "name": "config", "mountPath": "/c" }] });
    for values in [
        patch("cp-kafka-live", "ready.sh"),
        patch("cp-kafka-config", "node.sh"),
        json!({ "kafka": { "rollout": { "partition": 2 } } }),
        json!({ "kafka": { "rollout": { "strategy": "OnDelete" } } }),
        json!({ "kafka": { "sidecars": { "own": sidecar } } }),
        json!({ "kafka": { "env": { "BASH_ENV": "/etc/cpgen/config/functions.sh" } } }),
    ] {
        assert_eq!(copies(&Objects::of(&values)), ["cp-shared-scripts", "cp-kafka-config"], "{values}");
    }
    let [canary, all] =
        [2, 0].map(|partition| Objects::of(&json!({ "kafka": { "rollout": { "partition": partition } } })));
    assert_eq!(canary.workload("cp-kafka")["spec"]["template"], all.workload("cp-kafka")["spec"]["template"]);
    assert!(refused(&patch("cp-shared-scripts", "node.sh")).contains("replace `part/node.sh`"));
}

#[test]
fn the_job_of_a_stage_needs_only_its_own_folder() {
    let objects = Objects::of(&json!({ "kraft": { "metadataVersion": "newest" } }));
    assert_eq!(copies(&objects), ["cp-shared-scripts", "cp-kraft-metadata-version-config"]);
    assert!(!objects.of_kind("Job").next().unwrap().to_string().contains("shared-scripts"));
}

#[test]
fn probes_and_hooks_call_no_shared_function_that_the_loader_lacks() {
    let (functions, loader) = (built_in("part/functions.sh"), built_in("loader/node.sh"));
    let names = Regex::new(r"(?m)^(\w+)\(\) \{").unwrap();
    let names = names.captures_iter(&functions).map(|found| found[1].to_owned());
    let lacking: Vec<String> = names.filter(|name| !loader.contains(&format!("\n{name}() {{"))).collect();
    let uses = Regex::new(&format!(r"\b({})\b|\$\{{?(config|live|ordinal|id)\b", lacking.join("|"))).unwrap();
    assert!(uses.is_match(&built_in("kafka/start.sh")));
    for objects in ["default", "zookeeper"].map(Objects::of_profile) {
        let live =
            objects.of_kind("ConfigMap").filter(|map| map["metadata"]["name"].as_str().unwrap().ends_with("-live"));
        for (name, text) in live.flat_map(|map| map["data"].as_object().unwrap()).filter(|file| file.0.ends_with(".sh"))
        {
            let mut code = text.as_str().unwrap().lines().map(|line| line.split("# ").next().unwrap());
            assert_eq!(code.find(|line| uses.is_match(line)), None, "{name}");
        }
    }
}

/// A pod of a rendered workload, with servers that print how they were started.
pub struct Running<'a> {
    pub pod: Pod,
    template: &'a Value,
    /// The port of all its peers, which answer like a ZooKeeper server in a quorum.
    port: String,
}

impl<'a> Running<'a> {
    pub fn new(workload: &'a Value) -> Running<'a> {
        let pod = Pod(Folder::with(&[("tmp/empty", "")]));
        for server in
            "kafka-server-start zookeeper-server-start connect-distributed schema-registry-start kafka-rest-start \
                       ksql-server-start control-center-start"
                .split(' ')
        {
            pod.program(server, r#"echo "started ${0##*/} $KAFKA_HEAP_OPTS" && cat "$1""#);
        }
        pod.program("kafka-storage", "");
        pod.0.write("share/cp-base-new/jolokia-jvm-1.jar", "");
        pod.0.write("share/cp-base-new/jmx_prometheus_javaagent-1.jar", "");
        pod.0.write("var/kafka/metadata/logs/meta.properties", "");
        let peers = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = peers.local_addr().unwrap().port().to_string();
        thread::spawn(move || {
            for mut stream in peers.incoming().map_while(Result::ok) {
                let mut lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let request = lines.next().unwrap_or_default();
                if request.starts_with("GET") {
                    lines.take_while(|line| !line.is_empty()).for_each(drop);
                }
                let _ =
                    write!(stream, "Mode: leader \"value\":{}", if request.contains("BrokerState") { 3 } else { 0 });
            }
        });
        Running { pod, template: &workload["spec"]["template"], port }
    }

    /// Returns a text with the pod's paths below its folder, and with its ports.
    fn moved(&self, text: &str) -> String {
        let paths =
            [("/etc/cpgen", "\0/etc"), ("/tmp/", "\0/tmp/"), ("/var/lib/", "\0/var/"), ("/usr/share/java", "\0/share")];
        let text = text.replace("2181", &self.port).replace("kubernetes.default.svc", "127.0.0.1");
        let marked = paths.iter().fold(text, |text, (from, to)| text.replace(from, to));
        marked.replace('\0', &self.pod.0.0.display().to_string())
    }

    /// Updates the volumes that this pod has, as its kubelet does.
    pub fn mount(&self, objects: &Objects) {
        for volume in ["config", "live", "shared-scripts"] {
            let Some(map) = named(&self.template["spec"]["volumes"], volume)["configMap"]["name"].as_str() else {
                continue;
            };
            let _ = fs::remove_dir_all(self.pod.0.0.join("etc").join(volume));
            for (name, text) in objects.get("ConfigMap", map)["data"].as_object().unwrap() {
                let text = match name.as_str() {
                    "brokers" | "controllers" | "members" | "quorum" | "zookeeper" => {
                        format!("127.0.0.1:{}\n", self.port).repeat(3)
                    }
                    // No queries run here.
                    "started" => format!("0 {}\n", self.port),
                    _ => self.moved(text.as_str().unwrap()),
                };
                self.pod.0.write(&format!("etc/{volume}/{name}"), text);
            }
        }
    }

    /// Runs a script below `/etc/cpgen`. Returns its output from the server's start on, or its errors.
    pub fn run(&self, script: &str) -> Result<String, String> {
        let mut bash = self.pod.bash(&[&self.moved(&format!("/etc/cpgen/{script}"))], &[]);
        for variable in self.template["spec"]["containers"][0]["env"].as_array().unwrap() {
            let name = variable["name"].as_str().unwrap();
            let value = match name {
                "CPGEN_CONFIG_CHECKSUM" => {
                    self.template["metadata"]["annotations"]["cpgen.dev/config-checksum"].as_str()
                }
                _ if name.ends_with("_PORT") => Some(self.port.as_str()),
                _ => variable["value"].as_str(),
            };
            bash.envs(value.map(|value| (name, self.moved(value))));
        }
        let output = bash.output().unwrap();
        let [text, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        match text.split_once("started ") {
            Some((_, server)) => Ok(server.replace("/tmp/config", "/etc/config")),
            None if output.status.success() && errors.is_empty() => Ok(text),
            None => Err(errors + &text),
        }
    }
}

/// Returns what a release has rendered, and what its values render today.
fn upgrade(release: &str, platform: &str) -> [Objects; 2] {
    let values = format!("tests/releases/{release}/values/{platform}.yaml");
    [Objects(recorded::objects(release, platform)), Objects::by(&["render", "-f", &values, "-o", "json"], "")]
}

#[test]
fn pods_of_each_release_keep_their_probes_and_hooks_and_restart() {
    let scripts = Regex::new(r"live/[\w-]+\.sh").unwrap();
    for (release, platform) in
        crate::releases::sampled_releases().flat_map(|name| [(name, "kraft"), (name, "zookeeper")])
    {
        let [old, new] = upgrade(release, platform);
        for map in old.of_kind("ConfigMap") {
            let name = map["metadata"]["name"].as_str().unwrap();
            for (key, _) in map["data"].as_object().into_iter().flatten().filter(|file| file.0.ends_with(".sh")) {
                assert_ne!(new.file(name, key), "", "{release}: {key} has left {name}");
            }
        }
        for workload in old.workloads() {
            let container = &workload["spec"]["template"]["spec"]["containers"][0];
            let component = container["name"].as_str().unwrap();
            if component == "provisioning" {
                continue;
            }
            let (title, running) = (format!("{release}, {platform}, {component}"), Running::new(workload));
            running.mount(&old);
            let first = running.run("config/start.sh").expect(&title);
            running.mount(&new);
            for script in scripts.find_iter(&container.to_string()) {
                assert_eq!(running.run(script.as_str()), Ok(String::new()), "{title}: {}", script.as_str());
            }
            let again = running.run("config/start.sh");
            if running.pod.0.has("tmp/config") || ["kafka", "kraft", "zookeeper"].contains(&component) {
                assert_eq!(again, Ok(first), "{title}");
            } else {
                assert!(again.unwrap_err().contains("of an earlier cpgen"), "{title}");
            }
        }
    }
}

#[test]
fn a_new_pod_restarts_from_its_own_copy_after_a_change_or_a_revert() {
    let [old, new] = upgrade("9df425b4", "kraft");
    let running = Running::new(new.workload("orders-kafka"));
    running.mount(&new);
    let first = running.run("config/start.sh").unwrap();
    assert!(first.contains("\nnode.id=2\n"), "{first}");
    running.pod.0.write("etc/config/checksum", "another");
    running.pod.0.write("etc/config/server.properties", "a=bad\n");
    let functions = running.pod.0.read("etc/shared-scripts/functions.sh");
    running.pod.0.write("etc/shared-scripts/functions.sh", functions + "attach() { exit 1; }\n");
    assert_eq!(running.run("config/start.sh").as_ref(), Ok(&first));

    running.mount(&Objects([old.0, vec![new.get("ConfigMap", "orders-shared-scripts").clone()]].concat()));
    assert_eq!(running.run("config/start.sh"), Ok(first));
    assert_eq!(running.run("live/ready.sh"), Ok(String::new()));
}
