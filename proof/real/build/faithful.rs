//! The faithful profile of the test images: as slow, as large and as bare as the public facts about Confluent's images allow.
//! `docs/tested.md` lists what still differs.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use anyhow::Result;
use serde_json::{Map, json};

use super::cache::{Inputs, artefact};
use super::command::{command, run};
use super::files::{files_in, source};
use super::image::{self, Image};
use super::layers::{self, copy};
use super::{Line, conda, debian, go, kafka};

/// A user's image of Connect. It has the file connectors only in a folder of `/usr/share/java`.
pub const OWN_CONNECT: &str = "example.com/own-connect";

#[derive(Clone, Copy)]
enum Software {
    Kafka,
    Connect,
    OwnConnect,
    /// One of Confluent's servers, by its start command.
    Server(&'static str),
}

const CONNECT_VOLUMES: &str =
    "/var/lib/kafka/data /etc/kafka/secrets /etc/kafka-connect/jars /etc/kafka-connect/secrets";

/// How the name of each image ends, what it has, and the volumes that it declares.
const IMAGES: [(&str, Software, &str); 7] = [
    ("cp-kafka", Software::Kafka, "/var/lib/kafka/data /etc/kafka/secrets"),
    ("cp-zookeeper", Software::Kafka, "/var/lib/zookeeper/data /var/lib/zookeeper/log /etc/zookeeper/secrets"),
    ("cp-kafka-connect", Software::Connect, CONNECT_VOLUMES),
    (OWN_CONNECT, Software::OwnConnect, CONNECT_VOLUMES),
    ("cp-schema-registry", Software::Server("schema-registry-start"), "/etc/schema-registry/secrets"),
    ("cp-kafka-rest", Software::Server("kafka-rest-start"), "/etc/kafka-rest/secrets"),
    ("cp-ksqldb-server", Software::Server("ksql-server-start"), "/etc/ksqldb-server/secrets"),
];

/// The other folders of `/usr/share/java` in Connect's image. Each has links to some jars of Kafka or of `kafka-serde-tools`.
const LIBRARIES: [(&str, &str, &[&str]); 5] = [
    ("confluent-common", "kafka", &["slf4j-api"]),
    ("confluent-hub-client", "kafka", &["commons-", "jackson-"]),
    ("confluent-telemetry", "kafka", &["opentelemetry-", "protobuf-", "zstd-"]),
    ("rest-utils", "kafka", &["hk2-", "jackson-", "jakarta.", "jersey-", "jetty-"]),
    ("schema-registry", "kafka-serde-tools", &[""]),
];

/// Builds the layers of a line.
pub fn prepare(line: Line) -> Result<()> {
    images(line, 1, None).map(drop)
}

/// Writes an archive with the images of a line to `place`. Their Java sees so many `cores`. `servers` has Confluent's servers, and
/// is laid out like the root of their images.
pub fn archive(line: Line, cores: u32, servers: Option<&Path>, place: &Path) -> Result<PathBuf> {
    let (log, real_servers) = (place.join("log"), place.join("servers"));
    fs::create_dir_all(&real_servers)?;
    fs::write(&log, "")?;
    if let Some(files) = servers {
        run(command("cp").arg("--archive").arg(files).arg(real_servers.join("tree")), &log)?;
        layers::pack(&real_servers, &log)?;
    }
    image::pack(&images(line, cores, servers.and(Some(&real_servers)))?, place, &log)?;
    Ok(place.join("image.tar"))
}

fn images(line: Line, cores: u32, real_servers: Option<&Path>) -> Result<Vec<Image>> {
    let mut all_names = image::names(line)?;
    all_names.push(format!("{OWN_CONNECT}:{}", line.version()));
    let variables = [
        "PATH=/opt/shell/bin:/usr/bin".to_owned(),
        // Java touches its whole heap at once, as it would after enough load.
        format!("JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount={cores} -XX:+AlwaysPreTouch"),
        // The default of glibc on a machine with these cores.
        format!("MALLOC_ARENA_MAX={}", 8 * cores),
    ];
    let mut images = Vec::new();
    for (repository, software, volumes) in IMAGES {
        let names = Vec::from_iter(all_names.iter().filter(|name| name.contains(&format!("{repository}:"))).cloned());
        let mut layers = vec![debian::base()?, debian::java(line)?, shell_and_agents(line)?];
        layers.extend(match software {
            _ if names.is_empty() => continue,
            Software::Kafka => vec![kafka_package(line)?],
            Software::Connect => vec![kafka_package(line)?, connect_libraries(line)?],
            Software::OwnConnect => vec![kafka_package(line)?, connect_libraries(line)?, own_plugin(line)?],
            Software::Server(start) => {
                vec![real_servers.map_or_else(|| stand_in(line, start), |layer| Ok(layer.to_owned()))?]
            }
        });
        let mut settings = image::settings(line, &variables);
        settings["Volumes"] = Map::from_iter(volumes.split(' ').map(|path| (path.to_owned(), json!({})))).into();
        images.push(Image { names, layers, settings });
    }
    Ok(images)
}

/// Returns a cached layer that is made of `parts`. `fill` gets its root, which has an empty `usr/bin`, and a log.
fn layer(name: &str, line: Line, parts: &[&Path], fill: impl FnOnce(&Path, &Path) -> Result<()>) -> Result<PathBuf> {
    let inputs = Inputs::code(include_str!("faithful.rs")).files(&source("images"))?;
    let inputs = parts.iter().fold(inputs, |inputs, part| inputs.artefact(part));
    artefact(&format!("faithful-{name}-{}", line.platform()), inputs, |place, log| {
        fs::create_dir_all(place.join("tree/usr/bin"))?;
        fill(&place.join("tree"), log)?;
        layers::pack(place, log)
    })
}

fn shell_and_agents(line: Line) -> Result<PathBuf> {
    let (bash, base) = match line {
        _ if line <= Line::V7 => ("4.4.18", "cp-base-new"),
        Line::V8_2 => ("5.1.16", "cp-base-java"),
        _ => ("5.1.16", "cp-base-java-micro"),
    };
    // Confluent's own launchers call grep and sed.
    let programs = conda::programs(&format!("bash-{bash}"), &format!("bash={bash} coreutils=8.31 grep sed"))?;
    let jars = kafka::jars(line)?;
    layer("base", line, &[&programs, &jars], |root, log| {
        let shell = root.join("opt/shell");
        fs::create_dir_all(&shell)?;
        run(command("cp").arg("--archive").arg(&programs).arg(programs.with_file_name("lib")).arg(shell), log)?;
        symlink("/opt/shell/bin/bash", root.join("usr/bin/bash"))?;
        copy(&jars.join("agents"), &root.join("usr/share/java").join(base))?;
        if line >= Line::V8 {
            symlink(base, root.join("usr/share/java/cp-base-new"))?;
        }
        Ok(())
    })
}

fn kafka_package(line: Line) -> Result<PathBuf> {
    let (jars, own) = (kafka::jars(line)?, source("images").join(line.contents().source));
    layer("kafka", line, &[&jars], |root, _| {
        copy(&jars.join("libs"), &root.join("usr/share/java/kafka"))?;
        copy(&jars.join("connect-file"), &root.join("usr/share/filestream-connectors"))?;
        copy(&own.join("etc"), &root.join("etc/kafka"))?;
        copy(&own, &root.join("opt/kafka"))?;
        let bin = root.join("usr/bin");
        fs::copy(source("images/bin/kafka-command"), bin.join("kafka-command"))?;
        fs::copy(source("images/faithful/kafka-run-class"), bin.join("kafka-run-class"))?;
        Ok(kafka::commands(line).try_for_each(|name| symlink("kafka-command", bin.join(name)))?)
    })
}

fn connect_libraries(line: Line) -> Result<PathBuf> {
    let pom = source("images/faithful");
    let inputs = Inputs::new(&fs::read_to_string(pom.join("pom.xml"))?);
    let serde_tools = artefact("serde-tools", inputs, |place, log| kafka::download(&pom, place, &[], log))?;
    let of_kafka = kafka::jars(line)?.join("libs");
    layer("connect", line, &[&of_kafka, &serde_tools], |root, _| {
        let java = root.join("usr/share/java");
        copy(&serde_tools, &java.join("kafka-serde-tools"))?;
        for (folder, home, prefixes) in LIBRARIES {
            fs::create_dir(java.join(folder))?;
            let jars = files_in(if home == "kafka" { &of_kafka } else { &serde_tools })?;
            for jar in jars.iter().filter(|jar| prefixes.iter().any(|prefix| jar.starts_with(prefix))) {
                symlink(format!("../{home}/{jar}"), java.join(folder).join(jar))?;
            }
        }
        Ok(())
    })
}

fn own_plugin(line: Line) -> Result<PathBuf> {
    let jars = kafka::jars(line)?;
    layer("own-plugin", line, &[&jars], |root, _| {
        copy(&jars.join("connect-file"), &root.join("usr/share/java/own-plugin"))?;
        Ok(fs::write(root.join("usr/share/.wh.filestream-connectors"), "")?)
    })
}

fn stand_in(line: Line, start: &str) -> Result<PathBuf> {
    let recorder = go::build("recorder")?;
    layer(start, line, &[&recorder], |root, _| {
        Ok(fs::copy(recorder.join("recorder"), root.join("usr/bin").join(start)).map(drop)?)
    })
}
