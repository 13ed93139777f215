//! Kafka with three brokers, Connect, Schema Registry and ksqlDB as processes of this machine.

use std::io::Write;
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::loopback::own_address;
use crate::offsets;
use crate::real::build::{Line, file_connectors, libraries, main_class, settings_flag};
use crate::support::binary::{Folder, Run, finish, project};

/// The time that a server gets to start.
pub const PATIENCE: Duration = Duration::from_secs(300);

const SASL: &str = "security.protocol=SASL_PLAINTEXT";
const PLAIN: &str = "org.apache.kafka.common.security.plain.PlainLoginModule required username=broker password=between";
const SCRAM: &str = "org.apache.kafka.common.security.scram.ScramLoginModule required";

/// Processes end with their standard input, and so with the test.
pub struct Platform {
    line: Line,
    /// An address of this machine that no other run uses.
    pub address: String,
    pub folder: Folder,
    /// In memory: replicas only move to disks with room, and the machine's may be full.
    disks: Folder,
    brokers: u32,
    log_dirs: u32,
    properties: &'static str,
    processes: Vec<Child>,
}

impl Platform {
    /// Begins to start the brokers, and does not wait for them.
    pub fn start(line: Line, brokers: u32) -> Platform {
        Platform::start_with(line, brokers, 1, "")
    }

    /// The same with this many log directories for each broker, and more properties.
    pub fn start_with(line: Line, brokers: u32, log_dirs: u32, properties: &'static str) -> Platform {
        let mut platform = Platform::new(line, brokers, log_dirs, properties);
        platform.start_brokers();
        platform
    }

    /// Gives each broker a process of its own, with room for 15,000 partitions.
    pub fn start_apart(line: Line, brokers: u32) -> Platform {
        let mut platform = Platform::new(line, brokers, 1, "broker.session.timeout.ms=300000\n");
        for id in 1..=brokers {
            let mut node = platform.source("Nodes.java");
            platform.add(node.env("_JAVA_OPTIONS", "-Xmx1500m").arg(platform.write_node(id)));
        }
        (1..=brokers).for_each(|id| platform.wait_for(9000 + u16::try_from(id).expect("a few brokers")));
        platform
    }

    fn new(line: Line, brokers: u32, log_dirs: u32, properties: &'static str) -> Platform {
        let address = own_address();
        let disks = Folder(format!("/dev/shm/cpgen-{}-{address}", std::process::id()).into());
        let platform = Platform {
            line,
            address,
            folder: Folder::new(),
            disks,
            brokers,
            log_dirs,
            properties,
            processes: Vec::new(),
        };
        let address = &platform.address;
        let client =
            format!("bootstrap.servers={address}:9001\n{SASL}\nsasl.mechanism=PLAIN\nsasl.jaas.config={PLAIN};\n");
        platform.folder.write("client.properties", client);
        platform.make_key();
        for (mechanism, port) in [("SCRAM-SHA-512", 8001), ("SCRAM-SHA-256", 6001)] {
            let login = format!("bootstrap.servers={address}:{port}\n{SASL}\n");
            platform.folder.write(&format!("login-{mechanism}.properties"), login);
        }
        platform
    }

    /// Starts the brokers in one process, the first one.
    pub fn start_brokers(&mut self) {
        let mut nodes = self.source("Nodes.java");
        self.add(nodes.args((1..=self.brokers).map(|id| self.write_node(id))));
        self.processes.rotate_right(1);
    }

    /// Writes the properties of a node, and returns their path.
    fn write_node(&self, id: u32) -> String {
        let name = format!("{id}.properties");
        // Any of several log directories may then fail.
        let metadata =
            if self.log_dirs > 1 { format!("metadata.log.dir={}-metadata\n", self.disk(id)) } else { String::new() };
        self.folder.write(&name, self.node(id) + &metadata + self.properties);
        self.path(&name)
    }

