//! The controllers of StatefulSets, Deployments, Jobs and PVCs, and what the Jobs do to Kafka.
//!
//! A pod with the annotation `crash` never gets ready, nor does a node that is older than the metadata. A Job ends only while all nodes are ready.

use cpgen::cluster::ObjectRef;
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::admission::{SIDECAR, main_container};
use super::{SlowStart, World, checksum, label, text};

const STAGE: &str = "cpgen.dev/stage";
const REVISION: &str = "controller-revision-hash";
/// The annotation with the number of replicas while a backup has stopped the pods.
const STOPPED: &str = "stopped";
/// The step at which the pods of a [`World::retried`] Job fail. A wait has read the first pod's log before.
const RETRY_STEP: u64 = 10;

fn name(object: &Value) -> &str {
    text(object, "/metadata/name")
}

fn replicas(workload: &Value) -> u64 {
    workload["spec"]["replicas"].as_u64().unwrap_or(1)
}

pub(super) fn is_ready(pod: &Value) -> bool {
    pod["status"]["conditions"][0]["status"] == "True"
}

fn claims(set: &Value) -> impl Iterator<Item = &Value> {
    set["spec"]["volumeClaimTemplates"].as_array().into_iter().flatten()
}

fn is_unbound(claim: &Value) -> bool {
    claim["status"]["phase"] == "Pending"
}

/// The class `scarce` has volumes only for trials, whose PVCs have an owner. No VolumeAttributesClass `missing` exists.
fn gets_no_volume(claim: &Value) -> bool {
    claim["spec"]["storageClassName"] == "scarce" && claim["metadata"]["ownerReferences"].is_null()
        || claim["spec"]["volumeAttributesClassName"] == "missing"
}

/// Names what a StatefulSet shall be.
fn goal(set: &Value) -> String {
    format!("{} x{} {}", name(set), replicas(set), checksum(&set["spec"]["template"]))
}

impl World {
    /// Lets the controllers work until nothing changes.
    pub fn settle(&mut self) {
        while self.step() {}
    }

    /// Lets each controller take one step. Returns false if none had anything to do.
    pub fn step(&mut self) -> bool {
        let is_active = |name: &&ObjectRef| ["statefulset", "deployment", "job"].contains(&&*name.kind);
        let (names, before): (Vec<ObjectRef>, _) =
            (self.objects.keys().filter(is_active).cloned().collect(), self.versions);
        for name in names {
            let object = &self.objects[&name];
            let mut status = match &*name.kind {
                "statefulset" => self.roll(&object.clone()),
                "job" if object["status"]["conditions"].is_null() => self.run_job(&object.clone()),
                "job" => object["status"].clone(),
                _ => {
                    let count = replicas(object);
                    json!({ "replicas": count, "updatedReplicas": count, "availableReplicas": count, "readyReplicas": count })
                }
            };
            let object = &self.objects[&name];
            status["observedGeneration"] = object["metadata"]["generation"].clone();
            if object["status"] != status {
                let mut object = object.clone();
                object["status"] = status;
                self.store(object);
            }
        }
        if let Some(cleaned) = &mut self.cleaned_jobs {
            let ended =
                self.objects.extract_if(.., |name, job| name.kind == "job" && job["status"]["conditions"].is_array());
            cleaned.extend(ended.map(|(_, job)| job));
        }
        self.replicate();
        self.run_servers();
        self.versions > before
    }

