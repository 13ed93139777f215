use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::Value;

use super::{Document, OpenSchema};
use crate::schema::Minor;

/// The paths that schemas have in a folder: those of kubeconform, those of the CRDs catalog, and both without their
/// folders.
const LAYOUTS: [&str; 4] = [
    "{{ .NormalizedKubernetesVersion }}-standalone{{ .StrictSuffix }}/{{ .ResourceKind }}{{ .KindSuffix }}.json",
    "{{ .Group }}/{{ .ResourceKind }}_{{ .ResourceAPIVersion }}.json",
    "{{ .ResourceKind }}{{ .KindSuffix }}.json",
    "{{ .ResourceKind }}_{{ .ResourceAPIVersion }}.json",
];

/// A place where schemas are looked up.
#[derive(Debug)]
pub enum Location {
    /// The built-in schemas.
    BuiltIn,
    /// An OpenAPI document.
    Document(Document),
    /// Files with kind and version in their names, read when needed.
    Files(Files),
}

/// Schema files whose paths come from templates in kubeconform's syntax.
#[derive(Debug)]
pub struct Files {
    /// The templates. The first path that exists counts.
    templates: Vec<String>,
    /// The Kubernetes versions that the user asked for, without `v`: `1.34.2`.
    asked: Vec<String>,
    known: Mutex<HashMap<PathBuf, Option<OpenSchema>>>,
}

impl Location {
    /// The variables of kubeconform's templates.
    pub const WORDS: [&str; 6] =
        ["NormalizedKubernetesVersion", "StrictSuffix", "ResourceKind", "ResourceAPIVersion", "Group", "KindSuffix"];

    /// Returns the first unknown variable of a template.
    pub fn unknown_word(template: &str) -> Option<&str> {
        let braces = template.split("{{").skip(1).filter_map(|part| part.split_once("}}"));
        let mut words = braces.map(|(word, _)| word.trim().trim_start_matches('.'));
        words.find(|word| !Location::WORDS.contains(word))
    }

    /// The files below a folder, or those of a template with variables such as `{{ .ResourceKind }}`. `asked` has the
    /// versions as the user wrote them; those with a patch number are tried first.
    pub fn files(template: &str, asked: &[String]) -> Location {
        let is_file = template.ends_with(".json") || template.ends_with(".yaml");
        let folder = template.trim_end_matches('/');
        let templates = if is_file {
            vec![template.to_owned()]
        } else {
            LAYOUTS.iter().map(|layout| format!("{folder}/{layout}")).collect()
        };
        let asked = asked.iter().map(|version| version.trim_start_matches('v').to_owned()).collect();
        Location::Files(Files { templates, asked, known: Mutex::default() })
    }
}

impl Files {
    /// The schema of a kind; `None` if its file does not exist or is not JSON.
    pub fn schema(&self, api_version: &str, kind: &str, minor: Minor, strict: bool) -> Option<OpenSchema> {
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        self.templates.iter().find_map(|template| {
            self.versions(minor).find_map(|version| {
                let path = PathBuf::from(path(template, api_version, kind, &version, strict));
                known.entry(path).or_insert_with_key(|path| read(path)).clone()
            })
        })
    }

    /// Returns the names that a minor can have in file names: the patch versions that the user asked for, the first
    /// release, and `master` for the newest minor. That one also stands for newer versions that the user asked for.
    fn versions(&self, minor: Minor) -> impl Iterator<Item = String> {
        let is_of =
            move |version: &&String| version.strip_prefix(&minor.to_string()).is_some_and(|rest| rest.starts_with('.'));
        let asked = self.asked.iter().filter(is_of).map(|version| format!("v{version}"));
        let newest = (minor == Minor::newest()).then(|| "master".to_owned());
        let newer = self.asked.iter().filter(move |_| minor == Minor::newest()).filter_map(move |range| {
            let mut parts = range.rsplit("..").next()?.split('.').skip(1);
            let number = parts.next()?.parse().ok().filter(|number: &u32| *number > minor.number())?;
            Some(format!("v1.{number}.{}", parts.next().unwrap_or("0")))
        });
        newer.chain(asked).chain([format!("v{minor}.0")]).chain(newest)
    }
}

/// Fills the variables of a template.
fn path(template: &str, api_version: &str, kind: &str, version: &str, strict: bool) -> String {
    let (group, api) = api_version.split_once('/').unwrap_or(("", api_version));
    let suffix = match group.split('.').next() {
        Some("") | None => format!("-{api}"),
        Some(first) => format!("-{first}-{api}"),
    };
    let strict = if strict { "-strict" } else { "" };
    let values = [version, strict, &kind.to_lowercase(), api, group, &suffix.to_lowercase()].map(str::to_owned);
    let mut path = String::new();
    let mut rest = template;
    while let Some((before, behind)) = rest.split_once("{{") {
        let Some((name, behind)) = behind.split_once("}}") else { break };
        let name = name.trim().trim_start_matches('.');
        path.push_str(before);
        // Kinds come from the manifests: their names must not lead out of the folder.
        let value = Location::WORDS.iter().position(|known| *known == name).map_or("", |at| &values[at]);
        path.push_str(&value.replace(['/', '\\'], "_").replace("..", "__"));
        rest = behind;
    }
    path + rest
}

fn read(path: &Path) -> Option<OpenSchema> {
    // Reading a pipe or a device might never end.
    let bytes = path.is_file().then(|| std::fs::read(path).ok())??;
    let document: Value = serde_json::from_slice(&bytes).ok()?;
    Some(OpenSchema { document: Arc::new(document), pointer: String::new(), is_custom: false })
}
