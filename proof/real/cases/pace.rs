//! How long `cpgen apply` and `cpgen status` take on the README's platform, each beside a yardstick.

use std::fmt::Write;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::{Case, Shape, Shared, When};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::run;
use crate::real::laptop::Laptop;
use crate::real::stand::Stand;

pub const CASES: &[Case] =
    &[Case { name: "pace::benchmark", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: benchmark }];

const APPLY: &str = "cpgen apply --yes";
const ROUNDS: usize = 5;

/// The seconds that the credential plugin takes. `None` for a token in the kubeconfig.
type Login = Option<&'static str>;

struct Bench<'c> {
    cluster: &'c Cluster,
    laptop: Laptop<'c>,
}

impl Bench<'_> {
    fn seconds(&self, line: &str, login: Login) -> Result<f64> {
        let mut shell = self.cluster.command("bash")?;
        shell.args(["-euc", line]).current_dir(&self.laptop.folder).env("HELM", crate::helm::program()?);
        if let Some(seconds) = login {
            shell.env("KUBECONFIG", self.laptop.folder.join("kubeconfig")).env("LOGIN_SECONDS", seconds);
        }
        let begin = Instant::now();
        run(&mut shell).map(|_| begin.elapsed().as_secs_f64())
    }

    fn logins(&self, line: &str) -> Result<usize> {
        self.laptop.take_logins()?;
        self.seconds(line, Some("0")).and_then(|_| self.laptop.take_logins())
    }

    /// Returns the seconds from the start of the only Job to its completion.
    fn job_seconds(&self) -> Result<f64> {
        let job = self.cluster.api.list("/apis/batch/v1/namespaces/default/jobs")?.pop().context("no Job")?;
        let second = |time: &Value| -> Result<i64> {
            Ok(serde_json::from_value::<k8s_openapi::apimachinery::pkg::apis::meta::v1::Time>(time.clone())?
                .0
                .as_second())
        };
        Ok((second(&job["status"]["completionTime"])? - second(&job["status"]["startTime"])?) as f64)
    }
}

pub fn median(mut times: Vec<f64>) -> f64 {
    times.sort_by(f64::total_cmp);
    times[times.len() / 2]
}

/// Returns the medians of cpgen's time and the yardstick's, and their ratio.
fn compare(round: impl Fn(usize) -> Result<(f64, f64)>) -> Result<String> {
    let (cpgen, yardstick): (Vec<f64>, Vec<f64>) = (0..ROUNDS).map(round).collect::<Result<_>>()?;
    let [cpgen, yardstick] = [cpgen, yardstick].map(median);
    Ok(format!("{cpgen:.2} s against {yardstick:.2} s: {:.1}", cpgen / yardstick))
}

fn add_topic(number: usize) -> String {
    format!("echo '  topic-{number}: {{}}' >>values.yaml; {APPLY}")
}

/// It fails only if the logins become more.
fn benchmark(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    stand.spend();
    let bench = Bench { cluster: &stand.cluster, laptop: Laptop::direct(&stand.cluster, "pace")? };
    // Helm's copy of the platform gets no pods, so that it takes no CPU.
    let install = format!(
        "cpgen init; printf 'topics:\\n  greetings: {{ partitions: 3 }}\\n' >>values.yaml
         kubectl create namespace yardstick; kubectl create quota none -n yardstick --hard=pods=0
         {APPLY}; cpgen render -n yardstick --chart chart; $HELM install cp chart -n yardstick --no-hooks"
    );
    bench.seconds(&install, None)?;
    let (helm, mut text) = ("$HELM upgrade cp chart -n yardstick --no-hooks", String::new());
    let get_and_exec = "kubectl get pods,statefulsets -o json; kubectl exec cp-kafka-0 -- true";
    for (work, line, yardstick, login) in [
        ("unchanged apply, against Helm", APPLY, helm, None),
        ("the same with a plugin of 0.7 s", APPLY, helm, Some("0.7")),
        ("status, against get and exec", "cpgen status", get_and_exec, None),
    ] {
        write!(
            text,
            "\n  {work}: {}",
            compare(|_| Ok((bench.seconds(line, login)?, bench.seconds(yardstick, login)?)))?
        )?;
    }
    let topic = compare(|round| Ok((bench.seconds(&add_topic(round), None)?, bench.job_seconds()?)))?;
    let (unchanged, changed) = (bench.logins(APPLY)?, bench.logins(&add_topic(ROUNDS))?);
    write!(
        text,
        "\n  one new topic, against its Job: {topic}\n  logins: {unchanged} unchanged, {changed} for one new topic"
    )?;
    ensure!(unchanged <= 4 && changed <= 10, "{text}");
    Ok(text)
}
