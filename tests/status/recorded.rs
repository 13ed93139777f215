//! Each incident on real nodes gets its diagnosis from what the cluster has answered then.
//!
//! `CPGEN_BLESS=1` lets `real::status::incidents` write these recordings again.

use std::fs::File;
use std::path::Path;
use std::time::Duration;

use cpgen::cluster::{
    ApplyMode, Cascade, Error, ErrorKind, Exec, Kubectl, Listing, Logs, ObjectRef, Outline, Patch, Query, Result,
    Server,
};
use serde_json::Value;

use crate::support::incident::{ClientFault, Incident, Recording, Script};
use crate::support::memory::label;

#[test]
fn each_incident_has_its_diagnosis() {
    let wrong = Vec::from_iter(Incident::all().into_iter().filter_map(|incident| {
        let recording = recorded(&incident.recording());
        let platforms = cpgen::commands::status_at(&recording, "streaming", recording.time).unwrap();
        incident.diagnosis(&platforms[0]).err().map(|findings| format!("{}: {findings}", incident.name))
    }));
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn each_fault_of_a_client_has_its_warning() {
    for round in ClientFault::ROUNDS {
        let recording = recorded(&ClientFault::recording(round));
        let platforms = cpgen::commands::status_at(&recording, "streaming", recording.time).unwrap();
        ClientFault::judge(&ClientFault::of_round(round), &platforms[0]).unwrap();
    }
}

#[test]
fn the_revision_of_a_template_is_that_of_kubernetes() {
    let recording = recorded(&Incident::all()[0].recording());
    let set = recording.objects.values().find(|object| object["kind"] == "StatefulSet").unwrap();
    assert_eq!(set["status"]["updateRevision"], cpgen::unstable::revision_of(set));
}

fn recorded(file: &Path) -> Recording {
    let packed = flate2::read::GzDecoder::new(File::open(file).unwrap());
    let recording: Recording = serde_json::from_str(&std::io::read_to_string(packed).unwrap()).unwrap();
    assert_eq!(recording.format, 1);
    recording
}

fn unrecorded<T>() -> Result<T> {
    Err(Error::new(ErrorKind::Unavailable, "this call has not been recorded"))
}

impl Kubectl for Recording {
    fn list(&self, query: &Query) -> Result<Listing> {
        let is_listed = |object: &&Value| {
            query.kinds.contains(&ObjectRef::of(object).resource())
                && query.labels.iter().all(|(key, _)| !label(object, key).is_empty())
        };
        let mut objects = Vec::from_iter(self.objects.values().filter(is_listed).cloned());
        objects.sort_by_key(ObjectRef::of);
        Ok(Listing { objects, ..Listing::default() })
    }

    fn get(&self, _: &str, names: &[ObjectRef]) -> Result<Vec<Value>> {
        Ok(self.objects.values().filter(|object| names.contains(&ObjectRef::of(object))).cloned().collect())
    }

    fn outlines(&self, _: &str, _: &str, _: &[&str]) -> Result<Vec<Outline>> {
        let outline = |line: &str| {
            let mut words = line.split(' ').map(str::to_owned);
            Outline { name: words.next().unwrap(), keys: words.collect(), ..Outline::default() }
        };
        Ok(self.secrets.lines().map(outline).collect())
    }

    fn logs(&self, request: &Logs) -> Result<String> {
        let key = format!("{}{}", request.pod, if request.is_previous { " --previous" } else { "" });
        self.logs.get(&key).cloned().map_or_else(unrecorded, Ok)
    }

    /// The most similar call answers, so that a new task needs no new recording.
    fn exec(&self, request: &Exec) -> Result<String> {
        let shared =
            |script: &Script| script.arguments.iter().filter(|task| request.arguments.contains(&task.as_str())).count();
        let calls = self.scripts.iter().filter(|script| script.pod == request.pod && shared(script) > 0);
        calls.max_by_key(|script| shared(script)).map_or_else(unrecorded, |script| Ok(script.output.clone()))
    }

    fn server(&self) -> Result<Server> {
        unrecorded()
    }

    fn url(&self) -> Result<Option<String>> {
        unrecorded()
    }

    fn default_namespace(&self) -> Result<String> {
        unrecorded()
    }

    fn served<'k>(&self, _: &[&'k str]) -> Result<Vec<&'k str>> {
        unrecorded()
    }

    fn apply(&self, _: &str, _: &[&Value], _: &ApplyMode) -> Result<()> {
        unrecorded()
    }

    fn create(&self, _: &str, _: &[&Value], _: bool) -> Result<()> {
        unrecorded()
    }

    fn patch(&self, _: &str, _: &ObjectRef, _: &Patch) -> Result<()> {
        unrecorded()
    }

    fn delete(&self, _: &str, _: &[ObjectRef], _: Cascade) -> Result<()> {
        unrecorded()
    }

    fn has_changed(&self, _: &Query, _: Duration) -> bool {
        false
    }
}
