//! Asks the pods with cpgen's own scripts, and keeps their raw answers.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Write;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use cpgen::passwords::scrub;
use flate2::Compression;
use flate2::write::GzEncoder;
use kube_verdict::pod::items;
use serde::Serialize;
use serde_json::Value;

use super::layout::Layout;
use super::stage::{Cast, NAMESPACE, Stage};
use crate::real::cluster::api::{has, name};
use crate::real::cluster::process::{Said, at_once, pipe, wait};
use crate::support::binary::repository;

const SURVEY: &str = concat!(
    include_str!("../../../../src/observe/read/dial.sh"),
    include_str!("../../../../src/observe/read/survey.sh")
);
const TOOL: &str = include_str!("../../../../src/observe/read/tool.sh");

/// The time limits of cpgen, in seconds.
const SURVEY_LIMIT: &str = "20";
const TOOL_LIMIT: &str = "75";

/// `leader`, `controller` and the topics in `before` date from before the fault.
#[derive(Serialize)]
pub struct Recording {
    format: u32,
    layout: &'static str,
    states: BTreeMap<String, &'static str>,
    leader: String,
    controller: Option<String>,
    before: String,
    pods: BTreeMap<String, Answers>,
}

#[derive(Serialize)]
struct Answers {
    status: Value,
    /// The exit code and the output of the task `jolokia` or `zookeeper`.
    reply: Option<[String; 2]>,
    dial: Option<String>,
    enters: bool,
    /// Only of a pod that runs and is not Ready.
    log: Option<String>,
    /// Only of one healthy broker, and of a broker that is cut off.
    topics: Option<Result<String, String>>,
}

impl Recording {
    pub fn begin(stage: &Stage, cast: &Cast) -> Result<Recording> {
        Ok(Recording {
            format: 1,
            layout: stage.layout.name(),
            states: cast.victims.iter().map(|pod| (pod.clone(), cast.state)).collect(),
            leader: cast.leader.clone(),
            controller: cast.controller.clone(),
            before: topics(stage, &cast.asker)?.map_err(|said| anyhow!("no topics before the fault: {said}"))?,
            pods: BTreeMap::new(),
        })
    }

    pub fn ask(&mut self, stage: &Stage, cast: &Cast) -> Result<()> {
        let ask = |pod: &Value| Ok((name(pod).to_owned(), answers(stage, cast, name(pod))?));
        self.pods.extend(at_once(&stage.pods()?, ask)?);
        stage.confirm(cast)
    }

    pub fn save(&self, stage: &Stage, scene: &str) -> Result<()> {
        let folder = repository().join("tests/apply/failures/recorded");
        fs::create_dir_all(&folder)?;
        let text = serde_json::to_string(self)?.replace(&*stage.cluster.folder().to_string_lossy(), "");
        let file = File::create(folder.join(format!("{}-{scene}.json.gz", self.layout)))?;
        let mut packed = GzEncoder::new(file, Compression::best());
        packed.write_all(text.as_bytes())?;
        packed.finish()?;
        Ok(())
    }
}

fn answers(stage: &Stage, cast: &Cast, name: &str) -> Result<Answers> {
    let is = |state| cast.state == state && cast.victims.iter().any(|victim| victim == name);
    let (pod, enters) = if is("crashing") { enter_between_starts(stage, name)? } else { enter(stage, name)? };
    let (reply, dial) = is_running(&pod).then(|| survey(stage, &cast.asker, &pod)).transpose()?.unzip();
    let log = || kubectl(stage, SURVEY_LIMIT, &["logs", name, "--timestamps"]);
    let log = (is_running(&pod) && !has(&pod, "Ready")).then(log).transpose()?;
    let runs_tool = name == cast.asker || is("cut-off") && container(&pod)["name"] == "kafka";
    Ok(Answers {
        status: pod["status"].clone(),
        reply,
        dial,
        enters,
        log: log.filter(|said| said.success).map(|said| scrub(&said.text)),
        topics: runs_tool.then(|| topics(stage, name)).transpose()?,
    })
}

