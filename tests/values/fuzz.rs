//! Random input never causes a panic or an endless run, and input with errors gives no output.

use std::sync::LazyLock;

use cpgen::import::{Options, ReportFormat, import};
use cpgen::terminal::report;
use kube_verdict::source::{Findings, Source};
use proptest::prelude::*;
use proptest::test_runner::FileFailurePersistence;
use rayon::{ThreadPool, ThreadPoolBuilder};
use serde_json::{Value, json};

use crate::support::binary::project;
use crate::support::corridor;
use crate::support::judging;
use crate::support::settings::{self, Field, Kind, NAME, put};
use crate::support::sweep;

/// Renders the files and checks the output or the report of errors.
fn run(files: &[(&str, &[u8])]) -> Result<String, Findings> {
    // In the shared pool, a render would wait for all the work of other tests.
    static POOL: LazyLock<ThreadPool> = LazyLock::new(|| ThreadPoolBuilder::new().build().expect("threads"));
    match POOL.install(|| corridor::corridor(files)) {
        Ok(checked) => {
            let stream = corridor::stream(&checked);
            assert!(!checked.objects().is_empty() && stream.starts_with("---\n"));
            Ok(stream)
        }
        Err(findings) => {
            assert!(findings.has_errors(), "nothing came out, and nobody said why");
            let shown = report(&findings.clone().sorted(), false);
            assert!(shown.contains("error[") && shown.contains("help: "));
            assert!(!shown.contains(|c: char| c.is_control() && c != '\n'), "{shown:?}");
            Err(findings)
        }
    }
}

fn config(cases: u32) -> ProptestConfig {
    // Failed cases are kept beside this file, as in the other property tests.
    let persistence = FileFailurePersistence::Direct("values/fuzz.proptest-regressions");
    ProptestConfig { failure_persistence: Some(Box::new(persistence)), ..sweep::random_cases(cases) }
}

/// Valid and invalid fragments of values files.
const PIECES: &[&str] = &[
    "kafka",
    "connect",
    "ksql",
    "config",
    "storage",
    "listeners",
    "clusters",
    "replicas",
    "env",
    "patches",
    "defaults",
    ":",
    ": ",
    ":\n",
    "\n",
    "\n  ",
    "\n    ",
    "- ",
    "\n- ",
    "{",
    "}",
    "[",
    "]",
    ", ",
    "&a ",
    "*a",
    "<<: *a",
    "? ",
    "!x ",
    "!!int ",
    "!!str ",
    "|\n  ",
    ">-\n  ",
    "\"",
    "'",
    "\\",
    "#",
    " # ",
    "---\n",
    "...\n",
    "%YAML 1.2\n",
    "\t",
    "\r\n",
    "\u{feff}",
    "\u{85}",
    "\u{2028}",
    "é",
    "😀",
    "0",
    "-1",
    "0777",
    "1e3",
    ".inf",
    "99999999999999999999",
    "true",
    "no",
    "null",
    "~",
    "",
    "x",
    "name: a\n",
    "kafka: {replicas: 1}\n",
    "connect: {enabled: false}\n",
];

