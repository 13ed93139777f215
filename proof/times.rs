//! Records how long builds and proofs take, for the summary of the gate. `.ci/times` describes the file.

use std::fs::File;
use std::io::Write;
use std::time::Duration;

/// Adds a row to the file that `CPGEN_TIMES` names, if it is set. It is one write, because several processes add theirs.
pub fn record(kind: &str, name: &str, took: Duration) {
    let Some(path) = std::env::var_os("CPGEN_TIMES") else { return };
    let row = format!("{kind}\t{:.1}\t\t{name}\n", took.as_secs_f64());
    if let Err(error) = File::options().append(true).open(&path).and_then(|mut file| file.write_all(row.as_bytes())) {
        eprintln!("the time of {name} is not recorded in {}: {error}", path.display());
    }
}
