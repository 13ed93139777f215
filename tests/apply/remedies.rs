//! Follows the remedies of `cpgen status` under each owner. The user has only the fix, the commands, and the owner's tool.

use std::cell::RefCell;

use cpgen::cluster::{Cascade, ObjectRef};
use serde_json::{Value, json};

use super::lab::{Lab, start_watcher};
use super::syncing::{IMAGE, Site};
use crate::support::memory::{End, Manager, World, text};
use crate::support::platform::merged;
use crate::support::sweep;

/// The tool, and whether it has the runner.
const OWNERS: [(&str, bool); 7] = [
    ("cpgen", false),
    ("kubectl", false),
    ("helm", false),
    ("argocd", false),
    ("flux", false),
    ("argocd", true),
    ("flux", true),
];

struct User {
    site: Site,
    has_runner: bool,
    /// The values that the user has delivered, the latest last.
    commits: Vec<&'static str>,
}

impl User {
    fn new((tool, has_runner): (&'static str, bool)) -> User {
        let runner =
            json!({ "gitops": { "runner": { "tool": if tool == "flux" { tool } else { "argocd" }, "image": IMAGE } } });
        let base = json!({ "topics": { "orders": {} }, "provisioning": { "repair": true } });
        let base = if has_runner { merged(&base, &runner) } else { base };
        let grown = json!({ "kafka": { "storage": { "disk0": { "size": "900Gi" } } } });
        let files = [
            ("good", json!({})),
            ("bad", json!({ "kafka": { "podAnnotations": { "crash": "yes" } } })),
            ("corrected", json!({ "kafka": { "env": { "MORE": "memory" } } })),
            ("with-runner", runner.clone()),
            ("grown-with-runner", merged(&grown, &runner)),
            ("grown", grown),
            ("four", json!({ "kafka": { "replicas": 4 } })),
        ];
        let lab = Lab::new(&files.map(|(name, values)| (name, merged(&base, &values))));
        let mut user = User { site: Site { tool, lab, world: World::answering() }, has_runner, commits: Vec::new() };
        // Without `kubernetes.mesh`, a sidecar that holds a Job is a finding of its own.
        user.site.world.admission.injects_sidecar = false;
        user.deliver("good");
        start_watcher(&mut user.site.world);
        user.has_no_finding();
        user
    }

    /// Applies values in the owner's usual way.
    fn deliver(&mut self, values: &'static str) {
        self.commits.push(values);
        let (site, manifests) = (&mut self.site, |site: &Site| site.lab.manifests(values));
        let release = json!({ "meta.helm.sh/release-name": "orders", "meta.helm.sh/release-namespace": "streaming" });
        let helm =
            json!({ "metadata": { "labels": { "app.kubernetes.io/managed-by": "Helm" }, "annotations": release } });
        match (site.tool, manifests(site)) {
            ("cpgen", _) => drop(site.lab.run(&mut site.world, &format!("-f {values}.yaml"), End::Never)),
            ("kubectl", all) => site.world.apply_all(&all, Manager::ClientSide),
            ("helm", all) => site
                .world
                .apply_all(&Vec::from_iter(all.iter().map(|one| merged(one, &helm))), Manager::ServerSide("helm")),
            (_, all) => {
                if !self.has_runner || site.run(values, End::Never).code == Some(0) {
                    site.apply(&all);
                }
            }
        }
        site.world.settle();
    }

    fn status(&mut self) -> Value {
        let platforms = RefCell::new(Value::Null);
        let look = |kubectl: &dyn cpgen::cluster::Kubectl, host: &dyn cpgen::commands::Host| {
            platforms.replace(cpgen::commands::status_at(kubectl, "streaming", host.unix_time()).unwrap());
            Ok(0)
        };
        self.site.world.run_with(look, End::Never);
        platforms.take()[0].take()
    }

    fn findings(&mut self) -> Vec<Value> {
        let platform = self.status();
        assert_eq!(platform["appliedBy"], if self.has_runner { "runner" } else { self.site.tool });
        ["problems", "warnings"].iter().flat_map(|list| platform[list].as_array().unwrap().clone()).collect()
    }

    #[track_caller]
    fn has_no_finding(&mut self) {
        self.site.world.settle();
        assert_eq!(self.findings(), [Value::Null; 0], "{} {}", self.site.tool, self.has_runner);
    }

    /// Returns the fix and the command of the first finding with this remedy.
    #[track_caller]
    fn advice(&mut self, remedy: &str) -> (String, String) {
        let findings = self.findings();
        let with_remedy = findings.iter().find_map(|finding| {
            let found = finding["remedies"].as_array()?.iter().find(|one| one["type"] == remedy)?;
            Some((text(finding, "/fix").to_owned(), text(found, "/command").to_owned()))
        });
        with_remedy.unwrap_or_else(|| panic!("{} has no {remedy}: {findings:#?}", self.site.tool))
    }

    /// Runs a command line. It fails at a command of another owner, and at a placeholder.
    fn paste(&mut self, line: &str) {
        for command in line.split(" && ").filter(|command| !command.is_empty()) {
            let (current, site) = (self.commits[self.commits.len() - 1], &mut self.site);
            match (site.tool, &Vec::from_iter(command.split(' '))[..]) {
                ("cpgen", ["live=$(mktemp", ..] | ["cpgen", "show", "values", "--live", ..]) => {}
                ("cpgen", ["cpgen", "apply", "-f", "\"$live/values.yaml\"", "-n", "streaming"])
                | ("argocd", ["argocd", "app", "sync", "kafka"])
                | ("flux", ["flux", "reconcile", "kustomization", "apps", "-n", "flux-system"]) => {
                    self.deliver(current)
                }
                ("helm", ["helm", "rollback", "orders", "-n", "streaming"]) => {
                    self.deliver(self.commits[self.commits.len() - 2])
                }
                ("cpgen", ["cpgen", "rollback", ..]) | (_, ["cpgen", "restart" | "apply", ..]) => {
                    site.lab.ends(&mut site.world, command["cpgen ".len()..].trim_start_matches("apply "), 0, &[]);
                }
                (_, ["kubectl", "delete", "job", "-n", "streaming", job]) => {
                    assert!(site.world.remove(&ObjectRef::new("batch", "Job", job), Cascade::Background));
                }
                (_, ["kubectl", "create", "job", "-n", "streaming", from, job]) => {
                    let schedule = site.world.get(&from.replace("--from=cronjob", "cronjob.batch")).unwrap();
                    let head = json!({ "apiVersion": "batch/v1", "kind": "Job", "metadata": { "name": job.replace("$RANDOM", "1") } });
                    site.world.apply_all(&[merged(&schedule["spec"]["jobTemplate"], &head)], Manager::ClientSide);
                }
                (tool, _) => panic!("under {tool}: {command}"),
            }
        }
    }

    /// Runs the command of a remedy, and delivers `values` if its words ask for this owner's usual way.
    #[track_caller]
    fn follow(&mut self, remedy: &str, values: &'static str) {
        let (fix, command) = self.advice(remedy);
        let usual: &[&str] = match self.site.tool {
            "cpgen" => &["with `cpgen apply`"],
            "kubectl" => &["pply the manifests", "apply the previous values."],
            "helm" => &["pgrade the Helm release streaming/orders"],
            _ => &["Merge changed values", "revert its commit"],
        };
        assert!(self.site.tool == "cpgen" || !fix.contains("cpgen apply") && !fix.contains("cpgen rollback"), "{fix}");
        self.paste(&command);
        if (command.is_empty() || remedy == "rerun-job") && usual.iter().any(|words| fix.contains(words)) {
            self.deliver(values);
        }
        self.has_no_finding();
    }

    fn edit(&mut self, name: &str, patch: &Value) {
        json_patch::merge(self.site.world.objects.get_mut(&name.parse().unwrap()).unwrap(), patch);
    }
}

#[test]
fn what_is_gone_comes_back() {
    for mut user in OWNERS.map(User::new) {
        user.site.world.remove(&"service/orders-kafka-headless".parse().unwrap(), Cascade::Background);
        user.follow("reapply", "good");

        user.site
            .world
            .kafka
            .as_mut()
            .unwrap()
            .found
            .push(json!({ "kind": "declared-missing", "type": "topic", "name": "orders" }));
        let (_, command) = user.advice("repair");
        user.paste(&command);
        user.has_no_finding();

        user.site.world.kafka.as_mut().unwrap().hung.push("orders-kafka-1");
        user.follow("restart", "good");
    }
}

#[test]
fn a_failed_job_runs_again() {
    for mut user in OWNERS.map(User::new) {
        let job =
            user.site.world.of_kind("Job").map(ObjectRef::of).find(|job| job.name.contains("provisioning")).unwrap();
        let status =
            json!({ "succeeded": null, "active": null, "conditions": [{ "type": "Failed", "status": "True" }] });
        user.site.world.objects.retain(|name, _| name.kind != "pod" || !name.name.starts_with(&job.name));
        let metadata = json!({ "annotations": { "cpgen.dev/succeeded": null } });
        user.edit(&job.to_string(), &json!({ "metadata": metadata, "spec": { "suspend": null }, "status": status }));
        user.follow("rerun-job", "good");
        assert!(user.site.world.has_succeeded(&user.site.world.objects[&job]));
    }
}

#[test]
fn a_bad_change_is_reverted_or_corrected() {
    for mut user in sweep::sample(OWNERS, 5, 3).map(User::new) {
        for (remedy, values) in [("revert", "good"), ("change", "corrected")] {
            user.deliver("bad");
            for pod in user.site.world.objects.values_mut().filter(|object| object["kind"] == "Pod") {
                let is_new = pod["metadata"]["annotations"]["crash"].is_string();
                pod["metadata"]["creationTimestamp"] =
                    json!(if is_new { "2027-01-15T07:55:00Z" } else { "2027-01-01T00:00:00Z" });
            }
            if user.site.tool == "cpgen" {
                assert!(text(&user.status(), "/lastRun/reason").contains("OOMKilled"), "{:#}", user.status());
            }
            user.follow(remedy, values);
        }
    }
}

#[test]
fn a_disk_grows_in_stages() {
    for mut user in sweep::sample(OWNERS, 3, 1).map(User::new) {
        let before = user.site.world.clone();
        let full = json!({ "waiting": { "reason": "CreateContainerError", "message": "no space left on device" } });
        let status =
            json!({ "conditions": [], "containerStatuses": [{ "name": "kafka", "ready": false, "state": full }] });
        user.edit("pod/orders-kafka-2", &json!({ "status": status }));
        let (fix, _) = user.advice("staged-change");
        assert!(fix.starts_with("Raise `size`"), "the least destructive step comes first: {fix}");
        user.site.world = before;
        if fix.contains("`cpgen apply`") {
            let flags = fix.split('`').find(|quoted| quoted.starts_with("--accept")).map(|flags| format!(" {flags}"));
            user.paste(&format!("cpgen apply -f grown.yaml{}", flags.unwrap_or_default()));
        } else if fix.contains("only with `gitops.runner`") {
            user.has_runner = true;
            user.deliver("with-runner");
            user.deliver("grown-with-runner");
        } else {
            user.deliver("grown");
        }
        let claim = user.site.world.get("persistentvolumeclaim/disk0-orders-kafka-2").unwrap();
        assert_eq!(claim["spec"]["resources"]["requests"]["storage"], "900Gi", "{fix}");
    }
}

#[test]
fn a_run_that_has_stopped_says_why_and_continues() {
    let runs_stages = OWNERS.into_iter().filter(|(tool, has_runner)| *has_runner || *tool == "cpgen");
    for mut user in sweep::sample(runs_stages, 2, 1).map(User::new) {
        user.site.world.pending = &["orders-kafka-3"];
        user.deliver("four");
        assert!(text(&user.status(), "/lastRun/reason").contains("no progress"), "{:#}", user.status());
        user.site.world.pending = &[];
        user.site.world.remove(&"pod/orders-kafka-3".parse().unwrap(), Cascade::Background);
        user.site.world.settle();
        user.follow("resume", "four");
        assert_eq!(user.status()["lastRun"]["result"], "complete");
    }
}

#[test]
fn a_dry_run_shows_the_steps_and_the_pods_of_the_run() {
    let mut user = User::new(("cpgen", false));
    let Site { lab, world, .. } = &mut user.site;
    let said =
        lab.ends(world, "-f grown.yaml --dry-run", 0, &["resize the PVCs: disk0-orders-kafka-0", "create again"]).said;
    assert!(["refused", "kubectl", "restart"].iter().all(|word| !said.contains(word)), "{said}");

    let revision = cpgen::unstable::revision_of(world.get("statefulset.apps/orders-kafka").unwrap());
    world.apply_all(&lab.manifests("bad"), Manager::ClientSide);
    world.settle();
    for pod in ["pod/orders-kafka-0", "pod/orders-kafka-1"] {
        user.edit(pod, &json!({ "metadata": { "labels": { "controller-revision-hash": revision } } }));
    }
    let Site { lab, world, .. } = &mut user.site;
    let said = lab.ends(world, "-f good.yaml --dry-run", 0, &["restart orders-kafka: orders-kafka-2; the others"]).said;
    assert!(!said.contains("3 pods"), "{said}");
}
