//! Debezium comes into a real Connect through `connect.plugins`, and streams the rows of a real PostgreSQL into a topic.

use std::fs;
use std::os::unix::fs::{MetadataExt, chown};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use base64::Engine;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::platform::{Platform, until};
use super::pod::Manifests;
use crate::real::build::Line;
use crate::real::build::maven::Artifact;
use crate::support::binary::{Run, finish};
use crate::support::platform::{Objects, named};

const DEBEZIUM: Artifact = Artifact {
    coordinates: "io.debezium:debezium-connector-postgres:3.3.1.Final:tar.gz:plugin",
    path: "io/debezium/debezium-connector-postgres/3.3.1.Final/debezium-connector-postgres-3.3.1.Final-plugin.tar.gz",
    checksum: "sha256:d7aaa6ff7f408bb082c43d46b5720087ea29e01502097c4f9622038117100fae",
};

pub fn debezium_streams_rows_of_postgresql() {
    let mut platform = Platform::start(Line::V8, 1);
    let address = platform.address.clone();
    let database = Database::start(&address);
    database.run("CREATE TABLE orders (id int PRIMARY KEY, item text); INSERT INTO orders VALUES (1, 'teapot')");
    let repository = DEBEZIUM.serve(&address).expect("Maven has it");
    let values = |checksum: &str| {
        let plugin = json!({ "maven": DEBEZIUM.coordinates, "repository": repository, "checksum": checksum });
        let config = json!({
            "connector.class": "io.debezium.connector.postgresql.PostgresConnector",
            "database.hostname": address, "database.user": "shop", "database.dbname": "postgres",
            "plugin.name": "pgoutput", "topic.prefix": "shop",
        });
        let password = json!({ "database.password": { "secret": "database", "key": "password" } });
        json!({
            "name": "orders",
            "connect": { "plugins": { "postgres": plugin } },
            "connectors": { "shop": { "config": config, "configFromSecrets": password } },
            "topics": { "shop.public.orders": { "partitions": 1 } },
        })
    };
    let wrong = install(&platform, &Objects::of(&values(&DEBEZIUM.checksum.replace("d7", "00"))));
    assert!(wrong.code == 1 && wrong.stderr.starts_with("plugin postgres: wrong checksum"), "{}", wrong.stderr);
    let objects = Objects::of(&values(DEBEZIUM.checksum));
    let installed = install(&platform, &objects);
    assert!(installed.code == 0 && installed.stdout.contains("installed 7 jars"), "{}", installed.stderr);
    let properties = objects.file("orders-connect-config", "connect-distributed.properties");
    let plugins = properties.lines().find_map(|line| line.strip_prefix("plugin.path=")).expect("a path");
    let plugins: Vec<String> = plugins.split(',').map(|folder| platform.path(&folder[1..])).collect();
    plugins.iter().for_each(|folder| fs::create_dir_all(folder).expect("the image has it"));
    platform.folder.write("etc/connector-secrets/database/password", PASSWORD);
    platform.start_connect(&plugins.join(","));
    Manifests::of(&platform, &values(DEBEZIUM.checksum)).job("").ends(0, &["connector shop: created"]);
    let shows = |count: usize, last: &str| {
        let args = format!("--topic shop.public.orders --from-beginning --timeout-ms 60000 --max-messages {count}");
        platform.shows("kafka-console-consumer", &args, |records| records.contains(last))
    };
    assert!(shows(1, "item=teapot").contains("op=r"), "the snapshot has the first row");
    database.run("INSERT INTO orders VALUES (2, 'kettle'); UPDATE orders SET item = 'samovar' WHERE id = 1");
    let records = shows(3, "id=1,item=samovar");
    assert!(["id=2,item=kettle", "op=c", "op=u"].iter().all(|part| records.contains(part)), "{records}");
}

/// Runs the rendered init container with the rendered jar, below the platform's folder.
fn install(platform: &Platform, objects: &Objects) -> Run {
    let encoded = objects.get("ConfigMap", "orders-connect-program")["binaryData"]["cpgen.jar"].as_str();
    let jar = base64::engine::general_purpose::STANDARD.decode(encoded.expect("a jar")).expect("base64");
    platform.folder.write("etc/cpgen/program/cpgen.jar", jar);
    let container = named(&objects.pod("orders-connect")["initContainers"], "install-plugins");
    let list = |field: &str| container[field].as_array().expect("a list");
    let here = |word: &Value| {
        let word = word.as_str().expect("a text");
        word.strip_prefix('/').map_or(word.to_owned(), |path| platform.path(path))
    };
    list("volumeMounts").iter().for_each(|mount| fs::create_dir_all(here(&mount["mountPath"])).expect("a folder"));
    let mut words = list("command").iter().chain(list("args")).map(here);
    let mut java = Command::new(words.next().expect("a command"));
    java.args(words);
    finish(java, b"")
}

const PASSWORD: &str = "only-in-the-secret";

/// Debian's PostgreSQL with data of its own.
struct Database {
    folder: TempDir,
    server: Option<Child>,
}

impl Database {
    fn start(address: &str) -> Database {
        let mut database = Database { folder: TempDir::new().expect("a folder"), server: None };
        let folder = database.folder.path();
        fs::write(folder.join("password"), PASSWORD).expect("a file");
        if folder.metadata().expect("it exists").uid() == 0 {
            // PostgreSQL refuses to run as root.
            chown(folder, Some(65534), None).expect("root may do that");
        }
        let mut init = database.program("initdb");
        init.args(
            "-D data -U shop --pwfile password --auth-local trust --auth-host scram-sha-256 --no-sync".split(' '),
        );
        let made = finish(init, b"");
        assert_eq!(made.code, 0, "{}", made.stderr);
        let rules = "local all all trust\nhost all all 127.0.0.0/8 scram-sha-256\n";
        fs::write(folder.join("data/pg_hba.conf"), rules).expect("a file");
        let mut server = database.program("postgres");
        server.args(["-D", "data", "-p", "5432", "-h", address, "-c", "wal_level=logical", "-F", "-k"]).arg(folder);
        database.server = Some(server.stderr(Stdio::null()).spawn().expect("PostgreSQL starts"));
        until("PostgreSQL", || database.ask("SELECT 1").code == 0);
        database
    }

    fn program(&self, name: &str) -> Command {
        let versions = fs::read_dir("/usr/lib/postgresql").expect("apt-get install postgresql");
        let newest: Option<PathBuf> = versions.flatten().map(|version| version.path()).max();
        let mut command = Command::new(newest.expect("a version").join("bin").join(name));
        command.env_clear().current_dir(&self.folder).uid(self.folder.path().metadata().expect("it exists").uid());
        command
    }

    fn ask(&self, sql: &str) -> Run {
        let mut psql = self.program("psql");
        psql.arg("-h").arg(self.folder.path()).args(["-p", "5432", "-U", "shop", "-d", "postgres", "-c", sql]);
        finish(psql, b"")
    }

    fn run(&self, sql: &str) {
        let run = self.ask(sql);
        assert_eq!(run.code, 0, "{}", run.stderr);
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        let _ = self.program("pg_ctl").args(["stop", "-D", "data", "-m", "immediate"]).output();
        if let Some(mut server) = self.server.take() {
            let _ = server.kill().and_then(|()| server.wait());
        }
    }
}
