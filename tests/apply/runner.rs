//! The GitOps runner, with a tool that syncs as Argo CD and Flux do.

use cpgen::cluster::{Cascade, ObjectRef};
use serde_json::{Value, json};

use super::lab::{Lab, of_flux};
use crate::support::binary::project;
use crate::support::memory::{End, Manager, Outcome, World, label, text};
use crate::support::platform::{merged, profiles};

const TOOLS: [&str; 2] = ["argocd", "flux"];
const IMAGE: &str = "registry.example.com/cpgen:0.3.0-runner";
const SIGNAL: &str = "job.batch/orders-runner-plan";
const TRACKING: &str = "argocd.argoproj.io/tracking-id";

/// A repository whose commits are values files, and the cluster that follows it.
struct Site {
    tool: &'static str,
    lab: Lab,
    world: World,
}

fn is_runner(object: &Value) -> bool {
    label(object, "app.kubernetes.io/name") == "runner"
}

fn on(version: &str, more: Value) -> Value {
    merged(&json!({ "platform": { "version": version, "metadata": "kraft" }, "kafka": { "replicas": 4 } }), &more)
}

impl Site {
    /// Syncs the commit `old`.
    fn new(tool: &'static str) -> Site {
        let staged = on("8.3.0", json!({ "kafka": { "replicas": 3 }, "kraft": { "metadataVersion": "newest" } }));
        let commits = [
            ("old", on("7.9.2", json!({}))),
            ("plain", on("7.9.2", json!({ "kafka": { "env": { "A": "b" } }, "topics": { "orders": {} } }))),
            ("upgrade", on("8.3.0", json!({}))),
            ("upgrade-and-topic", on("8.3.0", json!({ "topics": { "orders": {} } }))),
            ("grown", on("8.3.0", json!({ "kafka": { "storage": { "disk0": { "size": "900Gi" } } } }))),
            ("fewer", on("7.9.2", json!({ "kafka": { "replicas": 3 } }))),
            ("staged", staged),
        ];
        let runner = json!({ "gitops": { "runner": { "tool": tool, "image": IMAGE } } });
        let lab = Lab::new(&commits.map(|(name, values)| (name, merged(&values, &runner))));
        let mut site = Site { tool, lab, world: World::default() };
        site.syncs("old", &["no stages"]);
        site
    }

    fn apply(&mut self, manifests: &[Value]) {
        let tracked = |manifest: &Value| {
            let name = ObjectRef::of(manifest);
            let id = format!("kafka:{}/{}:streaming/{}", name.group, text(manifest, "/kind"), name.name);
            merged(manifest, &json!({ "metadata": { "annotations": { TRACKING: id } } }))
        };
        match self.tool {
            "flux" => self.world.apply_all(&of_flux(manifests), Manager::ServerSide("kustomize-controller")),
            _ => self.world.apply_all(&Vec::from_iter(manifests.iter().map(tracked)), Manager::ClientSide),
        }
    }

    /// Applies the objects of the runner, and returns the arguments of its Job.
    fn start(&mut self, commit: &str) -> String {
        let own: Vec<Value> = self.lab.manifests(commit).iter().filter(|object| is_runner(object)).cloned().collect();
        let is_earlier = |job: &&Value| is_runner(job) && job["spec"]["parallelism"].is_null();
        for job in Vec::from_iter(self.world.of_kind("Job").filter(is_earlier).map(ObjectRef::of)) {
            self.world.remove(&job, Cascade::Background);
        }
        self.apply(&own);
        let arguments = own[4]["spec"]["template"]["spec"]["containers"][0]["args"].as_array().unwrap();
        assert_eq!(arguments[..2], ["apply", "--yes"]);
        Vec::from_iter(arguments[2..].iter().map(|word| text(word, ""))).join(" ")
    }

    fn run(&mut self, commit: &str, end: End) -> Outcome {
        let line = self.start(commit);
        self.lab.run(&mut self.world, &line, end)
    }

    #[track_caller]
    fn interrupt(&mut self, commit: &str, text: &'static str) {
        let line = self.start(commit);
        self.lab.interrupt(&mut self.world, &line, text);
    }

