//! Values files, plans and a user for the cluster in memory.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;
use std::sync::Arc;

use cpgen::cluster::ObjectRef;
use cpgen::commands::{Operation, Prepared};
use serde_json::{Value, json};

use crate::support::binary::Folder;
use crate::support::memory::{Command, End, Manager, Outcome, World, fields, label, text};
use crate::support::platform::merged;

/// Reads each command line and renders each file once, because histories repeat them.
pub struct Lab {
    pub folder: Folder,
    commands: RefCell<HashMap<String, Command>>,
    renders: RefCell<HashMap<String, Rc<Vec<Value>>>>,
}

impl Lab {
    /// Writes `NAME.yaml` for each overlay over three brokers and one controller.
    pub fn new(files: &[(&str, Value)]) -> Lab {
        let off = json!({ "enabled": false });
        let base = json!({
            "name": "orders", "namespace": "streaming", "platform": { "version": "8.3.0" }, "kubernetes": { "version": "1.34" },
            "kraft": { "replicas": 1, "clusterId": "eojffXEiJXlsuG6QB6v77w" }, "kafka": { "replicas": 3 },
            "schemaRegistry": off, "connect": off, "restProxy": off, "ksql": off,
        });
        let folder = Folder::new();
        files
            .iter()
            .for_each(|(name, overlay)| folder.write(&format!("{name}.yaml"), merged(&base, overlay).to_string()));
        Lab { folder, commands: RefCell::default(), renders: RefCell::default() }
    }

    /// Runs the binary.
    pub fn cpgen(&self, line: &str) -> String {
        let run = self.folder.run(&line.split(' ').collect::<Vec<_>>());
        assert_eq!(run.code, 0, "{line}: {}", run.stderr);
        run.stdout
    }

    pub fn manifests(&self, name: &str) -> Rc<Vec<Value>> {
        let render = || {
            let list: Value = self.cpgen(&format!("render -f {name}.yaml -o json")).parse().unwrap();
            Rc::new(list["items"].as_array().unwrap().clone())
        };
        self.renders.borrow_mut().entry(name.to_owned()).or_insert_with(render).clone()
    }

    /// Returns a cluster in which another program has applied these values.
    pub fn running(&self, name: &str, manager: Manager) -> World {
        let mut world = World::default();
        world.apply_all(&self.manifests(name), manager);
        world.settle();
        world
    }

    /// Returns a cluster in which cpgen has installed these values.
    pub fn installed(&self, name: &str) -> World {
        let mut world = World::default();
        self.ends(&mut world, &format!("-f {name}.yaml"), 0, &["complete"]);
        world
    }

    /// Like [`Lab::installed`], with nodes that answer what cpgen asks them.
    pub fn answering(&self, name: &str) -> World {
        let mut world = World::answering();
        self.ends(&mut world, &format!("-f {name}.yaml"), 0, &["complete"]);
        world
    }

    /// Reads `cpgen apply` with the words of `line`, or the other command that it begins with. Its files are in the folder.
    pub fn command(&self, line: &str) -> Command {
        let parse = || -> Command {
            let is_apply = !["rollback", "restart", "uninstall"].iter().any(|verb| line.starts_with(verb));
            let path = |word: &str| {
                if self.folder.has(word) { self.folder.0.join(word).display().to_string() } else { word.to_owned() }
            };
            let (verb, timeout) =
                (is_apply.then_some("apply"), (!line.contains("--timeout")).then_some("--timeout=3m"));
            let own: Vec<String> = line.split(' ').map(path).collect();
            let words =
                Vec::from_iter(["cpgen"].into_iter().chain(verb).chain(own.iter().map(|word| &**word)).chain(timeout));
            if is_apply {
                let command = Prepared::parse(&words).unwrap();
                Arc::new(move |kubectl, host| command.run(kubectl, host))
            } else {
                let command = Operation::parse(&words).unwrap();
                Arc::new(move |kubectl, host| command.run(kubectl, host))
            }
        };
        self.commands.borrow_mut().entry(line.to_owned()).or_insert_with(parse).clone()
    }

    /// Runs a [`Lab::command`] with `--yes`.
    pub fn run(&self, world: &mut World, line: &str, end: End) -> Outcome {
        let mut outcome = world.run_with(&*self.command(&format!("{line} --yes")), end);
        outcome.said = outcome.said.replace(&format!("{}/", self.folder.0.display()), "");
        assert_eq!(world.violations, Vec::<String>::new(), "{line}:\n{}", outcome.said);
        assert!(
            outcome.code.is_none() || world.of_kind("Lease").next().is_none() || outcome.said.contains("has the lock")
        );
        outcome
    }

    /// Checks the exit code of a run, and that it prints these texts.
    #[track_caller]
    pub fn ends(&self, world: &mut World, line: &str, code: u8, texts: &[&str]) -> Outcome {
        let outcome = self.run(world, line, End::Never);
        assert_eq!(outcome.code, Some(code), "{line}:\n{}", outcome.said);
        texts
            .iter()
            .for_each(|text| assert!(outcome.said.contains(text), "{line} has not said `{text}`:\n{}", outcome.said));
        outcome
    }

