//! What the Job that carries replication to existing topics has to reach. The program gets it as JSON.

use std::collections::BTreeSet;

use serde::Serialize;

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Replication {
    /// The replication factors of internal topics.
    pub replicas: Vec<TopicGoal>,
    /// Their own `min.insync.replicas`.
    pub min_isr: Vec<TopicGoal>,
    /// The brokers' `min.insync.replicas`.
    pub default_min_isr: Option<Transit>,
    /// The brokers that a later stage removes.
    pub leaving: BTreeSet<u32>,
    /// The names of the risks that the user takes.
    pub accepted: Vec<&'static str>,
    /// True if it restores the old numbers. It then stops for no risk, and leaves alone what has a third value.
    pub is_rollback: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct TopicGoal {
    /// A final `*` matches any ending.
    pub names: Vec<String>,
    #[serde(flatten)]
    pub transit: Transit,
}

/// A number in the old and in the new values. `None`: it follows the brokers' default.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub(crate) struct Transit {
    pub was: Option<u32>,
    pub wanted: Option<u32>,
}

impl Transit {
    pub fn has_changed(self) -> bool {
        self.was != self.wanted
    }

    /// `None` counts as the lowest number.
    pub fn falls(self) -> bool {
        self.wanted < self.was
    }

    /// No topic has more replicas than there are brokers, before or after.
    pub fn at_most(self, before: u32, after: u32) -> Transit {
        Transit { was: self.was.map(|was| was.min(before)), wanted: self.wanted.map(|wanted| wanted.min(after)) }
    }

    fn reversed(self) -> Transit {
        Transit { was: self.wanted, wanted: self.was }
    }
}

impl Replication {
    /// Returns the goal of the rollback. More replicas do no harm, so they stay.
    pub fn reversed(&self) -> Replication {
        let reverse = |goal: &TopicGoal| TopicGoal { names: goal.names.clone(), transit: goal.transit.reversed() };
        Replication {
            replicas: self.replicas.iter().filter(|goal| goal.transit.falls()).map(reverse).collect(),
            min_isr: self.min_isr.iter().map(reverse).collect(),
            default_min_isr: self.default_min_isr.map(Transit::reversed),
            is_rollback: true,
            ..Replication::default()
        }
    }
}