/// Returns a pod, and whether `kubectl exec` works in it.
fn enter(stage: &Stage, name: &str) -> Result<(Value, bool)> {
    let pod = stage.cluster.api.get(&format!("/api/v1/namespaces/{NAMESPACE}/pods/{name}"))?;
    Ok((pod, exec(stage, SURVEY_LIMIT, name, ":", &[])?.success))
}

/// A crashing container runs for some seconds after each back-off, and its status follows a moment later.
fn enter_between_starts(stage: &Stage, name: &str) -> Result<(Value, bool)> {
    wait("a back-off", Duration::from_secs(60), || {
        let (pod, enters) = enter(stage, name)?;
        ensure!(!is_running(&pod) && !enters, "{name} runs");
        Ok((pod, enters))
    })
}

/// Returns the reply of a pod, and the output of `dial`.
fn survey(stage: &Stage, asker: &str, pod: &Value) -> Result<([String; 2], String)> {
    let [question, dial] = tasks(stage.layout, asker, pod).context("a pod lacks its address or a port")?;
    let said = exec(stage, SURVEY_LIMIT, asker, SURVEY, &[&question, &dial])?;
    match Vec::from_iter(said.text.split_terminator('\0'))[..] {
        [_, _, code, reply, "dial", _, _, dial] => Ok(([code.to_owned(), reply.to_owned()], dial.to_owned())),
        _ => bail!("{asker} cannot ask {}: {said:?}", name(pod)),
    }
}

/// Returns the tasks of `question` and `dials` in survey.rs.
fn tasks(layout: Layout, asker: &str, pod: &Value) -> Option<[String; 2]> {
    let (name, address, service) = (name(pod), pod["status"]["podIP"].as_str()?, pod["spec"]["subdomain"].as_str()?);
    let port = |name: &str| items(container(pod), "ports").find(|port| port["name"] == name)?["containerPort"].as_u64();
    let scope = if name == asker { "all" } else { "needed" };
    let dial = format!("dial {name} {name}.{service}.{NAMESPACE}.svc {address} {scope}");
    let roles = match container(pod)["name"].as_str()? {
        "zookeeper" => {
            let port = port("client")?;
            return Some([format!("zookeeper {name} {address} {port}"), format!("{dial} {port}:-")]);
        }
        "kraft" => "c",
        _ if layout == Layout::Separate => "b",
        _ => "bc",
    };
    let listeners = ["replication", "internal", "external", "controller"].into_iter();
    let ports = Vec::from_iter(listeners.filter_map(|listener| Some(format!("{}:{listener}", port(listener)?))));
    Some([format!("jolokia {name} {roles} {address} {}", port("jolokia")?), format!("{dial} {}", ports.join(" "))])
}

fn topics(stage: &Stage, broker: &str) -> Result<Result<String, String>> {
    let said = exec(stage, TOOL_LIMIT, broker, TOOL, &["kafka-topics", "--command-config", "--describe"])?;
    Ok(if said.success { Ok(said.text) } else { Err(said.text + &said.errors) })
}

fn exec(stage: &Stage, limit: &str, pod: &str, script: &str, arguments: &[&str]) -> Result<Said> {
    kubectl(stage, limit, &[&["exec", pod, "--", "bash", "-c", script, "bash"], arguments].concat())
}

fn kubectl(stage: &Stage, limit: &str, arguments: &[&str]) -> Result<Said> {
    pipe(stage.cluster.command("timeout")?.args([limit, "kubectl", "-n", NAMESPACE]).args(arguments), "")
}

fn container(pod: &Value) -> &Value {
    &pod["spec"]["containers"][0]
}

fn is_running(pod: &Value) -> bool {
    pod["status"]["containerStatuses"][0]["state"]["running"].is_object()
}
