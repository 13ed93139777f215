//! A [`Host`] that remembers what it has printed.

use std::sync::mpsc::Receiver;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use crate::host::Host;

pub struct Transcript<'a> {
    host: &'a dyn Host,
    text: Mutex<String>,
}

impl<'a> Transcript<'a> {
    pub fn new(host: &'a dyn Host) -> Transcript<'a> {
        Transcript { host, text: Mutex::default() }
    }

    pub fn text(&self) -> String {
        self.text.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Host for Transcript<'_> {
    fn now(&self) -> Duration {
        self.host.now()
    }

    fn unix_time(&self) -> i64 {
        self.host.unix_time()
    }

    fn sleep(&self, time: Duration) {
        self.host.sleep(time);
    }

    fn wait_in_background(&self, time: Duration, end: &Receiver<()>) -> bool {
        self.host.wait_in_background(time, end)
    }

    fn is_interrupted(&self) -> bool {
        self.host.is_interrupted()
    }

    fn holder(&self) -> String {
        self.host.holder()
    }

    fn print(&self, text: &str) {
        self.text.lock().unwrap_or_else(PoisonError::into_inner).push_str(text);
        self.host.print(text);
    }

    fn has_screen(&self) -> bool {
        false
    }

    fn answer(&self) -> Option<String> {
        None
    }
}
