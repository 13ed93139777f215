//! The first hour: the files that `cpgen init` writes, what they render to, and colours on a terminal.

use std::process::Command;

use serde_json::{Value, json};

use crate::support::binary::{Folder, Run, executable, finish};
use crate::support::platform::{Objects, named};

/// Runs cpgen, and expects success and an empty standard error. Returns standard output.
fn quiet(folder: &Folder, args: &[&str]) -> String {
    let run = folder.run(args);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""), "{args:?}");
    run.stdout
}

fn names(folder: &Folder, args: &[&str]) -> Vec<String> {
    quiet(folder, &[&["render", "-f", "/dev/null", "-o", "name"], args].concat()).lines().map(str::to_owned).collect()
}

fn refused(run: &Run, code: i32, words: &[&str]) {
    assert_eq!((run.code, run.stdout.as_str()), (code, ""), "{}", run.stderr);
    for word in words {
        assert!(run.stderr.contains(word), "`{word}` is not in: {}", run.stderr);
    }
}

#[test]
fn init_replaces_its_own_schema_and_no_other() {
    let folder = Folder::with(&[("values.schema.json", "{ \"title\": \"a chart\" }\n")]);
    refused(&folder.run(&["init", "-o", "a.yaml"]), 2, &["values.schema.json is not cpgen's", "--force"]);
    assert_eq!(folder.files(), ["values.schema.json"]);
    assert_eq!(folder.run(&["init", "-o", "a.yaml", "--force"]).code, 0);
    let schema = quiet(&folder, &["show", "schema"]);
    folder.write("values.schema.json", schema.replace("Prefix of every", "An older word for every"));
    assert_eq!(folder.run(&["init", "-o", "b.yaml"]).code, 0, "one of an earlier cpgen");
    assert_eq!(folder.read("values.schema.json"), schema);
    refused(&folder.run(&["init", "-o", "values.schema.json", "--force"]), 2, &["where the schema goes"]);
    assert_eq!(folder.read("values.schema.json"), schema);
}

/// Names that YAML reads as another type without quotes, such as `null`, are valid.
#[test]
fn init_takes_any_name_that_kubernetes_takes() {
    let folder = Folder::new();
    for name in ["null", "true", "yes", "no", "e1", "x-0"] {
        let text = quiet(&folder, &["init", name, "-n", name, "-o", "-"]);
        folder.write("v.yaml", &text);
        assert_eq!(names(&folder, &["-f", "v.yaml", "-s", "kafka/service.yaml"]), [format!("service/{name}-kafka")]);
        let values: Value = serde_yaml::from_str(&text).expect("YAML");
        assert_eq!((&values["name"], &values["namespace"]), (&json!(name), &json!(name)));
    }
}

#[test]
fn without_values_the_defaults_apply_with_a_warning() {
    let folder = Folder::new();
    for command in [&["render"][..], &["show", "endpoints"], &["show", "images"], &["show", "alerts"]] {
        let run = folder.feed(command, b"name: piped\n");
        assert_eq!((run.code, run.stdout), (0, quiet(&folder, &[command, &["-f", "/dev/null"]].concat())));
        assert!(run.stderr.starts_with("warning: there is no values.yaml"), "{}", run.stderr);
        assert_eq!(run.stderr.matches("`cpgen init`").count(), 1, "{}", run.stderr);
    }
    assert!(quiet(&folder, &["render", "--set", "name=a", "-o", "name"]).contains("service/a-kafka\n"));
    refused(&folder.run(&["plan", "kraft", "--output-dir", "plan"]), 2, &["no values.yaml", "cpgen init", "-f -"]);
    folder.write("values.yaml", "name: here\n");
    let run = folder.feed(&["render", "-o", "name", "-s", "kafka/service.yaml"], b"name: piped\n");
    assert_eq!((run.stdout.as_str(), run.stderr.as_str()), ("service/here-kafka\n", "using values.yaml\n"));
    let run = folder.feed(&["render", "-f", "-", "-o", "name", "-s", "kafka/service.yaml"], b"name: piped\n");
    assert_eq!((run.stdout.as_str(), run.stderr.as_str()), ("service/piped-kafka\n", ""));
    assert!(folder.run(&["show", "values"]).stdout.starts_with("name: here\n"));
    assert!(quiet(&folder, &["show", "values", "--defaults"]).contains("\n# Name of the platform."));
}

