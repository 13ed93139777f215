//! What a release keeps when it is taken over: names, PVCs, ids, listeners and passwords. The rest is converted as for a new
//! platform.

use std::collections::BTreeMap;

use indexmap::IndexMap;
use kafka_verdict::properties::read;
use kube_verdict::pod::items;
use kube_verdict::source::{Finding, Findings, excerpt};
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::appended;
use super::live::{self, INSTANCE};
use crate::import::engine::helm;
use crate::import::platform::input::{Input, Object, refusal};
use crate::import::platform::{Conversion, Options};
use crate::import::properties::property;
use crate::model::Values;
use crate::model::part::sasl::Mechanism;
use crate::secrets::{Secret, decode, login};

const OBJECTS: &str = "give all of `kubectl get statefulset,configmap,service,secret,pdb,networkpolicy -l app.kubernetes.io/instance=RELEASE -o yaml`";
const MIRROR: &str = "import it without --in-place, and move by mirroring";
/// The chart's script puts the name of the pod in this place.
const OWN_HOST: &str = "advertised-address-placeholder";

/// What the takeover needs beside the values.
pub(crate) struct Kept {
    pub release: String,
    pub namespace: String,
    /// The objects of the release, without Secrets.
    pub objects: Vec<Value>,
    /// The listeners whose addresses are not the names of the pods.
    pub exposed: Vec<String>,
    /// The properties of each StatefulSet, by its name. `None` for a value that only its pods know.
    pub properties: BTreeMap<String, IndexMap<String, Option<String>>>,
    /// The name of the Secret with the JAAS lines and other passwords, and its content.
    pub secret: String,
    pub passwords: Secret,
}

/// A StatefulSet with pods.
struct Nodes<'a> {
    object: &'a Object,
    json: Value,
    properties: IndexMap<String, String>,
    /// The properties whose values only the pods know.
    hidden: Vec<String>,
    /// The properties from a Secret that must stay in one.
    confidential: Vec<(String, String)>,
}

fn refuse<T>(object: &Object, sentence: impl Into<String>, fix: &str) -> Result<T, Findings> {
    Err(refusal(Finding::error("not-in-place", &object.hit.key, sentence, fix), Some(&object.hit.place)))
}

pub(crate) fn in_place(input: &Input, options: &Options) -> Result<(Conversion, Kept), Findings> {
    let options = Options { is_in_place: true, ..options.clone() };
    let Some((mut conversion, release)) = live::convert(input, &options)? else {
        return Err(input.lacks("bitnami", "StatefulSets of Bitnami's chart for Kafka", OBJECTS));
    };
    let all = input.objects();
    let own: Vec<&Object> = all.iter().filter(|one| one.is_beside(&release)).collect();
    let is_of_release = |one: &&&Object| one.label(INSTANCE).as_ref() == Some(&release.name);
    let has_pods =
        |set: &&&Object| live::container(set, "kafka").is_some() && set.spec.text("replicas").as_deref() != Some("0");
    let sets = own.iter().filter(is_of_release).filter(has_pods).map(|set| Nodes::new(set, &own));
    let sets: Vec<Nodes> = sets.collect::<Result<_, _>>()?;
    let Some(controllers) = sets.iter().find(|set| set.has_role("controller")) else {
        return refuse(
            &release,
            "the release has no KRaft controllers",
            &format!("migrate it with the chart first, or {MIRROR}"),
        );
    };
    let Some(namespace) = release.namespace.clone() else { return refuse(&release, "this is no live object", OBJECTS) };
    let c = &mut conversion;
    let source = Source { objects: &own };
    controllers.keep_quorum(c, &source)?;
    let mut kept = Kept {
        objects: own
            .iter()
            .filter(is_of_release)
            .filter(|one| one.kind != "Secret")
            .map(|one| helm::json(&one.hit.tree))
            .collect(),
        secret: live::secret_name(c),
        release: release.name.clone(),
        namespace,
        exposed: Vec::new(),
        properties: sets.iter().map(|set| (set.object.name.clone(), set.all_properties())).collect(),
        passwords: Secret::default(),
    };
    for set in &sets {
        set.keep_names(c, controllers)?;
        set.keep_listeners(c, &source, &mut kept)?;
        let confidential =
            set.confidential.iter().map(|(name, value)| (appended::key(set.object, name), value.clone()));
        kept.passwords.keys.extend(confidential);
    }
    c.note("`cpgen plan takeover` replaces the pods. Never apply these values to the release in another way");
    Ok((conversion, kept))
}

