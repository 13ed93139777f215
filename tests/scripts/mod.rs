//! Runs the scripts of the pods in a real bash: what they wait for, which placeholders they replace, and when a broker
//! is ready. The paths of the pod are below a folder of the test.

mod budget;
mod disks;
mod empty_controller;
mod failures;
mod gates;
mod logins;
mod plugins;
mod receiver;
mod removal;
mod shared;
mod startup;
mod tools;

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::process::{Command, Output, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::thread;
use std::time::Duration;

use crate::support::binary::{Folder, project};
use crate::support::platform::{Objects, named};
use crate::support::{entries, ports};

/// Returns all shell scripts below `templates/` with their paths.
fn scripts() -> Vec<(String, String)> {
    let mut found = Vec::new();
    for folder in
        fs::read_dir(project("templates")).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_dir())
    {
        for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            if path.extension().is_some_and(|end| end == "sh") {
                found.push((path.display().to_string(), fs::read_to_string(path).unwrap()));
            }
        }
    }
    found
}

/// The file system of a pod below a folder. The scripts are unchanged except for their paths.
pub struct Pod(pub Folder);

impl Pod {
    pub fn new() -> Pod {
        let pod = Pod(Folder::new());
        let root = pod.0.0.display().to_string();
        for (path, text) in scripts() {
            let path = path.rsplit("templates/").next().unwrap();
            // The path of the folder may itself contain `/tmp/`.
            let moved = text.replace("/etc/cpgen", "\u{1}/etc").replace("/tmp/", "\u{1}/tmp/");
            let moved = moved.replace("/proc/1/cmdline", "\u{1}/cmdline").replace("/proc/1/status", "\u{1}/status");
            let moved = moved.replace("kubernetes.default.svc", "127.0.0.1");
            pod.0.write(path, moved.replace('\u{1}', &root));
        }
        pod.0.write("etc/config/functions.sh", pod.0.read("part/functions.sh"));
        pod.0.write("etc/config/jolokia.sh", pod.0.read("part/jolokia.sh"));
        pod.0.write("etc/config/node.sh", pod.0.read("part/node.sh"));
        pod.0.write("etc/live/majority.sh", pod.0.read("part/majority.sh"));
        pod.0.write("etc/live/jolokia.sh", pod.0.read("part/jolokia.sh"));
        pod.0.write("etc/live/gate.sh", pod.0.read("kafka/gate.sh"));
        pod.0.write("etc/live/stopping.sh", pod.0.read("part/stopping.sh"));
        pod.0.write("etc/config/fallback.sh", pod.0.read("part/fallback.sh"));
        pod.0.write("etc/live/last-good.sh", pod.0.read("part/last-good.sh"));
        pod.0.write("tmp/empty", "");
        pod.0.write("cmdline", "java\0");
        pod.0.write("status", "Name:\tjava\nSigCgt:\t2000000101005ccf\n");
        pod
    }

