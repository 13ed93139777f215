//! The properties of Kafka and of the servers of Confluent Platform: what each one is, and whether a value is right.

mod judge;
mod mistake;
mod near;
mod renamed;
mod scope;
mod server;
mod table;
mod unit;
mod value;
mod version;

pub(crate) use judge::MISSING_PREFIX;
#[doc(hidden)]
pub use judge::beside_others;
pub use judge::{judge, judge_name};
pub use mistake::Mistake;
pub(crate) use renamed::of_broker;
pub use server::Server;
pub use table::{Property, Type};
pub use version::Version;

/// Returns the property that `name` sets. A prefix such as `listener.name.internal.` or `producer.` may stand before
/// it. `None` if this version does not know it.
pub fn find(server: Server, version: Version, name: &str) -> Option<Property> {
    scope::scopes(server, name).iter().find_map(|scope| table::find(scope.server, version, &scope.name))
}

/// Returns all properties of a server, without those that it only passes on.
pub fn all(server: Server, version: Version) -> impl Iterator<Item = Property> {
    table::all(server, version)
}

/// Returns the first and the last version of Kafka that know the property of a server. `None` where the tables end, or
/// where they miss the versions between.
pub fn versions(server: Server, name: &str) -> (Option<Version>, Option<Version>) {
    let scopes = scope::scopes(server, name);
    let known = scopes.iter().find_map(|scope| Some((scope.server, table::versions(scope.server, &scope.name)?)));
    let Some((server, (first, last))) = known else { return (None, None) };
    let is_late = !server.is_confluent() && first > Version::OLDEST;
    (Some(first).filter(|_| is_late), Some(last).filter(|last| *last < Version::NEWEST))
}

/// Returns the properties that apply in turn if a property of brokers is unset.
pub fn fallbacks(server: Server, version: Version, name: &str) -> Vec<Property> {
    let next = |property: &Property| {
        let next = renamed::fallback(property.name).filter(|_| server.is_broker() && property.default.is_none())?;
        table::find(server, version, next)
    };
    std::iter::successors(table::find(server, version, name), next).skip(1).collect()
}

/// Returns the property of topics that overrides a property of brokers.
pub fn of_topic(server: Server, name: &str) -> Option<&'static str> {
    renamed::of_topic(name).filter(|_| server.is_broker())
}

/// Returns the address of Kafka's own documentation of a property. `None` for the properties of Confluent.
pub fn documentation(server: Server, version: Version, name: &str) -> Option<String> {
    let scopes = scope::scopes(server, name);
    let is_known = |scope: &&scope::Scope| table::find(scope.server, version, &scope.name).is_some();
    let scope = scopes.iter().find(is_known)?;
    let page = match scope.server {
        Server::Broker | Server::ZookeeperBroker => "brokerconfigs",
        Server::Topic => "topicconfigs",
        Server::Group => "groupconfigs",
        Server::Connect => "connectconfigs",
        Server::Producer => "producerconfigs",
        Server::Consumer => "consumerconfigs",
        Server::Admin => "adminclientconfigs",
        Server::Streams => "streamsconfigs",
        Server::SchemaRegistry | Server::RestProxy | Server::Ksql | Server::ControlCenter => return None,
    };
    let is_of_kafka = !table::find(scope.server, version, &scope.name)?.is_documented;
    is_of_kafka.then(|| format!("https://kafka.apache.org/documentation/#{page}_{}", scope.name))
}
