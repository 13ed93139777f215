//! What the error codes of Kafka's protocol mean, for `cpgen status`, the alerts and the manual.

use std::sync::LazyLock;

/// The requests between nodes, and those in which an error is part of a negotiation.
pub const UNJUDGED_REQUESTS: &str = "AlterIsr|AlterPartition|AllocateProducerIds|ApiVersions|AssignReplicasToDirs|BeginQuorumEpoch|\
    BrokerHeartbeat|BrokerRegistration|ControlledShutdown|ControllerRegistration|DescribeQuorum|EndQuorumEpoch|FetchSnapshot|\
    LeaderAndIsr|StopReplica|UpdateMetadata|UpdateRaftVoter|Vote|WriteTxnMarkers";

/// A request, and the error that tells an admin client to use an older one. Each watcher of consumer groups causes it.
pub const FALLBACK: [&str; 2] = ["ConsumerGroupDescribe", "UNSUPPORTED_VERSION"];

/// When an error is worth a warning.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ErrorClass {
    /// Never: clients handle it, or another finding reports its cause.
    Normal,
    /// If it lasts while the platform is steady. Each election or new topic causes a few.
    Lasting,
    /// At once, if the platform is steady.
    Steady,
    /// At once.
    Refusal,
}

/// A row of `errors.tsv`.
#[derive(Clone, Copy, Debug)]
pub struct ErrorCode {
    /// Its number in the protocol.
    pub code: i16,
    /// Its name in the metrics.
    pub name: &'static str,
    /// When it is worth a warning.
    pub class: ErrorClass,
    /// A clause.
    pub meaning: &'static str,
    fix: &'static str,
}

impl ErrorCode {
    /// Returns all, by number.
    pub fn all() -> &'static [ErrorCode] {
        static ALL: LazyLock<Vec<ErrorCode>> =
            LazyLock::new(|| include_str!("errors.tsv").lines().filter_map(ErrorCode::parse).collect());
        &ALL
    }

    fn parse(line: &'static str) -> Option<ErrorCode> {
        let mut cells = line.split('\t');
        let (code, name) = (cells.next()?.parse().ok()?, cells.next()?);
        let class = match cells.next()? {
            "normal" => ErrorClass::Normal,
            "lasting" => ErrorClass::Lasting,
            "steady" => ErrorClass::Steady,
            "refusal" => ErrorClass::Refusal,
            _ => return None,
        };
        Some(ErrorCode { code, name, class, meaning: cells.next()?, fix: cells.next().unwrap_or_default() })
    }

    /// Confluent Server and newer versions have further errors.
    pub(crate) fn named(name: &str) -> ErrorCode {
        ErrorCode::all().iter().copied().find(|known| known.name == name).unwrap_or(ErrorCode {
            code: -1,
            name: "",
            class: ErrorClass::Lasting,
            meaning: "this version of cpgen does not know the error",
            fix: "Read the error in the log of the client.",
        })
    }

    /// Returns what to do. `topic_key` has the properties of the topic, if that is known.
    pub fn fix(&self, topic_key: Option<&str>) -> String {
        self.fix.replace("{topic}", topic_key.unwrap_or("`config` of the topic in `topics`"))
    }

    /// True if its fix names a key of the values.
    pub(crate) fn names_key(&self) -> bool {
        ["{topic}", "`kafka.", "`platform.", "`topics`", "`users`", "`groups`", "`quotas`", "`expose`"]
            .iter()
            .any(|key| self.fix.contains(key))
    }

    /// Returns the regular expression for the errors that are never worth a warning.
    pub(crate) fn normal_pattern() -> String {
        let normal = ErrorCode::all().iter().filter(|error| error.class == ErrorClass::Normal);
        Vec::from_iter(normal.map(|error| error.name)).join("|")
    }
}
