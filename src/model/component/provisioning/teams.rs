//! Teams, and the names that belong to them.

use indexmap::IndexMap;
use kafka_verdict::topic::judge_name;
use kube_verdict::source::{Findings, excerpt};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{COMPONENT, Connector, Schema, Topic, User};
use crate::model::part::format::short_label;
use crate::model::resolved::{Context, principal};
use crate::model::values::Values;

/// A team with its own entries. Its Job leaves those of others alone.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Team {
    /// The beginnings of all names that belong to the team, and to nobody else: `[shop.]`. In the subject of a
    /// certificate, the name behind `CN=` counts.
    pub owns: Vec<String>,
    /// The team's topics, by name. The Job deletes one that you remove from the list. Unset: they stay as they are.
    pub topics: Option<IndexMap<String, Topic>>,
    /// The team's users, by name. The Job deletes one that you remove from the list. Unset: they stay as they are.
    pub users: Option<IndexMap<String, User>>,
    /// The team's connectors, by name. The Job deletes one that you remove from the list. Unset: they stay as they are.
    pub connectors: Option<IndexMap<String, Connector>>,
    /// The team's subjects, by name. The Job deletes one that you remove from the list. Unset: they stay as they are.
    pub schemas: Option<IndexMap<String, Schema>>,
    /// Also delete names below `owns` that these sections have never listed. Topics and subjects of Kafka Streams, and of
    /// the connectors, mirrors and queries in the values, stay. `false`: the Job only reports them.
    pub delete_unlisted: bool,
}

/// The sections that one Job reads: those of the platform, or those of a team.
pub struct Scope<'a> {
    /// The name of the team.
    pub team: Option<&'a str>,
    /// See [`Team::owns`].
    pub owns: &'a [String],
    /// See [`Team::delete_unlisted`].
    pub deletes_unlisted: bool,
    /// The sections that the Job does not leave alone.
    pub topics: Option<&'a IndexMap<String, Topic>>,
    pub users: Option<&'a IndexMap<String, User>>,
    pub connectors: Option<&'a IndexMap<String, Connector>>,
    pub schemas: Option<&'a IndexMap<String, Schema>>,
}

/// Returns a section of the platform, unless it is empty.
fn some<T>(section: &IndexMap<String, T>) -> Option<&IndexMap<String, T>> {
    Some(section).filter(|section| !section.is_empty())
}

impl<'a> Scope<'a> {
    /// Returns the scope of the platform, and then those of its teams.
    pub fn all(values: &'a Values) -> Vec<Scope<'a>> {
        let platform = Scope {
            team: None,
            owns: &[],
            deletes_unlisted: false,
            topics: some(&values.topics),
            users: some(&values.users),
            connectors: some(&values.connectors),
            schemas: some(&values.schemas),
        };
        let of_team = |(name, team): (&'a String, &'a Team)| Scope {
            team: Some(name),
            owns: &team.owns,
            deletes_unlisted: team.delete_unlisted,
            topics: team.topics.as_ref(),
            users: team.users.as_ref(),
            connectors: team.connectors.as_ref(),
            schemas: team.schemas.as_ref(),
        };
        std::iter::once(platform).chain(values.teams.iter().map(of_team)).collect()
    }

    /// Returns the place of a section, or of something in it, in the values.
    pub fn path<'p>(&self, steps: &[&'p str]) -> Vec<&'p str>
    where
        'a: 'p,
    {
        let team = self.team.into_iter().flat_map(|team| ["teams", team]);
        team.chain(steps.iter().copied()).collect()
    }

    /// Returns the names of the sections that the Job does not leave alone.
    pub fn sections(&self) -> Vec<&'static str> {
        let all = [
            ("topics", self.topics.is_some()),
            ("users", self.users.is_some()),
            ("connectors", self.connectors.is_some()),
            ("schemas", self.schemas.is_some()),
        ];
        all.into_iter().filter(|(_, is_set)| *is_set).map(|(name, _)| name).collect()
    }

    /// Returns the section and the name of each entry.
    fn entries(&self) -> impl Iterator<Item = (&'static str, &'a String)> + use<'a> {
        fn names<'a, T>(
            section: &'static str,
            entries: Option<&'a IndexMap<String, T>>,
        ) -> impl Iterator<Item = (&'static str, &'a String)> + use<'a, T> {
            entries.into_iter().flat_map(IndexMap::keys).map(move |name| (section, name))
        }
        let of_kafka = names("topics", self.topics).chain(names("users", self.users));
        of_kafka.chain(names("connectors", self.connectors)).chain(names("schemas", self.schemas))
    }
}

/// The beginning of the subject of a certificate.
const SUBJECT: &str = "CN=";

/// Returns the beginnings of all names in a section that belong to a team, as the program reads them.
pub fn owned(section: &str, prefixes: &[String]) -> Vec<String> {
    let forms = |prefix: &String| match section {
        "users" => vec![principal(prefix), principal(&format!("{SUBJECT}{prefix}"))],
        _ => vec![prefix.clone()],
    };
    prefixes.iter().flat_map(forms).collect()
}

