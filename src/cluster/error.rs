//! Why a call has failed.

use std::fmt;

use super::ObjectRef;
use super::notices::is_warning_or_log;

/// A failed call.
#[derive(Clone, Debug, PartialEq)]
pub struct Error {
    /// What callers decide by.
    pub kind: ErrorKind,
    /// What the user reads.
    pub message: String,
}

/// The failures that callers tell apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// kubectl is not installed, or its proxy cannot serve.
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

/// What kubectl says if a credential plugin has failed.
pub(super) const FAILED_LOGIN: &str = "getting credentials";

/// How the API server reports the denial by a webhook, and by a policy.
pub(crate) const DENIALS: [&str; 2] = ["\" denied the request", "' denied request"];

/// Kinds of errors, each with the words that show it. The first match counts.
type Signs = &'static [(ErrorKind, &'static [&'static str])];

/// Refusals whose `Status` says what they are only in its message. Webhooks and policies choose their own code, and the others
/// have that of an internal error.
const FINAL: Signs = &[
    (ErrorKind::Forbidden, &DENIALS),
    (ErrorKind::Invalid, &["more than one PodDisruptionBudget", "failed to create typed", "request is too large"]),
];

/// The words by which kubectl reports the other refusals.
const REFUSALS: Signs = &[
    (ErrorKind::UnknownKind, &["doesn't have a resource type", "no matches for kind"]),
    (ErrorKind::Forbidden, &["(Forbidden)", "upgrade connection: Forbidden"]),
    (ErrorKind::Conflict, &["(Conflict)", "(AlreadyExists)"]),
    (ErrorKind::NotFound, &["(NotFound)"]),
    (ErrorKind::Invalid, &["(Invalid)", "(BadRequest)", "(RequestEntityTooLarge)", " is invalid", "unknown flag"]),
];

/// The words for a request that the API server has not worked on, from kubectl and from the proxy.
const UNSERVED: [&str; 15] = [
    "Unable to connect to the server",
    "The connection to the server",
    "error: error sending request",
    "an error on the server",
    "(TooManyRequests)",
    "(ServiceUnavailable)",
    "(InternalError)",
    "(Timeout)",
    "etcdserver: ",
    "cannot reach the API server",
    "the API server has not answered",
    "the API server answers 429",
    "the API server answers 502",
    "the API server answers 503",
    "the API server answers 504",
];

fn kind_by(signs: Signs, text: &str) -> Option<ErrorKind> {
    signs.iter().find(|(_, words)| words.iter().any(|word| text.contains(word))).map(|(kind, _)| *kind)
}

/// Removes the script from the quoted URL of an `exec`.
fn without_script(reason: &str) -> String {
    match reason.split_once("/exec?").and_then(|(start, rest)| Some((start, rest.split_once('"')?.1))) {
        Some((start, end)) => format!("{start}/exec\"{end}"),
        None => reason.to_owned(),
    }
}

/// Returns the kind of a refusal whose code does not tell it.
pub(super) fn final_kind(message: &str) -> Option<ErrorKind> {
    kind_by(FINAL, message)
}

impl Error {
    /// Returns an error with this message.
    pub fn new(kind: ErrorKind, message: impl Into<String>) -> Error {
        Error { kind, message: message.into() }
    }

    pub(super) fn unknown_kind(kind: &str) -> Error {
        Error::new(ErrorKind::UnknownKind, format!("the cluster has no kind {kind}"))
    }

    pub(super) fn other_uid(name: &ObjectRef) -> Error {
        Error::new(ErrorKind::Conflict, format!("{name} has another UID now"))
    }

    /// Reads what a failed kubectl has printed on standard error.
    pub(super) fn of_kubectl(verb: &str, stderr: &str) -> Error {
        // kubectl logs each try to connect. After a refused apply, it repeats the whole patch, and the reason comes last.
        let lines = Vec::from_iter(stderr.lines().filter(|line| !is_warning_or_log(line) && !line.starts_with('{')));
        let text = lines.join(" ");
        // One call makes many requests. If one of them has failed, the refusal of another is not the whole answer.
        let is_incomplete = UNSERVED.iter().any(|word| text.contains(word));
        let refusal = if is_incomplete { None } else { kind_by(REFUSALS, &text) };
        let kind = final_kind(&text).or(refusal).unwrap_or(ErrorKind::Unavailable);
        let reason = without_script(&lines[..lines.len().min(6)].join(" "));
        Error::new(kind, format!("kubectl {verb}: {}", crate::passwords::scrub(reason.trim())))
    }

    /// True if a request has certainly failed at the API server, or on the way there. [`ErrorKind::Unavailable`] also covers a
    /// kubelet that does not answer, a script that fails in a pod, and a wrapper that refuses a call.
    pub(super) fn is_unserved(&self) -> bool {
        UNSERVED.iter().any(|word| self.message.contains(word))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
