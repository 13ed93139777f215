//! Whether the kubelet has ended a container because of a probe. Its event about that is no warning, so this follows from the times.

use serde_json::Value;

use super::events::{self, DELAY_SECONDS, Warning};
use super::live::{Container, Exit};
use super::pod;

/// The preStop hook of a broker waits for three minutes.
const STOP_SECONDS: i64 = 240;

/// Returns the seconds that the startup probe allows, if they have ended a run, and no run has started in time since.
pub fn missed_start_limit(pod: &Value, container: Container, end: Exit) -> Option<i64> {
    let spec = pod::container(pod, container.name())?;
    let setting = |name: &str, default: i64| Some(spec.get("startupProbe")?[name].as_i64().unwrap_or(default));
    let period = setting("periodSeconds", 10)?;
    let limit =
        period.saturating_mul(setting("failureThreshold", 3)?).saturating_add(setting("initialDelaySeconds", 0)?);
    let started = pod::seconds(end.started_at)?;
    // The first probe can come at once.
    let overtime = (pod::seconds(end.finished_at)? - started).saturating_sub(limit);
    let has_started =
        container.has_passed_startup_probe() || pod::readiness_changed(pod) > Some(started + DELAY_SECONDS);
    (!has_started && overtime >= -period && overtime <= STOP_SECONDS).then_some(limit)
}

/// Returns the failure of the liveness probe for which the kubelet has ended a container.
pub fn failed_liveness<'v>(pod: &Value, end: Exit, events: &'v [Value]) -> Option<Warning<'v>> {
    if !end.is_by_signal() {
        return None;
    }
    let last_minutes = pod::seconds(end.finished_at).map(|time| time - STOP_SECONDS);
    let warnings = events::about(pod, events, last_minutes.max(pod::seconds(end.started_at)));
    events::latest(warnings.filter(|warning| warning.message.starts_with("Liveness probe failed")))
}
