//! The registry of all names that `--accept` takes, for `diff`, `plan` and `apply`. `cpgen explain` has the text of each risk.

use std::borrow::Cow;
use std::fmt;

use kube_verdict::source::{Finding, Findings, excerpt, nearest};

/// What plans and `cpgen apply` do about a risk.
#[derive(Clone, Copy, PartialEq)]
enum Class {
    /// It is the purpose of an edit, so no order of stages avoids it. A plan names it, and `cpgen apply` wants it accepted.
    Intended,
    /// The stages of `cpgen plan change` avoid it. In a stage that does not declare it, it fails the plan.
    Avoidable,
    /// Stages avoid it for the platform's own clients. For other clients it is intended.
    PartlyAvoidable,
    /// It fails a plan, unless that is made with `--accept`.
    Fatal,
    /// `diff` does not report it. A kind of plan, the Job of a stage or `cpgen apply` finds it.
    Found,
    /// The name of a stage without a rollback. The page of the stage explains it.
    PointOfNoReturn,
}

const REGISTRY: [(Class, &[&str]); 6] = [
    (
        Class::Intended,
        &[
            "access-stays",
            "changed-offsets",
            "changed-statement",
            "cleanup-policy",
            "connect-identity",
            "connector-moved",
            "connector-stays",
            "creation-only",
            "entry-removed",
            "few-replicas",
            "foreign-grant",
            "incompatible-schema",
            "ksql-identity",
            "ksql-queries",
            "ksql-state",
            "leftover-job",
            "mirror-resumed",
            "offset-retention",
            "only-copy",
            "open-topic",
            "owned-names",
            "pruned-in-use",
            "replication-stays",
            "schemas-identity",
            "shorter-retention",
            "single-copy",
            "smaller-messages",
            "spare-replica",
            "stale-controller",
            "topic-removed",
            "unclean-leader",
        ],
    ),
    (
        Class::Avoidable,
        &[
            "fewer-brokers",
            "log-dirs",
            "metadata-quorum",
            "metadata-store",
            "new-authorizer",
            "node-roles",
            "node-security",
        ],
    ),
    (Class::PartlyAvoidable, &["client-address", "client-login"]),
    (Class::Fatal, &["cluster-id", "edition-change", "fewer-partitions", "lost-pvc", "node-ids", "version-order"]),
    (
        Class::Found,
        &[
            "abandoned-plan",
            "changed-durability",
            "changed-retention",
            "changed-security",
            "delete-pvc",
            "dynamic-config",
            "foreign-object",
            "missing-pvc",
            "missing-requirement",
            "needed-pod",
            "orphaned-pvc",
            "other-owner",
            "refused-pod",
            "replace-disk",
            "revived-user",
            "stalled-recovery",
            "static-volume",
            "terminating-pvc",
            "tiered-backup",
            "unchecked-requirement",
            "unchecked-stop",
            "unexpected-state",
            "unhealthy",
            "unknown-quorum",
            "unstaged",
        ],
    ),
    (
        Class::PointOfNoReturn,
        &[
            "empty",
            "final",
            "message-format",
            "metadata",
            "migration-final",
            "promote",
            "protocol",
            "quorum-upgrade",
            "upgrade",
        ],
    ),
];

/// The name of a risk or of a point of no return. A plan folder may have names that this version of cpgen lacks.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RiskName(Cow<'static, str>);