    /// Stops all brokers without a word.
    pub fn stop_brokers(&mut self) {
        let mut nodes = self.processes.remove(0);
        nodes.kill().and_then(|()| nodes.wait()).expect("the brokers end");
    }

    /// Stops all brokers, and starts this many with other further properties.
    pub fn restart(&mut self, brokers: u32, properties: &'static str) {
        self.stop_brokers();
        (self.brokers, self.properties) = (brokers, properties);
        self.start_brokers();
    }

    /// Returns all log directories of a broker.
    pub fn log_dirs(&self, id: u32) -> Vec<String> {
        let others = (1..self.log_dirs).map(|number| format!("{}-{number}", self.disk(id)));
        std::iter::once(self.disk(id)).chain(others).collect()
    }

    /// Returns the first log directory of a broker.
    pub fn disk(&self, id: u32) -> String {
        format!("{}/{id}", self.disks.0.display())
    }

    /// Returns the properties of a node. Brokers log in with PLAIN, and users with SCRAM at a listener for each mechanism. One
    /// of them is for clients outside: nobody here can connect to the address that it advertises. The first node is the
    /// controller, too.
    fn node(&self, id: u32) -> String {
        let (address, disk) = (&self.address, self.log_dirs(id).join(","));
        let is_controller = id == 1;
        let roles = if is_controller { "broker,controller" } else { "broker" };
        let controller = if is_controller { format!(",CONTROLLER://{address}:7001") } else { String::new() };
        format!(
            "node.id={id}
process.roles={roles}
controller.quorum.voters=1@{address}:7001
controller.listener.names=CONTROLLER
listeners=BROKERS://{address}:900{id},USERS://{address}:800{id},OUTSIDE://{address}:600{id}{controller}
advertised.listeners=BROKERS://{address}:900{id},USERS://{address}:800{id},OUTSIDE://{address}:1
listener.security.protocol.map=BROKERS:SASL_PLAINTEXT,USERS:SASL_PLAINTEXT,OUTSIDE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
inter.broker.listener.name=BROKERS
sasl.mechanism.inter.broker.protocol=PLAIN
listener.name.brokers.sasl.enabled.mechanisms=PLAIN
listener.name.brokers.plain.sasl.jaas.config={PLAIN} user_broker=between;
listener.name.users.sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.users.scram-sha-512.sasl.jaas.config={SCRAM};
listener.name.outside.sasl.enabled.mechanisms=SCRAM-SHA-256
listener.name.outside.scram-sha-256.sasl.jaas.config={SCRAM};
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:broker;User:ANONYMOUS
log.dirs={disk}
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
share.coordinator.state.topic.num.partitions=1
"
        )
    }

    /// Starts Connect, Schema Registry and ksqlDB as soon as the brokers answer.
    pub fn start_servers(&mut self) {
        self.start_connect(&file_connectors(self.line).expect("the connectors are there").display().to_string());
        let mut registry = self.source("Registry.java");
        self.add(registry.arg(&self.address).args([&self.path("registry.p12"), "password"]));
        let mut ksql = self.source("Ksql.java");
        self.add(ksql.arg(&self.address).args(["client.properties", "truststore.jks"].map(|file| self.path(file))));
    }

    /// Starts Connect with this `plugin.path` as soon as the brokers answer.
    pub fn start_connect(&mut self, plugins: &str) {
        self.wait_for(9001);
        let client = self.folder.read("client.properties");
        let (servers, login) = client.split_once('\n').expect("a line");
        let [own, producer, consumer] = ["", "producer.", "consumer."]
            .map(|prefix| login.lines().map(|line| format!("{prefix}{line}\n")).collect::<String>());
        let address = &self.address;
        // With the default timeouts, a worker on a busy machine leaves its group, and the program rightly restarts its connectors.
        let text = format!(
            "{servers}\n{own}{producer}{consumer}
group.id=connect
session.timeout.ms=60000
worker.sync.timeout.ms=60000
listeners=http://{address}:8083
plugin.path={plugins}
key.converter=org.apache.kafka.connect.storage.StringConverter
value.converter=org.apache.kafka.connect.storage.StringConverter
config.storage.topic=connect-configs
offset.storage.topic=connect-offsets
status.storage.topic=connect-status
config.storage.replication.factor=1
offset.storage.replication.factor=1
status.storage.replication.factor=1
offset.storage.partitions=1
status.storage.partitions=1
"
        );
        self.folder.write("connect.properties", text + &super::rendered::providers(self));
        let mut connect = self.tool("connect-distributed");
        self.add(connect.arg(self.path("connect.properties")));
    }

