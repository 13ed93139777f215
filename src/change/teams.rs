//! What the Jobs of teams delete, and what they grant outside their prefixes.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kafka_verdict::change::Provisioned;
use kube_verdict::diff::{Id, Risk, Stake};
use serde_json::{Value, json};

use super::state::{Entries, State, plain};
use crate::model::component::provisioning::{foreign_grant, is_kept};

/// Returns the entries of a section that go because their team no longer lists them, as if they were `absent`.
pub fn dropped<'s>(states: &'s [State; 2], section: &'s str) -> Entries<'s> {
    static ABSENT: LazyLock<Value> = LazyLock::new(|| json!({ "absent": true }));
    let [before, after] = states.each_ref().map(|state| state.entries(section));
    let [old_owners, new_owners] = states.each_ref().map(State::owners);
    let gone = before.iter().filter(|(key, (_, entry))| !after.contains_key(*key) && entry["absent"] != true);
    let deleted = gone.filter_map(|(key, _)| {
        let new = new_owners.of(section, *key)?;
        let is_recorded = old_owners.of(section, *key).is_some_and(|old| new.reads_record_of(&old));
        let stays = new.texts("keep", section).any(|pattern| is_kept(pattern, key.1));
        ((is_recorded || new.deletes_unlisted()) && !stays).then_some((*key, (new.id, &*ABSENT)))
    });
    deleted.collect()
}

/// Returns the topics of both states.
pub fn topics<'s>(states: &'s [State; 2]) -> [Provisioned<'s>; 2] {
    let [before, mut after] = states.each_ref().map(|state| state.entries("topics"));
    after.extend(dropped(states, "topics"));
    [before, after].map(|entries| entries.into_iter().map(|((_, name), (id, topic))| (id, name, topic)).collect())
}

/// Returns the risks of teams, except for deleted topics.
pub fn risks(states: &[State; 2]) -> Vec<Risk> {
    let mut risks = unlisted(states);
    for (section, kind, stake, effect) in [
        ("users", "user", Stake::Service, "with its password, ACLs and quotas"),
        ("connectors", "connector", Stake::Service, "and stops copying"),
        ("schemas", "subject", Stake::Data, "with all its versions"),
    ] {
        risks.extend(dropped(states, section).into_iter().map(|((_, name), (id, _))| Risk {
            stake,
            object: id.clone(),
            rule: "entry-removed",
            sentence: format!("{kind} `{}` is deleted {effect}, because its team no longer lists it", plain(name)),
            instead: "keep it in the list, or write `state: absent` if you mean it".to_owned(),
        }));
    }
    let [before, after] = states.each_ref().map(grants);
    risks.extend(after.into_iter().filter(|(key, _)| !before.contains_key(key)).map(|((_, user, grant), id)| Risk {
        stake: Stake::Data,
        object: id.clone(),
        rule: "foreign-grant",
        sentence: format!("user `{}` gets {grant}, outside the prefixes of its team", plain(user)),
        instead: "let the owner approve it; `provisioning.foreignGrants: forbid` refuses such ACLs".to_owned(),
    }));
    risks
}

/// Returns what users of teams may do outside their prefixes, by platform, user and grant.
fn grants<'s>(state: &'s State) -> BTreeMap<(&'s str, &'s str, String), &'s Id> {
    let owners = state.owners();
    let mut all = BTreeMap::new();
    for (key, (id, user)) in state.entries("users") {
        let Some(team) = owners.of("users", key) else { continue };
        let prefixes: Vec<&str> = team.texts("owns", "users").map(plain).collect();
        let grants = user["acls"].as_array().into_iter().flatten().flat_map(|acl| foreign_grant(acl, &prefixes));
        all.extend(grants.map(|grant| ((key.0, key.1, grant), id)));
    }
    all
}

/// Returns a risk for each prefix below which unlisted names are deleted from now on.
fn unlisted(states: &[State; 2]) -> Vec<Risk> {
    let [old, new] = states.each_ref().map(State::owners);
    let mut added: BTreeMap<(&Id, &str), Vec<&str>> = BTreeMap::new();
    for (key @ (_, section, prefix), team) in &new.0 {
        let is_new = team.deletes_unlisted() && !old.0.get(key).is_some_and(|team| team.deletes_unlisted());
        // Users have a second form of each prefix, for certificates.
        if is_new && !prefix.contains('=') {
            added.entry((team.id, plain(prefix))).or_default().push(section);
        }
    }
    let risk = |((id, prefix), sections): ((&Id, &str), Vec<&str>)| Risk {
        stake: Stake::Data,
        object: id.clone(),
        rule: "owned-names",
        sentence: format!(
            "names that begin with `{prefix}` now belong to a team: what exists and is not in its values is deleted ({})",
            sections.join(", ")
        ),
        instead: "first list what somebody needs: `cpgen import` writes these sections".to_owned(),
    };
    added.into_iter().map(risk).collect()
}
