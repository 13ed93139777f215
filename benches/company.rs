//! `cargo bench --bench company`: the CPU time and the peak memory of one changed topic, for a company's Kafka and for ten times
//! that. Prints the table of docs/benchmarks.md. Needs `helm`.

#[path = "../tests/support/company.rs"]
mod company;
mod measure;

use std::fs;
use std::path::Path;
use std::process::Command;

use company::Company;
use measure::{CPGEN, command, text};

/// Prints the entries of each team as they are, and the files of its schemas. It checks nothing.
const TEMPLATE: &str = r#"{{- range $name, $team := .Values.teams }}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }} }
data:
  state: |
    {{- range $section := list "topics" "users" "connectors" "schemas" }}
    {{ $section }}:
      {{- range $key, $entry := index $team $section }}
      {{ $key }}: {{- toYaml $entry | nindent 8 }}
        {{- with $entry.file }}
        text: {{ $.Files.Get . | quote }}
        {{- end }}
      {{- end }}
    {{- end }}
{{- end }}
"#;

/// Returns the seconds of CPU and the MiB of one run.
fn cost(mut command: Command) -> [f64; 2] {
    let (status, usage) = measure::peak::usage(&mut command);
    assert!(status.success(), "{command:?} failed");
    let seconds = |time: libc::timeval| time.tv_sec as f64 + time.tv_usec as f64 / 1e6;
    [seconds(usage.ru_utime) + seconds(usage.ru_stime), usage.ru_maxrss as f64 / 1024.0]
}

fn costs(factor: usize) -> [(&'static str, [f64; 2]); 4] {
    let chart = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("company-{factor}"));
    let _ = fs::remove_dir_all(&chart);
    let [old, changed, upgraded] = Company::times(factor).write(&chart).map(|file| text(&file));
    fs::create_dir_all(chart.join("templates")).expect("a chart");
    let files = [
        ("Chart.yaml", "apiVersion: v2\nname: company\nversion: 1.0.0\n"),
        (".helmignore", "old.yaml\nchanged.yaml\nupgraded.yaml\n"),
        ("templates/teams.yaml", TEMPLATE),
    ];
    files.iter().for_each(|(name, content)| fs::write(chart.join(name), content).expect("a chart"));
    let plan = text(&chart.join("plan"));
    [
        ("`cpgen render`", command(CPGEN, &["render", "-f", &changed])),
        ("`helm template`", command("helm", &["template", "events", &text(&chart), "-f", &changed])),
        ("`cpgen diff`", command(CPGEN, &["diff", &old, &changed, "--fail-on", "refused"])),
        (
            "`cpgen plan change`, an upgrade",
            command(CPGEN, &["plan", "change", &changed, &upgraded, "--output-dir", &plan]),
        ),
    ]
    .map(|(name, command)| (name, cost(command)))
}

fn main() {
    let (usual, large) = (costs(1), costs(10));
    println!(
        "| command | factor 1 | against `render` | factor 10 | against `render` | 10 against 1 |\n|---|---|---|---|---|---|"
    );
    let cells = |[seconds, memory]: [f64; 2], render: [f64; 2]| {
        format!("{seconds:.2} s, {memory:.0} MiB | {:.1}, {:.1}", seconds / render[0], memory / render[1])
    };
    for ((name, one), (_, ten)) in usual.into_iter().zip(large) {
        println!("| {name} | {} | {} | {:.1} |", cells(one, usual[0].1), cells(ten, large[0].1), ten[0] / one[0]);
    }
}
