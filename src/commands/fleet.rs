use std::collections::{BTreeMap, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::anyhow;
use kube_verdict::source::{Finding, Findings, counted};
use kube_verdict::verdict::Exceptions;

use super::folder::mark;
use super::render::{judged, summary, waiting, with_kustomization, with_runner};
use super::{Failure, Output, exceptions, input};
use crate::cli::{Input, Render};
use crate::emit::{Fleet, Spool};
use crate::observe::pod;
use crate::parallel;
use crate::reach::Reach;
use crate::render::Templates;

/// Runs `cpgen render --fleet`: renders every values file in `folder`, and the `values.yaml` of every subfolder, to a
/// directory of its own. Files from the command line are layered below each of them, flags above. A platform without a
/// `name` is named after its file or subfolder.
pub fn run(args: &Render, folder: &Path, templates: &Templates, output: &mut Output) -> Result<(), Failure> {
    let files = files(folder, &args.input)?;
    if files.is_empty() {
        let folder = folder.display();
        return Err(Failure::Io(anyhow!(
            "{folder} holds no values file (*.yaml or *.yml), and no folder with a values.yaml"
        )));
    }
    let exceptions = exceptions::read(&args.exceptions)?;
    let target = args.output_dir.as_deref().unwrap_or(Path::new("."));
    let spool = Spool::new(target)?;
    let render = |(name, file): (&String, &PathBuf)| {
        let one = prepare(args, name, file, templates, &exceptions)?;
        Ok((one.identity, cluster_id(&one.checked), external_ids(&one.checked), spool.add(&one.checked)?, one.findings))
    };
    let rendered: Vec<Result<_, Failure>> = parallel::map(&files, render);
    // Collect all findings, so that a problem in the shared files is reported once.
    let mut findings = Findings::default();
    // Each subfolder is an environment, which may be a cluster of its own.
    let mut first: HashMap<(Option<&Path>, Identity), &Path> = HashMap::new();
    let mut first_with_id: HashMap<String, &Path> = HashMap::new();
    let mut first_on_kafka: HashMap<ExternalId, &Path> = HashMap::new();
    let mut platforms = BTreeMap::new();
    for ((name, file), result) in files.iter().zip(rendered) {
        match result {
            Ok((identity, cluster_id, ids, spooled, more)) => {
                findings.extend(more);
                for id in ids {
                    let other = *first_on_kafka.entry(id.clone()).or_insert(file);
                    findings.extend((other != file).then(|| shared_id(&id, file, other)));
                }
                let identity = (file.parent(), identity);
                if let Some(other) = first.get(&identity) {
                    findings.push(same_platform(&identity.1, file, other));
                } else if let Some(id) = cluster_id {
                    let other = *first_with_id.entry(id.clone()).or_insert(file);
                    if other != file {
                        findings.push(same_cluster_id(&id, file, other));
                    }
                }
                first.entry(identity).or_insert(file);
                platforms.insert(name.clone(), spooled);
            }
            Err(Failure::Findings(more)) => findings.extend(more),
            Err(other) => return Err(other),
        }
    }
    if findings.has_errors() {
        return Err(findings.into());
    }
    output.warn(findings);
    let written = Fleet::open(target, &platforms, &spool, waiting)?.write(args.prune)?;
    let total = format!("{}, {}", counted(files.len(), "platform"), summary(&written, target));
    output.messages.push_str(&total);
    Ok(())
}

/// The name and namespace of a platform. No two platforms in a cluster share both.
type Identity = (String, Option<String>);

struct Prepared {
    identity: Identity,
    checked: crate::check::Checked,
    findings: Findings,
}

fn prepare(
    args: &Render,
    name: &str,
    file: &Path,
    templates: &Templates,
    exceptions: &Exceptions,
) -> Result<Prepared, Failure> {
    let mut one: Input = args.input.clone();
    one.files.push(file.to_path_buf());
    one.file_name = Some(name.to_owned());
    let mut findings = Findings::default();
    let tree = input::tree(&one, &mut findings)?;
    let (platform, checked) = judged(&tree, &one, templates, exceptions, &mut findings)?;
    let checked = with_runner(checked, &platform, &one, templates, exceptions)?;
    let checked = with_kustomization(checked, &platform, args)?.with(mark(true));
    Ok(Prepared { identity: (platform.name, platform.namespace), checked, findings })
}

/// Returns the values files of a fleet, by the name of the directory that each is rendered to. Files that the command
/// line layers below all platforms are not platforms themselves.
fn files(folder: &Path, input: &Input) -> Result<BTreeMap<String, PathBuf>, Failure> {
    let failed = |error| Failure::io("read", folder, error);
    let reach = Reach::new(folder, &input.allow_files).map_err(failed)?;
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        if path.extension().is_some_and(|end| end == "yaml" || end == "yml") {
            found.push(path);
        } else if path.is_dir() {
            let files = ["values.yaml", "values.yml"].map(|name| path.join(name));
            found.extend(files.into_iter().filter(|file| file.exists()));
        }
    }
    let layers: Vec<PathBuf> = input.files.iter().filter_map(|file| file.canonicalize().ok()).collect();
    found.retain(|file| !file.canonicalize().is_ok_and(|file| layers.contains(&file)));
    found.sort();
    let mut findings = Findings::default();
    let mut files: BTreeMap<String, PathBuf> = BTreeMap::new();
    // Names that differ only in case are the same directory on macOS and Windows.
    let mut known: HashMap<String, PathBuf> = HashMap::new();
    for path in found {
        let shown = path.display().to_string();
        if reach.find(&path).map_err(|error| Failure::io("read", &path, error))?.is_none() {
            let sentence = format!("`{shown}` is not a regular file in the folder of the fleet");
            let fix = "replace it by a file, or allow the folder it leads to with `--allow-files DIR`";
            findings.push(Finding::error("file-outside", shown, sentence, fix));
            continue;
        }
        let Some(name) = directory(folder, &path) else {
            let sentence = format!("`{shown}` cannot name the directory of a platform");
            let fix = "rename it: letters, digits and `-` before `.yaml` do";
            findings.push(Finding::error("bad-file-name", shown, sentence, fix));
            continue;
        };
        if let Some(other) = known.insert(name.to_lowercase(), path.clone()) {
            let sentence = format!("`{}` and `{shown}` would be written to the same directory", other.display());
            findings.push(Finding::error("same-directory", shown, sentence, "rename one of them"));
        }
        files.insert(name.to_owned(), path);
    }
    if findings.has_errors() { Err(findings.into()) } else { Ok(files) }
}

