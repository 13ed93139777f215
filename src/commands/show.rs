use std::collections::BTreeSet;

use kube_verdict::pod::{containers, items};
use kube_verdict::source::{Findings, visible};
use kube_verdict::yaml;
use serde_json::Value;

use super::explain::find;
use super::input::{self, wrong_flag};
use super::schema::{commented, raw};
use super::{Failure, Output, commented_defaults, exceptions, json_schema};
use crate::check::Checked;
use crate::cli::{Connection, DiagramFormat, Input, Live, RequirementFormat, Show};
use crate::key_help::read_values;
use crate::model::resolved::{Audience, Endpoint};
use crate::model::{Platform, Values};
use crate::overview::{self, bytes, cores};
use crate::pipeline::manifests;
use crate::render::Templates;
use crate::values::{Entry, Map, Node, Tree, nearest, write};

/// Runs `cpgen show`.
pub fn run(args: &Show, output: &mut Output) -> Result<(), Failure> {
    let text = match args {
        Show::Values { path, input, live, .. } if live.live => {
            let (path, input) = key_or_name(path.as_deref(), input, output);
            super::history::values(path, &input, live, output)?
        }
        Show::Values { live: Live { connection: Connection { context, kubeconfig, .. }, .. }, .. }
            if context.is_some() || kubeconfig.is_some() =>
        {
            return Err(Failure::Usage("--context and --kubeconfig need --live".to_owned()));
        }
        Show::Values { path, origin, defaults: true, .. } => values(None, path.as_deref(), *origin)?,
        Show::Values { path, input, origin, .. } => {
            let (path, input) = key_or_name(path.as_deref(), input, output);
            let input = input::find(&input, output).or_else(|| input::has_flags(&input).then_some(input));
            values(input.as_ref(), path, *origin)?
        }
        Show::Endpoints { input, json } => endpoints(input, *json, output)?,
        Show::Connections { input, json } => super::client::connections(input, *json, output)?,
        Show::Client(args) => super::client::show(args, output)?,
        Show::Images { input } => images(input, output)?,
        Show::Programs { input, json } => programs(input, *json, output)?,
        Show::Requirements { input, output: format } => requirements(input, *format, output)?,
        Show::Resources { input } => resources(input, output)?,
        Show::Diagram { input, output: format } => diagram(input, *format, output)?,
        Show::Alerts { input } => alerts(input, output)?,
        Show::Dashboards { dashboard, input } => dashboards(input, dashboard.as_deref(), output)?,
        Show::Schema => json_schema(),
        Show::Templates { path } => templates(path.as_deref())?,
    };
    output.text = text.into_bytes();
    Ok(())
}

/// Returns the key to show and the input. A word that is no key is the name of the platform: `cpgen show values demo`.
fn key_or_name<'a>(word: Option<&'a str>, input: &Input, output: &mut Output) -> (Option<&'a str>, Input) {
    let Node::Map(keys) = &crate::model::defaults().node else { return (word, input.clone()) };
    let is_name =
        |word: &&str| input.name.is_none() && !keys.contains_key(*word) && !word.is_empty() && !word.contains('.');
    let Some(name) = word.filter(is_name) else { return (word, input.clone()) };
    let near = nearest(name, keys.keys().map(String::as_str)).map(|key| format!("; for the key, write `{key}`"));
    let near = near.unwrap_or_default();
    output.messages.push_str(&format!("note: `{name}` is not a key, so it is the name of the platform{near}\n"));
    (None, Input { name: Some(name.to_owned()), ..input.clone() })
}

/// Returns the values of `input`, or the commented defaults if there is none. With a `path`, only the value there.
fn values(input: Option<&Input>, path: Option<&str>, origin: bool) -> Result<String, Failure> {
    let path = key_path(path)?;
    let is_commented = input.is_none() && !origin;
    if is_commented && path.is_empty() {
        return Ok(commented_defaults());
    }
    let input = input.cloned().unwrap_or_default();
    let mut findings = Findings::default();
    let tree = input::tree(&input, &mut findings)?;
    read_values(&tree, &mut findings)?;
    let Some(tree) = only(tree, &path) else {
        let sentence = format!("`{}` is not set", path.join("."));
        return Err(wrong_flag("show values", sentence, "run `cpgen show values` to see all".to_string()));
    };
    Ok(if is_commented { commented(&tree.to_json()).trim_start().to_string() } else { write(&tree, origin) })
}

