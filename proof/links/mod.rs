//! Every class, method and field that the jars of `templates/` refer to exists, in each Kafka whose image may run them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::real::build::cache::{Inputs, artefact};
use crate::real::build::command::{command, run};
use crate::support::binary::{Folder, finish, project};

trials![the_jars_link_against_each_supported_kafka, the_table_has_every_error_of_the_protocol];

type Minor = (u32, u32);

/// One release of each Kafka in Confluent Platform 6.0 to 8.4.
const KAFKAS: &str =
    "2.6.3 2.7.2 2.8.2 3.0.2 3.1.2 3.2.3 3.3.2 3.4.1 3.5.2 3.6.2 3.7.2 3.8.1 3.9.1 4.0.0 4.1.0 4.2.0 4.3.1 4.4.0";
/// The Jackson of Kafka 3.1, and one of Kafka 4.
const JACKSONS: [&str; 2] = ["2.12.3", "2.19.0"];
const JACKSON_JARS: [&str; 3] = ["jackson-annotations", "jackson-core", "jackson-databind"];
const ASM: &str = "9.8";
const ASM_JARS: [&str; 3] = ["asm", "asm-commons", "asm-tree"];

/// Returns the folders of `templates/` that have a jar.
pub fn programs() -> Vec<String> {
    let folders = fs::read_dir(project("templates")).expect("the folder").map(|entry| entry.expect("an entry"));
    let with_jar = folders.filter(|folder| folder.path().join("cpgen.jar").exists());
    with_jar.map(|folder| folder.file_name().display().to_string()).collect()
}

/// Returns the oldest Kafka for which cpgen renders a program: the rule `provisioning-version` refuses older ones.
fn oldest(program: &str) -> Minor {
    match program {
        "provisioning" | "kinds" | "shared" | "startup" => (3, 1),
        "mirroring" | "monitoring" | "operations" => (3, 3),
        // Only the workers of a mirror get it.
        "connect" => (3, 7),
        _ => (2, 6),
    }
}

fn minor(version: &str) -> Minor {
    let mut numbers = version.split('.').map(|number| number.parse().expect("a version"));
    (numbers.next().expect("a major"), numbers.next().expect("a minor"))
}

/// Returns the libraries of a Kafka's image that the programs use, as group, artifact and version.
fn libraries(kafka: &'static str) -> Vec<[&'static str; 3]> {
    let jackson = JACKSONS[usize::from(minor(kafka) >= (4, 0))];
    let mut all = JACKSON_JARS.map(|name| ["com.fasterxml.jackson.core", name, jackson]).to_vec();
    all.push(["org.apache.kafka", "kafka-clients", kafka]);
    all.push(["org.slf4j", "slf4j-api", "1.7.30"]);
    // Only a migration loads ZooKeeper's client, and it runs in the image of Kafka 3.9, which has this version.
    all.extend(["zookeeper", "zookeeper-jute"].map(|name| ["org.apache.zookeeper", name, "3.8.4"]));
    all.extend((minor(kafka) >= (3, 0)).then_some(["org.apache.kafka", "kafka-server-common", kafka]));
    all
}

fn asm() -> Vec<[&'static str; 3]> {
    ASM_JARS.map(|name| ["org.ow2.asm", name, ASM]).to_vec()
}

/// Returns the folder with all these libraries.
fn download() -> PathBuf {
    let all: BTreeSet<_> = KAFKAS.split(' ').flat_map(libraries).chain(asm()).collect();
    let item = |[group, name, version]: [&str; 3]| {
        format!("<item><groupId>{group}</groupId><artifactId>{name}</artifactId><version>{version}</version></item>")
    };
    let items: String = all.into_iter().map(item).collect();
    let pom = format!(
        "<project><modelVersion>4.0.0</modelVersion><groupId>test.cpgen</groupId><artifactId>links</artifactId>\
         <version>1</version><build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId>\
         <version>3.8.1</version><configuration><outputDirectory>.</outputDirectory>\
         <artifactItems>{items}</artifactItems></configuration></plugin></plugins></build></project>"
    );
    let folder = artefact("kafka-clients", Inputs::new(&pom), |place, log| {
        fs::write(place.join("pom.xml"), &pom)?;
        run(command("mvn").args(["--batch-mode", "--quiet", "dependency:copy"]).current_dir(place), log)
    });
    folder.expect("Maven gets the libraries")
}

