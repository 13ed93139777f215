//! The options of a run, read from environment variables.

use std::env;

use kube_verdict::schema::Minor;

use crate::real::Scope;

/// The default number of mutants.
const MUTANTS: usize = 6_000;

/// The options of a run.
#[derive(Debug)]
pub struct Options {
    /// The number of mutants for each minor version (`CPGEN_MUTANTS`).
    pub mutants: usize,
    /// The random seed (`CPGEN_SEED`).
    pub seed: u64,
    /// The only kind to test (`CPGEN_KIND`).
    pub kind: Option<String>,
    /// The minor versions to test (`CPGEN_MINORS=30,37`). By default the newest, in the long run also the oldest, and
    /// with many mutants all.
    pub minors: Vec<Minor>,
    /// The number of mutants that kubeconform judges too (`CPGEN_PEER`).
    pub sample: usize,
    /// The number of differences that are reduced to their smallest manifest (`CPGEN_EXAMPLES`).
    pub examples: usize,
}

impl Options {
    /// Reads the options from the environment.
    pub fn from_environment() -> Options {
        let asked = number("CPGEN_MUTANTS");
        let is_long = asked.is_some_and(|asked| asked > 10 * MUTANTS as u64);
        let minors = match env::var("CPGEN_MINORS") {
            Ok(list) => list.split(',').map(minor).collect(),
            Err(_) if is_long => Minor::all().collect(),
            Err(_) => usual_minors(),
        };
        let sample = if is_long { 20_000 } else { 500 * usize::from(Scope::is_long()) };
        Options {
            mutants: asked.map_or(MUTANTS, |asked| asked as usize),
            seed: number("CPGEN_SEED").unwrap_or(1),
            kind: env::var("CPGEN_KIND").ok(),
            minors,
            sample: number("CPGEN_PEER").map_or(sample, |sample| sample as usize),
            examples: number("CPGEN_EXAMPLES").unwrap_or(20) as usize,
        }
    }
}

/// Returns the newest minor version, in the long run behind the oldest. Each needs an oracle of its own.
pub fn usual_minors() -> Vec<Minor> {
    Minor::all().next().filter(|_| Scope::is_long()).into_iter().chain([Minor::newest()]).collect()
}

fn number(name: &str) -> Option<u64> {
    let text = env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} is a number")))
}

fn minor(text: &str) -> Minor {
    let number = text.trim().trim_start_matches("1.").parse().ok();
    number.and_then(Minor::of).unwrap_or_else(|| panic!("CPGEN_MINORS: {text} is no minor that is known"))
}
