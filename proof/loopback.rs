//! Addresses for servers that run as processes of this machine.

use std::sync::atomic::{AtomicU8, Ordering};

/// Returns a loopback address that nobody else uses, so that all its ports are free. A port that was free a moment ago on
/// 127.0.0.1 can be taken by any outgoing connection.
pub fn own_address() -> String {
    static NEXT: AtomicU8 = AtomicU8::new(100);
    let [.., high, low] = std::process::id().to_be_bytes();
    format!("127.{high}.{low}.{}", NEXT.fetch_add(1, Ordering::Relaxed))
}