    /// Returns bash with `arguments` and only the variables in `env`.
    pub fn bash(&self, arguments: &[&str], env: &[(&str, &str)]) -> Command {
        let mut command = Command::new("bash");
        let path = format!("{}:/usr/bin:/bin", self.0.0.join("bin").display());
        command.args(arguments).current_dir(&self.0.0).env_clear().env("PATH", path).env("HOSTNAME", "orders-kafka-2");
        command.envs(env.iter().copied()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    /// Puts a bash script on the `PATH`.
    pub fn program(&self, name: &str, script: &str) {
        self.0.write(&format!("bin/{name}"), format!("#!/bin/bash\n{script}\n"));
        Command::new("chmod").args(["-R", "+x", "bin"]).current_dir(&self.0.0).status().unwrap();
    }

    /// Runs a line of bash after loading the functions that all start scripts share, and returns its output.
    pub fn say(&self, line: &str, env: &[(&str, &str)]) -> String {
        let line = format!("set -eu; . etc/config/functions.sh; {line}");
        let output = self.bash(&["-c", &line], env).output().unwrap();
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }
}

#[test]
fn start_scripts_end_on_sigterm_and_in_the_process_itself() {
    let mut starts = 0;
    for (path, text) in scripts() {
        let check = Command::new("bash").args(["-n", &path]).status().unwrap();
        assert!(check.success(), "{path}");
        if !["/start.sh", "/start-dynamic.sh", "/migration.sh", "/quorum.sh"].iter().any(|end| path.ends_with(end)) {
            continue;
        }
        starts += 1;
        let mut commands = text.lines().filter(|line| !line.starts_with('#') && !line.is_empty());
        assert_eq!(commands.next(), Some("trap 'exit 143' TERM"), "{path}");
        assert!(commands.next_back().unwrap().starts_with("exec "), "{path}: java must become the first process");
    }
    assert_eq!(starts, 15);
}

#[test]
fn what_only_the_pod_knows_is_filled_in() {
    let pod = Pod::new();
    let template =
        "id={id}\nhost={pod}.h:{31090+ordinal}\nip={podIP} {hostIP} {ordinal}\nbroker.rack={zone}\nlast=a\\\\b";
    pod.0.write("p", template);
    let env = [("CPGEN_FIRST_ID", "7"), ("CPGEN_POD_IP", "10.0.0.9"), ("CPGEN_HOST_IP", "192.0.2.1")];
    let expected = "id=9\nhost=orders-kafka-2.h:31092\nip=10.0.0.9 192.0.2.1 2\n";
    assert_eq!(pod.say("pod_properties p", &env), format!("{expected}last=a\\\\b\n"));
    let with_zone = pod.say("pod_properties p", &[&env[..], &[("CPGEN_ZONE", "eu-1a")]].concat());
    assert_eq!(with_zone, format!("{expected}broker.rack=eu-1a\nlast=a\\\\b\n"));
}

#[test]
fn secrets_come_through_properties_unchanged() {
    let pod = Pod::new();
    for secret in [
        "plain",
        " leading",
        "\tleading",
        "\u{c}leading",
        "a\\b=c:d#e!f",
        "tab\tand\nline\r\n\\",
        "é漢😀\u{3c1f}\u{10ffff}",
        "$(rm x) `y` \"z\" 'q'",
        "{id} *",
        "",
    ] {
        pod.0.write("etc/secrets/tls/.key/ssl.key.password", secret);
        let text = pod.say("secret_properties", &[]);
        assert!(text.is_ascii(), "{text}");
        assert_eq!(entries(&text), [("ssl.key.password".to_owned(), secret.to_owned())], "{text}");
    }
    pod.0.write("etc/config/a.properties", "a=1\nb=2\n");
    pod.say("configure a.properties", &[]);
    assert!(pod.0.read("tmp/a.properties").starts_with("a=1\nb=2\nssl.key.password="));
    let mode =
        std::os::unix::fs::PermissionsExt::mode(&fs::metadata(pod.0.0.join("tmp/a.properties")).unwrap().permissions());
    assert_eq!(mode & 0o077, 0, "only the process may read secrets");
}

#[test]
fn authorities_stay_in_their_file() {
    let pod = Pod::new();
    pod.0.write("etc/secrets/tls/ca.pem/client.ssl.truststore.location", "-----BEGIN CERTIFICATE-----\n");
    let file = pod.0.0.join("etc/secrets/tls/ca.pem/client.ssl.truststore.location");
    assert_eq!(pod.say("secret_properties", &[]), format!("client.ssl.truststore.location={}\n", file.display()));
}

#[test]
fn the_server_gets_its_own_options() {
    let env = [("KSQL_OPTS", "-Da=b"), ("CPGEN_JVM_OPTS", "-Dc=* -De=f")];
    assert_eq!(Pod::new().say("attach KSQL; printenv KSQL_OPTS", &env), "-Da=b -Dc=* -De=f\n");
}

/// Users keep their copies of the start scripts of earlier releases.
#[test]
fn functions_take_the_arguments_of_earlier_releases() {
    let pod = Pod::new();
    assert_eq!(pod.say("attach KAFKA_OPTS; echo $KAFKA_HEAP_OPTS", &[("CPGEN_HEAP_OPTS", "-Xmx3g")]), "-Xmx3g\n");
    pod.0.write("lib/own-1.jar", "");
    assert_eq!(pod.say("agent lib/own-*.jar", &[]), "lib/own-1.jar\n");
}

#[test]
fn an_image_without_agents_serves_all_the_same() {
    let pod = Pod::new();
    let env = [("CPGEN_EXPORTER_PORT", "9404"), ("CPGEN_JOLOKIA_PORT", "7777"), ("KAFKA_OPTS", "-Da=b")];
    let line = "set -eu; . etc/config/functions.sh; attach KAFKA; echo \"$KAFKA_OPTS\"";
    let Output { status, stdout, stderr } = pod.bash(&["-c", line], &env).output().unwrap();
    assert!(status.success() && stdout == b"-Da=b\n");
    let said = String::from_utf8(stderr).unwrap();
    let warnings: Vec<&str> = said.lines().filter(|line| line.starts_with("WARNING: starting without ")).collect();
    assert_eq!(warnings.len(), 2, "{said}");
    // Without agents, the scripts for readiness and shutdown only check the port.
    let port = TcpListener::bind(("127.0.0.1", ports::reserve())).unwrap();
    let client = port.local_addr().unwrap().port().to_string();
    pod.0.write("etc/live/brokers", format!("127.0.0.1:{client}\n127.0.0.3:{client}\n"));
    let env = [("CPGEN_JOLOKIA_PORT", "1"), ("CPGEN_READY_PORT", client.as_str()), ("CPGEN_HOLD_SECONDS", "600")];
    let succeeds = |script: &str| pod.bash(&[script], &env).status().unwrap().success();
    assert!(succeeds("kafka/ready.sh") && succeeds("kafka/stop.sh"));
    ports::close(port);
    assert!(!succeeds("kafka/ready.sh"));
}

#[test]
fn a_headless_ksqldb_is_ready_when_its_queries_run() {
    let pod = Pod::new();
    let listener = TcpListener::bind(("127.0.0.1", ports::reserve())).unwrap();
    let port = listener.local_addr().unwrap().port().to_string();
    let ask = |env: &[(&str, &str)]| {
        let output = pod.bash(&["ksql/ready.sh"], env).output().unwrap();
        (output.status.success(), String::from_utf8(output.stdout).unwrap())
    };
    let answers = thread::spawn(move || {
        for page in ["", "# HELP x y 3\n", "0.0", "2.0"] {
            let (mut stream, _) = listener.accept().unwrap();
            BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).for_each(drop);
            let name = "ksql_ksql_engine_query_stats_num_active_queries";
            let page = match page.parse::<f64>() {
                Ok(_) => {
                    format!("# HELP {name} The number of 5\n{name}{{ksql_service_id=\"a 7\",}} {page}\nother 9.0\n")
                }
                Err(_) => page.to_string(),
            };
            let _ = write!(stream, "HTTP/1.1 200 OK\r\n\r\n{page}");
        }
        ports::close(listener);
    });
    let env = [("CPGEN_QUERIES_PORT", port.as_str())];
    for _ in 0..3 {
        assert_eq!(ask(&env), (false, "no query runs yet\n".to_string()));
    }
    assert_eq!(ask(&env), (true, String::new()));
    answers.join().unwrap();
    // A closed port means not ready, unless the image has no exporter. Then only the age of the process counts.
    assert!(!ask(&env).0);
    pod.0.write("tmp/without-exporter", "");
    assert!(ask(&env).0, "the first process of this machine is older than a minute");
}

#[test]
fn long_secrets_take_no_time_that_grows_with_their_square() {
    let pod = Pod::new();
    let kinds = ["0123456789abcdef\n", "a\n", "\\", "plain ", "é", "漢字", "😀🦀", "a é\n漢\\😀"];
    let secrets = kinds.map(|kind| format!("{}.", kind.repeat((256 << 10) / kind.len())));
    for (index, secret) in secrets.iter().enumerate() {
        pod.0.write(&format!("etc/secrets/long/key/p{index}"), secret);
    }
    // This takes a second or two. Quadratic growth would take minutes.
    let line = "timeout 60 bash -c '. etc/config/functions.sh; secret_properties'";
    let output = pod.bash(&["-c", line], &[]).output().unwrap();
    assert!(output.status.success(), "{:?}", output.status);
    let read = entries(std::str::from_utf8(&output.stdout).unwrap());
    assert!(read.into_iter().map(|(_, value)| value).eq(secrets), "a secret has changed");
}

#[test]
fn characters_of_all_lengths_mix_in_a_secret() {
    let pod = Pod::new();
    // UTF-8 needs one byte more from each of these limits on.
    let limits = [0x80, 0x800, 0x1_0000, 0x11_0000];
    let code = |n: u32| (n.wrapping_mul(0x9e37_79b1) >> 11) % limits[n as usize % 4];
    let mix: String = (0..200_000).map(code).filter(|code| *code != 0).filter_map(char::from_u32).collect();
    let secret = format!("{mix}.");
    pod.0.write("etc/secrets/tls/key/p", &secret);
    let read = entries(&pod.say("secret_properties", &[]));
    let differs = read[0].1.chars().zip(secret.chars()).find(|(read, written)| read != written);
    assert_eq!((read.len(), differs, read[0].1.len()), (1, None, secret.len()));
}

#[test]
fn a_secret_that_is_not_text_stops_the_pod() {
    let pod = Pod::new();
    pod.0.write("etc/config/a.properties", "a=1\n");
    let (surrogate, beyond) = (&b"s3cret\xed\xa0\x80"[..], &b"s3cret\xf4\x90\x80\x80"[..]);
    for secret in [&b"s3cret\xe9"[..], b"s3cret\0", b"s3cret\0\n", b"s3cret\x80", b"s3cret\xc0\x80", surrogate, beyond]
    {
        pod.0.write("etc/secrets/tls/key.pem/ssl.key", secret);
        let line = "set -eu; . etc/config/functions.sh; configure a.properties; echo started";
        let Output { status, stdout, stderr } = pod.bash(&["-c", line], &[]).output().unwrap();
        assert_eq!((status.code(), stdout), (Some(1), Vec::new()), "{secret:?}");
        let sentence = "key key.pem of Secret tls must be UTF-8 text without NUL bytes to become ssl.key\n";
        assert_eq!(String::from_utf8(stderr).unwrap(), sentence);
    }
}

#[test]
fn variables_are_numbers_and_not_code() {
    let pod = Pod::new();
    pod.0.write("etc/config/server.properties", "a=1\n");
    let code = "SECONDS[$(touch ran)]";
    for (script, name) in [("kafka", "CPGEN_FIRST_ID"), ("kafka", "HOSTNAME"), ("zookeeper", "HOSTNAME")] {
        pod.0.write("etc/config/zookeeper.properties", format!("dataDir={}/data\n", pod.0.0.display()));
        let env = [("CPGEN_FIRST_ID", "0"), (name, code)];
        let env = if script == "kafka" { &env[..] } else { &env[1..] };
        let output = pod.bash(&[&format!("{script}/start.sh")], env).output().unwrap();
        let said = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(1), "{said}");
        assert!(said.ends_with(" must be a number\n"), "{said}");
        assert!(!pod.0.0.join("ran").exists(), "{script} has run the value of {name}");
    }
}

