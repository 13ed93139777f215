//! What the user sees and is asked.

use std::collections::HashMap;
use std::fmt::Display;
use std::time::Duration;

use indexmap::IndexSet;
use indicatif::{MultiProgress, ProgressBar, ProgressStyle};
use kube_verdict::source::visible;

use super::risks::Objection;
use super::{Error, Host, Options, Result};
use crate::change::accept::Acceptances;
use crate::observe::rollout::Rollout;
use crate::plan::visible_lines;

pub struct Console<'a> {
    host: &'a dyn Host,
    accepted: Vec<String>,
    /// True if there is somebody to ask.
    asks: bool,
    is_dry_run: bool,
    colour: bool,
    /// `None` without a terminal.
    screen: Option<MultiProgress>,
    bars: HashMap<String, ProgressBar>,
    /// The last line of each object, so that plain output repeats nothing.
    said: HashMap<String, String>,
    acceptances: Acceptances,
    /// The objections that would have to be accepted.
    open: Vec<Objection>,
}

impl<'a> Console<'a> {
    pub fn new(options: &Options, host: &'a dyn Host) -> Console<'a> {
        let asks = !options.is_confirmed && !options.is_dry_run;
        let screen = host.has_screen().then(MultiProgress::new).filter(|screen| !screen.is_hidden());
        let (accepted, is_dry_run, colour) = (options.accepted.clone(), options.is_dry_run, options.colour);
        Console {
            host,
            accepted,
            asks,
            is_dry_run,
            colour,
            screen,
            bars: HashMap::new(),
            said: HashMap::new(),
            acceptances: Acceptances::default(),
            open: Vec::new(),
        }
    }

    /// Prints lines. The cluster's text may have control characters.
    pub fn say(&self, text: impl Display) {
        let text = visible_lines(&format!("{text}\n"));
        let print = || self.host.print(&text);
        match &self.screen {
            Some(screen) => screen.suspend(print),
            None => print(),
        }
    }

    fn ask(&self, question: &str) -> bool {
        self.host.print(&format!("{} [y/N] ", visible(question)));
        self.host.answer().is_some_and(|answer| ["y", "yes"].contains(&answer.trim().to_lowercase().as_str()))
    }

    pub fn confirm(&self, question: &str) -> Result<()> {
        if !self.asks || self.ask(question) {
            Ok(())
        } else {
            Err(Error::Stopped("nothing has been changed".to_owned()))
        }
    }

    pub fn is_accepted(&self, name: &str) -> bool {
        self.accepted.iter().any(|accepted| accepted == name)
    }

    /// Lets the values accept objections too, also those that have been shown.
    pub fn follow(&mut self, acceptances: Acceptances) {
        self.open.retain(|objection| !acceptances.covers(&objection.name, &objection.text));
        self.acceptances = acceptances;
    }

    pub fn acceptances(&self) -> &Acceptances {
        &self.acceptances
    }

    pub(super) fn open(&self) -> &[Objection] {
        &self.open
    }

    /// Shows objections, and asks about each that is not accepted. [`Console::settle`] then stops the run.
    pub fn object(&mut self, objections: impl IntoIterator<Item = Objection>) {
        for objection in objections {
            let Objection { name, text } = &objection;
            self.say(format!("risk[{name}]: {text}"));
            if self.is_accepted(name) || self.acceptances.covers(name, text) {
                continue;
            }
            match self.asks && self.open.is_empty() && self.ask(&format!("Accept {name}?")) {
                true => self.accepted.push(objection.name),
                false => self.open.push(objection),
            }
        }
    }

    /// Fails if an objection has not been accepted.
    pub fn settle(&self) -> Result<()> {
        let verb = if self.is_dry_run { "would stop" } else { "stopped" };
        let names: IndexSet<&str> = self.open.iter().map(|objection| objection.name.as_str()).collect();
        match Vec::from_iter(names).join(",") {
            names if names.is_empty() => Ok(()),
            names => Err(Error::Stopped(format!("{verb}; to continue anyway, pass --accept {names}"))),
        }
    }

    /// Shows how far an object is, and why a pod of it is stuck.
    pub fn show(&mut self, name: &str, status: &Rollout, reason: &str) {
        let Some(screen) = &self.screen else {
            let line = format!("  {name}: {}{}{reason}", status.text, if reason.is_empty() { "" } else { "\n    " });
            if self.said.insert(name.to_owned(), line.clone()).as_ref() != Some(&line) {
                self.say(line);
            }
            return;
        };
        let bar = self.bars.entry(name.to_owned()).or_insert_with(|| {
            let colours = if self.colour { ".green" } else { "" };
            let template = format!("  {{spinner:{colours}}} {{prefix:48!}} {{bar:12{colours}}} {{msg}}");
            let style = ProgressStyle::with_template(&template).unwrap_or_else(|_| ProgressStyle::default_bar());
            let bar = screen.add(ProgressBar::new(1).with_style(style.tick_chars("|/-\\✓")).with_prefix(visible(name)));
            bar.enable_steady_tick(Duration::from_millis(500));
            bar
        });
        if bar.is_finished() {
            return;
        }
        bar.set_length(status.total.max(1));
        bar.set_position(status.done);
        let below = if reason.is_empty() { String::new() } else { format!("\n      {}", visible(reason)) };
        bar.set_message(format!("{}{below}", status.text));
        if status.is_complete {
            bar.finish();
        }
    }

    /// Leaves the progress on the screen as it is.
    pub fn end_progress(&mut self) {
        self.said.clear();
        if let Some(screen) = self.screen.as_mut().filter(|_| !self.bars.is_empty()) {
            self.bars.drain().filter(|(_, bar)| !bar.is_finished()).for_each(|(_, bar)| bar.abandon());
            *screen = MultiProgress::new();
            self.host.print("\n");
        }
    }
}
