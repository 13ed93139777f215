//! The properties that a row is about: those of a server, of one of its clients, of a topic or of a connector.

use crate::platform::process::{Origin, Process, Program, Properties};
use crate::property::Version;

/// What the files say about a property.
#[derive(Clone, Copy, PartialEq)]
pub enum Lookup<'p> {
    /// Its whole name and its value.
    Set(&'p str, &'p str),
    Unset,
    /// Something else may set it.
    Unknown,
}

pub struct Settings<'p> {
    pub own: &'p Properties,
    /// It stands before all names: `producer.`
    pub prefix: &'p str,
    /// What counts for a name that `own` lacks.
    pub inherited: &'p dyn Fn(&str) -> Lookup<'p>,
    pub version: Option<Version>,
}

impl<'p> Settings<'p> {
    pub fn get(&self, name: &str) -> Lookup<'p> {
        match find(self.own, self.prefix, name) {
            Lookup::Unset => (self.inherited)(name),
            found => found,
        }
    }

    pub fn is_own(&self, name: &str) -> bool {
        find(self.own, self.prefix, name) != Lookup::Unset
    }
}

/// Looks for a name behind a prefix. A name that begins with `*` is the end of any name.
pub fn find<'p>(properties: &'p Properties, prefix: &str, name: &str) -> Lookup<'p> {
    let found = match name.strip_prefix('*') {
        Some(end) => properties.iter().find(|(name, _)| name.ends_with(end)),
        None if prefix.is_empty() => properties.get_key_value(name),
        None => properties.get_key_value(&format!("{prefix}{name}")),
    };
    match found.map(|(name, value)| (name, value.trim())) {
        Some((name, value)) if !value.is_empty() => Lookup::Set(name, value),
        // Kubernetes may fill it from a source that is not known.
        Some((name, _)) if name.ends_with("password") => Lookup::Unknown,
        // Transforms can insert an empty text.
        Some((name, value)) if name.ends_with(".static.value") || name.ends_with(".value.literal") => {
            Lookup::Set(name, value)
        }
        _ => Lookup::Unset,
    }
}

/// Looks for a property of a process behind several prefixes, and then says whether its default counts.
pub fn of_process<'p>(process: &'p Process, prefixes: &[&str], name: &str) -> Lookup<'p> {
    // Operators derive these from fields of their own.
    const OF_OPERATORS: [&str; 7] = ["authorizer.", "listener", "remote.", "sasl.", "security.", "ssl.", "super."];
    let mut found = prefixes.iter().map(|prefix| find(&process.properties, prefix, name));
    if let Some(found) = found.find(|one| *one != Lookup::Unset) {
        return found;
    }
    if process.program == Program::ZooKeeper {
        // A variable has `TICK_TIME` for `tickTime`.
        let letters = |text: &str| text.replace('.', "").to_lowercase();
        if let Some((own, value)) = process.properties.iter().find(|(own, _)| letters(own) == letters(name)) {
            return Lookup::Set(own, value.trim());
        }
    }
    let is_derived = |start: &&str| name.trim_start_matches('*').starts_with(start);
    let is_derived = process.origin == Origin::Operator && OF_OPERATORS.iter().any(is_derived);
    if process.knows_defaults()
        && !is_derived
        && !(name.starts_with("confluent.metrics.") && process.has_reporter_variables())
    {
        Lookup::Unset
    } else {
        Lookup::Unknown
    }
}
