use kube_verdict::source::nearest;
use kube_verdict::text::dns_1035_label;

use super::chart::{CHARTS, Chart, chart};
use super::clusters;
use super::component::shared;
use super::document::ReleaseValues;
use super::part::Part;
use crate::import::Imported;
use crate::import::engine::draft::Draft;
use crate::import::engine::report::{Fate, Line, Report};
use crate::import::engine::write::write;
use crate::import::engine::{Writer, helm, walk};
use crate::model::part::lines;
use crate::values::{Node, Tree};

/// The options of an import on the command line.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The name of the Helm release.
    pub release: Option<String>,
    /// Its namespace.
    pub namespace: Option<String>,
    /// The subchart that was installed without the umbrella chart.
    pub component: Option<String>,
    /// True if cpgen's own names are used instead of the release's.
    pub fresh: bool,
    /// The version of Confluent Platform to upgrade to.
    pub upgrade_to: Option<String>,
}

/// Facts about the whole release.
pub struct Release<'a> {
    /// The options on the command line.
    pub options: &'a Options,
    /// Its name.
    pub name: String,
    /// All values.
    pub values: &'a Tree,
    /// The subchart, if there is no umbrella chart.
    pub single: Option<&'static Chart>,
    /// The number of brokers.
    pub brokers: u64,
    /// The version of Confluent Platform that is rendered.
    pub version: String,
    /// True if the brokers have the enterprise edition.
    pub enterprise: bool,
}

/// The version of the chart's own images.
pub const VERSION: &str = "6.1.0";
/// The number of brokers if the values have none. It is also assumed for a Kafka outside of the release.
const BROKERS: u64 = 3;
/// The maximum number of brokers in cpgen.
const MOST_BROKERS: u64 = 1000;

impl<'a> Release<'a> {
    fn new(found: &'a ReleaseValues, options: &'a Options) -> Release<'a> {
        let mut release = Release {
            options,
            name: found.release.clone().unwrap_or_else(|| "cp".into()),
            values: &found.values,
            single: found.single,
            brokers: BROKERS,
            version: VERSION.into(),
            enterprise: true,
        };
        let at = |path: &[&str]| release.part("cp-kafka").and_then(|part| helm::text(part.get(path)?));
        let brokers = at(&["brokers"]).and_then(|text| text.parse().ok()).filter(|count| *count > 0);
        let image = at(&["image"]);
        let tags = CHARTS.iter().filter_map(|chart| release.part(chart.name)?.get(&["imageTag"]));
        let tag = at(&["imageTag"]).into_iter().chain(tags.filter_map(helm::text)).find(|tag| is_known(tag));
        release.brokers = brokers.unwrap_or(BROKERS).min(MOST_BROKERS);
        release.version = options.upgrade_to.clone().or(tag).unwrap_or_else(|| VERSION.into());
        let community = |image: String| image.contains("cp-kafka") || image.contains("community");
        release.enterprise = image.is_none_or(|image| !community(image));
        release
    }

    /// Returns the user's values for a chart, if there are any.
    fn part(&self, name: &str) -> Option<&'a Tree> {
        match self.single {
            Some(chart) if chart.name == name => Some(self.values),
            // Without the umbrella chart, the values of ZooKeeper are below those of `cp-kafka`.
            Some(chart) if chart.name == "cp-kafka" && name == "cp-zookeeper" => self.values.get(&[name]),
            Some(_) => None,
            None => self.values.get(&[name]),
        }
    }

    /// True if it keeps brokers of a version that cpgen does not render.
    pub fn is_too_old(&self) -> bool {
        let tag = self.part("cp-kafka").and_then(|part| helm::text(part.get(&["imageTag"])?));
        self.adopts() && self.has("cp-kafka") && tag.is_some_and(|tag| is_version(&tag) && !is_known(&tag))
    }

    /// True if names, disks and addresses of the release are kept.
    pub fn adopts(&self) -> bool {
        !self.options.fresh
    }

    /// True if the release has this chart and it is not switched off.
    pub fn has(&self, name: &str) -> bool {
        let is_there = match self.single {
            Some(chart) => chart.name == name || (chart.name == "cp-kafka" && name == "cp-zookeeper"),
            None => true,
        };
        let enabled = self.part(name).and_then(|part| helm::truth(part.get(&["enabled"])?)).unwrap_or(true);
        let kafka_wants = || {
            let scope = self.part("cp-kafka").and_then(|part| helm::truth(part.get(&["cp-zookeeper", "enabled"])?));
            name != "cp-zookeeper" || scope.unwrap_or(true)
        };
        is_there && enabled && kafka_wants()
    }

    /// True if an address is that of one of the release's own Services.
    pub fn is_own(&self, address: &str) -> bool {
        let host = address.rsplit("://").next().unwrap_or_default();
        host.starts_with(&format!("{}-cp-", self.name)) || (host.starts_with(&self.name) && host.contains("-headless"))
    }
}

