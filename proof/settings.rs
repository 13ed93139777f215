//! Without a watcher, `cpgen status` reads throttles and cordons from private formats: the metadata log, or ZooKeeper's protocol.
//! These trials run its scripts against every Kafka that cpgen supports with each.

use std::fs::File;
use std::process::{Child, Command};
use std::time::Duration;

use anyhow::ensure;

use crate::loopback::own_address;
use crate::properties::{RELEASES, jars};
use crate::real::cluster::process::{run, wait};
use crate::support::binary::Folder;

trials![; long: the_metadata_log_of_each_kafka_is_read, the_zookeeper_of_each_kafka_is_read];

const PATIENCE: Duration = Duration::from_secs(120);
const SCRIPTS: [&str; 3] = [
    include_str!("../src/observe/read/metadata.sh"),
    include_str!("../src/observe/read/znodes.sh"),
    include_str!("../src/observe/read/survey.sh"),
];

/// The processes of one release, on an address of their own.
struct Servers {
    release: &'static str,
    address: String,
    folder: Folder,
    processes: Vec<Child>,
}

impl Servers {
    fn new(release: &'static str) -> Servers {
        Servers { release, address: own_address(), folder: Folder::new(), processes: Vec::new() }
    }

    fn java(&self, class: &str) -> Command {
        self.java_of(self.release, class)
    }

    fn java_of(&self, release: &'static str, class: &str) -> Command {
        let mut java = crate::java::command();
        java.args(["-Xmx256m", "-cp"]).arg(jars(release).join("*"));
        java.arg(class).current_dir(&self.folder.0);
        java
    }

    fn start(&mut self, class: &str, file: &str) {
        let log = File::create(self.folder.0.join(format!("{class}.log"))).unwrap();
        self.processes.push(self.java(class).arg(file).stdout(log.try_clone().unwrap()).stderr(log).spawn().unwrap());
    }

    fn alter(&self, arguments: &str) {
        let common = format!("--bootstrap-server {}:9092 --alter --entity-type brokers {arguments}", self.address);
        // From 4.4 on, the tool is not among the jars of the server.
        let release = RELEASES.into_iter().rfind(|release| *release <= self.release && *release < "4.4").unwrap();
        wait(self.release, PATIENCE, || {
            run(self.java_of(release, "kafka.admin.ConfigCommand").args(common.split(' ')))
        })
        .unwrap();
    }

    /// Sets and removes properties with Kafka's own tool, and expects a task of the scripts to find those that are left.
    fn compare(&self, task: &str) {
        let (leader, follower) = ("leader.replication.throttled.rate", "follower.replication.throttled.rate");
        self.alter(&format!("--entity-name 1 --add-config {leader}=104857600,{follower}=5,log.cleaner.threads=2"));
        self.alter(&format!("--entity-name 1 --delete-config {follower}"));
        let file = self.folder.0.join("server.properties").display().to_string();
        let script = SCRIPTS.join("\n").replace("/tmp/server.properties", &file);
        let found = || {
            let output = run(Command::new("bash").args(["-c", &script, "-", task]))?;
            let lines = output.split('\0').nth(3).unwrap_or_default().lines();
            // A later line replaces an earlier one, and one without a value removes it.
            let mut settings = std::collections::BTreeMap::from_iter(lines.filter_map(|line| line.rsplit_once(' ')));
            settings.retain(|_, value| !value.is_empty());
            ensure!(settings == [(format!("1 {leader}").as_str(), "104857600")].into(), "{output:?}");
            Ok(())
        };
        wait(self.release, PATIENCE, found).unwrap();
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        for process in &mut self.processes {
            process.kill().and_then(|()| process.wait()).expect("the server ends");
        }
    }
}

fn the_metadata_log_of_each_kafka_is_read() {
    for release in RELEASES.into_iter().filter(|release| *release >= "3.9") {
        let mut servers = Servers::new(release);
        let (address, folder) = (&servers.address, servers.folder.0.display().to_string());
        // Small snapshots put some records into a snapshot, and the others behind it.
        let properties = format!(
            "node.id=1\nprocess.roles=broker,controller\nlog.dirs={folder}/logs\ncontroller.listener.names=CONTROLLER\n\
             listeners=PLAINTEXT://{address}:9092,CONTROLLER://{address}:9093\ncontroller.quorum.voters=1@{address}:9093\n\
             metadata.log.max.record.bytes.between.snapshots=1000\n"
        );
        servers.folder.write("server.properties", properties);
        let format = ["format", "-t", "AAAAAAAAAAAAAAAAAAAAAw", "-c", "server.properties"];
        run(servers.java("kafka.tools.StorageTool").args(format)).unwrap();
        servers.start("kafka.Kafka", "server.properties");
        servers.compare(&format!("metadata - {folder}"));
        assert!(servers.folder.files().iter().any(|file| file.contains("-0000000001.checkpoint")), "{release}");
    }
}

fn the_zookeeper_of_each_kafka_is_read() {
    for release in RELEASES.into_iter().filter(|release| *release < "4") {
        let mut servers = Servers::new(release);
        let address = servers.address.clone();
        let zookeeper =
            format!("dataDir=data\nclientPort=2181\nclientPortAddress={address}\nadmin.enableServer=false\n");
        servers.folder.write("zoo.cfg", zookeeper);
        servers.start("org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg");
        let properties = format!(
            "broker.id=1\nlog.dirs=logs\nlisteners=PLAINTEXT://{address}:9092\nzookeeper.connect={address}:2181/kafka\n\
             zookeeper.connection.timeout.ms=60000\n"
        );
        servers.folder.write("server.properties", properties);
        servers.start("kafka.Kafka", "server.properties");
        servers.compare("znodes - <default> 1");
    }
}