fn connect(pod: &Pod, brokers: &str, needed: &str) -> Command {
    pod.0.write("etc/config/connect-distributed.properties", "a=1\n");
    pod.0.write("etc/live/brokers", brokers);
    pod.0.write("bin/connect-distributed", "#!/bin/bash\necho with the jars of $CLASSPATH\necho started with $1\n");
    Command::new("chmod").args(["+x", "bin/connect-distributed"]).current_dir(&pod.0.0).status().unwrap();
    pod.bash(&["connect/start.sh"], &[("CPGEN_WAIT_BROKERS", needed)])
}

#[test]
fn a_start_script_waits_for_as_many_as_it_needs() {
    let pod = Pod::new();
    let listeners: Vec<TcpListener> = (0..2).map(|_| TcpListener::bind("127.0.0.1:0").unwrap()).collect();
    let third = format!("127.0.0.1:{}", ports::reserve());
    let known: Vec<String> = listeners.iter().map(|listener| listener.local_addr().unwrap().to_string()).collect();
    let brokers = format!("{}\n{third}\n", known.join("\n"));
    let output = connect(&pod, &brokers, "2").output().unwrap();
    assert!(String::from_utf8_lossy(&output.stdout).ends_with("/tmp/connect-distributed.properties\n"), "{output:?}");
    let mut waiting = connect(&pod, &brokers, "3").spawn().unwrap();
    let mut lines = BufReader::new(waiting.stdout.take().unwrap()).lines();
    assert!(lines.next().unwrap().unwrap().starts_with("waiting: 2 of at least 3 are there"));
    let _late = TcpListener::bind(third).unwrap();
    assert_eq!(lines.next().unwrap().unwrap(), "with the jars of /etc/kafka-connect/jars/*", "the image's volume");
    assert!(lines.next().unwrap().unwrap().starts_with("started with "));
    assert!(waiting.wait().unwrap().success());
}

