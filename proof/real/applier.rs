//! `cpgen apply` as a process that cases watch and kill.

use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use crate::real::cluster::Cluster;
use crate::real::platform::Platform;
use crate::support::binary::executable;

/// No case waits longer for one line.
const LIMIT: Duration = Duration::from_secs(1800);

pub struct Applier {
    child: Child,
    log: PathBuf,
}

impl Applier {
    /// Starts `cpgen apply --yes` with these arguments.
    pub fn start(cluster: &Cluster, arguments: &[&str]) -> Result<Applier> {
        Applier::command(cluster, "apply", arguments)
    }

    /// The same for `rollback`, `restart` and `uninstall`.
    pub fn command(cluster: &Cluster, verb: &str, arguments: &[&str]) -> Result<Applier> {
        let mut command = cluster.command(executable())?;
        command.args([verb, "--yes"]).args(arguments).current_dir(cluster.folder());
        if !arguments.contains(&"--timeout") {
            command.args(["--timeout", "6m"]);
        }
        Applier::spawn(cluster, &mut command)
    }

    /// Starts a command in a process group of its own, as a shell does.
    pub fn spawn(cluster: &Cluster, command: &mut Command) -> Result<Applier> {
        static RUNS: AtomicU32 = AtomicU32::new(1);
        let log = cluster.folder().join(format!("logs/apply-{:02}.log", RUNS.fetch_add(1, Ordering::Relaxed)));
        Ok(Applier { child: command.process_group(0).stdin(Stdio::null()).stderr(File::create(&log)?).spawn()?, log })
    }

    /// Starts it with the values of a platform.
    pub fn of(cluster: &Cluster, platform: &Platform, more: &[&str]) -> Result<Applier> {
        let own: Vec<&str> = platform.arguments().iter().map(String::as_str).collect();
        Applier::start(cluster, &[&own, more].concat())
    }

    pub fn log(&self) -> String {
        fs::read_to_string(&self.log).unwrap_or_default()
    }

    /// Sends the signal of Ctrl-C to the whole process group, as a terminal does.
    pub fn interrupt(&self) -> Result<()> {
        ensure!(
            Command::new("kill").args(["-INT", "--", &format!("-{}", self.child.id())]).status()?.success(),
            "kill has failed"
        );
        Ok(())
    }

    /// Returns the CPU time of the process and of its children that have ended.
    pub fn cpu_seconds(&self) -> Result<f64> {
        let stat = fs::read_to_string(format!("/proc/{}/stat", self.child.id()))?;
        // utime, stime, cutime and cstime, in hundredths of a second.
        let ticks = stat.rsplit(") ").next().unwrap_or_default().split(' ').skip(11).take(4);
        Ok(ticks.map(str::parse::<f64>).sum::<Result<f64, _>>()? / 100.0)
    }

    /// Waits until it has printed these texts, in this order.
    pub fn says(&mut self, texts: &[&str]) -> Result<()> {
        let begin = Instant::now();
        loop {
            let (has_ended, log) = (self.child.try_wait()?.is_some(), self.log());
            if texts.iter().try_fold(log.as_str(), |rest, text| Some(rest.split_once(text)?.1)).is_some() {
                return Ok(());
            }
            ensure!(!has_ended && begin.elapsed() < LIMIT, "cpgen apply has not said {texts:?}:\n{log}");
            std::thread::sleep(Duration::from_millis(300));
        }
    }

    /// Waits for its end, checks the exit code and some texts, and returns all that it has printed.
    pub fn ends(mut self, code: i32, texts: &[&str]) -> Result<String> {
        let status = self.child.wait()?;
        ensure!(status.code() == Some(code), "cpgen apply has ended with {status}, not {code}:\n{}", self.log());
        self.says(texts)?;
        Ok(self.log())
    }
}

/// Kills it with SIGKILL.
impl Drop for Applier {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
