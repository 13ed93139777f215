//! The faults of proof/real/incidents.yaml. `real::status::incidents` causes and records them, and `status::recorded` replays them.

use std::collections::BTreeMap;
use std::path::PathBuf;

use kube_verdict::pod::items;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::binary::repository;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[allow(dead_code, reason = "only the proof runs the commands")]
pub struct Incident {
    pub name: String,
    pub cause: String,
    /// `None` if it does not matter, or depends on the broker that the client meets.
    pub writes: Option<bool>,
    /// The first finding has this kind, and these words.
    pub kind: String,
    words: String,
    /// Some finding has these words too.
    #[serde(default)]
    also: String,
    /// No problem has these.
    lacks: Option<String>,
    /// What the user does after the `next` command, as the fix says. Empty if that command repairs it.
    #[serde(default)]
    pub undo: String,
}

impl Incident {
    pub fn all() -> Vec<Incident> {
        serde_yaml::from_str(&std::fs::read_to_string(repository().join("proof/real/incidents.yaml")).unwrap()).unwrap()
    }

    pub fn recording(&self) -> PathBuf {
        let title = self.name.split(" (").next().unwrap().to_lowercase().replace(['\'', ','], "").replace(' ', "-");
        repository().join(format!("tests/status/recorded/{title}.json.gz"))
    }

    /// Returns the first finding of a platform if the diagnosis is right, and else all findings.
    pub fn diagnosis(&self, platform: &Value) -> Result<Value, String> {
        let (problems, warnings) = (platform["problems"].to_string(), platform["warnings"].to_string());
        // An earlier incident leaves this warning for an hour.
        let first =
            items(platform, "problems").chain(items(platform, "warnings")).find(|one| one["kind"] != "restarted");
        let is_right = |first: &&Value| {
            first["kind"] == self.kind
                && first.to_string().contains(&self.words)
                && first["evidence"]["ageSeconds"].is_u64()
                && (problems.contains(&self.also) || warnings.contains(&self.also))
                && self.lacks.as_ref().is_none_or(|words| !problems.contains(words))
        };
        first.filter(is_right).cloned().ok_or_else(|| format!("{problems} {warnings}"))
    }
}

/// A fault that only an application feels. Those of one file in proof/real/clients/ happen side by side.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[allow(dead_code, reason = "only the proof runs the commands")]
pub struct ClientFault {
    pub name: String,
    #[serde(default)]
    pub setup: String,
    /// One attempt of the application.
    pub client: String,
    /// One warning has this kind, and all these words.
    pub kind: String,
    words: Vec<String>,
    /// The edit that the warning advises.
    pub values: Option<Value>,
    /// The application after the advice, if that changes it. It must succeed.
    pub corrected: Option<String>,
}

impl ClientFault {
    pub const ROUNDS: [&str; 3] = ["common", "reported", "slow"];

    pub fn of_round(round: &str) -> Vec<ClientFault> {
        let file = repository().join(format!("proof/real/clients/{round}.yaml"));
        serde_yaml::from_str(&std::fs::read_to_string(file).unwrap()).unwrap()
    }

    pub fn recording(round: &str) -> PathBuf {
        repository().join(format!("tests/status/recorded/clients-{round}.json.gz"))
    }

    /// Returns the warning of each fault, if the platform has them all and counts as healthy.
    pub fn judge(faults: &[ClientFault], platform: &Value) -> Result<Vec<Value>, String> {
        let of_fault = |fault: &ClientFault| {
            let is_its = |warning: &&Value| {
                warning["kind"] == fault.kind && fault.words.iter().all(|word| warning.to_string().contains(word))
            };
            let warning = items(platform, "warnings").find(is_its).filter(|_| platform["health"] == "healthy");
            warning.cloned().ok_or_else(|| format!("{}: {} {}", fault.name, platform["problems"], platform["warnings"]))
        };
        faults.iter().map(of_fault).collect()
    }
}

/// What a cluster has answered to one `cpgen status`.
#[derive(Default, Deserialize, Serialize)]
pub struct Recording {
    pub format: u32,
    pub time: i64,
    /// By UID. ConfigMaps lack their large values.
    pub objects: BTreeMap<String, Value>,
    /// A line for each Secret, with its name and its keys.
    pub secrets: String,
    /// By `POD`, or `POD --previous`.
    pub logs: BTreeMap<String, String>,
    pub scripts: Vec<Script>,
}

#[derive(Deserialize, Serialize)]
pub struct Script {
    pub pod: String,
    pub arguments: Vec<String>,
    pub output: String,
}