#[test]
fn sigterm_ends_a_script_that_waits() {
    let pod = Pod::new();
    let mut waiting = connect(&pod, "127.0.0.1:1\n", "1").spawn().unwrap();
    let mut line = String::new();
    BufReader::new(waiting.stdout.as_mut().unwrap()).read_line(&mut line).unwrap();
    assert!(line.starts_with("waiting: 0 of at least 1"), "{line}");
    // SAFETY: nobody has waited for this child process yet.
    unsafe { libc::kill(waiting.id() as i32, libc::SIGTERM) };
    assert_eq!(waiting.wait().unwrap().code(), Some(143));
}

/// The metrics that scripts read.
const METRICS: [&str; 3] = ["BrokerState", "UnderReplicatedPartitions", "OfflineLogDirectoryCount"];

/// The answers of the Jolokia of a broker: its [`METRICS`].
struct Broker(Arc<[AtomicI64; 3]>);

impl Broker {
    fn start(host: &str, port: u16) -> Broker {
        let numbers = Arc::new([3, 0, 0].map(AtomicI64::new));
        let shared = Arc::clone(&numbers);
        serve(host, port, move |path| {
            let asked = METRICS.iter().position(|name| path.contains(&format!("name={name}/Value")))?;
            Some(shared[asked].load(Ordering::SeqCst))
        });
        Broker(numbers)
    }

