//! `cpgen report`: one archive with all that a bug report needs. It asks for no Secret.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::write::GzEncoder;
use kube_verdict::source::{counted, visible};
use kube_verdict::yaml;
use serde_json::{Value, json};
use time::OffsetDateTime;

use super::running::{Reader, target, unread};
use super::status::screen;
use super::{Failure, Output, history};
use crate::apply::{KINDS, locate};
use crate::cli::Report;
use crate::cluster::{ErrorKind, Kubectl, Logs, ObjectRef, Process, Query};
use crate::manifest::json::text;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::Pod;
use crate::observe::{self, pod, record};
use crate::parallel;
use crate::passwords::Scrubber;

/// The version of the layout of the archive.
const FORMAT: u32 = 1;

/// What has been read, before its passwords are removed.
#[derive(Default)]
struct Material {
    texts: BTreeMap<String, String>,
    objects: BTreeMap<ObjectRef, Value>,
    events: Vec<Value>,
    status: Value,
    /// What could not be read, each with the reason.
    gaps: Vec<String>,
}

pub fn run(args: &Report, output: &mut Output) -> Result<(), Failure> {
    let reader = Reader::connect(Process::pinned(target(&args.address.connection)).map_err(unread)?);
    let kubectl = reader.kubectl();
    let server = kubectl.server().map_err(unread)?;
    let name = args.platform.as_deref().or(args.address.name.as_deref());
    let (namespace, platform) = locate(&kubectl, args.address.namespace.as_deref(), name).map_err(unread)?;
    let mut material = Material::default();
    material.read(&kubectl, &namespace, &platform);
    if material.objects.is_empty() && material.gaps.is_empty() {
        let sentence =
            format!("there is no platform {platform} in namespace {namespace}; `cpgen status -A` looks everywhere");
        return Err(Failure::Io(anyhow::anyhow!(sentence)));
    }
    material.read_logs(&kubectl, &namespace, args.tail);
    let now = OffsetDateTime::now_utc();
    let (hour, minute, second) = now.to_hms();
    let stem = format!("{platform}-report-{}-{hour:02}{minute:02}{second:02}", now.date());
    let about = json!({ "format": FORMAT, "cpgen": env!("CARGO_PKG_VERSION"), "kubernetes": server.version, "name": platform, "namespace": namespace });
    material.texts.insert("report.json".to_owned(), format!("{about:#}\n"));
    let gaps = material.gaps.len();
    let path = args.output.clone().unwrap_or_else(|| PathBuf::from(format!("{stem}.tar.gz")));
    let archive =
        archive(&stem, &material.files(), now.unix_timestamp()).map_err(|error| Failure::io("write", &path, error))?;
    if path == Path::new("-") {
        output.text = archive;
    } else {
        save(&path, &archive).map_err(|error| Failure::io("write", &path, error))?;
        output.messages.push_str(&format!("wrote {}\n", visible(path.display())));
    }
    output.messages.push_str("note: read it before you share it, because cpgen cannot recognise every password\n");
    if gaps > 0 {
        output
            .messages
            .push_str(&format!("note: {} could not be read; gaps.txt in it says why\n", counted(gaps, "part")));
    }
    Ok(())
}

impl Material {
    fn read(&mut self, kubectl: &dyn Kubectl, namespace: &str, platform: &str) {
        match observe::read(kubectl, namespace, platform, observe::Depth::Applications) {
            Ok(None) => {}
            Ok(Some(observation)) => {
                let health = observe::diagnose(&observation);
                self.gaps.extend(health.findings.unknown.iter().map(|gap| format!("status: {}", gap.headline())));
                self.status = json!(health);
                self.texts.insert("status.txt".to_owned(), screen::draw(&health, false));
                match observe::topic_configs(kubectl, namespace, &observation.pods) {
                    observe::Fact::Known(topics) => {
                        yaml::write(&topics, self.texts.entry("topics.yaml".to_owned()).or_default());
                    }
                    observe::Fact::Unknown(reason) => self.gaps.push(format!("topic configs: {reason}")),
                }
                // The pods and PVCs of a takeover lack the label.
                self.add(observation.pods.into_iter().chain(observation.claims));
            }
            Err(error) => self.gaps.push(format!("status: {error}")),
        }
        let all = Query::new(
            Some(namespace),
            &Vec::from_iter(KINDS.split_whitespace().chain(["pod", "persistentvolumeclaim"])),
        );
        let of_apply = Query::new(Some(namespace), &["configmap", "lease.coordination.k8s.io"]);
        for query in [all.label(PLATFORM_LABEL, Some(platform)), of_apply.label(record::LABEL, Some(platform))] {
            let objects = self.list(kubectl, &query);
            self.add(objects);
        }
        match observe::history::read(kubectl, namespace, platform) {
            Ok(revisions) => drop(self.texts.insert("history.txt".to_owned(), history::text(&revisions))),
            Err(error) => self.gaps.push(format!("history: {error}")),
        }
        self.events = self.list(kubectl, &Query::new(Some(namespace), &["event"]));
        let names: BTreeSet<&str> = self.objects.keys().map(|object| object.name.as_str()).collect();
        // The pods of a workload begin with its name, also those that are gone.
        let is_own =
            |name: &str| names.contains(name) || name.match_indices('-').any(|(end, _)| names.contains(&name[..end]));
        self.events.retain(|event| is_own(text(event, "/involvedObject/name")));
    }

