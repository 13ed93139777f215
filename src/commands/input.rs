use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, IsTerminal, Read};
use std::mem::take;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use kube_verdict::source::{Decoded, Finding, Findings, Place, Source, counted, excerpt, visible};
use kube_verdict::verdict::Exceptions;

use super::{Failure, Output};
use crate::cli::Input;
use crate::key_help::read_values;
use crate::model::{Platform, Values, apply_shared_defaults, defaults};
use crate::pipeline;
use crate::plan::{Side, file_key};
use crate::reach::Reach;
use crate::values::{LARGEST_FILE, Sets, Tree, decode, decode_named, layer, nearest, set};

/// The values file of the current folder.
pub const USUAL_FILE: &str = "values.yaml";

const NO_FILE: &str = "there is no values.yaml in this folder";
const CREATE_FILE: &str =
    "create one with `cpgen init`, or name your file with `-f FILE` (`-f -` reads standard input)";

/// Returns the input of a command. If the command line names no values file, it is `values.yaml` of the current folder,
/// and the command says so. `None` if there is no such file.
pub fn find(input: &Input, output: &mut Output) -> Option<Input> {
    let mut found = input.clone();
    if input.files.is_empty() {
        Path::new(USUAL_FILE).exists().then(|| found.files.push(USUAL_FILE.into()))?;
        output.messages.push_str(&format!("using {USUAL_FILE}\n"));
    }
    for file in found.files.iter().filter(|file| sets_nothing(file)) {
        let name = if file == Path::new("-") { "standard input".to_owned() } else { file.display().to_string() };
        let effect = if found.files.len() == 1 && !has_flags(input) { ", so the defaults apply" } else { "" };
        output.messages.push_str(&format!("note: {} has no values{effect}\n", visible(&name)));
    }
    Some(found)
}

/// True for a file with nothing but comments, as a tool leaves it when it fails. A named pipe cannot be read twice.
fn sets_nothing(file: &Path) -> bool {
    if file != Path::new("-") && !file.is_file() {
        return false;
    }
    let is_blank =
        |line: &str| matches!(line.split('#').next().unwrap_or_default().trim(), "" | "---" | "..." | "null");
    bytes(file).is_ok_and(|bytes| Decoded::new(bytes).text.split(['\n', '\r']).all(is_blank))
}

/// Like [`find`], with the defaults if there is no values file. Warns if no flag sets a value either.
pub fn or_defaults(input: &Input, output: &mut Output) -> Input {
    find(input, output).unwrap_or_else(|| {
        if !has_flags(input) {
            output.messages.push_str(&format!("warning: {NO_FILE}, so the defaults apply; {CREATE_FILE}\n"));
        }
        input.clone()
    })
}

/// True if a flag sets a value.
pub fn has_flags(input: &Input) -> bool {
    [&input.set, &input.set_string, &input.set_json, &input.set_file].iter().any(|flags| !flags.is_empty())
        || [&input.name, &input.namespace, &input.kube_version].iter().any(|flag| flag.is_some())
}

/// Like [`find`], for commands that need the values of a running platform.
pub fn require(input: &Input, output: &mut Output) -> Result<Input, Failure> {
    find(input, output).ok_or_else(|| wrong_flag("--values", NO_FILE.to_owned(), CREATE_FILE.to_owned()))
}

/// Returns the values from the files and flags of a command line, layered over the built-in defaults.
pub fn tree(input: &Input, findings: &mut Findings) -> Result<Tree, Failure> {
    let mut sources = Vec::new();
    for path in &input.files {
        match decode(&path.display().to_string(), bytes(path)?) {
            Ok(source) => sources.push(source),
            Err(broken) => findings.extend(broken),
        }
    }
    Ok(layered(&sources, input, findings))
}

/// Like [`tree`], for files that were already read.
fn layered(sources: &[Arc<Source>], input: &Input, findings: &mut Findings) -> Tree {
    let named = input.file_name.as_ref().map_or_else(built_in_map, |name| one("file name", &["name"], name));
    let user = pipeline::layers(named, sources, findings);
    let sets = Sets {
        json: input.set_json.clone(),
        plain: input.set.clone(),
        string: input.set_string.clone(),
        file: input.set_file.clone(),
    };
    let built_in = defaults();
    let open = |name: &str| match name {
        "-" => standard_input().and_then(text).map_err(|error| format!("cannot read standard input: {error}")),
        _ => bounded(Path::new(name)).and_then(text).map_err(|error| format!("cannot read `{name}`: {error}")),
    };
    let user = layer(set(user, built_in, &sets, &open, findings), flags(input), findings);
    apply_shared_defaults(built_in.clone(), user, findings)
}

