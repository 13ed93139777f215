//! Values files, plans and a user for the cluster in memory.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;

use cpgen::cluster::ObjectRef;
use cpgen::commands::{Operation, Prepared};
use serde_json::{Value, json};

use crate::support::binary::Folder;
use crate::support::memory::{End, Manager, Outcome, World, fields, label, text};
use crate::support::platform::merged;

/// Reads each command line and renders each file once, because histories repeat them.
pub struct Lab {
    pub folder: Folder,
    commands: RefCell<HashMap<String, Rc<Prepared>>>,
    renders: RefCell<HashMap<String, Rc<Vec<Value>>>>,
}

impl Lab {
    /// Writes `NAME.yaml` for each overlay over three brokers and one controller.
    pub fn new(files: &[(&str, Value)]) -> Lab {
        let off = json!({ "enabled": false });
        let base = json!({
            "name": "orders", "namespace": "streaming", "platform": { "version": "8.3.0" },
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

    /// Runs `cpgen apply --yes` with the words of `line`, or the other command that it begins with. Its files are in the folder.
    pub fn run(&self, world: &mut World, line: &str, end: End) -> Outcome {
        let prepare = || {
            let path = |word: &str| {
                if self.folder.has(word) { self.folder.0.join(word).display().to_string() } else { word.to_owned() }
            };
            let words: Vec<String> =
                format!("cpgen apply --yes{} {line}", if line.contains("--timeout") { "" } else { " --timeout 3m" })
                    .split(' ')
                    .map(path)
                    .collect();
            Rc::new(Prepared::parse(&words.iter().map(String::as_str).collect::<Vec<_>>()).unwrap())
        };
        let mut outcome = if ["rollback", "restart", "uninstall"].iter().any(|verb| line.starts_with(verb)) {
            let line = format!("cpgen {line} --yes --timeout 3m");
            let operation = Operation::parse(&Vec::from_iter(line.split(' '))).unwrap();
            world.run_with(|kubectl, host| operation.run(kubectl, host), end)
        } else {
            let command = self.commands.borrow_mut().entry(line.to_owned()).or_insert_with(prepare).clone();
            world.run(&command, end)
        };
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

    /// Checks what "complete" promises: the cluster has what these values render and nothing else, and all of it runs.
    #[track_caller]
    pub fn assert_complete(&self, world: &World, name: &str, story: &str) {
        let manifests = self.manifests(name);
        for manifest in manifests.iter() {
            let reference = ObjectRef::of(manifest);
            let live = world.objects.get(&reference).unwrap_or_else(|| panic!("{reference} is missing\n{story}"));
            let mut rendered = live.clone();
            // Another manager has set this field. The fields of a chart stay after a takeover too.
            if let Some(annotations) =
                rendered.pointer_mut("/spec/template/metadata/annotations").and_then(Value::as_object_mut)
            {
                annotations.shift_remove("example.com/other");
            }
            let is_adopted = !live["metadata"]["annotations"]["meta.helm.sh/release-name"].is_null();
            let expected = if is_adopted { fields::merged("", &rendered, manifest) } else { manifest.clone() };
            for part in ["spec", "data", "binaryData"] {
                assert!(
                    rendered[part] == expected[part],
                    "{reference} differs in {part}:\n{}\n{}\n{story}",
                    rendered[part],
                    expected[part]
                );
            }
            let (status, count) = (&live["status"], &live["spec"]["replicas"]);
            match text(live, "/kind") {
                "StatefulSet" => assert!(
                    [&status["updatedReplicas"], &status["readyReplicas"], &status["replicas"]] == [count; 3],
                    "{reference}: {status}\n{story}"
                ),
                "Job" => assert_eq!(status["succeeded"], 1, "{reference}\n{story}"),
                _ => {}
            }
        }
        let names: Vec<ObjectRef> = manifests.iter().map(ObjectRef::of).collect();
        let is_left = |(name, object): &(&ObjectRef, &Value)| {
            !label(object, "cpgen.dev/platform").is_empty()
                && !names.contains(name)
                && !["pod", "persistentvolumeclaim"].contains(&&*name.kind)
        };
        let left: Vec<String> = world.objects.iter().filter(is_left).map(|(name, _)| name.to_string()).collect();
        assert!(left.is_empty() && !world.has_moves, "left: {left:?}, moves: {}\n{story}", world.has_moves);
    }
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
