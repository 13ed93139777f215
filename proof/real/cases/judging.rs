//! Checks the oracle: it gives the same answers as a real API server, word for word.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use regex::Regex;
use serde::Deserialize;
use serde_json::{Value, json};

use super::admission::PROFILES;
use super::{Case, Shape, When};
use crate::oracle::{Answer, Cause, Oracle, Request};
use crate::real::cluster::api::{Api, Posted};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

/// These cases need only a control plane.
pub const CASES: &[Case] = &[
    Case { name: "judging::new_objects", shape: Shape::ControlPlane, when: When::Long, run: new_objects },
    Case { name: "judging::changed_objects", shape: Shape::ControlPlane, when: When::Long, run: changed_objects },
];

const CREATED: &str = include_str!("../../oracle/created.yaml");
const UPDATED: &str = include_str!("../../oracle/updated.yaml");

/// The number of broken manifests to send.
const BROKEN: usize = 600;

/// Returns the values that replace fields to break a manifest.
fn replacements() -> [Value; 6] {
    [Value::Null, json!(""), json!(-1), json!("Not valid!"), json!(true), json!([{}])]
}

fn new_objects(stand: &mut Stand) -> Result<String> {
    let Some(oracle) = oracle(stand)? else { return Ok(ANOTHER.to_string()) };
    let objects = sample(stand)?;
    let requests: Vec<Request> = objects.iter().map(|object| Request::create(object.to_string())).collect();
    let answers = oracle.judge(&requests)?;
    let paths = paths(&stand.cluster.api)?;
    let (mut accepted, mut wrong) = (0, Vec::new());
    for (object, answer) in objects.iter().zip(&answers) {
        accepted += usize::from(answer.accepted);
        let version = object["apiVersion"].as_str().unwrap_or_default();
        let kind = object["kind"].as_str().unwrap_or_default();
        match paths.get(&(version.to_string(), kind.to_string())) {
            Some(path) => {
                let posted = stand.cluster.api.post(path, &object.to_string())?;
                if !agree(answer, &posted) {
                    wrong.push(format!("{object}\n  server: {posted:?}\n  oracle: {answer:?}"));
                }
            }
            None if answer.decode.starts_with("no matches for kind") => {}
            None => wrong.push(format!("{object}\n  is not served\n  oracle: {answer:?}")),
        }
    }
    ensure!(wrong.is_empty(), "{} of {} differ:\n{}", wrong.len(), objects.len(), wrong.join("\n"));
    Ok(format!("{accepted} accepted and {} refused with the same words", objects.len() - accepted))
}

fn agree(answer: &Answer, posted: &Posted) -> bool {
    let warned = answer.warnings == posted.warnings;
    match posted.status {
        201 => answer.accepted && warned,
        _ => !answer.accepted && warned && settled(&answer.error) == settled(&posted.message),
    }
}

/// Returns the manifests with known verdicts, all objects of the profiles, and broken copies of these.
fn sample(stand: &Stand) -> Result<Vec<Value>> {
    let mut rendered = Vec::new();
    for profile in PROFILES {
        let platform = Platform::of_profile(profile, "default", &["--kube-version", stand.kube_version()]);
        rendered.extend(documents(&platform.render()?)?);
    }
    let broken: Vec<Value> = rendered.iter().flat_map(broken).collect();
    let mut objects = documents(CREATED)?;
    // The server refuses objects in a missing namespace before it validates them.
    objects.retain(|object| object["metadata"]["namespace"].is_null());
    let step = (broken.len() / BROKEN).max(1);
    objects.extend(broken.into_iter().step_by(step));
    objects.extend(rendered);
    Ok(objects)
}

fn documents(stream: &str) -> Result<Vec<Value>> {
    serde_yaml::Deserializer::from_str(stream).map(|document| Ok(Value::deserialize(document)?)).collect()
}

/// Returns copies of an object with one field replaced in each. Fields that decide the URL of the request stay.
fn broken(object: &Value) -> Vec<Value> {
    let mut fields = Vec::new();
    collect(object, String::new(), &mut fields);
    let kept = ["/apiVersion", "/kind", "/metadata", "/metadata/namespace"];
    fields.retain(|field| !field.is_empty() && !kept.contains(&field.as_str()));
    let replaced = |field: &String, with: Value| {
        let mut copy = object.clone();
        if let Some(place) = copy.pointer_mut(field) {
            *place = with;
        }
        copy
    };
    let replaced = &replaced;
    fields.iter().flat_map(|field| replacements().into_iter().map(move |with| replaced(field, with))).collect()
}