/// True if a tag begins with a version of three numbers.
pub fn is_version(tag: &str) -> bool {
    let core = tag.split('-').next().unwrap_or_default();
    let numbers: Vec<&str> = core.split('.').collect();
    numbers.len() == 3 && numbers.iter().all(|n| (1..=3).contains(&n.len()) && n.bytes().all(|b| b.is_ascii_digit()))
}

/// True if cpgen renders this version: 6.0 or newer. The images of 6.0 are configured like later ones.
pub fn is_known(tag: &str) -> bool {
    is_version(tag) && minor(tag) >= lines::Line::OLDEST.minor()
}

/// Returns the major and minor version.
pub fn minor(version: &str) -> (u32, u32) {
    let mut numbers = version.split('.').map_while(|number| number.parse().ok());
    (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0))
}

/// Converts the values of a release to a values file.
pub fn convert(found: ReleaseValues, options: &Options) -> Imported {
    let release = Release::new(&found, options);
    let mut report = Report { lines: found.lines.clone(), notes: Vec::new() };
    let mut draft = head(&release, &found);
    let names = CHARTS.iter().map(|chart| chart.name.to_string());
    let further = match &release.values.node {
        Node::Map(map) if release.single.is_none() => {
            map.keys().filter(|key| matches!(chart(key), Some((_, Some(_))))).cloned().collect()
        }
        _ => Vec::new(),
    };
    let further: Vec<String> = further;
    for name in names.chain(further.iter().cloned()) {
        let Some((chart, cluster)) = chart(&name) else { continue };
        let cluster = clusters::placed(&release, chart, cluster, &further, &mut draft);
        convert_chart(&release, chart, cluster, &name, &mut draft, &mut report);
    }
    clusters::separate(&mut draft);
    if release.single.is_none() {
        beside_the_charts(release.values, &mut report);
    }
    keep_ids(&release, &mut draft);
    report.lines.iter_mut().for_each(|line| suspect_fork(release.values, line));
    shared::notes(&release, &draft, &mut report);
    report.sort();
    Imported { text: shared::header(&release, &found.values) + &write(&draft), report }
}

/// Writes the ids that the chart has derived. On an external Kafka, cpgen derives none, and another id would start a second cluster.
fn keep_ids(release: &Release, draft: &mut Draft) {
    let ids: [(&str, &[&str], &str); 4] = [
        ("cp-kafka-connect", &["connect", "groupId"], &release.name),
        ("cp-ksql-server", &["ksql", "serviceId"], &release.name),
        ("cp-schema-registry", &["schemaRegistry", "config", "schema.registry.group.id"], "schema-registry"),
        ("cp-schema-registry", &["schemaRegistry", "config", "kafkastore.topic"], "_schemas"),
    ];
    let is_external = release.adopts() && draft.item(&["external", "kafka"]).is_some();
    for (_, path, id) in ids.into_iter().filter(|(chart, ..)| is_external && release.has(chart)) {
        if draft.get(path).is_none() {
            draft.set(path, id, "what the release runs with");
        }
    }
}

/// Opens the line of an unknown key about TLS or logins. A fork of the chart may read it, and the takeover would drop its effect.
fn suspect_fork(values: &Tree, line: &mut Line) {
    const WORDS: [&str; 9] = ["ssl", "tls", "sasl", "auth", "jaas", "keystore", "truststore", "kerberos", "scram"];
    let (path, key) = (Vec::from_iter(line.key.split('.')), line.key.to_lowercase());
    let is_off = |length: usize| {
        let switch = values.get(&[&path[..length], &["enabled"]].concat()).or(values.get(&path[..length]));
        switch.and_then(helm::truth) == Some(false)
    };
    if matches!(line.fate, Fate::Unknown(_))
        && WORDS.iter().any(|word| key.contains(word))
        && !(1..=path.len()).any(is_off)
    {
        let why = "Confluent's chart ignores this key. If you run a fork that reads it, set TLS and logins in the values before the takeover";
        line.fate = Fate::Open(why.into());
    }
}

