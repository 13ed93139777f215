use indexmap::IndexMap;
use kube_verdict::source::{Finding, Findings, Severity, excerpt, nearest};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::{OffsetRequest, Scope};
use crate::model::part::lines::Feature;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{
    Context, HttpServer, MAIN, check_reference, connector_secret, holds_secret, looks_secret, move_to_secret,
};

/// A connector.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Connector {
    /// Its state.
    pub state: ConnectorState,
    /// The Connect cluster that runs it: `main`, or a key of `connect.clusters`. Needed only if there are several.
    pub connect: Option<String>,
    /// Its configuration, as in the REST interface of Connect. Everybody who can use that interface sees it.
    pub config: IndexMap<String, String>,
    /// Properties whose values are in Secrets: `connection.password: { secret: NAME, key: KEY }`. Only the workers see
    /// them. A new Secret restarts the workers.
    pub config_from_secrets: IndexMap<String, SecretKey>,
    /// Restart it if it has failed when the Job runs.
    pub auto_restart: bool,
    /// Let the provisioning watcher restart it and its tasks after every failure, with pauses that grow from ten seconds to ten
    /// minutes. A connector that somebody has paused stays paused.
    pub restart_on_failure: bool,
    /// Reset, set or delete its offsets, once: `{ id: replay-1, reset: true }`. The Job stops the connector meanwhile.
    pub offsets: Option<OffsetRequest>,
}

impl Default for Connector {
    fn default() -> Connector {
        Connector {
            state: ConnectorState::Running,
            connect: None,
            config: IndexMap::new(),
            config_from_secrets: IndexMap::new(),
            auto_restart: true,
            restart_on_failure: false,
            offsets: None,
        }
    }
}

impl Connector {
    /// True if it is deleted.
    pub fn is_absent(&self) -> bool {
        self.state == ConnectorState::Absent
    }
}

/// The state of a connector.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum ConnectorState {
    /// It copies data.
    Running,
    /// It waits, and its tasks keep their connections.
    Paused,
    /// It waits without tasks. From Confluent Platform 7.5 on.
    Stopped,
    /// It is deleted if it exists. Its offsets stay, unless `offsets` deletes them.
    Absent,
}

/// The Connect clusters as connectors name them. The first one is that of the section itself.
fn clusters<'a>(context: &'a Context) -> impl Iterator<Item = (&'a str, &'a HttpServer)> {
    let all = context.facts.connect.iter().enumerate();
    all.map(|(number, (name, server))| (if number == 0 { MAIN } else { name.as_str() }, server))
}

/// Reports connectors that no Connect cluster could run, and secrets that everybody could read.
pub fn check(context: &Context, scope: &Scope, findings: &mut Findings) {
    for (name, connector) in scope.connectors.into_iter().flatten() {
        let path = scope.path(&["connectors", name]);
        if name.is_empty() || name.contains(char::is_control) {
            let sentence = format!("Connect takes no connector called `{}`", excerpt(name));
            context.error(findings, "bad-format", &path, sentence, "use a name without control characters");
        }
        check_cluster(context, &path, connector, findings);
        super::offsets::check(context, &path, connector, findings);
        if connector.is_absent() {
            continue;
        }
        super::mirrors::check(context, &path, connector, findings);
        super::classes::check(context, &path, connector, findings);
        crate::model::resolved::variables::check_unreplaced(context, &path, &connector.config, findings);
        if connector.restart_on_failure && !context.values.provisioning.watcher.enabled {
            let (path, fix) =
                ([&path[..], &["restartOnFailure"]].concat(), "remove `provisioning.watcher.enabled: false`");
            context.warning(
                findings,
                "unsupported-connector",
                &path,
                "nothing restarts it, because the watcher is disabled",
                fix,
            );
        }
        if !connector.config.contains_key("connector.class") {
            let fix = "add `connector.class` to its `config`: `GET /connector-plugins` of Connect lists the plugins";
            context.error(findings, "connector-class", &path, "the connector does not name its plugin", fix);
        }
        if connector.config.get("name").is_some_and(|own| own != name) {
            let path = [&path[..], &["config", "name"]].concat();
            let sentence = format!("the connector `{}` has another name", excerpt(name));
            context.error(findings, "two-names", &path, sentence, "remove `name`: the key is its name");
        }
        for (property, value) in connector.config.iter().filter(|(property, value)| looks_secret(property, value)) {
            let path = [&path[..], &["config", property]].concat();
            let sentence = format!("everybody who can use the REST interface of Connect sees `{}`", excerpt(property));
            let fix = move_to_secret(context);
            let finding = Finding::error("secret-in-connector", path.join("."), sentence, fix);
            let severity = if holds_secret(property, value) { Severity::Error } else { Severity::Warning };
            context.report_secret(findings, &path, Finding { severity, ..finding });
        }
        for (property, at) in &connector.config_from_secrets {
            let path = [&path[..], &["configFromSecrets", property]].concat();
            check_reference(context, &path, ("secret", &at.secret), &[("key", &at.key)], findings);
        }
    }
}

