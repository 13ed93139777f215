//! Plans name lasting harm, and prune nothing that is still needed.

use super::{file, list, open_risks, plan, stages};
use crate::support::binary::Folder;

#[test]
fn controllers_that_leave_are_named_in_every_plan() {
    let five = "kraft: { quorum: dynamic, replicas: 5 }";
    let combined = |count: u32| {
        format!("kraft: {{ quorum: dynamic }}\nkafka: {{ roles: [broker, controller], replicas: {count} }}")
    };
    for (old, new) in [(five, "kraft: { quorum: dynamic }"), (&combined(5), &combined(3))] {
        let (folder, run) = plan(old, new, &[]);
        assert_eq!((run.code, open_risks(&folder)), (0, vec!["stale-controller".to_owned()]), "{}", run.stderr);
    }
    let run = Folder::with(&[("values.yaml", five)]).run(&["plan", "controllers", "--replicas", "3"]);
    assert!(
        run.code == 0 && run.stderr.contains("warning[stale-controller]: controllers 9993 and 9994"),
        "{}",
        run.stderr
    );
}

#[test]
fn a_migration_names_the_restart_that_erases_the_metadata() {
    let values = "platform: { version: 7.9.2, metadata: zookeeper }\n\
                  kraft: { clusterId: MkU3OEVBNTcwNTJENDM2Qk, replicas: 1, storage: { metadata: { ephemeral: true } } }";
    let folder = Folder::with(&[("values.yaml", values)]);
    let run = folder.run(&["plan", "kraft"]);
    assert!(run.code == 0 && run.stderr.contains("5-final with `--accept only-copy`"), "{}", run.stderr);
    assert!(folder.read("plan/5-final/README.md").contains("[only-copy]"));
}

fn issued(issuer: &str, generation: u32) -> String {
    format!("security: {{ mode: strict, issuer: {issuer}, caGeneration: {generation} }}")
}

#[test]
fn old_certificates_stay_as_they_are_until_the_last_stage() {
    let old = issued("{ name: old }", 1);
    for new in [issued("{ name: old }", 2), issued("{ name: new }", 2), issued("null", 2)] {
        let (folder, run) = plan(&old, &new, &[]);
        assert_eq!(run.code, 0, "{}", run.stderr);
        assert_eq!(
            (stages(&folder).as_str(), open_risks(&folder)),
            ("trust new-certificates apply", vec!["client-login".to_owned()])
        );
        let objects = folder
            .files()
            .into_iter()
            .filter_map(|path| Some(path.strip_prefix("plan/00-current/security/")?.to_owned()));
        let objects: Vec<String> = objects.collect();
        assert_eq!(objects.len(), 6, "{objects:?}");
        for (name, stage) in objects.iter().flat_map(|name| [(name, "01-trust"), (name, "02-new-certificates")]) {
            let [before, now] =
                ["00-current", stage].map(|stage| folder.read(&format!("plan/{stage}/security/{name}")));
            assert_eq!(before, now, "{new}: {stage}");
        }
        let last = file(&folder)["stages"][2]["actions"].clone();
        let pruned = list(&last).iter().find(|action| action["action"] == "prune").unwrap().to_string();
        assert!(pruned.contains("issuer.cert-manager.io/orders-node-ca\""), "{pruned}");
    }
}

#[test]
fn certificates_outlive_the_listeners_that_use_them() {
    let (folder, run) = plan(&issued("{ name: old }", 1), "{}", &[]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    assert!(!open_risks(&folder).contains(&"pruned-in-use".to_owned()), "{}", run.stderr);
    // Without a new generation, pods keep Secrets that nothing renews.
    let (folder, _) = plan(&issued("{ name: old }", 1), &issued("null", 1), &[]);
    assert_eq!(open_risks(&folder), ["pruned-in-use"]);
}
