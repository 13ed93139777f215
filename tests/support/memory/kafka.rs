//! Kafka's nodes, as far as a restart sees them. A new broker is Ready before it has caught up.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::admission::{main_container, tag};
use super::controllers::is_ready;
use super::{World, label, text};

#[derive(Clone, Default, PartialEq)]
pub struct Kafka {
    /// The steps until each broker is in all its ISRs again.
    pub behind: BTreeMap<String, u32>,
    /// The controller that leads while it runs. Otherwise the first one does.
    pub leader: String,
    /// The pods that cpgen has deleted, in order.
    pub stopped: Vec<String>,
    /// Those of them that have not been Ready since.
    pub restarting: BTreeSet<String>,
    /// The brokers that somebody else has added, until they are Ready. Kafka assigns no replica to a broker that has never run.
    pub newcomers: BTreeSet<String>,
    /// This broker never catches up after a restart.
    pub slow: Option<&'static str>,
    /// Topics with one partition: the name, the pods with a replica, and `min.insync.replicas`.
    pub topics: &'static [(&'static str, &'static [&'static str], usize)],
    /// What the next pod of `orders-kafka-2` or of provisioning does, its steps that are left, and where it stalls.
    pub slow_start: Option<(SlowStart, u64, u64)>,
    /// This server of ZooKeeper runs, and does not serve.
    pub outside_quorum: Option<&'static str>,
    /// The properties with which the running brokers have been started.
    pub started_with: &'static str,
    /// No command starts in this pod.
    pub closed: Option<&'static str>,
    /// These pods are Ready until they are replaced, but answer nothing and are fenced.
    pub hung: Vec<&'static str>,
    /// These pods serve, and their Jolokia does not answer.
    pub mute: Vec<&'static str>,
    /// This broker serves although it is not Ready.
    pub unready_in_sync: Option<&'static str>,
    /// This broker says that it recovers its logs.
    pub recovering: Option<&'static str>,
    /// True from the restart of a broker until an election.
    pub has_displaced_leaders: bool,
    /// What the watcher has found.
    pub found: Vec<Value>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum SlowStart {
    Loading,
    CatchingUp,
    Provisioning,
}

const SLOW_BROKER: &str = "orders-kafka-2";

/// A topic with one partition. The first replica that is in sync leads.
struct Topic<'w> {
    name: &'w str,
    replicas: Vec<String>,
    in_sync: Vec<String>,
    min_isr: usize,
}

fn has_variable(pod: &Value, variable: &str) -> bool {
    main_container(pod)["env"].to_string().contains(variable)
}

fn is_voter(pod: &Value) -> bool {
    label(pod, "app.kubernetes.io/name") == "kraft" || is_broker(pod) && !has_variable(pod, "CPGEN_WAIT")
}

fn name(pod: &Value) -> &str {
    text(pod, "/metadata/name")
}

fn is_broker(pod: &Value) -> bool {
    label(pod, "app.kubernetes.io/name") == "kafka"
}

/// Returns the newest level of `metadata.version` that a pod knows. `None` if it is no node of a KRaft cluster.
pub(super) fn newest_level(pod: &Value) -> Option<u64> {
    let levels = [("7.9", 21), ("8.2", 29), ("8.3", 30)];
    let is_node = is_broker(pod) || label(pod, "app.kubernetes.io/name") == "kraft";
    let has_zookeeper = has_variable(pod, "CPGEN_WAIT_ZOOKEEPER");
    let image = (is_node && !has_zookeeper).then(|| tag(text(main_container(pod), "/image")))?;
    levels.into_iter().find(|(version, _)| image.starts_with(version)).map(|(_, level)| level)
}

impl World {
    /// Formats a new cluster. Returns false for a node that is older than the metadata.
    pub(super) fn reads_metadata(&mut self, pod: &Value) -> bool {
        newest_level(pod).is_none_or(|newest| *self.metadata_level.get_or_insert(newest) <= newest)
    }

    /// Raises `metadata.version` as far as all nodes allow, also those that are about to start.
    pub fn raise_metadata(&mut self) {
        let templates = self.of_kind("StatefulSet").map(|set| &set["spec"]["template"]);
        let allowed = self.of_kind("Pod").chain(templates).filter_map(newest_level).min();
        self.metadata_level = self.metadata_level.max(allowed);
    }