/// Returns a valid or invalid value for a field, chosen by `dice`.
fn value(field: &Field, dice: u32) -> Value {
    let pick = |list: &[Value]| list[dice as usize % list.len()].clone();
    let odd = [
        json!(null),
        json!({}),
        json!([]),
        json!(""),
        json!("x"),
        json!(-1),
        json!(1.5),
        json!(u64::MAX),
        json!(true),
        json!({"a": null}),
        json!([null]),
        json!([{"name": "a"}, {"name": "a"}]),
        json!("\n"),
        json!({"": ""}),
    ];
    if dice % 5 == 4 {
        return pick(&odd);
    }
    let own = match field.kind {
        Kind::Number => {
            vec![0, 1, 2, 3, 80, 9092, 9404, 30000, 32767, 65535, 2_000_000_000].into_iter().map(Value::from).collect()
        }
        Kind::Truth => vec![json!(true), json!(false)],
        Kind::Choice => field.words.iter().map(|word| json!(word)).collect(),
        Kind::Free => vec![
            json!({"name": "a", "image": "b", "env": [{"name": "A", "value": "b"}]}),
            json!({"httpGet": {"port": 1}}),
            json!({}),
            json!("x"),
            json!([1]),
            json!({"configMap": {"name": "cp-kafka-config"}}),
            json!(null),
            json!([{"op": "remove", "path": "/spec"}]),
            json!([{"op": "replace", "path": "/metadata/name", "value": 1}]),
            json!({"metadata": null}),
            json!({"kind": "Pod"}),
            json!({"spec": {"$patch": "delete"}}),
            json!({"spec": 1}),
            json!({"metadata": {"labels": 1, "annotations": []}}),
            json!({"spec": {"template": []}}),
            json!({"data": {"start.sh": null, "x": 1}}),
            json!({"spec": {"template": {"spec": {"containers": "x"}}}}),
            json!({"spec": {"template": {"metadata": {"annotations": "x"}}}}),
            json!({"spec": {"ports": {}}}),
        ],
        Kind::Text | Kind::Key => [
            "a",
            "4Gi",
            "1",
            "x.example.com",
            "k:9092",
            "1@c:9093",
            "http://x",
            "7.9.2",
            "8.0.0",
            "1.34",
            "internal",
            "-",
            "a b",
            "{id}",
            "${x}",
        ]
        .map(|word| json!(word))
        .to_vec(),
    };
    pick(&own)
}

/// Returns a values file with some settings. Each has its own numbers for field and value, so that failures can shrink.
fn values(dice: &[(u32, u32)]) -> Value {
    let fields = fields();
    let mut whole = json!({});
    for (which, what) in dice {
        let field = &fields[*which as usize % fields.len()];
        let names = ["a", "internal", "disk0", "0", "mongo", "x.y", "memory", "A", "main", ""];
        let mut path = field.path.clone();
        for step in path.iter_mut().filter(|step| *step == NAME) {
            // `put` would create a list for a step `0`.
            *step = names[*what as usize / 7 % names.len()].replace('0', "disk0");
        }
        put(&mut whole, &path, value(field, *what));
    }
    whole
}

fn fields() -> &'static [Field] {
    static FIELDS: std::sync::OnceLock<Vec<Field>> = std::sync::OnceLock::new();
    FIELDS.get_or_init(settings::fields)
}

proptest! {
    #![proptest_config(config(1500))]

    #[test]
    fn random_bytes_are_refused_or_rendered(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
        let _ = run(&[("v.yaml", &bytes)]);
    }

    #[test]
    fn random_pieces_are_refused_or_rendered(pieces in prop::collection::vec(prop::sample::select(PIECES), 0..40)) {
        let _ = run(&[("v.yaml", pieces.concat().as_bytes())]);
    }

    #[test]
    fn random_settings_are_refused_or_rendered(dice in prop::collection::vec(any::<(u32, u32)>(), 1..12)) {
        let _ = run(&[("v.yaml", values(&dice).to_string().as_bytes())]);
    }

    #[test]
    fn random_layers_are_refused_or_rendered(
        one in prop::collection::vec(any::<(u32, u32)>(), 1..6),
        two in prop::collection::vec(any::<(u32, u32)>(), 1..6),
    ) {
        let (one, two) = (values(&one).to_string(), values(&two).to_string());
        let _ = run(&[("one.yaml", one.as_bytes()), ("two.yaml", two.as_bytes())]);
    }
}

/// Fragments of values of the old chart.
const CHART: &[&str] = &[
    "cp-kafka",
    "cp-zookeeper",
    "cp-kafka-connect",
    "cp-ksql-server",
    "servers",
    "brokers",
    "replicaCount",
    "heapOptions",
    "configurationOverrides",
    "customEnv",
    "persistence",
    "resources",
    "imagePullSecrets",
    "kind: HelmRelease\n",
    "cp-kafka: {brokers: 3}\n",
    "cp-kafka:\n  customEnv:\n    A: 1\n",
];

/// Numbers at or beyond the limits of all types.
const NUMBERS: &[&str] = &[
    "-1",
    "4294967296",
    "9223372036854775808",
    "-9223372036854775809",
    "18446744073709551616",
    "99999999999999999999999999999999999999999999",
    "1e400",
    "-1e-400",
    "0.1",
    "1_000",
    "0x7fffffffffffffff",
    "9999999999999999Ei",
];

