//! A runner has little time to start, and any time for its stages.

use serde_json::{Value, json};

use super::lab::Lab;
use crate::support::binary::Folder;
use crate::support::memory::{Manager, label, text};

fn lab(tool: &str) -> Lab {
    let gitops = json!({ "runner": { "tool": tool, "image": "registry.example.com/cpgen:runner" } });
    Lab::new(&[("old", json!({ "gitops": gitops })), ("new", json!({ "gitops": gitops, "kafka": { "replicas": 4 } }))])
}

fn runner(lab: &Lab) -> Vec<Value> {
    lab.manifests("new").iter().filter(|object| label(object, "app.kubernetes.io/name") == "runner").cloned().collect()
}

#[test]
fn a_runner_removes_its_deadline_before_the_first_stage() {
    let lab = lab("argocd");
    let own = runner(&lab);
    let job = own.last().unwrap();
    assert_eq!(job["spec"]["activeDeadlineSeconds"], 300);
    let mut world = lab.running("old", Manager::ClientSide);
    world.objects.retain(|_, object| label(object, "app.kubernetes.io/name") != "runner");
    world.apply_all(&own, Manager::ClientSide);
    let arguments = job["spec"]["template"]["spec"]["containers"][0]["args"].as_array().unwrap();
    let line = Vec::from_iter(arguments[2..].iter().map(|word| text(word, ""))).join(" ");
    lab.interrupt(&mut world, &line, "01-add-brokers");
    assert_eq!(world.get("job.batch/orders-runner").unwrap()["spec"].get("activeDeadlineSeconds"), None);
}

#[test]
fn under_flux_which_would_put_it_back_there_is_none() {
    assert_eq!(runner(&lab("flux")).last().unwrap()["spec"].get("activeDeadlineSeconds"), None);
}

#[test]
fn only_the_tag_of_another_cpgen_is_a_warning() {
    let own = format!("cpgen:{}-runner", env!("CARGO_PKG_VERSION"));
    for (image, warns) in [
        ("a.io:5000/ops:0.2.0-runner", true),
        ("cpgen:v0.2.0", true),
        (&own, false),
        ("a.io/tools:1.2.3", false),
        ("cpgen:runner", false),
    ] {
        let values = json!({ "namespace": "a", "gitops": { "runner": { "tool": "argocd", "image": image } } });
        let run = Folder::with(&[("values.yaml", &values.to_string())]).run(&["render", "-o", "name"]);
        assert_eq!((run.code, run.stderr.contains("runner-version")), (0, warns), "{image}: {}", run.stderr);
    }
}
