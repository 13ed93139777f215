//! One local port, whose connections go through a tunnel to the current pod.

use std::collections::BTreeSet;
use std::io::{self, ErrorKind};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;

use super::routes::Destination;
use super::{TICK, Warning};
use crate::cluster::{Process, Target, Tunnel};

/// Dropping it ends its kubectl. The port stays bound until the process ends.
pub struct Relay {
    pub local_port: u16,
    upstream: Arc<Upstream>,
}

struct Upstream {
    kubectl: Process,
    namespace: String,
    destination: Mutex<Option<Destination>>,
    /// Locked while kubectl starts, so that connections share one.
    tunnel: Mutex<Option<(Destination, Tunnel)>>,
    warning: Mutex<Warning>,
}

impl Relay {
    /// Listens on the loopback addresses, and on `further` ones. Port 0 stands for any free one.
    pub fn listen(port: u16, further: &[IpAddr], target: &Target, namespace: &str) -> io::Result<Relay> {
        let first = if further.iter().any(|ip| *ip == Ipv4Addr::UNSPECIFIED) {
            Ipv4Addr::UNSPECIFIED
        } else {
            Ipv4Addr::LOCALHOST
        };
        let mut listeners = vec![TcpListener::bind((first, port))?];
        let local_port = listeners[0].local_addr()?.port();
        // `localhost` means both addresses, so no other program may have the second one. A machine may lack IPv6.
        match TcpListener::bind((Ipv6Addr::LOCALHOST, local_port)) {
            Err(error) if error.kind() == ErrorKind::AddrInUse => return Err(error),
            result => listeners.extend(result),
        }
        let is_bound =
            |ip: &IpAddr| *ip == first || *ip == Ipv6Addr::LOCALHOST || ip.is_ipv4() && first.is_unspecified();
        for ip in further.iter().filter(|ip| !is_bound(ip)).collect::<BTreeSet<_>>() {
            listeners.push(TcpListener::bind((*ip, local_port))?);
        }
        let upstream = Arc::new(Upstream {
            kubectl: Process::new(target.clone()),
            namespace: namespace.to_owned(),
            destination: Mutex::default(),
            tunnel: Mutex::default(),
            warning: Mutex::default(),
        });
        for listener in listeners {
            let upstream = upstream.clone();
            thread::spawn(move || upstream.serve(&listener));
        }
        Ok(Relay { local_port, upstream })
    }

    /// Sets where new connections go. Without a destination they are closed.
    pub fn lead_to(&self, destination: Option<Destination>) {
        *locked(&self.upstream.destination) = destination;
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.lead_to(None);
        *locked(&self.upstream.tunnel) = None;
    }
}

impl Upstream {
    fn serve(&self, listener: &TcpListener) {
        loop {
            if let Err(error) = self.accept(listener) {
                locked(&self.warning).print(&error);
                thread::sleep(TICK);
            }
        }
    }

    fn accept(&self, listener: &TcpListener) -> io::Result<()> {
        let (client, _) = listener.accept()?;
        let Some(server) = self.connect()? else { return Ok(()) };
        for (from, to) in [(client.try_clone()?, server.try_clone()?), (server, client)] {
            thread::Builder::new().spawn(move || copy(from, to))?;
        }
        Ok(())
    }

    /// Uses the open tunnel, or replaces it if it has broken or leads to an earlier pod.
    fn connect(&self) -> io::Result<Option<TcpStream>> {
        let mut open = locked(&self.tunnel);
        let Some(destination) = locked(&self.destination).clone() else { return Ok(None) };
        if let Some((_, tunnel)) = open.as_ref().filter(|(reached, _)| *reached == destination)
            && let Ok(server) = tunnel.connect()
        {
            return Ok(Some(server));
        }
        let tunnel =
            self.kubectl.tunnel(&self.namespace, &destination.pod, destination.port).map_err(io::Error::other)?;
        *locked(&self.warning) = Warning::default();
        open.insert((destination, tunnel)).1.connect().map(Some)
    }
}

/// Copies one direction of a connection. Its peers learn of an error from the end of the stream.
fn copy(mut from: TcpStream, mut to: TcpStream) {
    let _ = to.set_nodelay(true).and_then(|()| io::copy(&mut from, &mut to));
    let _ = to.shutdown(Shutdown::Write);
    // Unread bytes would reset the connection, and kubectl may then end all others.
    let _ = io::copy(&mut from, &mut io::sink());
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
