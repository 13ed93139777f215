//! Each sentence of `docs/concepts/changes.md` and `roller.md` names the tests that hold it, in a comment.

use std::fs;
use std::path::Path;

use regex::Regex;

use crate::support::binary::project;

fn has(file: impl AsRef<Path>, text: &str) -> bool {
    fs::read_to_string(project("").join(file)).is_ok_and(|content| content.contains(text))
}

fn java_has(folder: &Path, class: &str, method: &str) -> bool {
    let test = Regex::new(&format!(r"@Test\s+void {method}\(")).unwrap();
    let is_here = fs::read_to_string(folder.join(format!("{class}.java"))).is_ok_and(|text| test.is_match(&text));
    let mut inner = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_dir());
    is_here || inner.any(|folder| java_has(&folder, class, method))
}

/// A name is `Class.method` in Java, or a path as `cargo test` lists it. `proof::` and `kube_verdict::` say where else it is.
fn is_test(name: &str) -> bool {
    if let Some((class, method)) = name.split_once('.') {
        return java_has(&project("java/src/test"), class, method);
    }
    if let Some(case) = name.strip_prefix("proof::real::") {
        let file = case.split("::").next().unwrap();
        return [".rs", "/mod.rs"]
            .iter()
            .any(|end| has(format!("proof/real/cases/{file}{end}"), &format!("\"{case}\"")));
    }
    let Some((module, function)) = name.rsplit_once("::") else { return false };
    let (folder, mark) = match module.split_once("::") {
        Some(("proof", rest)) => (format!("proof/{rest}"), format!("    {function},\n")),
        Some(("kube_verdict", rest)) => {
            (format!("crates/kube-verdict/tests/{rest}"), format!("#[test]\nfn {function}("))
        }
        _ => (format!("tests/{module}"), format!("#[test]\nfn {function}(")),
    };
    let folder = folder.replace("::", "/");
    has(format!("{folder}.rs"), &mark) || has(format!("{folder}/mod.rs"), &mark)
}

/// Returns the sentences without a test, and the names that are no test.
fn faults(page: &str) -> Vec<String> {
    let comment = Regex::new("<!-- tests: (.+?) -->").unwrap();
    let lines: Vec<&str> = page.lines().collect();
    let mut faults = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        let is_table_head = lines[number..].iter().take(2).any(|line| line.starts_with("|---"));
        // A line that ends with a colon begins the sentences of a list.
        if line.is_empty() || line.starts_with('#') || line.ends_with(':') || is_table_head {
            continue;
        }
        let mut sentences: Vec<&str> = comment.split(line).collect();
        let rest = sentences.pop().filter(|rest| !rest.trim_matches([' ', '|']).is_empty());
        let two = sentences.into_iter().filter(|text| text.trim_end().contains(". "));
        faults.extend(two.chain(rest).map(|text| format!("no test: {}", text.trim())));
        for found in comment.captures_iter(line) {
            faults
                .extend(found[1].split(' ').filter(|name| !is_test(name)).map(|name| format!("no such test: {name}")));
        }
    }
    faults
}

#[test]
fn each_sentence_names_a_test() {
    for page in ["docs/concepts/changes.md", "docs/concepts/roller.md"] {
        assert_eq!(faults(&fs::read_to_string(project(page)).unwrap()), Vec::<String>::new(), "{page}");
    }
}

#[test]
fn a_missing_test_is_noticed() {
    let real = "<!-- tests: project::promises::a_missing_test_is_noticed -->";
    let page =
        format!("One. {real} Two.\nThree. Four. {real}\n- five <!-- tests: project::promises::faults RunTest.no -->");
    let expected = [
        "no test: Two.",
        "no test: Three. Four.",
        "no such test: project::promises::faults",
        "no such test: RunTest.no",
    ];
    assert_eq!(faults(&page), expected);
}
