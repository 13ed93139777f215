//! `cpgen apply`.

use clap::Parser;
use kube_verdict::source::{Findings, shell_word};
use kube_verdict::verdict::Exceptions;

use super::folder::Folder;
use super::render::{judged, templates};
use super::running::{connect, exit_code};
use super::{Failure, Output, exceptions, input};
use crate::apply::{self, Host, Options, Wish};
use crate::change::risks::check_accepted;
use crate::cli::{Apply, Cli, Command};
use crate::cluster::{Kubectl, Target};
use crate::plan::Request;
use crate::render::Templates;

/// A command line of `cpgen apply` whose files have been read. It is public only for the tests, which run it many times against a
/// cluster in memory.
pub struct Prepared {
    wish: Wish,
    options: Options,
    templates: Templates,
    exceptions: Exceptions,
}

/// Runs `cpgen apply`. The exit code is 1 if it has stopped before the end.
pub fn run(args: &Apply, output: &mut Output) -> Result<(), Failure> {
    let prepared = Prepared::new(args, output)?;
    let target =
        Target { context: args.context.clone(), kubeconfig: args.kubeconfig.clone(), is_verbose: args.verbose };
    let (kubectl, host) = connect(target, &prepared.options, output)?;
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
        let (wish, templates, words) = match (&args.folder, args.runner.clone().zip(args.runner_id.clone())) {
            (_, Some((platform, id))) => (Wish::Commit { platform, id }, Templates::default(), String::new()),
            (Some(path), _) => {
                let (wish, root) = match Folder::read(path)? {
                    Folder::Plan { plan, only, root } => (Wish::Plan(plan, only), root),
                    Folder::Rendered { objects, is_whole: _is_whole } => (Wish::Manifests(objects), path.as_path()),
                };
                (wish, Templates::default(), shell_word(root.display()))
            }
            (None, _) => {
                let input = input::require(&args.input, output)?;
                let templates = templates(&args.templates, &input)?;
                let mut findings = Findings::default();
                let side = input::side(&input, &mut findings)?;
                let (_, checked) = judged(&side.tree, &input, &templates, &exceptions, &mut findings)?;
                output.warn(findings);
                (Wish::Values(side, checked.objects().to_vec()), templates, flags_of_values(args, &input))
            }
        };
        let options = Options {
            command: format!("cpgen apply {words}"),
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
        Ok(Prepared { wish, options, templates, exceptions })
    }

    /// Runs it, and returns the exit code.
    pub fn run(&self, kubectl: &dyn Kubectl, host: &dyn Host) -> Result<u8, Failure> {
        let Prepared { wish, options, templates, exceptions } = self;
        let request = Request { templates, exceptions, accepted: &options.accepted, cleans_up: false };
        exit_code(apply::apply(wish, options, &request, kubectl, host), host)
    }
}

/// Returns the flags that name the values. What `--set` and its like say is left out, because all who read the record see it.
fn flags_of_values(args: &Apply, input: &crate::cli::Input) -> String {
    let paths =
        [("-f", &input.files[..]), ("--exceptions", &args.exceptions), ("--templates", args.templates.as_slice())];
    let paths = paths
        .into_iter()
        .flat_map(|(flag, paths)| paths.iter().map(move |path| format!("{flag} {}", shell_word(path.display()))));
    let texts = [("--name", &input.name), ("-n", &input.namespace), ("--kube-version", &input.kube_version)];
    let texts = texts.into_iter().filter_map(|(flag, text)| Some(format!("{flag} {}", shell_word(text.as_ref()?))));
    let has_sets =
        [&input.set, &input.set_string, &input.set_json, &input.set_file].iter().any(|flags| !flags.is_empty());
    paths.chain(texts).chain(has_sets.then(|| "--set ...".to_owned())).collect::<Vec<_>>().join(" ")
}
