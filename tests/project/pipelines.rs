//! The files for pipelines: the report on a pull request, the hooks and the examples.

use std::ffi::OsStr;
use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::support::binary::{Folder, Run, SMALL, executable, finish, project};
use crate::support::pages::pages;

/// Runs a program in the folder. It finds cpgen, and no settings of the user.
fn run(folder: &Folder, program: impl AsRef<OsStr>, args: &[&str]) -> Run {
    let binaries = Path::new(executable()).parent().expect("a folder of binaries");
    let mut command = Command::new(program);
    command.args(args).current_dir(&folder.0).env_clear();
    command.env("PATH", format!("{}:/usr/bin:/bin", binaries.display()));
    finish(command, b"")
}

#[test]
fn a_pull_request_shows_what_it_changes() {
    let folder = Folder::with(&[("values.yaml", SMALL)]);
    for command in ["init -q", "add .", "-c user.name=a -c user.email=a@example.com commit -qm a"] {
        let git = run(&folder, "git", &command.split(' ').collect::<Vec<_>>());
        assert_eq!(git.code, 0, "{}", git.stderr);
    }
    let review = |fail_on: &str| {
        let run = run(&folder, project(".ci/review"), &["HEAD", "latest", fail_on, "-f values.yaml"]);
        (run.code, run.stdout)
    };
    let (code, same) = review("change");
    assert!(code == 0 && same.contains("**0 added, 0 changed, 0 removed, ") && !same.contains("mermaid"), "{same}");
    folder.write("values.yaml", format!("{SMALL}restProxy: {{ replicas: 3 }}\n"));
    let (code, more) = review("refused");
    assert!(code == 0 && more.contains("3 pods") && more.contains("! spec.replicas: 1 -> 3"), "{more}");
    assert_eq!(review("change").0, 1);
    folder.write("values.yaml", "restProxy: { replica: 3 }\n");
    let (code, wrong) = review("refused");
    assert!(code == 1 && wrong.contains("did you mean `replicas`?"), "{wrong}");
}

fn text(path: &str) -> String {
    fs::read_to_string(project(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn yaml(path: &str) -> Value {
    serde_yaml::from_str(&text(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// No command in a hook or an example has a flag that cpgen does not know.
#[test]
fn hooks_and_examples_have_commands_that_work() {
    let folder = Folder::with(&[("values.yaml", SMALL), ("environments/prod/values.yaml", SMALL)]);
    let hooks = yaml(".pre-commit-hooks.yaml");
    let args = hooks[0]["args"].as_array().expect("the hook has arguments").iter().filter_map(Value::as_str);
    let entry = hooks[0]["entry"].as_str().expect("the hook has a command").trim();
    let hook = format!("{entry} {}", args.collect::<Vec<_>>().join(" "));
    let untracked = run(&folder, "sh", &["-c", &format!("git init -q && {hook}")]);
    assert!(
        untracked.code == 1 && untracked.stdout.contains("rendered/rest-proxy/deployment.yaml"),
        "{}",
        untracked.stderr
    );
    let example = text("docs/examples/gitops/github.yml");
    let line = example.lines().map(str::trim).find(|line| line.starts_with("cpgen ")).expect("the example renders");
    for command in [&format!("git add rendered && {hook}"), line] {
        let run = run(&folder, "sh", &["-c", command]);
        assert_eq!(run.code, 0, "{command}: {}", run.stderr);
    }
    assert!(folder.has("rendered/rest-proxy/deployment.yaml") && folder.has("rendered/prod/kustomization.yaml"));
}

/// Argo CD runs the plugin in the folder of an Application. It creates the namespace in `destination`, and no other one.
#[test]
fn argo_cd_finds_the_namespace_of_an_environment() {
    let pages = pages();
    let page = pages.iter().find(|page| page.path.ends_with("gitops.md")).expect("the page is there");
    let mut commands = page.blocks().into_iter().flat_map(|block| block.commands());
    let init =
        commands.find_map(|(command, _)| Some(command.strip_prefix("cpgen init ")?.split(" > ").next()?.to_owned()));
    let folder = Folder::new();
    let arguments = format!("init {}", init.expect("the page writes values"));
    folder.write("values.yaml", folder.run(&Vec::from_iter(arguments.split(' '))).stdout);
    let plugin = yaml("docs/examples/gitops/argocd-plugin/plugin.yaml");
    let command = plugin["spec"]["generate"]["command"].as_array().expect("a command").iter().filter_map(Value::as_str);
    let command: Vec<&str> = command.collect();
    let run = run(&folder, command[0].trim_start_matches('/'), &command[1..]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let application = yaml("docs/examples/gitops/argocd.yaml");
    let created = application["spec"]["destination"]["namespace"].as_str().expect("a namespace");
    let mut used = run.stdout.lines().filter_map(|line| line.strip_prefix("  namespace: ")).peekable();
    assert!(used.peek().is_some() && used.all(|namespace| namespace == created), "{created}");
}
