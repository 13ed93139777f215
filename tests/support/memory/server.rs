//! The API server, and kubectl in front of it.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::time::Duration;

use cpgen::cluster::{
    ApplyMode, Cascade, DryRun, Error, ErrorKind, Exec, Kubectl, Listing, Logs, ObjectRef, Outline, Patch, Query,
    Result, Server,
};
use serde_json::{Value, json};

use super::admission::no_right;
use super::fields::{self, Path};
use super::{End, Memory, Moment, NAMESPACE, State, World, checksum, label, text};

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Who writes, and how.
#[derive(Clone, Copy)]
pub enum Manager<'a> {
    ClientSide,
    ServerSide(&'a str),
    /// As Helm 3 does: it creates objects, and leaves no annotation.
    Update(&'a str),
}

fn error<T>(kind: ErrorKind, name: &ObjectRef, what: &str) -> Result<T> {
    Err(Error::new(kind, format!("{name} {what}")))
}

fn failure_in_pod(message: &str) -> Error {
    Error::new(ErrorKind::Unavailable, message)
}

impl World {
    /// Applies manifests as another program would. Nothing that it does counts as a violation.
    pub fn apply_all(&mut self, manifests: &[Value], manager: Manager) {
        let violations = self.violations.clone();
        for manifest in manifests {
            let object = self.applied(manifest, manager).unwrap();
            self.store(object);
        }
        self.violations = violations;
    }

    /// Like [`World::apply_all`], but it goes on after a refusal, as kubectl and a sync do.
    pub fn apply_what_is_valid(&mut self, manifests: &[Value], manager: Manager) {
        let valid = manifests.iter().filter(|manifest| self.applied(manifest, manager).is_ok());
        self.apply_all(&Vec::from_iter(valid.cloned()), manager);
    }

    /// Returns the object after an apply, or why the API server refuses it.
    fn applied(&self, manifest: &Value, manager: Manager) -> Result<Value> {
        let name = ObjectRef::of(manifest);
        let live = self.objects.get(&name).unwrap_or(&Value::Null);
        let mut manifest = manifest.clone();
        let mut goes = BTreeSet::new();
        let (own, operation) = match manager {
            Manager::ClientSide => ("kubectl-client-side-apply", "Update"),
            Manager::ServerSide(own) => (own, "Apply"),
            Manager::Update(own) => (own, "Update"),
        };
        if let Manager::ClientSide = manager {
            let (old, new) = (live["metadata"]["annotations"][LAST_APPLIED].as_str(), manifest.to_string());
            if old == Some(new.as_str()) && fields::merged("", live, &manifest) == *live {
                return Ok(live.clone());
            }
            goes = old.map(|old| fields::of_manifest(&old.parse().unwrap())).unwrap_or_default();
            manifest["metadata"]["annotations"][LAST_APPLIED] = new.into();
        }
        let wanted = fields::of_manifest(&manifest);
        let mut object = fields::merged("", live, &manifest);
        let is_same = |path: &Path| {
            fields::at(live, path).is_some_and(|old| Some(old) == fields::at(&object, path) || old.is_object())
        };
        let mut owned: BTreeSet<Path> =
            wanted.iter().filter(|path| operation == "Apply" || !is_same(path)).cloned().collect();
        let mut others = Vec::new();
        for entry in live["metadata"]["managedFields"].as_array().into_iter().flatten() {
            let mut paths = fields::of_set(&entry["fieldsV1"]);
            match entry["manager"] == own && entry["operation"] == operation {
                true if operation == "Apply" => goes = paths,
                true => owned.extend(paths),
                false => {
                    paths.retain(|path| !wanted.contains(path) || is_same(path));
                    others.push((entry.clone(), paths));
                }
            }
        }
        let is_shared = |path: &Path| operation == "Apply" && others.iter().any(|(_, paths)| paths.contains(path));
        let is_wanted = |path: &Path| wanted.range(path.clone()..).next().is_some_and(|next| next.starts_with(path));
        goes.iter()
            .filter(|path| !is_wanted(path) && !is_shared(path))
            .for_each(|path| fields::remove(&mut object, "", path));
        others.push((json!({ "manager": own, "operation": operation, "apiVersion": manifest["apiVersion"] }), owned));
        others.sort_by_key(|(entry, _)| entry["manager"].to_string());
        let mut entries = Vec::new();
        for (mut entry, mut paths) in others {
            paths.retain(|path| goes.is_empty() || fields::at(&object, path).is_some());
            entry["fieldsV1"] = fields::to_set(&paths);
            entries.extend((!paths.is_empty()).then_some(entry));
        }
        object["metadata"]["managedFields"] = entries.into();
        let object = self.admission.mutated(object);
        self.validate(live, &object).map(|()| object)
    }

    fn validate(&self, live: &Value, object: &Value) -> Result<()> {
        let name = ObjectRef::of(object);
        let immutable: &[&str] = match text(live, "/kind") {
            "StatefulSet" => &["selector", "serviceName", "volumeClaimTemplates", "podManagementPolicy"],
            "Job" => &["template"],
            _ => &[],
        };
        match immutable.iter().find(|field| live["spec"][field] != object["spec"][field]) {
            Some(field) => error(ErrorKind::Invalid, &name, &format!("is invalid: {field} is immutable")),
            None if ["minAvailable", "maxUnavailable"].iter().all(|field| !object["spec"][field].is_null()) => {
                error(ErrorKind::Invalid, &name, "is invalid: minAvailable and maxUnavailable cannot be both set")
            }
            None if object["spec"]["updateStrategy"]["type"] == "OnDelete"
                && object["spec"]["updateStrategy"]["rollingUpdate"].is_object() =>
            {
                error(ErrorKind::Invalid, &name, "is invalid: rollingUpdate is only allowed for RollingUpdate")
            }
            None if self.refused.is_some_and(|word| format!("{name} {}", object["spec"]).contains(word)) => {
                error(ErrorKind::Forbidden, &name, "is denied by a policy")
            }
            None => Ok(()),
        }
    }

    /// Returns false if nothing has changed.
    pub fn store(&mut self, mut object: Value) -> bool {
        let name = ObjectRef::of(&object);
        let old = self.objects.get(&name);
        if old == Some(&object) {
            return false;
        }
        self.versions += 1;
        let generation = old.map_or(1, |old| {
            old["metadata"]["generation"].as_u64().unwrap() + u64::from(old["spec"] != object["spec"])
        });
        let metadata = &mut object["metadata"];
        if metadata["uid"].is_null() {
            metadata["uid"] = format!("uid-{}", self.versions).into();
        }
        (metadata["generation"], metadata["resourceVersion"]) = (generation.into(), self.versions.to_string().into());
        if metadata["namespace"].is_null() {
            metadata["namespace"] = NAMESPACE.into();
        }
        let old = self.objects.insert(name, object.clone());
        self.react(old.as_ref(), Some(&object));
        true
    }

    /// Returns false if there is no such object.
    pub fn remove(&mut self, name: &ObjectRef, cascade: Cascade) -> bool {
        let Some(old) = self.objects.remove(name) else { return false };
        if cascade == Cascade::Background {
            self.react(Some(&old), None);
            self.objects.retain(|_, pod| pod["metadata"]["ownerReferences"][0]["uid"] != old["metadata"]["uid"]);
        }
        true
    }
}

impl State {
    /// Fails at once, and for good, if the run has been killed.
    fn check(&self) -> Result<()> {
        if self.is_dead { Err(Error::new(ErrorKind::NoKubectl, "killed")) } else { Ok(()) }
    }

    fn allow(&self, what: &str) -> Result<()> {
        match self.world.forbidden.contains(&what) {
            true => Err(Error::new(ErrorKind::Forbidden, format!("you may not use {what}"))),
            false => Ok(()),
        }
    }

    fn authorize(&self, verb: &str, name: &ObjectRef) -> Result<()> {
        self.world.admission.authorize(verb, &name.resource())
    }

    fn delete_seen(&mut self, seen: &Value, cascade: Cascade) -> Result<()> {
        let name = ObjectRef::of(seen);
        match self.world.objects.get(&name) {
            Some(live) if live["metadata"]["uid"] != seen["metadata"]["uid"] => {
                error(ErrorKind::Conflict, &name, "has another UID")
            }
            _ if self.world.undeletable == Some(&name.kind) => Ok(()),
            Some(_) if name.kind == "pod" && self.world.is_lost(&name.name) => {
                self.world.stop_server(&name.name);
                self.world.edit(&name.to_string(), |pod| {
                    pod["metadata"]["deletionTimestamp"] = "2027-01-15T08:00:00Z".into()
                });
                Ok(())
            }
            Some(live) if self.world.is_finalized_later(live) => {
                let mut object = live.clone();
                object["metadata"]["deletionTimestamp"] = "2027-01-15T08:00:00Z".into();
                self.authorize("delete", &name)?;
                self.write(&name, Some(object), cascade)
            }
            _ => self.write(&name, None, cascade),
        }
    }

    /// Changes one object, or deletes it, and kills the run if it is time.
    fn write(&mut self, name: &ObjectRef, object: Option<Value>, cascade: Cascade) -> Result<()> {
        self.check()?;
        self.witness.trace.note_change();
        let verb = match object {
            Some(_) if self.world.objects.contains_key(name) => "patch",
            Some(_) => "create",
            None => "delete",
        };
        self.authorize(verb, name)?;
        // The spec of a Job that has started has its UID, and so is always new.
        let spec = |object: &Value| {
            if name.kind == "job" { object["spec"]["suspend"].clone() } else { object["spec"].clone() }
        };
        let kill_stride = match self.end {
            End::AtNewWrite => Some(1),
            End::AtEveryNthNewWrite(stride) => Some(stride),
            _ => None,
        };
        // Only these runs need the checksum, which takes long for a jar.
        let noted = object.as_ref().filter(|_| kill_stride.is_some());
        let content = noted.map(|object| checksum(&json!([spec(object), object["data"], object["binaryData"]])));
        // After the record that ends a plan, the same command would be a new run.
        let is_last = object.as_ref().is_some_and(|object| object["data"]["stage"] == "")
            && self.world.objects.get(name).is_some_and(|record| record["data"]["stage"] != "");
        self.judge_write(name, object.as_ref(), cascade);
        let has_changed = match object {
            Some(object) => self.world.store(object),
            None => self.world.remove(name, cascade),
        };
        if has_changed && name.kind != "lease" {
            self.writes += 1;
            let write = format!("{name} {content:?}");
            if let Some(stride) = kill_stride.filter(|_| !is_last)
                && self.world.known_writes.insert(write)
            {
                self.has_new_write |= self.world.known_writes.len().is_multiple_of(stride);
            }
            let is_awaited_job =
                matches!(self.end, End::AfterJob(part) if name.kind == "job" && name.name.contains(part));
            self.is_dead = self.has_new_write && name.kind == "statefulset"
                || self.end == End::AfterWrites(self.writes)
                || is_awaited_job;
        }
        Ok(())
    }
}

impl Memory {
    fn call<T: Debug>(&self, moment: Moment, answer: impl FnOnce(&mut State) -> Result<T>) -> Result<T> {
        let mut state = self.state();
        state.calls += 1;
        let result = state.check().and_then(|()| state.disturbed(moment, answer));
        state.is_dead |= state.has_new_write;
        result
    }

    fn read<T: Debug>(&self, what: &str, answer: impl FnOnce(&mut State) -> Result<T>) -> Result<T> {
        self.call(Moment::Read, |state| state.allow(what).and_then(|()| answer(state)))
    }
}

impl Kubectl for Memory {
    fn server(&self) -> Result<Server> {
        self.read("", |_| {
            Ok(Server { context: Some("memory".to_owned()), version: "v1.34.0".to_owned(), minor: Some(34) })
        })
    }

    fn url(&self) -> Result<Option<String>> {
        self.read("", |_| Ok(Some("https://memory.test:443".to_owned())))
    }

    fn default_namespace(&self) -> Result<String> {
        self.read("", |_| Ok(NAMESPACE.to_owned()))
    }

    fn served<'k>(&self, kinds: &[&'k str]) -> Result<Vec<&'k str>> {
        Ok(kinds.to_vec())
    }

    fn list(&self, query: &Query) -> Result<Listing> {
        let has_label = |object: &Value, (key, wanted): &(String, Option<String>)| {
            wanted.as_ref().map_or(!label(object, key).is_empty(), |wanted| label(object, key) == wanted)
        };
        let is_history = query.labels.iter().any(|(key, _)| key == "cpgen.dev/history" || key == "cpgen.dev/stored");
        let has_kind = |kind: &str| query.kinds.iter().any(|listed| listed == kind);
        let moment = if is_history {
            Moment::Bookkeeping
        } else if has_kind("statefulset.apps") && has_kind("configmap") {
            Moment::Listing
        } else {
            Moment::Read
        };
        self.call(moment, |state| {
            let refusal = |kind: &str| state.allow(kind).and(state.world.admission.authorize("list", kind)).err();
            let refused = query.kinds.iter().filter_map(|kind| Some((kind.clone(), refusal(kind)?)));
            let mut listing = Listing { objects: Vec::new(), unread: refused.collect() };
            let is_listed = |kind: String| query.kinds.contains(&kind) && !listing.unread.contains_key(&kind);
            let of_kinds = state.world.objects.iter().filter(|(name, _)| is_listed(name.resource()));
            let found = of_kinds.filter(|(_, object)| query.labels.iter().all(|wanted| has_label(object, wanted)));
            listing.objects = state.witness.see(found.map(|(_, object)| object.clone()).collect());
            state.time += state.world.latency * listing.objects.len() as u32 / 10;
            let readable = query.kinds.iter().filter(|kind| !listing.unread.contains_key(*kind));
            listing.objects.extend(readable.filter_map(|kind| state.world.policy_object(kind)));
            Ok(listing)
        })
    }

    fn get(&self, _: &str, names: &[ObjectRef]) -> Result<Vec<Value>> {
        if names.is_empty() {
            return Ok(Vec::new());
        }
        self.call(Moment::of(names, Moment::Read), |state| {
            names.iter().try_for_each(|name| state.allow(&name.kind).and(state.authorize("get", name)))?;
            if names == [ObjectRef::new("", "Namespace", NAMESPACE)] {
                return Ok(Vec::from_iter(state.world.policy_object("namespace")));
            }
            Ok(state.witness.see(names.iter().filter_map(|name| state.world.objects.get(name).cloned()).collect()))
        })
    }

    /// Every Secret exists, with the keys that the platforms of the tests read, unless it is among the missing ones.
    fn outlines(&self, _: &str, kind: &str, names: &[&str]) -> Result<Vec<Outline>> {
        let keys = ["client", "controller", "internal"].map(str::to_owned);
        let outline = |name: &str, object: &Value| {
            let owners = object["metadata"]["ownerReferences"].as_array().into_iter().flatten();
            let owners = owners.map(|owner| text(owner, "/uid").to_owned()).collect();
            let own = ["data", "binaryData"].into_iter().filter_map(|part| object[part].as_object()).flatten();
            let keys = keys.iter().chain(own.map(|(key, _)| key)).cloned().collect();
            Outline { name: name.to_owned(), keys, owners, is_default: true, is_deleted: false }
        };
        self.read(&kind.to_lowercase(), |state| {
            let is_map = kind.eq_ignore_ascii_case("ConfigMap");
            let stored = state.world.of_kind(if is_map { "ConfigMap" } else { "Secret" });
            let stored = stored.map(|object| outline(text(object, "/metadata/name"), object));
            let exists = |name: &&&str| !is_map && !state.world.missing_secrets.contains(name);
            let assumed =
                names.iter().chain(&["standard", "fast", "local", "crashing", "scarce", "far"]).filter(exists);
            Ok(stored.chain(assumed.map(|name| outline(name, &Value::Null))).collect())
        })
    }

    fn apply(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<()> {
        self.apply_and_read(namespace, objects, mode).map(drop)
    }

    fn apply_and_read(&self, _: &str, objects: &[&Value], mode: &ApplyMode) -> Result<Vec<Value>> {
        let manager = if mode.is_server_side { Manager::ServerSide(mode.manager()) } else { Manager::ClientSide };
        if objects.is_empty() {
            return Ok(Vec::new());
        }
        self.call(Moment::of_manifests(objects, mode.is_dry_run), |state| {
            let mut result = Ok(());
            for manifest in objects {
                match state.world.applied(manifest, manager) {
                    Ok(_) if mode.is_dry_run => {}
                    Ok(object) => state.write(&ObjectRef::of(manifest), Some(object), Cascade::Background)?,
                    Err(refusal) => result = Err(refusal),
                }
            }
            state
                .world
                .sent
                .extend(objects.iter().filter(|_| !mode.is_dry_run).map(|one| ObjectRef::of(one).to_string()));
            state.applies += usize::from(!mode.is_dry_run && mode.manager() != "cpgen");
            state.is_dead |= state.end == End::AfterApplies(state.applies);
            let stored = objects.iter().filter_map(|manifest| state.world.objects.get(&ObjectRef::of(manifest)));
            result.map(|()| state.witness.see(stored.cloned().collect()))
        })
    }

    fn create(&self, _: &str, objects: &[&Value], is_dry_run: bool) -> Result<()> {
        self.call(Moment::of_manifests(objects, is_dry_run), |state| {
            objects.iter().try_for_each(|object| {
                let name = ObjectRef::of(object);
                state.world.validate(&Value::Null, object)?;
                match state.world.objects.contains_key(&name) {
                    true => error(ErrorKind::Conflict, &name, "exists"),
                    false if is_dry_run => Ok(()),
                    false => {
                        state.write(&name, Some(state.world.admission.mutated((*object).clone())), Cascade::Background)
                    }
                }
            })
        })
    }

    fn dry_run(&self, _: &str, request: &DryRun) -> Result<Value> {
        self.read("", |state| {
            let world = &state.world;
            let (live, object) = match *request {
                DryRun::Create(pod) if pod["kind"] == "Pod" => {
                    state.allow("pods/create").map_err(|_| no_right("create", "pods"))?;
                    return state.authorize("create", &ObjectRef::of(pod)).and(world.admit_pod(pod.clone(), true));
                }
                DryRun::Create(object) => (&Value::Null, object.clone()),
                DryRun::Merge { name, patch } => {
                    let Some(live) = world.objects.get(name) else {
                        return error(ErrorKind::NotFound, name, "is gone");
                    };
                    let mut object = live.clone();
                    json_patch::merge(&mut object, patch);
                    (live, object)
                }
            };
            let object = world.admission.mutated(object);
            world.validate(live, &object).map(|()| object)
        })
    }

    fn patch(&self, _: &str, name: &ObjectRef, patch: &Patch) -> Result<()> {
        self.call(Moment::of([name], Moment::Write), |state| {
            let Some(mut object) = state.world.objects.get(name).cloned() else {
                return error(ErrorKind::NotFound, name, "is gone");
            };
            let is_for_another = |patch: &Value| {
                let differs = |field: &&str| {
                    patch["metadata"].get(field).is_some_and(|named| *named != object["metadata"][field])
                };
                ["uid", "resourceVersion"].iter().any(differs)
            };
            match patch {
                Patch::Merge(patch) if is_for_another(patch) => {
                    return error(ErrorKind::Conflict, name, "has been modified");
                }
                Patch::Merge(patch) => json_patch::merge(&mut object, patch),
                Patch::Json(patch) => {
                    if json_patch::patch(
                        &mut object,
                        &serde_json::from_value::<json_patch::Patch>(patch.clone()).unwrap(),
                    )
                    .is_err()
                    {
                        return error(ErrorKind::Invalid, name, "fails a test");
                    }
                }
            }
            state.write(name, Some(object), Cascade::Background)
        })
    }

    fn delete(&self, _: &str, names: &[ObjectRef], cascade: Cascade) -> Result<()> {
        if names.is_empty() {
            return Ok(());
        }
        let delete = |state: &mut State| names.iter().try_for_each(|name| state.write(name, None, cascade));
        self.call(Moment::of(names, Moment::Write), delete)
    }

    fn delete_seen(&self, _: &str, seen: &[&Value], cascade: Cascade) -> Result<()> {
        if seen.is_empty() {
            return Ok(());
        }
        self.call(Moment::of_manifests(seen, false), |state| {
            state.allow(if seen[0]["kind"] == "Pod" { "pods/delete" } else { "" })?;
            seen.iter().try_for_each(|object| state.delete_seen(object, cascade))
        })
    }

    fn delete_within(&self, namespace: &str, pod: &Value, grace: Duration) -> Result<()> {
        if let Some(truth) = &mut self.state().world.truth {
            truth.graces.push((text(pod, "/metadata/name").to_owned(), grace.as_secs()));
        }
        self.delete_seen(namespace, &[pod], Cascade::Background)
    }

    fn evict(&self, _: &str, pod: &Value) -> Result<bool> {
        self.call(Moment::Write, |state| {
            state.allow("pods/eviction")?;
            if state.world.refused == Some("eviction") {
                return Err(Error::new(ErrorKind::Forbidden, "admission webhook \"guard\" denied the request"));
            }
            if state.world.is_budget_spent || state.world.lacks_ready_peers(pod) {
                return Ok(false);
            }
            state.delete_seen(pod, Cascade::Background).map(|()| true)
        })
    }

    fn logs(&self, request: &Logs) -> Result<String> {
        self.read("pods/log", |state| {
            if let Some(truth) = &state.world.truth
                && let Some(server) = truth.find(request.pod)
            {
                return truth.log(&truth.servers[server]).map_err(failure_in_pod);
            }
            let pod = state.world.objects.get(&ObjectRef::new("", "Pod", request.pod));
            let own = pod.and_then(|pod| pod["status"]["log"].as_str());
            Ok(state.world.slow_log().unwrap_or_else(|| own.unwrap_or(state.world.log).to_owned()))
        })
    }

    fn exec(&self, request: &Exec) -> Result<String> {
        self.read("pods/exec", |state| {
            if let Some(truth) = &mut state.world.truth
                && let Some(server) = truth.find(request.pod)
            {
                return truth.exec(server, request.arguments).map_err(failure_in_pod);
            }
            let is_open = state.world.kafka.as_ref().is_some_and(|kafka| kafka.closed != Some(request.pod));
            if request.arguments.contains(&"kafka-leader-election") {
                state.witness.trace.note_change();
            }
            let answer = state.world.survey(request.arguments).filter(|_| is_open);
            answer.ok_or(Error::new(ErrorKind::Unavailable, "no process runs here"))
        })
    }

    fn deleted_job(&self, seen: &Value) -> Result<Option<Value>> {
        let is_seen = |job: &&Value| job["metadata"]["uid"] == seen["metadata"]["uid"];
        self.read("", |state| Ok(state.world.cleaned_jobs.iter().flatten().find(is_seen).cloned()))
    }

    /// The controllers take one step in each second.
    fn has_changed(&self, _: &Query, longest: Duration) -> bool {
        let mut state = self.state();
        let second = state.time.as_secs();
        state.time += longest;
        state.witness.end_look();
        !state.is_dead && state.time.as_secs() > second && state.world.step()
    }
}
