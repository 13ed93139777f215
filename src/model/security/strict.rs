//! Turns `security.mode` into ordinary values, so that components and plans need not know it.

use kube_verdict::source::Place;
use serde_json::{Value, json};

use super::certificates::secret_name;
use crate::model::component::servers;
use crate::values::{Entry, Node, Tree, from_value};

/// The listener of controllers. It is not the default one, so that a running quorum can have both for a while.
const QUORUM: (&str, u32) = ("quorum", 9090);

/// Sets what no file or flag has set. With only an issuer, that is the name of the Secret in each `tls`.
pub(crate) fn fill(tree: &mut Tree) {
    let is_strict = text(tree, &["security", "mode"]) == "strict";
    if !is_strict && !has(tree, &["security", "issuer"]) {
        return;
    }
    let generation = text(tree, &["security", "caGeneration"]).parse().unwrap_or(1);
    let mut filler = Filler { name: text(tree, &["name"]), generation, is_strict, tree };
    if is_strict {
        filler.set(&["security", "networkPolicies"], json!(true));
        filler.set(&["security", "restrictJolokia"], json!(true));
    }
    if text(filler.tree, &["kafka", "enabled"]) == "true" {
        filler.controllers();
        filler.brokers();
    }
    for component in servers() {
        filler.interface(&[component.key], component.name);
        for cluster in keys(filler.tree, &[component.key, "clusters"]) {
            filler.interface(&[component.key, "clusters", &cluster], component.name);
        }
    }
}

fn text(tree: &Tree, path: &[&str]) -> String {
    tree.text_at(path).unwrap_or_default().to_owned()
}

fn has(tree: &Tree, path: &[&str]) -> bool {
    tree.get(path).is_some_and(|one| one.node != Node::Null)
}

fn keys(tree: &Tree, path: &[&str]) -> Vec<String> {
    let Some(Node::Map(map)) = tree.get(path).map(|one| &one.node) else { return Vec::new() };
    map.iter().filter(|(_, entry)| entry.value.node != Node::Null).map(|(key, _)| key.clone()).collect()
}

/// Merges `value` into `tree`, below all that the user has set. A user's null counts as set.
fn underlay(tree: &mut Tree, value: Value) {
    match (&mut tree.node, value) {
        (Node::Map(map), Value::Object(fields)) => {
            for (key, value) in fields {
                let unset = || Entry { key: Place::of_default(), value: from_value(Value::Null) };
                underlay(&mut map.entry(key).or_insert_with(unset).value, value);
            }
        }
        (_, value) if tree.place.is_default() => *tree = from_value(value),
        _ => {}
    }
}

struct Filler<'a> {
    tree: &'a mut Tree,
    name: String,
    generation: u32,
    is_strict: bool,
}

impl Filler<'_> {
    fn set(&mut self, path: &[&str], value: Value) {
        underlay(self.tree, path.iter().rfold(value, |inner, key| json!({ *key: inner })));
    }

    fn has(&self, path: &[&str], keys: &[&str]) -> bool {
        has(self.tree, &[path, keys].concat())
    }

    /// Names the Secret of the `tls` at `path`. False if there is none, or the user has named it.
    fn certificate(&mut self, path: &[&str], of: &str) -> bool {
        let is_wanted = (self.is_strict || self.has(path, &["tls"])) && !self.has(path, &["tls", "secret"]);
        if is_wanted {
            self.set(path, json!({ "tls": { "secret": secret_name(&self.name, of, self.generation) } }));
        }
        is_wanted
    }

    fn controllers(&mut self) {
        let is_default = |key| self.tree.get(&["kraft", key]).is_some_and(|one| one.place.is_default());
        if self.is_strict && is_default("listeners") && is_default("listener") {
            let (name, port) = QUORUM;
            self.set(
                &["kraft"],
                json!({ "listener": name, "listeners": { "controller": null, name: { "port": port } } }),
            );
        }
        for name in keys(self.tree, &["kraft", "listeners"]) {
            self.between_nodes(&["kraft", "listeners", &name]);
        }
        if self.is_strict {
            self.set(&["zookeeper", "networkPolicy", "enabled"], json!(true));
        }
    }

    fn between_nodes(&mut self, path: &[&str]) {
        let is_ours = self.certificate(path, "node");
        let mut tls = json!({});
        if (is_ours || self.is_strict) && !self.has(path, &["tls", "password"]) {
            tls["reload"] = true.into();
        }
        if (is_ours || self.is_strict) && !self.has(path, &["authentication"]) {
            tls["clientAuth"] = "required".into();
            if is_ours {
                tls["nodeSubject"] = format!("CN={}-node", self.name).into();
            }
        }
        if self.has(path, &["tls"]) {
            self.set(path, json!({ "tls": tls }));
        }
    }

    fn brokers(&mut self) {
        if self.is_strict {
            self.set(&["kafka", "authorization"], json!({}));
        }
        for name in keys(self.tree, &["kafka", "listeners"]) {
            let path = ["kafka", "listeners", &name];
            let serves_components = name == text(self.tree, &["kafka", "clientListener"]);
            if name == text(self.tree, &["kafka", "interBrokerListener"]) && !serves_components {
                self.between_nodes(&path);
            } else {
                self.for_clients(&path, serves_components);
            }
        }
    }

    fn for_clients(&mut self, path: &[&str], serves_components: bool) {
        let value = |tree: &Tree, keys: &[&str]| text(tree, &[path, keys].concat());
        if value(self.tree, &["expose", "loadBalancer", "terminatesTls"]) != "true"
            && (self.certificate(path, "kafka") || self.is_strict)
            && !self.has(path, &["tls", "password"])
        {
            self.set(path, json!({ "tls": { "reload": true } }));
        }
        let has_mtls = value(self.tree, &["tls", "clientAuth"]) == "required" && !self.has(path, &["authentication"]);
        if !self.is_strict {
            return;
        }
        let has_login = ["plain", "scramSha256", "scramSha512"]
            .iter()
            .any(|key| self.has(path, &["authentication", key, "secret"]));
        if has_mtls {
            if serves_components {
                self.set(
                    path,
                    json!({ "tls": { "clientSecret": secret_name(&self.name, "client", self.generation) } }),
                );
            }
        } else if serves_components && !has_login {
            let logins = json!({ "secret": format!("{}-logins", self.name), "perComponent": true });
            self.set(path, json!({ "authentication": { "scramSha512": logins } }));
        } else if !self.has(path, &["authentication"]) {
            self.set(path, json!({ "authentication": { "scramSha512": {} } }));
        }
    }

    fn interface(&mut self, path: &[&str], component: &str) {
        self.certificate(path, component);
        if self.is_strict && !self.has(path, &["authentication", "secret"]) {
            let mut users = json!({ "secret": format!("{}-{component}-users", self.name) });
            if component == "ksql" {
                users["clients"] = "clients".into();
            }
            self.set(path, json!({ "authentication": users }));
        }
    }
}
