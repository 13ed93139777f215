//! Checks the properties files as servers get them. The rendered start scripts complete the files, and the recorder
//! checks them like the servers.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use rayon::prelude::*;
use serde_json::{Value, json};

use crate::go;
use crate::support::binary::project;
use crate::support::platform::{Objects, named, profiles};
use crate::support::sweep;
use crate::workload::case::Case;
use crate::workload::{kafka, own, security, shared};

trials![
    servers_take_what_profiles_give_them,
    servers_open_their_trust_stores;
    long: servers_take_what_every_setting_gives_them,
];

fn servers_open_their_trust_stores() {
    let https = json!({ "tls": { "secret": "http", "password": { "secret": "store", "key": "password" } } });
    let kafka = json!({ "listeners": { "internal": { "tls": { "secret": "kafka" } } } });
    let values = json!({ "kafka": kafka, "schemaRegistry": https, "restProxy": https, "ksql": https });
    assert_eq!(complaints(&pods(&Objects::of(&values))), [""; 0]);
}

fn servers_take_what_profiles_give_them() {
    let profiles: Vec<String> = profiles().iter().map(|name| format!("values/{name}.yaml")).collect();
    let mut platforms: Vec<Vec<&str>> = profiles.iter().map(|file| vec!["-f", file]).collect();
    platforms.push(vec!["-f", "proof/real/profiles/kraft.yaml", "-f", "proof/real/secured.yaml"]);
    let layouts = [("7.9.2", "zookeeper", "static"), ("7.9.2", "kraft", "static"), ("8.3.0", "kraft", "dynamic")];
    let cases = platforms.iter().rev().flat_map(|files| layouts.map(|layout| (files, layout)));
    let mut wrong = Vec::new();
    // The stride is no multiple of three, so that the sample has each layout.
    for (files, (version, metadata, quorum)) in sweep::sample(cases, 5, 5) {
        let settings = format!("platform.version={version},platform.metadata={metadata},kraft.quorum={quorum}");
        let args = [&["render", "-o", "json", "--set", &settings], &files[..]].concat();
        let pods = pods(&Objects::by(&args, ""));
        assert!(!pods.is_empty(), "{files:?} {version}");
        wrong.extend(complaints(&pods).into_iter().map(|said| format!("{files:?} {version} {metadata}: {said}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn servers_take_what_every_setting_gives_them() {
    let cases = [shared::cases(), own::cases(), kafka::cases(), security::cases()];
    let cases: Vec<Case> = cases.into_iter().flatten().collect();
    let of_case = |case: &Case| {
        let mut own = BTreeSet::new();
        case.mistakes(&mut |platform| own.extend(pods(platform)));
        own
    };
    let pods: BTreeSet<Pod> = cases.par_iter().flat_map_iter(of_case).collect();
    // Cases use invented property names, which no server knows.
    let values: String = cases.iter().map(|case| format!("{} {} {}", case.set, case.with, case.top)).collect();
    let is_invented = |complaint: &String| {
        let name = complaint.split_once("unknown property ").and_then(|(_, rest)| rest.split(';').next());
        name.is_some_and(|name| values.contains(&format!("\"{name}\":")))
    };
    let wrong: Vec<String> = complaints(&pods).into_iter().filter(|complaint| !is_invented(complaint)).collect();
    assert!(wrong.is_empty(), "{} mistakes:\n{}", wrong.len(), wrong.join("\n"));
}

/// The parts of a pod that determine its properties: the files below `/etc/cpgen`, and its environment.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Pod {
    line: &'static str,
    files: BTreeMap<String, String>,
    env: BTreeMap<String, String>,
}

/// Returns the pods of all servers with known properties, which are all except ZooKeeper. A workload has several
/// different pods if there are files for single IDs.
fn pods(objects: &Objects) -> BTreeSet<Pod> {
    // The provisioning watcher is no server.
    let known =
        |workload: &&Value| !["zookeeper", "provisioning"].iter().any(|name| container(workload)["name"] == *name);
    objects.workloads().filter(known).flat_map(|workload| pods_of(objects, workload)).collect()
}

fn container(workload: &Value) -> &Value {
    &workload["spec"]["template"]["spec"]["containers"][0]
}

fn pods_of(objects: &Objects, workload: &Value) -> Vec<Pod> {
    let name = workload["metadata"]["name"].as_str().expect("a workload has a name");
    let version = workload["metadata"]["labels"]["app.kubernetes.io/version"].as_str().expect("a version");
    let line = if version.starts_with("7.") { "7.9" } else { "8.3" };
    let volumes = &workload["spec"]["template"]["spec"]["volumes"];
    let mut files = BTreeMap::new();
    for entry in named(volumes, "secrets")["projected"]["sources"].as_array().into_iter().flatten() {
        let path = entry["secret"]["items"][0]["path"].as_str().expect("a path");
        files.insert(format!("secrets/{path}"), "secret".to_string());
    }
    for volume in ["config", "shared-scripts"] {
        let config_map =
            objects.get("ConfigMap", named(volumes, volume)["configMap"]["name"].as_str().expect("a name"));
        for (file, text) in config_map["data"].as_object().into_iter().flatten() {
            if !file.starts_with("log4j") {
                files.insert(format!("{volume}/{file}"), text.as_str().expect("text").to_string());
            }
        }
    }
    let own = container(workload)["env"].as_array().into_iter().flatten().filter_map(|entry| {
        let name = entry["name"].as_str()?;
        let value = entry["value"].as_str().unwrap_or("10.0.0.9");
        // Do not wait for brokers, and attach no agents to Java.
        let value = if name.starts_with("CPGEN_WAIT_") { "0" } else { value };
        let is_read = !name.ends_with("_PORT") && files.values().any(|file| file.contains(name));
        is_read.then(|| (name.to_string(), value.to_string()))
    });
    let env: BTreeMap<String, String> = own.collect();
    let first: u64 = env.get("CPGEN_FIRST_ID").map_or(0, |id| id.parse().expect("a number"));
    // An autoscaler chooses the number of pods if the manifest has none.
    let replicas = workload["spec"]["replicas"].as_u64().unwrap_or(1);
    let differs = |ordinal: &u64| {
        let end = format!("-{}.properties", first + ordinal);
        *ordinal == 0 || files.keys().any(|file| file.ends_with(&end))
    };
    (0..replicas)
        .filter(differs)
        .map(|ordinal| {
            let mut env = env.clone();
            env.insert("HOSTNAME".into(), format!("{name}-{ordinal}"));
            Pod { line, files: files.clone(), env }
        })
        .collect()
}

impl Pod {
    /// Runs the start script in `folder` without its last command, which starts the server. Returns that command and
    /// the path of its properties file.
    fn start(&self, folder: &Path) -> (String, PathBuf) {
        // These pods run the real program that makes key stores, so their Secrets need a real pair.
        let pair = self.env.contains_key("CPGEN_KEY_STORES").then(|| {
            fs::create_dir_all(folder.join("etc/tls-agent")).expect("the folder is made");
            let jar = project("templates/security/cpgen.jar");
            fs::copy(jar, folder.join("etc/tls-agent/cpgen.jar")).expect("the jar is copied");
            let made = rcgen::generate_simple_self_signed(["localhost".to_owned()]).expect("a pair");
            (made.cert.pem(), made.signing_key.serialize_pem())
        });
        for (name, text) in &self.files {
            let text = match &pair {
                Some((certificate, _)) if name.contains(".crt/") => certificate,
                Some((_, key)) if name.contains("/tls.key/") => key,
                _ => text,
            };
            let file = folder.join("etc").join(name);
            fs::create_dir_all(file.parent().expect("a folder")).expect("the folder is made");
            let text = if name.ends_with(".sh") { &moved(text, folder) } else { text };
            let content = if name.contains("/truststore.jks/") { TRUSTSTORE } else { text.as_bytes() };
            fs::write(file, content).expect("the file is written");
        }
        let live = ["brokers", "controllers", "quorum", "zookeeper"].map(|name| format!("etc/live/{name}"));
        for name in live.iter().map(String::as_str).chain(["tmp/pid"]) {
            fs::create_dir_all(folder.join(name).parent().expect("a folder")).expect("the folder is made");
            fs::write(folder.join(name), "").expect("the file is written");
        }
        let script = moved(&self.files["config/start.sh"], folder);
        let (begin, last) = script.trim_end().rsplit_once('\n').expect("a script has lines");
        let mut words = last.split(' ');
        assert_eq!(words.next(), Some("exec"), "{last}");
        let (command, file) = (words.next().expect("a command"), words.next().expect("a file"));
        let script = format!("kafka-storage() {{ :; }}\n{begin}\nprintf '\\n%s' {file}");
        let mut bash = Command::new("bash");
        bash.args(["-c", &script]).current_dir(folder).env_clear().env("PATH", "/usr/bin:/bin").envs(&self.env);
        let output = bash.output().expect("bash runs");
        assert!(output.status.success(), "{}: {}", self.env["HOSTNAME"], String::from_utf8_lossy(&output.stderr));
        let printed = String::from_utf8_lossy(&output.stdout);
        (command.into(), folder.join(printed.lines().last().expect("the path of the file")))
    }
}

/// A JKS file without entries. Its password is `secret`, like the value of all other keys.
const TRUSTSTORE: &[u8] = b"\xfe\xed\xfe\xed\0\0\0\x02\0\0\0\0\
    \x80\xcf\x05\xe7\x75\x4e\x9c\x65\xa3\x17\x4c\x14\xee\x39\x84\x15\x6a\x70\xf8\x5c";

/// Returns the script with the pod's paths below `folder`, whose own path may contain `/tmp/`.
fn moved(script: &str, folder: &Path) -> String {
    let marked = script.replace("/etc/cpgen", "\0/etc").replace("/tmp/", "\0/tmp/").replace("/var/lib/", "\0/var/");
    marked.replace('\0', &folder.display().to_string())
}

/// Returns for each pod the errors of its server and the unknown properties.
fn complaints(pods: &BTreeSet<Pod>) -> Vec<String> {
    static RUN: AtomicUsize = AtomicUsize::new(0);
    let run = RUN.fetch_add(1, Ordering::Relaxed);
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("servers-{}-{run}", std::process::id()));
    let pods: Vec<&Pod> = pods.iter().collect();
    let start = |(number, pod): (usize, &&Pod)| {
        let (command, file) = pod.start(&root.join(number.to_string()));
        format!("{} {command} {}\n", pod.line, file.display())
    };
    let files: Vec<String> = pods.par_iter().enumerate().map(start).collect();
    let output = recorded(&files.concat());
    fs::remove_dir_all(&root).expect("the folder is removed");
    let records: Vec<Value> = serde_json::Deserializer::from_slice(&output.stdout)
        .into_iter()
        .collect::<Result<_, _>>()
        .expect("the recorder prints JSON");
    assert_eq!(records.len(), pods.len(), "{}", String::from_utf8_lossy(&output.stderr));
    let of_pod = |(pod, record): (&&Pod, &Value)| {
        let all = record["complaints"].as_array().into_iter().flatten().filter_map(Value::as_str);
        all.map(|complaint| format!("{} of {}: {complaint}", pod.env["HOSTNAME"], pod.line)).collect::<Vec<_>>()
    };
    pods.iter().zip(&records).flat_map(of_pod).collect()
}

/// Runs the recorder, which replaces these servers on real nodes, on properties files.
fn recorded(files: &str) -> Output {
    static PROGRAM: OnceLock<PathBuf> = OnceLock::new();
    let recorder = PROGRAM.get_or_init(|| go::program("recorder", "proof/real/go/recorder", "."));
    let mut child = Command::new(recorder)
        .arg("check")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the recorder starts");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    std::thread::scope(|scope| {
        scope.spawn(move || stdin.write_all(files.as_bytes()).expect("the recorder reads"));
        child.wait_with_output().expect("the recorder ends")
    })
}
