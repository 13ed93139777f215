//! Reads what the roller needs: an observation, with the pods of a chart, the exact ISRs of a sick cluster, and each pod's PVCs.

use std::collections::BTreeSet;

use serde_json::Value;

use super::survey::ask;
use super::{CLAIM, Depth, KINDS, POD, completed, evidence, list_around, tools, why};
use crate::cluster::{ErrorKind, Kubectl, Listing, ObjectRef, Query, Result};
use crate::model::component::zookeeper::CLIENT_PORT;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::Pod;
use crate::observe::{Observation, pod, roll};
use crate::roller::{Partitions, Platform};

/// One look, as it was read and as the roller sees it.
pub(crate) struct Sight {
    pub observation: Observation,
    pub platform: Platform,
}

impl Sight {
    /// `workloads` count even if they lack the platform's label, as in a takeover, or have been deleted without their pods.
    pub fn read(
        kubectl: &dyn Kubectl,
        namespace: &str,
        name: &str,
        workloads: &[Value],
        depth: Depth,
    ) -> Result<Sight> {
        let mut sight = Sight::without_tools(kubectl, namespace, name, workloads, depth)?;
        if depth > Depth::Lists && sight.lacks_isrs() {
            sight.add_isrs(kubectl);
        }
        Ok(sight)
    }

    /// Like [`Sight::read`], but it starts no JVM in a broker.
    pub fn without_tools(
        kubectl: &dyn Kubectl,
        namespace: &str,
        name: &str,
        workloads: &[Value],
        depth: Depth,
    ) -> Result<Sight> {
        let Listing { mut objects, unread } =
            kubectl.list(&Query::new(Some(namespace), &KINDS).label(PLATFORM_LABEL, Some(name)))?;
        let listed = BTreeSet::from_iter(objects.iter().map(ObjectRef::of));
        objects.extend(workloads.iter().filter(|one| !listed.contains(&ObjectRef::of(one))).cloned());
        let mut observation = Observation::default().named(namespace.to_owned(), name.to_owned(), &unread);
        objects.into_iter().for_each(|object| observation.add(object));
        let around = if depth >= Depth::Clients {
            list_around(kubectl, namespace, Some(name), depth)
        } else {
            Ok(Listing::default())
        };
        // Unlike `cpgen status`, a roll cannot do without a check whose call has failed.
        around.as_ref().map_err(Clone::clone)?;
        let mut observation = completed(kubectl, observation, depth, &|| &around);
        if depth > Depth::Lists {
            ask_foreign_zookeeper(kubectl, &mut observation);
            evidence::add_start_logs(kubectl, &mut observation);
        }
        add_claims(kubectl, &mut observation)?;
        Ok(Sight { platform: roll::platform(&observation), observation })
    }

    pub fn lacks_isrs(&self) -> bool {
        matches!(self.platform.partitions, Partitions::Unknown(_))
    }

    pub fn add_isrs(&mut self, kubectl: &dyn Kubectl) {
        self.observation.assignments = tools::assignments(kubectl, &self.observation);
        self.platform = roll::platform(&self.observation);
    }

    /// Returns why the pods or their PVCs are not known.
    pub fn unread(&self) -> Option<&str> {
        self.unread_pods().or(self.observation.unread.get(CLAIM).map(|reason| &**reason))
    }

    pub fn unread_pods(&self) -> Option<&str> {
        self.observation.unread.get(POD).map(|reason| &**reason)
    }

    /// Returns the pod of a node. `None` if it is missing.
    pub fn pod(&self, node: usize) -> Option<&Value> {
        self.observation.pods.iter().find(|pod| pod::name(pod) == self.platform.nodes[node].name)
    }

    pub fn workload(&self, node: usize) -> Option<&Value> {
        self.observation.workloads().find(|workload| pod::name(workload) == self.platform.nodes[node].workload)
    }
}

/// A PVC may lack the platform's label, and a Role may allow only `get`.
fn add_claims(kubectl: &dyn Kubectl, observation: &mut Observation) -> Result<()> {
    let listed = BTreeSet::from_iter(observation.claims.iter().map(pod::name));
    let mounted = BTreeSet::from_iter(observation.servers().flat_map(pod::claims));
    let names = Vec::from_iter(mounted.difference(&listed).map(|name| ObjectRef::pvc(name)));
    observation.unread.remove(CLAIM);
    match kubectl.get(&observation.namespace, &names) {
        Err(error) if error.kind == ErrorKind::Forbidden => {
            drop(observation.unread.insert(CLAIM.to_owned(), why(&error)))
        }
        claims => observation.claims.extend(claims?),
    }
    Ok(())
}

/// Lets a server of a chart ask all servers, because the chart's brokers are not entered.
fn ask_foreign_zookeeper(kubectl: &dyn Kubectl, observation: &mut Observation) {
    let servers = observation.servers().filter(|pod| pod::is_running(pod));
    let servers = Vec::from_iter(servers.filter(|pod| roll::is_foreign_zookeeper(pod)));
    let Some(asking) = servers.iter().copied().min_by_key(|pod| !pod::is_ready(pod)).cloned() else { return };
    let tasks = servers.iter().map(|pod| format!("zookeeper {} {} {CLIENT_PORT}", pod::name(pod), Pod(pod).ip()));
    let tasks = tasks.collect();
    ask(kubectl, observation, &asking, tasks);
}
