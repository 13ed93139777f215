//! Notices changes without polling. Starting kubectl costs about 0.1 s of CPU, and an open watch costs nothing.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;
use std::time::{Duration, Instant};

use super::Query;
use super::request::plural;

/// The API server ends a watch after this time, so that none outlives a killed cpgen for long.
const LIFETIME_SECONDS: u32 = 600;
/// While a watch has failed, a change is reported this often.
const POLL: Duration = Duration::from_secs(10);
/// The least time between two starts. A watch may be forbidden.
const RETRY: Duration = Duration::from_secs(120);

/// One `kubectl get --raw` for each kind of a query.
pub(super) struct Watch {
    pub query: Query,
    children: Vec<Child>,
    /// Holds at most one signal, however many lines have arrived.
    changes: Receiver<()>,
    /// Keeps the channel open when all children have ended.
    _sender: SyncSender<()>,
    started: Instant,
    reported: Instant,
}

impl Watch {
    /// `kubectl` returns the command with these arguments.
    pub fn start(query: &Query, kubectl: impl Fn(&[&str]) -> Command) -> Watch {
        let (sender, changes) = sync_channel(1);
        let spawn = |kind: &String| {
            let mut command = kubectl(&["get", "--raw", &url(query, kind)]);
            let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().ok()?;
            let (lines, sender) = (BufReader::new(child.stdout.take()?).lines(), sender.clone());
            thread::spawn(move || {
                for _ in lines.map_while(Result::ok) {
                    let _ = sender.try_send(());
                }
            });
            Some(child)
        };
        let children = query.kinds.iter().filter_map(spawn).collect();
        Watch {
            query: query.clone(),
            children,
            changes,
            _sender: sender,
            started: Instant::now(),
            reported: Instant::now(),
        }
    }

    pub fn has_changed(&mut self, longest: Duration) -> bool {
        let is_due = !self.is_whole() && self.reported.elapsed() >= POLL;
        let has_changed = is_due || self.changes.recv_timeout(longest).is_ok();
        if has_changed {
            self.reported = Instant::now();
        }
        has_changed
    }

    /// True if it is time for another watch. That starts with one event for each object, so nothing is missed.
    pub fn has_ended(&mut self) -> bool {
        !self.is_whole() && self.started.elapsed() >= RETRY
    }

    fn is_whole(&mut self) -> bool {
        let is_running = |child: &mut Child| matches!(child.try_wait(), Ok(None));
        self.children.len() == self.query.kinds.len() && self.children.iter_mut().all(is_running)
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        for child in &mut self.children {
            // It may have ended by itself.
            let _ = child.kill().and(child.wait());
        }
    }
}

/// All kinds that cpgen waits for have the version `v1`. Names and labels need no escapes but these.
fn url(query: &Query, kind: &str) -> String {
    let api = kind.split_once('.').map_or_else(|| "api".to_owned(), |(_, group)| format!("apis/{group}"));
    let namespace = query.namespace.as_ref().map(|name| format!("/namespaces/{name}")).unwrap_or_default();
    let [labels, fields] = [query.label_selector(), query.field_selector()].map(|terms| terms.replace('=', "%3D"));
    let parameters = format!("timeoutSeconds={LIFETIME_SECONDS}&labelSelector={labels}&fieldSelector={fields}");
    format!("/{api}/v1{namespace}/{}?watch=true&{parameters}", plural(kind))
}