/// Returns the name of the directory for a file of the fleet in `folder`: that of the file, or of its subfolder. `None` if
/// it would be hidden, or is not text on one line.
fn directory<'a>(folder: &Path, file: &'a Path) -> Option<&'a str> {
    let subfolder = file.parent().filter(|parent| *parent != folder);
    let name = subfolder.map_or(file.file_stem(), Path::file_name)?.to_str()?;
    (!name.starts_with('.') && !name.contains(|c: char| c.is_control() || c == '\\')).then_some(name)
}

fn same_platform((name, namespace): &Identity, file: &Path, other: &Path) -> Finding {
    let within = namespace.as_ref().map(|namespace| format!(" in the namespace `{namespace}`")).unwrap_or_default();
    let sentence = format!("`{}` and `{}` both render the platform `{name}`{within}", other.display(), file.display());
    let fix = "give one of them another `name` or `namespace`, or a folder of its own if it is for another cluster: \
               `prod/values.yaml`";
    Finding::error("same-platform", file.display().to_string(), sentence, fix)
}

/// Returns the id with which the KRaft nodes of a platform format their disks.
fn cluster_id(checked: &crate::check::Checked) -> Option<String> {
    let sets = checked.objects().iter().filter(|object| object.kind() == "StatefulSet");
    let mut ids = sets.filter_map(|set| pod::env(&set.value["spec"]["template"], "CPGEN_CLUSTER_ID"));
    ids.next().map(str::to_owned)
}

fn same_cluster_id(id: &str, file: &Path, other: &Path) -> Finding {
    let (file, other) = (file.display(), other.display());
    let sentence = format!(
        "`{other}` and `{file}` have the Kafka cluster id {id}, so neither nodes nor tools can tell them apart"
    );
    let fix =
        "give an environment that has no data yet a `kraft.clusterId` of its own; never change the id of one that runs";
    Finding::warning("same-cluster-id", file.to_string(), sentence, fix)
}

/// A name under which a server keeps its state in an external Kafka.
#[derive(Clone, PartialEq, Eq, Hash)]
struct ExternalId {
    /// The first of the bootstrap addresses in alphabetical order.
    kafka: String,
    property: &'static str,
    value: String,
}

/// Returns the groups, topics and service ids that the servers of a platform have in an external Kafka.
fn external_ids(checked: &crate::check::Checked) -> Vec<ExternalId> {
    const IDS: [(&str, &str, Option<&str>); 5] = [
        ("schema-registry.properties", "schema.registry.group.id", None),
        ("schema-registry.properties", "kafkastore.topic", Some("_schemas")),
        ("connect-distributed.properties", "group.id", None),
        ("connect-distributed.properties", "config.storage.topic", None),
        ("ksql-server.properties", "ksql.service.id", None),
    ];
    let files =
        |name: &'static str| checked.objects().iter().filter_map(move |object| object.value["data"][name].as_str());
    if files("server.properties").next().is_some() {
        return Vec::new();
    }
    let id = |text: &str, property: &'static str, default: Option<&str>| {
        let entries = kafka_verdict::properties::read(text);
        let get = |name: &str| entries.iter().find(|entry| entry.name == name).map(|entry| entry.value.as_str());
        let addresses = get("kafkastore.bootstrap.servers").or(get("bootstrap.servers"))?.split(',');
        // A name without a dot is another Kafka in each namespace.
        let kafka =
            addresses.filter_map(|address| address.rsplit('/').next()).filter(|host| host.contains('.')).min()?;
        Some(ExternalId { kafka: kafka.trim().to_owned(), property, value: get(property).or(default)?.to_owned() })
    };
    let of_files = |(file, property, default)| files(file).filter_map(move |text| id(text, property, default));
    IDS.into_iter().flat_map(of_files).collect()
}

fn shared_id(ExternalId { kafka, property, value }: &ExternalId, file: &Path, other: &Path) -> Finding {
    let (file, other) = (file.display(), other.display());
    let sentence =
        format!("`{other}` and `{file}` both have `{property}={value}` on {kafka}, so their servers share state");
    let fix = "give the platform that has no data yet a name of its own; never change that of one that runs";
    Finding::warning("shared-id", file.to_string(), sentence, fix)
}
