//! Why a call has failed.

use std::fmt;

/// A failed call.
#[derive(Clone, Debug, PartialEq)]
pub struct Error {
    /// What callers decide by.
    pub kind: ErrorKind,
    /// What the user reads: `kubectl get: ...`.
    pub message: String,
}

/// The failures that callers tell apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// kubectl is not installed.
    NoKubectl,
    /// RBAC or an admission policy denies the call.
    Forbidden,
    /// The object or its namespace does not exist.
    NotFound,
    /// The cluster has no such kind, usually because a CRD is missing.
    UnknownKind,
    /// The object exists already, or somebody else has changed it meanwhile.
    Conflict,
    /// The API server refuses the object or the patch.
    Invalid,
    /// Any other failure, such as a lost connection. Another try may work.
    Unavailable,
}

/// The words by which kubectl reports each kind. The first match counts.
const SIGNS: [(ErrorKind, &[&str]); 5] = [
    (ErrorKind::UnknownKind, &["doesn't have a resource type", "no matches for kind"]),
    (ErrorKind::Forbidden, &["(Forbidden)"]),
    (ErrorKind::Conflict, &["(Conflict)", "(AlreadyExists)"]),
    (ErrorKind::NotFound, &["(NotFound)"]),
    (ErrorKind::Invalid, &["(Invalid)", "(BadRequest)", " is invalid"]),
];

impl Error {
    /// Returns an error with this message.
    pub fn new(kind: ErrorKind, message: impl Into<String>) -> Error {
        Error { kind, message: message.into() }
    }

    /// Reads what a failed kubectl has printed on standard error.
    pub(super) fn of_kubectl(verb: &str, stderr: &str) -> Error {
        // kubectl logs each try to connect before it says what is wrong.
        let is_log = |line: &str| {
            line.starts_with(['E', 'W', 'I']) && line.get(1..5).is_some_and(|day| day.parse::<u32>().is_ok())
        };
        let lines: Vec<&str> = stderr.lines().filter(|line| !is_log(line) && !line.starts_with("Warning:")).collect();
        let is_said = |words: &[&str]| words.iter().any(|word| lines.iter().any(|line| line.contains(word)));
        let kind = SIGNS.iter().find(|(_, words)| is_said(words)).map_or(ErrorKind::Unavailable, |(kind, _)| *kind);
        // After a refused apply, kubectl repeats the whole patch, and the reason comes last.
        let reason = lines.iter().filter(|line| !line.starts_with('{')).take(6).copied().collect::<Vec<_>>().join(" ");
        Error::new(kind, format!("kubectl {verb}: {}", crate::passwords::scrub(reason.trim())))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
