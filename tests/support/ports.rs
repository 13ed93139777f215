//! TCP ports for tests that run side by side.
//!
//! Dropping a listener does not free its port at once: a child that another thread has forked has a copy until its `exec`.
//! After that, the kernel may give the port to any other test.

use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener};

use socket2::{Domain, SockRef, Socket, Type};

/// Returns a port that refuses connections until the caller, or a program that it starts, listens there.
/// While this process runs, the kernel assigns the port to nobody else, on any IPv4 address.
pub fn reserve() -> u16 {
    // A socket that never listens shares its port with a listener if both have SO_REUSEADDR. Rust and Java set it.
    let holder = Box::leak(Box::new(Socket::new(Domain::IPV4, Type::STREAM, None).unwrap()));
    holder.set_reuse_address(true).unwrap();
    holder.bind(&SocketAddr::from((Ipv4Addr::UNSPECIFIED, 0)).into()).unwrap();
    holder.local_addr().unwrap().as_socket().unwrap().port()
}

/// Stops a listener and all its copies, so that the next connection is refused.
pub fn close(listener: TcpListener) {
    SockRef::from(&listener).shutdown(Shutdown::Both).unwrap();
}
