//! Lends a roll those parts of the executor that it needs.

use serde_json::Value;

use super::roll::Gates;
use super::wait::Waiter;
use super::{Executor, Gate};
use crate::apply::Result;
use crate::apply::decide::replacement::{DiskSwap, DiskSwaps};
use crate::apply::decide::{Decision, Step};
use crate::observe::Sight;

pub struct RollGates<'g, 'w, 'e, 's, 'h> {
    pub executor: &'g mut Executor<'e, 's, 'h>,
    pub job: Option<&'g Step>,
    pub decision: &'g Decision,
    pub waiter: &'g Waiter<'w>,
}

impl Gates for RollGates<'_, '_, '_, '_, '_> {
    fn run_job(&mut self) -> Result<bool> {
        let Some(job) = self.job else { return Ok(false) };
        self.executor.execute(job, self.decision, self.waiter).map(|()| true)
    }

    fn pass(&mut self, pods: &[&Value]) -> Result<()> {
        self.executor.pass(Gate::Pods(pods))
    }

    fn try_node(&mut self, swap: &DiskSwap, is_named: bool, sight: &Sight) -> Result<bool> {
        self.executor.try_node(swap, is_named, sight, &self.decision.mode, self.waiter)
    }

    fn start_throttle(&mut self, pod: &str, swaps: &DiskSwaps) -> Result<()> {
        self.executor.start_throttle(pod, &swaps.refill, &self.decision.mode, self.waiter)
    }

    fn end_throttle(&mut self, swaps: &DiskSwaps) -> Result<()> {
        self.executor.end_throttle(&swaps.refill, self.waiter)
    }
}
