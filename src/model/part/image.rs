use kube_verdict::source::excerpt;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::values::FormatError;

/// The image of a component. Empty fields follow from `platform.version` and `platform.edition`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Image {
    /// Repository without tag: `registry.example.com/kafka`. It replaces `images.registry` too. Empty: Confluent's
    /// repository.
    pub repository: Repository,
    /// Tag. Empty: the component's version.
    pub tag: Tag,
    /// Digest (`sha256:...`). It overrides the tag.
    pub digest: Digest,
}

/// The default of cp-helm-charts. Its brokers are those of the community edition, although it has Confluent's metrics reporter.
pub(crate) const RETIRED: &str = "cp-enterprise-kafka";

impl Image {
    /// True if its tag follows the version, although later versions lack it.
    pub(crate) fn is_retired(&self) -> bool {
        self.repository.0.rsplit('/').next() == Some(RETIRED) && self.tag.0.is_empty() && self.digest.0.is_empty()
    }

    /// Returns the image reference: `registry/confluentinc/cp-kafka:7.9.2`. `repository` and `tag` are used if the
    /// values leave them empty; `registry` may be empty.
    pub fn reference(&self, registry: &Registry, repository: &str, tag: &str) -> String {
        let repository = match (self.repository.0.as_str(), registry.0.trim_end_matches('/')) {
            ("", "") => repository.to_string(),
            ("", registry) => format!("{registry}/{repository}"),
            (own, _) => own.to_string(),
        };
        let tag = if self.tag.0.is_empty() { tag } else { &self.tag.0 };
        match self.digest.0.as_str() {
            "" => format!("{repository}:{tag}"),
            digest => format!("{repository}@{digest}"),
        }
    }
}

/// A registry, with or without a path: `mirror.example.com:5000/proxy`. May be empty.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Registry(pub String);

/// Checks a [`Registry`] as container runtimes do (the grammar of `distribution/reference`).
pub fn registry(text: &str) -> Result<(), FormatError> {
    let whole = text.trim_end_matches('/');
    let (host, path) = whole.split_once('/').unwrap_or((whole, ""));
    if text.is_empty() || is_host_with_port(host) && (path.is_empty() || is_path(path)) {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not a registry of images", excerpt(text)),
        fix: "write it without a scheme, the path in lower case: `mirror.example.com:5000/proxy`".into(),
    })
}

/// The repository of an image, with or without its registry: `registry.example.com/kafka`. May be empty.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Repository(pub String);

/// Checks a [`Repository`].
pub fn repository(text: &str) -> Result<(), FormatError> {
    let below_host = text.split_once('/').is_some_and(|(host, path)| is_host_with_port(host) && is_path(path));
    if text.is_empty() || is_path(text) || below_host {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not the repository of an image", excerpt(text)),
        fix: "write it in lower case, without scheme, tag and digest: `registry.example.com/kafka`".into(),
    })
}

fn is_path(text: &str) -> bool {
    text.len() <= 200 && text.split('/').all(is_path_component)
}

fn is_host_with_port(text: &str) -> bool {
    let (host, port) = text.rsplit_once(':').unwrap_or((text, "1"));
    let is_label = |label: &str| {
        let is_plain = label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        !label.is_empty() && is_plain && !label.starts_with('-') && !label.ends_with('-')
    };
    let is_address = host.starts_with('[') && super::format::is_host(host);
    (is_address || host.split('.').all(is_label)) && super::format::port(port).is_ok()
}

/// True for lower-case letters and digits with `.`, `_`, `__` or dashes between them.
fn is_path_component(text: &str) -> bool {
    let is_letter = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_separator = |text: &str| matches!(text, "." | "_" | "__") || text.chars().all(|c| c == '-');
    text.starts_with(is_letter) && text.ends_with(is_letter) && text.split(is_letter).all(is_separator)
}

/// The tag of an image. May be empty.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Tag(#[schemars(regex(pattern = r"^([A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?$"))] pub String);

/// Checks a [`Tag`].
pub fn tag(text: &str) -> Result<(), FormatError> {
    let is_plain = text.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c));
    if text.len() <= 128 && is_plain && !text.starts_with(['.', '-']) {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not the tag of an image", excerpt(text)),
        fix: "use at most 128 of a-z, A-Z, 0-9, `_`, `.` and `-`, as in 8.3.2; a digest goes into `digest`".into(),
    })
}

/// The digest of an image. May be empty.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Digest(
    #[schemars(regex(pattern = r"^(sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128})?$"))] pub String,
);

/// Checks a [`Digest`].
pub fn digest(text: &str) -> Result<(), FormatError> {
    let length = match text.split_once(':') {
        Some(("sha256", _)) => 64,
        Some(("sha384", _)) => 96,
        Some(("sha512", _)) => 128,
        _ => 0,
    };
    let is_hex = |text: &str| text.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'));
    if text.is_empty() || text.split_once(':').is_some_and(|(_, hash)| hash.len() == length && is_hex(hash)) {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not the digest of an image", excerpt(text)),
        fix: "write `sha256:` and 64 of 0-9 and a-f, as `docker inspect` shows it".into(),
    })
}

/// An image with its tag or digest: `registry.example.com/cpgen:0.6.0-runner`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct ImageReference(pub String);

/// Returns the repository, the tag and the digest of an image. A part that it lacks is empty.
pub(crate) fn split(image: &str) -> (&str, &str, &str) {
    let (named, digest) = image.split_once('@').unwrap_or((image, ""));
    let (repository, tag) = named.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unwrap_or((named, ""));
    (repository, tag, digest)
}

/// Checks an [`ImageReference`].
pub(crate) fn image_reference(text: &str) -> Result<(), FormatError> {
    let (name, version, hash) = split(text);
    let has_version = !version.is_empty() || !hash.is_empty();
    let is_pinned = !name.is_empty() && has_version && !text.ends_with([':', '@']);
    if is_pinned && repository(name).and(tag(version)).and(digest(hash)).is_ok() {
        return Ok(());
    }
    Err(FormatError {
        sentence: format!("`{}` is not an image with a tag or a digest", excerpt(text)),
        fix: "write it without a scheme: `registry.example.com/cpgen:0.6.0-runner`".into(),
    })
}
