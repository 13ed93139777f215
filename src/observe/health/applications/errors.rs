//! The errors with which brokers answer. `monitoring/errors.tsv` says which are worth a warning.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::source::{counted, excerpt};
use serde::Serialize;
use serde_json::Value;

use super::{MOST_WARNINGS_OF_KIND, Scene, of_metrics};
use crate::monitoring::errors::{ErrorClass, ErrorCode, FALLBACK, UNJUDGED_REQUESTS};
use crate::observe::Observation;
use crate::observe::health::kafka::LOG_SIZE;
use crate::observe::health::{Kind, Problem, Remedy, listed};
use crate::observe::log::clients::{ClientEvent, LoggedRefusal};
use crate::observe::traffic::{Occurrences, Window};

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ErrorCount {
    pub request: String,
    pub error: String,
    pub count: u64,
    pub age_seconds: u64,
    #[serde(rename = "normal")]
    pub is_normal: bool,
}

fn is_normal(window: &Window) -> bool {
    ErrorCode::named(window.label("error")).class == ErrorClass::Normal
        || UNJUDGED_REQUESTS.split('|').any(|request| request == window.label("request"))
        || ["request", "error"].map(|key| window.label(key)) == FALLBACK
}

pub(super) fn abnormal<'o>(observation: &'o Observation, broker: &Value) -> impl Iterator<Item = &'o Window> + use<'o> {
    observation.windows_of(broker, "Errors").filter(|window| !is_normal(window))
}

pub(super) fn counts(observation: &Observation) -> Vec<ErrorCount> {
    let mut groups: BTreeMap<[&str; 2], Vec<&Window>> = BTreeMap::new();
    for window in observation.windows("Errors") {
        groups.entry(["request", "error"].map(|key| window.label(key))).or_default().push(window);
    }
    let count = |(labels, windows): ([&str; 2], Vec<&Window>)| {
        let ([request, error], is_normal) = (labels.map(str::to_owned), is_normal(windows.first()?));
        let Occurrences { count, age_seconds, .. } = Occurrences::of(windows)?;
        Some(ErrorCount { request, error, count, age_seconds, is_normal })
    };
    groups.into_iter().filter_map(count).collect()
}

/// Returns the warnings, and the number of the errors that they are about.
pub(super) fn warnings(scene: &Scene) -> (Vec<Problem>, u64) {
    let observation = scene.observation;
    let mut by_error: BTreeMap<&str, Vec<&Window>> = BTreeMap::new();
    for window in observation.brokers().flat_map(|broker| abnormal(observation, broker)) {
        by_error.entry(window.label("error")).or_default().push(window);
    }
    // A refused batch leaves a gap in the sequence numbers of its producer.
    let is_refused_write = |window: &&Window| {
        window.label("request") == "Produce" && ErrorCode::named(window.label("error")).class == ErrorClass::Refusal
    };
    if by_error.values().flatten().any(is_refused_write) {
        by_error.remove("OUT_OF_ORDER_SEQUENCE_NUMBER");
    }

    let (mut warnings, mut reported) = (Vec::new(), 0_u64);
    for (name, windows) in by_error {
        let (error, Some(occurrences)) = (ErrorCode::named(name), Occurrences::of(windows.iter().copied())) else {
            continue;
        };
        let resource = name.strip_suffix("_AUTHORIZATION_FAILED").map(|resource| resource.replace('_', ""));
        if let Some(denials) = resource.as_ref().and_then(|resource| denials(scene, resource)) {
            reported = reported.saturating_add(if denials.is_empty() { 0 } else { occurrences.count });
            warnings.extend(denials);
            continue;
        }
        let is_worth_it = match error.class {
            // Without the logs, a denial may be that of a server that starts.
            ErrorClass::Refusal => resource.is_none() || scene.is_steady,
            ErrorClass::Steady => scene.is_steady,
            ErrorClass::Lasting => scene.is_steady && occurrences.is_lasting(),
            ErrorClass::Normal => false,
        };
        if is_worth_it {
            reported = reported.saturating_add(occurrences.count);
            let kind = if resource.is_some() { Kind::AccessDenied } else { Kind::ClientError };
            warnings.push(Problem { kind, ..of_error(scene, name, &windows, occurrences) });
        }
    }
    (warnings, reported)
}

