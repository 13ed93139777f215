//! The commands that change a running platform without a values file.

use std::collections::BTreeSet;

use super::session::{self, Context, Session};
use super::{Error, Host, Options, Result, listed};
use crate::cluster::{Kubectl, Query};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::pod;
use crate::plan::Request;

pub(crate) enum Task {
    /// To this revision, or to the one before. `has_files` is true if the command line has templates or exceptions.
    Rollback {
        number: Option<u64>,
        has_files: bool,
    },
    /// A component or a pod, or all pods.
    Restart(Option<String>),
    Uninstall {
        deletes_pvcs: bool,
    },
}

/// Returns the namespace and the name of the platform that the flags mean.
pub(crate) fn locate(kubectl: &dyn Kubectl, namespace: Option<&str>, name: Option<&str>) -> Result<(String, String)> {
    let namespace = namespace.map_or_else(|| kubectl.default_namespace(), |given| Ok(given.to_owned()))?;
    if let Some(name) = name {
        return Ok((namespace, name.to_owned()));
    }
    let query = Query::new(Some(&namespace), &["statefulset.apps", "deployment.apps", "configmap"]);
    let mut listing = kubectl.list(&query.label(PLATFORM_LABEL, None))?;
    let names: BTreeSet<&str> = listing.objects.iter().map(|object| pod::label(object, PLATFORM_LABEL)).collect();
    match (&Vec::from_iter(names)[..], listing.unread.pop_first()) {
        ([only], _) => Ok((namespace, (*only).to_owned())),
        ([], Some((_, refusal))) => Err(refusal.into()),
        ([], None) => Err(absence("no platform of cpgen", &namespace)),
        (names, _) => Err(Error::Usage(format!("namespace {namespace} has {}; choose one with --name", listed(names)))),
    }
}

fn absence(what: &str, namespace: &str) -> Error {
    Error::Stopped(format!("there is {what} in namespace {namespace}; `cpgen status -A` looks everywhere"))
}

impl Session<'_> {
    pub(super) fn absence(&self) -> Error {
        absence(&format!("no platform {}", self.platform), self.namespace)
    }
}

pub(crate) fn perform(
    task: &Task,
    name: Option<&str>,
    options: &Options,
    request: &Request,
    kubectl: &dyn Kubectl,
    host: &dyn Host,
) -> Result<()> {
    let (namespace, platform) = locate(kubectl, options.namespace.as_deref(), name)?;
    // A rollback records the command that continues it.
    let command = format!("{} --name {platform} -n {namespace}", options.command);
    let options = &Options { namespace: Some(namespace), command, ..options.clone() };
    session::open(Context { options, kubectl, host, request }, &platform, &[], |session| match task {
        Task::Rollback { number, has_files } => session.roll_back_to(*number, *has_files),
        Task::Restart(word) => session.restart(word.as_deref()),
        Task::Uninstall { deletes_pvcs } => session.uninstall(*deletes_pvcs),
    })
}