    fn says(&self, state: i64, partitions: i64) {
        self.0[0].store(state, Ordering::SeqCst);
        self.0[1].store(partitions, Ordering::SeqCst);
    }
}

/// Answers each request as Jolokia does, with the number for its first line, or as for an unknown metric. Returns the port.
fn serve(host: &str, port: u16, number: impl Fn(&str) -> Option<i64> + Send + 'static) -> u16 {
    let listener = TcpListener::bind((host, port)).unwrap();
    let port = listener.local_addr().unwrap().port();
    thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            let request = BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty());
            let head: Vec<String> = request.collect();
            let _ = match number(head.first().map_or("", String::as_str)) {
                Some(number) => {
                    write!(stream, "HTTP/1.0 200 OK\r\n\r\n{{\"request\":{{}},\"value\":{number},\"status\":200}}")
                }
                None => write!(stream, "HTTP/1.0 200 OK\r\n\r\n{{\"status\":404}}"),
            };
        }
    });
    port
}

#[test]
fn a_broker_is_ready_once_all_have_caught_up_and_stays_so() {
    let pod = Pod::new();
    // Like pods, the brokers have different addresses and the same ports.
    let (jolokia, client) = (ports::reserve(), ports::reserve());
    let brokers = [Broker::start("127.0.0.1", jolokia), Broker::start("127.0.0.2", jolokia)];
    let _clients: Vec<TcpListener> =
        ["127.0.0.1", "127.0.0.2"].iter().map(|host| TcpListener::bind((*host, client)).unwrap()).collect();
    pod.0.write("etc/live/brokers", format!("127.0.0.1:{client}\n127.0.0.2:{client}\n127.0.0.3:{client}\n"));
    let (ports, give_up) = ([jolokia.to_string(), client.to_string()], ("CPGEN_GATE_SECONDS", "1"));
    let env = [("CPGEN_JOLOKIA_PORT", ports[0].as_str()), ("CPGEN_READY_PORT", ports[1].as_str())];
    let ask = |env: &[(&str, &str)]| -> (bool, String) {
        let Output { status, stdout, .. } = pod.bash(&["kafka/ready.sh"], env).output().unwrap();
        (status.success(), String::from_utf8(stdout).unwrap())
    };
    let restart = || fs::remove_file(pod.0.0.join("tmp/ready.latch")).unwrap();

    brokers[0].says(2, 0);
    assert_eq!(ask(&env), (false, "broker state is 2, not 3 (running)\n".into()));
    brokers[0].says(3, 0);
    brokers[1].says(3, 6);
    assert_eq!(ask(&env), (false, "127.0.0.2: 6 under-replicated partitions\n".into()));
    brokers[1].says(3, 0);
    assert_eq!(ask(&env), (true, String::new()), "the third is down, and waiting for it would block its return");
    brokers[1].says(3, 6);
    assert_eq!(ask(&env), (true, String::new()), "one that was ready does not leave for another's sake");
    pod.0.write("tmp/ready.latch", "1\n");
    assert!(!ask(&env).0, "a latch of an earlier process counts for nothing");
    // Without a time limit it waits forever.
    assert!(ask(&[&env[..], &[give_up]].concat()).0);
    restart();
    brokers[1].says(3, 0);
    let _third = TcpListener::bind(("127.0.0.3", client)).unwrap();
    let (ready, said) = ask(&env);
    assert!(!ready && said.starts_with(&format!("127.0.0.3: port {jolokia} does not answer")), "{said}");
    // If its own port is closed, a broker is not ready, whatever the latch says.
    ask(&[&env[..], &[give_up]].concat());
    assert!(ask(&env).0 && !ask(&[("CPGEN_JOLOKIA_PORT", ports[0].as_str()), ("CPGEN_READY_PORT", "1")]).0);
}