    pub(super) fn start_node(&mut self, pod: &mut Value, template: &Value) {
        // In the pods of cp-helm-charts, an exporter comes first.
        let containers = &template["spec"]["containers"];
        let main = &containers[usize::from(text(containers, "/1/name").starts_with("cp-"))];
        let waits = main["env"].as_array().into_iter().flatten().filter(|entry| {
            ["CPGEN_WAIT", "CPGEN_FIRST_ID", "CPGEN_ZONE"].iter().any(|name| text(entry, "/name").starts_with(name))
        });
        let is_disk = |mount: &&Value| text(mount, "/mountPath").starts_with("/var/lib/");
        let disks = Vec::from_iter(main["volumeMounts"].as_array().into_iter().flatten().filter(is_disk));
        pod["spec"]["containers"] = json!([{ "name": main["name"], "image": main["image"], "ports": main["ports"], "resources": main["resources"], "env": Vec::from_iter(waits), "volumeMounts": disks }]);
        let live = template["spec"]["volumes"]
            .as_array()
            .into_iter()
            .flatten()
            .filter(|volume| volume["name"] == "live" || disks.iter().any(|disk| disk["name"] == volume["name"]));
        pod["spec"]["volumes"].as_array_mut().unwrap().extend(live.cloned());
        let Some(kafka) = self.kafka.as_mut().filter(|_| is_ready(pod)) else { return };
        pod["status"]["podIP"] = "10.0.0.1".into();
        pod["status"]["containerStatuses"] =
            json!([{ "name": main["name"], "ready": true, "state": { "running": {} } }]);
        kafka.newcomers.remove(name(pod));
        if is_broker(pod) && kafka.restarting.remove(name(pod)) {
            kafka.behind.insert(name(pod).to_owned(), 3);
        }
        if name(pod) == SLOW_BROKER && self.slow_steps(&[SlowStart::Loading, SlowStart::CatchingUp]).is_some() {
            pod["status"]["conditions"][0]["status"] = "False".into();
        }
    }

    /// Iterates over the pods that are Ready, and do not hang.
    fn serving(&self) -> impl Iterator<Item = &Value> {
        let hangs = |pod: &Value| self.kafka.as_ref().is_some_and(|kafka| kafka.hung.contains(&name(pod)));
        let unready = self.kafka.as_ref().and_then(|kafka| kafka.unready_in_sync);
        self.of_kind("Pod").filter(move |pod| is_ready(pod) && !hangs(pod) || unready == Some(name(pod)))
    }

    /// Returns the names that the pods of these StatefulSets have.
    fn places(&self, is_wanted: impl Fn(&Value) -> bool) -> Vec<String> {
        let sets = self.of_kind("StatefulSet").filter(|set| is_wanted(set));
        let count = |set: &Value| set["spec"]["replicas"].as_u64().unwrap_or(1);
        sets.flat_map(|set| (0..count(set)).map(move |ordinal| format!("{}-{ordinal}", name(set)))).collect()
    }