impl RiskName {
    pub const ABANDONED_PLAN: RiskName = RiskName::known("abandoned-plan");
    pub const CLIENT_LOGIN: RiskName = RiskName::known("client-login");
    pub const DELETE_PVC: RiskName = RiskName::known("delete-pvc");
    pub const FOREIGN_OBJECT: RiskName = RiskName::known("foreign-object");
    pub const LEFTOVER_JOB: RiskName = RiskName::known("leftover-job");
    pub const LOST_PVC: RiskName = RiskName::known("lost-pvc");
    pub const MISSING_PVC: RiskName = RiskName::known("missing-pvc");
    pub const MISSING_REQUIREMENT: RiskName = RiskName::known("missing-requirement");
    pub const NEEDED_POD: RiskName = RiskName::known("needed-pod");
    pub const ONLY_COPY: RiskName = RiskName::known("only-copy");
    pub const ORPHANED_PVC: RiskName = RiskName::known("orphaned-pvc");
    pub const OTHER_OWNER: RiskName = RiskName::known("other-owner");
    pub const REFUSED_POD: RiskName = RiskName::known("refused-pod");
    pub const REPLACE_DISK: RiskName = RiskName::known("replace-disk");
    pub const REVIVED_USER: RiskName = RiskName::known("revived-user");
    pub const STALLED_RECOVERY: RiskName = RiskName::known("stalled-recovery");
    pub const STATIC_VOLUME: RiskName = RiskName::known("static-volume");
    pub const TERMINATING_PVC: RiskName = RiskName::known("terminating-pvc");
    pub const UNCHECKED_REQUIREMENT: RiskName = RiskName::known("unchecked-requirement");
    pub const UNCHECKED_STOP: RiskName = RiskName::known("unchecked-stop");
    pub const UNEXPECTED_STATE: RiskName = RiskName::known("unexpected-state");
    pub const UNHEALTHY: RiskName = RiskName::known("unhealthy");
    pub const UNSTAGED: RiskName = RiskName::known("unstaged");
    pub const VERSION_ORDER: RiskName = RiskName::known("version-order");

    const fn known(name: &'static str) -> RiskName {
        RiskName(Cow::Borrowed(name))
    }

    pub fn new(name: &str) -> RiskName {
        RiskName(Cow::Owned(name.to_owned()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// True if it is among these words, such as those of `--accept`.
    pub fn is_among(&self, words: &[String]) -> bool {
        words.iter().any(|word| self == word.as_str())
    }

    /// True for the name of a stage without a rollback.
    pub fn is_point_of_no_return(&self) -> bool {
        class(self.as_str()) == Some(Class::PointOfNoReturn)
    }
}

impl PartialEq<str> for RiskName {
    fn eq(&self, name: &str) -> bool {
        self.0 == name
    }
}

impl fmt::Display for RiskName {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// The risks that the Job of a plan measures in Kafka. It takes one only if the plan was made with its name.
pub const MEASURED: [&str; 3] = ["few-replicas", "spare-replica", "dynamic-config"];

fn class(name: &str) -> Option<Class> {
    REGISTRY.iter().find(|(_, names)| names.contains(&name)).map(|(class, _)| *class)
}

/// True if a plan may have this risk, for the user to accept.
pub fn is_intended(name: &str) -> bool {
    matches!(class(name), Some(Class::Intended | Class::PartlyAvoidable))
}

/// True if stages can avoid this risk.
pub fn is_avoidable(name: &str) -> bool {
    matches!(class(name), Some(Class::Avoidable | Class::PartlyAvoidable))
}

/// Iterates over the risks that can fail a plan, unless it is made with their names.
pub fn unplannable() -> impl Iterator<Item = &'static str> {
    let rows =
        REGISTRY.iter().filter(|(class, _)| matches!(class, Class::Fatal | Class::Avoidable | Class::PartlyAvoidable));
    rows.flat_map(|(_, names)| names.iter().copied())
}

/// Returns the registry's own copy of a name.
pub fn registered(name: &str) -> Option<&'static str> {
    REGISTRY.iter().flat_map(|(_, names)| names.iter().copied()).find(|known| *known == name)
}

/// Returns a warning for each word of `--accept` that accepts nothing.
pub fn check_accepted(words: &[String]) -> Findings {
    let is_known = |word: &&String| {
        // The folder of a stage has a number before its name.
        let stage = word.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix('-');
        let is_key = word.rsplit_once('-').is_some_and(|(name, _)| RiskName::REPLACE_DISK == *name);
        is_key || class(word).is_some() || stage.and_then(class) == Some(Class::PointOfNoReturn)
    };
    let mut findings = Findings::default();
    for word in words.iter().filter(|word| !is_known(word)) {
        let fix = match nearest(word, REGISTRY.iter().flat_map(|(_, names)| names.iter().copied())) {
            Some(name) => format!("did you mean `{name}`?"),
            None => "take the name that the message about the risk has in brackets".to_owned(),
        };
        let sentence = format!("`{}` is no risk and no point of no return, so it accepts nothing", excerpt(word));
        findings.push(Finding::warning("unknown-risk", "--accept", sentence, fix));
    }
    findings
}
