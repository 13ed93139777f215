//! The GitOps runner: `cpgen apply` in a Job that Argo CD or Flux starts before each sync.
//!
//! 1. It reads the values of its commit from a ConfigMap ([`parcel`]), and renders them.
//! 2. Without the lock, it finds the [`course`]. If the change needs no stages, it ends, and the tool applies the change.
//! 3. It waits for the lock, looks again, and carries out the stages with the field manager of the tool.
//!
//! - It succeeds only if the tool may sync: the change is plain, or the cluster has all of it.
//! - It changes the platform only if it renders exactly what the cpgen of the commit has rendered.
//! - A runner whose commit has been replaced changes nothing.
//! - It takes a risk only if the values accept that risk for this change.

mod course;
mod deadline;
mod objects;
mod parcel;
mod signal;
mod transcript;

use std::collections::BTreeSet;
use std::time::Duration;

use kube_verdict::source::Severity;
use serde_json::Value;

use super::console::Console;
use super::inventory::Inventory;
use super::risks::{Objection, UNSTAGED};
use super::session::{self, Context, Session};
use super::{Error, Host, Options, Result, preflight};
use crate::cluster::{Kubectl, ObjectRef};
use crate::manifest::json::text;
use crate::model::SyncTool;
use crate::observe::owner::Tool;
use crate::plan::{self, Request};
use course::Commit;
pub(crate) use objects::objects;
use parcel::{Parcel, VERSION, checksum};
use signal::Signal;
use transcript::Transcript;

/// The time between two tries to get the lock.
const LOCK_PAUSE: Duration = Duration::from_secs(5);

struct Runner<'a> {
    options: &'a Options,
    host: &'a dyn Host,
    signal: Signal<'a>,
}

/// Runs the runner of `platform` for the parcel with this id.
pub(super) fn run(platform: &str, id: &str, options: &Options, kubectl: &dyn Kubectl, host: &dyn Host) -> Result<()> {
    let namespace = &options.namespace.clone().map_or_else(|| kubectl.default_namespace(), Ok)?;
    let transcript = Transcript::new(host);
    let runner = Runner { options, host: &transcript, signal: Signal { kubectl, namespace, platform, id } };
    let config_map = runner.config_map()?;
    let result = runner.carry_out(&config_map);
    if config_map["metadata"]["annotations"]["argocd.argoproj.io/hook"].is_null() {
        return result;
    }
    let reason = match &result {
        Ok(()) => return runner.signal.end(),
        Err(Error::Stopped(reason)) => reason.clone(),
        Err(Error::Kubectl(error)) => error.to_string(),
        Err(_) => return result,
    };
    // The first error says more than one from here.
    if runner.config_map().is_ok() {
        let _ = runner.signal.fail(&reason, &format!("{}error: {reason}\n", transcript.text()));
    }
    result
}

/// Returns an error as one line, which `cpgen status` can show.
fn in_one_line(error: Error) -> Error {
    match error {
        Error::Usage(reason) => Error::Stopped(reason),
        Error::Findings(findings) => {
            let errors = findings.into_iter().filter(|finding| finding.severity == Severity::Error);
            let lines = errors.map(|finding| format!("{}: {}; {}", finding.subject, finding.sentence, finding.fix));
            let reason = lines.collect::<Vec<_>>().join(". ");
            let hint =
                if reason.contains("--accept") { ". In the values, take the key that `cpgen diff` prints" } else { "" };
            Error::Stopped(reason + hint)
        }
        error => error,
    }
}

/// Says which objections have stopped the run, and how the values accept them. A runner takes no `--accept`.
fn unaccepted(console: &Console) -> Option<String> {
    let Objection { name, text } = console.open().first()?;
    let key = |open: &Objection| format!("{}: reviewed", console.acceptances().key(&open.name, &open.text));
    let keys = Vec::from_iter(console.open().iter().map(key).collect::<BTreeSet<_>>()).join(", ");
    let text = text.lines().next().unwrap_or_default().trim_end_matches('.');
    Some(format!("risk[{name}]: {text}; to go on all the same, add to the values: `accept: {{ {keys} }}`"))
}