#[test]
fn a_broker_does_not_stop_while_another_is_away() {
    let pod = Pod::new();
    let (jolokia, client) = (ports::reserve(), ports::reserve());
    let brokers = [Broker::start("127.0.0.1", jolokia), Broker::start("127.0.0.2", jolokia)];
    let bind = |host: &str| TcpListener::bind((host, client)).unwrap();
    let (own, other) = (bind("127.0.0.1"), bind("127.0.0.2"));
    pod.0.write("etc/live/brokers", format!("127.0.0.1:{client}\n127.0.0.2:{client}\n"));
    let (jolokia, client) = (jolokia.to_string(), client.to_string());
    let env = [("CPGEN_JOLOKIA_PORT", jolokia.as_str()), ("CPGEN_READY_PORT", client.as_str())];
    let hook = |seconds| pod.bash(&["kafka/stop.sh"], &[&env[..], &[("CPGEN_HOLD_SECONDS", seconds)]].concat());
    let [hold, end] = ["tmp/hold", "tmp/stop"].map(|file| pod.0.0.join(file));
    let waits = || {
        let mut running = hook("600").spawn().unwrap();
        let mut has_waited = false;
        while !has_waited && running.try_wait().unwrap().is_none() {
            thread::sleep(Duration::from_millis(20));
            has_waited = fs::read(&hold).is_ok_and(|reason| !reason.is_empty());
        }
        fs::write(&end, "").unwrap();
        assert!(running.wait().unwrap().success());
        fs::remove_file(&end).unwrap();
        assert!(fs::read(&hold).unwrap_or_default().is_empty(), "a hook that has ended gives no reason");
        has_waited
    };
    brokers.iter().for_each(|broker| broker.says(3, 0));
    assert!(!waits(), "all is well: it goes at once");
    brokers[1].says(3, 6);
    assert!(waits(), "another one catches up");
    assert!(hook("0").status().unwrap().success(), "it may not wait");
    assert!(hook("1").status().unwrap().success(), "it waits no longer than it may");
    brokers[0].0[2].store(1, Ordering::SeqCst);
    assert!(!waits(), "it has lost a disk, and its own replicas are what the others miss");
    brokers[1].says(3, 0);
    ports::close(other);
    assert!(waits(), "another one starts: its agent answers, and it takes no connections");
    brokers[0].0[2].store(0, Ordering::SeqCst);
    pod.0.write("etc/live/brokers", format!("127.0.0.1:{client}\n127.0.0.3:{client}\n"));
    assert!(waits(), "another one is down");
    ports::close(own);
    assert!(!waits(), "it serves nobody, so nobody is helped by its waiting");
}

