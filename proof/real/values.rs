//! Random valid values, combined from settings of the tests for single keys.

use std::io::Write;
use std::process::{Command, Output, Stdio};
use std::sync::OnceLock;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::support::binary::{executable, project};
use crate::support::platform::merged;
use crate::workload::case::{Case, Expect, platforms};
use crate::workload::{kafka, own, shared};

/// The optional components.
const OPTIONAL: [&str; 5] = ["schemaRegistry", "connect", "restProxy", "ksql", "controlCenter"];

/// Returns the values for a seed: one of two platforms with some of its components, and up to twelve settings.
pub fn random(seed: u64) -> Value {
    let mut dice = Dice(seed);
    let (mut values, never) = platforms()[dice.below(2)].clone();
    let mut missing = vec![never];
    missing.extend(OPTIONAL.into_iter().filter(|_| dice.below(2) == 0));
    for key in &missing[1..] {
        values = merged(&values, &json!({ *key: { "enabled": false } }));
    }
    let cases = good_cases();
    for _ in 0..=dice.below(12) {
        let case = &cases[dice.below(cases.len())];
        let key = case.on[dice.below(case.on.len())];
        if missing.contains(&key) {
            continue;
        }
        values = merged(&values, &case.top);
        values = merged(&values, &json!({ key: merged(&case.with, &case.set) }));
    }
    values
}

fn good_cases() -> &'static [Case] {
    static CASES: OnceLock<Vec<Case>> = OnceLock::new();
    CASES.get_or_init(|| {
        let all = [shared::cases(), own::cases(), kafka::cases()];
        all.into_iter().flatten().filter(|case| matches!(case.expect, Expect::Found(_))).collect()
    })
}

/// Renders the values; `None` if cpgen refuses them.
pub fn render(values: &Value, namespace: &str, name: &str, kube_version: &str) -> Result<Option<String>> {
    let output =
        feed(&["--name", name, "-n", namespace, "--kube-version", kube_version], values.to_string().as_bytes())?;
    Ok(output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned()))
}

/// Imports values of cp-helm-charts and renders the result.
pub fn import(case: &crate::chart_values::Case, namespace: &str, kube_version: &str) -> Result<String> {
    let folder = project("tests/import/values");
    let mut import = Command::new(executable());
    import.args(["import", "cp-helm-charts"]).args(case.files.iter().map(|file| folder.join(file)));
    let imported = import.args(["--release", "rel", "-n", namespace]).args(case.more).output()?;
    ensure!(imported.status.success(), "{:?}: {}", case.files, String::from_utf8_lossy(&imported.stderr));
    let rendered = feed(&["--kube-version", kube_version], &imported.stdout)?;
    ensure!(rendered.status.success(), "{:?}: {}", case.files, String::from_utf8_lossy(&rendered.stderr));
    Ok(String::from_utf8_lossy(&rendered.stdout).into_owned())
}

/// Runs `cpgen render -f -` with `values` on standard input.
fn feed(arguments: &[&str], values: &[u8]) -> Result<Output> {
    let mut child = Command::new(executable())
        .args(["render", "-f", "-"])
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .context("cpgen does not start")?;
    child.stdin.take().context("no standard input")?.write_all(values)?;
    Ok(child.wait_with_output()?)
}

/// SplitMix64, a random number generator that returns the same numbers for the same seed.
struct Dice(u64);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % limit as u64) as usize
    }
}