fn head(release: &Release, found: &ReleaseValues) -> Draft {
    let mut draft = Draft::default();
    let is_name = release.name.len() <= 32 && dns_1035_label(&release.name).is_empty();
    draft.set(&["name"], if is_name { release.name.as_str() } else { "cp" }, "");
    if let Some(namespace) = release.options.namespace.as_ref().or(found.namespace.as_ref()) {
        draft.set(&["namespace"], namespace.as_str(), "");
    }
    if release.adopts() {
        draft.set(&["naming", "style"], "cp-helm-charts", "its names, selectors, ports and PVCs are kept");
        draft.set(&["naming", "release"], release.name.as_str(), "");
    }
    draft.set(&["platform", "version"], release.version.as_str(), "");
    let edition = if release.enterprise { "enterprise" } else { "community" };
    draft.set(&["platform", "edition"], edition, "which images and reporters it has; only cp-server needs a licence");
    draft.set(&["platform", "metadata"], "zookeeper", "the chart knows nothing else");
    draft.section("images");
    for chart in CHARTS {
        draft.section(chart.section);
    }
    draft
}

fn convert_chart(
    release: &Release,
    chart: &'static Chart,
    cluster: Option<&str>,
    name: &str,
    draft: &mut Draft,
    report: &mut Report,
) {
    let nothing = Tree::empty_map(release.values.place.clone());
    let own = if name == chart.name { release.part(chart.name) } else { release.values.get(&[name]) };
    let nested = release.single.is_some_and(|single| single.name != chart.name);
    let prefix = if release.single.is_some() && !nested { String::new() } else { name.to_string() };
    let values = own.unwrap_or(&nothing);
    if let Node::Scalar { .. } | Node::List(_) = values.node {
        let fate = Fate::Open(format!("a chart's values are a map, and this is {}", values.described()));
        report.lines.push(Line { key: name.to_string(), place: values.place.clone(), fate });
    }
    if own.is_some_and(helm::is_nothing) {
        let fate = Fate::Default("it sets nothing".into());
        report.lines.push(Line { key: name.to_string(), place: values.place.clone(), fate });
    }
    let first = report.lines.len();
    let mut part = Part { chart, cluster, values, release, name: prefix.clone(), draft, report, jvm: Vec::new() };
    walk(&mut part, &[chart.rows, shared::ROWS], &prefix, values);
    if !part.truth("enabled", true) || name == chart.name && !release.has(chart.name) {
        for line in part.report.lines[first..].iter_mut().filter(|line| matches!(line.fate, Fate::Open(_))) {
            line.fate = Fate::Dropped("the chart is turned off".into());
        }
    }
    if name == chart.name && !release.has(chart.name) {
        if clusters::is_taken(&part) {
            return;
        }
        part.set(&["enabled"], false, part.get("enabled").map_or(String::new(), |hit| hit.origin()));
        return;
    }
    if !part.truth("enabled", true)
        && let Some(hit) = part.get("enabled")
    {
        part.set(&["enabled"], false, hit.origin());
    }
    (chart.finish)(&mut part);
    shared::finish(&mut part);
}

/// Reports the keys beside the charts. It is a common mistake to write a subchart's key there, where Helm ignores it.
fn beside_the_charts(values: &Tree, report: &mut Report) {
    let Node::Map(map) = &values.node else { return };
    for (key, entry) in map.iter().filter(|(key, _)| chart(key).is_none()) {
        let owner = CHARTS.iter().find(|chart| chart.rows.iter().any(|row| row.key.split('.').next() == Some(key)));
        let near = match owner {
            Some(chart) => Some(format!("{}.{key}", chart.name)),
            None => nearest(key, CHARTS.iter().map(|chart| chart.name)).map(str::to_string),
        };
        unknown(key, &entry.value, &near, report);
    }
}

fn unknown(key: &str, tree: &Tree, near: &Option<String>, report: &mut Report) {
    match &tree.node {
        Node::Map(map) if !map.is_empty() => {
            map.iter().for_each(|(inner, entry)| unknown(&format!("{key}.{inner}"), &entry.value, near, report));
        }
        _ => {
            let fate = Fate::Unknown(near.clone());
            report.lines.push(Line { key: key.to_string(), place: tree.place.clone(), fate });
        }
    }
}