/// The objects in the namespace of the release.
struct Source<'a> {
    objects: &'a [&'a Object],
}

impl Source<'_> {
    /// Returns a key of a Secret that a StatefulSet reads, from a variable or from a volume.
    fn secret(&self, set: &Nodes, variable: &str, key: &str) -> Result<String, Findings> {
        let named = set.variable(variable).map(|one| &one["valueFrom"]["secretKeyRef"]).filter(|at| at.is_object());
        let key = named.and_then(|at| at["key"].as_str()).unwrap_or(key);
        let volumes = set.json["spec"]["template"]["spec"]["volumes"].to_string();
        let is_read = |one: &&&Object| match named {
            Some(at) => at["name"] == one.name.as_str(),
            None => volumes.contains(&format!("\"{}\"", one.name)),
        };
        let mut secrets = self.objects.iter().filter(|one| one.kind == "Secret").filter(is_read);
        match secrets.find_map(|one| decode(helm::json(&one.hit.tree)["data"][key].as_str()?)) {
            Some(text) => Ok(text.trim_end_matches('\n').to_owned()),
            None => refuse(
                set.object,
                format!("the Secret with the key `{}` is not in the input", excerpt(key)),
                &format!("{OBJECTS}, and a Secret of your own"),
            ),
        }
    }

    /// Returns a JAAS line of the chart, with passwords in the places that its script fills.
    fn filled(&self, set: &Nodes, line: &str) -> Result<String, Findings> {
        let mut pieces: Vec<String> = line.split('"').map(str::to_owned).collect();
        for piece in pieces.iter_mut().filter(|piece| piece.contains("password-placeholder")) {
            *piece = match piece.strip_prefix("password-placeholder-").and_then(|number| number.parse().ok()) {
                Some(number) => {
                    let all = self.secret(set, "KAFKA_CLIENT_PASSWORDS", "client-passwords")?;
                    let own = all.split([',', ';', ' ']).filter(|one| !one.is_empty()).nth(number);
                    own.map(str::to_owned).map_or_else(
                        || refuse(set.object, "a user has no password", "add it to `client-passwords`"),
                        Ok,
                    )?
                }
                None if piece.starts_with("controller") => {
                    self.secret(set, "KAFKA_CONTROLLER_PASSWORD", "controller-password")?
                }
                None => self.secret(set, "KAFKA_INTER_BROKER_PASSWORD", "inter-broker-password")?,
            };
        }
        Ok(pieces.join("\""))
    }
}

