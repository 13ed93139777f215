//! Small functions on their own. Tests inside the library would compile all of it a second time.

#[path = "../../src/import/properties.rs"]
mod image_variables;
#[allow(dead_code, reason = "tests/change/restarts.rs tests the rest")]
#[path = "../../src/manifest/script.rs"]
mod script;

use std::process::Command;

use cpgen::model::part::quantity::{Bytes, Quantity, bytes, quantity};
use cpgen::model::part::resources::HeapRule;
use cpgen::model::resolved::Properties;
use cpgen::render::Templates;
use image_variables::{property, variable};
use script::lines;

#[test]
fn amounts_are_worth_what_kubernetes_says() {
    for (text, units) in [("4Gi", 4 << 30), ("1.5Gi", 3 << 29), ("500m", 1), ("2", 2), ("100M", 100_000_000)] {
        assert_eq!(Quantity(text.into()).units(), units, "{text}");
    }
    for text in ["", "4GB", "1.", ".5", "-1", "4 Gi", "0x10", "1e3", "4gi"] {
        assert!(quantity(text).is_err(), "{text}");
    }
    for text in ["0", "0Gi", "512m", "2000m", "0.0001", "4GB", ""] {
        assert!(bytes(text).is_err(), "{text}");
    }
    for (text, count) in [("1", 1), ("0.5Ki", 512), ("4Gi", 4 << 30), ("1.5G", 1_500_000_000)] {
        assert!(bytes(text).is_ok());
        assert_eq!(Bytes(text.into()).count(), count, "{text}");
    }
}

#[test]
fn heap_is_a_share_of_memory_to_the_mebibyte() {
    let rule = HeapRule { percent: 50, at_most: 6 << 30 };
    let options = |heap: Option<&str>, memory: Option<u64>| {
        rule.options(heap.map(|text| Bytes(text.to_string())).as_ref(), memory)
    };
    for (memory, mebibytes) in [(8 << 30, 4096), (1 << 30, 512), (3 << 20, 1), (u64::MAX, 6144)] {
        assert_eq!(options(None, Some(memory)), format!("-Xms{mebibytes}m -Xmx{mebibytes}m"));
    }
    assert_eq!(options(Some("1536Mi"), Some(8 << 30)), "-Xms1536m -Xmx1536m");
    assert_eq!(options(None, None), "");
}

#[test]
fn java_reads_back_what_was_set() {
    let mut properties = Properties::default();
    properties.set("a b:c", " \\d\té\n😀=#");
    assert_eq!(properties.text(), "a\\ b\\:c=\\ \\\\d\t\\u00e9\\n\\ud83d\\ude00=#\n");
}

#[test]
fn images_read_underscores_as_dots() {
    for (key, read) in [
        ("log.retention.ms", "log.retention.ms"),
        ("offsets_topic_replication_factor", "offsets.topic.replication.factor"),
        ("listener.name.sasl_plaintext.x", "listener.name.sasl.plaintext.x"),
        ("listener.name.sasl..plaintext.x", "listener.name.sasl_plaintext.x"),
        ("a...b", "a-b"),
        ("a-b", "a-b"),
        ("camelCase", "camelcase"),
        ("", ""),
        ("_", "_"),
    ] {
        assert_eq!(property(&variable(key)), read, "{key}");
    }
}

/// Returns a script as bash has parsed it, without white space.
fn parsed(script: &str) -> String {
    let output = Command::new("bash").arg("-c").arg(format!("f() {{\n{script}\n}}; declare -f f")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    // Bash before 5.2 keeps the comments inside `$(...)`.
    let text = String::from_utf8_lossy(&output.stdout);
    text.lines().filter(|line| !line.trim_start().starts_with("# ")).flat_map(str::split_whitespace).collect()
}

#[test]
fn bash_reads_every_built_in_script_the_same_without_its_comments() {
    let templates = Templates::default();
    let paths: Vec<_> = Templates::built_in().into_iter().filter(|path| path.ends_with(".sh")).collect();
    assert!(paths.contains(&"part/functions.sh"));
    for path in paths {
        let text = templates.text(path).unwrap();
        let lines = lines(text).unwrap_or_else(|| panic!("{path} has syntax with which comments restart pods"));
        assert_eq!(parsed(&lines.join("\n")), parsed(text), "{path}");
    }
}
