//! `cpgen apply`.

use std::sync::Arc;

use clap::Parser;
use kube_verdict::source::{Findings, shell_word};
use kube_verdict::verdict::Exceptions;

use super::folder::Folder;
use super::render::{Judged, judge, templates};
use super::running::{connect, exit_code};
use super::{Failure, Output, exceptions, input, stored};
use crate::apply::{self, Context, Goal, Options, runner};
use crate::change::risks::check_accepted;
use crate::cli::{Apply, Cli, Command};
use crate::cluster::{Aim, Kubectl, Retrying, Target};
use crate::host::Host;
use crate::passwords::{self, Secret};
use crate::plan::{Request, Side, State};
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
    output.verdict = prepared.run(&*kubectl, &host)?;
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
                let (goal, root) = match Folder::read(path)? {
                    Folder::Plan { plan, only, root } => (Goal::Plan(plan, only), root),
                    Folder::Rendered { objects, is_whole } => (Goal::Manifests { objects, is_whole }, path.as_path()),
                };
                (Work::Goal(goal.into()), Templates::default(), shell_word(root.display()))
            }
            (None, _) => {
                let input = input::require(&args.input, output)?;
                let templates = templates(&args.templates, &input)?;
                let mut findings = Findings::default();
                let tree = input::tree(&input, &mut findings)?;
                let Judged { values, files, has_secrets, platform, checked } =
                    judge(&tree, &input, &templates, &exceptions, &mut findings)?;
                let side = Side { tree, files };
                let secrets = if has_secrets { passwords::places(&side.tree) } else { Vec::new() };
                let words = flags_of_values(args, &input, &secrets);
                let state = if has_secrets {
                    let request =
                        Request { templates: &templates, exceptions: &exceptions, accepted: &[], cleans_up: false };
                    State::plain(stored::applicable(&side, &templates, &exceptions)?, &request)?
                } else {
                    Arc::new(State { side: Arc::new(side), values, platform, checked })
                };
                output.warn(findings);
                (Work::Goal(Goal::Values(state).into()), templates, words)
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
            always_rolls: false,
            colour: output.colour,
        };
        Ok(Prepared { work, target, options, templates, exceptions })
    }

    /// Runs it, and returns the exit code.
    pub fn run(&self, kubectl: &dyn Kubectl, host: &dyn Host) -> Result<u8, Failure> {
        let Prepared { work, options, templates, exceptions, .. } = self;
        let rendering = &Request { templates, exceptions, accepted: &options.accepted, cleans_up: false };
        let kubectl = &Retrying::new(kubectl, host);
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