/// Imports values of the old chart and renders the result.
fn imported(text: &str) {
    let options = Options { release: Some("rel".to_owned()), ..Options::default() };
    match import(&[Source::new("v.yaml", text)], &options) {
        Ok(imported) => {
            for format in [ReportFormat::Text, ReportFormat::Json, ReportFormat::Markdown] {
                let shown = imported.report.write(format);
                assert!(!shown.contains(|c: char| c.is_ascii_control() && c != '\n'), "{shown:?}");
            }
            let _ = run(&[("imported.yaml", imported.text.as_bytes())]);
        }
        Err(findings) => assert!(findings.has_errors()),
    }
}

proptest! {
    #![proptest_config(config(600))]

    #[test]
    fn random_values_of_the_chart_are_refused_or_imported(
        pieces in prop::collection::vec(prop::sample::select([CHART, PIECES].concat()), 0..40),
    ) {
        imported(&pieces.concat());
    }

    #[test]
    fn numbers_without_bounds_are_refused_or_rendered(
        dice in prop::collection::vec((any::<u32>(), prop::sample::select(NUMBERS)), 1..6),
    ) {
        let numbers: Vec<&Field> = fields().iter().filter(|field| matches!(field.kind, Kind::Number)).collect();
        let mut whole = json!({});
        for (which, number) in dice {
            let field = numbers[which as usize % numbers.len()];
            let path: Vec<String> = field.path.iter().map(|step| step.replace(NAME, "a")).collect();
            put(&mut whole, &path, json!(format!("<{number}>")));
        }
        // Written as a number, not as text.
        let text = whole.to_string().replace("\"<", "").replace(">\"", "");
        let _ = run(&[("v.yaml", text.as_bytes())]);
    }

    #[test]
    fn aliases_and_mistakes_without_number_are_refused_or_rendered(
        piece in prop::sample::select(vec!["*a", "{<<: *a}", "[*a, *a]", "{value: *b}", "x", "{replica: 3}", "null"]),
        section in prop::sample::select(vec!["kafka", "kafka: {env", "connect: {clusters", "restProxy: {env", "ksql: {volumes"]),
        count in 1usize..200,
    ) {
        let entries: String = (0..count).map(|n| format!("k{n}: {piece}, ")).collect();
        let end = "}".repeat(section.matches('{').count());
        let text = format!("defaults: {{labels: &a {{b: &b x}}}}\n{section}: {{{entries}}}{end}\n");
        let _ = run(&[("v.yaml", text.as_bytes())]);
        imported(&format!("x: &a {{b: &b x}}\ncp-kafka: {{customEnv: {{{entries}}}}}\n"));
    }
}

proptest! {
    #![proptest_config(config(1200))]

    #[test]
    fn a_good_file_with_a_piece_changed_is_refused_or_rendered(
        which in 0usize..4, at in any::<prop::sample::Index>(), length in 0usize..12,
        piece in prop::sample::select(PIECES),
    ) {
        let name = ["enterprise", "zookeeper", "laptop", "tweets"][which];
        let path = project(&format!("values/{name}.yaml"));
        let text = std::fs::read_to_string(path).expect("a values file");
        let mut characters: Vec<char> = text.chars().collect();
        let start = at.index(characters.len());
        let end = (start + length).min(characters.len());
        characters.splice(start..end, piece.chars());
        let changed: String = characters.into_iter().collect();
        let _ = run(&[("v.yaml", changed.as_bytes())]);
    }
}

/// Valid and invalid fragments of manifests.
const MANIFESTS: &[&str] = &[
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n",
    "apiVersion: v1\nkind: List\nitems:\n- ",
    "---\n",
    "data: ",
    "spec: ",
    "&a ",
    "*a",
    "*a, *a, *a, *a",
    "<<: *a\n",
    "&b [*a, *a, *a]",
    "a: 1\na: 2\na: 3\n",
    "[1, 2, 3, 4]",
    "{x: 1, y: 2, z: [1]}",
    "9223372036854775807",
    "1e308",
    "-0",
    "!!int x",
    "!!binary aGk=",
    "\"\\x53ecret\"",
    "\u{202e}",
    "😀",
    "\r\n",
];