pub(super) fn key_path(key: Option<&str>) -> Result<Vec<String>, Failure> {
    let Some(key) = key else { return Ok(Vec::new()) };
    Ok(find(&raw(), &serde_json::to_value(Values::default()).unwrap_or_default(), key)?.path)
}

/// Returns the tree with only the value at `path`, or `None` if there is none.
pub(super) fn only(mut tree: Tree, path: &[String]) -> Option<Tree> {
    if let (Some((key, rest)), Node::Map(map)) = (path.split_first(), &mut tree.node) {
        let Entry { key: place, value } = map.swap_remove(key)?;
        let entry = Entry { key: place, value: only(value, rest)? };
        *map = Map::from([(key.clone(), entry)]);
    }
    Some(tree)
}

/// Returns the platform that a command line describes.
fn platform(input: &Input, output: &mut Output, findings: &mut Findings) -> Result<Platform, Failure> {
    let input = input::or_defaults(input, output);
    input::platform(&input::tree(&input, findings)?, &input, &exceptions::read(&[])?, findings)
}

/// Returns the platform that a command line describes, and its objects.
fn objects(input: &Input, output: &mut Output) -> Result<(Platform, Checked), Failure> {
    let mut findings = Findings::default();
    let platform = platform(input, output, &mut findings)?;
    let checked = manifests(&platform, &Templates::default(), &mut findings)?;
    output.warn(findings);
    Ok((platform, checked))
}

fn endpoints(input: &Input, json: bool, output: &mut Output) -> Result<String, Failure> {
    let mut findings = Findings::default();
    let platform = platform(input, output, &mut findings)?;
    output.warn(findings);
    let all: Vec<&Endpoint> = platform.instances.iter().flat_map(|instance| &instance.endpoints).collect();
    if json {
        return Ok(serde_json::to_string_pretty(&all).unwrap_or_default() + "\n");
    }
    let cells = all.iter().map(|endpoint| {
        let from = if endpoint.audience == Audience::Inside { "inside" } else { "outside" };
        let (component, purpose) = (visible(&endpoint.component), visible(&endpoint.purpose));
        [component, from.into(), purpose, endpoint.protocol.into(), visible(&endpoint.address)]
    });
    Ok(table(["COMPONENT", "FROM", "PURPOSE", "PROTOCOL", "ADDRESS"], cells.collect()))
}

/// Returns a table whose columns are as wide as their widest cell, as kubectl prints it.
pub(super) fn table<const N: usize>(head: [&str; N], rows: Vec<[String; N]>) -> String {
    let head = head.map(str::to_string);
    let lines: Vec<&[String; N]> = std::iter::once(&head).chain(&rows).collect();
    let width = |column: usize| lines.iter().map(|line| line[column].chars().count()).max().unwrap_or(0);
    let widths: [usize; N] = std::array::from_fn(width);
    let mut text = String::new();
    for line in &lines {
        let cells = line.iter().enumerate().map(|(column, cell)| format!("{cell:<0$}", widths[column] + 3));
        text.push_str(cells.collect::<String>().trim_end());
        text.push('\n');
    }
    text
}

fn images(input: &Input, output: &mut Output) -> Result<String, Failure> {
    let (platform, checked) = objects(input, output)?;
    let of_runner = platform.runner.iter().flat_map(|runner| items(&runner.pod["spec"], "containers"));
    let all: BTreeSet<&str> = checked
        .objects()
        .iter()
        .flat_map(|object| containers(&object.value))
        .map(|container| container.value)
        .chain(of_runner)
        .filter_map(|container| container["image"].as_str())
        .collect();
    Ok(all.into_iter().map(|image| format!("{}\n", visible(image))).collect())
}

fn programs(input: &Input, json: bool, output: &mut Output) -> Result<String, Failure> {
    let (_, checked) = objects(input, output)?;
    let programs = overview::programs(&checked);
    if json {
        return Ok(serde_json::to_string_pretty(&programs).unwrap_or_default() + "\n");
    }

    let paragraphs = programs.iter().map(|program| {
        let pods = Vec::from_iter(program.pods.iter().map(visible)).join(", ");
        let (name, purpose) = (visible(&program.name), visible(&program.purpose));
        format!("{name}\n  purpose  {purpose}\n  pods     {pods}\n  sha256   {}\n", program.sha256)
    });
    Ok(Vec::from_iter(paragraphs).join("\n"))
}

