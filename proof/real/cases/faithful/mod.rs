//! The presets with their own memory limits, on the faithful profile of the images. With `confluent::FILES`, those of 8.3 have
//! Confluent's servers.

mod connect;
mod gauge;

use std::path::PathBuf;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::{Case, Shape, Shared, When, confluent, documented};
use crate::real::applier::Applier;
use crate::real::build::{Line, faithful};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::run;
use crate::real::platform::{Platform, project};
use crate::real::stand::Stand;
use crate::support::pages::pages;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

pub const CASES: &[Case] = &[
    case("faithful::readme_2_cores", |stand| page(stand, "README.md", "cp", 2)),
    case("faithful::readme_8_cores", |stand| page(stand, "README.md", "cp", 8)),
    case("faithful::readme_64_cores", |stand| page(stand, "README.md", "cp", 64)),
    case("faithful::demo_2_cores", |stand| page(stand, "docs/tweets.md", "tweets", 2)),
    case("faithful::demo_8_cores", |stand| page(stand, "docs/tweets.md", "tweets", 8)),
    case("faithful::demo_64_cores", |stand| page(stand, "docs/tweets.md", "tweets", 64)),
    case("faithful::laptop", |stand| preset(stand, "laptop", Line::V8, &CLIENTS, json!({}))),
    case("faithful::production", |stand| preset(stand, "production", Line::V8, &CLIENTS, json!({}))),
    case("faithful::line_7_4", |stand| preset(stand, "zookeeper", Line::V7_4, &[], json!({}))),
    // The scripts of several brokers need more of bash 4.4 than those of one.
    case("faithful::line_7_9", |stand| {
        let kafka = json!({ "replicas": 3, "rollGate": { "closeBudget": true } });
        preset(
            stand,
            "laptop",
            Line::V7,
            &[],
            json!({ "platform": { "metadata": "kraft" }, "kraft": { "quorum": "static" }, "kafka": kafka }),
        )
    }),
    case("faithful::line_8_2", |stand| preset(stand, "laptop", Line::V8_2, &[], json!({}))),
    case("faithful::line_8_4", |stand| preset(stand, "laptop", Line::V8_4, &[], json!({}))),
    case("faithful::connect", connect::scans),
];

/// The lines that cases need, by how their names begin.
pub const LINES: [(&str, Line); 5] = [
    ("faithful::", Line::V8),
    ("faithful::line_7_4", Line::V7_4),
    ("faithful::line_7_9", Line::V7),
    ("faithful::line_8_2", Line::V8_2),
    ("faithful::line_8_4", Line::V8_4),
];

const CLIENTS: [&str; 4] = ["schemaRegistry", "connect", "restProxy", "ksql"];

/// Leaves one node, as a laptop has, and gives it the images. Returns true if they have Confluent's servers.
fn equip(stand: &mut Stand, line: Line, cores: u32) -> Result<bool> {
    stand.clear()?;
    stand.spend();
    let cluster = &stand.cluster;
    let servers = std::env::var_os(confluent::FILES).map(PathBuf::from).filter(|_| line == Line::V8);
    let (node, others) = cluster.nodes.split_first().context("this case needs the nodes of the test cluster")?;
    others.iter().try_for_each(|other| cluster.ask(&["cordon", &other.name]).map(drop))?;
    node.use_real_disks()?;
    node.import(&faithful::archive(line, cores, servers.as_deref(), &cluster.folder().join("faithful"))?)?;
    Ok(servers.is_some())
}

fn strain(cluster: &Cluster, platform: &str) -> Result<()> {
    let mut script = cluster.command(&project("proof/real/cases/faithful/strain.sh"))?;
    run(script.args([platform, &project("src/observe/read/tool.sh")]).current_dir(cluster.folder())).map(drop)
}

/// Runs the commands of a page, and strains its platform before they remove it.
fn page(stand: &mut Stand, path: &str, platform: &str, cores: u32) -> Result<String> {
    let (has_servers, pages) = (equip(stand, Line::V8, cores)?, pages());
    let (cluster, page) =
        (&stand.cluster, pages.iter().find(|page| page.path.as_os_str() == path).context("no such page")?);
    gauge::during(cluster, || documented::commands(cluster, page, has_servers, &|| strain(cluster, platform)).map(drop))
}

/// Returns a preset with these of the [`CLIENTS`]. Each component has one pod and a small CPU request, so that all fit one node.
fn on_one_node(name: &str, line: Line, clients: &[&str]) -> Platform {
    let mut values = json!({ "platform": { "version": line.version() }, "topics": { "greetings": {} } });
    for section in CLIENTS.into_iter().chain(["kafka", if name == "zookeeper" { name } else { "kraft" }]) {
        let is_enabled = clients.contains(&section) || !CLIENTS.contains(&section);
        values[section] =
            json!({ "enabled": is_enabled, "replicas": 1, "resources": { "requests": { "cpu": "100m" } } });
    }
    let mut platform = Platform::of_profile(name, "default", &["--name", "cp"]).changed(&values);
    platform.name = "cp".to_owned();
    platform
}

fn preset(stand: &mut Stand, name: &str, line: Line, clients: &[&str], values: Value) -> Result<String> {
    equip(stand, line, 64)?;
    let (cluster, platform) = (&stand.cluster, on_one_node(name, line, clients).changed(&values));
    gauge::during(cluster, || {
        Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
        strain(cluster, &platform.name)
    })
}