/// Objects in which one value at a time is replaced.
fn objects() -> Vec<Value> {
    let pod = json!({
        "containers": [{
            "name": "a", "image": "a", "args": ["a"], "ports": [{"name": "a", "containerPort": 80}],
            "env": [{"name": "A", "value": "b"}, {"name": "B", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}}],
            "resources": {"requests": {"memory": "1Gi", "cpu": "1"}}, "volumeMounts": [{"name": "a", "mountPath": "/a"}],
        }],
        "volumes": [{"name": "a", "emptyDir": {"sizeLimit": "1Gi"}}],
    });
    let template = json!({"metadata": {"labels": {"a": "b"}}, "spec": pod});
    let claim = json!({
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    });
    let object = |version: &str, kind: &str, rest: Value| {
        let mut object = json!({"apiVersion": version, "kind": kind, "metadata": {"name": "a", "labels": {"a": "b"}}});
        rest.as_object().into_iter().flatten().for_each(|(field, value)| object[field] = value.clone());
        object
    };
    vec![
        object(
            "apps/v1",
            "StatefulSet",
            json!({"spec": {
                "replicas": 3, "serviceName": "a", "selector": {"matchLabels": {"a": "b"}}, "template": template,
                "ordinals": {"start": 1}, "volumeClaimTemplates": [claim],
                "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 1, "maxUnavailable": 1}},
            }}),
        ),
        object(
            "apps/v1",
            "Deployment",
            json!({"spec": {"replicas": 3, "selector": {"matchLabels": {"a": "b"}}, "template": template}}),
        ),
        object(
            "batch/v1",
            "CronJob",
            json!({"spec": {"schedule": "* * * * *", "jobTemplate": {"spec": {"completions": 1, "template": template}}}}),
        ),
        object("v1", "Service", json!({"spec": {"selector": {"a": "b"}, "ports": [{"port": 80, "nodePort": 30000}]}})),
        object("v1", "Secret", json!({"type": "Opaque", "data": {"a": "aGk="}, "stringData": {"b": "c"}})),
        object("v1", "ConfigMap", json!({"data": {"a": "b\nc\n"}})),
        object(
            "autoscaling/v1",
            "HorizontalPodAutoscaler",
            json!({"spec": {"maxReplicas": 3, "scaleTargetRef": {"kind": "Deployment", "name": "a", "apiVersion": "apps/v1"}}}),
        ),
    ]
}

/// Returns the object with an odd value in one place.
fn changed(mut object: Value, place: u32, dice: u32) -> Value {
    let odd = [
        json!(null),
        json!({}),
        json!([]),
        json!(""),
        json!("\u{1b}[31m\u{202e}@everyone"),
        json!("x".repeat(5000)),
        json!(0),
        json!(-1),
        json!(i64::MAX),
        json!(i64::MIN),
        json!(u64::MAX),
        json!(1e308),
        json!("9999999999999999999Ei"),
        json!([null, null]),
        json!(vec![json!({"name": "a"}); 1200]),
        json!({"a": {"a": 1}}),
    ];
    let mut places = Vec::new();
    leaves(&object, String::new(), &mut places);
    let place = &places[place as usize % places.len()];
    *object.pointer_mut(place).expect("a place of the object") = odd[dice as usize % odd.len()].clone();
    object
}

/// Collects the pointers to all scalars, empty maps and empty lists.
fn leaves(value: &Value, at: String, all: &mut Vec<String>) {
    match value {
        Value::Object(map) if !map.is_empty() => {
            map.iter().for_each(|(key, value)| leaves(value, format!("{at}/{key}"), all));
        }
        Value::Array(list) if !list.is_empty() => {
            list.iter().enumerate().for_each(|(index, value)| leaves(value, format!("{at}/{index}"), all));
        }
        _ => all.push(at),
    }
}

/// True if the text has no control characters or other hidden characters.
fn is_safe(text: &str) -> bool {
    !text.contains(|c: char| c != '\n' && kube_verdict::source::is_hidden(c))
}