fn collect(value: &Value, path: String, fields: &mut Vec<String>) {
    match value {
        Value::Object(map) => map.iter().for_each(|(key, value)| {
            collect(value, format!("{path}/{}", key.replace('~', "~0").replace('/', "~1")), fields);
        }),
        Value::Array(list) => list.iter().enumerate().for_each(|(index, value)| {
            collect(value, format!("{path}/{index}"), fields);
        }),
        _ => {}
    }
    fields.push(path);
}

/// Returns the URL path for a dry run of each API version and kind.
fn paths(api: &Api) -> Result<BTreeMap<(String, String), String>> {
    let mut versions = vec![("v1".to_string(), "/api/v1".to_string())];
    for group in api.get("/apis")?["groups"].as_array().context("no groups")? {
        for version in group["versions"].as_array().into_iter().flatten() {
            let version = version["groupVersion"].as_str().context("no version")?;
            versions.push((version.to_string(), format!("/apis/{version}")));
        }
    }
    let mut paths = BTreeMap::new();
    for (version, base) in versions {
        for resource in api.get(&base)?["resources"].as_array().into_iter().flatten() {
            let (name, kind) = (&resource["name"], &resource["kind"]);
            let (name, kind) = (name.as_str().unwrap_or_default(), kind.as_str().unwrap_or_default());
            let within = if resource["namespaced"] == true { "/namespaces/default" } else { "" };
            let query = "dryRun=All&fieldValidation=Strict";
            if !name.contains('/') {
                paths.insert((version.clone(), kind.to_string()), format!("{base}{within}/{name}?{query}"));
            }
        }
    }
    Ok(paths)
}

fn changed_objects(stand: &mut Stand) -> Result<String> {
    let Some(oracle) = oracle(stand)? else { return Ok(ANOTHER.to_string()) };
    let named = |(index, document): (usize, &str)| {
        // Every pair needs its own name, because all of them exist at the same time.
        document.replace("metadata: {name: kafka", &format!("metadata: {{name: kafka-{}", index / 2))
    };
    let documents: Vec<String> = UPDATED.split("---\n").enumerate().map(named).collect();
    let (pairs, _) = documents.as_chunks();
    // The definition of this kind is only in the oracle.
    let pairs: Vec<&[String; 2]> = pairs.iter().filter(|[old, _]| !old.contains("kind: Shop")).collect();
    let requests: Vec<Request> = pairs.iter().map(|[old, new]| Request::update(old.as_str(), new.as_str())).collect();
    let answers = oracle.judge(&requests)?;
    let old: Vec<&str> = pairs.iter().map(|[old, _]| old.as_str()).collect();
    let old = old.join("---\n");
    stand.cluster.apply(&old, &[])?;
    let (mut accepted, mut wrong) = (0, Vec::new());
    for ([_, new], answer) in pairs.iter().zip(&answers) {
        accepted += usize::from(answer.accepted);
        let said = stand.cluster.pipe(&["apply", "--dry-run=server", "-f", "-"], new)?;
        let errors = settled(&said.errors);
        // Only the first line is compared. Further lines print old and new values, and a real object has more fields
        // than its manifest.
        let first = |message: &str| settled(message.lines().next().unwrap_or_default());
        let told = |cause: &Cause| errors.contains(&format!("{}: {}", cause.path, first(&cause.message)));
        let same = answer.errors.iter().all(told);
        if said.success != answer.accepted || !same || !answer.accepted && answer.errors.is_empty() {
            wrong.push(format!("{new}  server: {}\n  oracle: {answer:?}", said.errors));
        }
    }
    stand.cluster.pipe(&["delete", "--wait=false", "-f", "-"], &old)?;
    ensure!(wrong.is_empty(), "{} of {} differ:\n{}", wrong.len(), pairs.len(), wrong.join("\n"));
    Ok(format!("{accepted} accepted and {} refused with the same words", pairs.len() - accepted))
}

/// The result if the cluster has another version than the oracle.
const ANOTHER: &str = "there is no oracle for this cluster";

fn oracle(stand: &Stand) -> Result<Option<Oracle>> {
    let version = format!("v{}", stand.minor.version());
    let same = stand.cluster.api.get("/version")?["gitVersion"] == version.as_str();
    same.then(|| Oracle::new(stand.minor.number())).transpose()
}

/// Removes text that changes with every run: UIDs, pointer addresses, and the places of volumes, because the server adds those
/// of claim templates to a pod in random order.
fn settled(text: &str) -> String {
    let chance = Regex::new("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|0x[0-9a-f]+|\\bvolumes\\[[0-9]+\\]");
    chance.expect("it is a regular expression").replace_all(text, "?").into_owned()
}
