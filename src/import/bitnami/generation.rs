//! Which version of the chart reads the values. Version 24 renamed most keys, and Helm ignores those of the other one.

use kafka_verdict::property::Version;

use super::tables;
use crate::import::engine::{Hit, helm};
use crate::import::platform::{Conversion, Row, pod};

/// The first version with `controller` and `broker`.
const REWRITE: u32 = 24;

/// The first Kafka that only the new charts have.
const NEW_KAFKA: Version = Version { major: 3, minor: 6 };

/// The first major version of the chart that ends with each version of Kafka, by `appVersion` in the history of `Chart.yaml`.
const KAFKAS: [(u32, &str); 17] = [
    (0, "2.0"),
    (1, "2.2"),
    (3, "2.3"),
    (7, "2.4"),
    (10, "2.5"),
    (11, "2.6"),
    (12, "2.8"),
    (15, "3.1"),
    (17, "3.2"),
    (19, "3.3"),
    (21, "3.4"),
    (23, "3.5"),
    (26, "3.6"),
    (27, "3.7"),
    (30, "3.8"),
    (31, "3.9"),
    (32, "4.0"),
];

/// These versions of the chart began with an older Kafka, which cpgen runs too.
const WITH_SEVERAL_KAFKAS: [u32; 2] = [12, 15];

/// Returns the version of Kafka in the chart's default image.
pub fn kafka(c: &mut Conversion, values: &Hit, chart: u32) -> Option<String> {
    let (first, kafka) = KAFKAS.iter().rfind(|(first, _)| *first <= chart)?;
    if WITH_SEVERAL_KAFKAS.contains(&chart) || chart > *first && KAFKAS.ends_with(&[(*first, *kafka)]) {
        let advice = format!("not every chart {chart} has Kafka {kafka}; if yours has another, set `image.tag`");
        c.open(&values.implied("default image"), advice);
    }
    Some((*kafka).to_owned())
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