fn class_path(folder: &Path, libraries: &[[&str; 3]]) -> String {
    let paths = libraries.iter().map(|[_, name, version]| format!("{}/{name}-{version}.jar", folder.display()));
    paths.collect::<Vec<_>>().join(":")
}

/// True if `newer.txt` says that this reference is not followed with this Kafka.
fn is_guarded(guards: &str, kafka: &str, class: &str, missing: &str) -> bool {
    let rows = guards.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    rows.map(|row| row.split_whitespace().collect::<Vec<_>>()).any(|row| {
        let [since, user, used] = row[..] else { panic!("newer.txt needs three columns: {row:?}") };
        let outer = class.trim_start_matches("dev/cpgen/").split('$').next();
        minor(kafka) < minor(since) && outer == Some(user) && missing.contains(used)
    })
}

fn the_jars_link_against_each_supported_kafka() {
    let folder = download();
    let programs = programs();
    let pairs = programs.iter().flat_map(|program| KAFKAS.split(' ').map(move |kafka| (program, kafka)));
    let pairs: Vec<_> = pairs.filter(|(program, kafka)| minor(kafka) >= oldest(program)).collect();
    let mut java = crate::java::command();
    java.args(["-cp", &class_path(&folder, &asm())]).arg(project("proof/links/Links.java"));
    for (program, kafka) in &pairs {
        // The plugins' installer runs with the JDK alone.
        let libraries = if *program == "plugins" { Vec::new() } else { libraries(kafka) };
        let jar = project(&format!("templates/{program}/cpgen.jar"));
        java.arg(format!("{}:{}", jar.display(), class_path(&folder, &libraries)));
    }
    // A control: without the shared jar beside it, this one lacks classes of ours.
    let alone = Folder::new();
    alone.write("cpgen.jar", fs::read(project("templates/operations/cpgen.jar")).expect("the jar"));
    java.arg(format!("{}/cpgen.jar:{}", alone.0.display(), class_path(&folder, &libraries("4.3.1"))));
    let run = finish(java, b"");
    assert_eq!(run.code, 0, "{}", run.stderr);
    let control = format!("{} dev/cpgen/Operate dev/cpgen/common/Refusal\n", pairs.len());
    assert!(run.stdout.contains(&control), "the check has not noticed a missing class:\n{}", run.stdout);

    let guards = fs::read_to_string(project("proof/links/newer.txt")).expect("the file");
    let mut broken = Vec::new();
    for line in run.stdout.lines() {
        let [position, class, missing] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        if let Some((program, kafka)) = pairs.get(position.parse::<usize>().expect("a position"))
            && !is_guarded(&guards, kafka, class, missing)
        {
            broken.push(format!("{program} with Kafka {kafka}: {class} needs {missing}"));
        }
    }
    assert!(broken.is_empty(), "mend these, or name their guard in proof/links/newer.txt:\n{}", broken.join("\n"));
}

fn the_table_has_every_error_of_the_protocol() {
    let (folder, newest) = (download(), KAFKAS.rsplit(' ').next().expect("a version"));
    let jars = libraries(newest).into_iter().map(|[_, name, version]| folder.join(format!("{name}-{version}.jar")));
    let mut java = crate::java::command();
    java.arg("-cp").arg(std::env::join_paths(jars).expect("a class path")).arg(project("proof/links/ErrorCodes.java"));
    let known = cpgen::unstable::ErrorCode::all().iter().map(|error| format!("{} {}\n", error.code, error.name));
    let run = finish(java, b"");
    assert_eq!(run.stdout, String::from_iter(known), "src/monitoring/errors.tsv: {}", run.stderr);
}