    /// Runs a command until it says this text, and presses Ctrl-C.
    #[track_caller]
    pub fn interrupt(&self, world: &mut World, line: &str, text: &'static str) -> String {
        let outcome = self.run(world, line, End::InterruptedAt(text));
        assert_eq!(outcome.code, Some(130), "{line}:\n{}", outcome.said);
        outcome.said
    }

    #[track_caller]
    pub fn assert_complete(&self, world: &World, name: &str, story: &str) {
        if let Some(fault) = self.incomplete(world, name) {
            panic!("{fault}\n{story}");
        }
    }

    /// Checks what "complete" promises: the cluster has what these values render and nothing else, and all of it runs.
    pub fn incomplete(&self, world: &World, name: &str) -> Option<String> {
        let manifests = self.manifests(name);
        for manifest in manifests.iter() {
            let reference = ObjectRef::of(manifest);
            let Some(live) = world.objects.get(&reference) else { return Some(format!("{reference} is missing")) };
            let mut rendered = live.clone();
            // Another manager has set this field. The fields of a chart stay after a takeover too.
            if let Some(annotations) =
                rendered.pointer_mut("/spec/template/metadata/annotations").and_then(Value::as_object_mut)
            {
                annotations.shift_remove("example.com/other");
            }
            // A Job has what the API server generates.
            let is_adopted = !live["metadata"]["annotations"]["meta.helm.sh/release-name"].is_null();
            let expected = if is_adopted || live["kind"] == "Job" {
                fields::merged("", &rendered, manifest)
            } else {
                manifest.clone()
            };
            let expected = world.admission.mutated(expected);
            if let Some(part) = ["spec", "data", "binaryData"].into_iter().find(|part| rendered[part] != expected[part])
            {
                return Some(format!("{reference} differs in {part}:\n{}\n{}", rendered[part], expected[part]));
            }
            let (status, count) = (&live["status"], &live["spec"]["replicas"]);
            let runs = match text(live, "/kind") {
                "StatefulSet" => {
                    [&status["updatedReplicas"], &status["readyReplicas"], &status["replicas"]] == [count; 3]
                }
                "Job" => world.has_succeeded(live),
                _ => true,
            };
            if !runs {
                return Some(format!("{reference}: {status}"));
            }
        }
        let names: Vec<ObjectRef> = manifests.iter().map(ObjectRef::of).collect();
        let left =
            Vec::from_iter(platform_objects(world).filter(|name| !names.contains(name)).map(ToString::to_string));
        (!left.is_empty() || world.has_moves).then(|| format!("left: {left:?}, moves: {}", world.has_moves))
    }
}

/// Iterates over the objects with the label of a platform, without pods and PVCs.
pub fn platform_objects(world: &World) -> impl Iterator<Item = &ObjectRef> {
    let labelled = world.objects.iter().filter(|(_, object)| !label(object, "cpgen.dev/platform").is_empty());
    labelled.map(|(name, _)| name).filter(|name| !["pod", "persistentvolumeclaim"].contains(&&*name.kind))
}

/// Returns the names that the last line of a run asks for.
pub fn wanted(said: &str) -> Option<&str> {
    Some(said.lines().last()?.split_once("pass --accept ")?.1)
}

/// Returns the commands of `cpgen apply` that a run recommends, without these two words.
pub fn recommended(said: &str) -> Vec<&str> {
    let of_rollback = |text| str::strip_prefix(text, "cpgen ").filter(|line| line.starts_with("rollback "));
    let quoted = said.split('`').filter_map(|text| text.strip_prefix("cpgen apply ").or(of_rollback(text)));
    quoted.filter(|line| !["DIR", "-f"].contains(line)).collect()
}

/// Returns manifests with the labels that Flux adds.
pub fn of_flux(manifests: &[Value]) -> Vec<Value> {
    let marks =
        json!({ "kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system" });
    manifests.iter().map(|manifest| merged(manifest, &json!({ "metadata": { "labels": marks } }))).collect()
}

/// Lets another manager add an annotation to the pods of the brokers.
pub fn annotate(world: &mut World) {
    let template = json!({ "metadata": { "annotations": { "example.com/other": "stays" } } });
    let set = json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": { "name": "orders-kafka" }, "spec": { "template": template } });
    world.apply_all(&[set], Manager::ServerSide("injector"));
}

pub fn start_watcher(world: &mut World) {
    start_pod(world, "orders-provisioning-watcher");
}

/// Gives a Deployment a pod. Those in memory start none.
pub fn start_pod(world: &mut World, deployment: &str) {
    let template = world.get(&format!("deployment.apps/{deployment}")).unwrap()["spec"]["template"].clone();
    let name = json!({ "name": format!("{deployment}-a"), "namespace": "streaming" });
    let state = json!({ "name": template["spec"]["containers"][0]["name"], "ready": true, "state": { "running": {} } });
    let status = json!({ "conditions": [{ "type": "Ready", "status": "True" }], "containerStatuses": [state] });
    world.store(merged(&template, &json!({ "apiVersion": "v1", "kind": "Pod", "metadata": name, "status": status })));
}
