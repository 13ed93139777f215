//! The life of `kubectl proxy`, and what cpgen makes of its answers. The proxy here is a link to a socket of the test. The cases
//! `real::connection::` have the real one.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::os::unix::net::UnixListener;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::thread;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::binary::{Folder, Run, finish};

/// `kubectl VERB` is bash with the script VERB. The `sleep` is the child of a wrapper, and holds the FIFO `alive` open.
const KUBECTL: &[(&str, &str)] = &[
    (
        "proxy",
        "echo -n \"${1#*=}\" >socket; printf %s \"$PROMPT\" >&2; exec 3<>alive; ln -s \"$SERVER\" \"${1#*=}\"; sleep 600; exit",
    ),
    ("get", r#"echo '{"items": [{"metadata": {"name": "cp-revision-77"}}]}'"#),
];

struct Site {
    folder: Folder,
    /// The path of a socket has about 100 bytes at most.
    short_folder: TempDir,
    requests: Receiver<String>,
}

fn answer(head: &str, body: &Value) -> String {
    let body = body.as_str().map_or_else(|| body.to_string(), str::to_owned);
    format!("HTTP/1.1 {head}\r\nContent-Length: {}\r\n\r\n{body}", body.len())
}

fn refusal(code: u16, message: &str) -> String {
    answer(&format!("{code} No"), &json!({ "kind": "Status", "code": code, "message": message }))
}

fn page(revision: u32, token: &str) -> String {
    let items = json!([{ "metadata": { "name": format!("cp-revision-{revision}") } }]);
    answer(
        "200 OK\r\nWarning: 299 - \"say \\\"please\\\"\"",
        &json!({ "metadata": { "continue": token }, "items": items }),
    )
}

impl Site {
    /// The server gives these answers to the lists of ConfigMaps, and then none.
    fn answering(answers: Vec<String>) -> Site {
        let (folder, short_folder) = (Folder::with(KUBECTL), tempfile::tempdir_in("/tmp").unwrap());
        symlink("/bin/bash", folder.0.join("kubectl")).unwrap();
        assert!(Command::new("mkfifo").arg(folder.0.join("alive")).status().unwrap().success());
        let (listener, (sender, requests)) =
            (UnixListener::bind(short_folder.path().join("server")).unwrap(), channel());
        thread::spawn(move || {
            let (mut answers, mut unanswered) = (answers.into_iter(), Vec::new());
            for mut client in listener.incoming().flatten() {
                let head = BufReader::new(&client).lines().map_while(Result::ok).take_while(|line| !line.is_empty());
                let Some(request) = Vec::from_iter(head).into_iter().next() else { continue };
                let reply = if request.starts_with("GET /api/v1 ") {
                    let resources = json!([{ "name": "configmaps", "kind": "ConfigMap", "namespaced": true }]);
                    Some(answer("200 OK", &json!({ "kind": "APIResourceList", "resources": resources })))
                } else {
                    sender.send(request).unwrap();
                    answers.next()
                };
                match reply {
                    Some(reply) => client.write_all(reply.as_bytes()).unwrap(),
                    None => unanswered.push(client),
                }
            }
        });
        Site { folder, short_folder, requests }
    }

    fn command(&self) -> Command {
        let mut command = self.folder.command(&["history", "cp", "-n", "shop"]);
        command.env("PATH", format!("{}:/usr/bin:/bin", self.folder.0.display()));
        // Only kubectl may use the user's HTTP proxy.
        command.env("SERVER", self.short_folder.path().join("server")).env("HTTP_PROXY", "http://proxy.invalid");
        command
    }

    fn run(&self) -> Run {
        finish(self.command(), b"")
    }
}

fn revisions(run: &Run) -> Vec<&str> {
    assert_eq!(run.code, 0, "{}", run.stderr);
    run.stdout.lines().skip(1).filter_map(|line| line.split_whitespace().next()).collect()
}

#[test]
fn a_list_has_all_pages_and_each_warning_is_shown_once() {
    let site = Site::answering(vec![page(1, "a&b"), page(2, "")]);
    let run = site.run();
    assert_eq!((revisions(&run), &*run.stderr), (vec!["1", "2"], "warning: say \"please\"\n"));
    let last = site.requests.try_iter().last().unwrap();
    assert!(last.starts_with("GET /api/v1/namespaces/shop/configmaps?") && last.contains("&continue=a%26b "), "{last}");
    assert!(!Path::new(&site.folder.read("socket")).parent().unwrap().exists());
}

#[test]
fn the_status_decides_whether_a_read_is_repeated() {
    for failure in [
        refusal(429, "slow down"),
        refusal(503, "(Forbidden) is only text here"),
        refusal(401, "the token has expired"),
        answer("404 Not Found", &json!("default backend")),
        answer("500 Internal Server Error", &json!("connection reset by peer")),
    ] {
        assert_eq!(revisions(&Site::answering(vec![failure.clone(), page(1, "")]).run()), ["1"], "{failure}");
    }
    for (code, message) in
        [(403, "not you"), (422, "no such field"), (500, "admission webhook \"a\" denied the request")]
    {
        let run = Site::answering(vec![refusal(code, message), page(1, "")]).run();
        assert!(run.code == 3 && run.stderr.contains(message), "{}", run.stderr);
    }
}

#[test]
fn an_answer_that_is_no_list_is_not_an_empty_one() {
    let cut = page(1, "").replace("]}", "");
    for broken in [answer("200 OK", &json!("<html>Log in</html>")), answer("200 OK", &json!({})), cut] {
        let run = Site::answering(vec![broken]).run();
        assert!(run.code == 3 && run.stderr.contains("API server"), "{}", run.stderr);
    }
}

#[test]
fn kubectl_serves_where_the_proxy_cannot() {
    let no_terminal = answer("500 Internal Server Error", &json!("getting credentials: exec: cannot open /dev/tty"));
    for answers in
        [vec![refusal(401, "old"); 2], vec![no_terminal], vec![answer("307 Elsewhere\r\nLocation: /a", &json!(""))]]
    {
        assert_eq!(revisions(&Site::answering(answers).run()), ["77"]);
    }
    let site = Site::answering(vec![page(1, ""); 3]);
    for (variable, value) in [("CPGEN_KUBECTL_PROXY", "off"), ("TMPDIR", "/no/such/folder")] {
        let mut command = site.command();
        command.env(variable, value);
        assert_eq!(revisions(&finish(command, b"")), ["77"]);
    }
    site.folder.write("proxy", "echo 'error: our wrapper allows no proxy' >&2; exit 1");
    let run = site.run();
    assert_eq!((revisions(&run), &*run.stderr), (vec!["77"], ""));
}

#[test]
fn a_prompt_is_shown_without_secrets_and_the_private_proxy_ends_after_sigkill() {
    let site = Site::answering(Vec::new());
    let printed = "using client_secret=hunter2222\nOpen https://sso.test/device?code=ABCD-EFGH\nPassword: ";
    let shown = printed.replace("hunter2222", "(redacted)");
    let mut cpgen = site.command().env("PROMPT", printed).stdin(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut prompt = vec![0; shown.len()];
    cpgen.stderr.as_mut().unwrap().read_exact(&mut prompt).unwrap();
    assert_eq!(String::from_utf8_lossy(&prompt), shown);
    site.requests.recv().unwrap();
    let socket = site.folder.read("socket");
    let private_folder = Path::new(&socket).parent().unwrap();
    assert_eq!(private_folder.metadata().unwrap().permissions().mode() & 0o777, 0o700);

    let (mut alive, (sender, end)) = (fs::File::open(site.folder.0.join("alive")).unwrap(), channel());
    thread::spawn(move || sender.send(alive.read_to_end(&mut Vec::new()).unwrap()));
    cpgen.kill().unwrap();
    cpgen.wait().unwrap();
    end.recv_timeout(std::time::Duration::from_secs(120)).expect("the wrapper and its child end");
    assert!(!private_folder.exists());
}
