//! A setting and its effect in the rendered objects. The effect must be absent without the setting.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use serde_json::{Value, json};

use crate::support::instance::{ALL, Instance};
use crate::support::platform::{Objects, at, merged};
use crate::support::typed::mistakes;

type Found = Box<dyn Fn(&Instance) -> bool + Send + Sync>;

pub struct Case {
    pub name: String,
    /// The setting in the section of a component.
    pub set: Value,
    /// The components that get the setting.
    pub on: Vec<&'static str>,
    /// Further values of the section, in both renders.
    pub with: Value,
    /// Further values outside the section, in both renders.
    pub top: Value,
    clusters: bool,
    pub expect: Expect,
}

pub enum Expect {
    /// The setting has this effect.
    Found(Found),
    /// The setting is refused by this rule.
    Refused(&'static str),
}

pub fn case(name: &str, set: Value, found: impl Fn(&Instance) -> bool + Send + Sync + 'static) -> Case {
    let on = ALL.iter().map(|component| component.key).collect();
    let expect = Expect::Found(Box::new(found));
    Case { name: name.into(), set, on, with: json!({}), top: json!({}), clusters: true, expect }
}

pub fn refused(name: &str, set: Value, rule: &'static str) -> Case {
    Case { expect: Expect::Refused(rule), ..case(name, set, |_| false) }
}

impl Case {
    pub fn on(self, keys: &[&'static str]) -> Case {
        Case { on: keys.to_vec(), ..self }
    }

    pub fn except(mut self, keys: &[&str]) -> Case {
        self.on.retain(|key| !keys.contains(key));
        self
    }

    pub fn with(self, with: Value) -> Case {
        Case { with, ..self }
    }

    pub fn top(self, top: Value) -> Case {
        Case { top, ..self }
    }

    /// Excludes additional clusters.
    pub fn main_only(self) -> Case {
        Case { clusters: false, ..self }
    }

    /// Returns the errors of the case. `rendered` gets every platform that was rendered with the setting.
    pub fn mistakes(&self, rendered: &mut dyn FnMut(&Objects)) -> Vec<String> {
        let mut wrong = Vec::new();
        for (platform, missing) in platforms() {
            let on: Vec<&str> = self.on.iter().copied().filter(|key| *key != missing).collect();
            // Components of both platforms are tested on the newer one. The older one is used only for cases with
            // ZooKeeper or Kafka.
            if on.is_empty() || (missing == "kraft" && !on.iter().any(|key| ["zookeeper", "kafka"].contains(key))) {
                continue;
            }
            let say = |values: &Value, what: &Value| {
                on.iter().fold(values.clone(), |values, key| merged(&values, &json!({ *key: what })))
            };
            let before = say(&merged(&platform, &self.top), &self.with);
            let after = say(&before, &self.set);
            wrong.extend(self.compare(&before, &after, &on, None, rendered));
        }
        let newer = &platforms()[1].0;
        for key in self.on.iter().filter(|key| self.clusters && ["connect", "ksql"].contains(key)) {
            let extra = |what: &Value| at(&format!("{key}.clusters.extra"), what.clone());
            let before = merged(&merged(newer, &self.top), &extra(&self.with));
            let after = merged(&before, &extra(&self.set));
            wrong.extend(self.compare(&before, &after, &[key], Some("extra"), rendered));
        }
        wrong
    }

    fn compare(
        &self,
        before: &Value,
        after: &Value,
        on: &[&str],
        cluster: Option<&str>,
        rendered: &mut dyn FnMut(&Objects),
    ) -> Vec<String> {
        let mut wrong = Vec::new();
        let name = |key: &str| format!("{} in {key}{}", self.name, cluster.map_or("", |_| ".clusters.extra"));
        let found = match &self.expect {
            Expect::Found(found) => found,
            Expect::Refused(rule) => {
                let said = Objects::built(after).err().unwrap_or_default();
                if !said.contains(&format!("error[{rule}]")) {
                    wrong.push(format!("{}: not refused as {rule}: {said}", name(&on.join(", "))));
                }
                return wrong;
            }
        };
        let (Ok(before), Ok(after)) = (start(before), render(after).map_err(|said| wrong.push(said))) else {
            return wrong;
        };
        rendered(&after);
        // What the setting has changed must be valid for Kubernetes.
        let changed = after.0.iter().filter(|object| !before.0.contains(object));
        wrong.extend(changed.flat_map(mistakes).map(|said| format!("{}: {said}", self.name)));
        for key in on {
            if found(&Instance::of(&before, key, cluster)) {
                wrong.push(format!("{}: shows though nothing says it", name(key)));
            }
            if !found(&Instance::of(&after, key, cluster)) {
                wrong.push(format!("{}: does not show", name(key)));
            }
            let main = [&before, &after].map(|objects| found(&Instance::of(objects, key, None)));
            if cluster.is_some() && main[0] != main[1] {
                wrong.push(format!("{}: shows in {key} itself", name(key)));
            }
        }
        wrong
    }
}

/// Renders values. Many cases start with the same platform, so the results are cached.
fn start(values: &Value) -> Result<Arc<Objects>, String> {
    static KNOWN: Mutex<BTreeMap<String, Arc<Objects>>> = Mutex::new(BTreeMap::new());
    let text = values.to_string();
    if let Some(known) = KNOWN.lock().unwrap().get(&text) {
        return Ok(known.clone());
    }
    let objects = Arc::new(Objects::built(values)?);
    KNOWN.lock().unwrap().insert(text, objects.clone());
    Ok(objects)
}

/// Only the binary loads the files that values name.
fn render(values: &Value) -> Result<Objects, String> {
    let names_file =
        [&values["ksql"], &values["ksql"]["clusters"]["extra"]].iter().any(|ksql| ksql["queries"]["file"].is_string());
    if names_file { Ok(Objects::of(values)) } else { Objects::built(values) }
}

/// Returns two platforms with every component except the one named beside them.
pub fn platforms() -> [(Value, &'static str); 2] {
    let of = |platform: Value| {
        json!({
            "name": "orders", "namespace": "shop", "platform": platform, "controlCenter": { "enabled": true },
            "topics": { "greetings": {} },
            "connect": { "clusters": { "extra": {} } }, "ksql": { "clusters": { "extra": {} } },
        })
    };
    [
        (of(json!({ "version": "7.9.2", "edition": "enterprise" })), "kraft"),
        (of(json!({ "version": "8.3.0", "edition": "enterprise" })), "zookeeper"),
    ]
}
