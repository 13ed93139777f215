//! Rules about other pods. They select by labels that the new pods do not have, so only a rule about the component's own pods
//! has a counterpart in `placement`.

use super::{Conversion, Row, To};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, row};

const HOSTNAME: &str = "kubernetes.io/hostname";
const REWRITE: &str = "it selects pods by their old labels; write it again in `placement.affinity`";

/// Which pods have a label, from the widest choice to none of the component's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Selected {
    OwnAndOthers,
    Own,
    Unknown,
}

/// Converts `affinity`.
pub fn affinity(c: &mut Conversion, hit: &Hit) {
    const AFFINITY: &[Row] =
        &[row("nodeAffinity", To::Whole("placement.affinity.nodeAffinity")), row("podAffinity", To::Open(REWRITE))];
    for when in ["preferred", "required"] {
        for item in c.list(hit, &format!("podAntiAffinity.{when}DuringSchedulingIgnoredDuringExecution")) {
            let term = item.get("podAffinityTerm").unwrap_or_else(|| item.clone());
            // `placement.zones` spreads evenly, and so allows several pods in a zone.
            let is_same = when == "preferred" || term.text("topologyKey").as_deref() == Some(HOSTNAME);
            keep_apart(c, &item, &term, when, is_same);
        }
    }
    c.walk(&[AFFINITY], hit);
}

/// Converts `topologySpreadConstraints`.
pub fn spread(c: &mut Conversion, hit: &Hit) {
    if hit.items().is_empty() {
        c.wrong(hit, "a list");
    }
    for rule in hit.items() {
        let is_soft = rule.text("whenUnsatisfiable").as_deref() == Some("ScheduleAnyway");
        // An even spread allows several pods on a node.
        let is_of_hosts = rule.text("topologyKey").as_deref() == Some(HOSTNAME);
        let is_same = rule.text("maxSkew").as_deref() == Some("1") && (is_soft || !is_of_hosts);
        keep_apart(c, &rule, &rule, if is_soft || is_of_hosts { "preferred" } else { "required" }, is_same);
    }
}

/// Converts the `term` of a list's `item`. With `is_same`, `apart` means the same for the pods that it selects.
fn keep_apart(c: &mut Conversion, item: &Hit, term: &Hit, apart: &str, is_same: bool) {
    const READ: [&str; 4] = ["topologyKey", "labelSelector", "maxSkew", "whenUnsatisfiable"];
    let key = match term.text("topologyKey").as_deref() {
        Some(HOSTNAME) => "hosts",
        Some("topology.kubernetes.io/zone" | "failure-domain.beta.kubernetes.io/zone") => "zones",
        _ => return c.open(item, REWRITE),
    };
    let setting = format!("{}.{key}", c.path("placement"));
    let selected = selected(c, &term.part("labelSelector"));
    if selected == Selected::Unknown {
        let advice = format!(
            "it is left out. If it selects this component's own pods, set `{setting}: {apart}`; if others, copy it to `placement.affinity`"
        );
        return c.open(item, advice);
    }
    if c.drafted(&["placement", key]).is_none_or(|before| before != "required") {
        c.set(&["placement", key], apart, item.origin());
    }
    if selected == Selected::OwnAndOthers {
        c.open(item, format!("{setting} keeps only this component's pods apart, and this selects others too; add those in `placement.affinity`"));
    } else if is_same && term.entries().iter().all(|(field, _)| READ.contains(&field.as_str())) {
        c.tell(item, Fate::Mapped(format!("{setting}, among the pods of this component")));
    } else {
        c.open(
            item,
            format!("`{setting}: {apart}` comes nearest; for this exact rule, use `patches` with the new labels"),
        );
    }
}

/// A pod must meet all conditions of a selector, so the narrowest one counts.
fn selected(c: &Conversion, selector: &Hit) -> Selected {
    let label = |key: &str, value: &str| with_label(c, selector, key, value);
    let labels = selector.part("matchLabels").entries();
    let labels = labels.iter().map(|(key, value)| label(key, &value.value().unwrap_or_default()));
    let expression =
        |hit: Hit| match (hit.text("key"), hit.text("operator").as_deref(), &hit.part("values").words()[..]) {
            (Some(key), Some("In"), [value]) => label(&key, value),
            (Some(key), Some("In"), values) if values.iter().any(|value| label(&key, value) != Selected::Unknown) => {
                Selected::OwnAndOthers
            }
            _ => Selected::Unknown,
        };
    labels
        .chain(selector.part("matchExpressions").items().into_iter().map(expression))
        .max()
        .unwrap_or(Selected::Unknown)
}

/// Says which pods Strimzi, CFK or Bitnami's chart gives a label. `hit` lies in the object of the component.
fn with_label(c: &Conversion, hit: &Hit, key: &str, value: &str) -> Selected {
    let object = hit.key.split_once(".spec.").and_then(|(object, _)| object.split_once('/'));
    let (kind, name) = object.unwrap_or_default();
    let is_chart = ["", "StatefulSet"].contains(&kind);
    let is_strimzi = !is_chart && hit.key.contains(".template.pod.");
    let section = c.section().first().copied().unwrap_or_default();
    let program = if section == "kraft" { "kafka" } else { section };
    let cluster = if kind == "KafkaConnect" { name } else { &c.old_name };
    // Brokers, controllers and all pools are the same program.
    let has_other_nodes = program == "kafka" && c.has_kraft;
    let of_program = if has_other_nodes { Selected::OwnAndOthers } else { Selected::Own };
    let (has_label, selected) = match key {
        "strimzi.io/pool-name" => (kind == "KafkaNodePool" && value == name, Selected::Own),
        "strimzi.io/name" if is_strimzi => (value == format!("{cluster}-{program}"), of_program),
        "strimzi.io/cluster" | "app.kubernetes.io/instance" if is_strimzi => (value == cluster, Selected::OwnAndOthers),
        "strimzi.io/kind" if is_strimzi => (value == kind.trim_end_matches("NodePool"), Selected::OwnAndOthers),
        "app.kubernetes.io/name" if is_strimzi || is_chart => {
            (value.trim_start_matches("kafka-") == program, of_program)
        }
        "app.kubernetes.io/instance" if is_chart => {
            (object.is_none() || name.starts_with(value), Selected::OwnAndOthers)
        }
        "app.kubernetes.io/component" if is_chart => {
            let is_controller = hit.key.starts_with("controller.") || name.ends_with("-controller");
            let roles = if is_controller { ["controller-eligible", "controller"] } else { ["broker", program] };
            (roles.contains(&value), Selected::Own)
        }
        "app" if !is_strimzi && !is_chart => (value == name, Selected::Own),
        _ => (false, Selected::Unknown),
    };
    if has_label { selected } else { Selected::Unknown }
}
