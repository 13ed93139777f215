//! Twice the input costs `validate` and `diff` at most about twice as much: no quadratic searches and no endless lists
//! of errors. The tests count allocated bytes and search steps, so the speed of the machine does not matter.

use cpgen::emit::report::DiffFormat;
use kafka_verdict::schema::conflict;
use kube_verdict::source::{Source, work};

use super::counting::allocated;
use crate::support::judging::{compared, reports};

/// Returns the allocated bytes and the search steps of `run`.
fn cost(run: impl FnOnce() -> String) -> [usize; 2] {
    let before = [allocated(), work::done()];
    drop(run());
    [allocated() - before[0], work::done() - before[1]]
}

/// A title, and a file: its head, a line that is repeated with numbers for `%`, and its tail.
struct Row(&'static str, String, &'static str, &'static str);

impl Row {
    fn text(&self, numbers: impl Iterator<Item = usize>) -> String {
        let Row(_, head, line, tail) = self;
        let lines: String = numbers.map(|number| line.replace('%', &number.to_string())).collect();
        format!("{head}{lines}{tail}")
    }
}

const MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";
const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: a\n";
const FLOW: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {é: é";

/// Returns inputs that once took quadratic time, and some that never did.
fn rows() -> Vec<Row> {
    let row = |title, head: &str, line| Row(title, head.to_owned(), line, "");
    let pod = |title, rest: &str, line| Row(title, format!("{POD}{rest}"), line, "");
    let map = |title, rest: &str, line| Row(title, format!("{MAP}{rest}"), line, "");
    let meta = |title, rest: &str, line| {
        Row(title, format!("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n{rest}"), line, "")
    };
    vec![
        pod("numbers as arguments", "    args:\n", "    - %\n"),
        meta("invalid labels", "  labels:\n", "    l%: -x\n"),
        row(
            "Service ports, all equal",
            "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  selector: {a: b}\n  ports:\n",
            "  - {name: a, port: 80}\n",
        ),
        map("invalid keys of a ConfigMap", "data:\n", "  k %: a\n"),
        map("unknown fields", "", "k%: 1\n"),
        Row("errors on one line that is not ASCII", FLOW.to_owned(), ", k%: 1", "}}\n"),
        Row("duplicate keys on one line that is not ASCII", FLOW.to_owned(), ", é: é%", "}}\n"),
        map("duplicate keys", "data:\n", "  a: b%\n"),
        pod("variables, all equal", "    env:\n", "    - {name: A, value: b}\n"),
        pod("variables with invalid names", "    env:\n", "    - {name: 'a=%', value: b}\n"),
        pod("variables", "    env:\n", "    - {name: A%, value: b}\n"),
        row(
            "containers, all equal",
            "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n",
            "  - {name: a, image: a}\n",
        ),
        pod("volumes, all equal", "  volumes:\n", "  - {name: a, emptyDir: {}}\n"),
        pod("volumes", "  volumes:\n", "  - {name: a%, emptyDir: {}}\n"),
        pod("mounts without a volume", "    volumeMounts:\n", "    - {name: v%, mountPath: /m%}\n"),
        row(
            "values of a Secret that are not base64",
            "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n",
            "  k%: '!'\n",
        ),
        pod("invalid quantities", "    resources:\n      requests:\n", "        example.com/r%: 1x\n"),
        row(
            "invalid networks",
            "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec:\n  podSelector: {}\n  \
             ingress:\n  - from:\n",
            "    - {ipBlock: {cidr: x%}}\n",
        ),
        pod(
            "topology constraints without a selector",
            "  topologySpreadConstraints:\n",
            "  - {maxSkew: 1, topologyKey: k%, whenUnsatisfiable: DoNotSchedule}\n",
        ),
        meta(
            "owners that are all controllers",
            "  ownerReferences:\n",
            "  - {apiVersion: v1, kind: Pod, name: a%, uid: u%, controller: true}\n",
        ),
        row(
            "expressions of a selector",
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec:\n  template:\n    metadata: {labels: {a: b}}\n    \
             spec: {containers: [{name: a, image: a}]}\n  selector:\n    matchExpressions:\n",
            "    - {key: a, operator: In, values: [b]}\n",
        ),
        Row(
            "labels that a selector names",
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec:\n  selector:\n    matchLabels: &a\n"
                .to_owned(),
            "      a%: b\n",
            "  template:\n    metadata: {labels: *a}\n    spec: {containers: [{name: a, image: a}]}\n",
        ),
        row("objects, all equal", "", "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"),
        row("objects", "", "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a%}\n"),
        row("objects with errors", "", "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a%}\nx: 1\n"),
        row("broken documents", "", "---\na: [\n"),
        row("aliases", "a: &a {b: c}\n", "a%: *a\n"),
        row("merges", "a: &a {b: c}\n", "a%: {<<: *a}\n"),
        row("anchors", "", "a%: &a% b\n"),
    ]
}

/// Compares the cost of a size and of its double. Both exceed the maximum number of errors of an object.
fn grows_with_its_input(title: &str, run: impl Fn(usize) -> String) {
    const SIZE: usize = 1010;
    let (once, twice) = (cost(|| run(SIZE)), cost(|| run(2 * SIZE)));
    println!("{title}: {once:?} bytes and steps, {twice:?} for twice as much");
    for (once, twice) in once.into_iter().zip(twice) {
        assert!(twice < once * 5 / 2 + 1000, "{title}: {once} become {twice}");
    }
}

#[test]
fn bytes_and_steps_are_counted() {
    let [bytes, steps] = cost(|| reports(POD));
    assert!(bytes > 0 && steps > 0, "{bytes} bytes and {steps} steps");
}

#[test]
fn validate_takes_time_and_memory_in_proportion() {
    for row in rows() {
        grows_with_its_input(row.0, |size| reports(&row.text(0..size)));
    }
}

/// Returns the output of `cpgen diff`, followed by the number of findings.
fn text_of(old: &str, new: &str) -> String {
    let (diff, findings) = compared(old, new);
    DiffFormat::Text.report(&diff) + &findings.sorted().len().to_string()
}

#[test]
fn diff_takes_time_and_memory_in_proportion() {
    for row in rows() {
        let title = row.0;
        grows_with_its_input(&format!("{title}, the same"), |size| {
            let text = row.text(0..size);
            text_of(&text, &text)
        });
        grows_with_its_input(&format!("{title}, new"), |size| text_of(MAP, &row.text(0..size)));
        grows_with_its_input(&format!("{title}, half of them others, in reverse order"), |size| {
            text_of(&row.text(0..size), &row.text((size / 2..size * 3 / 2).rev()))
        });
    }
}

#[test]
fn schemas_are_compared_in_proportion() {
    let record = |number: usize| {
        format!(r#"{{"type": "record", "name": "R{number}", "fields": [{{"name": "a{number}", "type": "int"}}]}}"#)
    };
    let union = |numbers: &mut dyn Iterator<Item = usize>| {
        let records: Vec<String> = numbers.map(record).collect();
        Source::new("schema", format!("[{}]", records.join(",")))
    };
    grows_with_its_input("unions of Avro", |size| {
        let (old, new) = (union(&mut (0..size)), union(&mut (0..size).rev()));
        assert_eq!(conflict("FULL", &[&old], &[&new]), None);
        String::new()
    });
}