    /// Follows a write.
    pub(super) fn react(&mut self, old: Option<&Value>, new: Option<&Value>) {
        let Some(object) = new.or(old) else { return };
        self.follow_finalizers(old, new);
        let live_files = self.get(&format!("configmap/{}-live", name(object)));
        let is_planned_stop = live_files.is_some_and(|map| map["data"]["stop-until"].is_string());
        match text(object, "/kind") {
            "Pod" if new.is_none() => self.stop_node(object),
            "StatefulSet" if new.is_none() && is_planned_stop => {
                let is_broker = |pod: &Value| label(pod, "app.kubernetes.io/name") == "kafka";
                if !is_broker(object) && self.of_kind("Pod").any(is_broker) {
                    self.violations.push(format!("{} stops before the brokers", name(object)));
                }
            }
            "StatefulSet"
                if old.map(|set| &set["spec"]) != new.map(|set| &set["spec"])
                    && object["metadata"]["annotations"][STOPPED].is_null() =>
            {
                new.into_iter().for_each(|set| self.note(format!("start {}", goal(set))));
                let is_broker = label(object, "app.kubernetes.io/name") == "kafka";
                let pods = (new.map_or(0, replicas)..old.map_or(0, replicas))
                    .map(|ordinal| format!("{}-{ordinal}", name(object)));
                let full: Vec<String> = pods.filter(|pod| is_broker && !self.drained.contains(pod)).collect();
                self.violations.extend(full.iter().map(|pod| format!("{pod} stops with its partitions")));
            }
            "StatefulSet" if !object["metadata"]["annotations"][STOPPED].is_null() && replicas(object) > 0 => {
                self.violations.push(format!("{} starts during a backup", name(object)));
            }
            "Job" if old.is_none() && !label(object, STAGE).is_empty() => {
                self.note(format!("start {}", name(object)));
                self.jobs_started += 1;
                self.has_moves |= ["balance", "drain"].contains(&label(object, STAGE));
            }
            "PersistentVolumeClaim" if old.is_some_and(is_unbound) || old.is_none() && gets_no_volume(object) => {
                if old.zip(new).is_some_and(|(old, new)| old["spec"] != new["spec"]) {
                    self.violations.push(format!("the spec of {} changes although it is not bound", name(object)));
                }
                if let Some(claim) = self.objects.get_mut(&ObjectRef::of(object)) {
                    claim["status"] = json!({ "phase": "Pending" });
                }
            }
            "PersistentVolumeClaim" if new.is_some() => {
                let mut claim = object.clone();
                let requests = &object["spec"]["resources"]["requests"];
                let size = Quantity::parse(text(requests, "/storage"));
                if self.largest_volume.is_some_and(|largest| size > Quantity::parse(largest)) {
                    let status = &mut claim["status"];
                    status["allocatedResources"] = requests.clone();
                    status["allocatedResourceStatuses"] = json!({ "storage": "ControllerResizeInfeasible" });
                    status["conditions"] =
                        json!([{ "type": "ControllerResizeError", "status": "True", "message": "too large" }]);
                } else if self.is_resize_blocked {
                    claim["status"]["conditions"] = json!([{ "type": "ControllerResizeError", "status": "True", "message": "code = FailedPrecondition" }]);
                } else {
                    claim["status"] = json!({ "phase": "Bound", "capacity": requests });
                }
                match object["spec"]["volumeAttributesClassName"].as_str() {
                    Some(class @ "infeasible") => {
                        claim["status"]["modifyVolumeStatus"] =
                            json!({ "targetVolumeAttributesClassName": class, "status": "Infeasible" });
                    }
                    Some(class) => claim["status"]["currentVolumeAttributesClassName"] = class.into(),
                    None => {}
                }
                self.objects.insert(ObjectRef::of(object), claim);
            }
            _ => {}
        }
    }