impl Runner<'_> {
    /// Returns the ConfigMap with the parcel, unless a later commit has replaced it.
    fn config_map(&self) -> Result<Value> {
        let Signal { kubectl, namespace, platform, id } = self.signal;
        let name = ObjectRef::new("", "ConfigMap", &objects::name(platform));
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
        let parcel = Parcel::open(config_map).ok_or_else(unreadable)?;
        let (templates, exceptions) = (&parcel.templates(), &parcel.exceptions().map_err(|_| unreadable())?);
        let request = Request { templates, exceptions, accepted: &[], cleans_up: false };
        let side = parcel.values.open().ok_or_else(unreadable)?;
        let objects = plan::render(&side, &request).map_err(|_| unreadable())?.objects().to_vec();
        let is_faithful = version == VERSION && checksum(&objects) == parcel.checksum;
        let commit = Commit { side, objects };

        let (tool, manager) = match parcel.tool {
            SyncTool::Argocd => (Tool::ArgoCd, "argocd-controller"),
            SyncTool::Flux => (Tool::Flux, "kustomize-controller"),
        };
        let options = Options {
            command: "cpgen apply -f VALUES".to_owned(),
            namespace: Some(self.signal.namespace.to_owned()),
            is_server_side: tool == Tool::Flux,
            field_manager: Some(manager.to_owned()),
            is_runner: true,
            ..self.options.clone()
        };
        if !self.has_work(&options, &request, &commit).map_err(in_one_line)? {
            if !is_faithful {
                self.host.print(&format!("warning: {}\n", other_version()));
            }
            self.host.print("this change has no stages, so the sync applies it\n");
            return Ok(());
        }
        if !is_faithful {
            return Err(Error::Stopped(format!("this change needs stages, but {}", other_version())));
        }
        self.with_lock(&options, &request, &commit, |session| self.stages(session, tool, &commit)).map_err(in_one_line)
    }

    fn context<'c>(&'c self, options: &'c Options, request: &'c Request) -> Context<'c> {
        Context { options, kubectl: self.signal.kubectl, host: self.host, request }
    }

    /// False if the change has no stages, or the values accept that the tool applies it at once.
    fn has_work(&self, options: &Options, request: &Request, commit: &Commit) -> Result<bool> {
        // Like a rollback, it does not ask for Secrets: those of a plain change may come with the same sync.
        let options = Options { is_dry_run: true, is_rollback: true, ..options.clone() };
        let mut has_work = false;
        session::open(self.context(&options, request), self.signal.platform, &commit.objects, |session| {
            let observation = session.look(&commit.objects)?;
            session.read_acceptances(&commit.side, &observation);
            let is_unstaged = session.console.acceptances().names().iter().any(|name| name == UNSTAGED);
            has_work = !is_unstaged && session.course(commit, &observation)?.is_some();
            Ok(())
        })?;
        Ok(has_work)
    }

    /// Does `work` when the runner of the commit before, or a user's `cpgen apply`, has ended.
    fn with_lock(
        &self,
        options: &Options,
        request: &Request,
        commit: &Commit,
        work: impl Fn(&mut Session) -> Result<()>,
    ) -> Result<()> {
        let begin = self.host.now();
        loop {
            let mut has_lock = false;
            let result =
                session::open(self.context(options, request), self.signal.platform, &commit.objects, |session| {
                    has_lock = true;
                    work(session)
                });
            let is_busy = !has_lock && matches!(result, Err(Error::Stopped(_)));
            if !is_busy || self.host.now() - begin >= options.idle_timeout {
                return result;
            }
            self.host.sleep(LOCK_PAUSE);
        }
    }

    fn stages(&self, session: &mut Session, tool: Tool, commit: &Commit) -> Result<()> {
        self.config_map()?;
        let observation = session.look(&commit.objects)?;
        let Some(course) = session.course(commit, &observation)? else { return Ok(()) };
        if tool == Tool::ArgoCd {
            deadline::lift(self.signal.kubectl, self.signal.namespace, self.signal.platform, self.signal.id)?;
            self.signal.begin()?;
        }
        let inventory = Inventory::new(&observation, &session.terms, &commit.objects);
        session.console.object(preflight::owners_beside(&inventory, Some(tool)));
        session.steer(&course, commit, observation).map_err(|error| match error {
            Error::Stopped(reason) => Error::Stopped(unaccepted(&session.console).unwrap_or(reason)),
            error => error,
        })
    }
}