impl<'a> Nodes<'a> {
    fn new(object: &'a Object, others: &[&Object]) -> Result<Nodes<'a>, Findings> {
        let appended = appended::secret_config(object, others.iter().copied())
            .or_else(|sentence| refuse(object, sentence, &format!("{OBJECTS}, and that Secret")))?
            .properties;
        let confidential =
            appended.iter().filter(|(name, value)| appended::is_confidential(name, value)).cloned().collect();
        let json = helm::json(&object.hit.tree);
        let volumes: Vec<&Value> = items(&json["spec"]["template"]["spec"], "volumes").collect();
        let is_mounted = |one: &&&Object| {
            one.kind == "ConfigMap" && volumes.iter().any(|volume| volume["configMap"]["name"] == one.name.as_str())
        };
        let files = others
            .iter()
            .filter(is_mounted)
            .filter_map(|map| Some(helm::json(&map.hit.tree)["data"]["server.properties"].as_str()?.to_owned()));
        let entries = files.flat_map(|file| read(&file)).map(|entry| (entry.name, entry.value.trim_end().to_owned()));
        let variables = items(&json["spec"]["template"]["spec"], "containers").flat_map(|one| items(one, "env"));
        let mut properties: IndexMap<String, String> = entries.chain(appended).collect();
        let mut hidden = Vec::new();
        for variable in variables {
            let Some(name) = variable["name"].as_str().and_then(|name| name.strip_prefix("KAFKA_CFG_")) else {
                continue;
            };
            if let Some(value) = variable["value"].as_str() {
                properties.insert(property(name), value.to_owned());
            } else if variable["valueFrom"].is_object() {
                hidden.push(property(name));
            }
        }
        hidden.extend(appended::sets_rack(object, others.iter().copied()).then(|| "broker.rack".to_owned()));
        Ok(Nodes { object, properties, hidden, confidential, json })
    }

    fn all_properties(&self) -> IndexMap<String, Option<String>> {
        let known = self.properties.iter().map(|(name, value)| (name.clone(), Some(value.clone())));
        known.chain(self.hidden.iter().map(|name| (name.clone(), None))).collect()
    }

    fn get(&self, property: &str) -> &str {
        self.properties.get(property).map_or("", String::as_str)
    }

    fn has_role(&self, role: &str) -> bool {
        self.get("process.roles").contains(role)
    }

    fn variable(&self, name: &str) -> Option<&Value> {
        let pod = &self.json["spec"]["template"]["spec"];
        items(pod, "containers")
            .chain(items(pod, "initContainers"))
            .flat_map(|one| items(one, "env"))
            .find(|one| one["name"] == name)
    }

    /// Returns the entry for a listener in a property such as `listeners`, without its name.
    fn entry(&self, property: &str, listener: &str) -> Option<&str> {
        let entries = self.get(property).split(',').filter_map(|entry| entry.trim().split_once(':'));
        entries.filter(|(name, _)| name.eq_ignore_ascii_case(listener)).map(|(_, rest)| rest).next()
    }

    fn keep_quorum(&self, c: &mut Conversion, source: &Source) -> Result<(), Findings> {
        let image = items(&self.json["spec"]["template"]["spec"], "containers").find(|one| one["name"] == "kafka");
        let tag = image.and_then(|one| one["image"].as_str()?.split('@').next()?.rsplit(':').next());
        let version = tag.and_then(kafka_verdict::property::Version::parse);
        if version.is_some_and(|version| (version.major, version.minor) < (3, 9)) {
            return refuse(
                self.object,
                "cpgen runs KRaft from Kafka 3.9 on",
                &format!("upgrade the release to version 31 of the chart, or {MIRROR}"),
            );
        }
        let plain = self.variable("KAFKA_KRAFT_CLUSTER_ID").and_then(|one| one["value"].as_str());
        let id = plain
            .map_or_else(|| source.secret(self, "KAFKA_KRAFT_CLUSTER_ID", "cluster-id"), |id| Ok(id.to_owned()))?;
        c.draft.set(&["kraft", "clusterId"], id, "that of the release; it must never change");
        if !self.get("controller.quorum.bootstrap.servers").is_empty() {
            c.draft.set(&["kraft", "quorum"], "dynamic", "as in the release");
            if !c.version.has_joining_controllers() {
                c.version = Values::default().platform.version;
                c.draft.set(&["platform", "version"], c.version.0.as_str(), "a dynamic quorum needs 8.2.1 or later");
                let advice = format!(
                    "a dynamic quorum needs a newer Kafka, so the takeover upgrades to {}. The metadata version stays",
                    c.version.0
                );
                c.open(&self.object.hit.implied("version"), advice);
            }
        }
        let domain = self.get("controller.quorum.bootstrap.servers").to_owned() + self.get("controller.quorum.voters");
        let domain = domain
            .split(',')
            .next()
            .and_then(|first| first.rsplit_once(':')?.0.split_once(".svc."))
            .map(|(_, domain)| domain);
        if let Some(domain) = domain.filter(|domain| *domain != "cluster.local") {
            c.draft.set(&["kubernetes", "clusterDomain"], domain, "as in the addresses of the controllers");
        }
        Ok(())
    }

    fn keep_names(&self, c: &mut Conversion, controllers: &Nodes) -> Result<(), Findings> {
        let (key, section): (&str, &[&str]) = match (self.has_role("broker"), self.has_role("controller")) {
            (false, _) => ("kraft", &["kraft"]),
            (true, false) if controllers.has_role("broker") => ("kafka-brokers", &["kafka", "pools", "brokers"]),
            (true, _) => ("kafka", &["kafka"]),
        };
        let (spec, name, origin) = (&self.json["spec"], &self.object.name, self.object.hit.origin());
        let claims: Vec<&Value> =
            items(spec, "volumeClaimTemplates").filter(|claim| claim["metadata"]["name"] == "data").collect();
        let directory =
            [self.get("log.dirs"), self.get("log.dir")].into_iter().find(|one| !one.is_empty()).unwrap_or_default();
        let main = items(&spec["template"]["spec"], "containers").filter(|one| one["name"] == "kafka");
        let mount = main
            .flat_map(|one| items(one, "volumeMounts"))
            .find(|mount| mount["name"] == "data" && mount["subPath"].is_null());
        let folder = mount.and_then(|mount| directory.strip_prefix(mount["mountPath"].as_str()?)?.strip_prefix('/'));
        let Some(folder) = folder.filter(|folder| {
            !claims.is_empty() && !folder.contains(['/', ',']) && self.get("metadata.log.dir").is_empty()
        }) else {
            return refuse(self.object, "its data is not in one folder of the volume claim template `data`", MIRROR);
        };
        let Some(first) = self.variable("KAFKA_MIN_ID").and_then(|one| one["value"].as_str()?.parse::<u32>().ok())
        else {
            return refuse(
                self.object,
                "its pods do not take their ids from KAFKA_MIN_ID",
                &format!("upgrade the chart, or {MIRROR}"),
            );
        };
        c.draft.set(&[section, &["nodeIds", "first"]].concat(), first, origin.as_str());
        let mut keep = |field: &str, value: Value| c.draft.set(&["naming", "keep", key, field], value, origin.as_str());
        keep("statefulSet", json!(name));
        keep("headlessService", spec["serviceName"].clone());
        keep("selector", spec["selector"]["matchLabels"].clone());
        keep("folder", json!(folder));
        match key {
            "kraft" => keep("claim", json!("data")),
            // The chart names it like its StatefulSets, without their role.
            "kafka" => keep("service", json!(name.rsplit_once('-').map_or(name.as_str(), |(release, _)| release))),
            _ => {}
        }
        let memory = [section, &["resources", "limits", "memory"]].concat();
        if c.draft
            .get(&memory)
            .and_then(|limit| Quantity::parse(limit.as_str()?))
            .is_some_and(|limit| Some(limit) < Quantity::parse("1Gi"))
        {
            c.draft.set(&memory, "1Gi", "more than in the release, for the agents beside Kafka");
        }
        if key != "kraft" {
            // The NetworkPolicy of the release drops the probe's requests to other nodes.
            c.draft.set(
                &["kafka", "probes", "readiness", "timeoutSeconds"],
                15,
                "old pods do not answer the roll gate",
            );
            c.draft.set(&["kafka", "storage", "disk0"], Value::Null, "");
        }
        Ok(())
    }

    fn keep_listeners(&self, c: &mut Conversion, source: &Source, kept: &mut Kept) -> Result<(), Findings> {
        let of_controllers = self.get("controller.listener.names").to_lowercase();
        let between = self.get("inter.broker.listener.name").to_lowercase();
        let names =
            self.get("listeners").split(',').filter_map(|entry| Some(entry.split_once(':')?.0.trim().to_lowercase()));
        for name in names {
            let protocol = self.entry("listener.security.protocol.map", &name).unwrap_or(&name).to_uppercase();
            let is_of_controllers = name == of_controllers;
            let section = if is_of_controllers { "kraft" } else { "kafka" };
            if !is_of_controllers && !c.has(&["kafka", "listeners", &name])
                || !name.chars().all(|c| c.is_ascii_alphanumeric())
            {
                return refuse(self.object, format!("cpgen cannot name a listener `{}`", excerpt(&name)), MIRROR);
            }
            let path = [section, "listeners", &name];
            if is_of_controllers || name == between {
                let property = if is_of_controllers {
                    "sasl.mechanism.controller.protocol"
                } else {
                    "sasl.mechanism.inter.broker.protocol"
                };
                if protocol.contains("SSL") || protocol.contains("SASL") && self.get(property) != "PLAIN" {
                    let fix = format!("let the chart use PLAIN without TLS between nodes, or {MIRROR}");
                    return refuse(self.object, "its nodes dial each other with TLS, SCRAM or OAuth", &fix);
                }
            }
            if is_of_controllers {
                let port =
                    self.entry("listeners", &name).and_then(|address| address.rsplit(':').next()?.parse::<u16>().ok());
                c.draft.set(&[&path[..], &["port"]].concat(), port, "as in the release");
                if name != "controller" {
                    c.draft.set(&["kraft", "listeners", "controller"], Value::Null, "");
                    c.draft.set(&["kraft", "listener"], name.as_str(), "");
                }
            } else if !self.entry("advertised.listeners", &name).is_some_and(|address| address.contains(OWN_HOST)) {
                kept.exposed.push(name.clone());
                let advice = format!(
                    "set kafka.brokers.ID.advertise.{name} of each broker to the host and port that clients dial now"
                );
                c.open(&self.object.hit.implied(&format!("address of {name}")), advice);
            }
            let own = self.get(&format!("listener.name.{name}.sasl.enabled.mechanisms"));
            let mechanisms = if own.is_empty() { self.get("sasl.enabled.mechanisms") } else { own };
            if !protocol.contains("SASL") {
                continue;
            } else if mechanisms.contains("OAUTH") || mechanisms.contains("GSSAPI") {
                return refuse(self.object, "its clients may use OAuth or Kerberos, which is not converted", MIRROR);
            } else if mechanisms.contains("PLAIN") {
                let line = self.get(&format!("listener.name.{name}.plain.sasl.jaas.config"));
                if line.is_empty() {
                    return refuse(
                        self.object,
                        format!("the PLAIN users of `{name}` are not in its ConfigMap"),
                        MIRROR,
                    );
                }
                let line = source.filled(self, line)?;
                let plain = [&path[..], &["authentication", "plain"]].concat();
                c.draft.set(&plain, json!({ "secret": kept.secret, "brokers": name }), "the passwords of the release");
                if c.draft.get(&["kafka", "clientListener"]).is_some_and(|own| *own == name) {
                    kept.passwords.keys.extend(first_user(&line).map(|login| ("clients".to_owned(), login)));
                }
                kept.passwords.keys.insert(name, line);
            }
        }
        Ok(())
    }
}

/// Returns the login of the first user in the JAAS line of a PLAIN listener, for components that are added later.
fn first_user(line: &str) -> Option<String> {
    let (user, rest) = line.split_once(" user_")?.1.split_once("=\"")?;
    Some(login(Mechanism::Plain, user, rest.split_once('"')?.0))
}