    fn pod(&mut self, owner: &Value, pod_name: &str) -> Value {
        let template = &owner["spec"]["template"];
        let mut pod =
            json!({ "apiVersion": "v1", "kind": "Pod", "metadata": template["metadata"], "spec": { "volumes": [] } });
        pod["metadata"]["name"] = pod_name.into();
        pod["metadata"]["labels"][REVISION] = checksum(template).into();
        pod["metadata"]["ownerReferences"] =
            json!([{ "kind": owner["kind"], "name": name(owner), "uid": owner["metadata"]["uid"] }]);
        for claim in claims(owner) {
            let pvc = format!("{}-{pod_name}", name(claim));
            // A PVC that is being deleted has gone with its pod.
            let reference = ObjectRef::new("", "PersistentVolumeClaim", &pvc);
            if self.objects.get(&reference).is_none_or(|old| !old["metadata"]["deletionTimestamp"].is_null()) {
                self.objects.remove(&reference);
                let metadata = json!({ "name": pvc, "labels": owner["spec"]["selector"]["matchLabels"] });
                self.store(json!({ "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": claim["spec"] }));
            }
            let volume = json!({ "name": name(claim), "persistentVolumeClaim": { "claimName": pvc } });
            pod["spec"]["volumes"].as_array_mut().unwrap().push(volume);
        }
        let crashes = !template["metadata"]["annotations"]["crash"].is_null() || !self.reads_metadata(template);
        let last = json!({ "terminated": { "exitCode": 137, "reason": "OOMKilled" } });
        let container = json!({ "name": "main", "ready": false, "restartCount": 5, "state": last, "lastState": last });
        let mut ready = json!({ "type": "Ready", "status": if crashes { "False" } else { "True" } });
        if let Some(time) = self.uncounted_since {
            ready["lastTransitionTime"] = json!(time);
        }
        pod["status"] = json!({ "phase": "Running", "conditions": [ready], "containerStatuses": Vec::from_iter(crashes.then_some(container)) });
        if self.pending.contains(&pod_name) {
            pod["status"] = json!({ "phase": "Pending" });
        }
        self.start_node(&mut pod, template);
        self.report_server(&mut pod);
        self.admission.mutated(pod)
    }

    /// Starts the pods that are missing, or else stops one that is too many or old. Returns the status.
    fn roll(&mut self, set: &Value) -> Value {
        let (count, revision) = (replicas(set), checksum(&set["spec"]["template"]));
        let reference = |ordinal: u64| ObjectRef::new("", "Pod", &format!("{}-{ordinal}", name(set)));
        let missing: Vec<u64> = (0..count).filter(|ordinal| !self.objects.contains_key(&reference(*ordinal))).collect();
        for ordinal in &missing {
            if self.refusal_of_pods(set).is_some() {
                break;
            }
            if self.stays_missing(&reference(*ordinal).name) {
                continue;
            }
            let pod = self.pod(set, &reference(*ordinal).name);
            self.drained.remove(name(&pod));
            self.store(pod);
        }
        let pods = |world: &World| {
            (0..10)
                .filter_map(|ordinal| Some((ordinal, world.objects.get(&reference(ordinal))?.clone())))
                .collect::<Vec<_>>()
        };
        let all = pods(self);
        let has_claims = |pod: &Value| {
            claims(set).all(|claim| pod["spec"]["volumes"].to_string().contains(&claim["metadata"]["name"].to_string()))
        };
        let is_old = |pod: &Value| {
            label(pod, REVISION) != revision && has_claims(pod) && set["spec"]["updateStrategy"]["type"] != "OnDelete"
        };
        let may_go = |pod: &Value| !is_ready(pod) || all.iter().all(|(_, pod)| is_ready(pod));
        let partition = set["spec"]["updateStrategy"]["rollingUpdate"]["partition"].as_u64().unwrap_or(0);
        let next = all
            .iter()
            .rev()
            .find(|(ordinal, pod)| *ordinal >= count || *ordinal >= partition && is_old(pod) && may_go(pod));
        if let Some((ordinal, _)) = next.filter(|(_, pod)| missing.is_empty() && !self.is_lost(name(pod))) {
            self.stop_server(&reference(*ordinal).name);
            self.objects.remove(&reference(*ordinal));
            self.versions += 1;
        }
        let all = pods(self);
        let updated = all.iter().filter(|(_, pod)| label(pod, REVISION) == revision).count() as u64;
        let ready = all.iter().filter(|(_, pod)| is_ready(pod)).count() as u64;
        if [updated, ready, all.len() as u64] == [count; 3] && set["metadata"]["annotations"][STOPPED].is_null() {
            self.note(format!("end {}", goal(set)));
        }
        let available = if self.uncounted_since.is_some() && updated < count { 0 } else { ready };
        json!({ "replicas": all.len(), "updatedReplicas": updated, "availableReplicas": available, "readyReplicas": ready, "updateRevision": revision })
    }

