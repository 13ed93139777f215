//! The time that a run has lost. Calls wait side by side, and each moment counts once.

use std::ops::Range;
use std::time::Duration;

/// A union of periods.
#[derive(Default)]
pub struct LostTime {
    /// In order, and apart from each other.
    periods: Vec<Range<Duration>>,
    total: Duration,
}

impl LostTime {
    /// Adds a period that ends no earlier than the others.
    pub fn add(&mut self, mut period: Range<Duration>) {
        while let Some(covered) = self.periods.pop_if(|last| last.end >= period.start) {
            self.total -= covered.end - covered.start;
            period.start = period.start.min(covered.start);
        }
        self.total += period.end - period.start;
        self.periods.push(period);
    }

    /// It never decreases.
    pub fn total(&self) -> Duration {
        self.total
    }
}
