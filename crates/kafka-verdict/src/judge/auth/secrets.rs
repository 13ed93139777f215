//! Passwords in plain sight.

use crate::change::words::quoted;
use crate::judge::{Fault, found, when};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};
use crate::property::{Server, Type, Version, find};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    found([when(process.is_in_cluster(), || secrets(process))])
}

/// Finds passwords that everybody can read who may read the manifests.
fn secrets<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let server = match process.program {
        Program::Kafka => Server::Broker,
        Program::Connect => Server::Connect,
        Program::SchemaRegistry => Server::SchemaRegistry,
        Program::RestProxy => Server::RestProxy,
        Program::Ksql => Server::Ksql,
        Program::ControlCenter => Server::ControlCenter,
        Program::ZooKeeper | Program::Client => return None,
    };
    // A look into the tables takes longer than all other rules together.
    let may_be_one = |name: &str| ["jaas", "key", "secret", "token"].iter().any(|word| name.contains(word));
    let is_secret = |name: &str, value: &str| {
        let is_login = !name.ends_with("sasl.jaas.config") || value.contains("assword=");
        let is_password = || {
            let kind = || find(server, Version::NEWEST, name).map(|property| property.kind);
            name.ends_with("password") || may_be_one(name) && kind() == Some(Type::Password)
        };
        let is_placeholder = ["", "dummy", "none", "unused"].contains(&value.trim()) || value.contains(['{', '$']);
        is_login && !is_placeholder && is_password()
    };
    let (name, _) = process.properties.iter().find(|(name, value)| is_secret(name, value))?;
    let sentence = format!("{} is a secret, and everybody can read it here", quoted(name));
    let mut fault = process.harms(
        "secret-in-config",
        name,
        sentence,
        "put it into a Secret, and take it from there with `valueFrom.secretKeyRef`",
    );
    fault.mistake.is_secret = true;
    Some(fault)
}