fn of_error(scene: &Scene, name: &str, windows: &[&Window], occurrences: Occurrences) -> Problem {
    let (observation, error) = (scene.observation, ErrorCode::named(name));
    let requests = Vec::from_iter(BTreeSet::from_iter(windows.iter().map(|window| window.label("request").to_owned())));
    let topics = if requests.iter().any(|request| request == "Produce") {
        refusing_topics(observation, name)
    } else {
        Vec::new()
    };
    let key = match topics[..] {
        [only] => observation.declarations.topics.get(only).map(|key| format!("`{key}.config`")),
        _ => None,
    };
    let text =
        format!("{} fails with {name}, {} in the last minute", listed(&requests), counted(occurrences.count, "time"));
    let mut warning =
        Problem::new(Kind::ClientError, "clients", text).cause(error.meaning).fix(&error.fix(key.as_deref()));
    if !topics.is_empty() {
        warning.subjects = topics.iter().map(|topic| format!("topic {topic}")).collect();
    }
    if error.names_key() {
        warning = warning.remedy(observation, Remedy::Change);
    }
    warning.seen(of_metrics(occurrences.age_seconds)).next("cpgen explain KafkaClientErrors")
}

/// Returns the topics whose writes have failed with an error, as far as metrics or logs say so.
fn refusing_topics<'o>(observation: &'o Observation, error: &str) -> Vec<&'o str> {
    let of_series = |series| BTreeSet::from_iter(observation.windows(series).map(|window| window.label("topic")));
    let class = format!(".{}exception", error.replace('_', "").to_lowercase());
    let logged =
        BTreeSet::from_iter(observation.evidence.client_events.iter().filter_map(|event| match &event.refusal {
            LoggedRefusal::Append { topic, exception } if exception.to_lowercase().contains(&class) => {
                Some(topic.as_str())
            }
            _ => None,
        }));
    let is_other = |window: &Window| window.label("request") == "Produce" && window.label("error") != error;
    Vec::from_iter(match error {
        "MESSAGE_TOO_LARGE" => of_series("BytesRejected"),
        _ if logged.is_empty() && !observation.windows("Errors").any(is_other) => of_series("FailedProduceRequests"),
        _ => logged,
    })
}

/// Returns a warning for each principal that the logs name. `None` if they have no denial of this type of resource.
fn denials(scene: &Scene, wanted: &str) -> Option<Vec<Problem>> {
    let observation = scene.observation;
    let mut by_principal: BTreeMap<&str, Vec<(&ClientEvent, [&str; 3])>> = BTreeMap::new();
    for event in &observation.evidence.client_events {
        if let LoggedRefusal::Denial { principal, operation, resource, name } = &event.refusal
            && resource.eq_ignore_ascii_case(wanted)
        {
            let denial = (!scene.is_own(event)).then_some((event, [&**operation, resource, name]));
            by_principal.entry(principal).or_default().extend(denial);
        }
    }
    by_principal.first_key_value()?;
    by_principal.retain(|_, denials| !denials.is_empty());
    let readings: Option<Vec<_>> = observation.brokers().map(|broker| observation.reading(broker)).collect();
    let topics = readings
        .map(|all| BTreeSet::from_iter(all.iter().flat_map(|one| one.samples(LOG_SIZE)).map(|log| log.label("topic"))));
    let is_missing = |topic: &str| topics.as_ref().is_some_and(|topics| !topics.contains(topic));
    let warning = |(principal, denials): (&str, Vec<(&ClientEvent, [&str; 3])>)| {
        let (events, attempts): (Vec<&ClientEvent>, BTreeSet<[&str; 3]>) = denials.into_iter().unzip();
        let lacks_topic = |[_, resource, name]: &[&str; 3]| *resource == "Topic" && is_missing(name);
        let described = Vec::from_iter(attempts.iter().map(|attempt @ [operation, resource, name]| {
            format!(
                "{operation} on {resource} {}{}",
                excerpt(name),
                if lacks_topic(attempt) { " (which does not exist)" } else { "" }
            )
        }));
        let user = principal.strip_prefix("User:").and_then(|name| observation.declarations.users.get(name));
        let change = match user.and_then(|user| user.key.as_ref()) {
            Some(key) => format!("change `{key}.acls`"),
            None if principal == "User:ANONYMOUS" => "let the client log in".to_owned(),
            None => "declare this principal with its `acls` in `users`".to_owned(),
        };
        let topic = if attempts.iter().any(lacks_topic) { " A new topic also needs an entry in `topics`." } else { "" };
        let describes_topic = |[operation, resource, _]: &[&str; 3]| [*operation, *resource] == ["Describe", "Topic"];
        let more = if attempts.iter().any(describes_topic) {
            " A producer needs Write there, and a consumer Read."
        } else {
            ""
        };
        let warning = Problem::new(Kind::AccessDenied, &excerpt(principal), format!("denied {}", listed(&described)))
            .cause("no ACL allows it, or one denies it")
            .fix(&format!(
                "The denial may be intended. If not, correct the name in the client, or {change}.{more}{topic}"
            ));
        scene.with_clients(warning.remedy(observation, Remedy::Change), &events)
    };
    Some(by_principal.into_iter().take(MOST_WARNINGS_OF_KIND).map(warning).collect())
}
