//! Kafka's jars and commands.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use super::cache::{Inputs, artefact};
use super::command::{command, run};
use super::files::{files_below, source};
use super::line::Line;

/// The start commands that the recorder replaces.
pub const RECORDED: &[&str] =
    &["schema-registry-start", "kafka-rest-start", "ksql-server-start", "control-center-start"];

/// The Maven goal that copies the dependencies of a `pom.xml`.
const COPY: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies";

/// The plugin of Connect, whose jars need their own folder.
const PLUGIN: &str = "connect-file";

/// Returns the lines `NAME CLASS [MEMORY...]` of a line's commands.
fn table(line: Line) -> &'static str {
    match line.contents().source {
        "kafka-old" => include_str!("../images/kafka-old/commands"),
        "kafka-3.9" => include_str!("../images/kafka-3.9/commands"),
        _ => include_str!("../images/kafka-4.3/commands"),
    }
}

/// Returns the names of a line's commands.
pub fn commands(line: Line) -> impl Iterator<Item = &'static str> {
    table(line).lines().filter_map(|line| line.split_whitespace().next())
}

/// Returns the Java class of a command such as `kafka-topics`. `None` if the line has no such command.
pub fn main_class(line: Line, name: &str) -> Option<&'static str> {
    let mut rows = table(line).lines().map(str::split_whitespace);
    rows.find_map(|mut row| (row.next()? == name).then(|| row.next())?)
}

/// Returns the folder with a line's jars: `libs` for the class path, `connect-file` and `agents`.
pub fn jars(line: Line) -> Result<PathBuf> {
    let (images, contents) = (source("images"), line.contents());
    let (pom, agents, stand_ins) = (images.join(contents.source), images.join("agents"), images.join("stand-ins"));
    let inputs = Inputs::code(include_str!("kafka.rs")).files(&agents)?.files(&stand_ins)?;
    let inputs = inputs.text(&fs::read_to_string(pom.join("pom.xml"))?);
    artefact(&line.folder(), inputs.text(&format!("{} {:?}", contents.kafka, contents.agents)), |place, log| {
        let libs = place.join("libs");
        download(&pom, &libs, &[format!("-Dkafka.version={}", contents.kafka)], log)?;
        fs::create_dir(place.join("agents"))?;
        if let Some((exporter, jolokia)) = contents.agents {
            let options = [
                format!("-Dexporter.version={exporter}"),
                format!("-Djolokia.version={jolokia}"),
                format!("-Djolokia.classifier={}", if jolokia.starts_with("1.6.") { "agent" } else { "" }),
                // The jar of an agent contains its dependencies.
                "-DincludeArtifactIds=jmx_prometheus_javaagent,jolokia-jvm".to_owned(),
            ];
            download(&agents, &place.join("agents"), &options, log)?;
            ensure!(files_below(&place.join("agents"))?.len() == 2, "Maven has not copied both agents");
        }
        compile(&stand_ins, &libs, &place.join("classes"), log)?;
        let plugin = place.join(PLUGIN);
        fs::create_dir(&plugin)?;
        for jar in files_below(&libs)? {
            let name = jar.file_name().context("a jar has a name")?;
            if name.to_string_lossy().starts_with(PLUGIN) {
                fs::rename(&jar, plugin.join(name))?;
            }
        }
        Ok(())
    })
}

pub(super) fn download(pom: &Path, to: &Path, options: &[String], log: &Path) -> Result<()> {
    let mut maven = command("mvn");
    maven.args(["--batch-mode", "--quiet", "--file"]).arg(pom.join("pom.xml")).args([COPY, "-DincludeScope=runtime"]);
    run(maven.args(options).arg(format!("-DoutputDirectory={}", to.display())), log)
}

/// Compiles stand-ins for Confluent's classes into a jar beside Kafka's.
fn compile(sources: &Path, libs: &Path, classes: &Path, log: &Path) -> Result<()> {
    let files = files_below(sources)?;
    let mut javac = command("javac");
    javac.args(["--release", "11", "-proc:none", "-cp"]).arg(libs.join("*")).arg("-d").arg(classes);
    run(javac.args(files), log)?;
    let mut jar = command("jar");
    jar.args(["--create", "--date=1980-01-01T00:00:02Z", "--file"]).arg(libs.join("stand-ins.jar"));
    run(jar.arg("-C").arg(classes).arg("."), log)?;
    Ok(fs::remove_dir_all(classes)?)
}
