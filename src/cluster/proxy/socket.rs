//! Lets ureq, which knows only TCP, speak over a Unix socket.

use std::io::{self, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use ureq::config::Config;
use ureq::http::Uri;
use ureq::unversioned::resolver::{ResolvedSocketAddrs, Resolver};
use ureq::unversioned::transport::{Buffers, ConnectionDetails, Connector, LazyBuffers, NextTimeout, Transport};
use ureq::{Agent, Error};

use crate::cluster::LIMIT;
use crate::host::{Host, System, TICK};

/// After Ctrl-C, a request ends when the proxy has been silent for so long. That is enough to release the lock.
const GRACE: Duration = Duration::from_secs(3);

/// Where requests go, and what ends them early.
#[derive(Clone, Debug)]
pub struct Socket {
    path: PathBuf,
    host: System,
    is_cancelled: Arc<AtomicBool>,
}

/// Dropping it ends the requests of a [`Socket::cancellable`].
pub struct Cancellation(Arc<AtomicBool>);

impl Drop for Cancellation {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

impl Socket {
    pub fn new(path: PathBuf, host: &System) -> Socket {
        Socket { path, host: host.clone(), is_cancelled: Arc::default() }
    }

    pub fn cancellable(&self) -> (Socket, Cancellation) {
        let is_cancelled = Arc::new(AtomicBool::new(false));
        (Socket { is_cancelled: is_cancelled.clone(), ..self.clone() }, Cancellation(is_cancelled))
    }

    /// False if the proxy has ended.
    pub fn is_open(&self) -> bool {
        UnixStream::connect(&self.path).is_ok()
    }

    /// kubectl does the rest: TLS, the login, compression, and the user's HTTP proxy.
    pub fn agent(&self) -> Agent {
        let config = Config::builder()
            .proxy(None)
            .http_status_as_error(false)
            .max_redirects(0)
            .user_agent(concat!("cpgen/", env!("CARGO_PKG_VERSION")));
        Agent::with_parts(config.build(), self.clone(), self.clone())
    }

    /// Repeats a read or write that has timed out, until the request has to end.
    fn transfer(&self, mut attempt: impl FnMut() -> io::Result<usize>) -> io::Result<usize> {
        let begin = Instant::now();
        while !self.is_cancelled.load(Ordering::Relaxed)
            && begin.elapsed() < if self.host.is_interrupted() { GRACE } else { LIMIT }
        {
            match attempt() {
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {}
                result => return result,
            }
        }
        Err(ErrorKind::TimedOut.into())
    }
}

impl Resolver for Socket {
    /// ureq wants an address, which nothing uses.
    fn resolve(&self, _: &Uri, _: &Config, _: NextTimeout) -> Result<ResolvedSocketAddrs, Error> {
        let mut addresses = self.empty();
        addresses.push(SocketAddr::from((Ipv4Addr::LOCALHOST, 0)));
        Ok(addresses)
    }
}

impl Connector for Socket {
    type Out = Connection;

    fn connect(&self, details: &ConnectionDetails, _: Option<()>) -> Result<Option<Connection>, Error> {
        let stream = UnixStream::connect(&self.path)?;
        stream.set_read_timeout(Some(TICK))?;
        stream.set_write_timeout(Some(TICK))?;
        let buffers = LazyBuffers::new(details.config.input_buffer_size(), details.config.output_buffer_size());
        Ok(Some(Connection { stream, buffers, socket: self.clone() }))
    }
}

#[derive(Debug)]
pub struct Connection {
    stream: UnixStream,
    buffers: LazyBuffers,
    socket: Socket,
}

impl Transport for Connection {
    fn buffers(&mut self) -> &mut dyn Buffers {
        &mut self.buffers
    }

    fn transmit_output(&mut self, amount: usize, _: NextTimeout) -> Result<(), Error> {
        let mut unsent = &self.buffers.output()[..amount];
        while !unsent.is_empty() {
            unsent = &unsent[self.socket.transfer(|| self.stream.write(unsent))?..];
        }
        Ok(())
    }

    fn await_input(&mut self, _: NextTimeout) -> Result<bool, Error> {
        let amount = self.socket.transfer(|| self.stream.read(self.buffers.input_append_buf()))?;
        self.buffers.input_appended(amount);
        Ok(amount > 0)
    }

    /// A new connection costs microseconds, so none is used twice.
    fn is_open(&mut self) -> bool {
        false
    }
}