    /// Makes a key for Schema Registry, and the login and certificate for its clients.
    fn make_key(&self) {
        self.folder.write("registry-login", "registry:secret\n");
        let name = format!("-dname CN=registry -ext san=ip:{}", self.address);
        for step in [
            &format!("-genkeypair -alias a -keyalg EC {name} -keystore registry.p12"),
            "-exportcert -alias a -file certificate -keystore registry.p12",
            "-importcert -noprompt -alias a -file certificate -storetype JKS -keystore truststore.jks",
        ] {
            let mut keytool = Command::new("keytool");
            keytool.args(step.split(' ')).args(["-storepass", "password"]).current_dir(&self.folder.0);
            assert!(keytool.output().expect("keytool runs").status.success(), "{step}");
        }
    }

    pub fn path(&self, name: &str) -> String {
        self.folder.0.join(name).display().to_string()
    }

    fn add(&mut self, command: &mut Command) {
        let quiet = command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        self.processes.push(quiet.spawn().expect("java starts"));
    }

    pub fn wait_for(&self, port: u16) {
        until(&format!("{}:{port}", self.address), || TcpStream::connect((self.address.as_str(), port)).is_ok());
    }

    fn java(&self, jars: &str) -> Command {
        let mut java = crate::java::command();
        let libraries = libraries(self.line).expect("the jars are there");
        java.args(["-Xmx700m", "-cp"]).arg(format!("{jars}{libraries}"));
        java
    }

    pub fn source(&self, name: &str) -> Command {
        let mut java = self.java("");
        java.arg(project("proof/provisioning").join(name));
        java
    }

    /// Returns a command of Kafka, such as `kafka-topics`.
    fn tool(&self, name: &str) -> Command {
        let mut java = self.java("");
        java.arg(main_class(self.line, name).expect("the command is there"));
        java
    }

    /// Runs a command of Kafka as a super user.
    pub fn run(&self, name: &str, args: &str) -> Run {
        let mut tool = self.tool(name);
        tool.args(["--bootstrap-server", &format!("{}:9001", self.address), "--command-config"]);
        tool.arg(self.path("client.properties")).args(args.split(' '));
        finish(tool, b"")
    }

    /// Repeats a command of Kafka until its output is right. Brokers learn of a change one after another, and any of them
    /// may answer.
    #[track_caller]
    pub fn shows(&self, name: &str, args: &str, is_right: impl Fn(&str) -> bool) -> String {
        let end = Instant::now() + PATIENCE;
        loop {
            let run = self.run(name, args);
            if run.code == 0 && is_right(&run.stdout) {
                return run.stdout;
            }
            assert!(Instant::now() < end, "{name} {args}\n{}\n{}", run.stdout, run.stderr);
        }
    }

    /// Returns an answer of Connect.
    pub fn ask(&self, path: &str) -> Value {
        let answer = ureq::get(format!("http://{}:8083{path}", self.address)).call().expect("Connect answers");
        serde_json::from_str(&answer.into_body().read_to_string().expect("a text")).expect("JSON")
    }

