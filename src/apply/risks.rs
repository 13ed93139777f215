//! What `cpgen apply` objects to. The registry has the names of its risks.

pub use crate::change::risks::{
    ABANDONED_PLAN, DELETE_PVC, FOREIGN_OBJECT, MISSING_REQUIREMENT, OTHER_OWNER, UNCHECKED_REQUIREMENT,
    UNEXPECTED_STATE, UNSTAGED,
};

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
