//! The tables of all properties.
//!
//! `data/NAME.tsv` has one row for each property and range of versions in which it stays the same: name, first version,
//! last version, type, default, allowed values, `deprecated`, and who can change it while brokers run. The last version
//! is empty if the newest one has the row too. The rows are sorted by name, so that a lookup reads a few lines only.
//!
//! `proof/properties/` writes the tables from the classes of Kafka. Those of Schema Registry, REST Proxy and ksqlDB come
//! from the servers 7.9.2 and 8.3.0, and are used for all other versions. The tables in `data/documented/` follow
//! Confluent's documentation: they have Control Center and the properties of the enterprise edition. A `*` in a name is a
//! word that the user chooses.

use super::{Server, Version};

/// A property of a server, as one version knows it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Property {
    /// The name: `log.retention.ms`.
    pub name: &'static str,
    /// The type of its values.
    pub kind: Type,
    /// The default. `None` if the property is required, or if it is unset by default.
    pub default: Option<&'static str>,
    /// True if the server does not start without it.
    pub is_required: bool,
    /// The allowed values, as Kafka's documentation writes them: `[0,...]`, `[compact, delete]`. Empty for all values
    /// of the type.
    pub allowed: &'static str,
    /// True if a later version will remove it.
    pub is_deprecated: bool,
    /// `per-broker` or `cluster-wide` if `kafka-configs` can change it while brokers run.
    pub update: Option<&'static str>,
    /// True if Confluent's documentation is the only source. It does not name all properties, nor all their values.
    pub is_documented: bool,
}

/// The type of a property, as Kafka calls it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    /// `true` or `false`.
    Boolean,
    /// A whole number of 16 bits.
    Short,
    /// A whole number of 32 bits.
    Int,
    /// A whole number of 64 bits.
    Long,
    /// A number.
    Double,
    /// Text.
    String,
    /// Texts with commas between them.
    List,
    /// The name of a Java class.
    Class,
    /// Text that Kafka hides in its log.
    Password,
}

impl Type {
    fn of(word: &str) -> Type {
        match word {
            "BOOLEAN" => Type::Boolean,
            "SHORT" => Type::Short,
            "INT" => Type::Int,
            "LONG" => Type::Long,
            "DOUBLE" => Type::Double,
            "LIST" => Type::List,
            "CLASS" => Type::Class,
            "PASSWORD" => Type::Password,
            _ => Type::String,
        }
    }

    /// Returns the name for people.
    pub fn name(self) -> &'static str {
        match self {
            Type::Boolean => "boolean",
            Type::Short | Type::Int | Type::Long => "integer",
            Type::Double => "number",
            Type::String => "string",
            Type::List => "list",
            Type::Class => "class",
            Type::Password => "password",
        }
    }
}

/// The first and last version of Kafka whose servers of Confluent were read.
const CONFLUENT: [Version; 2] = [Version { major: 3, minor: 9 }, Version { major: 4, minor: 3 }];

/// Returns the version whose rows stand for `version`.
pub fn line(server: Server, version: Version) -> Version {
    if server.is_confluent() {
        CONFLUENT[usize::from(version.major >= 4)]
    } else {
        version.clamp(Version::OLDEST, Version::NEWEST)
    }
}

/// True if the rows were read from this very version.
pub fn is_exact(server: Server, version: Version) -> bool {
    line(server, version) == version
}

/// Returns the property if this version knows it.
pub fn find(server: Server, version: Version, name: &str) -> Option<Property> {
    let line = line(server, version);
    rows(server, name).find(|row| row.holds(line)).map(|row| row.property())
}

/// Returns the first and the last version that know the property.
pub fn versions(server: Server, name: &str) -> Option<(Version, Version)> {
    let (mut first, mut last) = (None, None);
    for row in rows(server, name) {
        first = first.or(Some(row.from));
        last = Some(row.to);
    }
    first.zip(last)
}

/// Returns all properties that this version knows, sorted by name.
pub fn all(server: Server, version: Version) -> impl Iterator<Item = Property> {
    let line = line(server, version);
    let rows = tables(server).flat_map(Table::rows).filter(|row| row.holds(line));
    let mut all: Vec<Property> = rows.map(|row| row.property()).collect();
    all.sort_by_key(|property| property.name);
    all.into_iter()
}

/// A name in the tables of a server.
pub struct Name {
    pub text: &'static str,
    pub from: Version,
    pub to: Version,
    pub is_documented: bool,
}

/// Returns all names. A property that changed occurs several times.
pub fn names(server: Server) -> impl Iterator<Item = Name> {
    let name = |row: Row| Name { text: row.name, from: row.from, to: row.to, is_documented: row.is_documented };
    tables(server).flat_map(Table::rows).map(name)
}

