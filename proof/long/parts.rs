//! The parts of the long run, from `parts.txt`.

use anyhow::{Context, Result};

use crate::real::build::Minor;

/// Cases that run together.
pub struct Part {
    pub name: &'static str,
    /// The only version of Kubernetes, if there is one.
    minor: Option<Minor>,
    beginnings: Vec<&'static str>,
}

impl Part {
    pub fn all() -> impl Iterator<Item = Part> {
        include_str!("parts.txt").lines().filter(|line| !line.starts_with('#')).map(|line| {
            let words: Vec<&str> = line.split_whitespace().collect();
            let minor = match words.get(1) {
                Some(&"all") => None,
                Some(&"newest") => Some(Minor::Newest),
                Some(&"oldest") => Some(Minor::Oldest),
                _ => panic!("parts.txt: write all, newest or oldest after the name in `{line}`"),
            };
            Part { name: words[0], minor, beginnings: words[2..].to_vec() }
        })
    }

    /// Returns the part that `CPGEN_PART` names, if it is set.
    pub fn chosen() -> Result<Option<Part>> {
        let Ok(name) = std::env::var("CPGEN_PART") else { return Ok(None) };
        let part = Part::all().find(|part| part.name == name);
        part.with_context(|| format!("proof/long/parts.txt has no part `{name}`")).map(Some)
    }

    /// False if `CPGEN_PART` names a part without this case.
    pub fn admits(case: &str) -> bool {
        Part::chosen().is_ok_and(|part| part.is_none_or(|part| part.has(case)))
    }

    pub fn has(&self, case: &str) -> bool {
        self.beginnings.iter().any(|beginning| case.starts_with(beginning))
            && self.minor.is_none_or(|minor| case.rsplit("::").next() == Some(minor.name()))
    }

    /// True if the long run has a case of this part.
    pub fn has_cases(&self) -> bool {
        super::cases().iter().any(|case| self.has(case))
    }
}