    /// Checks that the runner lets the sync pass, and that after stages the sync changes no workload.
    #[track_caller]
    fn syncs(&mut self, commit: &str, texts: &[&str]) -> Outcome {
        let line = self.start(commit);
        let outcome = self.lab.ends(&mut self.world, &line, 0, texts);
        let before = self.specs();
        let manifests = self.lab.manifests(commit);
        self.apply(&manifests);
        assert!(outcome.said.contains("no stages") || before == self.specs(), "{}", outcome.said);
        self.world.settle();
        self.lab.assert_complete(&self.world, commit, &outcome.said);
        outcome
    }

    /// Checks that the runner holds the sync back, and returns its last line.
    #[track_caller]
    fn stops(&mut self, commit: &str, texts: &[&str]) -> String {
        let line = self.start(commit);
        let said = self.lab.ends(&mut self.world, &line, 1, texts).said;
        self.world.settle();
        said.lines().last().unwrap().to_owned()
    }

    fn specs(&self) -> Vec<Value> {
        self.world.of_kind("StatefulSet").map(|set| set["spec"].clone()).collect()
    }

    /// Returns the versions of the brokers and of the controllers.
    fn versions(&self) -> Vec<&str> {
        self.world.of_kind("StatefulSet").map(|set| label(set, "app.kubernetes.io/version")).collect()
    }

    /// Writes the commit `name`, which is `commit` with these values.
    fn amend(&self, name: &str, commit: &str, values: &Value) {
        let old: Value = self.lab.folder.read(&format!("{commit}.yaml")).parse().unwrap();
        self.lab.folder.write(&format!("{name}.yaml"), merged(&old, values).to_string());
    }
}

/// Returns the values that the last line of a runner asks for.
fn acceptance(line: &str) -> Value {
    serde_yaml::from_str(line.rsplit('`').nth(1).unwrap()).unwrap()
}

#[test]
fn a_plain_change_is_left_to_the_tool() {
    for tool in TOOLS {
        let mut site = Site::new(tool);
        for commit in ["plain", "plain"] {
            let outcome = site.syncs(commit, &["no stages"]);
            assert_eq!((outcome.writes, outcome.time.as_secs()), (0, 0), "{}", outcome.said);
        }
    }
}

#[test]
fn one_commit_runs_the_stages_and_a_second_passes_the_point_of_no_return() {
    for tool in TOOLS {
        let mut site = Site::new(tool);
        let stages = ["01-new-controllers: ", "02-new-brokers: ", "-drain: ", "-remove: ", "risk[metadata]"];
        let line = site.stops("staged", &stages);
        assert!(!site.world.trail.iter().any(|event| event.contains("metadata")), "{:?}", site.world.trail);
        // A retry ends the same way.
        assert_eq!(site.stops("staged", &["continuing with"]), line);
        site.amend("accepted", "staged", &acceptance(&line));
        let said = site.syncs("accepted", &["-metadata: "]).said;
        assert!(!said.contains("other-owner") && !said.contains("01-new-controllers: "), "{said}");
        site.syncs("accepted", &["no stages"]);
    }
}

#[test]
fn an_acceptance_holds_for_one_change() {
    let mut site = Site::new("flux");
    let line = site.stops("staged", &["risk[metadata]"]);
    site.amend("accepted", "staged", &acceptance(&line));
    site.amend("next", "accepted", &json!({ "platform": { "version": "8.3.1" } }));
    // `cpgen apply -f` reads it too.
    site.lab.ends(&mut site.world.clone(), "-f accepted.yaml --accept other-owner", 0, &["-metadata: "]);
    site.syncs("accepted", &[]);
    assert_ne!(site.stops("next", &["risk[metadata]"]), line);
}

#[test]
fn a_failed_stage_degrades_the_application_and_keeps_its_log() {
    let mut site = Site::new("argocd");
    site.world.failing = Some("drain");
    site.stops("fewer", &["has failed", "restart the runner"]);
    let signal = site.world.get(SIGNAL).unwrap().clone();
    let annotations = &signal["metadata"]["annotations"];
    assert_eq!(signal["status"]["conditions"][0]["type"], "Failed");
    assert_eq!(annotations[TRACKING], "kafka:batch/Job:streaming/orders-runner-plan");
    assert!(annotations["argocd.argoproj.io/hook"].is_null());
    assert!(text(annotations, "/cpgen.dev~1log").contains("-drain: "), "{annotations}");
    // A dry run begins with the problems that `cpgen status` finds.
    let status = site.lab.run(&mut site.world, "-f fewer.yaml --dry-run", End::Never).said;
    assert!(status.contains("holds the sync back: job.batch/orders-operations-drain"), "{status}");
    site.syncs("old", &["rolled back", "cancel"]);
    assert_eq!(site.world.get(SIGNAL), None);
}

