//! `cpgen restart`: deletes one pod at a time, by the state of Kafka and not by the clock.
//!
//! Each turn observes the platform anew, and then waits, or deletes the next of the pods that ran at the start.
//!
//! - A pod that is Ready goes only while [`roll::obstacle`] finds nothing, for it and for the pod before it.
//! - A pod that is down at the start goes first and at once. One that runs without being Ready may have the only complete replica,
//!   so it goes at once only if the user has named it alone.
//! - The leaders are looked up in each turn, so the pod that leads then is the last.
//! - It stores nothing. After a kill, the same command restarts all of its pods again.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use super::inventory::Inventory;
use super::risks::Objection;
use super::session::Session;
use super::wait::Look;
use super::{Error, Result, listed, preflight};
use crate::change::risks::UNHEALTHY;
use crate::cluster::{Cascade, Exec, ObjectRef};
use crate::manifest::json::text;
use crate::observe::rollout::Rollout;
use crate::observe::{self, Health, Observation, Verdict, pod, roll};

/// The preStop hooks of pools take turns by the clock. That is not needed while one run with the lock stops all pods.
const END_TURNS: &str = "[ ! -f /etc/cpgen/live/turn ] || : >/tmp/stop";

/// The longest time between two looks. No watch reports a change of an ISR.
const AGAIN: Duration = Duration::from_secs(3);

fn uid(pod: &Value) -> &str {
    text(pod, "/metadata/uid")
}

impl Session<'_> {
    pub(super) fn restart(&mut self, word: Option<&str>) -> Result<()> {
        let (observation, health) = self.health()?;
        let mut pods = roll::chosen(&observation, word);
        if pods.is_empty() {
            let components: BTreeSet<&str> = roll::chosen(&observation, None).into_iter().map(pod::component).collect();
            let (word, components) = (word.unwrap_or("any component"), listed(&Vec::from_iter(components)));
            return Err(Error::Usage(format!("no pod of {word} runs; name a pod, or one of: {components}")));
        }
        roll::sort(&mut pods, &health);
        self.console.say(health.summary());
        if health.verdict != Verdict::Healthy {
            let text = "the platform is not healthy, and a restart can make that worse; if you accept, brokers and controllers still wait for the ISRs and the quorum";
            self.console.object([Objection::new(UNHEALTHY, text)]);
        }
        self.console.object(preflight::owners(&Inventory::new(&observation, &self.terms, &[])));
        self.console.say(format!("  restart: {}", listed(&Vec::from_iter(pods.iter().map(|pod| pod::name(pod))))));
        let has_one_broker = roll::chosen(&observation, Some("kafka")).len() == 1;
        let is_alone = |pod: &&&Value| match pod::component(pod) {
            "kafka" => has_one_broker,
            _ => roll::workload_of(&observation, pod).is_some_and(|set| set["spec"]["replicas"] == 1),
        };
        let single: Vec<&str> = pods.iter().filter(is_alone).map(|pod| pod::name(pod)).collect();
        if !single.is_empty() {
            self.console.say(format!(
                "  clients will see an outage, because these pods have no second replica: {}",
                listed(&single)
            ));
        }
        self.console.settle()?;
        if !self.options.is_dry_run {
            self.console.confirm("Go on?")?;
            self.sequel = "the same command starts again with the first pod";
            self.roll(&pods)?;
        }
        self.conclude()
    }

    fn health(&self) -> Result<(Observation, Health)> {
        let observation = observe::read(self.kubectl, self.namespace, self.platform)?.ok_or_else(|| self.absence())?;
        let health = observe::diagnose(&observation);
        Ok((observation, health))
    }

    fn roll(&mut self, chosen: &[&Value]) -> Result<()> {
        let mut remaining: BTreeSet<&str> = chosen.iter().map(|pod| uid(pod)).collect();
        // A pod that fails during the run is a reason to stop, and not to go on.
        let is_down = |pod: &&&Value| !pod::is_ready(pod) && (!pod::is_running(pod) || chosen.len() == 1);
        let was_down: BTreeSet<&str> = chosen.iter().filter(is_down).map(|pod| uid(pod)).collect();
        let (total, mut stopped, mut why) = (remaining.len() as u64, None::<Value>, String::new());
        let result = self.until(Some(&self.query(&["pod"])), |session, turn| {
            // Asking Kafka takes several calls, and is of no use while the pod is away.
            if let Some(old) = stopped.as_ref().filter(|old| roll::is_node(old) && !turn.explains) {
                let new = session.kubectl.get(session.namespace, &[ObjectRef::of(old)])?.pop();
                if new.is_none_or(|new| uid(&new) == uid(old) || !pod::is_ready(&new)) {
                    return Ok(Look::Waiting { state: remaining.len().to_string(), again: AGAIN });
                }
            }
            let (observation, health) = session.health()?;
            let mut pods: Vec<&Value> = observation.pods.iter().filter(|pod| remaining.contains(uid(pod))).collect();
            roll::sort(&mut pods, &health);
            let obstacle = |pod: &Value| roll::obstacle(&observation, &health, pod);
            let reason = match pods.first() {
                Some(next) if !pod::is_ready(next) && was_down.contains(uid(next)) => None,
                next => stopped.iter().chain(next.copied()).find_map(obstacle),
            };
            let is_complete = reason.is_none() && pods.is_empty();
            let is_pending = reason.is_some() && stopped.is_some();
            let done = (total - pods.len() as u64).saturating_sub(is_pending.into());
            why = reason.clone().unwrap_or_default();
            let rollout =
                Rollout { done, total, text: format!("{done} of {total} restarted"), is_complete, has_failed: false };
            session.console.show("pods", &rollout, &why);
            if let Some(next) = pods.first().filter(|_| reason.is_none()) {
                session.stop(next)?;
                remaining.remove(uid(next));
                stopped = Some((*next).clone());
            }
            Ok(if is_complete {
                Look::Complete
            } else {
                Look::Waiting { state: remaining.len().to_string(), again: AGAIN }
            })
        });
        result.map_err(|error| match error {
            Error::Stopped(text) if !why.is_empty() => {
                let cause = text.split(';').next().unwrap_or_default();
                let status = format!("cpgen status {} -n {}", self.platform, self.namespace);
                Error::Stopped(format!("{cause}, so no further pod stops: {why}. Run `{status}` for details"))
            }
            other => other,
        })
    }

    fn stop(&mut self, pod: &Value) -> Result<()> {
        self.hold()?;
        self.console.say(format!("  stopping {}", pod::name(pod)));
        self.aftermath = Some(format!("Kubernetes replaces {}, and no further pod stops", pod::name(pod)));
        self.kubectl.delete(self.namespace, &[ObjectRef::of(pod)], Cascade::Background)?;
        // A pod that was not Ready has not passed the checks, so its hook still protects the others.
        if pod::component(pod) == "kafka" && pod::is_ready(pod) {
            let (container, timeout) = (pod::main(pod)["name"].as_str(), Duration::from_secs(10));
            // If this fails, the pod only waits for its turn.
            let _ = self.kubectl.exec(&Exec {
                namespace: self.namespace,
                pod: pod::name(pod),
                container,
                script: END_TURNS,
                arguments: &[],
                timeout,
            });
        }
        Ok(())
    }
}
