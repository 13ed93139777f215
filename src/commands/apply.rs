//! `cpgen apply`.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use clap::Parser;
use kube_verdict::source::{Findings, shell_word};
use kube_verdict::verdict::Exceptions;
use kube_verdict::yaml;

use super::render::{judged, templates};
use super::running::{connect, exit_code};
use super::{Failure, Output, exceptions, files, input, stored};
use crate::apply::{self, Context, Goal, Host, LoadedPlan, Options, runner};
use crate::change::risks::check_accepted;
use crate::cli::{Apply, Cli, Command};
use crate::cluster::{Aim, Kubectl, Target};
use crate::emit::directory::listing;
use crate::manifest::{Object, is_runner, rank};
use crate::passwords::{self, Secret};
use crate::plan::{Request, folder};
use crate::render::Templates;

/// A command line of `cpgen apply` whose files have been read. It is public only for the tests, which run it many times against a
/// cluster in memory.
pub struct Prepared {
    work: Work,
    target: Target,
    options: Options,
    templates: Templates,
    exceptions: Exceptions,
}

enum Work {
    Goal(Box<Goal>),
    /// That of the GitOps runner of this platform, which finds its goal in the cluster.
    Runner {
        platform: String,
        id: String,
    },
}

/// Runs `cpgen apply`. The exit code is 1 if it has stopped before the end.
pub fn run(args: &Apply, output: &mut Output) -> Result<(), Failure> {
    let prepared = Prepared::new(args, output)?;
    let (kubectl, host) = connect(prepared.target.clone(), &prepared.options, output)?;
    output.verdict = prepared.run(&kubectl, &host)?;
    Ok(())
}

impl Prepared {
    /// Reads a command line that begins with `cpgen apply`. Warnings are dropped.
    pub fn parse(words: &[&str]) -> Result<Prepared, Failure> {
        let Command::Apply(args) =
            Cli::try_parse_from(words).map_err(|error| Failure::Usage(error.to_string()))?.command
        else {
            return Err(Failure::Usage("this is not `cpgen apply`".to_owned()));
        };
        Prepared::new(&args, &mut Output { text: Vec::new(), messages: String::new(), colour: false, verdict: 0 })
    }

    fn new(args: &Apply, output: &mut Output) -> Result<Prepared, Failure> {
        output.warn(check_accepted(&args.accept));
        let exceptions = exceptions::read(&args.exceptions)?;
        let (work, templates, words) = match (&args.folder, args.runner.clone().zip(args.runner_id.clone())) {
            (_, Some((platform, id))) => (Work::Runner { platform, id }, Templates::default(), String::new()),
            (Some(path), _) => {
                let (goal, root) = of_folder(path)?;
                (Work::Goal(goal.into()), Templates::default(), shell_word(root.display()))
            }
            (None, _) => {
                let input = input::require(&args.input, output)?;
                let templates = templates(&args.templates, &input)?;
                let mut findings = Findings::default();
                let side = input::side(&input, &mut findings)?;
                let (_, checked) = judged(&side.tree, &input, &templates, &exceptions, &mut findings)?;
                let words = flags_of_values(args, &input, &passwords::places(&side.tree));
                let side = stored::applicable(&side, &templates, &exceptions)?;
                output.warn(findings);
                (Work::Goal(Goal::Values(side, checked.objects().to_vec()).into()), templates, words)
            }
        };
        let target =
            Target { context: args.context.clone(), kubeconfig: args.kubeconfig.clone(), is_verbose: args.verbose };
        let flags = [("-n", &args.input.namespace), ("--field-manager", &args.field_manager)];
        let flags =
            flags.into_iter().filter_map(|(flag, text)| Some(format!(" {flag} {}", shell_word(text.as_ref()?))));
        let flags: String = flags.chain(args.server_side.then(|| " --server-side".to_owned())).collect();
        let options = Options {
            command: format!("cpgen apply {words}{flags}"),
            has_undo: true,
            aim: Aim::new(&target, args.field_manager.as_deref()),
            namespace: args.input.namespace.clone(),
            is_confirmed: args.yes,
            accepted: args.accept.clone(),
            is_dry_run: args.dry_run,
            is_rollback: args.rollback,
            is_server_side: args.server_side,
            field_manager: args.field_manager.clone(),
            idle_timeout: args.timeout,
            is_runner: false,
            colour: output.colour,
        };
        Ok(Prepared { work, target, options, templates, exceptions })
    }