#[test]
fn a_revert_in_the_middle_takes_the_rollback() {
    // The reverted commit may have changed topics too, and another commit may have come in between.
    for (tool, commits) in
        [("argocd", &["upgrade"][..]), ("flux", &["upgrade-and-topic"]), ("flux", &["upgrade", "upgrade-and-topic"])]
    {
        let mut site = Site::new(tool);
        commits.iter().for_each(|commit| site.interrupt(commit, "of 4 updated"));
        assert_eq!(site.versions(), ["8.3.0", "8.3.0"]);
        assert_eq!(site.world.get(SIGNAL).is_some(), tool == "argocd");
        site.syncs("old", &["rolling back 02-new-brokers", "rolling back 01-new-controllers"]);
    }
}

#[test]
fn a_revert_that_comes_after_the_last_stage_takes_the_rollback_too() {
    let mut site = Site::new("argocd");
    site.syncs("upgrade", &[]);
    site.syncs("old", &["rolling back 01-new-controllers"]);
    site.syncs("upgrade", &["01-new-controllers: "]);
}

#[test]
fn a_revert_of_the_revert_goes_forward_again() {
    let mut site = Site::new("flux");
    site.interrupt("upgrade", "of 4 updated");
    site.interrupt("old", "of 4 updated");
    site.syncs("upgrade", &["rolling back 02-new-brokers", "02-new-brokers: "]);
}

#[test]
fn a_revert_stops_at_a_stage_without_a_rollback() {
    let mut site = Site::new("flux");
    site.interrupt("grown", "03-new-brokers: ");
    assert!(site.stops("old", &["rolling back 02-new-controllers"]).contains("01-storage is not rolled back"));
    assert_eq!(site.versions(), ["7.9.2", "7.9.2"]);

    let mut site = Site::new("flux");
    let line = site.stops("staged", &[]);
    site.amend("accepted", "staged", &acceptance(&line));
    site.world.failing = Some("metadata-version");
    site.stops("accepted", &["has failed"]);
    assert!(site.stops("old", &[]).contains("metadata is not rolled back"));
    assert_eq!(site.versions(), ["8.3.0", "8.3.0"]);
}

#[test]
fn a_revert_deletes_no_pvc() {
    let mut site = Site::new("flux");
    site.world = World::default();
    site.amend("zookeeper", "old", &json!({ "platform": { "metadata": "zookeeper" } }));
    site.syncs("zookeeper", &["no stages"]);
    site.stops("old", &["risk[migration-final]"]);
    let before = (site.specs(), site.world.of_kind("PersistentVolumeClaim").count());
    site.stops("zookeeper", &["risk[delete-pvc]"]);
    assert_eq!((site.specs(), site.world.of_kind("PersistentVolumeClaim").count()), before);
}

#[test]
fn a_runner_that_is_killed_goes_on() {
    let mut site = Site::new("argocd");
    // The histories of `cpgen apply` have a kill at each write.
    let kills =
        (1..).take_while(|round| site.run("fewer", End::AfterWrites(1 << (2 * round - 2))).code.is_none()).count();
    assert!(kills >= 3, "{kills}");
    site.syncs("fewer", &[]);
}

#[test]
fn an_unrelated_commit_continues_the_plan_and_the_older_runner_changes_nothing() {
    for tool in TOOLS {
        let mut site = Site::new(tool);
        let older = site.start("upgrade");
        site.interrupt("upgrade", "of 4 updated");
        site.start("upgrade-and-topic");
        assert_eq!(site.lab.ends(&mut site.world, &older, 1, &["another commit"]).writes, 0);
        let said = site.syncs("upgrade-and-topic", &["continuing with"]).said;
        assert!(!said.contains("01-new-controllers: "), "{said}");
    }
}

