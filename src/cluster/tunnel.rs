//! One `kubectl port-forward`.

use std::io::{self, BufRead, BufReader};
use std::net::{Ipv4Addr, TcpStream};
use std::process::{Command, Stdio};
use std::sync::mpsc::{Receiver, TryRecvError, channel};
use std::thread;
use std::time::Duration;

use super::child::Background;
use super::{Error, ErrorKind, Result};

/// How long kubectl may take until it listens.
const START: Duration = Duration::from_secs(30);

/// A free local port that leads to a port of one pod, until it is dropped.
pub(crate) struct Tunnel {
    _kubectl: Background,
    local_port: u16,
    /// Gets kubectl's last words when the tunnel has broken.
    failure: Receiver<String>,
}

impl Tunnel {
    pub(super) fn open(mut command: Command) -> Result<Tunnel> {
        let spawned = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut child =
            spawned.map_err(|error| Error::new(ErrorKind::NoKubectl, format!("cannot start kubectl: {error}")))?;
        let (stdout, stderr) = (lines(child.stdout.take()), lines(child.stderr.take()));
        let ((port_sender, ports), (failure_sender, failure)) = (channel(), channel());
        // kubectl prints a line for each connection, and would block if nobody read it.
        thread::spawn(move || {
            for port in stdout.filter_map(|line| announced_port(&line)) {
                let _ = port_sender.send(port);
            }
        });
        thread::spawn(move || {
            // kubectl goes on when it cannot create streams any more, as after the sleep of a laptop.
            let last_line = stderr.take_while(|line| !line.contains("error creating ")).last();
            failure_sender.send(last_line.unwrap_or_default())
        });
        let mut tunnel = Tunnel { _kubectl: Background(child), local_port: 0, failure };
        tunnel.local_port = ports.recv_timeout(START).map_err(|_| {
            let reason = tunnel.failure.recv_timeout(Duration::from_secs(5));
            Error::of_kubectl("port-forward", reason.as_deref().unwrap_or("no answer"))
        })?;
        Ok(tunnel)
    }

    /// Returns a connection to the pod, or an error if the tunnel has broken.
    pub fn connect(&self) -> io::Result<TcpStream> {
        match self.failure.try_recv() {
            Err(TryRecvError::Empty) => TcpStream::connect((Ipv4Addr::LOCALHOST, self.local_port)),
            _ => Err(io::Error::other("kubectl port-forward has ended")),
        }
    }
}

fn lines(pipe: Option<impl io::Read>) -> impl Iterator<Item = String> {
    pipe.into_iter().flat_map(|pipe| BufReader::new(pipe).lines().map_while(io::Result::ok))
}

/// Reads `Forwarding from 127.0.0.1:41234 -> 9095`.
fn announced_port(line: &str) -> Option<u16> {
    line.strip_prefix("Forwarding from 127.0.0.1:")?.split(' ').next()?.parse().ok()
}
