//! Notices changes without polling, and keeps the last state of the Jobs that are deleted.
//!
//! One query is watched at a time, with one stream for each of its kinds. When a stream ends, all start again, and the pause
//! before that doubles, because watching may be forbidden. During such a pause, a change is reported every [`POLL`].

use std::any::Any;
use std::collections::HashMap;
use std::io::{self, BufRead, BufReader, Read};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use serde_json::Value;

use super::{ErrorKind, ObjectRef, Query, Result, paths};
use crate::manifest::json::{text, uid};

/// The API server ends a watch after this time, so that none outlives a killed cpgen for long.
const LIFETIME_SECONDS: u32 = 600;
/// The time for the events that have happened already.
const REPLAY_SECONDS: u32 = 2;
const POLL: Duration = Duration::from_secs(10);
/// The least and the most time between two starts.
const FIRST_RETRY: Duration = Duration::from_secs(2);
const LAST_RETRY: Duration = Duration::from_secs(120);

/// A request that is still being answered.
pub(super) struct Stream {
    /// Waits for the beginning of the answer. `None` if the request has failed.
    pub body: Box<dyn FnOnce() -> Option<Box<dyn Read>> + Send>,
    /// Dropping it ends the request.
    pub request: Box<dyn Any + Send>,
}

/// Sends a GET for a path. `None` if that fails.
type Open<'o> = &'o dyn Fn(&str) -> Option<Stream>;

/// The last states of deleted Jobs, by UID.
type DeletedJobs = Arc<Mutex<HashMap<String, Value>>>;

#[derive(Default)]
pub(super) struct Watches {
    current: Mutex<Option<Watch>>,
    deleted_jobs: DeletedJobs,
}

struct Watch {
    query: Query,
    readers: Vec<JoinHandle<()>>,
    _requests: Vec<Box<dyn Any + Send>>,
    /// Holds at most one signal, however many events have arrived.
    changes: Receiver<()>,
    /// Keeps the channel open when all readers have ended.
    _sender: SyncSender<()>,
    started: Instant,
    reported: Instant,
    retry: Duration,
}

impl Watches {
    /// See [`super::Kubectl::has_changed`].
    pub fn has_changed(&self, query: &Query, longest: Duration, open: Open) -> bool {
        let mut current = locked(&self.current);
        current.take_if(|watch| watch.query != *query);
        let watch = current.get_or_insert_with(|| self.start(query, FIRST_RETRY, open));
        let is_broken = watch.readers.len() < query.kinds.len() || watch.readers.iter().any(JoinHandle::is_finished);
        if is_broken && watch.started.elapsed() >= watch.retry {
            *watch = self.start(query, LAST_RETRY.min(watch.retry * 2), open);
            return true;
        }
        let has_changed = is_broken && watch.reported.elapsed() >= POLL || watch.changes.recv_timeout(longest).is_ok();
        if has_changed {
            watch.reported = Instant::now();
        }
        has_changed
    }

    fn start(&self, query: &Query, retry: Duration, open: Open) -> Watch {
        let (sender, changes) = sync_channel(1);
        let (mut readers, mut requests) = (Vec::new(), Vec::new());
        for Stream { body, request } in query.kinds.iter().filter_map(|kind| open(&path(query, kind, LIFETIME_SECONDS)))
        {
            let (sender, deleted_jobs) = (sender.clone(), self.deleted_jobs.clone());
            requests.push(request);
            readers.push(thread::spawn(move || {
                let Some(body) = body() else { return };
                // No event reports what has been deleted before the watch began.
                let _ = sender.try_send(());
                for event in BufReader::new(body).lines().map_while(io::Result::ok) {
                    locked(&deleted_jobs).extend(deleted_job(&event).map(|job| (uid(&job).to_owned(), job)));
                    let _ = sender.try_send(());
                }
            }));
        }
        let (query, started) = (query.clone(), Instant::now());
        Watch { query, readers, _requests: requests, changes, _sender: sender, started, reported: started, retry }
    }

    /// See [`super::Kubectl::deleted_job`]. If no watch ran at the deletion, the API server repeats the events since `seen`.
    pub fn deleted_job(&self, seen: &Value, get: impl Fn(&str) -> Result<String>) -> Result<Option<Value>> {
        let watched = || locked(&self.deleted_jobs).get(uid(seen)).cloned();
        if let Some(job) = watched() {
            return Ok(Some(job));
        }
        let name = ObjectRef::of(seen);
        let query = Query::new(seen["metadata"]["namespace"].as_str(), &[]).field("metadata.name", &name.name);
        let version = paths::escaped(text(seen, "/metadata/resourceVersion"));
        let events = match get(&format!("{}&resourceVersion={version}", path(&query, &name.resource(), REPLAY_SECONDS)))
        {
            Err(error) if error.kind == ErrorKind::Forbidden => return Ok(None),
            answer => answer?,
        };
        // The API server keeps events only for some minutes, but the watch may have caught up meanwhile.
        Ok(events.lines().filter_map(deleted_job).find(|job| uid(job) == uid(seen)).or_else(watched))
    }
}

fn path(query: &Query, kind: &str, seconds: u32) -> String {
    format!("{}&watch=true&timeoutSeconds={seconds}", paths::list(query, kind))
}

fn deleted_job(event: &str) -> Option<Value> {
    let mut event: Value = event.parse().ok()?;
    (event["type"] == "DELETED" && event["object"]["kind"] == "Job").then(|| event["object"].take())
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
