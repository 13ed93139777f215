//! `cpgen rollback`, `cpgen restart` and `cpgen uninstall`, and what they share with `cpgen apply`.

use std::io::{self, IsTerminal};

use clap::Parser;
use kube_verdict::source::{shell_word, visible};
use kube_verdict::verdict::Exceptions;

use super::render::templates;
use super::{Failure, Output, exceptions};
use crate::apply::{self, Context, Error, Goal, NamedDisks, Options};
use crate::change::risks::check_accepted;
use crate::cli::{Cli, Command, Connection, Input};
use crate::cluster::{self, Aim, Kubectl, Process, Retrying, Target};
use crate::host::{Host, System};
use crate::plan::Request;
use crate::render::Templates;

/// The exit code of a shell after Ctrl-C.
const INTERRUPTED: u8 = 130;

/// A command line of one of these commands. It is public only for the tests, which run it against a cluster in memory.
pub struct Operation {
    goal: Goal,
    name: Option<String>,
    options: Options,
    templates: Templates,
    exceptions: Exceptions,
    target: Target,
}

pub fn run(command: &Command, output: &mut Output) -> Result<(), Failure> {
    let operation = Operation::new(command, output)?;
    let (kubectl, host) = connect(operation.target.clone(), &operation.options, output)?;
    output.verdict = operation.run(&*kubectl, &host)?;
    Ok(())
}

pub fn target(connection: &Connection) -> Target {
    let Connection { context, kubeconfig, verbose } = connection.clone();
    Target { context, kubeconfig, is_verbose: verbose }
}

/// Prepares a run that may change the cluster.
pub fn connect(target: Target, options: &Options, output: &mut Output) -> Result<(Box<dyn Kubectl>, System), Failure> {
    // The user has to see warnings before the question.
    eprint!("{}", std::mem::take(&mut output.messages));
    let host = System::new();
    let can_ask = host.has_screen() && io::stdin().is_terminal();
    if !options.is_confirmed && !options.is_dry_run && !can_ask {
        return Err(Failure::Usage("there is no terminal to ask on; pass --yes, or --dry-run".to_owned()));
    }
    let process = Process::pinned(target).map_err(|error| of_kubectl(&error))?;
    crate::terminal::screen::keep_talking();
    Ok((cluster::connect(process, &host), host))
}

/// The connection of a command that only reads.
pub struct Reader {
    connection: Box<dyn Kubectl>,
    host: System,
}

impl Reader {
    pub fn connect(process: Process) -> Reader {
        let host = System::without_signals();
        Reader { connection: cluster::connect(process, &host), host }
    }

    pub fn kubectl(&self) -> Retrying<'_> {
        Retrying::new(&*self.connection, &self.host)
    }
}

fn of_kubectl(error: &cluster::Error) -> Failure {
    Failure::Io(anyhow::anyhow!("{error} (when that is solved, the same command continues)"))
}

/// Returns the exit code of a run, which is 1 if it has stopped before the end.
pub fn exit_code(result: Result<(), Error>, host: &dyn Host) -> Result<u8, Failure> {
    let ended = |word: &str, reason: String, code: u8| {
        host.print(&format!("{word}: {}\n", visible(reason)));
        Ok(code)
    };
    match result {
        Ok(()) => Ok(0),
        Err(Error::Stopped(reason) | Error::Busy(reason)) => ended("error", reason, 1),
        Err(Error::Interrupted(aftermath)) => ended("interrupted", aftermath, INTERRUPTED),
        Err(Error::Kubectl(error)) => Err(of_kubectl(&error)),
        Err(other) => Err(unread(other)),
    }
}

/// Returns the failure of a command that only reads.
pub fn unread(error: impl Into<Error>) -> Failure {
    match error.into() {
        Error::Stopped(reason) | Error::Busy(reason) | Error::Interrupted(reason) => {
            Failure::Io(anyhow::anyhow!(reason))
        }
        Error::Usage(message) => Failure::Usage(message),
        Error::Findings(findings) => findings.into(),
        Error::Kubectl(error) => Failure::Io(error.into()),
    }
}

impl Operation {
    /// Reads a whole command line. Warnings are dropped.
    pub fn parse(words: &[&str]) -> Result<Operation, Failure> {
        let cli = Cli::try_parse_from(words).map_err(|error| Failure::Usage(error.to_string()))?;
        Operation::new(
            &cli.command,
            &mut Output { text: Vec::new(), messages: String::new(), colour: false, verdict: 0 },
        )
    }

    fn new(command: &Command, output: &mut Output) -> Result<Operation, Failure> {
        let (goal, address, consent, name) = match command {
            Command::Rollback(args) => {
                let has_files = args.templates.is_some() || !args.exceptions.is_empty();
                (Goal::Revision { number: args.revision, has_files }, &args.address, &args.consent, &None)
            }
            Command::Restart(args) => {
                let goal = match args.pods.as_deref().zip(args.replace_disk.clone()) {
                    Some((pod, disks)) => {
                        Goal::ReplaceDisks(NamedDisks { pod: pod.trim_start_matches("pod/").to_owned(), disks })
                    }
                    None => Goal::Restart(args.pods.clone()),
                };
                (goal, &args.address, &args.consent, &None)
            }
            Command::Uninstall(args) => {
                (Goal::Uninstall { deletes_pvcs: args.delete_pvcs }, &args.address, &args.consent, &args.platform)
            }
            _ => return Err(Failure::Usage("this command does not change a running platform".to_owned())),
        };
        output.warn(check_accepted(&consent.accept));
        let rollback = if let Command::Rollback(args) = command { Some(args) } else { None };
        let folder = rollback.and_then(|args| args.templates.clone());
        let files = rollback.map_or(&[][..], |args| &args.exceptions);
        let flags =
            folder.iter().map(|path| ("--templates", path)).chain(files.iter().map(|path| ("--exceptions", path)));
        let (target, field_manager) =
            (target(&address.connection), rollback.and_then(|args| args.field_manager.clone()));
        let flags = flags.map(|(flag, path)| format!(" {flag} {}", shell_word(path.display())));
        let flags: String =
            flags.chain(field_manager.iter().map(|name| format!(" --field-manager {}", shell_word(name)))).collect();
        let options = Options {
            command: format!("cpgen rollback{flags}"),
            has_undo: false,
            aim: Aim::new(&target, field_manager.as_deref()),
            namespace: address.namespace.clone(),
            is_confirmed: consent.yes,
            accepted: consent.accept.clone(),
            is_dry_run: consent.dry_run,
            is_rollback: false,
            is_server_side: false,
            field_manager,
            idle_timeout: consent.timeout,
            is_runner: false,
            always_rolls: false,
            colour: output.colour,
        };
        Ok(Operation {
            goal,
            name: name.clone().or(address.name.clone()),
            options,
            templates: templates(&folder, &Input::default())?,
            exceptions: exceptions::read(files)?,
            target,
        })
    }

    /// Runs it, and returns the exit code.
    pub fn run(&self, kubectl: &dyn Kubectl, host: &dyn Host) -> Result<u8, Failure> {
        let Operation { goal, name, options, templates, exceptions, .. } = self;
        let rendering = &Request { templates, exceptions, accepted: &options.accepted, cleans_up: false };
        let kubectl = &Retrying::new(kubectl, host);
        exit_code(apply::run(Context { options, rendering, kubectl, host }, name.as_deref(), goal), host)
    }
}
