//! Plugins of Connect, and functions of ksqlDB.

use kube_verdict::source::excerpt;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::image;
use super::secret::SecretKey;
use crate::values::FormatError;

/// Jars that each pod installs before it starts. Set exactly one of `url`, `maven` and `image`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Plugin {
    /// The address of a jar, or of a zip or tar archive with jars. It needs `checksum`.
    pub url: Option<Url>,
    /// The same in a Maven repository: `GROUP:ARTIFACT:VERSION[:TYPE[:CLASSIFIER]]`. It needs `checksum`. Its dependencies are
    /// not installed.
    pub maven: Option<Coordinates>,
    /// The repository for `maven`. Unset: Maven Central.
    pub repository: Option<Url>,
    /// The checksum of the download: `sha256:...` or `sha512:...`.
    pub checksum: Option<Checksum>,
    /// The credentials for the download in a Secret, as `name:password`.
    pub login: Option<SecretKey>,
    /// An OCI image with the jars: `registry.example.com/plugin:1.0`. Before Kubernetes 1.35 it needs `path` and the
    /// command `cp`.
    pub image: Option<Reference>,
    /// The folder with the jars in `image`. Unset: the whole image.
    pub path: Option<Folder>,
    /// Another plugin of Connect that needs these jars on its class path, as a JDBC connector needs its driver.
    pub add_to: Option<String>,
}

const CENTRAL: &str = "https://repo.maven.apache.org/maven2";

impl Plugin {
    /// Returns the address to download. `None` for an image.
    pub fn address(&self) -> Option<String> {
        let Some(maven) = &self.maven else { return self.url.as_ref().map(|url| url.0.clone()) };
        let parts: Vec<&str> = maven.0.split(':').collect();
        let [group, artifact, version, ref rest @ ..] = parts[..] else { return None };
        let classifier = rest.get(1).map(|classifier| format!("-{classifier}")).unwrap_or_default();
        let repository = self.repository.as_ref().map_or(CENTRAL, |url| url.0.trim_end_matches('/'));
        let (group, kind) = (group.replace('.', "/"), rest.first().unwrap_or(&"jar"));
        Some(format!("{repository}/{group}/{artifact}/{version}/{artifact}-{version}{classifier}.{kind}"))
    }
}

fn format(is_right: bool, sentence: String, fix: &str) -> Result<(), FormatError> {
    if is_right { Ok(()) } else { Err(FormatError { sentence, fix: fix.to_owned() }) }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && !text.starts_with('.') && text.chars().all(|c| c.is_ascii_alphanumeric() || "._-+".contains(c))
}

/// An address with `https://` or `http://`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Url(pub String);

/// Checks a [`Url`]. It has no `$`, which Kubernetes would replace in an argument.
pub fn url(text: &str) -> Result<(), FormatError> {
    let rest = text.strip_prefix("https://").or(text.strip_prefix("http://")).unwrap_or_default();
    let is_plain = rest.chars().all(|c| c.is_ascii_alphanumeric() || "-._~:/?[]@!&'()*+,;=%".contains(c));
    let fix = "begin it with `https://`, and write blanks and other signs as `%20`";
    format(is_plain && rest.starts_with(|c| c != '/'), "this is no URL".to_owned(), fix)
}

/// The coordinates of a file in a Maven repository: `GROUP:ARTIFACT:VERSION[:TYPE[:CLASSIFIER]]`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Coordinates(pub String);

/// Checks [`Coordinates`].
pub fn coordinates(text: &str) -> Result<(), FormatError> {
    let is_right = (3..=5).contains(&text.split(':').count()) && text.split(':').all(is_word);
    let fix = "write `GROUP:ARTIFACT:VERSION`, and for an archive its type and classifier: `:tar.gz:plugin`";
    format(is_right, format!("`{}` are no coordinates of Maven", excerpt(text)), fix)
}

/// A checksum with its algorithm: `sha256:...`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Checksum(pub String);

/// Checks a [`Checksum`].
pub fn checksum(text: &str) -> Result<(), FormatError> {
    let fix = "write `sha256:` and what `sha256sum FILE` prints, or the same with `sha512`";
    format(!text.is_empty() && image::digest(text).is_ok(), format!("`{}` is not a checksum", excerpt(text)), fix)
}

/// An image with its tag or digest.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Reference(pub String);

/// Checks a [`Reference`].
pub fn reference(text: &str) -> Result<(), FormatError> {
    let (repository, tag, digest) = image::split(text);
    let is_whole =
        !repository.is_empty() && tag.len() + digest.len() > 0 && !text.contains(":@") && !text.ends_with('@');
    let is_right = is_whole && image::repository(repository).and(image::tag(tag)).and(image::digest(digest)).is_ok();
    let fix = "write it as in `registry.example.com/plugin:1.0`, or with `@sha256:...`";
    format(is_right, format!("`{}` is not an image with a tag or digest", excerpt(text)), fix)
}

/// The absolute path of a folder.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Folder(pub String);

/// Checks a [`Folder`].
pub fn folder(text: &str) -> Result<(), FormatError> {
    let is_right = text.trim_end_matches('/').strip_prefix('/').is_some_and(|rest| rest.split('/').all(is_word));
    format(is_right, format!("`{}` is not the path of a folder", excerpt(text)), "write it as in `/plugins`")
}
