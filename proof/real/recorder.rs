//! Turns the calls of kubectl that `look` in incidents.sh has saved into a recording.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use cpgen::passwords::scrub;
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

use crate::support::incident::{Recording, Script};

/// `folder` is that of the cluster, which no recording names.
pub fn save(folder: &Path, file: &Path) -> Result<()> {
    let time = fs::read_to_string(folder.join("look/time"))?.trim().parse()?;
    let mut recording = Recording { format: 1, time, ..Recording::default() };
    for entry in fs::read_dir(folder.join("look/calls"))? {
        let call = entry?.path();
        // A call that has failed has saved no arguments.
        let Ok(arguments) = fs::read_to_string(call.join("arguments")) else { continue };
        let output = String::from_utf8_lossy(&fs::read(call.join("output"))?).replace(&*folder.to_string_lossy(), "");
        let input = fs::read_to_string(call.join("input"))?;
        add(&mut recording, &Vec::from_iter(arguments.split_terminator('\0')), &input, output)?;
    }
    let mut packed = GzEncoder::new(File::create(file)?, Compression::best());
    packed.write_all(&serde_json::to_vec(&recording)?)?;
    packed.finish()?;
    Ok(())
}

fn add(recording: &mut Recording, arguments: &[&str], input: &str, output: String) -> Result<()> {
    match arguments {
        ["exec", pod, ..] => {
            // The script comes before its arguments.
            let arguments = input.split_terminator('\0').skip(1).map(str::to_owned).collect();
            let output = output.strip_suffix("[cpgen: end of output]").context("an answer is incomplete")?.to_owned();
            recording.scripts.push(Script { pod: pod.to_string(), arguments, output });
        }
        ["logs", pod, ..] => {
            let flag = if arguments.contains(&"--previous") { " --previous" } else { "" };
            let log = recording.logs.entry(format!("{pod}{flag}")).or_default();
            // A longer tail may have followed.
            if output.len() > log.len() {
                *log = scrub(&output);
            }
        }
        ["get", ..] if arguments.iter().any(|word| word.contains("go-template")) => recording.secrets.push_str(&output),
        ["get", ..] if !output.trim().is_empty() => {
            let answer: Value = output.parse()?;
            for object in answer["items"].as_array().cloned().unwrap_or(vec![answer]) {
                let uid = object["metadata"]["uid"].as_str().context("an object has no UID")?.to_owned();
                recording.objects.insert(uid, shrunk(object));
            }
        }
        _ => {}
    }
    Ok(())
}

fn shrunk(mut object: Value) -> Value {
    let annotations = json!({ "kubectl.kubernetes.io/last-applied-configuration": null });
    json_patch::merge(&mut object, &json!({ "metadata": { "annotations": annotations } }));
    for part in ["data", "binaryData"] {
        for (key, value) in object.get_mut(part).and_then(Value::as_object_mut).into_iter().flatten() {
            if key != "values.yaml" && !key.starts_with("state-") && value.as_str().is_some_and(|text| text.len() > 200)
            {
                *value = "".into();
            }
        }
    }
    object
}