    /// Tries to write a record as a SCRAM user.
    pub fn produce(&self, user: &str, password: &str, topic: &str) {
        let login = format!(
            "{SASL}\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config={SCRAM} username={user} password={password};\n"
        );
        self.folder.write("user.properties", format!("bootstrap.servers={}:8001\n{login}", self.address));
        let mut tool = self.tool("kafka-console-producer");
        tool.args(["--bootstrap-server", &format!("{}:8001", self.address), "--topic", topic, "--producer.config"]);
        tool.arg(self.path("user.properties"));
        finish(tool, b"a record\n");
    }

    /// Writes records of 1 KB.
    pub fn fill(&self, topic: &str, records: u32) {
        let mut tool = self.tool("kafka-producer-perf-test");
        tool.args(["--topic", topic, "--num-records", &records.to_string(), "--record-size", "1000"]);
        tool.args(["--throughput", "-1"]);
        tool.args(["--producer.config", &self.path("client.properties")]);
        let run = finish(tool, b"");
        // The tool prints the exception of each failed write, and still exits with 0.
        assert!(run.code == 0 && !run.stderr.contains("Exception"), "{}{:.5000}", run.stdout, run.stderr);
    }

    /// Writes the wanted state in two parts, beside a part of an older state.
    pub fn want(&self, sections: &Value) {
        let address = &self.address;
        let mut settings = json!({
            "moveThrottle": 1_000_000, "maxDeletions": 4, "waitSeconds": 300,
            "logins": {
                "SCRAM-SHA-256": self.path("login-SCRAM-SHA-256.properties"),
                "SCRAM-SHA-512": self.path("login-SCRAM-SHA-512.properties"),
            },
        });
        for (name, value) in sections["settings"].as_object().into_iter().flatten() {
            settings[name] = value.clone();
        }
        let registry = json!({
            "url": format!("https://{address}:8081"),
            "loginFile": self.path("registry-login"),
            "truststoreFile": self.path("truststore.jks"),
        });
        let connect = json!({ "main": { "url": format!("http://{address}:8083") } });
        let mut parts = [
            json!({ "part": 0, "settings": settings, "schemaRegistry": { "main": registry } }),
            json!({
                "part": 1,
                "connect": sections.get("connect").unwrap_or(&connect),
                "ksql": { "main": { "url": format!("http://{address}:8088") } },
            }),
        ];
        for (number, name) in ["topics", "users", "connectors", "schemas", "statements"].into_iter().enumerate() {
            if let Some(section) = sections.get(name) {
                parts[number % 2][name] = section.clone();
            }
        }
        let old = json!({ "part": 2, "parts": 3, "state": "old", "topics": { "old": { "partitions": 1 } } });
        self.folder.write("state/2.json", old.to_string());
        for (number, part) in parts.iter_mut().enumerate() {
            part["parts"] = json!(2);
            part["state"] = json!("new");
            self.folder.write(&format!("state/{number}.json"), part.to_string());
        }
    }

    /// Returns one of the programs, from the jar of its component.
    pub fn own(&self, component: &str, class: &str) -> Command {
        let mut java = self.java(&format!("{}:", project(&format!("templates/{component}/cpgen.jar")).display()));
        java.args(["-Dlog4j2.level=OFF", class]);
        java
    }

    /// Returns the program with the wanted state.
    pub fn program(&self, flags: &[&str]) -> Command {
        self.provision("state", flags)
    }

    /// Returns the program with the state in a folder.
    pub fn provision(&self, folder: &str, flags: &[&str]) -> Command {
        let mut java = self.own("provisioning", "dev.cpgen.Provision");
        java.args(["--state", &self.path(folder), "--client", &self.path("client.properties")]).args(flags);
        java
    }

    /// Lists the disks whose free space is below `share` of their size.
    pub fn disks(&self, share: &str) -> Run {
        let mut java = self.own("operations", "dev.cpgen.Disks");
        java.args([&self.path("client.properties"), share]);
        finish(java, b"")
    }

