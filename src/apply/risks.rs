//! The risks that only `cpgen apply` can see. `src/rules/apply.md` explains each.

pub const ABANDONED_PLAN: &str = "abandoned-plan";
pub const DELETE_PVC: &str = "delete-pvc";
pub const FOREIGN_OBJECT: &str = "foreign-object";
pub const MISSING_REQUIREMENT: &str = "missing-requirement";
pub const OTHER_OWNER: &str = "other-owner";
pub const UNCHECKED_REQUIREMENT: &str = "unchecked-requirement";
pub const UNEXPECTED_STATE: &str = "unexpected-state";
pub const UNSTAGED: &str = "unstaged";

/// The Jobs that values render and that cannot be undone: their label `cpgen.dev/stage`, the name that accepts them, and what
/// they do. The name is that of the stage which runs the Job in a plan.
pub const JOBS_WITHOUT_RETURN: [(&str, &str, &str); 2] = [
    ("metadata-version", "metadata", "raises the metadata version, which older versions of Kafka do not understand"),
    ("quorum-upgrade", "quorum-upgrade", "makes the quorum dynamic, and Kafka cannot make it static again"),
];

/// A reason not to go on, unless the user accepts its name.
pub(super) struct Objection {
    pub name: String,
    pub text: String,
}

impl Objection {
    pub fn new(name: &str, text: impl Into<String>) -> Objection {
        Objection { name: name.to_owned(), text: text.into() }
    }
}
