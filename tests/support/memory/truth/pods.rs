//! What Kubernetes shows of the truth. A pod with the annotation `fault: CONDITION[@POD]` starts in that condition.

use cpgen::cluster::ObjectRef;
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::super::admission::main_container;
use super::super::controllers::is_ready;
use super::super::{World, label, text};
use super::Condition::{self, *};
use super::{STEPS_TO_JOIN, Server, Truth};

fn component(object: &Value) -> &str {
    label(object, "app.kubernetes.io/name")
}

impl Truth {
    /// Returns the healthy servers of these pods, without partitions. The brokers come first.
    pub fn of_pods(world: &World) -> Truth {
        let has = |name: &str| world.of_kind("Pod").any(|pod| component(pod) == name);
        let server = |pod: &Value| {
            let (name, is_broker) = (text(pod, "/metadata/name"), component(pod) == "kafka");
            let first_id = items(main_container(pod), "env").find(|entry| entry["name"] == "CPGEN_FIRST_ID");
            let numbers = [first_id.map_or("1", |entry| text(entry, "/value")), name.rsplit('-').next().unwrap()];
            let id = numbers.iter().map(|number| number.parse::<u64>().unwrap()).sum();
            let is_voter = !is_broker || !has("kraft") && !has("zookeeper");
            Server { pod: name.to_owned(), id, is_broker, is_voter, ..Server::default() }
        };
        let nodes = world.of_kind("Pod").filter(|pod| ["kafka", "kraft", "zookeeper"].contains(&component(pod)));
        let servers = Vec::from_iter(nodes.map(server));
        let last_leader = servers.iter().position(|server| server.is_voter).unwrap();
        let is_ephemeral = world.of_kind("PersistentVolumeClaim").next().is_none();
        Truth { servers, last_leader, has_zookeeper: has("zookeeper"), is_ephemeral, ..Truth::default() }
    }

    /// Follows the creation of a pod.
    fn start(&mut self, index: usize, pod: &Value) {
        let server = &mut self.servers[index];
        let Some(earlier) = server.earlier_condition.take() else { return };
        server.has_bad_disk = false;
        let fault = text(pod, "/metadata/annotations/fault");
        let (fault, victim) = fault.split_once('@').unwrap_or((fault, &server.pod));
        let fault: Option<Condition> = serde_json::from_value(fault.into()).ok().filter(|_| victim == server.pod);
        server.condition = fault.unwrap_or(match earlier {
            _ if server.is_broken_by_change || !self.do_faults_last => Healthy,
            Frozen | Recovering => Healthy,
            CutOff => Starting,
            lasting => lasting,
        });
        server.is_broken_by_change = fault.is_some() && (server.has_worked || server.is_broken_by_change);
    }

    /// What the readiness probe has last said. That of a broker or controller goes on passing while its port is open.
    fn passes_probe(&self, server: &Server) -> bool {
        match server.condition {
            Pending | Crashing | Missing => false,
            Lost => true,
            Lagging | CutOff | Frozen if self.closes_budget && (server.is_broker || !self.has_zookeeper) => false,
            _ if server.is_broker => server.steps_to_join == 0,
            Frozen if self.has_zookeeper => self.is_early,
            _ => !self.has_zookeeper || self.is_in_ensemble(server),
        }
    }

    pub fn is_ready(&self, server: &Server) -> bool {
        self.passes_probe(server) && (server.condition != Lost || self.is_early)
    }

    pub fn status(&self, server: &Server, container: &str) -> Value {
        let mut container =
            json!({ "name": container, "ready": self.passes_probe(server), "state": { "running": {} } });
        match server.condition {
            Pending if server.has_bad_disk => {
                let unscheduled =
                    json!({ "type": "PodScheduled", "status": "False", "message": "unbound PersistentVolumeClaims" });
                return json!({ "phase": "Pending", "conditions": [unscheduled] });
            }
            Pending => return json!({ "phase": "Pending" }),
            Crashing => {
                container["state"] = json!({ "waiting": { "reason": "CrashLoopBackOff" } });
                container["lastState"] = json!({ "terminated": { "exitCode": 137, "reason": "OOMKilled" } });
                container["restartCount"] = 5.into();
            }
            _ => container["started"] = (!server.is_broker || server.steps_to_join < STEPS_TO_JOIN).into(),
        }
        let ready = json!({ "type": "Ready", "status": if self.is_ready(server) { "True" } else { "False" } });
        json!({ "phase": "Running", "podIP": "10.0.0.1", "conditions": [ready], "containerStatuses": [container] })
    }
}

