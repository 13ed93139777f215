use std::fs::{self, OpenOptions};
use std::io::{ErrorKind, Write};
use std::path::Path;

use anyhow::anyhow;
use kube_verdict::source::{Findings, visible};

use super::schema::TITLE;
use super::{Failure, Output, input, json_schema};
use crate::cli::{Init, Input, Preset};
use crate::key_help::read_values;
use crate::model::part::format::ClusterId;
use crate::values::text_scalar;

const LAPTOP: &str = include_str!("../../values/laptop.yaml");
const PRODUCTION: &str = include_str!("../../values/production.yaml");
const SECURE: &str = include_str!("../../values/secure.yaml");
const ENTERPRISE: &str = include_str!("../../values/enterprise.yaml");
const ZOOKEEPER: &str = include_str!("../../values/zookeeper.yaml");
const CLASSIC: &str = include_str!("../../values/classic.yaml");
const TWEETS: &str = include_str!("../../values/tweets.yaml");

/// Runs `cpgen init`.
pub fn run(args: &Init, output: &mut Output) -> Result<(), Failure> {
    let text = starter(args)?;
    if args.output == Path::new("-") {
        output.text = text.into_bytes();
        return Ok(());
    }
    let folder = args.output.parent().unwrap_or(Path::new(""));
    let schema = folder.join("values.schema.json");
    if args.output == schema {
        return Err(Failure::Usage(format!(
            "{} is where the schema goes; name the values otherwise",
            schema.display()
        )));
    }
    // A Helm chart has a file with this name too. cpgen's own schema is replaced, so that a second platform fits here.
    let is_foreign = fs::read_to_string(&schema).is_ok_and(|text| !text.contains(&format!("\"title\": \"{TITLE}\"")));
    if is_foreign && !args.force {
        return Err(Failure::Usage(format!("{} is not cpgen's; add --force to replace it", schema.display())));
    }
    write(&args.output, &text, args.force)?;
    fs::write(&schema, json_schema()).map_err(|error| Failure::io("write", &schema, error))?;
    let (shown, schema) = (visible(args.output.display()), visible(schema.display()));
    let flag = if args.output == Path::new(input::USUAL_FILE) { String::new() } else { format!(" -f {shown}") };
    output.messages = format!("wrote {shown} and {schema}; render it with: cpgen render{flag}\n");
    if matches!(args.preset, Preset::Enterprise | Preset::Kraft) {
        output.messages += "note: the enterprise edition has never run with cpgen, so try it on a test cluster first\n";
    }
    Ok(())
}

/// Returns the preset with the name and the namespace filled in, and with a new cluster id for Kafka.
fn starter(args: &Init) -> Result<String, Failure> {
    let preset = match args.preset {
        Preset::Laptop | Preset::Quickstart => LAPTOP,
        Preset::Production => PRODUCTION,
        Preset::Secure => SECURE,
        Preset::Enterprise | Preset::Kraft => ENTERPRISE,
        Preset::Zookeeper => ZOOKEEPER,
        Preset::Tweets => TWEETS,
        Preset::Classic => CLASSIC,
    };
    let mut findings = Findings::default();
    let flags = Input { name: Some(args.name.clone()), namespace: args.namespace.clone(), ..Input::default() };
    let tree = input::tree(&flags, &mut findings)?;
    read_values(&tree, &mut findings)?;
    let mut text = String::from("# yaml-language-server: $schema=values.schema.json\n");
    let has_all_components = matches!(args.preset, Preset::Quickstart | Preset::Kraft);
    for line in preset.lines() {
        match line {
            "  enabled: false" if has_all_components => text.push_str("  enabled: true\n"),
            _ if line.starts_with("# yaml-language-server:") || line.starts_with("namespace:") => {}
            _ if line.starts_with("name:") => {
                text.push_str(&format!("name: {}\n", text_scalar(&args.name)));
                if let Some(namespace) = &args.namespace {
                    text.push_str(&format!("namespace: {}\n", text_scalar(namespace)));
                }
            }
            "kraft:" => text.push_str(&format!("kraft:\n  clusterId: {} # must never change\n", new_cluster_id()?)),
            _ => text.push_str(&format!("{line}\n")),
        }
    }
    Ok(text)
}

/// Returns a random cluster id, as `kafka-storage random-uuid` does. Each cluster needs its own: brokers refuse disks and
/// controllers of another one.
fn new_cluster_id() -> Result<String, Failure> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| Failure::Io(anyhow!("cannot get random numbers: {error}")))?;
    Ok(ClusterId::of(bytes).0)
}

fn write(path: &Path, text: &str, force: bool) -> Result<(), Failure> {
    let mut options = OpenOptions::new();
    options.write(true);
    if force {
        options.create(true).truncate(true)
    } else {
        options.create_new(true)
    };
    match options.open(path).and_then(|mut file| file.write_all(text.as_bytes())) {
        Ok(()) => Ok(()),
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            Err(Failure::Usage(format!("{} exists; add --force to replace it", path.display())))
        }
        Err(error) => Err(Failure::io("write", path, error)),
    }
}
