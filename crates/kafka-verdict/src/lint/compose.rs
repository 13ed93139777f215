//! Findings in Compose files with variables. They show the expression, and never a value of `.env`.

use std::collections::HashSet;

use kube_verdict::source::{Place, excerpt};
use kube_verdict::verdict::{Found, Outcome, Status};

use super::interpolation::UNKNOWN;
use super::{At, Fault, Platform, Program, dotenv};

/// True for a finding about a variable whose value is unknown.
pub fn is_guess(found: &Found) -> bool {
    [&found.finding.sentence, &found.finding.fix].iter().any(|text| text.contains(UNKNOWN))
}

/// Parts of the names of the properties that say which nodes and listeners there are, or that refer to them.
const OF_TOPOLOGY: [&str; 7] = ["listener", "quorum", "roles", "node.id", "bootstrap", "security.protocol", "sasl."];

/// Removes the faults about listeners and nodes, if an unknown variable stands where one of them is named. It may name any number.
pub fn without_guesses<'o>(platform: &Platform, mut faults: Vec<Fault<'o>>) -> Vec<Fault<'o>> {
    let is_of_topology = |name: &str| OF_TOPOLOGY.iter().any(|part| name.contains(part));
    let hides_name =
        |list: &str| list.split(',').any(|item| item.split(':').next().is_some_and(|name| name.contains(UNKNOWN)));
    let nodes = platform.processes.iter().filter(|one| one.program == Program::Kafka);
    let mut shapes = nodes.flat_map(|one| &one.properties).filter(|(name, _)| {
        name.contains("listener") && !name.starts_with("listener.name.") || *name == "process.roles"
    });
    if shapes.any(|(_, list)| hides_name(list)) {
        faults.retain(|fault| !matches!(&fault.at, At::Property(name) if is_of_topology(name)));
    }
    faults
}

/// Returns the value at the place of a finding, if it has a variable.
fn expression(found: &Found) -> Option<&str> {
    let place = found.finding.place.as_ref()?;
    let line = place.source.rest_of_line(place.line, place.column.saturating_sub(1))?;
    let value = &line[..line.char_indices().nth(place.length).map_or(line.len(), |(end, _)| end)];
    let (_, rest) = value.trim_end_matches(['"', '\'']).split_once('$')?;
    // What stands before it may be a password.
    let end = rest.rfind('}').map_or_else(|| rest.find([',', ':', ' ']).unwrap_or(rest.len()), |end| end + 1);
    Some(&rest[..end]).filter(|rest| !rest.starts_with('$'))
}

/// Completes the findings of a file. `blind` are those that it has while the values of its `.env` are unknown. Only their
/// texts are sure to have none of these values.
pub fn explain(outcomes: &mut [Outcome], blind: Option<&[Outcome]>) {
    let key = |one: &Found| (one.finding.rule, one.finding.sentence.clone(), one.finding.fix.clone());
    let harmless: Option<HashSet<_>> = blind.map(|all| all.iter().flat_map(|one| &one.found).map(key).collect());
    for outcome in outcomes {
        let is_secret = |one: &Found| harmless.as_ref().is_some_and(|harmless| !harmless.contains(&key(one)));
        // A password in `.env` is not in this file.
        outcome.found.retain(|one| !is_secret(one) || one.finding.rule != "secret-in-config");
        for one in &mut outcome.found {
            let shown = expression(one).map(|rest| format!("`${}`", excerpt(rest)));
            if is_secret(one) {
                let (rule, what) = (one.finding.rule, shown.as_deref().unwrap_or("this service"));
                one.finding.sentence = format!("with the values in `.env`, {what} breaks the rule `{rule}`");
                one.finding.fix = format!("compare `docker compose config` with `cpgen explain {rule}`");
                one.finding.subject.clone_from(&one.path);
            } else if let Some(shown) = shown {
                one.finding.sentence.push_str(&format!(" (from {shown})"));
            }
        }
        if outcome.found.is_empty() && outcome.status == Status::Invalid {
            outcome.status = Status::Valid;
        }
    }
}

/// Removes the values from the findings in a project's `.env`, which a service takes as its `env_file`.
pub fn hide_values(outcomes: &mut [Outcome], text: &str) {
    fn words(text: &str) -> impl Iterator<Item = String> {
        text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
    }
    let values: Vec<String> = dotenv::read(text, "").into_iter().filter_map(|setting| setting.value).collect();
    let hidden: HashSet<String> = values.iter().flat_map(|value| words(value)).collect();
    for finding in outcomes.iter_mut().flat_map(|outcome| &mut outcome.found).map(|one| &mut one.finding) {
        // A long word is cut where it is shown.
        if words(&finding.sentence).chain(words(&finding.fix)).any(|word| hidden.contains(&word) || word.len() > 30) {
            finding.sentence = format!("this variable breaks the rule `{}`", finding.rule);
            finding.fix = format!("compare it with `cpgen explain {}`", finding.rule);
        }
        finding.place = finding.place.take().map(Place::without_text);
    }
}
