//! The ports of one test do not depend on what other tests do.

use std::net::{TcpListener, TcpStream};

use crate::support::ports;

#[test]
fn a_port_opens_and_closes_although_a_child_has_a_copy_of_its_listener() {
    let port = ports::reserve();
    let mut copies = Vec::new();
    for host in ["127.0.0.1", "127.0.0.2", "127.0.0.1"] {
        assert!(TcpStream::connect((host, port)).is_err());
        let listener = TcpListener::bind((host, port)).unwrap();
        TcpStream::connect((host, port)).unwrap();
        copies.push(listener.try_clone().unwrap());
        ports::close(listener);
    }
}

#[test]
fn the_kernel_assigns_no_reserved_port() {
    let reserved = [(); 20].map(|()| ports::reserve());
    for _ in 0..10_000 {
        let assigned = TcpListener::bind("127.0.0.2:0").unwrap().local_addr().unwrap().port();
        assert!(!reserved.contains(&assigned));
    }
}
