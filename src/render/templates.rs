use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use include_dir::{Dir, File, include_dir};
use kube_verdict::source::{Decoded, with_line_feeds};

use crate::model::component::COMPONENTS;
use crate::reach::Reach;

static FOLDER: Dir = include_dir!("$CARGO_MANIFEST_DIR/templates");

/// The templates of components that only include a part. Users can replace each of them like a file.
static SHARED: LazyLock<Vec<(String, String)>> = LazyLock::new(|| {
    // `FOLDER.contains` would walk through all folders for each name.
    let parts = FOLDER.get_dir("part").into_iter().flat_map(Dir::files);
    let parts: BTreeSet<&str> = parts.filter_map(|file| file.path().to_str()).collect();
    let mut all = Vec::new();
    for component in COMPONENTS {
        for name in component.shared_templates.split_whitespace() {
            let own = format!("part/{name}.yaml");
            let general = || format!("part/{}.yaml", name.split_once('-').map_or(name, |(kind, _)| kind));
            let part = if parts.contains(own.as_str()) { own } else { general() };
            all.push((format!("{}/{name}.yaml", component.name), format!("{{% include \"{part}\" %}}\n")));
        }
    }
    all
});

/// The built-in text files, by their path below `templates/`.
static BUILT_IN: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    let mut files: BTreeMap<&str, &str> = SHARED.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();
    let mut open = Vec::from_iter(FOLDER.dirs());
    while let Some(folder) = open.pop() {
        files.extend(folder.files().filter_map(|file| Some((file.path().to_str()?, file.contents_utf8()?))));
        open.extend(folder.dirs());
    }
    files
});

/// The templates and static files for a render: cpgen's own and the user's, which take precedence.
#[derive(Clone, Debug, Default)]
pub struct Templates {
    user: BTreeMap<String, String>,
    /// True if a render leaves out the objects that belong to the whole cluster.
    pub(crate) is_within_namespace: bool,
}

/// The error if a template folder cannot be read.
#[derive(Debug)]
pub struct TemplateError {
    /// The file or folder.
    pub path: PathBuf,
    /// The reason.
    pub cause: io::Error,
}

impl Templates {
    /// Returns cpgen's own files, with the user's files below `folder` added or in their place. Names that begin with a
    /// dot are skipped. Symbolic links may lead to files in `folder` and in the `allowed` folders.
    pub fn with(folder: &Path, allowed: &[PathBuf]) -> Result<Templates, TemplateError> {
        let mut user = BTreeMap::new();
        let reach = Reach::new(folder, allowed).map_err(|cause| TemplateError { path: folder.to_path_buf(), cause })?;
        read(folder, "", &reach, &mut user)?;
        Ok(Templates { user, is_within_namespace: false })
    }

    /// Returns the templates with these files of the user, for a run that has no cluster-wide right.
    pub(crate) fn within_namespace(user: BTreeMap<String, String>) -> Templates {
        Templates { user, is_within_namespace: true }
    }

    /// Returns the user's files, by their path.
    pub(crate) fn of_user(&self) -> &BTreeMap<String, String> {
        &self.user
    }

    /// True if the user has no files of their own.
    pub fn is_built_in(&self) -> bool {
        self.user.is_empty()
    }

    /// Returns the text of a template or static file, by its path below `templates/`.
    pub fn text(&self, path: &str) -> Option<&str> {
        match self.user.get(path) {
            Some(text) => Some(text),
            None => BUILT_IN.get(path).copied(),
        }
    }

    /// True if a built-in script has exactly this text.
    pub(crate) fn is_built_in_text(text: &str) -> bool {
        static SCRIPTS: LazyLock<Vec<&str>> = LazyLock::new(|| {
            BUILT_IN.iter().filter(|(path, _)| path.ends_with(".sh")).map(|(_, text)| *text).collect()
        });
        SCRIPTS.contains(&text)
    }

    /// Returns the content of a built-in file that is not text.
    pub fn binary(path: &str) -> Option<&'static [u8]> {
        FOLDER.get_file(path).filter(|file| file.contents_utf8().is_none()).map(File::contents)
    }

    /// Returns the path of the template that a template includes if it consists of nothing else, as most built-in ones do.
    pub fn only_include(&self, path: &str) -> Option<&str> {
        let included = self.text(path)?.trim_end().strip_prefix("{% include \"")?.strip_suffix("\" %}")?;
        // If there is no such template, Tera reports the include.
        self.text(included).map(|_| included)
    }

    /// Returns the paths of all built-in text files, sorted.
    pub fn built_in() -> Vec<&'static str> {
        BUILT_IN.keys().copied().collect()
    }

    /// Returns the user's templates that add objects to `component`: path and file name.
    pub fn added_to(&self, component: &str) -> Vec<(String, String)> {
        let own = self.yaml().filter_map(|path| {
            let name = path.strip_prefix(component)?.strip_prefix('/')?;
            Some((path.to_string(), name.to_string()))
        });
        own.collect()
    }

    /// Returns the user's templates that belong to no component. They are rendered once.
    pub fn added(&self) -> Vec<String> {
        let folder = |path: &str| path.split('/').next().unwrap_or_default().to_string();
        let is_component = |path: &&str| COMPONENTS.iter().any(|component| component.name == folder(path));
        self.yaml().filter(|path| !is_component(path)).map(str::to_string).collect()
    }

    /// Returns the user's YAML templates that replace no built-in file and are not parts of others.
    fn yaml(&self) -> impl Iterator<Item = &str> {
        self.user
            .keys()
            .map(String::as_str)
            .filter(|path| path.ends_with(".yaml") && !path.starts_with("part/") && !BUILT_IN.contains_key(path))
    }
}

fn read(folder: &Path, prefix: &str, reach: &Reach, user: &mut BTreeMap<String, String>) -> Result<(), TemplateError> {
    let failed = |path: &Path, cause| TemplateError { path: path.to_path_buf(), cause };
    for entry in fs::read_dir(folder).map_err(|cause| failed(folder, cause))? {
        let path = entry.map_err(|cause| failed(folder, cause))?.path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()) else { continue };
        if name.starts_with('.') {
            continue;
        }
        if path.is_dir() {
            read(&path, &format!("{prefix}{name}/"), reach, user)?;
        } else {
            let text = match reach.find(&path) {
                Ok(Some(real)) => fs::read(real).and_then(text),
                Ok(None) => {
                    Err(io::Error::other("not a regular file in this folder; `--allow-files DIR` opens others"))
                }
                Err(error) => Err(error),
            };
            let text = text.map_err(|cause| failed(&path, cause))?;
            user.insert(format!("{prefix}{name}"), text);
        }
    }
    Ok(())
}

/// Bash cannot run a script with a byte order mark or with the line breaks of Windows.
fn text(bytes: Vec<u8>) -> io::Result<String> {
    let Decoded { text, invalid, .. } = Decoded::new(bytes);
    invalid.map_or(Ok(with_line_feeds(text)), |_| Err(io::Error::other("it is not valid UTF-8")))
}
