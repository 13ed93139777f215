//! How scripts reach pods through wrappers and credential plugins. The case `connection::short_urls` of the proofs has real URLs.

use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;

use super::KAFKA;
use super::site::Site;

/// Returns a site whose kubectl runs `wrapper` first. That can call the plain kubectl as `plain`.
fn wrapped(brokers: usize, wrapper: &str) -> Site {
    let kafka = KAFKA.replace("kafka: { replicas: 3", &format!("kafka: {{ replicas: {brokers}"));
    let site = Site::of(&format!("{kafka}connect: {{ enabled: false }}"));
    let kubectl = site.folder.0.join("bin/kubectl");
    fs::rename(&kubectl, kubectl.with_file_name("plain")).unwrap();
    fs::write(&kubectl, format!("#!/bin/bash\n{wrapper}\nexec plain \"$@\"\n")).unwrap();
    fs::set_permissions(kubectl, PermissionsExt::from_mode(0o755)).unwrap();
    site
}

#[test]
fn no_call_can_have_a_url_of_2_kib_with_100_brokers() {
    /// For the server, the path and kubectl's own parameters.
    const RESERVE: usize = 512;
    let site = wrapped(100, r#"printf '%s\0' "$@" >"arguments-$1-$$""#);
    site.run(&["-n", "streaming"]);
    let calls = Vec::from_iter(site.folder.files().into_iter().filter(|file| file.starts_with("arguments-")));
    assert!(["exec", "get"].iter().all(|verb| calls.iter().any(|call| call.contains(verb))), "{calls:?}");
    let escaped = |word: &str| word.len() + 2 * word.bytes().filter(|byte| !byte.is_ascii_alphanumeric()).count();
    for arguments in calls.iter().map(|call| site.folder.read(call)) {
        let sent = arguments.split_terminator('\0').filter(|word| !word.starts_with("-o="));
        let length: usize = sent.map(|word| "&command=".len() + escaped(word)).sum();
        assert!(RESERVE + length < 2048, "{length} bytes: {arguments}");
    }
}

#[test]
fn a_wrapper_that_loses_input_or_output_causes_an_error() {
    for (call, reason) in [
        (r#"plain "$@" </dev/null"#, "must pass standard input on"),
        (r#"plain "$@" </dev/null || true"#, "must pass standard input on"),
        (r#"plain "$@" | head -c 100"#, "answer is incomplete"),
        ("true", "answer is incomplete"),
    ] {
        let status = wrapped(3, &format!("[ $1 != exec ] || {{ {call}; exit; }}")).json(3);
        assert!(status["unknown"].to_string().contains(reason), "{call}: {status}");
    }
}

/// The token expires before the first `exec`. A login needs the terminal, and then runs `after_login`. Returns true if all scripts
/// have been sent on standard input.
fn keeps_to_standard_input(after_login: &str) -> bool {
    let plugin = format!(
        r#"[ $1 != exec ] || touch expired
        if [[ -e expired && ! -e token ]]; then
          [ -t 0 ] || {{ echo 'Unable to connect to the server: getting credentials: exec' >&2; exit 1; }}
          {after_login}
        fi
        [[ $1 != exec || $* == *--stdin* ]] || touch in-url"#
    );
    let site = wrapped(3, &plugin);
    let terminal = File::open("/dev/ptmx").unwrap();
    let output = site.command(&["status", "-n", "streaming"]).stdin(terminal).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    !site.folder.has("in-url")
}

#[test]
fn a_script_is_in_the_url_only_if_each_call_needs_the_terminal() {
    assert!(keeps_to_standard_input("touch token"));
    assert!(!keeps_to_standard_input(""));
}
