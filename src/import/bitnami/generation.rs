//! Which version of the chart reads the values. Version 24 renamed most keys, and Helm ignores those of the other one.

use kafka_verdict::property::Version;

use super::tables;
use crate::import::engine::{Hit, helm};
use crate::import::platform::input::Input;
use crate::import::platform::{Conversion, Row, pod};

/// The first version with `controller` and `broker`.
const REWRITE: u32 = 24;

/// The first Kafka that only the new charts have.
const NEW_KAFKA: Version = Version { major: 3, minor: 6 };

/// Returns the major version that an Argo CD Application, a Flux HelmRelease or a HelmChart asks for.
pub fn named(input: &Input) -> Option<u32> {
    let paths: [[&[&str]; 2]; 3] = [
        [&["spec", "source", "chart"], &["spec", "source", "targetRevision"]],
        [&["spec", "chart", "spec", "chart"], &["spec", "chart", "spec", "version"]],
        [&["spec", "chart"], &["spec", "version"]],
    ];
    let mut all =
        input.documents.iter().flat_map(|document| paths.map(|pair| pair.map(|path| helm::text(document.get(path)?))));
    all.find_map(|[chart, version]| {
        major(&version.filter(|_| chart.is_some_and(|chart| chart.ends_with("kafka")))?).ok()
    })
}

/// Returns the major number of `32.4.3` or `~26`.
pub fn major(version: &str) -> Result<u32, String> {
    let number = version.trim_start_matches(['v', '^', '~']).split('.').next().unwrap_or_default();
    number.parse().map_err(|_| "write it as `helm list` does, without the name: 32.4.3".to_owned())
}

fn is_new_key(key: &str, hit: &Hit) -> bool {
    let names = ["controller", "broker", "sasl", "tls", "extraConfig", "extraConfigYaml", "overrideConfiguration"];
    names.contains(&key) || (key == "listeners" && !hit.entries().is_empty())
}

fn is_old_key(key: &str, hit: &Hit) -> bool {
    let is_in = |table: &[Row]| tables::has(table, key);
    let is_moved = [tables::NODES, pod::ROWS, tables::OLD].into_iter().any(is_in) && !is_in(tables::CHART);
    let is_property = tables::PROPERTIES.iter().any(|(old, ..)| *old == key);
    is_moved || is_property || (key == "listeners" && hit.entries().is_empty())
}

/// True for values of version 24 or later. Reports the keys that only the other versions read.
pub fn is_new(c: &mut Conversion, values: &Hit, chart: Option<u32>) -> bool {
    let entries: Vec<(String, Hit)> =
        values.entries().into_iter().filter(|(_, hit)| !helm::is_nothing(&hit.tree)).collect();
    let has = |is_it: fn(&str, &Hit) -> bool| entries.iter().any(|(key, hit)| is_it(key, hit));
    let is_new = match (chart, values.text("image.tag").and_then(|tag| Version::parse(&tag))) {
        (Some(chart), _) => chart >= REWRITE,
        _ if has(is_new_key) => true,
        (_, Some(kafka)) if (kafka.major, kafka.minor) != (3, 5) => kafka >= NEW_KAFKA,
        _ => !has(is_old_key) && !values.is_on("zookeeper.enabled"),
    };
    let (own, other) = if is_new { ("from 24 on", "before 24") } else { ("before 24", "from 24 on") };
    for (_, hit) in entries.iter().filter(|(key, hit)| if is_new { is_old_key(key, hit) } else { is_new_key(key, hit) })
    {
        match chart {
            Some(chart) => c.ignore(hit, &format!("version {chart} of the chart ignores it")),
            None => c.open(hit, format!("only charts {other} read it, so it is left out; check with --chart-version")),
        }
    }
    if chart.is_none() {
        let advice = "If `helm list` shows another one, add --chart-version, or import the live objects";
        c.open(&values.implied("version of the chart"), format!("the defaults of charts {own} are taken. {advice}"));
    }
    is_new
}
