//! Rendered pods as processes of this machine: they run their own start scripts, with the Secrets of `cpgen secrets`.

use std::env;
use std::fs::{self, File, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use base64::Engine;
use serde_json::Value;

use super::platform::PATIENCE;
use crate::loopback::own_address;
use crate::real::build::{Line, libraries, main_class};
use crate::support::binary::Folder;
use crate::support::platform::{Objects, named};

/// Returns the options of each JVM of a site.
pub fn java_options() -> String {
    format!("-Xmx512m {}", crate::java::OPTIONS)
}

/// A loopback address to which the names of a platform lead, and a folder with its files.
pub struct Site {
    pub address: String,
    pub folder: Folder,
}

impl Site {
    pub fn with_names(names: &[&str]) -> Site {
        let site = Site { address: own_address(), folder: Folder::new() };
        let machine = fs::read_to_string("/etc/hosts").expect("the machine has hosts");
        site.folder.write("hosts", format!("{machine}\n{} {}\n", site.address, names.join(" ")));
        site
    }

    pub fn path(&self, name: &str) -> String {
        self.folder.0.join(name).display().to_string()
    }

    /// Runs a command of cpgen that must succeed, and returns what it prints.
    pub fn cpgen(&self, args: &[&str]) -> String {
        let run = self.folder.run(args);
        assert_eq!(run.code, 0, "{args:?}\n{}", run.stderr);
        run.stdout
    }

    /// Renders the values, and writes each key of the Secrets that cpgen makes for them to `mounted/SECRET/KEY`.
    pub fn render(&self, values: &Value) -> Objects {
        self.folder.write("values.yaml", values.to_string());
        self.cpgen(&["secrets"]);
        for file in self.folder.files().iter().filter(|file| file.starts_with("secrets/") && file.ends_with(".yaml")) {
            let secret: Value = serde_yaml::from_str(&self.folder.read(file)).expect("YAML");
            for (key, content) in secret["stringData"].as_object().expect("keys") {
                self.folder.write(&format!("mounted/{}/{key}", text(&secret["metadata"]["name"])), text(content));
            }
        }
        Objects::by(&["render", "-f", &self.path("values.yaml"), "-o", "json"], "")
    }

    /// Returns a command that resolves the names of the platform. All that it starts ends with it.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "--pid", "--fork", "--kill-child", "sh", "-c"]);
        command.args(["mount --bind \"$0\" /etc/hosts && exec \"$@\"", &self.path("hosts"), program]);
        command.current_dir(&self.folder.0).env_clear().env("PATH", search_path());
        command
    }

    pub fn start(&self, name: &str, command: &mut Command) -> Process {
        let log = self.path(&format!("{name}.log"));
        let file = File::create(&log).expect("the log is created");
        command.stdin(Stdio::null()).stderr(file.try_clone().expect("a file")).stdout(file);
        Process { child: command.spawn().expect("unshare runs"), log }
    }

    /// Starts the first pod of a workload with the image of Kafka.
    pub fn start_pod(&self, objects: &Objects, name: &str) -> Process {
        let pod = objects.pod(name);
        let container = &pod["containers"][0];
        for mount in list(&container["volumeMounts"]) {
            let folder = format!("{name}{}", text(&mount["mountPath"]));
            fs::create_dir_all(self.path(&folder)).expect("the folder is made");
            let volume = named(&pod["volumes"], text(&mount["name"]));
            for source in list(&volume["projected"]["sources"]).iter().chain([volume]) {
                for (file, content) in self.files(objects, name, source) {
                    self.folder.write(&format!("{folder}/{file}"), content);
                }
            }
        }
        self.write_commands(name);
        let mut words = list(&container["command"]).iter().map(|word| self.moved(name, text(word)));
        let mut command = self.command(&words.next().expect("a command"));
        command.args(words).env("HOSTNAME", format!("{name}-0"));
        command.env("PATH", format!("{}/bin:{}", self.path(name), search_path()));
        for variable in list(&container["env"]).iter().filter(|variable| variable["value"].is_string()) {
            command.env(text(&variable["name"]), self.moved(name, text(&variable["value"])));
        }
        // These agents would listen on all addresses.
        self.start(name, command.env_remove("CPGEN_EXPORTER_PORT").env_remove("CPGEN_JOLOKIA_PORT"))
    }

    /// Returns the files that the source of a volume gives to a pod.
    fn files(&self, objects: &Objects, pod: &str, source: &Value) -> Vec<(String, Vec<u8>)> {
        let mut files = Vec::new();
        for item in list(&source["secret"]["items"]) {
            let key = format!("mounted/{}/{}", text(&source["secret"]["name"]), text(&item["key"]));
            files.push((text(&item["path"]).to_owned(), self.folder.read(&key).into_bytes()));
        }
        let Some(name) = source["configMap"]["name"].as_str() else { return files };
        let entries = |field: &str| objects.get("ConfigMap", name)[field].as_object().into_iter().flatten();
        for (file, content) in entries("data") {
            // Listeners take only the address of this site.
            let content = self.moved(pod, text(content)).replace("://:", &format!("://{}:", self.address));
            files.push((file.clone(), content.into_bytes()));
        }
        for (file, content) in entries("binaryData") {
            let bytes = base64::engine::general_purpose::STANDARD.decode(text(content)).expect("base64");
            files.push((file.clone(), bytes));
        }
        files
    }

    /// Returns a text with the paths of a pod below its folder, whose own path may contain `/tmp/`.
    fn moved(&self, pod: &str, original: &str) -> String {
        let marked =
            original.replace("/etc/cpgen", "\0/etc/cpgen").replace("/tmp/", "\0/tmp/").replace("/var/", "\0/var/");
        marked.replace('\0', &self.path(pod))
    }

    /// Writes the commands of the image that start scripts run.
    fn write_commands(&self, pod: &str) {
        let jars = libraries(Line::V8).expect("the jars are there");
        let secrets = self.moved(pod, "-Dcpgen.secrets=/etc/cpgen/secrets");
        let options = java_options();
        let java = format!("java {options} $KAFKA_LOG4J_OPTS $KAFKA_OPTS {secrets} -cp \"$CLASSPATH:{jars}\"");
        let class = |name: &'static str| (name, main_class(Line::V8, name).expect("the command is there"));
        for (name, main) in [class("kafka-storage"), class("kafka-server-start"), ("kafka-run-class", "")] {
            let file = format!("{pod}/bin/{name}");
            self.folder.write(&file, format!("#!/bin/sh\nexec {java} {main} \"$@\"\n"));
            fs::set_permissions(self.path(&file), Permissions::from_mode(0o755)).expect("it becomes a program");
        }
    }
}

fn search_path() -> String {
    env::var("PATH").expect("PATH is set")
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

/// It is killed when it is dropped.
pub struct Process {
    child: Child,
    log: String,
}

impl Process {
    /// Waits for a text in the log. Fails at once if the process ends without it.
    pub fn says(&mut self, wanted: &str) {
        // Keycloak takes minutes on a busy machine.
        let end = Instant::now() + PATIENCE * 2;
        loop {
            let status = self.child.try_wait().expect("it has started");
            let log = fs::read(&self.log).expect("the log is read");
            let log = String::from_utf8_lossy(&log);
            if log.contains(wanted) {
                return;
            }
            assert!(status.is_none() && Instant::now() < end, "{log}\n{} lacks {wanted:?}; {status:?}", self.log);
            sleep(Duration::from_millis(500));
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}