#[test]
fn a_job_names_its_missing_login_secret() {
    let objects = Objects::by(&["render", "-f", "tests/releases/9df425b4/values/kraft.yaml", "-o", "json"], "");
    let is_optional = |pod: &serde_json::Value| {
        named(&pod["volumes"], "secrets")["projected"]["sources"][0]["secret"]["optional"] == true
    };
    let job = &objects.of_kind("Job").next().unwrap()["spec"]["template"]["spec"];
    assert!(is_optional(job) && !is_optional(objects.pod("orders-kafka")));
    let env =
        [("CPGEN_SECRET_KEYS", named(&job["containers"][0]["env"], "CPGEN_SECRET_KEYS")["value"].as_str().unwrap())];
    let pod = Pod::new();
    pod.0.write("etc/config/client.properties", "");
    pod.program("kafka-run-class", "");
    let Output { status, stderr, .. } = pod.bash(&["provisioning/start.sh"], &env).output().unwrap();
    assert_eq!(status.code(), Some(1));
    assert_eq!(String::from_utf8(stderr).unwrap(), "FAILED: Secret kafka-users is missing, or has no key brokers\n");
    pod.0.write("etc/secrets/kafka-users/brokers/sasl.jaas.config", "login");
    assert!(pod.bash(&["provisioning/start.sh"], &env).status().unwrap().success());
}

/// `ReloadTest.java` checks the result for real keys.
#[test]
fn kafka_gets_its_key_in_pkcs8() {
    let pem = |kind: &str, content: &str| {
        format!("-----BEGIN {kind}PRIVATE KEY-----\n{content}\n-----END {kind}PRIVATE KEY-----")
    };
    let wrapped = pem("", "MBcCAQAwDQYJKoZIhvcNAQEBBQAEAwAAAA==");
    let pod = Pod::new();
    for key in [&pem("RSA ", "AAAA"), &wrapped] {
        pod.0.write("etc/secrets/tls/tls.key/listener.name.a.ssl.keystore.key", key);
        assert_eq!(entries(&pod.say("secret_properties", &[]))[0].1, wrapped);
    }
}