    fn add(&mut self, objects: impl IntoIterator<Item = Value>) {
        self.objects.extend(objects.into_iter().map(|object| (ObjectRef::of(&object), object)));
    }

    fn list(&mut self, kubectl: &dyn Kubectl, query: &Query) -> Vec<Value> {
        match kubectl.list(query) {
            Ok(listing) => {
                let refused = listing.unread.iter().filter(|(_, error)| error.kind != ErrorKind::UnknownKind);
                self.gaps.extend(refused.map(|(kind, error)| format!("{kind}: {error}")));
                listing.objects
            }
            Err(error) => {
                self.gaps.push(format!("{}: {error}", query.kinds.join(", ")));
                Vec::new()
            }
        }
    }

    fn read_logs(&mut self, kubectl: &dyn Kubectl, namespace: &str, tail: usize) {
        let mut requests = Vec::new();
        for own in self.objects.values().filter(|object| object["kind"] == "Pod") {
            for status in Pod(own).all_containers() {
                let current = Logs {
                    has_times: false,
                    namespace,
                    pod: pod::name(own),
                    container: Some(status.name()),
                    is_previous: false,
                    tail: Some(tail),
                };
                let has_ended_before = status.previous_exit().is_some();
                requests.extend((has_ended_before || status.waiting().is_none()).then_some(current));
                requests.extend(has_ended_before.then_some(Logs { is_previous: true, ..current }));
            }
        }
        let logs: Vec<_> = parallel::map(&requests, |request| kubectl.logs(request));
        for (request, log) in requests.iter().zip(logs) {
            let ending = if request.is_previous { "previous.log" } else { "log" };
            let path = format!("logs/{}/{}.{ending}", request.pod, request.container.unwrap_or_default());
            match log {
                Ok(log) => drop(self.texts.insert(path, log)),
                Err(error) => self.gaps.push(format!("{path}: {error}")),
            }
        }
    }

    /// Returns the files of the archive. Nothing reaches it in another way, so all of it is scrubbed.
    fn files(mut self) -> BTreeMap<String, String> {
        let mut scrubber = Scrubber::default();
        let mut documents: Vec<(String, Value)> = self
            .objects
            .into_iter()
            .map(|(name, object)| (format!("objects/{}/{}.yaml", name.kind, name.name), object))
            .collect();
        documents.iter_mut().for_each(|(_, object)| scrubber.object(object));
        self.events
            .sort_by_cached_key(|event| format!("{}{}", text(event, "/lastTimestamp"), text(event, "/eventTime")));
        let line = |event: &Value| {
            let fields = [
                "/lastTimestamp",
                "/eventTime",
                "/type",
                "/reason",
                "/involvedObject/kind",
                "/involvedObject/name",
                "/message",
            ];
            Vec::from_iter(fields.map(|field| text(event, field)).into_iter().filter(|field| !field.is_empty()))
                .join(" ")
                + "\n"
        };
        self.texts.insert("events.txt".to_owned(), self.events.iter().map(line).collect());
        self.texts.insert("gaps.txt".to_owned(), self.gaps.iter().map(|gap| gap.clone() + "\n").collect());
        self.texts.values_mut().for_each(|text| *text = scrubber.log(text));
        map_strings(&mut self.status, &mut |text| scrubber.log(text));
        let without_known = scrubber.finish();
        let mut files: BTreeMap<String, String> =
            self.texts.into_iter().map(|(path, text)| (path, without_known(&text))).collect();
        // YAML and JSON would escape some characters of a password.
        for (path, mut document) in documents {
            map_strings(&mut document, &mut |text| without_known(text));
            yaml::write(&document, files.entry(path).or_default());
        }
        map_strings(&mut self.status, &mut |text| without_known(text));
        files.insert("status.json".to_owned(), format!("{:#}\n", self.status));
        files
    }
}

fn map_strings(value: &mut Value, change: &mut impl FnMut(&str) -> String) {
    match value {
        Value::String(text) => *text = change(text),
        Value::Array(list) => list.iter_mut().for_each(|item| map_strings(item, change)),
        Value::Object(map) => map.values_mut().for_each(|item| map_strings(item, change)),
        _ => {}
    }
}

fn archive(folder: &str, files: &BTreeMap<String, String>, time: i64) -> io::Result<Vec<u8>> {
    let mut builder = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::default()));
    for (path, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        header.set_mode(0o644);
        header.set_mtime(time.unsigned_abs());
        builder.append_data(&mut header, format!("{folder}/{path}"), content.as_bytes())?;
    }
    builder.into_inner()?.finish()
}

/// Writes the whole file or none, and overwrites nothing.
fn save(path: &Path, content: &[u8]) -> io::Result<()> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let mut draft = tempfile::NamedTempFile::new_in(folder)?;
    draft.write_all(content)?;
    draft.persist_noclobber(path).map(drop).map_err(|failure| failure.error)
}