    fn is_kafka_up(&self) -> bool {
        self.of_kind("StatefulSet").all(|set| set["status"]["readyReplicas"].as_u64().unwrap_or(0) >= replicas(set))
    }

    /// Gives a Job a pod. Without `log`, it has the log of every pod.
    fn store_job_pod(&mut self, job: &Value, pod_name: &str, log: Option<&str>) {
        // The API server adds these labels and the selector.
        let (mut job, uid, own) = (job.clone(), job["metadata"]["uid"].clone(), json!(name(job)));
        let labels = &mut job["spec"]["template"]["metadata"]["labels"];
        for prefix in ["", "batch.kubernetes.io/"] {
            labels[format!("{prefix}controller-uid")] = uid.clone();
            labels[format!("{prefix}job-name")] = own.clone();
        }
        job["spec"]["selector"] = json!({ "matchLabels": { "batch.kubernetes.io/controller-uid": uid } });
        let mut pod = self.pod(&job, pod_name);
        pod["status"]["log"] = json!(log);
        pod["spec"]["restartPolicy"] = "Never".into();
        self.store(pod);
        self.store(job);
    }

    /// Returns the status of a Job. With a sidecar, its pod goes on running after the work, until it is deleted or the Job is suspended.
    fn run_job(&mut self, job: &Value) -> Value {
        let pod = ObjectRef::new("", "Pod", name(job));
        if job["spec"]["suspend"] == true {
            self.objects.retain(|_, pod| pod["metadata"]["ownerReferences"][0]["uid"] != job["metadata"]["uid"]);
            return json!({ "conditions": [{ "type": "Suspended", "status": "True" }] });
        }
        let failed = job["status"]["failed"].as_u64().unwrap_or(0);
        if job["status"]["ready"] == 0 {
            return if self.objects.contains_key(&pod) {
                job["status"].clone()
            } else {
                json!({ "failed": failed + 1, "steps": 2 })
            };
        }
        let status = self.work(job);
        let has_exited = status["succeeded"] == 1 || status["failed"] == 1;
        if !has_exited || !self.admission.injects_sidecar {
            return status;
        }
        if self
            .objects
            .get(&pod)
            .is_none_or(|pod| pod["metadata"]["ownerReferences"][0]["uid"] != job["metadata"]["uid"])
        {
            self.store_job_pod(job, &pod.name, None);
        }
        self.edit(&pod.to_string(), |pod| {
            let end = json!({ "terminated": { "exitCode": u8::from(status["failed"] == 1) } });
            pod["status"]["conditions"][0]["status"] = "False".into();
            pod["status"]["containerStatuses"] = json!([
                { "name": SIDECAR, "ready": true, "state": { "running": {} } },
                { "name": main_container(pod)["name"], "ready": false, "state": end },
            ]);
        });
        json!({ "active": 1, "ready": 0, "failed": failed })
    }

    /// True if the program of a Job has ended well.
    pub fn has_succeeded(&self, job: &Value) -> bool {
        job["status"]["succeeded"] == 1 || self.worked.contains(text(job, "/metadata/uid"))
    }

