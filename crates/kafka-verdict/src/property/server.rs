use super::Version;

/// A program that reads properties, or an object that has some.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Server {
    /// A broker or controller in KRaft mode.
    Broker,
    /// A broker that keeps its metadata in ZooKeeper, up to Kafka 3.9.
    ZookeeperBroker,
    /// A topic.
    Topic,
    /// A worker of Kafka Connect in distributed mode.
    Connect,
    /// Confluent Schema Registry.
    SchemaRegistry,
    /// Confluent REST Proxy.
    RestProxy,
    /// ksqlDB.
    Ksql,
    /// Confluent Control Center.
    ControlCenter,
    /// A producer.
    Producer,
    /// A consumer.
    Consumer,
    /// An admin client.
    Admin,
    /// An application with Kafka Streams.
    Streams,
    /// A consumer, share or Streams group, from Kafka 4.0 on.
    Group,
}

impl Server {
    /// All that have properties in every version, which [`Server::Group`] has not.
    pub const ALL: [Server; 12] = [
        Server::Broker,
        Server::ZookeeperBroker,
        Server::Topic,
        Server::Connect,
        Server::SchemaRegistry,
        Server::RestProxy,
        Server::Ksql,
        Server::ControlCenter,
        Server::Producer,
        Server::Consumer,
        Server::Admin,
        Server::Streams,
    ];

    /// The number of variants.
    pub(crate) const COUNT: usize = Server::Group as usize + 1;

    /// Returns the name with its version, for messages: `Kafka 4.3`, `Schema Registry 8.3`.
    pub fn title(self, version: Version) -> String {
        let name = match self {
            Server::SchemaRegistry => "Schema Registry",
            Server::RestProxy => "REST Proxy",
            Server::Ksql => "ksqlDB",
            // It counts versions of its own.
            Server::ControlCenter => return "Control Center".to_owned(),
            _ => return format!("Kafka {version}"),
        };
        let (major, minor) = version.platform();
        format!("{name} {major}.{minor}")
    }

    /// True for the servers of Confluent, whose tables exist for two versions only.
    pub(super) fn is_confluent(self) -> bool {
        matches!(self, Server::SchemaRegistry | Server::RestProxy | Server::Ksql | Server::ControlCenter)
    }

    pub(super) fn is_broker(self) -> bool {
        matches!(self, Server::Broker | Server::ZookeeperBroker)
    }
}
