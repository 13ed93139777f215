//! What `cpgen diff` says about a change happens to a real Kafka that starts on the disk of the old one.

use std::collections::BTreeSet;
use std::fs;
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::loopback::own_address;
use crate::properties::jars;
use crate::support::binary::Folder;

trials![; long: changes_do_what_diff_says];

const ID: &str = "eojffXEiJXlsuG6QB6v77w";

/// How long a node may take until it serves clients.
const PATIENCE: Duration = Duration::from_secs(120);

/// On a busy machine, a node would give up before [`PATIENCE`] ends.
const TIMEOUTS: &str = "initial.broker.registration.timeout.ms=600000\nzookeeper.connection.timeout.ms=600000\n";

/// A node of Kafka: its release, its cluster id, and the properties that matter here.
#[derive(Clone, Copy, Debug)]
struct Node(&'static str, &'static str, &'static str);

/// A node that is broker and controller.
const KRAFT: &str = "node.id=1;controller.quorum.voters=1@localhost:9093;log.dirs=/data/logs";
const ZOOKEEPER: &str = "broker.id=1;zookeeper.connect=localhost:2181;log.dirs=/data/logs";

/// The state of a node and its topic after the change.
#[derive(Debug, PartialEq)]
enum Fate {
    /// It serves the topic.
    Serves,
    /// It serves, and the data of the topic is out of reach.
    Forgets,
    /// The process ends.
    Stops,
    /// The process waits for others, and no client can use it.
    Waits,
}

/// A new node that starts on the disk of an old one, and the rule that `cpgen diff` names. It may name others too, but none for
/// a harmless change.
type Change = (Node, &'static str, Fate);

/// The old nodes, and for each one the changes.
const CHANGES: &[(Node, &[Change])] = &[
    (
        Node("3.9.2", ID, KRAFT),
        &[
            (Node("4.3.1", ID, KRAFT), "", Fate::Serves),
            (Node("3.9.2", "MkU3OEVBNTcwNTJENDM2Qg", KRAFT), "cluster-id", Fate::Stops),
            (
                Node("3.9.2", ID, "node.id=2;controller.quorum.voters=2@localhost:9093;log.dirs=/data/logs"),
                "node-ids",
                Fate::Stops,
            ),
            (
                Node("3.9.2", ID, "node.id=1;controller.quorum.voters=1@localhost:9093;log.dirs=/data/other"),
                "log-dirs",
                Fate::Forgets,
            ),
            (
                Node(
                    "3.9.2",
                    ID,
                    "node.id=1;controller.quorum.voters=1@localhost:9093,2@localhost:9094;log.dirs=/data/logs",
                ),
                "metadata-quorum",
                Fate::Waits,
            ),
            (Node("3.9.2", ID, ZOOKEEPER), "metadata-store", Fate::Stops),
        ],
    ),
    (
        Node("4.3.1", ID, KRAFT),
        &[
            (Node("3.9.2", ID, KRAFT), "version-order", Fate::Stops),
            (
                Node("4.3.1", ID, "node.id=1;controller.quorum.bootstrap.servers=localhost:9093;log.dirs=/data/logs"),
                "metadata-quorum",
                Fate::Stops,
            ),
        ],
    ),
    (
        Node("3.2.3", ID, KRAFT),
        &[(Node("3.9.2", ID, KRAFT), "", Fate::Serves), (Node("4.3.1", ID, KRAFT), "version-order", Fate::Stops)],
    ),
    (
        // ZooKeeper chooses the cluster id.
        Node("3.9.2", "", ZOOKEEPER),
        &[
            (Node("3.9.2", "", KRAFT), "metadata-store", Fate::Forgets),
            (Node("3.9.2", ID, KRAFT), "metadata-store", Fate::Stops),
            (
                Node("3.9.2", "", "broker.id=1;zookeeper.connect=localhost:2181/kafka;log.dirs=/data/logs"),
                "metadata-store",
                Fate::Stops,
            ),
        ],
    ),
];

fn changes_do_what_diff_says() {
    let mut wrong = Vec::new();
    for (old, changes) in CHANGES {
        let disk = Folder::new();
        assert_eq!(boot(*old, &disk.0, PATIENCE), Fate::Serves, "{} {}", old.0, old.2);
        for (new, rule, fate) in *changes {
            let copy = Folder::new();
            let copied = Command::new("cp").arg("-r").arg(disk.0.join(".")).arg(&copy.0).status().expect("cp runs");
            assert!(copied.success());
            // A node that waits does so for ever.
            let patience = if *fate == Fate::Waits { PATIENCE / 6 } else { PATIENCE };
            let (said, happened) = (rules(*old, *new), boot(*new, &copy.0, patience));
            let is_named = if rule.is_empty() { said.is_empty() } else { said.contains(*rule) };
            if !is_named || happened != *fate {
                wrong.push(format!("{old:?} -> {new:?}: diff says {said:?}, and Kafka {happened:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Returns the rules that `cpgen diff` names for the change of a StatefulSet.
fn rules(old: Node, new: Node) -> BTreeSet<String> {
    let folder = Folder::with(&[("old.yaml", &manifests(old)), ("new.yaml", &manifests(new))]);
    let run = folder.run(&["diff", "old.yaml", "new.yaml", "-o", "json"]);
    let report: Value = serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr));
    let risks = report["risks"].as_array().expect("a list");
    risks.iter().map(|risk| risk["rule"].as_str().expect("a rule").to_owned()).collect()
}

fn manifests(Node(release, id, properties): Node) -> String {
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata: {{ name: kafka }}
data:
  server.properties: |
    {}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{ name: kafka }}
spec:
  serviceName: kafka
  selector: {{ matchLabels: {{ app: kafka }} }}
  template:
    metadata: {{ labels: {{ app: kafka }} }}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:{release}
        env: [{{ name: CLUSTER_ID, value: '{id}' }}]
        volumeMounts: [{{ name: data, mountPath: /data }}, {{ name: config, mountPath: /mnt/shared/config }}]
      volumes: [{{ name: config, configMap: {{ name: kafka }} }}]
  volumeClaimTemplates:
  - metadata: {{ name: data }}
    spec: {{ accessModes: [ReadWriteOnce], resources: {{ requests: {{ storage: 1Gi }} }} }}
",
        complete(properties).replace('\n', "\n    ")
    )
}

/// Adds the properties that are the same for all nodes.
fn complete(properties: &str) -> String {
    let roles = "process.roles=broker,controller\ncontroller.listener.names=CONTROLLER\n\
                 listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093\n\
                 listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT";
    let mode = if properties.contains("zookeeper") { "listeners=PLAINTEXT://localhost:9092" } else { roles };
    format!("{}\n{mode}", properties.replace(';', "\n"))
}

/// Starts a node in `folder`, which has the data of another one or none, and stops it again.
fn boot(node: Node, folder: &Path, patience: Duration) -> Fate {
    let Node(release, id, properties) = node;
    let is_first = !folder.join("data").exists();
    let address = own_address();
    let text = complete(properties).replace("localhost", &address);
    let text = text.replace("/data", &folder.join("data").display().to_string());
    let file = folder.join("server.properties");
    fs::write(&file, format!("{text}\n{TIMEOUTS}")).expect("the file is written");

    let zookeeper = properties.contains("zookeeper").then(|| {
        let settings = format!(
            "dataDir={}\nclientPortAddress={address}\nclientPort=2181\nadmin.enableServer=false\n",
            folder.join("zookeeper").display()
        );
        fs::write(folder.join("zookeeper.properties"), settings).expect("the file is written");
        let class = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
        Process::start(java("3.9.2", class).arg(folder.join("zookeeper.properties")))
    });
    if zookeeper.is_none() {
        let id = if id.is_empty() { id_on(folder) } else { id.to_owned() };
        let mut format = java(release, "kafka.tools.StorageTool");
        format.args(["format", "--ignore-formatted", "--cluster-id", &id, "--config"]).arg(&file);
        if !format.status().expect("java runs").success() {
            return Fate::Stops;
        }
    }
    let mut kafka = Process::start(java(release, "kafka.Kafka").arg(&file));
    let end = Instant::now() + patience;
    while TcpStream::connect((&*address, 9092)).is_err() {
        if kafka.0.try_wait().expect("the process is known").is_some() {
            return Fate::Stops;
        }
        if Instant::now() > end {
            return Fate::Waits;
        }
        sleep(Duration::from_millis(100));
    }
    if is_first {
        let mut create = java("3.2.3", "kafka.admin.TopicCommand");
        create.args(["--create", "--topic", "orders", "--bootstrap-server", &format!("{address}:9092")]);
        assert!(create.status().expect("java runs").success(), "the topic is created");
    }
    // A broker first puts the data of unknown topics aside.
    sleep(Duration::from_secs(2));
    kafka.stop();
    let folders = text_of(&file, "log.dirs=");
    if Path::new(&folders).join("orders-0").exists() { Fate::Serves } else { Fate::Forgets }
}

/// Returns the cluster id on a disk.
fn id_on(folder: &Path) -> String {
    text_of(&folder.join("data/logs/meta.properties"), "cluster.id=")
}

/// Returns what stands behind `start` in a line of a file.
fn text_of(file: &Path, start: &str) -> String {
    let text = fs::read_to_string(file).expect("the file is there");
    text.lines().find_map(|line| line.strip_prefix(start)).expect("the line is there").to_owned()
}

fn java(release: &str, class: &str) -> Command {
    let mut java = crate::java::command();
    java.args(["-Xmx256m", "-cp"]).arg(jars(release).join("*")).arg(class);
    java.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    java
}

/// A process that ends with the test.
struct Process(Child);

impl Process {
    fn start(command: &mut Command) -> Process {
        Process(command.spawn().expect("java runs"))
    }

    /// Asks the process to end, and waits for it.
    fn stop(&mut self) {
        let id = self.0.id().to_string();
        assert!(Command::new("kill").arg(id).status().expect("kill runs").success());
        self.0.wait().expect("the process ends");
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
