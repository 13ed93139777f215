//! Programs in Java that run on this machine. Trials that need them fail without a JDK.

use std::process::Command;

/// For JVMs that live for seconds or minutes: the optimizing compiler and G1 would cost more CPU than they save.
/// Processes of different PID namespaces have the same ids, and so would share a file of performance data.
pub const OPTIONS: &str = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData";

/// Returns `java` with [`OPTIONS`].
pub fn command() -> Command {
    let mut java = Command::new("java");
    java.args(OPTIONS.split(' '));
    java
}
