//! Runs the documentation: writes the files that a page shows, runs its commands and compares their output.
//!
//! Commands in `bash` blocks need a cluster: `documented` in `proof/real/cases/` runs them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use rayon::prelude::*;

use crate::support::binary::{executable, project};
use crate::support::excerpt::Excerpt;
use crate::support::pages::{Page, pages};

/// Creates a folder for the commands of a page. Returns it, a `PATH` that finds cpgen, and the functions of bash that stand
/// in for other tools.
fn workplace(page: &Page) -> (PathBuf, String, String) {
    let name = page.path.display().to_string().replace('/', "-");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("pages").join(name);
    page.prepare(&folder);
    // There is no Helm release. This stand-in for helm prints the manifest of one.
    let manifest = project("tests/import/chart/default.yaml");
    let tools = format!("helm() {{ [ \"$*\" = 'get manifest rel -n kafka' ] && cat '{}'; }}\n", manifest.display());
    let binary = Path::new(executable()).parent().expect("a folder of binaries");
    (folder, format!("{}:{}", binary.display(), env!("PATH")), tools)
}

/// True if a page shows this output. `...` stands for any lines.
fn is_shown(output: &[String], shown: &[String]) -> bool {
    match shown.split_first() {
        None => output.is_empty(),
        Some((line, rest)) if line == "..." => (0..=output.len()).any(|from| is_shown(&output[from..], rest)),
        Some((line, rest)) => {
            output.first().is_some_and(|first| first.trim_end() == line.trim_end()) && is_shown(&output[1..], rest)
        }
    }
}

/// Runs the commands of a page and returns those that do something else than it says, and the number of all.
fn differences(page: &Page) -> (Vec<String>, usize) {
    let (folder, path, tools) = workplace(page);
    let gate = fs::read_to_string(project(".ci/run")).expect("the gate");
    let (mut wrong, mut count, mut code) = (Vec::new(), 0, 0);
    for block in page.blocks() {
        block.write(&folder);
        if block.needs_images && block.language != "bash" {
            wrong.push(format!("{}: only `bash` blocks can need Confluent's images", page.path.display()));
        }
        match block.language {
            "console" => {
                for (command, shown) in block.commands() {
                    let run = Command::new("bash")
                        .args(["-c", &format!("exec 2>&1\n{tools}{}", command.replace("$?", &code.to_string()))])
                        .current_dir(&folder)
                        .env("PATH", &path)
                        .output()
                        .expect("bash runs");
                    (code, count) = (run.status.code().unwrap_or(-1), count + 1);
                    let output = String::from_utf8_lossy(&run.stdout);
                    let lines = |text: &str| text.trim_end().lines().map(str::to_owned).collect::<Vec<_>>();
                    let (output, shown) = (lines(&output), lines(&shown));
                    if !is_shown(&output, &shown) {
                        let (page, output) = (page.path.display(), output.join("\n"));
                        wrong
                            .push(format!("{page}: $ {command}\n{output}\n--- the page shows\n{}\n", shown.join("\n")));
                    }
                }
            }
            "sh" if !gate.contains(block.text.trim()) => {
                wrong.push(format!("{}: the gate does not run `{}`", page.path.display(), block.text.trim()));
            }
            "bash" | "sh" | "yaml" | "properties" | "text" | "diff" | "json" | "toml" | "mermaid" | "dockerfile"
            | "rust" => {}
            other => wrong.push(format!("{}: nothing runs blocks in `{other}`", page.path.display())),
        }
    }
    for picture in page.pictures() {
        let (kept, drawn) = (project("docs").join(picture), fs::read(folder.join(picture)).unwrap_or_default());
        if std::env::var_os("CPGEN_BLESS").is_some() {
            fs::write(&kept, &drawn).expect("the picture is written");
        }
        if drawn.is_empty() || fs::read(&kept).unwrap_or_default() != drawn {
            let page = page.path.display();
            wrong.push(format!("{page}: its commands draw another {picture}; run `CPGEN_BLESS=1 cargo test pages`"));
        }
    }
    (wrong, count)
}

#[test]
fn commands_do_what_the_pages_say() {
    let results: Vec<_> = pages().par_iter().map(differences).collect();
    let wrong: Vec<String> = results.iter().flat_map(|(wrong, _)| wrong.clone()).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let commands: usize = results.iter().map(|(_, count)| count).sum();
    assert!(commands > 50, "only {commands} commands were found");
}

/// Returns the anchor that GitHub and mdBook give to a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.trim().chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.flat_map(char::to_lowercase).map(|c| if c == ' ' { '-' } else { c }).collect()
}

fn has_heading(page: &str, wanted: &str) -> bool {
    page.lines().any(|line| line.starts_with('#') && anchor(line.trim_start_matches('#')) == wanted)
}

