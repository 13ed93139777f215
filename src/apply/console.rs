//! What the user sees and is asked.

use std::cell::RefCell;
use std::collections::HashMap;
use std::fmt::Display;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};
use kube_verdict::source::visible;

use super::{Host, Options};
use crate::observe::rollout::Rollout;
use crate::plan::visible_lines;
use crate::terminal::screen;

pub struct Console<'a> {
    host: &'a dyn Host,
    options: &'a Options,
    shows_bars: bool,
    progress: RefCell<Progress>,
}

#[derive(Default)]
struct Progress {
    bars: HashMap<String, ProgressBar>,
    /// The last line of each object, so that plain output repeats nothing.
    said: HashMap<String, String>,
}

impl<'a> Console<'a> {
    pub fn new(options: &'a Options, host: &'a dyn Host) -> Console<'a> {
        Console {
            host,
            options,
            shows_bars: host.has_screen() && screen::can_show_bars(),
            progress: RefCell::default(),
        }
    }

    /// Prints lines. The commands in them go to the cluster of this run.
    pub fn say(&self, text: impl Display) {
        self.quote(&self.options.aim.text(&text.to_string()));
    }

    /// Prints lines as they are, except for the control characters that the cluster's text may have.
    pub fn quote(&self, text: &str) {
        self.host.print(&visible_lines(&format!("{text}\n")));
    }

    pub fn ask(&self, question: &str) -> bool {
        self.host.print(&format!("{} [y/N] ", visible(question)));
        self.host.answer().is_some_and(|answer| ["y", "yes"].contains(&answer.trim().to_lowercase().as_str()))
    }

    /// Shows how far an object is, and why a pod of it is stuck.
    pub fn show(&self, name: &str, status: &Rollout, reason: &str) {
        let mut progress = self.progress.borrow_mut();
        let Progress { bars, said } = &mut *progress;
        if !self.shows_bars {
            let line = format!("  {name}: {}{}{reason}", status.text, if reason.is_empty() { "" } else { "\n    " });
            let is_new = said.insert(name.to_owned(), line.clone()).as_ref() != Some(&line);
            drop(progress);
            if is_new {
                self.say(line);
            }
            return;
        }
        let bar = bars.entry(name.to_owned()).or_insert_with(|| {
            let colours = if self.options.colour { ".green" } else { "" };
            let template = format!("  {{spinner:{colours}}} {{prefix:48!}} {{bar:12{colours}}} {{msg}}");
            let style = ProgressStyle::with_template(&template).unwrap_or_else(|_| ProgressStyle::default_bar());
            let bar =
                screen::add_bar(ProgressBar::new(1).with_style(style.tick_chars("|/-\\✓")).with_prefix(visible(name)));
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
    pub fn end_progress(&self) {
        let Progress { bars, said } = &mut *self.progress.borrow_mut();
        said.clear();
        if !bars.is_empty() {
            bars.drain().filter(|(_, bar)| !bar.is_finished()).for_each(|(_, bar)| bar.abandon());
            screen::leave_bars();
            self.host.print("\n");
        }
    }
}