    /// Without topics of its own, a test has one that is on all brokers, and can spare one of them.
    fn topics(&self, kafka: &Kafka) -> Vec<Topic<'_>> {
        let is_in_sync = |pod: &&String| !kafka.behind.contains_key(*pod) && self.serving().any(|up| name(up) == *pod);
        let topic = |name, replicas: Vec<String>, min_isr| Topic {
            name,
            in_sync: replicas.iter().filter(is_in_sync).cloned().collect(),
            replicas,
            min_isr,
        };
        if kafka.topics.is_empty() {
            let mut brokers = self.places(|set| name(set).contains("kafka"));
            brokers.retain(|broker| !kafka.newcomers.contains(broker));
            return vec![topic("a", brokers.clone(), brokers.len().max(2) - 1)];
        }
        let owned = |pods: &[&str]| pods.iter().map(ToString::to_string).collect();
        kafka.topics.iter().map(|(name, pods, min_isr)| topic(name, owned(pods), *min_isr)).collect()
    }

    /// Follows the deletion of a pod by cpgen.
    pub(super) fn stop_node(&mut self, pod: &Value) {
        if self.truth.is_some() {
            return self.stop_server(name(pod));
        }
        // Without exec, cpgen cannot end the preStop hook, which waits until the others have caught up.
        if let (Some(kafka), true) = (&mut self.kafka, self.forbidden.contains(&"pods/exec")) {
            kafka.behind.clear();
        }
        let (Some(kafka), stopped) = (&self.kafka, name(pod).to_owned()) else { return };
        let is_short = |members: &[String], left: usize, needed: usize| {
            members.contains(&stopped) && left < needed.min(members.len() - 1)
        };
        let quorums =
            [self.places(|set| name(set).contains("zookeeper")), self.places(|set| is_voter(&set["spec"]["template"]))];
        let ends_quorum = quorums.iter().any(|members| {
            let votes =
                |up: &&Value| members.iter().any(|member| member == name(up)) && kafka.outside_quorum != Some(name(up));
            is_short(members, self.serving().filter(votes).count(), members.len() / 2 + 1)
        });
        let ends_writes = !kafka.behind.contains_key(&stopped)
            && self.topics(kafka).iter().any(|topic| is_short(&topic.replicas, topic.in_sync.len(), topic.min_isr));
        if is_ready(pod) && !kafka.hung.contains(&&*stopped) && (ends_quorum || ends_writes) {
            self.violations.push(format!("{stopped} stops while another node is away or behind"));
        }
        let kafka = self.kafka.as_mut().unwrap();
        kafka.hung.retain(|hung| *hung != stopped);
        kafka.has_displaced_leaders |= is_broker(pod);
        kafka.restarting.insert(stopped.clone());
        kafka.stopped.push(stopped);
    }

    /// Returns the steps that a slow pod of this kind still needs.
    pub(super) fn slow_steps(&self, kinds: &[SlowStart]) -> Option<u64> {
        let (kind, steps, _) = self.kafka.as_ref()?.slow_start?;
        kinds.contains(&kind).then_some(steps).filter(|steps| *steps > 0)
    }

    pub(super) fn slow_log(&self) -> Option<String> {
        let loading = |left| {
            format!("INFO Completed load of Log(dir=/data/a-0) in 3ms ({}/1000 completed in /data)\n", 1000 - left)
        };
        let provisioning =
            || self.slow_steps(&[SlowStart::Provisioning]).map(|left| format!("topic t{left}: created\n"));
        self.slow_steps(&[SlowStart::Loading]).map(loading).or_else(provisioning)
    }

    /// Lets a slow pod take a step. No watch reports that.
    fn work_slowly(&mut self) {
        let is_slow = |pod: &&Value| !is_ready(pod) || label(pod, "app.kubernetes.io/name") == "provisioning";
        let Some(mut pod) = self.of_kind("Pod").find(is_slow).cloned() else { return };
        let Some((_, steps, stalls_at)) = self.kafka.as_mut().and_then(|kafka| kafka.slow_start.as_mut()) else {
            return;
        };
        *steps -= u64::from(*steps > *stalls_at);
        if *steps == 0 {
            pod["status"]["conditions"][0]["status"] = "True".into();
            self.store(pod);
        }
    }

    pub(super) fn replicate(&mut self) {
        self.work_slowly();
        let Some(Kafka { behind, slow, .. }) = &mut self.kafka else { return };
        for (_, steps) in behind.iter_mut().filter(|(pod, _)| Some(pod.as_str()) != *slow) {
            *steps -= 1;
            self.versions += 1;
        }
        behind.retain(|_, steps| *steps > 0);
    }

    fn repairs_drift(&self) -> bool {
        self.of_kind("ConfigMap").any(|map| text(map, "/data/state-0.json").contains(r#""repair":true"#))
    }

    /// Follows the end of a provisioning Job.
    pub(super) fn provision(&mut self, team: &str) {
        if self.repairs_drift()
            && let Some(kafka) = &mut self.kafka
        {
            kafka.found.retain(|found| text(found, "/team") != team);
        }
    }

    /// Returns what a script of cpgen prints for these arguments.
    pub(super) fn survey(&mut self, tasks: &[&str]) -> Option<String> {
        self.kafka.as_mut()?.has_displaced_leaders &= tasks.first() != Some(&"kafka-leader-election");
        let kafka = self.kafka.as_ref()?;
        Some(match tasks {
            [] => kafka.started_with.to_owned(),
            ["cpgen-findings.json", ..] => format!(
                "0\n{}",
                json!({ "format": 1, "time": 0, "found": kafka.found, "repair": self.repairs_drift() })
            ),
            ["kafka-topics", ..] => self.topics(kafka).iter().map(|topic| self.description(topic)).collect(),
            ["kafka-leader-election", ..] | [_, "/tmp/stop" | "/tmp/turn"] => String::new(),
            _ => tasks.iter().map(|task| self.answer(kafka, &Vec::from_iter(task.split(' ')))).collect(),
        })
    }

    fn description(&self, Topic { name, replicas, in_sync, min_isr }: &Topic) -> String {
        let id = |pod: &String| {
            let (set, ordinal) = pod.rsplit_once('-').unwrap();
            let template = &self.get(&format!("statefulset.apps/{set}"))?["spec"]["template"];
            let first =
                main_container(template)["env"].as_array()?.iter().find(|entry| entry["name"] == "CPGEN_FIRST_ID")?;
            Some((text(first, "/value").parse::<u64>().unwrap() + ordinal.parse::<u64>().unwrap()).to_string())
        };
        let [replicas, in_sync] = [replicas, in_sync].map(|pods| Vec::from_iter(pods.iter().filter_map(id)));
        format!(
            "Topic: {name}\tPartitionCount: 1\tConfigs: cleanup.policy=compact,delete,min.insync.replicas={min_isr}\n\
             \tTopic: {name}\tPartition: 0\tLeader: {}\tReplicas: {}\tIsr: {}\tElr: \n",
            in_sync.first().map_or("none", String::as_str),
            replicas.join(","),
            in_sync.join(",")
        )
    }

    fn answer(&self, kafka: &Kafka, words: &[&str]) -> String {
        let (code, output) = match *words {
            ["jolokia" | "exporter", pod, ..] if kafka.hung.contains(&pod) || kafka.mute.contains(&pod) => {
                ("124", String::new())
            }
            ["zookeeper", pod, ..] if kafka.outside_quorum == Some(pod) => ("0", "not serving".to_owned()),
            ["disk", ..] => ("0", "1 9".to_owned()),
            ["zookeeper", ..] => ("0", "Zxid: 0x1\nMode: leader".to_owned()),
            ["jolokia", pod, roles, ..] => ("0", json!({ "value": self.beans(kafka, pod, roles) }).to_string()),
            _ => ("0", String::new()),
        };
        [words[0], words[1], code, &output, ""].join("\0")
    }

    fn beans(&self, kafka: &Kafka, pod: &str, roles: &str) -> Value {
        let (topics, mut beans) = (self.topics(kafka), json!({}));
        let mut add = |bean: &str, value: usize| beans[format!("kafka.{bean}")] = json!({ "Value": value });
        add("server:type=MetadataLoader,name=CurrentMetadataVersion", self.metadata_level.unwrap_or_default() as usize);
        if roles.contains('b') {
            let leads = |topic: &&Topic| topic.in_sync.first().is_some_and(|leader| leader == pod);
            let held =
                Vec::from_iter(topics.iter().filter(|topic| topic.replicas.iter().any(|replica| replica == pod)));
            let slow_steps = |kind| if pod == SLOW_BROKER { self.slow_steps(&[kind]) } else { None };
            for topic in &held {
                let size = 1000 - slow_steps(SlowStart::CatchingUp).unwrap_or(0) as usize;
                let is_at_min_isr = leads(topic) && topic.in_sync.len() == topic.min_isr;
                add(&format!("log:type=Log,name=Size,topic={},partition=0", topic.name), size << 20);
                add(
                    &format!("cluster:type=Partition,name=AtMinIsr,topic={},partition=0", topic.name),
                    is_at_min_isr.into(),
                );
            }
            add("server:type=KafkaServer,name=BrokerState", if kafka.recovering == Some(pod) { 2 } else { 3 });
            let led = || topics.iter().filter(leads);
            for (name, value) in [
                ("PartitionCount", held.len()),
                ("LeaderCount", led().count()),
                ("UnderReplicatedPartitions", led().filter(|topic| topic.in_sync != topic.replicas).count()),
                ("UnderMinIsrPartitionCount", 0),
                ("ReassigningPartitions", 0),
            ] {
                add(&format!("server:type=ReplicaManager,name={name}"), value);
            }
        }
        if roles.contains('c') {
            let with_zookeeper = self.serving().filter(|pod| has_variable(pod, "CPGEN_WAIT_ZOOKEEPER"));
            let controllers =
                Vec::from_iter(self.serving().filter(|pod| is_voter(pod)).chain(with_zookeeper).map(name));
            let leader = controllers.iter().find(|pod| **pod == kafka.leader).or(controllers.first());
            for (name, value) in [
                ("ActiveControllerCount", usize::from(leader == Some(&pod))),
                ("ActiveBrokerCount", self.serving().filter(|pod| is_broker(pod)).count()),
                ("GlobalPartitionCount", topics.len()),
                ("OfflinePartitionsCount", topics.iter().filter(|topic| topic.in_sync.is_empty()).count()),
                ("PreferredReplicaImbalanceCount", kafka.has_displaced_leaders.into()),
            ] {
                add(&format!("controller:type=KafkaController,name={name}"), value);
            }
        }
        beans
    }
}
