//! Runs everything in separate Linux namespaces. Processes, mounts and networks disappear with the first process of the
//! sandbox, however it ends. A janitor process, which survives a crash, removes the cgroups and files.

use std::fs::{self, File};
use std::io;
use std::os::fd::AsRawFd;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};

/// The environment variable with the working directory, set inside a sandbox.
const INSIDE: &str = "CPGEN_REAL_SANDBOX";

/// The environment variable with the part of the cases, set inside a sandbox.
const PART: &str = "CPGEN_REAL_PART";

/// `GOGC` for all parts of Kubernetes: how far a heap grows, in percent, before garbage is collected. By default they
/// spend a tenth of their time on that, and there is enough memory.
const LAZY_GO: &str = "400";

/// The file in the working directory with the output of the sandbox.
const SAID: &str = "said";

/// Waits for the end of its input, which means that the parent has ended. Then it removes the cgroups and files of the
/// sandbox.
const JANITOR: &str = r#"
trap '' INT TERM HUP
cat >/dev/null
for attempt in 1 2 3 4 5 6 7 8 9 10; do
  left=
  for root in /sys/fs/cgroup /sys/fs/cgroup/*; do
    [ -d "$root/$2" ] || continue
    find "$root/$2" -depth -type d -exec rmdir {} \; 2>/dev/null
    [ -d "$root/$2" ] && left=1
  done
  rm -rf --one-file-system "$1" 2>/dev/null
  [ -e "$1" ] && left=1
  [ -z "$left" ] && exit 0
  sleep 0.5
done
echo "left behind: $1 and the cgroups $2" >&2
exit 1
"#;

/// True inside a sandbox.
pub fn is_inside() -> bool {
    folder().is_some()
}

/// Returns the working directory; `None` outside a sandbox.
pub fn folder() -> Option<PathBuf> {
    std::env::var_os(INSIDE).map(PathBuf::from)
}

/// Returns the name of the sandbox's cgroups, below the root of each hierarchy.
pub fn cgroup(folder: &Path) -> String {
    folder.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// The part of the cases that runs in one sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// Cases on real nodes.
    RealNodes,
    /// Cases on the real nodes of a second cluster.
    MoreRealNodes,
    /// Cases without real nodes. They run in parallel to the others.
    Beside,
}

impl Part {
    /// Returns the part of this process; `None` outside a sandbox.
    pub fn of_process() -> Option<Part> {
        let name = std::env::var(PART).ok()?;
        [Part::RealNodes, Part::MoreRealNodes, Part::Beside].into_iter().find(|part| part.name() == name)
    }

    fn name(self) -> &'static str {
        match self {
            Part::RealNodes => "real-nodes",
            Part::MoreRealNodes => "more-nodes",
            Part::Beside => "beside",
        }
    }

    /// Returns the CPU weights (`cpu.shares`, `cpu.weight`). They are higher than those of other processes: a cluster
    /// whose leases expire because of a compiler proves nothing. Cases on real nodes measure seconds, so they have the
    /// highest weight.
    fn weights(self) -> [&'static str; 2] {
        match self {
            Part::RealNodes | Part::MoreRealNodes => ["100000", "10000"],
            Part::Beside => ["10000", "1000"],
        }
    }
}

/// Linux namespaces in which this program runs again with the same arguments.
pub struct Sandbox {
    inside: Child,
    janitor: Child,
    folder: PathBuf,
}

impl Sandbox {
    /// Starts a sandbox for a part of the cases.
    pub fn start(part: Part) -> Result<Sandbox> {
        let folder = std::env::temp_dir().join(format!("cpgen-real-{}-{}", std::process::id(), part.name()));
        fs::create_dir_all(&folder).context("a working directory")?;
        let janitor = janitor(&folder).context("the janitor does not start")?;
        let said = File::create(folder.join(SAID))?;
        let mut inside = Command::new("unshare");
        inside
            .args(["--mount", "--net", "--pid", "--fork", "--kill-child=KILL", "--mount-proc", "--"])
            .arg(std::env::current_exe()?)
            .args(std::env::args_os().skip(1))
            .env(INSIDE, &folder)
            .env(PART, part.name())
            .env("GOGC", LAZY_GO)
            .stdin(Stdio::null())
            .stdout(said.try_clone()?)
            .stderr(said);
        let group = weighty_group(&folder, part.weights());
        // `unshare` ignores Ctrl-C and SIGTERM while it waits, so it has to die with this process.
        // SAFETY: prctl and write are safe between fork and exec.
        unsafe {
            inside.pre_exec(move || {
                libc::prctl(libc::PR_SET_PDEATHSIG, libc::SIGKILL);
                if let Some(group) = &group {
                    libc::write(group.as_raw_fd(), c"0".as_ptr().cast(), 1);
                }
                Ok(())
            })
        };
        let inside = inside.spawn().context("unshare does not start")?;
        Ok(Sandbox { inside, janitor, folder })
    }

    /// Prints the output of the sandbox until it ends, and cleans up. Returns true if all cases passed.
    pub fn end(mut self) -> Result<bool> {
        let mut said = File::open(self.folder.join(SAID))?;
        let status = loop {
            let status = self.inside.try_wait()?;
            io::copy(&mut said, &mut io::stdout())?;
            if let Some(status) = status {
                break status;
            }
            thread::sleep(Duration::from_millis(200));
        };
        drop(self.janitor.stdin.take());
        let is_clean = self.janitor.wait()?.success();
        Ok(status.success() && is_clean)
    }
}

/// Creates a cgroup with this weight and opens its list of processes. `None` without a CPU controller.
fn weighty_group(folder: &Path, weights: [&str; 2]) -> Option<File> {
    let places = [("/sys/fs/cgroup/cpu", "cpu.shares"), ("/sys/fs/cgroup", "cpu.weight")];
    let places = places.into_iter().zip(weights);
    let mut there = places.filter(|((root, _), _)| Path::new(root).join("cgroup.procs").exists());
    let ((root, file), weight) = there.next()?;
    let own = Path::new(root).join(cgroup(folder));
    let group = own.join("harness");
    fs::create_dir_all(&group).ok()?;
    for folder in [&own, &group] {
        let _ = fs::write(folder.join(file), weight);
    }
    File::options().write(true).open(group.join("cgroup.procs")).ok()
}

/// Starts the janitor in its own session, so that it survives Ctrl-C and the death of this process.
fn janitor(folder: &Path) -> io::Result<Child> {
    let mut command = Command::new("bash");
    command.args(["-c", JANITOR, "janitor"]).arg(folder).arg(cgroup(folder)).stdin(Stdio::piped());
    // SAFETY: setsid is safe between fork and exec.
    unsafe {
        command.pre_exec(|| {
            libc::setsid();
            Ok(())
        })
    };
    command.spawn()
}
