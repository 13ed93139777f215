//! The registry of all names that `--accept` takes, for `diff`, `plan` and `apply`. `cpgen explain` has the text of each risk.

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
            ABANDONED_PLAN,
            "changed-durability",
            "changed-retention",
            "changed-security",
            DELETE_PVC,
            "dynamic-config",
            FOREIGN_OBJECT,
            MISSING_REQUIREMENT,
            OTHER_OWNER,
            REVIVED_USER,
            "tiered-backup",
            UNCHECKED_REQUIREMENT,
            UNEXPECTED_STATE,
            UNHEALTHY,
            "unknown-quorum",
            UNSTAGED,
        ],
    ),
    (
        Class::PointOfNoReturn,
        &["empty", "final", "metadata", "migration-final", "promote", "protocol", "quorum-upgrade", "upgrade"],
    ),
];

pub const ABANDONED_PLAN: &str = "abandoned-plan";
pub const DELETE_PVC: &str = "delete-pvc";
pub const FOREIGN_OBJECT: &str = "foreign-object";
pub const MISSING_REQUIREMENT: &str = "missing-requirement";
pub const OTHER_OWNER: &str = "other-owner";
pub const REVIVED_USER: &str = "revived-user";
pub const UNCHECKED_REQUIREMENT: &str = "unchecked-requirement";
pub const UNEXPECTED_STATE: &str = "unexpected-state";
pub const UNHEALTHY: &str = "unhealthy";
pub const UNSTAGED: &str = "unstaged";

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

/// True for the name of a stage without a rollback.
pub fn is_point_of_no_return(name: &str) -> bool {
    class(name) == Some(Class::PointOfNoReturn)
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
        class(word).is_some() || stage.and_then(class) == Some(Class::PointOfNoReturn)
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