#[test]
fn links_lead_somewhere() {
    let (mut wrong, mut count) = (Vec::new(), 0);
    for page in pages() {
        let folder = project("").join(page.path.parent().expect("a folder"));
        let links = page.prose().flat_map(|line| line.split("](").skip(1)).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.starts_with("https://")) {
            let (file, heading) = link.split_once('#').unwrap_or((link, ""));
            let path = if file.is_empty() { project("").join(&page.path) } else { folder.join(file) };
            // The site has only the files in docs/.
            let root = if page.path.starts_with("docs") { "docs" } else { "" };
            let root = fs::canonicalize(project(root)).expect("a folder");
            let is_there = fs::canonicalize(&path).is_ok_and(|path| path.starts_with(root));
            if !is_there
                || !(heading.is_empty() || has_heading(&fs::read_to_string(&path).unwrap_or_default(), heading))
            {
                wrong.push(format!("{}: {link}", page.path.display()));
            }
            count += 1;
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(count > 50, "only {count} links were found");
}

#[test]
fn the_summary_lists_every_page() {
    let summary = fs::read_to_string(project("docs/SUMMARY.md")).expect("the summary");
    let missing = |path: &Path| {
        let listed = path.strip_prefix("docs").is_ok_and(|path| summary.contains(&format!("]({})", path.display())));
        !listed && path != Path::new("README.md") && path != Path::new("docs/SUMMARY.md")
    };
    let missing: Vec<PathBuf> = pages().into_iter().map(|page| page.path).filter(|path| missing(path)).collect();
    assert_eq!(missing, Vec::<PathBuf>::new(), "add them to docs/SUMMARY.md");
}

/// The URLs of an earlier site lead to a page, and to a heading on it.
#[test]
fn redirects_lead_somewhere() {
    let book = fs::read_to_string(project("docs/book.toml")).expect("the settings of the site");
    let (_, redirects) = book.split_once("[output.html.redirect]").expect("the site has redirects");
    let targets: Vec<_> =
        redirects.lines().filter_map(|line| line.split('"').nth(1).zip(line.split('"').nth(3))).collect();
    assert!(targets.len() > 10, "{targets:?}");
    for (source, target) in targets {
        let (file, heading) = target.split_once('#').unwrap_or((target, ""));
        let text = fs::read_to_string(project(&format!("docs{source}")).with_file_name(file).with_extension("md"))
            .expect(target);
        assert!(heading.is_empty() || has_heading(&text, heading), "{target}");
    }
}

/// Released binaries print these paths, and nothing redirects a path in the repository.
#[test]
fn pages_that_releases_name_stay() {
    for name in ["connect", "from-bitnami", "from-cfk", "from-strimzi", "recovery", "scaling", "security"] {
        assert!(project(&format!("docs/{name}.md")).exists(), "docs/{name}.md");
    }
}

#[test]
fn the_readme_is_short() {
    let lines = fs::read_to_string(project("README.md")).expect("the README").lines().count();
    assert!(lines <= 150, "the README has {lines} lines");
}

#[test]
fn the_readme_shows_the_preset_that_its_first_command_renders() {
    let [readme, preset] = ["README.md", "values/classic.yaml"].map(|path| fs::read_to_string(project(path)).unwrap());
    let values = String::from_iter(preset.split_inclusive('\n').skip_while(|line| line.starts_with('#')));
    assert!(readme.contains(&format!("```yaml\n{values}```")));

    let arguments = readme.lines().find_map(|line| line.strip_prefix("cargo run --locked -- ")).unwrap();
    let arguments = arguments.split('#').next().unwrap().split_whitespace();
    let render = Command::new(executable()).args(arguments).current_dir(project("")).output().unwrap();
    assert!(render.status.success() && render.stdout.starts_with(b"---\n"));
}

/// Every key of the values that a page names exists.
#[test]
fn named_keys_exist() {
    let schema: serde_json::Value = serde_json::from_str(&cpgen::commands::json_schema()).expect("a schema");
    let sections: Vec<&String> = schema["properties"].as_object().expect("properties").keys().collect();
    // Generated pages also name properties such as `connect.protocol`.
    let pages: Vec<Page> = pages().into_iter().filter(|page| !page.is_generated()).collect();
    let is_key = |word: &&str| {
        let rest = sections.iter().find_map(|section| word.strip_prefix(section.as_str()));
        let in_word = |c: char| c.is_ascii_alphanumeric() || c == '.';
        rest.is_some_and(|rest| rest.starts_with('.')) && word.chars().all(in_word) && !word.ends_with(".yaml")
    };
    let words = pages.iter().flat_map(|page| page.prose()).flat_map(|line| line.split('`').skip(1).step_by(2));
    let keys: std::collections::BTreeSet<&str> = words.filter(is_key).collect();
    let is_known = |key: &&&str| {
        let explain = Command::new(executable()).args(["explain", key]).output().expect("cpgen runs");
        explain.stdout.starts_with(b"KEY:")
    };
    let unknown: Vec<&&str> = keys.iter().filter(|key| !is_known(key)).collect();
    assert_eq!(unknown, Vec::<&&str>::new(), "the values have no such keys");
    assert!(keys.len() > 20, "only {} keys were found", keys.len());
}

#[test]
fn each_supported_kubernetes_has_a_runner_image_whose_kubectl_supports_it() {
    let workflow = fs::read_to_string(project(".github/workflows/release.yml")).expect("the workflow");
    let mut tagged = Vec::new();
    for line in workflow.lines().filter(|line| line.contains("KUBECTL=")) {
        let minor = |before: &str| line.split_once(before).unwrap().1[..2].parse::<u32>().unwrap();
        let minors = minor("-runner-1.{")..=minor("..");
        assert!(minors.clone().all(|one| one.abs_diff(minor("KUBECTL=v1.")) <= 1), "{line}");
        tagged.extend(minors);
    }
    assert_eq!(tagged, Vec::from_iter(kube_verdict::schema::Minor::all().map(|minor| minor.number())));
}

#[test]
fn the_long_run_finds_its_blocks() {
    let faults: Vec<_> = Excerpt::ALL.iter().filter_map(|excerpt| excerpt.text().err()).collect();
    assert!(faults.is_empty(), "{faults:?}");
}
