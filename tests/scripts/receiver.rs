//! The command of each `kubectl exec`, which reads a script and its arguments from standard input.

use std::io::Write;
use std::process::{Command, Output, Stdio};

use crate::support::binary::{Run, finish};

const END: &str = "[cpgen: end of output]";
const NOT_RECEIVED: &str = "the script has not reached the pod";

/// It finds no programs.
fn receiver(count: usize, seconds: &str) -> Command {
    let mut command = Command::new("/bin/bash");
    command.args(["-c", include_str!("../../src/cluster/receive.sh"), "bash", &count.to_string(), seconds]);
    command.env_clear().env("PATH", "/nowhere").env("LANG", "C.UTF-8");
    command
}

fn input(words: &[&str]) -> String {
    words.join("\0") + "\0"
}

fn run(words: &[&str]) -> Run {
    finish(receiver(words.len(), "60"), input(words).as_bytes())
}

fn run_with_open_input(mut receiver: Command, input: &str) -> Output {
    let mut child = receiver.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut stdin = child.stdin.take().unwrap();
    stdin.write_all(input.as_bytes()).unwrap();
    child.wait_with_output().unwrap()
}

#[test]
fn arguments_stay_text() {
    let all_of_ascii = String::from_iter('\x01'..='\x7f');
    let arguments = [
        "",
        " a  b ",
        "$(echo a) `echo b`",
        "'; exit; '",
        "*",
        "-n",
        "a\\",
        "\n\n",
        "é🦀",
        "\x01",
        "\x7f",
        &all_of_ascii,
        "",
    ];
    let run = run(&[&[r#"printf '%s\0' "$@""#], &arguments[..]].concat());
    assert_eq!((run.code, run.stdout), (0, input(&arguments) + END));
}

#[test]
fn input_that_is_cut_off_at_any_byte_does_nothing() {
    let words = ["echo first\necho \"$@\"\n", "é", "", "last"];
    let whole = input(&words);
    for length in 0..whole.len() {
        let run = finish(receiver(words.len(), "60"), &whole.as_bytes()[..length]);
        assert_eq!((run.code, &*run.stdout), (1, ""), "{length} bytes");
        assert!(run.stderr.starts_with(NOT_RECEIVED), "{length} bytes: {}", run.stderr);
    }
    assert_eq!(run(&words).stdout, format!("first\né  last\n{END}"));
}

#[test]
fn the_input_need_not_end_and_the_script_cannot_read_it() {
    let script = "read -rt 60 line\necho \"$? $line$1\"";
    let output = run_with_open_input(receiver(2, "60"), &(input(&[script, "a"]) + "more\n"));
    assert_eq!(String::from_utf8_lossy(&output.stdout), format!("1 a\n{END}"));
}

#[test]
fn input_that_stalls_does_nothing() {
    let output = run_with_open_input(receiver(2, "2"), "echo first\0half");
    assert!(!output.status.success() && output.stdout.is_empty(), "{output:?}");
    assert!(output.stderr.starts_with(NOT_RECEIVED.as_bytes()), "{output:?}");
}

#[test]
fn a_script_and_an_argument_may_exceed_the_128_kib_of_a_command_line() {
    let long = "a".repeat(200_000);
    assert_eq!(run(&[&format!("# {long}\necho ${{#1}}"), &long]).stdout, format!("200000\n{END}"));
}

#[test]
fn only_a_success_is_confirmed() {
    for (script, code, output) in [("exit $#", 0, END), ("exit 7", 7, ""), ("set -e; false; echo on", 1, "")] {
        let run = run(&[script]);
        assert_eq!((run.code, &*run.stdout), (code, output), "{script}");
    }
}