/// Returns the flags that set a single value, as the highest layer. Each has a source of its own.
fn flags(input: &Input) -> Tree {
    let mut whole = built_in_map();
    let short = [
        ("--name", &["name"][..], &input.name),
        ("--namespace", &["namespace"], &input.namespace),
        ("--kube-version", &["kubernetes", "version"], &input.kube_version),
    ];
    for (flag, path, text) in short {
        let Some(text) = text else { continue };
        whole = layer(whole, one(flag, path, text), &mut Findings::default());
    }
    whole
}

/// Returns a tree with `text` at `path`. `source` is the name of its source.
fn one(source: &str, path: &[&str], text: &str) -> Tree {
    let place = Place { source: Source::new(source, text), line: 1, column: 1, length: text.chars().count().max(1) };
    Tree::scalar(text, true, place).nested_at(path)
}

fn built_in_map() -> Tree {
    Tree::empty_map(Place::of_default())
}

/// Returns the bytes of a file, or of standard input for `-`.
pub fn bytes(path: &Path) -> Result<Vec<u8>, Failure> {
    if path == Path::new("-") {
        return standard_input().map_err(|error| Failure::io("read", Path::new("standard input"), error));
    }
    bounded(path).map_err(|error| Failure::io("read", path, error))
}

/// Returns the bytes of a file. Stops just above the limit, because the file may be a device without an end.
fn bounded(path: &Path) -> io::Result<Vec<u8>> {
    read_some(fs::File::open(path)?)
}

