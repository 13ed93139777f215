//! The environment of a case: a cluster, and the platforms that earlier cases left running on it.

use anyhow::{Context, Result, bail};

use crate::real::Scope;
use crate::real::build::{self, Line, Minor};
use crate::real::cases::Shape;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::at_once;
use crate::real::platform::Platform;

/// The number of real nodes, equal to the number of brokers in the largest case.
const NODES: usize = 5;

/// A cluster with its running platforms.
pub struct Stand {
    /// The cluster.
    pub cluster: Cluster,
    /// Its version.
    pub minor: Minor,
    kube_version: String,
    shape: Shape,
    standing: Vec<Platform>,
    is_spent: bool,
}

impl Stand {
    /// Returns the current cluster if it has this shape and version. Otherwise replaces it with a new one.
    pub fn take(place: &mut Option<Stand>, scope: Scope, minor: Minor, shape: Shape) -> Result<&mut Stand> {
        if !place.as_ref().is_some_and(|stand| scope == Scope::Existing || stand.serves(minor, shape)) {
            // Clusters use the same ports and addresses, so remove the old one first.
            drop(place.take());
            let cluster = match (scope, shape) {
                (Scope::Existing, _) => Cluster::existing(),
                (_, Shape::ControlPlane) => Cluster::control_plane(minor),
                (_, Shape::Simulated) => Cluster::simulated(minor),
                (_, Shape::Real(_)) => Cluster::real(minor, NODES),
            };
            let cluster = cluster.context("no cluster")?;
            let kube_version = match scope {
                Scope::Existing => known_version(&cluster)?,
                Scope::Gate | Scope::All => minor.name().to_owned(),
            };
            *place = Some(Stand { cluster, minor, kube_version, shape, standing: Vec::new(), is_spent: false });
        }
        place.as_mut().context("no cluster")
    }

    fn serves(&self, minor: Minor, shape: Shape) -> bool {
        let is_real = |shape: Shape| matches!(shape, Shape::Real(_));
        !self.is_spent && self.minor == minor && (self.shape == shape || is_real(self.shape) && is_real(shape))
    }

    /// Returns the running platform if an earlier case left it, or deploys it. Removes all others.
    pub fn platform(&mut self, wanted: Platform) -> Result<Platform> {
        Ok(self.platforms(vec![wanted])?.remove(0))
    }

    /// The same for several platforms, each in its own namespace.
    pub fn platforms(&mut self, wanted: Vec<Platform>) -> Result<Vec<Platform>> {
        let (kept, left) = std::mem::take(&mut self.standing)
            .into_iter()
            .partition(|standing| wanted.iter().any(|wanted| wanted.is_served_by(standing)));
        self.standing = kept;
        self.remove(&left)?;
        let cluster = &self.cluster;
        let all = at_once(&wanted, |wanted| {
            if let Some(standing) = self.standing.iter().find(|standing| wanted.is_served_by(standing)) {
                return Ok(standing.clone());
            }
            wanted.make_namespace(cluster)?;
            wanted.apply(cluster)?;
            Ok(wanted.clone())
        })?;
        self.standing = all.clone();
        Ok(all)
    }

    /// Records that a case has changed a platform for good. The next case continues with the new state and needs no
    /// rollout.
    pub fn changed_to(&mut self, platform: Platform) {
        self.standing.retain(|standing| !platform.is_served_by(standing));
        self.standing.push(platform);
    }

    /// Gives all nodes the images of a line that they do not start with.
    pub fn import(&self, line: Line) -> Result<()> {
        let archive = build::image(line)?;
        self.cluster.nodes.iter().try_for_each(|node| node.import(&archive))
    }

    /// Marks the cluster as damaged, so that the next case gets a new one.
    pub fn spend(&mut self) {
        self.is_spent = true;
    }

    /// Removes the running platforms with their data.
    pub fn clear(&mut self) -> Result<()> {
        let left = std::mem::take(&mut self.standing);
        self.remove(&left)
    }

    fn remove(&self, left: &[Platform]) -> Result<()> {
        if left.is_empty() {
            return Ok(());
        }
        at_once(left, |platform| platform.remove(&self.cluster))?;
        let kept: Vec<&str> = self.standing.iter().map(|platform| platform.namespace.as_str()).collect();
        self.cluster.renew_volumes(&kept)
    }

    /// Returns the version of Kubernetes for `--kube-version`.
    pub fn kube_version(&self) -> &str {
        &self.kube_version
    }

    /// Describes the cluster in the table of results.
    pub fn describe(&self) -> String {
        match self.shape {
            Shape::ControlPlane => "control plane".to_string(),
            Shape::Simulated => "simulated nodes".to_string(),
            Shape::Real(_) => format!("{NODES} real nodes"),
        }
    }

    /// Fails if the case cannot switch off nodes on this cluster.
    pub fn needs_power(&self) -> Result<()> {
        if self.cluster.nodes.is_empty() {
            bail!("this case switches nodes off, which it cannot do to a cluster that exists");
        }
        Ok(())
    }
}

/// Returns the version of an existing cluster for `--kube-version`. If cpgen does not know it yet, returns the newest
/// known version.
fn known_version(cluster: &Cluster) -> Result<String> {
    let version = cluster.api.get("/version")?;
    let minor: u32 = version["minor"].as_str().unwrap_or_default().trim_end_matches('+').parse()?;
    Ok(format!("1.{}", minor.min(Minor::Newest.number())))
}