    /// Starts the program that measures consumer groups, and serves metrics on a port. It has the heap of its default pod.
    pub fn start_monitor(&mut self, port: u16) {
        let mut java = self.own("monitoring", "dev.cpgen.Monitor");
        java.env("_JAVA_OPTIONS", "-Xmx358m").args([
            "--port",
            &port.to_string(),
            "--settings",
            &self.path("settings.json"),
        ]);
        java.args(["--client", &self.path("client.properties")]);
        self.add(&mut java);
    }

    /// Starts a member of a consumer group.
    pub fn start_consumer(&mut self, topic: &str, group: &str) {
        let mut tool = self.tool("kafka-verifiable-consumer");
        tool.args(["--bootstrap-server", &format!("{}:9001", self.address), "--topic", topic, "--group-id", group]);
        tool.args([&settings_flag(self.line, "consumer"), &self.path("client.properties")]);
        self.add(&mut tool);
    }

    /// Starts a member of a share group.
    pub fn start_share_consumer(&mut self, topic: &str, group: &str) {
        let mut tool = self.java("");
        tool.args(["org.apache.kafka.tools.consumer.ConsoleShareConsumer", "--topic", topic, "--group", group]);
        tool.args(["--bootstrap-server", &format!("{}:9001", self.address)]);
        self.add(tool.args(["--command-config", &self.path("client.properties")]));
    }

    /// Runs a command of Kafka that must succeed.
    pub fn must(&self, name: &str, args: &str) -> String {
        self.wait_for(9001);
        let run = self.run(name, args);
        assert_eq!(run.code, 0, "{name} {args}\n{}{}", run.stdout, run.stderr);
        run.stdout
    }

    /// Moves a consumer group to a position, such as `--to-latest`.
    pub fn reset_offsets(&self, group: &str, topic: &str, position: &str) {
        offsets::reset(group, topic, position, |args| Ok(self.must("kafka-consumer-groups", args)))
            .expect("Kafka's tool commits");
    }

    /// Returns how many requests of these kinds the brokers have got. It can be called once.
    pub fn requests(&mut self, apis: &[&str]) -> u64 {
        self.processes[0].stdin.as_mut().expect("it is piped").write_all(b"\n").expect("the brokers run");
        until("the numbers of requests", || self.folder.has("requests"));
        let text = self.folder.read("requests");
        let counts = text.lines().filter_map(|line| line.split_once(' ')).filter(|(api, _)| apis.contains(api));
        counts.map(|(_, count)| count.parse::<u64>().expect("a number")).sum()
    }

    /// Runs the program, and checks its code and its lines. Lines about waiting depend on the machine.
    pub fn says(&self, code: i32, expected: &str) {
        check(finish(self.program(&[]), b""), code, expected);
    }

    /// Checks a run with `--report`.
    pub fn reports(&self, code: i32, expected: &str) {
        let expected = format!("This run changes nothing. It reports what differs.\n{expected}");
        check(finish(self.program(&["--report"]), b""), code, &expected);
    }
}

/// Waits for something that another process does.
pub fn until(what: &str, is_there: impl Fn() -> bool) {
    let end = Instant::now() + PATIENCE;
    while !is_there() {
        assert!(Instant::now() < end, "waited in vain for {what}");
        sleep(Duration::from_millis(100));
    }
}

/// Compares lines in any order, because entries of different servers do not wait for each other.
pub fn check(run: Run, code: i32, expected: &str) {
    assert_eq!(lines(&run.stdout), lines(expected), "{}\n{}", run.stdout, run.stderr);
    assert_eq!(run.code, code, "{}", run.stdout);
}

/// Returns all lines in alphabetical order, without those about waiting.
fn lines(text: &str) -> Vec<&str> {
    let is_certain = |line: &&str| !line.is_empty() && !line.contains(" waits: ") && !line.starts_with("Waiting");
    let mut lines: Vec<&str> = text.lines().map(str::trim).filter(is_certain).collect();
    lines.sort_unstable();
    lines
}

impl Drop for Platform {
    fn drop(&mut self) {
        for process in &mut self.processes {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}
