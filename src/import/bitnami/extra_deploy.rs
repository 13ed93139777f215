//! `extraDeploy`: the user's own manifests, as maps or as texts. Helm runs each of them as a template.

use kube_verdict::source::Source;
use kube_verdict::yaml;
use serde_json::Value;

use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm};
use crate::import::platform::Conversion;
use crate::model::extra_objects::{KEY, fault};
use crate::passwords;
use crate::values::{Node, placed};

/// Copies the manifests without template code to `extraObjects`.
pub fn convert(conversion: &mut Conversion, list: &Hit) {
    if !matches!(list.tree.node, Node::List(_)) {
        return conversion.wrong(list, "a list");
    }

    let mut objects = Vec::new();
    for item in list.items() {
        match manifests(&item) {
            Ok(own) => {
                objects.extend(own);
                conversion.tell(&item, Fate::Mapped(KEY.to_owned()));
            }
            Err(reason) => conversion.tell(&item, Fate::Open(reason)),
        }
    }
    conversion.done(list);

    if !objects.is_empty() {
        conversion.draft.set(&[KEY], objects, list.origin());
        conversion.note(
            "`extraObjects` may name pods and Services of the old release, and Helm deletes the old objects with it",
        );
    }
}

/// Returns the objects of an item, or why it needs manual work.
fn manifests(item: &Hit) -> Result<Vec<Value>, String> {
    let written = helm::json(&item.tree);
    if written.to_string().contains("{{") {
        return Err(format!("it has template code: copy what `helm get manifest` prints for it to `{KEY}`"));
    }

    let objects = match written {
        Value::String(text) => {
            let documents = yaml::read(&Source::new(&item.key, text)).map_err(|_| "it is not YAML".to_owned())?;
            documents.into_iter().map(|document| document.value).collect()
        }
        object => vec![object],
    };

    for object in &objects {
        if let Some(fault) = fault(object) {
            return Err(format!("{}: {}", fault.sentence, fault.fix));
        }
        if !passwords::places(&placed(object.clone(), &item.place)).is_empty() {
            return Err("it seems to have a password: apply it yourself".to_owned());
        }
    }
    Ok(objects)
}