impl World {
    pub fn truth(&mut self) -> &mut Truth {
        self.truth.as_mut().unwrap()
    }

    /// Lets these servers fail at the same moment, and the others notice it.
    pub fn fail(&mut self, faults: &[(usize, Condition)]) {
        for &(index, condition) in faults {
            let truth = self.truth();
            truth.servers[index].condition = condition;
            if matches!(condition, Pending | Crashing | Recovering | Starting | Missing) {
                truth.end_process(index, truth.is_ephemeral && matches!(condition, Pending | Missing));
            }
            if condition == Missing {
                let pod = ObjectRef::new("", "Pod", &truth.servers[index].pod);
                self.objects.remove(&pod);
            }
        }
        self.run_servers();
    }

    /// True if the StatefulSet cannot create this pod.
    pub(in super::super) fn stays_missing(&self, pod: &str) -> bool {
        self.server(pod).is_some_and(|server| server.condition == Missing && server.earlier_condition.is_none())
    }

    /// True if no kubelet would confirm the deletion of this pod.
    pub(in super::super) fn is_lost(&self, pod: &str) -> bool {
        self.server(pod).is_some_and(|server| server.condition == Lost)
    }

    fn server(&self, pod: &str) -> Option<&Server> {
        self.truth.as_ref()?.servers.iter().find(|server| server.pod == pod)
    }

    pub(in super::super) fn stop_server(&mut self, pod: &str) {
        if let Some(truth) = &mut self.truth
            && let Some(index) = truth.find(pod)
        {
            truth.stop(index);
        }
    }

    /// Gives a pod the status of its server, which starts if the pod is new.
    pub(in super::super) fn report_server(&mut self, pod: &mut Value) {
        if let Some(status) = self.final_status(pod, component(pod)) {
            pod["status"] = status;
            return;
        }
        let Some(index) = self.truth.as_ref().and_then(|truth| truth.find(text(pod, "/metadata/name"))) else { return };
        let (disk_fault, zone) = (self.disk_fault(pod), self.zone_of(pod));
        let truth = self.truth();
        truth.start(index, pod);
        truth.follow_disks(index, disk_fault);
        if truth.servers[index].condition != Pending {
            pod["spec"]["nodeName"] = format!("node-{index}").into();
            pod["metadata"]["labels"]["topology.kubernetes.io/zone"] = zone.into();
        }
        pod["spec"]["subdomain"] = "headless".into();
        pod["status"] = truth.status(&truth.servers[index], component(pod));
    }

    /// True if the budget of a pod's component allows no eviction.
    pub(in super::super) fn lacks_ready_peers(&self, object: &Value) -> bool {
        let is_peer = |other: &&Value| component(other) == component(object);
        let sets = self.of_kind("StatefulSet").filter(is_peer);
        let wanted: u64 = sets.filter_map(|set| set["spec"]["replicas"].as_u64()).sum();
        self.truth.is_some()
            && (self.of_kind("Pod").filter(is_peer).filter(|pod| is_ready(pod)).count() as u64) < wanted
    }

    pub(in super::super) fn run_servers(&mut self) {
        let Some(truth) = &mut self.truth else { return };
        let before = truth.servers.clone();
        truth.step();
        self.versions += u64::from(truth.servers != before);
        for mut pod in Vec::from_iter(self.of_kind("Pod").cloned()) {
            self.report_server(&mut pod);
            self.store(pod);
        }
        let is_rendered = |budget: &&Value| !component(budget).is_empty();
        for mut budget in Vec::from_iter(self.of_kind("PodDisruptionBudget").filter(is_rendered).cloned()) {
            budget["status"]["disruptionsAllowed"] = u8::from(!self.lacks_ready_peers(&budget)).into();
            self.store(budget);
        }
    }
}