/// A preset must run on any cluster, and nobody outside may reach it.
#[test]
fn presets_need_nothing_and_open_nothing() {
    for (preset, needs) in [
        ("laptop", ""),
        ("production", ""),
        ("enterprise", "confluent-license"),
        ("zookeeper", ""),
        ("quickstart", ""),
        ("tweets", ""),
        ("kraft", "confluent-license"),
    ] {
        let folder = Folder::new();
        folder.write("v.yaml", quiet(&folder, &["init", "--preset", preset, "-o", "-"]));
        let endpoints = quiet(&folder, &["show", "endpoints", "-f", "v.yaml"]);
        assert!(endpoints.lines().count() > 2 && !endpoints.contains("outside"), "{endpoints}");
        let table = quiet(&folder, &["show", "requirements", "-f", "v.yaml"]);
        let names: Vec<&str> = table.lines().skip(1).filter_map(|line| line.split_whitespace().nth(1)).collect();
        let expected: Vec<&str> = ["(default)", needs].into_iter().filter(|name| !name.is_empty()).collect();
        assert_eq!(names, expected, "{preset}: {table}");
    }
}

/// The comment in the file says how much memory the node needs.
#[test]
fn the_laptop_preset_fits_a_laptop() {
    let folder = Folder::new();
    let text = quiet(&folder, &["init", "-o", "-"]);
    for (values, memory) in [(text.clone(), "2.25"), (text.replace("enabled: false", "enabled: true"), "6.75")] {
        folder.write("v.yaml", &values);
        let table = quiet(&folder, &["show", "resources", "-f", "v.yaml"]);
        let total: Vec<&str> = table.lines().last().expect("a sum").split_whitespace().collect();
        let amount = format!("{memory}Gi");
        assert_eq!((total[0], total[3], total[4]), ("TOTAL", amount.as_str(), amount.as_str()), "{table}");
        assert!(text.contains(&format!("{memory} GiB")), "{text}");
    }
}

/// Runs the sidecar of two pods in turn. Connect would wait at its stored position if both had the same file.
#[test]
fn each_pod_of_the_demo_has_new_tweets_for_the_connector() {
    let folder = Folder::new();
    let values = quiet(&folder, &["init", "orders", "--preset", "tweets", "-o", "-"]);
    let objects = Objects::by(&["render", "-f", "-", "-o", "json"], &values);
    let connector = &crate::model::provisioning::parts(&objects)[0]["connectors"]["tweets"]["config"];
    let script = named(&objects.pod("orders-connect")["containers"], "samples")["args"][0].as_str().unwrap();
    let four_rounds = format!("sleep() {{ ((++rounds < 4)) || exit 0; }}\n{}", script.replace("/samples/", ""));
    for pod in ["first", "second"] {
        let mut sidecar = Command::new("bash");
        sidecar.args(["-c", &four_rounds]).env("HOSTNAME", pod).current_dir(&folder.0);
        assert_eq!(finish(sidecar, b"").code, 0);
        let file = connector["file"].as_str().unwrap().replace("/samples/", "").replace("${env:HOSTNAME}", pod);
        let tweets: Vec<Value> = folder.read(&file).lines().map(|line| line.parse().unwrap()).collect();
        let about_kafka = tweets.iter().filter(|tweet| tweet["text"].to_string().to_lowercase().contains("#kafka"));
        assert_eq!((tweets.len(), about_kafka.count()), (4, 2));
        assert!(tweets.iter().all(|tweet| tweet["user"]["screen_name"].is_string()));
    }
}