fn read_some(source: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(LARGEST_FILE as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Returns the text for `--set-file`. As in Helm, it keeps its line breaks.
fn text(bytes: Vec<u8>) -> io::Result<String> {
    if bytes.len() > LARGEST_FILE {
        return Err(io::Error::other(format!("larger than {} MiB", LARGEST_FILE >> 20)));
    }
    let Decoded { text, invalid, .. } = Decoded::new(bytes);
    invalid.map_or(Ok(text), |_| Err(io::Error::other("it is neither UTF-8 nor UTF-16; save it as UTF-8")))
}

/// Returns standard input. It is stored, because it can be read only once and a fleet needs it several times.
fn standard_input() -> io::Result<Vec<u8>> {
    static READ: Mutex<Option<Vec<u8>>> = Mutex::new(None);
    let mut read = READ.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(bytes) = &*read {
        return Ok(bytes.clone());
    }
    announce_wait();
    Ok(read.insert(read_some(io::stdin().lock())?).clone())
}

/// Tells the user that the command waits for input, if nothing is piped into it.
pub fn announce_wait() {
    if io::stdin().is_terminal() {
        eprintln!("reading standard input until Ctrl-D; name a file to read that instead");
    }
}

/// Like [`tree`], for one values file that was already read. `input.files` has its name.
pub fn tree_of(source: &Arc<Source>, input: &Input, findings: &mut Findings) -> Tree {
    layered(std::slice::from_ref(source), input, findings)
}

/// Returns the platform that values describe. Warnings go to `findings`, errors end the run.
pub fn platform(
    tree: &Tree,
    input: &Input,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<Platform, Failure> {
    platform_with_files(tree, input, exceptions, findings).map(|(platform, _)| platform)
}

/// The files that values name, by [`file_key`].
pub type Files = BTreeMap<String, Arc<Source>>;

/// Like [`platform`], and returns the files that the values name.
pub(super) fn platform_with_files(
    tree: &Tree,
    input: &Input,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<(Platform, Files), Failure> {
    let mut files = Files::new();
    let load = |values: &mut Values, findings: &mut Findings| {
        load_files(values, tree, input, findings).map(|loaded| files = loaded)
    };
    let (_, platform) = pipeline::platform(tree, None, load, exceptions, findings)?;
    Ok((platform, files))
}

/// Loads the files that the values name, queries and schemas, and returns them by [`file_key`].
pub fn load_files(values: &mut Values, tree: &Tree, input: &Input, findings: &mut Findings) -> Result<Files, Failure> {
    let mut files = BTreeMap::new();
    values.load_files(|path, name| {
        let source = load(tree, path, name, input, findings)?;
        files.extend(source.clone().map(|source| (file_key(path), source)));
        Ok::<_, Failure>(source)
    })?;
    Ok(files)
}

/// Returns one side of a plan: the values of a command line, with the files that they name.
pub fn side(input: &Input, findings: &mut Findings) -> Result<Side, Failure> {
    side_of(tree(input, findings)?, input, findings)
}

/// Like [`side`], for values that have been read.
pub(super) fn side_of(tree: Tree, input: &Input, findings: &mut Findings) -> Result<Side, Failure> {
    let mut values = read_values(&tree, findings)?;
    let files = load_files(&mut values, &tree, input, findings)?;
    if findings.has_errors() { Err(take(findings).into()) } else { Ok(Side { tree, files: Arc::new(files) }) }
}

/// Warns if both sides of a comparison have read a schema or query from the same file. An edit of that file is on both sides,
/// so it looks like no change.
pub(super) fn warn_of_shared_files(old: &Side, new: &Side, output: &mut Output) {
    let real_path = |file: &Arc<Source>| fs::canonicalize(&file.name).ok();
    let old_paths: BTreeSet<_> = old.files.values().filter_map(real_path).collect();
    let is_shared = |file: &&Arc<Source>| real_path(file).is_some_and(|path| old_paths.contains(&path));
    let shared: BTreeSet<_> = new.files.values().filter(is_shared).map(|file| &file.name).collect();
    let Some(first) = shared.first() else { return };
    let others =
        if shared.len() > 1 { format!(" and {}", counted(shared.len() - 1, "other file")) } else { String::new() };
    output.messages.push_str(&format!(
        "warning: OLD and NEW both read {}{others}, so an edit there does not show; take OLD from a checkout of its own\n",
        visible(first)
    ));
}

/// Reads the file that the values name at `path`, relative to the values file. A values file may name only files in its
/// own folder and in the folders of `--allow-files`. A flag may name any file, like all paths on the command line.
fn load(
    tree: &Tree,
    path: &[&str],
    name: &str,
    input: &Input,
    findings: &mut Findings,
) -> Result<Option<Arc<Source>>, Failure> {
    let place = tree.get(path).map_or_else(Place::of_default, |node| node.place.clone());
    let values = input.files.iter().find(|file| file.display().to_string() == place.source.name);
    let is_flag = values.is_none() && place.source.name.starts_with("--");
    let folder = values.filter(|file| *file != Path::new("-")).and_then(|file| file.parent()).unwrap_or(Path::new(""));
    let file = folder.join(name);
    let found = if is_flag {
        Ok(Some(file.clone()))
    } else {
        Reach::new(folder, &input.allow_files).and_then(|reach| reach.find(&file))
    };
    let read = match found {
        Ok(Some(real)) => bounded(&real),
        Ok(None) => {
            let key = path.join(".");
            let sentence =
                format!("`{key}` names `{}`, which is not a regular file in the folder of the values", excerpt(name));
            let fix = "move the file beside the values file, or allow its folder with `--allow-files DIR`";
            findings.push(Finding::error("file-outside", key, sentence, fix).at(&place));
            return Ok(None);
        }
        Err(error) => Err(error),
    };
    match read {
        Ok(bytes) => {
            Ok(decode_named(&file.display().to_string(), bytes).map_err(|broken| findings.extend(broken)).ok())
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            let key = path.join(".");
            let sentence = format!("`{key}` names `{}`, which does not exist", excerpt(name));
            let fix = match similar(folder, name) {
                Some(near) => format!("write `{near}`"),
                None => "create it, or write its path from the folder of the values file".to_owned(),
            };
            findings.push(Finding::error("missing-file", key, sentence, fix).at(&place));
            Ok(None)
        }
        Err(error) => {
            let context = format!("cannot read {}, which {place} names", file.display());
            Err(Failure::Io(anyhow::Error::new(error).context(context)))
        }
    }
}

/// Returns the path of a file with a similar name. Only the folder of the values file and those below are searched.
fn similar(folder: &Path, name: &str) -> Option<String> {
    let (below, file) = name.rsplit_once('/').unwrap_or(("", name));
    let folder = Path::new(".").join(folder);
    let reach = fs::canonicalize(&folder).ok()?;
    let real = fs::canonicalize(folder.join(below)).ok().filter(|real| real.starts_with(reach))?;
    let entries = fs::read_dir(real).ok()?.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let mut names: Vec<String> = entries.take(1000).collect();
    names.sort();
    let near = nearest(file, names.iter().map(String::as_str))?;
    Some(if below.is_empty() { near.to_owned() } else { format!("{below}/{near}") })
}

/// Returns an error about a flag, which has no place in a file.
pub fn wrong_flag(flag: &str, sentence: String, fix: String) -> Failure {
    let mut findings = Findings::default();
    findings.push(Finding::error("usage", flag, sentence, fix));
    Failure::Findings(findings)
}