    /// Runs it, and returns the exit code.
    pub fn run(&self, kubectl: &dyn Kubectl, host: &dyn Host) -> Result<u8, Failure> {
        let Prepared { work, options, templates, exceptions, .. } = self;
        let rendering = &Request { templates, exceptions, accepted: &options.accepted, cleans_up: false };
        let result = match work {
            Work::Goal(goal) => apply::run(Context { options, rendering, kubectl, host }, None, goal),
            Work::Runner { platform, id } => runner::run(platform, id, options, kubectl, host),
        };
        exit_code(result, host)
    }
}

/// Returns the flags that name the values. All who read the record see them, so a `--set` that may be secret is left out.
fn flags_of_values(args: &Apply, input: &crate::cli::Input, secrets: &[Secret]) -> String {
    // The user's templates may fill a Secret with any value of `extra`.
    let may_be_secret = |setting: &str| {
        let is_in_it = |secret: &Secret| setting.contains(secret.text) || secret.place.source.text.contains(setting);
        setting.contains("extra.") || secrets.iter().any(is_in_it)
    };
    let paths =
        [("-f", &input.files[..]), ("--exceptions", &args.exceptions), ("--templates", args.templates.as_slice())];
    let paths = paths
        .into_iter()
        .flat_map(|(flag, paths)| paths.iter().map(move |path| format!("{flag} {}", shell_word(path.display()))));
    let texts = [("--name", &input.name), ("--kube-version", &input.kube_version)];
    let texts = texts.into_iter().filter_map(|(flag, text)| Some(format!("{flag} {}", shell_word(text.as_ref()?))));
    let sets = [
        ("--set", &input.set),
        ("--set-string", &input.set_string),
        ("--set-json", &input.set_json),
        ("--set-file", &input.set_file),
    ];
    let sets = sets.into_iter().flat_map(|(flag, texts)| {
        texts.iter().map(move |text| {
            format!("{flag} {}", if may_be_secret(text) { "...".to_owned() } else { shell_word(text) })
        })
    });
    paths.chain(texts).chain(sets).collect::<Vec<_>>().join(" ")
}

/// Returns what a folder asks for, and the folder of the whole plan.
fn of_folder(path: &Path) -> Result<(Goal, &Path), Failure> {
    let whole = path.canonicalize().map_err(|error| Failure::io("read", path, error))?;
    if !whole.is_dir() {
        return Err(Failure::Usage(format!("{0} is no folder; for a values file, write `-f {0}`", path.display())));
    }
    let Some(root) = whole.ancestors().take(2).find(|folder| folder.join(folder::PLAN).exists()) else {
        if whole.join(listing::PLATFORMS).exists() {
            return Err(Failure::Usage(format!(
                "{} has several platforms, or is a plan without {}; apply one folder in it after another, in the order of its README",
                path.display(),
                folder::PLAN
            )));
        }
        return Ok((Goal::Manifests { objects: objects(path)?, is_whole: true }, path));
    };
    let (plan, values) = folder::read(root).map_err(|error| Failure::Usage(format!("{error:#}")))?;
    let name = whole.file_name().unwrap_or_default().to_string_lossy();
    let only = match plan.position(&name) {
        _ if root == whole => None,
        Some(position) => Some(position),
        None => return Err(Failure::Usage(format!("{name} is no stage of the plan; for a rollback, pass --rollback"))),
    };
    let mut folders = BTreeMap::new();
    for name in plan.edges().map(|edge| &edge.folder).chain([&plan.start]) {
        if !folders.contains_key(name) {
            folders.insert(name.clone(), objects(&root.join(name))?);
        }
    }
    let named = path
        .parent()
        .filter(|_| only.is_some())
        .map_or(path, |parent| if parent == Path::new("") { Path::new(".") } else { parent });
    Ok((Goal::Plan(LoadedPlan { plan, folders: Arc::new(folders), values }, only), named))
}

/// Reads the manifests of a rendered folder, in the order in which they are applied.
fn objects(folder: &Path) -> Result<Vec<Object>, Failure> {
    // A file that is missing would be pruned from the cluster.
    let listed = std::fs::read_to_string(folder.join(listing::FILES)).unwrap_or_default();
    if let Some(missing) = listed.lines().map(|line| folder.join(line)).find(|file| !file.exists()) {
        return Err(Failure::Usage(format!("{} is missing; write the folder again", missing.display())));
    }
    let mut objects = Vec::new();
    for file in files::below(&[folder.to_owned()], &[], "-")? {
        let source = file.read().map_err(|error| Failure::io("read", &file.path, error))?;
        let template = file.path.strip_prefix(folder).unwrap_or(&file.path).display().to_string();
        let all = yaml::read(&source)?
            .into_iter()
            .map(|document| Object { template: template.clone(), value: document.value });
        objects.extend(all.filter(|object| object.kind() != "Kustomization" && !is_runner(&object.value)));
    }
    objects.sort_by_cached_key(rank);
    Ok(objects)
}
