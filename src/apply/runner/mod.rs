//! The GitOps runner: `cpgen apply` in a Job that Argo CD or Flux starts before each sync.
//!
//! 1. It reads the values of its commit from a ConfigMap ([`input`]), and renders them.
//! 2. Without the lock, it chooses the course. If that leaves the change to the tool, it checks the risks and ends.
//! 3. It waits for the lock, chooses again, and carries out the stages with the field manager of the tool.
//!
//! - It succeeds only if the tool may sync: the change is plain, or the cluster has all of it.
//! - It changes the platform only if it renders exactly what the cpgen of the commit has rendered.
//! - A runner whose commit has been replaced changes nothing.
//! - It takes a risk only if the values accept that risk for this change.

mod deadline;
mod input;
mod objects;
mod signal;
mod transcript;

use std::time::Duration;

use serde_json::Value;

use super::run::{follow, is_left_to_tool};
use super::store::running::VERSION;
use super::{Context, Error, Goal, Host, Options, Result};
use crate::cluster::{Kubectl, ObjectRef, Retrying};
use crate::manifest::json::text;
use crate::model::SyncTool;
use crate::observe::health::remedy::SELECTIVE_SYNC;
use crate::observe::owner::Tool;
use crate::plan::{self, Request};
use input::{RunnerInput, checksum};
pub(crate) use objects::objects;
use signal::Signal;
use transcript::Transcript;

/// The time between two tries to get the lock.
const LOCK_PAUSE: Duration = Duration::from_secs(5);

struct Runner<'a> {
    options: &'a Options,
    host: &'a dyn Host,
    signal: Signal<'a>,
}

/// Runs the runner of `platform` for the input with this id.
pub(crate) fn run(platform: &str, id: &str, options: &Options, kubectl: &Retrying, host: &dyn Host) -> Result<()> {
    let namespace = &options.namespace.clone().map_or_else(|| kubectl.default_namespace(), Ok)?;
    let transcript = Transcript::new(host);
    let runner = Runner { options, host: &transcript, signal: Signal { kubectl, namespace, platform, id } };
    let config_map = runner.config_map(1)?;
    let result = runner.carry_out(&config_map).map_err(|error| match error {
        // `cpgen status` shows the last line of the log.
        Error::Usage(_) | Error::Busy(_) | Error::Findings(_) => Error::Stopped(error.line()),
        error => error,
    });
    if config_map["metadata"]["annotations"]["argocd.argoproj.io/hook"].is_null() {
        return result;
    }
    let reason = match &result {
        Ok(()) => return runner.signal.end(),
        Err(Error::Interrupted(_)) => return result,
        Err(error) => error.line(),
    };
    transcript.print(&format!("note: {SELECTIVE_SYNC}\n"));
    // The first error says more than one from here.
    if runner.config_map(1).is_ok() {
        let _ = runner.signal.fail(&reason, &format!("{}error: {reason}\n", transcript.text()));
    }
    result
}

impl Runner<'_> {
    /// Returns a ConfigMap with the input, unless a later commit has replaced it.
    fn config_map(&self, number: u16) -> Result<Value> {
        let Signal { kubectl, namespace, platform, id } = self.signal;
        let name = ObjectRef::new("", "ConfigMap", &objects::numbered(&objects::name(platform), number));
        let found = kubectl.get(namespace, std::slice::from_ref(&name))?.pop();
        found.filter(|config_map| config_map["data"]["id"] == id).ok_or_else(|| {
            Error::Stopped(format!("{name} is gone or belongs to another commit, so this runner changes nothing"))
        })
    }

    fn carry_out(&self, config_map: &Value) -> Result<()> {
        let version = text(config_map, "/data/version");
        let other_version = || {
            let build = if version == VERSION { "another build of " } else { "" };
            format!(
                "the image has cpgen {VERSION}, and {build}cpgen {version} has rendered the manifests; set \
                 `gitops.runner.image` to an image of that cpgen"
            )
        };
        let unreadable = || Error::Stopped(format!("the runner cannot read the values: {}", other_version()));
        let others = (2..=RunnerInput::parts(config_map)).map(|number| self.config_map(number));
        let input = RunnerInput::open(&[Ok(config_map.clone())].into_iter().chain(others).collect::<Result<Vec<_>>>()?)
            .ok_or_else(unreadable)?;
        let (templates, exceptions) = (&input.templates(), &input.exceptions().map_err(|_| unreadable())?);
        let request = Request { templates, exceptions, accepted: &[], cleans_up: false };
        let side = input.values.open().ok_or_else(unreadable)?;
        let state = plan::State::plain(side, &request).map_err(|_| unreadable())?;
        let is_faithful = version == VERSION && checksum(state.objects()) == input.checksum;

        let (tool, manager) = match input.tool {
            SyncTool::Argocd => (Tool::ArgoCd, "argocd-controller"),
            SyncTool::Flux => (Tool::Flux, "kustomize-controller"),
        };
        let options = Options {
            command: "cpgen apply -f VALUES".to_owned(),
            namespace: Some(self.signal.namespace.to_owned()),
            is_server_side: tool == Tool::Flux,
            field_manager: Some(manager.to_owned()),
            is_runner: true,
            always_rolls: state.platform.runner.as_ref().is_some_and(|runner| runner.always_rolls),
            ..self.options.clone()
        };
        let Signal { kubectl, platform, .. } = self.signal;
        let context = Context { options: &options, rendering: &request, kubectl, host: self.host };
        let goal = Goal::Commit(state, tool);
        if is_left_to_tool(context, platform, &goal)? {
            if !is_faithful {
                self.host.print(&format!("warning: {}\n", other_version()));
            }
            self.host.print("this change has no stages, so the sync applies it\n");
            return Ok(());
        }
        if !is_faithful {
            return Err(Error::Stopped(format!("this change needs stages, but {}", other_version())));
        }
        let when_locked = || {
            self.config_map(1)?;
            if tool == Tool::ArgoCd {
                deadline::lift(self.signal.kubectl, self.signal.namespace, platform, self.signal.id)?;
                self.signal.begin()?;
            }
            Ok(())
        };
        // The runner of the commit before, or a user's `cpgen apply`, may still run.
        let begin = self.host.now();
        loop {
            match follow(context, platform, &goal, &when_locked) {
                Err(Error::Busy(_)) if self.host.now() - begin < options.idle_timeout => self.host.sleep(LOCK_PAUSE),
                result => return result,
            }
        }
    }
}