/// A platform that needs and opens a lot.
const SECURED: &str = "\
name: orders
namespace: shop
platform: { edition: enterprise, license: { secret: license, key: license.txt } }
images: { pullSecrets: [regcred] }
defaults: { priorityClass: important }
kafka:
  config: { kafka.rest.enable: false }
  storage: { disk0: { size: 500Gi, class: fast }, disk1: { size: 1Ti, class: fast } }
  listeners:
    internal: { tls: { secret: kafka-tls }, authentication: { plain: { secret: kafka-users } } }
    external:
      expose: { loadBalancer: { host: \"b{id}.example.com\" } }
      tls: { secret: kafka-tls }
      authentication: { scramSha512: {} }
restProxy: { authentication: { secret: rest-users }, expose: { ingress: { host: rest.example.com, tls: { secret: rest-tls } } } }
connect: { env: { PASSWORD: { valueFrom: { secretKeyRef: { name: database, key: password } } } } }
controlCenter: { enabled: true }
";

#[test]
fn a_platform_at_a_glance() {
    let folder = Folder::with(&[("values.yaml", SECURED)]);
    let mut page = String::new();
    for command in ["requirements", "requirements -o yaml", "resources", "diagram -o mermaid"] {
        let args: Vec<&str> = ["show"].into_iter().chain(command.split(' ')).collect();
        let run = folder.run(&args);
        assert_eq!((run.code, run.stderr.as_str()), (0, "using values.yaml\n"), "{command}");
        page.push_str(&format!("$ cpgen show {command}\n{}\n", run.stdout));
    }
    insta::with_settings!({omit_expression => true}, { insta::assert_snapshot!("glance", page) });
    // The samples are manifests themselves.
    let samples = folder.run(&["show", "requirements", "-o", "yaml"]).stdout;
    let verdict = folder.feed(&["validate", "--ignore-missing-schemas", "-"], samples.as_bytes());
    assert_eq!(verdict.code, 0, "{}", verdict.stdout);
    let picture = folder.run(&["show", "diagram"]).stdout;
    assert!(picture.starts_with("<svg ") && picture.ends_with("</svg>\n"));
    for word in ["Control Center", "b0.example.com:9094", "500Gi + 1Ti", ">8081<", "namespace shop"] {
        assert!(picture.contains(word), "{word}: {picture}");
    }
}

/// A terminal gets colours unless `NO_COLOR` is set. `--color` overrides both.
#[test]
fn a_terminal_has_colours() {
    let folder = Folder::new();
    for (setting, expected) in [("", true), ("NO_COLOR= ", true), ("NO_COLOR=1 ", false)] {
        for (flag, expected) in [("", expected), (" --color never", false), (" --color always", true)] {
            let program = executable();
            let mut script = Command::new("script");
            let line = format!("{setting}{program} render -f /dev/null --set kafka.replica=3{flag}");
            script.args(["-qec", &line, "/dev/null"]).current_dir(&folder.0).env_clear();
            script.env("PATH", "/usr/bin:/bin").env("TERM", "xterm");
            let run = finish(script, b"");
            assert_eq!(run.code, 2, "{line}: {}", run.stdout);
            assert!(run.stdout.contains("there is no setting"), "{line}: {}", run.stdout);
            assert_eq!(run.stdout.contains("\u{1b}["), expected, "{line}");
        }
    }
}

#[test]
fn a_preset_without_tls_says_so_and_those_for_production_restrict_jolokia() {
    let folder = Folder::new();
    for preset in ["classic", "enterprise", "laptop", "production", "tweets", "zookeeper"] {
        let values = quiet(&folder, &["init", "--preset", preset, "-o", "-"]);
        let first_lines = String::from_iter(values.lines().take(3));
        assert!(first_lines.contains("no TLS") || first_lines.contains("without TLS"), "{preset}");
        let is_for_production = ["enterprise", "production", "zookeeper"].contains(&preset);
        assert_eq!(values.contains("restrictJolokia: true"), is_for_production, "{preset}");
    }
}