/// The prefixes of all teams in alphabetical order. None begins with another one.
struct Owners<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Owners<'a> {
    /// Collects the prefixes, and reports those that overlap with those of another team.
    fn read(context: &Context, scopes: &[Scope<'a>], findings: &mut Findings) -> Owners<'a> {
        let mut all = Vec::new();
        for scope in scopes {
            let team = scope.team.unwrap_or_default();
            all.extend(scope.owns.iter().enumerate().map(|(number, prefix)| (prefix.as_str(), team, number)));
        }
        all.sort_unstable();
        let mut owners: Vec<(&str, &str)> = Vec::new();
        for (prefix, team, number) in all.into_iter().filter(|(prefix, ..)| !prefix.is_empty()) {
            match owners.last() {
                Some((shorter, owner)) if prefix.starts_with(shorter) => {
                    if *owner != team {
                        let number = number.to_string();
                        let sentence =
                            format!("names that begin with `{}` belong to the team `{owner}` already", excerpt(prefix));
                        let fix = format!(
                            "take another prefix, or give the team `{owner}` a longer one than `{}`",
                            excerpt(shorter)
                        );
                        let path = ["teams", team, "owns", &number];
                        context.error(findings, "shared-prefix", &path, sentence, fix);
                    }
                }
                _ => owners.push((prefix, team)),
            }
        }
        Owners(owners)
    }

    /// Returns the prefix to which a name belongs, and its team.
    fn of(&self, name: &str) -> Option<(&'a str, &'a str)> {
        let name = name.strip_prefix(SUBJECT).unwrap_or(name);
        let next = self.0.partition_point(|(prefix, _)| *prefix <= name);
        self.0[..next].last().copied().filter(|(prefix, _)| name.starts_with(prefix))
    }
}

/// The longest name of a CronJob.
const LONGEST: usize = 52;

/// Reports the name of a team that cannot be part of the names of its objects.
fn check_team(context: &Context, team: &str, findings: &mut Findings) {
    let path = ["teams", team];
    if let Err(problem) = short_label(team) {
        return context.error(findings, "bad-format", &path, problem.sentence, problem.fix);
    }
    let name = context.name(&COMPONENT, Some(team));
    if let Some(surplus) = name.len().checked_sub(LONGEST + 1) {
        let sentence =
            format!("its CronJob would be called `{name}`, and names of CronJobs have up to {LONGEST} characters");
        let fix = format!("take a name that is {} shorter", surplus + 1);
        context.error(findings, "bad-format", &path, sentence, fix);
    }
}

/// Reports prefixes that are no good, and entries that belong to somebody else.
pub fn check(context: &Context, scopes: &[Scope], findings: &mut Findings) {
    for (team, scope) in scopes.iter().filter_map(|scope| Some((scope.team?, scope))) {
        check_team(context, team, findings);
        if scope.owns.is_empty() {
            let fix = format!("add the beginning of its names, as in `owns: [{}.]`", excerpt(team));
            context.error(findings, "team-prefix", &["teams", team], "no names belong to this team", fix);
        }
        for (number, prefix) in scope.owns.iter().enumerate() {
            let number = number.to_string();
            let path = ["teams", team, "owns", &number];
            let fix = format!("write the beginning of its names, as in `{}.`", excerpt(team));
            let sentence = if prefix.is_empty() {
                "every name begins with nothing".to_owned()
            } else if prefix.starts_with('_') {
                "Kafka and Confluent's servers keep their state in topics that begin with `_`".to_owned()
            } else if judge_name(prefix).is_some() {
                format!("no topic begins with `{}`", excerpt(prefix))
            } else {
                continue;
            };
            context.error(findings, "team-prefix", &path, sentence, fix);
        }
    }
    let owners = Owners::read(context, scopes, findings);
    for scope in scopes {
        for (section, name) in scope.entries() {
            let owner = owners.of(name);
            if owner.map(|(_, team)| team) == scope.team {
                continue;
            }
            let (sentence, fix) = match (owner, scope.owns.first()) {
                (Some((prefix, team)), _) => (
                    format!("names that begin with `{prefix}` belong to the team `{team}`"),
                    format!("move it to teams.{team}.{section}, or give it another name"),
                ),
                (None, Some(prefix)) => (
                    format!("`{}` does not belong to this team", excerpt(name)),
                    format!("let the name begin with `{prefix}`, or add its beginning to `owns`"),
                ),
                (None, None) => continue,
            };
            context.error(findings, "foreign-entry", &scope.path(&[section, name]), sentence, fix);
        }
    }
    // Super users have passwords and quotas, too.
    let super_users = context.values.kafka.authorization.iter().flat_map(|own| &own.super_users);
    for (number, user) in super_users.enumerate() {
        if let Some((prefix, team)) = owners.of(user) {
            let path = ["kafka", "authorization", "superUsers", &number.to_string()];
            let sentence =
                format!("names that begin with `{prefix}` belong to the team `{team}`, which may delete them");
            context.error(findings, "foreign-entry", &path, sentence, "give the super user another name");
        }
    }
}
