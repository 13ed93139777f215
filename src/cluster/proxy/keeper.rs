//! Runs `kubectl proxy` for exactly as long as cpgen needs it.
//!
//! 1. cpgen makes a private folder for the socket, and starts itself again as the *keeper*. A socket pair connects the two.
//! 2. The keeper leaves the terminal's session, so that Ctrl-C does not reach the proxy while cpgen releases its lock. A credential
//!    plugin can still read the terminal on standard input, which it could not in a background process group.
//! 3. The keeper starts kubectl. When either kubectl or cpgen has ended, also by SIGKILL, it removes the folder and ends its process
//!    group. That includes the child of a wrapper, and a plugin that waits at a prompt.

use std::fs::{self, File, Permissions};
use std::io::{self, Read};
use std::net::Shutdown;
use std::os::fd::{AsFd, OwnedFd};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitCode, Stdio};
use std::sync::Arc;
use std::sync::mpsc::channel;
use std::time::Duration;
use std::{env, thread};

use rustix::process::{Signal, kill_current_process_group, setsid};
use signal_hook::consts::SIGTERM;
use tempfile::TempDir;

use crate::cluster::Target;
use crate::cluster::notices::Stderr;
use crate::host::Host;

/// The first argument of the keeper. The folder and the arguments of kubectl follow.
const FLAG: &str = "--keep-kubectl-proxy";
const SOCKET: &str = "api";
/// How long kubectl may take until it listens. It logs in later, at the first request.
const START: Duration = Duration::from_secs(10);
/// How long a wrapper may take to end.
const STOP: Duration = Duration::from_secs(2);
const POLL: Duration = Duration::from_millis(5);

/// A running proxy. Dropping it ends the proxy.
pub struct Keeper {
    child: Child,
    lifeline: UnixStream,
    folder: TempDir,
}

impl Keeper {
    /// Returns when the proxy listens.
    pub fn start(target: &Target, host: &dyn Host) -> io::Result<Keeper> {
        let folder = tempfile::Builder::new().prefix("cpgen-").permissions(Permissions::from_mode(0o700)).tempdir()?;
        let socket = format!("--unix-socket={}", folder.path().join(SOCKET).display());
        let kubectl = target.command(&["proxy", &socket, "--api-prefix=/", "--append-server-path"]);
        let (lifeline, keepers_end) = UnixStream::pair()?;
        // Under another name, the keeper outlives a `pkill -9 cpgen`.
        let program = if cfg!(target_os = "linux") { PathBuf::from("/proc/self/exe") } else { env::current_exe()? };
        let mut child = Command::new(program)
            .arg0("keeper")
            .arg(FLAG)
            .arg(folder.path())
            .args(kubectl.get_args())
            .stdout(OwnedFd::from(keepers_end))
            .stderr(Stdio::piped())
            .spawn()?;
        Stderr::follow(child.stderr.take(), true);
        let (mut keeper, begin) = (Keeper { child, lifeline, folder }, host.now());
        // A wrapper may hold back what kubectl prints, so only the socket tells.
        while UnixStream::connect(keeper.socket()).is_err() {
            if keeper.child.try_wait()?.is_some() || host.now() - begin > START || host.is_interrupted() {
                return Err(io::Error::other("it does not listen"));
            }
            host.sleep(POLL);
        }
        Ok(keeper)
    }

    pub fn socket(&self) -> PathBuf {
        self.folder.path().join(SOCKET)
    }
}

impl Drop for Keeper {
    fn drop(&mut self) {
        // The keeper may have ended by itself.
        let _ = self.lifeline.shutdown(Shutdown::Both);
        let _ = self.child.wait();
    }
}

/// Does the keeper's work if this process has been started for it.
pub fn run_if_keeper() -> Option<ExitCode> {
    let mut arguments = env::args_os().skip(1);
    let folder = arguments.next().filter(|first| first == FLAG).and_then(|_| arguments.next())?;
    let kept = keep(Path::new(&folder), Command::new("kubectl").args(arguments));
    Some(if kept.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn keep(folder: &Path, kubectl: &mut Command) -> io::Result<()> {
    setsid()?;
    // The keeper outlives its own signal, so that it can wait for kubectl.
    signal_hook::flag::register(SIGTERM, Arc::default())?;
    let mut lifeline = File::from(io::stdout().as_fd().try_clone_to_owned()?);
    let mut proxy = kubectl.stdout(Stdio::null()).spawn()?;
    let ((end_of_cpgen, ends), (reaper, reaped)) = (channel(), channel());
    let end_of_proxy = end_of_cpgen.clone();
    thread::spawn(move || end_of_cpgen.send(lifeline.read_exact(&mut [0])));
    thread::spawn(move || {
        let _ = end_of_proxy.send(proxy.wait().map(drop));
        reaper.send(())
    });
    let _ = ends.recv();
    let _ = fs::remove_file(folder.join(SOCKET));
    let _ = fs::remove_dir(folder);
    kill_current_process_group(Signal::TERM)?;
    if reaped.recv_timeout(STOP).is_err() {
        kill_current_process_group(Signal::KILL)?;
    }
    Ok(())
}
