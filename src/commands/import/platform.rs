//! The importers that write a new platform.

use std::path::{Path, PathBuf};

use kube_verdict::source::{Finding, Findings, Severity, Source, excerpt, with_line_feeds};
use kube_verdict::text::dns_label;

use super::{mistakes, warnings, write_files};
use crate::cli::{self, NewPlatform};
use crate::commands::{Failure, Output, exceptions, files, input};
use crate::import::platform::input::Input;
use crate::import::platform::{Conversion, Options};
use crate::import::{Imported, bitnami};
use crate::model::Values;
use crate::model::component::provisioning::Loaded;
use crate::model::part::format::platform_name;
use crate::model::part::version::platform_version;
use crate::pipeline;
use crate::plan::Side;
use crate::plan::bitnami::Release;
use crate::render::Templates;
use crate::secrets::Folder;

/// Converts the input with one importer, and prints values and report.
pub fn run(
    args: &NewPlatform,
    cluster: Option<&String>,
    output: &mut Output,
    convert: impl FnOnce(&Input, &Options) -> Result<Conversion, Findings>,
) -> Result<(), Failure> {
    let options = options(args, cluster)?;
    let (input, has_left_out) = read(&args.files)?;
    let mut conversion = convert(&input, &options)?;
    if has_left_out {
        conversion
            .note("files of Helm charts or of kustomize in the folders are not read: name them, or pipe their output");
    }
    let files = std::mem::take(&mut conversion.files);
    let (Imported { text, mut report }, findings) = conversion.settle(|text| {
        check(text, |values| {
            for schema in values.schemas.values_mut() {
                let file = schema.file.as_ref().and_then(|name| files.get_key_value(name));
                schema.loaded = file.map(|(name, text)| Loaded(Source::new(name.as_str(), text.as_str())));
            }
        })
    })?;
    let (errors, others): (Vec<_>, Vec<_>) = findings.into_iter().partition(|one| one.severity == Severity::Error);
    report.notes.extend(warnings(others));
    output.messages.push_str(&report.write(args.report));
    if args.strict && report.is_doubtful() {
        output.verdict = 1;
        return Ok(());
    }
    write_files(&files)?;
    if !errors.is_empty() {
        output.messages.push_str(&mistakes(&errors));
        output.verdict = 1;
    }
    output.text = text.into_bytes();
    Ok(())
}

/// Converts a release of Bitnami's chart so that it can be taken over, and writes the Secret with its passwords.
pub fn in_place(args: &cli::Bitnami, output: &mut Output) -> Result<(), Failure> {
    let mut found = None;
    run(&args.platform, args.release.as_ref(), output, |input, options| {
        let (conversion, kept) = bitnami::in_place(input, options)?;
        found = Some((conversion.name.clone(), kept));
        Ok(conversion)
    })?;
    let Some((platform, kept)) = found.filter(|(_, kept)| !kept.passwords.keys.is_empty() && !output.text.is_empty())
    else {
        return Ok(());
    };
    let folder = Folder::open(&args.secrets_dir, &platform, Some(&kept.namespace)).map_err(Failure::Io)?;
    // It fails if the file is another one's.
    folder.read(&kept.secret).and_then(|_| folder.write(&kept.secret, &kept.passwords)).map_err(Failure::Io)?;
    let file = kube_verdict::source::visible(folder.path(&format!("{}.yaml", kept.secret)));
    output.messages.push_str(&format!("the passwords of the release are in {file}: apply it before the plan\n"));
    Ok(())
}

/// Reads the objects that `cpgen plan takeover` starts from.
pub fn objects(file: &Path) -> Result<Input, Failure> {
    Ok(read(&[file.to_owned()])?.0)
}

/// Returns the release of Bitnami's chart among them.
pub fn release(input: &Input, name: Option<&String>) -> Result<Release, Failure> {
    let (conversion, kept) = bitnami::in_place(input, &Options { cluster: name.cloned(), ..Options::default() })?;
    let (Imported { text, .. }, _) = conversion.settle(|text| check(text, |_| ()))?;
    let tree = input::tree_of(
        &Source::new("the values of the release", text),
        &cli::Input::default(),
        &mut Findings::default(),
    );
    let values = Side { tree, files: Default::default() };
    Ok(Release {
        name: kept.release,
        objects: kept.objects,
        values,
        exposed: kept.exposed,
        properties: kept.properties,
    })
}

fn options(args: &NewPlatform, cluster: Option<&String>) -> Result<Options, Failure> {
    let checked = [
        ("--name", args.name.as_deref().map(platform_name)),
        ("--upgrade-to", args.upgrade_to.as_deref().map(platform_version)),
    ];
    if let Some((flag, wrong)) = checked.into_iter().find_map(|(flag, result)| Some((flag, result?.err()?))) {
        return Err(input::wrong_flag(flag, wrong.sentence, wrong.fix));
    }
    if let Some(namespace) = args.namespace.as_ref().filter(|namespace| !dns_label(namespace).is_empty()) {
        let sentence = format!("`{}` cannot name a namespace", excerpt(namespace));
        return Err(input::wrong_flag("--namespace", sentence, "use a-z, 0-9 and -".into()));
    }
    let NewPlatform { name, namespace, upgrade_to, .. } = args.clone();
    Ok(Options { name, namespace, upgrade_to, cluster: cluster.cloned(), is_in_place: false })
}

/// Returns the documents, and true if folders have files that other programs read.
fn read(paths: &[PathBuf]) -> Result<(Input, bool), Failure> {
    let standard_input = ["-".into()];
    let (files, left_out) = files::search(if paths.is_empty() { &standard_input } else { paths }, &[], "stdin")?;
    let (mut input, mut findings) = (Input::default(), Findings::default());
    for file in files {
        let source = file.read().map_err(|error| Failure::io("read", &file.path, error))?;
        let text = with_line_feeds(source.text.trim_start_matches('\u{feff}').to_owned());
        let source = Source::new(source.name.clone(), text);
        input.add(&source, file.is_named, &mut findings);
    }
    if findings.has_errors() { Err(findings.into()) } else { Ok((input, !left_out.notes().is_empty())) }
}

/// Returns what `cpgen render` finds in the values. `load` adds the files that they name.
pub(super) fn check(text: &str, load: impl FnOnce(&mut Values)) -> Result<Vec<Finding>, Failure> {
    let mut findings = Findings::default();
    let tree = input::tree_of(&Source::new("imported values", text), &cli::Input::default(), &mut findings);
    let load = |values: &mut Values, _: &mut Findings| -> Result<(), Findings> {
        load(values);
        Ok(())
    };
    let built = pipeline::build(&tree, load, &Templates::default(), &exceptions::read(&[])?, &mut findings);
    Ok(built.err().unwrap_or(findings).sorted())
}