/// Reports a connector whose Connect cluster is unknown, or too old for it.
fn check_cluster(context: &Context, path: &[&str], connector: &Connector, findings: &mut Findings) {
    let known: Vec<&str> = clusters(context).map(|(name, _)| name).collect();
    let cluster = match (&connector.connect, &known[..]) {
        (_, []) => {
            let fix = "enable `connect`, or set external.connect.url to a Connect cluster";
            return context.error(findings, "missing-connect", path, "there is no Connect that could run it", fix);
        }
        (None, [only]) => *only,
        (None, _) => {
            let sentence = "there are several Connect clusters, and it names none";
            let fix = format!("add `connect: NAME` with one of {}", known.join(", "));
            return context.error(findings, "unknown-connect", path, sentence, fix);
        }
        (Some(name), _) if known.contains(&name.as_str()) => name,
        (Some(name), _) => {
            let fix = match nearest(name, known.iter().copied()) {
                Some(near) => format!("write `{near}`"),
                None => format!("take one of {}", known.join(", ")),
            };
            let sentence = format!("there is no Connect cluster `{}`", excerpt(name));
            return context.error(findings, "unknown-connect", &[path, &["connect"]].concat(), sentence, fix);
        }
    };
    let own = &context.values.connect;
    let has_secrets = !connector.is_absent() && !connector.config_from_secrets.is_empty();
    if !own.enabled {
        if has_secrets {
            let path = [path, &["configFromSecrets"]].concat();
            let sentence = "the workers run outside of this platform, and cannot read its Secrets";
            let fix = "name a secret that they know in `config`: `${PROVIDER:PATH:KEY}`";
            context.error(findings, "unsupported-connector", &path, sentence, fix);
        }
        return;
    }
    let version = context.version(&own.clusters.get(cluster).unwrap_or(own).version);
    let mut needs = |is_used: bool, field: &str, needed: Feature, what: &str| {
        if is_used && !version.has(needed) {
            let sentence = format!("Connect of {} cannot {what}", version.0);
            let fix = format!("take version {} or later", needed.first());
            context.error(findings, "unsupported-connector", &[path, &[field]].concat(), sentence, fix);
        }
    };
    needs(connector.state == ConnectorState::Stopped, "state", Feature::StoppedConnectors, "stop connectors");
    needs(connector.offsets.is_some(), "offsets", Feature::InitialState, "take offsets from the values");
    needs(has_secrets, "configFromSecrets", Feature::DirectoryProvider, "read Secrets for connectors");
}

/// Returns the connectors as the program reads them.
pub fn wanted(scope: &Scope) -> Map<String, Value> {
    let one = |connector: &Connector| {
        let server = connector.connect.as_deref().unwrap_or(MAIN);
        if connector.is_absent() {
            let mut entry = json!({ "server": server, "absent": true });
            if let Some(request) = connector.offsets.as_ref().filter(|request| request.delete) {
                entry["offsets"] = request.wanted();
            }
            return entry;
        }
        let mut config = connector.config.clone();
        config.extend(connector.config_from_secrets.iter().map(|(name, at)| (name.clone(), connector_secret(at))));
        let mut entry = json!({
            "server": server, "config": config, "state": connector.state, "autoRestart": connector.auto_restart,
        });
        if connector.restart_on_failure {
            entry["restartOnFailure"] = true.into();
        }
        if let Some(request) = &connector.offsets {
            entry["offsets"] = request.wanted();
        }
        entry
    };
    scope.connectors.into_iter().flatten().map(|(name, connector)| (name.clone(), one(connector))).collect()
}

/// Returns the Connect clusters by the name that connectors have for them. Any of them may have a connector that a team has
/// removed, or one with the name of a new connector.
pub fn servers<'a>(context: &'a Context, scope: &Scope) -> impl Iterator<Item = (&'a str, &'a HttpServer)> {
    let has_connectors = scope.connectors.is_some();
    clusters(context).filter(move |_| has_connectors)
}