    /// Returns the status of a Job without a sidecar, which takes three steps.
    fn work(&mut self, job: &Value) -> Value {
        let (stage, steps) = (label(job, STAGE), job["status"]["steps"].as_u64().unwrap_or(0));
        if job["spec"]["parallelism"] == 0 {
            let failure = json!({ "conditions": [{ "type": "Failed", "status": "True" }] });
            return if job["spec"]["activeDeadlineSeconds"].is_null() { json!({}) } else { failure };
        }
        if stage == "backup" && steps != 1 {
            for mut set in self.of_kind("StatefulSet").cloned().collect::<Vec<_>>() {
                let count = replicas(&set).to_string();
                match set["metadata"]["annotations"].as_object_mut().and_then(|all| all.shift_remove(STOPPED)) {
                    Some(count) => set["spec"]["replicas"] = text(&count, "").parse().unwrap(),
                    None => {
                        (set["metadata"]["annotations"][STOPPED], set["spec"]["replicas"]) = (json!(count), json!(0))
                    }
                }
                self.store(set);
            }
        }
        if self.slow_steps(&[SlowStart::Provisioning]).is_some() {
            if steps == 0 {
                self.store_job_pod(job, name(job), None);
            }
            if job["spec"]["activeDeadlineSeconds"].as_u64().is_some_and(|deadline| steps >= deadline) {
                return json!({ "conditions": [{ "type": "Failed", "status": "True", "reason": "DeadlineExceeded" }] });
            }
            return json!({ "active": 1, "steps": steps + 1 });
        }
        if self.retried == Some(stage) && steps <= RETRY_STEP {
            let logs: &[&str] = match steps {
                0 => &["first pod starts"],
                RETRY_STEP => &["first pod starts\nfirst pod fails", "second pod fails", "third pod works"],
                _ => &[],
            };
            for (number, log) in logs.iter().enumerate() {
                self.store_job_pod(job, &format!("{}-{number}", name(job)), Some(log));
            }
            return json!({ "active": 1, "steps": steps + 1 });
        }
        let awaits_isrs = stage == "health" && self.kafka.as_ref().is_some_and(|kafka| !kafka.behind.is_empty());
        if stage == "refill" {
            self.keep_record(steps == 2 && self.is_kafka_up());
        }
        if steps < 2 || awaits_isrs || !["backup", "volume-trial"].contains(&stage) && !self.is_kafka_up() {
            return json!({ "active": 1, "steps": 2.min(steps + 1) });
        }
        if self.failing == Some(stage) {
            return json!({ "failed": 1, "conditions": [{ "type": "Failed", "status": "True" }] });
        }
        // Ephemeral volumes. The class `local` has no provisioner.
        for volume in job["spec"]["template"]["spec"]["volumes"].as_array().into_iter().flatten() {
            let Some(mut claim) = volume.pointer("/ephemeral/volumeClaimTemplate").cloned() else { continue };
            (claim["apiVersion"], claim["kind"]) = (json!("v1"), json!("PersistentVolumeClaim"));
            claim["metadata"]["name"] = format!("{}-x-{}", name(job), text(volume, "/name")).into();
            claim["metadata"]["ownerReferences"] = json!([{ "uid": job["metadata"]["uid"] }]);
            if claim["spec"]["storageClassName"] != "local" {
                claim["metadata"]["annotations"]["volume.kubernetes.io/storage-provisioner"] = "test".into();
            }
            self.store(claim);
        }
        if stage == "drain" {
            let maps = self.of_kind("ConfigMap").filter(|map| label(map, STAGE) == stage);
            let operation = maps.filter_map(|map| map["data"]["operation.json"].as_str()).next().unwrap_or("{}");
            let operation: Value = operation.parse().unwrap();
            for (set, count) in operation["remaining"].as_object().into_iter().flatten() {
                self.drained.extend((count.as_u64().unwrap()..10).map(|ordinal| format!("{set}-{ordinal}")));
            }
        }
        if stage == "metadata-version" {
            self.raise_metadata();
        }
        if label(job, "app.kubernetes.io/name") == "provisioning" {
            self.provision(label(job, "cpgen.dev/team"));
            self.replicate_topics();
        }
        // A drain leaves its cordons.
        self.has_moves &= !["balance", "release", "cancel"].contains(&stage);
        if !stage.is_empty() {
            self.note(format!("end {}", name(job)));
        }
        self.worked.insert(text(job, "/metadata/uid").to_owned());
        json!({ "succeeded": 1, "conditions": [{ "type": "Complete", "status": "True" }] })
    }
}
