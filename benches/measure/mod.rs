//! Measures whole processes in turn: run time and peak memory.
#![allow(dead_code)]

pub mod peak;

use std::path::Path;
use std::process::Command;
use std::time::Instant;

use peak::peak;

/// The measured cpgen binary.
pub const CPGEN: &str = env!("CARGO_BIN_EXE_cpgen");

/// The measurements of one command.
pub struct Figures {
    /// The median run time.
    pub seconds: f64,
    /// The highest peak memory of all runs.
    pub mebibytes: f64,
}

/// Runs each command once to fill the page cache, and then measures them in turn.
pub fn in_turn<const N: usize>(runs: usize, commands: [&dyn Fn() -> Command; N]) -> [Figures; N] {
    let mut all: [Vec<(f64, f64)>; N] = std::array::from_fn(|_| Vec::new());
    commands.iter().for_each(|make| _ = run(make()));
    for _ in 0..runs {
        for (figures, make) in all.iter_mut().zip(&commands) {
            figures.push(run(make()));
        }
    }
    all.map(|mut figures| {
        figures.sort_by(|a, b| a.0.total_cmp(&b.0));
        let peak = figures.iter().map(|figure| figure.1).fold(0.0, f64::max);
        Figures { seconds: figures[figures.len() / 2].0, mebibytes: peak }
    })
}

/// Returns the seconds and the peak memory in MiB of one run.
fn run(mut command: Command) -> (f64, f64) {
    let begin = Instant::now();
    let (status, kibibytes) = peak(&mut command);
    let seconds = begin.elapsed().as_secs_f64();
    assert!(status.success(), "{command:?} failed");
    (seconds, kibibytes as f64 / 1024.0)
}

/// Returns a command with its arguments.
pub fn command(program: &str, arguments: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(arguments);
    command
}

/// Returns the path as text.
pub fn text(path: &Path) -> String {
    path.display().to_string()
}