#[test]
fn ksqldb_gets_a_trust_store_with_the_empty_password() {
    const WITH_PASSWORD: &[u8] = b"\xfe\xed\xfe\xed\0\0\0\x02\0\0\0\0\
    \x80\xcf\x05\xe7\x75\x4e\x9c\x65\xa3\x17\x4c\x14\xee\x39\x84\x15\x6a\x70\xf8\x5c";
    const WITHOUT: &[u8] = b"\xfe\xed\xfe\xed\0\0\0\x02\0\0\0\0\
    \x57\xbe\xbc\x27\x62\xa2\x1d\x70\xff\xf2\x18\xdd\x59\x68\x01\x1f\xfe\x42\x3a\x69";
    let pod = Pod::new();
    let (root, store) = (pod.0.0.canonicalize().unwrap(), "etc/secrets/tls/truststore.jks/ssl.truststore.location");
    pod.0.write(store, WITH_PASSWORD);
    pod.0.write("etc/config/default-ca-clients", "ksql.streams.\n");
    pod.program("java", "");
    for (options, default) in
        [("", root.join("lib/security/cacerts")), ("-Djavax.net.ssl.trustStore=/own", "/own".into())]
    {
        let found = entries(&pod.say("bash ksql/truststore.sh", &[("CPGEN_JVM_OPTS", options)]));
        assert_eq!(fs::read(&found[0].1).unwrap(), WITHOUT);
        assert_eq!(found[1], ("ksql.streams.ssl.truststore.location".into(), default.display().to_string()));
    }
    pod.0.write(store, b"\x30\x82 PKCS 12");
    let output = pod.bash(&["ksql/truststore.sh"], &[]).output().unwrap();
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("-storetype JKS"));
}

/// Users' copies of earlier scripts for stages call `complete`.
#[test]
fn a_check_that_crashes_fails_its_stage() {
    let pod = Pod::new();
    assert_eq!(pod.say(". kraft/complete.sh; complete stage true", &[]), "stage is complete\n");
    let job =
        pod.bash(&["-c", ". kraft/complete.sh; check() { false; :; }; complete stage check"], &[]).output().unwrap();
    assert!(!job.status.success() && String::from_utf8_lossy(&job.stderr).contains("counts as failed"));
}

#[test]
fn the_last_broker_of_a_deleted_platform_waits_for_nobody() {
    for (running, waits) in [("nobody", false), ("orders-kraft-0.h", true), ("orders-kafka-1.h", true)] {
        let pod = Pod::new();
        pod.0.write("etc/live/brokers", "orders-kafka-0.h:1\norders-kafka-1.h:1\norders-kafka-2.h:1\n");
        pod.0.write("etc/live/controllers", "orders-kraft-0.h:1\n");
        let network = format!("is_open() {{ [[ $1 == @(127.0.0.1|orders-kafka-2.h|{running}) ]]; }}");
        pod.0.write("etc/live/jolokia.sh", network + "\nvalue() { echo 0; }\nsleep() { exit 99; }\n");
        let mut stop = pod.bash(&["kafka/stop.sh"], &[("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180")]);
        assert_eq!(stop.status().unwrap().code(), Some(if waits { 99 } else { 0 }), "{running}");
    }
}

#[test]
fn combined_nodes_of_a_planned_stop_wait_for_their_common_second() {
    for (is_combined, second, waits) in [(true, u32::MAX, true), (true, 1, false), (false, u32::MAX, false)] {
        let pod = Pod::new();
        pod.0.write("etc/live/jolokia.sh", "is_open() { :; }\nsleep() { exit 99; }\n");
        pod.0.write("etc/live/stop-until", u32::MAX.to_string());
        pod.0.write("etc/live/stop-at", second.to_string());
        if is_combined {
            pod.0.write("etc/live/members", "orders-kafka-2.h:1\n");
        }
        let mut stop = pod.bash(&["kafka/stop.sh"], &[("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180")]);
        assert_eq!(stop.status().unwrap().code(), Some(if waits { 99 } else { 0 }), "{is_combined} {second}");
    }
}
