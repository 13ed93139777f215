//! A running platform, whose pods get into a state and out of it.

use std::collections::BTreeSet;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::Value;

use super::layout::Layout;
use super::scenes::{Role, Scene};
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::cluster::process::{at_once, wait};
use crate::real::platform::{Platform, project};
use crate::real::stand::Stand;

pub const NAMESPACE: &str = "answers";
/// Longer than sessions, elections and three failures of a readiness probe take.
const SETTLING: Duration = Duration::from_secs(35);

pub struct Stage<'s> {
    pub cluster: &'s mut Cluster,
    pub layout: Layout,
    platform: Platform,
}

/// The pods of one scene, by name.
pub struct Cast {
    pub state: &'static str,
    pub victims: Vec<String>,
    /// A broker that stays healthy.
    pub asker: String,
    pub leader: String,
    pub controller: Option<String>,
    /// The Kubernetes node of `Role::Broker` and `Role::Follower`.
    node: usize,
}

impl<'s> Stage<'s> {
    /// Installs the platform on three Kubernetes nodes, so that each has one broker and one voter.
    pub fn install(stand: &'s mut Stand, layout: Layout) -> Result<Stage<'s>> {
        stand.needs_power()?;
        stand.spend();
        for node in &stand.cluster.nodes[3..] {
            stand.cluster.ask(&["cordon", &node.name])?;
        }
        let profile = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]);
        let platform = stand.platform(profile.changed(&layout.values()))?;
        let stage = Stage { cluster: &mut stand.cluster, layout, platform };
        stage.wait_for_pods()?;
        stage.shell("make_topic")?;
        stage.wait_until("is_healthy")?;
        Ok(stage)
    }

    pub fn pods(&self) -> Result<Vec<Value>> {
        self.cluster.api.pods(NAMESPACE, "statefulset.kubernetes.io/pod-name")
    }

    pub fn cast(&self, scene: &Scene) -> Result<Cast> {
        let leader = self.shell("leader")?;
        let controller = (self.layout == Layout::Zookeeper).then(|| self.shell("controller")).transpose()?;
        let brokers = self.platform.pods(self.cluster, "kafka")?;
        let voters = self.platform.pods(self.cluster, self.layout.voters())?;
        let followers = || voters.iter().filter(|voter| name(voter) != leader);
        let beside = |broker: &Value| followers().find(|voter| voter["spec"]["nodeName"] == broker["spec"]["nodeName"]);
        let (broker, follower) = brokers
            .iter()
            .filter(|broker| Some(name(broker)) != controller.as_deref())
            .find_map(|broker| Some((broker, beside(broker)?)))
            .context("no broker runs beside a follower")?;
        let pod = |role| match role {
            Role::Broker => Some(name(broker)),
            Role::Follower => Some(name(follower)),
            Role::OtherFollower => followers().map(name).find(|other| *other != name(follower)),
            Role::Leader => Some(leader.as_str()),
            Role::Controller => controller.as_deref(),
        };
        let victims: BTreeSet<&str> =
            scene.roles(self.layout).map(pod).collect::<Option<_>>().context("a role has no pod")?;
        let asker = brokers.iter().map(name).find(|pod| !victims.contains(pod)).context("no broker stays healthy")?;
        Ok(Cast {
            state: scene.state,
            victims: victims.into_iter().map(str::to_owned).collect(),
            asker: asker.to_owned(),
            node: self.cluster.node_of(broker)?,
            leader,
            controller,
        })
    }

    /// Returns when the victims are in their state, and the other pods have noticed.
    pub fn cause(&mut self, cast: &Cast) -> Result<()> {
        match cast.state {
            "lost" => self.cluster.nodes[cast.node].fail(),
            _ => self.for_victims("cause", cast)?,
        }
        if matches!(cast.state, "cut-off" | "frozen" | "crashing" | "starting" | "lost") {
            thread::sleep(SETTLING);
        }
        self.wait_until(&format!("is_settled {} {}", cast.state, cast.victims.join(" ")))
    }

    /// Fails if a victim has left its state.
    pub fn confirm(&self, cast: &Cast) -> Result<()> {
        self.for_victims("is", cast).context("the state has not lasted")
    }

    /// Returns when the platform is healthy again.
    pub fn undo(&mut self, cast: &Cast) -> Result<()> {
        match cast.state {
            "lost" => self.cluster.start_node(cast.node)?,
            _ => self.for_victims("undo", cast)?,
        }
        self.wait_for_pods()?;
        self.wait_until("is_healthy")
    }

    fn for_victims(&self, verb: &str, cast: &Cast) -> Result<()> {
        at_once(&cast.victims, |pod| self.shell(&format!("{verb}_{} {pod}", cast.state.replace('-', "_")))).map(drop)
    }

    fn wait_for_pods(&self) -> Result<()> {
        let components = [self.layout.voters(), "kafka"];
        components.into_iter().try_for_each(|component| self.platform.wait_for(self.cluster, component, 3, 300))
    }

    /// A look costs CPU, which the pods need.
    fn wait_until(&self, check: &str) -> Result<()> {
        let pause = |_: &_| thread::sleep(Duration::from_secs(1));
        wait(check, Duration::from_secs(120), || self.shell(check).map(drop).inspect_err(pause))
    }

    /// Runs a function of platform.sh or states.sh.
    fn shell(&self, command: &str) -> Result<String> {
        let address = |pod: &Value| Some(format!("[{}]={}", name(pod), pod["status"]["podIP"].as_str()?));
        let addresses = Vec::from_iter(self.pods()?.iter().filter_map(address)).join(" ");
        let (voters, folder) = (self.layout.voters(), project("proof/real/cases/answers"));
        let script = format!(
            "namespace={NAMESPACE} quorum={voters}; declare -A addresses=({addresses}); \
             . '{folder}/platform.sh'; . '{folder}/states.sh'; {command}"
        );
        Ok(self.cluster.shell(self.cluster.folder(), &script)?.trim().to_owned())
    }
}