fn requirements(input: &Input, format: RequirementFormat, output: &mut Output) -> Result<String, Failure> {
    let (platform, checked) = objects(input, output)?;
    let all = overview::requirements(&platform, &checked);
    if format == RequirementFormat::Yaml {
        return Ok(overview::samples(&all, &platform, &checked));
    }
    let cells = all.iter().map(|one| {
        let keys = one.keys.keys().map(String::as_str).collect::<Vec<_>>().join(", ");
        [one.kind.to_owned(), visible(&one.name), visible(keys), visible(&one.used_by)]
    });
    Ok(table(["KIND", "NAME", "KEYS", "USED BY"], cells.collect()))
}

fn resources(input: &Input, output: &mut Output) -> Result<String, Failure> {
    let (platform, checked) = objects(input, output)?;
    let rows = overview::resources(&platform, &checked).into_iter().map(|one| {
        let limit = one.limit.map_or("none".to_owned(), bytes);
        [visible(&one.component), one.pods.to_string(), cores(one.cpu), bytes(one.memory), limit, bytes(one.storage)]
    });
    Ok(table(["COMPONENT", "PODS", "CPU", "MEMORY", "MEMORY LIMIT", "STORAGE"], rows.collect()))
}

fn diagram(input: &Input, format: DiagramFormat, output: &mut Output) -> Result<String, Failure> {
    let (platform, checked) = objects(input, output)?;
    let picture = overview::picture(&platform, &checked);
    Ok(match format {
        DiagramFormat::Svg => overview::diagram::svg(&picture),
        DiagramFormat::Mermaid => overview::diagram::mermaid(&picture),
    })
}

/// Returns the objects of a platform with monitoring.
fn monitored(input: &Input, output: &mut Output) -> Result<Checked, Failure> {
    let mut input = input::or_defaults(input, output);
    input.set.push("monitoring.enabled=true".to_owned());
    Ok(objects(&input, output)?.1)
}

fn alerts(input: &Input, output: &mut Output) -> Result<String, Failure> {
    let checked = monitored(input, output)?;
    let mut text = String::new();
    for object in checked.objects().iter().filter(|object| object.kind() == "PrometheusRule") {
        yaml::write(&object.value["spec"], &mut text);
    }
    Ok(text)
}

fn dashboards(input: &Input, name: Option<&str>, output: &mut Output) -> Result<String, Failure> {
    let checked = monitored(input, output)?;
    let prefix = "monitoring/dashboard-";
    let all: Vec<(&str, &Value)> = checked
        .objects()
        .iter()
        .filter_map(|object| {
            let name = object.template.strip_prefix(prefix)?.strip_suffix(".yaml")?;
            Some((name, object.value["data"].as_object()?.values().next()?))
        })
        .collect();
    let Some(wanted) = name else {
        return Ok(all.iter().map(|(name, _)| format!("{name}\n")).collect());
    };
    if let Some((_, json)) = all.iter().find(|(name, _)| *name == wanted) {
        return Ok(json.as_str().unwrap_or_default().to_owned());
    }
    let names: Vec<&str> = all.iter().map(|(name, _)| *name).collect();
    let fix = match nearest(wanted, names.iter().copied()) {
        Some(near) => format!("write `{near}`"),
        None => format!("take one of {}", names.join(", ")),
    };
    Err(wrong_flag("show dashboards", format!("this platform has no dashboard `{wanted}`"), fix))
}

fn templates(path: Option<&str>) -> Result<String, Failure> {
    let known = Templates::built_in();
    let Some(path) = path else {
        return Ok(known.iter().map(|path| format!("{path}\n")).collect());
    };
    match Templates::default().text(path) {
        Some(text) => Ok(text.to_string()),
        None => {
            let fix = match nearest(path, known.iter().copied()) {
                Some(near) => format!("write `{near}`"),
                None => "`cpgen show templates` lists them".to_string(),
            };
            Err(wrong_flag("show templates", format!("there is no template `{path}`"), fix))
        }
    }
}