#[test]
fn an_overlay_stops_only_a_change_in_stages() {
    for tool in TOOLS {
        let mut site = Site::new(tool);
        let overlay = json!({ "spec": { "template": { "spec": { "nodeSelector": { "zone": "a" } } } } });
        let sets = site.lab.manifests("old");
        let sets = sets.iter().filter(|object| object["kind"] == "StatefulSet");
        site.apply(&Vec::from_iter(sets.map(|set| merged(set, &overlay))));
        site.world.settle();
        let before = site.specs();
        assert_eq!(site.run("plain", End::Never).code, Some(0));
        site.stops("upgrade", &["risk[unexpected-state]: statefulset.apps/orders-kafka", "overlays"]);
        assert_eq!(site.specs(), before);
    }
}

#[test]
fn another_version_stops_only_a_change_in_stages() {
    let mut site = Site::new("flux");
    let before = site.specs();
    for (commit, code) in [("plain", 0), ("upgrade", 1)] {
        let line = site.start(commit);
        let parcel = site.world.objects.get_mut(&"configmap/orders-runner".parse().unwrap()).unwrap();
        parcel["data"]["version"] = "9.0.0".into();
        site.lab.ends(&mut site.world, &line, code, &["cpgen 9.0.0 has rendered", "gitops.runner.image"]);
    }
    assert_eq!(site.specs(), before);
}

#[test]
fn the_runner_renders_what_the_commit_has_rendered() {
    let lab = Lab::new(&[]);
    lab.folder.write("own/extra.yaml", "{ apiVersion: example.com/v1, kind: Policy, metadata: { name: own } }");
    for profile in profiles() {
        let flags = format!(
            "-f {} -n streaming --templates own --set gitops.runner.tool=flux,gitops.runner.image={IMAGE},kafka.scaleGuard.enabled=true",
            project(&format!("values/{profile}.yaml")).display()
        );
        let list: Value = lab.cpgen(&format!("render {flags} -o json")).parse().unwrap();
        let manifests = list["items"].as_array().unwrap();
        let mut world = World::default();
        world.apply_all(
            &Vec::from_iter(manifests.iter().filter(|object| is_runner(object)).cloned()),
            Manager::ClientSide,
        );
        let rules = world.of_kind("Role").next().unwrap()["rules"].to_string();
        assert!(rules.contains(r#""resources":["policies"]"#) && !rules.contains("admission"), "{rules}");
        let arguments = &world.of_kind("Job").next().unwrap()["spec"]["template"]["spec"]["containers"][0]["args"];
        let line = Vec::from_iter(arguments.as_array().unwrap()[2..].iter().map(|word| text(word, ""))).join(" ");
        let said = lab.ends(&mut world, &line, 0, &["no stages"]).said;
        assert!(!said.contains("warning"), "{profile}: {said}");
    }
}

#[test]
fn an_image_needs_a_tag_or_a_digest() {
    let lab = Lab::new(&[("old", json!({ "namespace": null }))]);
    let digest = format!("cpgen@sha256:{}", "0".repeat(64));
    for (image, code) in [(IMAGE, 0), (&digest, 0), ("example.com:5000/cpgen", 2), ("https://example.com/cpgen:1", 2)] {
        let flag = format!("gitops.runner.tool=argocd,gitops.runner.image={image}");
        let run = lab.folder.run(&["render", "-f", "old.yaml", "--set", &flag]);
        assert_eq!(
            (run.code, run.stdout.matches("hook: PreSync").count()),
            (code, if code == 0 { 5 } else { 0 }),
            "{}",
            run.stderr
        );
    }
}

#[test]
fn flux_gets_a_folder_of_its_own_and_apply_leaves_the_runner_alone() {
    let mut site = Site::new("flux");
    site.lab.cpgen("render -f old.yaml --output-dir out");
    assert!(!site.lab.folder.read("out/kustomization.yaml").contains("runner"));
    assert!(site.lab.folder.read("out/runner/kustomization.yaml").contains("- job.yaml"));
    for line in ["out", "-f plain.yaml"] {
        let said = site.lab.ends(&mut site.world, &format!("{line} --accept other-owner"), 0, &[]).said;
        assert!(!said.contains("runner"), "{said}");
        assert_eq!(site.world.objects.values().filter(|object| is_runner(object)).count(), 5);
    }
}
