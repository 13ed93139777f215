//! How long a command waits for an API server that fails.
//!
//! - A call that fails with [`ErrorKind::Unavailable`] is tried again, with growing pauses, until it has failed for [`OUTAGE`].
//! - Before the cluster's first answer, no call is repeated: a wrong context or a missing VPN is no outage.
//! - After a call has been given up, none is repeated for as long again, so that a run ends without waiting for each of its last steps.
//!
//! It also adds up the time that the run loses: to failed calls, and to calls that succeed late. kubectl hides why those are late,
//! which may be throttling or a login prompt. So each is compared with the quickest call like it, and a slow cluster loses nothing.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use kube_verdict::source::visible;

use super::lost_time::LostTime;
use super::{Error, ErrorKind};
use crate::host::{Host, TICK};

/// Somewhat more than the minute that the manual promises.
const OUTAGE: Duration = Duration::from_secs(70);
const FIRST_PAUSE: Duration = Duration::from_secs(1);
const LONGEST_PAUSE: Duration = Duration::from_secs(5);
/// A call is late if it takes so much more than twice its usual time.
const JITTER: Duration = Duration::from_secs(1);

/// An error that may be that of an outage.
pub(crate) trait Failure {
    /// Returns the failed call, if another try may work.
    fn outage(&self) -> Option<&Error>;
}

impl Failure for Error {
    fn outage(&self) -> Option<&Error> {
        (self.kind == ErrorKind::Unavailable).then_some(self)
    }
}

/// Which try of a call this is.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Attempt {
    First,
    /// If the call is a write, an earlier try may have had its effect.
    Repeated,
}

pub(crate) struct Patience<'a> {
    host: &'a dyn Host,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    has_answered: bool,
    gave_up_at: Option<Duration>,
    /// The number of calls that are being repeated. The user hears of the first one.
    waiting_calls: usize,
    lost_time: LostTime,
    /// The time of the quickest answer for each shape of a call.
    usual_times: HashMap<String, Duration>,
}

impl<'a> Patience<'a> {
    pub fn new(host: &'a dyn Host) -> Patience<'a> {
        Patience { host, state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn note_answer(&self) {
        self.state().has_answered = true;
    }

    /// Returns the time that late calls, failed calls and the pauses after them have taken so far.
    pub fn lost_time(&self) -> Duration {
        self.state().lost_time.total()
    }

    /// Makes a call, and counts its delay. Calls that do about the same work have one `shape`, which may depend on the answer.
    pub(super) fn timed<T>(
        &self,
        shape: impl Fn(Option<&T>) -> String,
        call: impl FnOnce() -> Result<T, Error>,
    ) -> Result<T, Error> {
        let began = self.host.now();
        let result = call();
        let (time, shape) = (self.host.now() - began, shape(result.as_ref().ok()));
        let usual = self.state().usual_times.get(&shape).copied();
        if result.as_ref().err().and_then(Error::outage).is_none() && usual.is_none_or(|usual| time < usual) {
            self.state().usual_times.insert(shape, time);
        }
        let usual = usual.unwrap_or_default();
        if time > 2 * usual + JITTER {
            self.count_lost_time(began + usual);
        }
        result
    }

    /// For a call that may take up to `limit`, because it waits for a pod. Only a login makes it take longer.
    pub(super) fn timed_beyond<T>(&self, limit: Duration, call: impl FnOnce() -> T) -> T {
        let began = self.host.now();
        let result = call();
        if self.host.now() - began > limit + JITTER {
            self.count_lost_time(began + limit);
        }
        result
    }

    /// Tries a call until it ends with anything but an outage, or the outage has lasted too long.
    pub fn repeat<T, E: Failure>(&self, mut call: impl FnMut(Attempt) -> Result<T, E>) -> Result<T, E> {
        let mut began = self.host.now();
        let mut result = call(Attempt::First);
        match result.as_ref().err().and_then(E::outage) {
            Some(error) if self.may_wait() => self.begin_wait(error),
            _ => return result,
        }
        let (deadline, mut pause) = (self.host.now() + OUTAGE, FIRST_PAUSE);
        while result.as_ref().is_err_and(|error| error.outage().is_some()) && self.may_wait() {
            if self.host.now() >= deadline {
                self.state().gave_up_at = Some(self.host.now());
            } else if self.sleep(pause) {
                self.count_lost_time(began);
                (began, pause) = (self.host.now(), LONGEST_PAUSE.min(pause * 2));
                result = call(Attempt::Repeated);
            }
        }
        self.state().waiting_calls -= 1;
        result
    }

    fn may_wait(&self) -> bool {
        let (now, state) = (self.host.now(), self.state());
        state.has_answered && state.gave_up_at.is_none_or(|time| now >= time + OUTAGE) && !self.host.is_interrupted()
    }

    fn begin_wait(&self, error: &Error) {
        let mut state = self.state();
        state.waiting_calls += 1;
        if state.waiting_calls == 1 {
            self.host.print(&format!("retrying for up to {} s: {:.400}\n", OUTAGE.as_secs(), visible(&error.message)));
        }
    }

    /// Returns false after Ctrl-C.
    fn sleep(&self, pause: Duration) -> bool {
        let end = self.host.now() + pause;
        while self.host.now() < end && !self.host.is_interrupted() {
            self.host.sleep(TICK);
        }
        !self.host.is_interrupted()
    }

    fn count_lost_time(&self, began: Duration) {
        // The clock is read under the lock, so that the periods end in order.
        let mut state = self.state();
        state.lost_time.add(began..self.host.now());
    }
}
