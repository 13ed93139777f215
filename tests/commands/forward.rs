//! `cpgen forward`, with rendered pods and a kubectl whose tunnels end at sockets of the test.

use std::fs;
use std::io::{BufRead, BufReader, Lines, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::symlink;
use std::process::{Child, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

use crate::support::binary::{Folder, finish};
use crate::support::platform::{Objects, cpgen};
use crate::support::ports;

/// kubectl is bash, so each of its commands is a script. The file `pod/NAME:PORT` has the socket of that port.
const KUBECTL: &[(&str, &str)] = &[
    ("config", "echo test"),
    ("get", "if [ $1 = --raw ]; then while echo; do sleep 0.2; done; else cat pods.json; fi"),
    (
        "port-forward",
        "port=$(cat $1$2) || exit 1; echo $$ > tunnel.pid; echo \"Forwarding from 127.0.0.1:$port -> 1\"; exec sleep 600",
    ),
];

fn socket() -> (TcpListener, u16) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    (listener, port)
}

struct Site {
    folder: Folder,
    objects: Objects,
}

impl Site {
    /// The pod `cp-kafka-more-1` gets this local port.
    fn new(local_port: u16) -> Site {
        let folder = Folder::with(KUBECTL);
        symlink("/bin/bash", folder.0.join("kubectl")).unwrap();
        let laptop = json!({ "port": 9095, "expose": { "portForward": { "first": local_port - 11 } } });
        let kafka = json!({ "listeners": { "laptop": laptop }, "pools": { "more": { "replicas": 2, "nodeIds": { "first": 10 } } } });
        Site { folder, objects: Objects::of(&json!({ "name": "cp", "kafka": kafka })) }
    }

    /// Returns a running pod, whose port answers a byte with the pod's uid.
    fn pod(&self, name: &str, port: u16, uid: &'static str) -> Value {
        let (listener, own_port) = socket();
        std::thread::spawn(move || {
            for mut client in listener.incoming().flatten() {
                client.read_exact(&mut [0]).and_then(|()| client.write_all(uid.as_bytes())).unwrap();
            }
        });
        self.folder.write(&format!("pod/{name}:{port}"), own_port.to_string());
        let mut pod = self.objects.workload(name.rsplit_once('-').unwrap().0)["spec"]["template"].clone();
        pod["metadata"]["name"] = name.into();
        pod["metadata"]["uid"] = uid.into();
        pod["status"] = json!({ "containerStatuses": [{ "name": pod["spec"]["containers"][0]["name"], "state": { "running": {} } }] });
        pod
    }

    fn runs(&self, pods: &[Value]) {
        self.folder.write("next.json", json!({ "kind": "List", "items": pods }).to_string());
        fs::rename(self.folder.0.join("next.json"), self.folder.0.join("pods.json")).unwrap();
    }

    fn command(&self) -> Command {
        let mut command = self.folder.command(&["forward", "cp", "-n", "streaming"]);
        command.env("PATH", format!("{}:/usr/bin:/bin", self.folder.0.display()));
        command
    }

    fn start(&self) -> Forwarding {
        self.start_with(&[])
    }

    fn start_with(&self, flags: &[&str]) -> Forwarding {
        let mut child = self.command().args(flags).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        Forwarding { lines: BufReader::new(child.stdout.take().unwrap()).lines(), child }
    }
}

struct Forwarding {
    child: Child,
    lines: Lines<BufReader<ChildStdout>>,
}

impl Forwarding {
    /// Returns the next port that it prints, which must have this title.
    fn port(&mut self, title: &str) -> u16 {
        let line = self.lines.next().expect("cpgen runs").unwrap();
        line.strip_prefix("localhost:").and_then(|rest| rest.strip_suffix(title)).expect(&line).trim().parse().unwrap()
    }
}

impl Drop for Forwarding {
    fn drop(&mut self) {
        signal("-TERM", &self.child.id().to_string());
        assert!(self.child.wait().unwrap().success() || std::thread::panicking());
    }
}

fn signal(name: &str, process: &str) -> bool {
    Command::new("bash").args(["-c", &format!("kill {name} {process}")]).output().unwrap().status.success()
}

fn ask(port: u16) -> String {
    answer(TcpStream::connect(("127.0.0.1", port)).unwrap())
}

fn answer(mut stream: TcpStream) -> String {
    let mut answer = String::new();
    stream.write_all(b"?").and_then(|()| stream.read_to_string(&mut answer)).ok();
    answer
}

#[test]
fn it_follows_the_pods_and_keeps_its_ports() {
    let port = ports::reserve();
    let site = Site::new(port);
    site.runs(&[site.pod("cp-kafka-more-1", 9095, "first")]);
    let mut forwarding = site.start();
    assert_eq!(forwarding.port("cp-kafka-more-1, listener laptop"), port);
    assert_eq!(ask(port), "first");

    // Each new server shows that cpgen has seen the list.
    site.runs(&[site.pod("cp-connect-a", 8083, "worker")]);
    assert_eq!(ask(forwarding.port("connect")), "worker");
    assert_eq!(ask(port), "");
    site.runs(&[site.pod("cp-kafka-more-1", 9095, "second"), site.pod("cp-rest-proxy-a", 8082, "proxy")]);
    forwarding.port("rest-proxy");
    assert_eq!(ask(port), "second");

    let second_run = finish(site.command(), b"");
    assert!(second_run.code == 3 && second_run.stdout.is_empty() && second_run.stderr.contains("portForward.first"));

    site.pod("cp-kafka-more-1", 9095, "through a new tunnel");
    assert!(signal("-KILL", &site.folder.read("tunnel.pid")));
    assert!((0..10_000).any(|_| ask(port) == "through a new tunnel"));
    drop(forwarding);
    assert!(!signal("-0", &site.folder.read("tunnel.pid")), "kubectl outlives cpgen");
}

#[test]
fn it_says_what_is_missing() {
    let site = Site::new(19090);
    site.runs(&[]);
    let run = finish(site.command(), b"");
    assert!(run.code == 3 && run.stderr.contains("expose: { portForward: {} }"), "{}", run.stderr);

    site.runs(&[site.pod("cp-schema-registry-a", 8081, "registry")]);
    site.folder.write("port-forward", "echo 'error: pods is forbidden' >&2; exit 1");
    let (mut first, mut second) = (site.start(), site.start());
    let port = first.port("schema-registry");
    assert_ne!(second.port("schema-registry"), port);
    assert_eq!([ask(port), ask(port)], ["", ""]);
    let stderr = first.child.stderr.take().unwrap();
    drop(first);
    let messages = std::io::read_to_string(stderr).unwrap();
    assert!(messages.contains("only HTTP servers") && messages.matches("is forbidden").count() == 1, "{messages}");
}

#[test]
fn the_listener_keeps_its_authentication_also_on_the_way_to_strict_mode() {
    let open = "kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }\nkafka: { listeners: { laptop: { expose: { portForward: {} } } } }\n";
    let strict = format!("{open}security: {{ mode: strict }}\n");
    for values in [open, &strict] {
        assert_eq!(cpgen(&["render", "-f", "-"], values).messages, "");
    }
    let folder = Folder::with(&[("old.yaml", open), ("values.yaml", &strict)]);
    let endpoints = folder.run(&["show", "endpoints"]).stdout;
    assert!(
        endpoints.lines().any(|line| line.contains("SASL_SSL") && line.ends_with("localhost:19092")),
        "{endpoints}"
    );
    folder.run(&["secrets"]);
    assert!(folder.read("secrets/cp-kafka-tls.yaml").contains(" localhost"));
    let run = folder.run(&["plan", "change", "old.yaml", "values.yaml"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
}

#[test]
fn it_listens_on_another_address_only_if_it_is_asked_to() {
    let site = Site::new(19090);
    site.runs(&[site.pod("cp-connect-a", 8083, "worker")]);
    for (flags, is_open) in [(&[][..], false), (&["--address", "127.0.0.2,127.0.0.1"], true)] {
        let mut forwarding = site.start_with(flags);
        let port = forwarding.port("connect");
        assert_eq!(ask(port), "worker");
        let further = TcpStream::connect(("127.0.0.2", port)).map(|stream| answer(stream) == "worker");
        assert_eq!(further.ok(), is_open.then_some(true));
    }
}

#[test]
fn brokers_advertise_the_host_of_a_container_and_certificates_hold_it() {
    let values = "security: { mode: strict }\nkafka: { listeners: { docker: { expose: { portForward: { host: host.docker.internal } } } } }";
    let folder = Folder::with(&[("values.yaml", values)]);
    let run = folder.run(&["render"]);
    assert!(run.stdout.contains("DOCKER://host.docker.internal:") && run.stdout.contains("DOCKER://127.0.0.1:9094"));
    assert!(!run.stderr.contains("warning"), "{}", run.stderr);
    folder.run(&["secrets"]);
    for server in ["kafka", "connect"] {
        assert!(folder.read(&format!("secrets/cp-{server}-tls.yaml")).contains(" host.docker.internal"), "{server}");
    }
}