/// The text of one file in `data/`.
#[derive(Clone, Copy)]
struct Table {
    text: &'static str,
    is_documented: bool,
}

/// Returns the tables that have the properties of a server.
fn tables(server: Server) -> impl Iterator<Item = Table> {
    let documented = match server {
        Server::Broker | Server::ZookeeperBroker => include_str!("../../data/documented/broker.tsv"),
        Server::Topic => include_str!("../../data/documented/topic.tsv"),
        Server::Connect => include_str!("../../data/documented/connect.tsv"),
        Server::SchemaRegistry => include_str!("../../data/documented/schema-registry.tsv"),
        Server::RestProxy => include_str!("../../data/documented/rest-proxy.tsv"),
        Server::ControlCenter => include_str!("../../data/documented/control-center.tsv"),
        _ => "",
    };
    let is_client = matches!(
        server,
        Server::Topic | Server::Group | Server::Producer | Server::Consumer | Server::Admin | Server::Streams
    );
    let shared = if is_client { "" } else { include_str!("../../data/documented/shared.tsv") };
    let texts = [(text(server), false), (documented, true), (shared, true)];
    texts.into_iter().map(|(text, is_documented)| Table { text, is_documented })
}

fn text(server: Server) -> &'static str {
    match server {
        Server::Broker | Server::ZookeeperBroker => include_str!("../../data/broker.tsv"),
        Server::Topic => include_str!("../../data/topic.tsv"),
        Server::Group => include_str!("../../data/group.tsv"),
        Server::Connect => include_str!("../../data/connect.tsv"),
        Server::SchemaRegistry => include_str!("../../data/schema-registry.tsv"),
        Server::RestProxy => include_str!("../../data/rest-proxy.tsv"),
        Server::Ksql => include_str!("../../data/ksql.tsv"),
        Server::ControlCenter => "",
        Server::Producer => include_str!("../../data/producer.tsv"),
        Server::Consumer => include_str!("../../data/consumer.tsv"),
        Server::Admin => include_str!("../../data/admin.tsv"),
        Server::Streams => include_str!("../../data/streams.tsv"),
    }
}

/// One line of a table.
struct Row {
    name: &'static str,
    from: Version,
    to: Version,
    /// The columns behind the versions.
    facts: &'static str,
    is_documented: bool,
}

impl Row {
    fn read(line: &'static str, is_documented: bool) -> Option<Row> {
        let mut columns = line.splitn(4, '\t');
        let (name, from, to) = (columns.next()?, columns.next()?, columns.next()?);
        let to = if to.is_empty() { Version::NEWEST } else { Version::parse(to)? };
        let from = Version::parse(from)?;
        Some(Row { name, from, to, facts: columns.next()?, is_documented })
    }

    fn holds(&self, version: Version) -> bool {
        self.from <= version && version <= self.to
    }

    fn property(&self) -> Property {
        let mut columns = self.facts.split('\t');
        let mut next = || columns.next().unwrap_or_default();
        let (kind, default) = (Type::of(next()), next());
        Property {
            name: self.name,
            kind,
            default: Some(default).filter(|text| !["required", "null"].contains(text)),
            is_required: default == "required",
            allowed: next(),
            is_deprecated: next() == "deprecated",
            update: Some(next()).filter(|text| !text.is_empty()),
            is_documented: self.is_documented,
        }
    }
}

/// Returns the rows of one property, from old to new.
fn rows(server: Server, name: &str) -> impl Iterator<Item = Row> {
    tables(server).flat_map(move |table| table.rows_of(name))
}

impl Table {
    fn rows(self) -> impl Iterator<Item = Row> {
        self.text.lines().filter_map(move |line| Row::read(line, self.is_documented))
    }

    /// Returns the rows of one property by binary search.
    fn rows_of(self, name: &str) -> impl Iterator<Item = Row> {
        let text = self.text;
        // Both are always the start of a line.
        let (mut low, mut high) = (0, text.len());
        while low < high {
            let middle = low + (high - low) / 2;
            let start = text[low..middle].rfind('\n').map_or(low, |end| low + end + 1);
            let line = text[start..].lines().next().unwrap_or_default();
            if first_column(line) < name { low = (start + line.len() + 1).min(high) } else { high = start }
        }
        let same = text[low..].lines().take_while(move |line| first_column(line) == name);
        same.filter_map(move |line| Row::read(line, self.is_documented))
    }
}

fn first_column(line: &str) -> &str {
    line.split('\t').next().unwrap_or_default()
}
