//! The connection of one run to one platform, with its lock.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::mpsc::channel;
use std::time::Duration;

use kube_verdict::schema::Minor;

use super::console::Console;
use super::look::Connection;
use super::store::lease::Lease;
use super::store::parts::Parts;
use super::writer::Writer;
use super::{Error, Host, Options, Result};
use crate::cluster::{Kubectl, Patience, Retrying};
use crate::manifest::Object;
use crate::plan::Request;

/// A look that has been delayed for so long no longer shows one moment.
const STALE: Duration = Duration::from_secs(5);

/// One moment of a run. The monotonic clock stands still while a laptop sleeps.
#[derive(Clone, Copy)]
pub struct Clocks {
    monotonic: Duration,
    wall: i64,
    lost: Duration,
}

/// What the command line has set up.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub options: &'a Options,
    /// What rendering needs beside values.
    pub rendering: &'a Request<'a>,
    pub kubectl: &'a Retrying<'a>,
    pub host: &'a dyn Host,
}

pub struct Session<'a> {
    pub options: &'a Options,
    pub rendering: &'a Request<'a>,
    pub host: &'a dyn Host,
    pub cluster: Connection<'a>,
    pub console: Console<'a>,
    pub parts: Parts<'a>,
    /// `None` in a dry run.
    lease: Option<Lease<'a>>,
    kubectl: &'a Retrying<'a>,
    /// `None` while the run has changed nothing.
    aftermath: RefCell<Option<Aftermath>>,
}

/// What the user has to know if the run ends now.
struct Aftermath {
    /// What goes on in the cluster, or is half done.
    state: String,
    /// What the same command does then.
    next_run: &'static str,
}

impl<'a> Session<'a> {
    /// Finds the namespace of `objects`. The first session of a run says where that goes. It changes nothing.
    pub fn connect(context: Context<'a>, platform: &str, objects: &[Object], is_first: bool) -> Result<Session<'a>> {
        let Context { options, rendering, kubectl, host } = context;
        let console = Console::new(options, host);
        let server = kubectl.server()?;
        let namespace = namespace(context, objects)?;
        let context_name = server.context.as_deref().unwrap_or("of this pod");
        if is_first {
            let version = &server.version;
            console.say(format!(
                "platform {platform} in namespace {namespace}, context {context_name} (Kubernetes {version})"
            ));
        }
        let minor = Minor::all().rfind(|minor| minor.number() <= server.minor.unwrap_or(u32::MAX));
        let lease = (!options.is_dry_run).then(|| Lease::new(kubectl, host, &namespace, platform));
        let parts = Parts::new(kubectl, &namespace, platform);
        let cluster = Connection {
            kubectl,
            namespace,
            platform: platform.to_owned(),
            minor: minor.unwrap_or_else(Minor::oldest),
            dry_runs: Default::default(),
        };
        Ok(Session { options, rendering, host, cluster, console, parts, lease, kubectl, aftermath: RefCell::default() })
    }

    pub fn writer(&self) -> Writer<'_> {
        Writer { kubectl: self.kubectl, namespace: &self.cluster.namespace, lease: self.lease.as_ref() }
    }

    pub fn patience(&self) -> &Patience<'_> {
        &self.kubectl.patience
    }

    /// Returns a function that says whether what has been read since this call is too old to act on.
    pub fn begin_look(&self) -> impl Fn() -> bool {
        let start = self.clocks();
        move || self.delay_since(start) >= STALE
    }

    pub fn clocks(&self) -> Clocks {
        Clocks { monotonic: self.host.now(), wall: self.host.unix_time(), lost: self.patience().lost_time() }
    }

    /// Returns the time that the run has lost to the API server, to logins, and to the sleep of its machine.
    pub fn delay_since(&self, start: Clocks) -> Duration {
        let now = self.clocks();
        let slept = Duration::from_secs(now.wall.abs_diff(start.wall)).saturating_sub(now.monotonic - start.monotonic);
        now.lost - start.lost + slept
    }

    /// Does `work` under the lock, which is released however that ends.
    pub fn locked(&self, work: impl FnOnce() -> Result<()>) -> Result<()> {
        let Some(lease) = &self.lease else { return work() };
        let result = lease.take(&self.console).and_then(|()| {
            std::thread::scope(|scope| {
                let (_running, end) = channel();
                scope.spawn(move || lease.beat(&end));
                work()
            })
        });
        lease.release();
        result
    }

    /// Fails after Ctrl-C, and if another run may have taken over.
    pub fn hold(&self) -> Result<()> {
        self.interruption().map_or_else(|| self.lease.as_ref().map_or(Ok(()), Lease::check), Err)
    }

    /// Like [`Session::hold`]. It asks the cluster even if the lock has just been renewed, because somebody may have deleted it.
    pub fn confirm_lock(&self) -> Result<()> {
        self.interruption().map_or_else(|| self.confirm_lease(), Err)
    }

    /// Like [`Session::confirm_lock`], for a clean-up that also follows Ctrl-C.
    pub fn confirm_lease(&self) -> Result<()> {
        self.lease.as_ref().map_or(Ok(()), Lease::renew)
    }

    /// Notes what goes on in the cluster if the run ends now, and what the same command does then.
    pub fn if_interrupted(&self, state: &str, next_run: &'static str) {
        self.aftermath.replace(Some(Aftermath { state: state.to_owned(), next_run }));
    }

    /// Returns the error for Ctrl-C, if the user has pressed it.
    fn interruption(&self) -> Option<Error> {
        let text = || match &*self.aftermath.borrow() {
            Some(Aftermath { state, next_run }) => {
                format!("{state}. The lock is free, and the same command {next_run}")
            }
            None => "this run has changed nothing".to_owned(),
        };
        self.host.is_interrupted().then(|| Error::Interrupted(text()))
    }

    /// Returns the error with which the run ends. After a failed call, it says what is half done.
    pub fn with_aftermath(&self, mut error: Error) -> Error {
        if let (Error::Kubectl(call), Some(Aftermath { state, .. })) = (&mut error, &*self.aftermath.borrow()) {
            call.message = format!("the run has stopped midway: {state}. The cause: {call}");
        }
        // Ctrl-C also ends the call that runs, so any error can be its result.
        self.interruption().unwrap_or(error)
    }
}

fn namespace(context: Context, objects: &[Object]) -> Result<String> {
    let named: BTreeSet<&str> =
        objects.iter().filter_map(Object::namespace).chain(context.options.namespace.as_deref()).collect();
    match Vec::from_iter(named)[..] {
        [] => Ok(context.kubectl.default_namespace()?),
        [only] => Ok(only.to_owned()),
        [first, second, ..] => {
            Err(Error::Usage(format!("a platform has one namespace, and this has `{first}` and `{second}`")))
        }
    }
}
