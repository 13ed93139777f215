//! The parts of the long run, from `parts.txt`, and those of its core, from `core.txt`.

use anyhow::{Context, Result};

use crate::real::build::Minor;

/// Cases that run together.
pub struct Part {
    pub name: &'static str,
    /// The only version of Kubernetes, if there is one.
    minor: Option<Minor>,
    pub beginnings: Vec<&'static str>,
}

impl Part {
    /// Returns the parts of the whole long run. Each case is in one of them.
    pub fn all() -> impl Iterator<Item = Part> {
        Part::read(include_str!("parts.txt"))
    }

    /// Returns the parts of the core.
    pub fn core() -> impl Iterator<Item = Part> {
        Part::read(include_str!("core.txt"))
    }

    fn read(table: &'static str) -> impl Iterator<Item = Part> {
        table.lines().filter(|line| !line.starts_with('#')).map(|line| {
            let words: Vec<&str> = line.split_whitespace().collect();
            let minor = match words.get(1) {
                Some(&"all") => None,
                Some(&"newest") => Some(Minor::Newest),
                Some(&"oldest") => Some(Minor::Oldest),
                _ => panic!("proof/long: write all, newest or oldest after the name in `{line}`"),
            };
            Part { name: words[0], minor, beginnings: words[2..].to_vec() }
        })
    }

    /// Returns the parts that `CPGEN_PART` names: one, or all of the core. Without the variable, there is none.
    pub fn chosen() -> Result<Vec<Part>> {
        let Ok(name) = std::env::var("CPGEN_PART") else { return Ok(Vec::new()) };
        if name == "core" {
            return Ok(Part::core().collect());
        }
        let part = Part::all().chain(Part::core()).find(|part| part.name == name);
        Ok(vec![part.with_context(|| format!("the long run has no part `{name}`: `.ci/long` lists them"))?])
    }

    /// False if `CPGEN_PART` names parts without this case.
    pub fn admits(case: &str) -> bool {
        Part::chosen().is_ok_and(|parts| parts.is_empty() || parts.iter().any(|part| part.has(case)))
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