proptest! {
    #![proptest_config(config(1200))]

    #[test]
    fn random_manifests_are_judged_and_compared(
        old in prop::collection::vec(prop::sample::select(MANIFESTS), 0..30),
        new in prop::collection::vec(prop::sample::select(MANIFESTS), 0..30),
    ) {
        let (old, new) = (old.concat(), new.concat());
        prop_assert!(is_safe(&judging::reports(&old)));
        prop_assert!(is_safe(&judging::differences(&old, &new)));
    }

    #[test]
    fn objects_with_odd_values_are_judged_and_compared(
        which in any::<prop::sample::Index>(), one in any::<(u32, u32)>(), two in any::<(u32, u32)>(),
    ) {
        let objects = objects();
        let object = &objects[which.index(objects.len())];
        let old = changed(object.clone(), one.0, one.1).to_string();
        let new = changed(object.clone(), two.0, two.1).to_string();
        prop_assert!(is_safe(&judging::reports(&new)));
        for (old, new) in [(&old, &new), (&new, &old), (&object.to_string(), &new), (&new, &String::new())] {
            prop_assert!(is_safe(&judging::differences(old, new)));
        }
    }
}

/// The generator creates both valid and invalid values. Otherwise the tests above would prove nothing.
#[test]
fn some_random_settings_pass_and_some_do_not() {
    let numbers: Vec<(u32, u32)> =
        (0..4000u32).map(|n| (n.wrapping_mul(2_654_435_761), n.wrapping_mul(40_503))).collect();
    let is_valid = |dice: &[(u32, u32)]| run(&[("v.yaml", values(dice).to_string().as_bytes())]).is_ok();
    let results: Vec<bool> = numbers.chunks(2).take(40).map(is_valid).collect();
    let passed = results.iter().filter(|passed| **passed).count();
    assert!((2..=38).contains(&passed), "{passed} of {} pass", results.len());
}

/// Shapes that random search does not find: they exhaust the stack or the memory of careless recursive code.
#[test]
fn deep_and_wide_shapes_end_soon() {
    let deep = |open: &str, close: &str, count: usize| format!("{}{}", open.repeat(count), close.repeat(count));
    let nested = |count: usize| format!("connect: {{env: {{a: {{valueFrom: {}}}}}}}\n", deep("{b: ", "}", count));
    let shapes = [
        deep("[", "]", 100_000),
        deep("{a: ", "}", 100_000),
        format!("{}1{}", "{\"a\": ".repeat(100_000), "}".repeat(100_000)),
        nested(50),
        nested(60),
        nested(100_000),
        format!("patches: [{{target: {{}}, merge: {}}}]\n", deep("{b: ", "}", 55)),
        "a:\n".chars().cycle().take(300_000).collect(),
        (0..20_000).map(|n| format!("{}a:\n", " ".repeat(n % 200))).collect(),
        format!("kafka: {{config: {{{}}}}}\n", (0..20_000).map(|n| format!("k{n}: v")).collect::<Vec<_>>().join(", ")),
        format!(
            "connect: {{clusters: {{{}}}}}\n",
            (0..200).map(|n| format!("c{n}: {{groupId: g{n}}}")).collect::<Vec<_>>().join(", ")
        ),
        "kafka: {replicas: 1000, listeners: {external: {port: 9094, expose: {nodePort: {first: 30000}}}}}\n".to_owned(),
        format!("ksql: {{mode: headless, queries: {{inline: \"{}\"}}}}\n", "x".repeat(900_000)),
        "x: &a [*a, *a]\n".to_owned(),
        "<<: ".repeat(1000),
        "? ".repeat(50) + "x",
        "- ".repeat(63) + "x",
        "!".repeat(100_000),
        "&".repeat(100_000),
        "%".repeat(100_000),
        "'".repeat(100_001),
        "\"\\".repeat(100_000),
        "#".repeat(3_000_000),
        "\n".repeat(3_000_000),
        " ".repeat(3_000_000),
        "--- ".repeat(100_000),
        "---\n".repeat(200_000),
        "a: |\n".to_owned() + &" x\n".repeat(500_000),
    ];
    for (number, shape) in shapes.iter().enumerate() {
        let result = run(&[("v.yaml", shape.as_bytes())]).map(|stream| stream.len());
        eprintln!("shape {number}: {:?}", result.map_err(|f| f.sorted()[0].rule));
    }
}
