//! `cargo bench --bench render`: compares cpgen with `helm template`, whole processes in turn, and renders fleets of
//! many platforms. Prints the table of docs/benchmarks.md. Needs `helm`.

mod measure;

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use measure::{CPGEN, Figures, command, in_turn, text};

const RUNS: usize = 21;

fn main() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let work = Path::new(env!("CARGO_TARGET_TMPDIR")).join("bench");
    let _ = fs::remove_dir_all(work.join("fleet"));
    fs::create_dir_all(&work).expect("a directory to work in");
    let version = command("helm", &["version", "--short"]).output().expect("this benchmark needs helm");
    println!("Helm {}", String::from_utf8_lossy(&version.stdout));
    let values = root.join("values/production.yaml");
    let (plain, objects) = chart(&work, "plain", &values);
    let (chart, _) = chart(&work, "chart", &values);
    take_values(&chart);

    println!("| command | time (median) | peak memory | against the plain chart |");
    println!("|---|---|---|---|");
    let [ours, plain, with_schema] = in_turn(
        RUNS,
        [
            &|| command(CPGEN, &["render", "-f", &text(&values)]),
            &|| command("helm", &["template", "orders", &text(&plain)]),
            &|| command("helm", &["template", "orders", &text(&chart), "-f", &text(&values)]),
        ],
    );
    // All ratios are against the plain chart, with which Helm is fastest.
    row(&format!("`helm template`, a plain chart of the same {objects} objects"), &plain, None);
    row("`cpgen render -f values/production.yaml`", &ours, Some(plain.seconds / ours.seconds));
    row("`helm template`, with cpgen's values and schema", &with_schema, Some(plain.seconds / with_schema.seconds));
    row("`cpgen plan change`: an upgrade, larger PVCs, another port and fewer brokers", &plan(&work, &values), None);
    for (count, threads) in [(250, "2"), (500, "2"), (1000, "2"), (1000, "1")] {
        let folder = fleet(&work, count);
        // Write to memory if possible, so that the speed of the disk does not count.
        let memory = Some(PathBuf::from("/dev/shm")).filter(|folder| folder.is_dir());
        let out = memory.unwrap_or_else(std::env::temp_dir).join(format!("cpgen-bench-{}", std::process::id()));
        let one = || {
            let _ = fs::remove_dir_all(&out);
            let mut command = command(CPGEN, &["render", "--fleet", &text(&folder), "--output-dir", &text(&out)]);
            command.env("RAYON_NUM_THREADS", threads);
            command
        };
        let [fleet] = in_turn(3, [&one]);
        let _ = fs::remove_dir_all(&out);
        let each = plain.seconds * count as f64 / fleet.seconds;
        let threads = if threads == "1" { "1 thread".to_owned() } else { format!("{threads} threads") };
        row(&format!("`cpgen render --fleet`, {count} platforms, {threads}"), &fleet, Some(each));
    }
}

/// Measures the plan for an edit with several kinds of changes.
fn plan(work: &Path, values: &Path) -> Figures {
    let old = "{ platform: { version: 8.2.0 }, kafka: { replicas: 6, listeners: { internal: { port: 9192 } } } }";
    let new = "{ kraft: { metadataVersion: newest }, kafka: { storage: { disk0: { size: 9Ti } } } }";
    let [old, new] = [("old.yaml", old), ("new.yaml", new)].map(|(name, edit)| {
        fs::write(work.join(name), edit).expect("a values file");
        text(&work.join(name))
    });
    let out = work.join("plan");
    let one = || {
        let _ = fs::remove_dir_all(&out);
        command(CPGEN, &["plan", "change", &old, &new, "-f", &text(values), "--output-dir", &text(&out)])
    };
    let [figures] = in_turn(5, [&one]);
    figures
}

fn row(what: &str, figures: &Figures, ratio: Option<f64>) {
    let ratio = ratio.map_or("1".to_string(), |ratio| {
        if ratio < 10.0 { format!("{ratio:.1} times as fast") } else { format!("{ratio:.0} times as fast") }
    });
    println!("| {what} | {:.1} ms | {:.0} MiB | {ratio} |", figures.seconds * 1000.0, figures.mebibytes);
}

/// Creates a chart whose templates are the objects that cpgen renders, with the release name as the only value. Returns
/// the chart and the number of objects. Helm has less work with it than with a chart of loops and conditions.
fn chart(work: &Path, name: &str, values: &Path) -> (PathBuf, usize) {
    let chart = work.join(name);
    let templates = chart.join("templates");
    let _ = fs::remove_dir_all(&chart);
    fs::create_dir_all(&templates).expect("a chart");
    fs::write(chart.join("Chart.yaml"), "apiVersion: v2\nname: same-size\nversion: 1.0.0\n").expect("a chart");
    let output = command(CPGEN, &["render", "-f", &text(values)]).output().expect("cpgen runs");
    let stream = String::from_utf8(output.stdout).expect("manifests are text");
    let objects: Vec<&str> = stream.split("---\n").filter(|object| !object.is_empty()).collect();
    for (number, object) in objects.iter().enumerate() {
        let object = object.replace("{{", "{{ \"{{\" }}").replace("orders-", "{{ .Release.Name }}-");
        fs::write(templates.join(format!("{number:03}.yaml")), object).expect("a template");
    }
    (chart, objects.len())
}

/// Adds cpgen's default values and their schema to a chart, so that Helm validates values as cpgen does.
fn take_values(chart: &Path) {
    for (file, what) in [("values.yaml", "values"), ("values.schema.json", "schema")] {
        let output = command(CPGEN, &["show", what]).output().expect("cpgen runs");
        fs::write(chart.join(file), output.stdout).expect("a chart");
    }
}

/// Writes the values files of `count` different platforms and returns their directory.
fn fleet(work: &Path, count: usize) -> PathBuf {
    let folder = work.join("fleet").join(count.to_string());
    fs::create_dir_all(&folder).expect("a fleet");
    for number in 0..count {
        let mut file = fs::File::create(folder.join(format!("p{number}.yaml"))).expect("a values file");
        let (brokers, size) = (3 + number % 5, 100 + number);
        write!(
            file,
            "name: p{number}\nnamespace: n{}\nkafka:\n  replicas: {brokers}\n  storage: {{ disk0: {{ size: {size}Gi }} }}\n  \
             config: {{ log.retention.ms: {} }}\n",
            number % 7,
            86_400_000 + number
        )
        .expect("a values file");
    }
    folder
}
