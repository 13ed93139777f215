//! `cpgen plan`: the stages of a change, as folders of manifests with a page each.

use crate::plan::change::below;
use crate::support::binary::Folder;
use crate::support::sweep;

const ZOOKEEPER: &str = "\
name: orders
namespace: streaming
platform: { version: 7.9.2 }
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }
";

fn planned() -> Folder {
    let folder = Folder::with(&[("values.yaml", ZOOKEEPER)]);
    let run = folder.run(&["plan", "kraft"]);
    assert_eq!((run.code, run.stdout.as_str()), (0, ""), "{}", run.stderr);
    assert!(run.stderr.ends_with("read plan/README.md first\n"), "{}", run.stderr);
    folder
}

#[test]
fn each_stage_is_what_its_values_render() {
    let folder = planned();
    for (stage, set) in [
        ("1-check", "platform.metadata=migration-check"),
        ("3-copy", "platform.metadata=migration-copy"),
        ("6-kraft", "platform.metadata=kraft"),
        ("9-new-platform", "platform.metadata=kraft,platform.version=8.3.0"),
        ("10-metadata", "platform.metadata=kraft,platform.version=8.3.0,kraft.metadataVersion=newest"),
    ] {
        let out = format!("alone-{stage}/");
        let run = folder.run(&["render", "--set", set, "--output-dir", &out]);
        assert_eq!(run.code, 0, "{}", run.stderr);
        // A stage sets the version of each component, so the values that it carries differ.
        let objects =
            |top: &str| below(&folder, top).into_iter().filter(|(file, _)| !file.starts_with("rendered-values/"));
        assert!(objects(&out).eq(objects(&format!("plan/{stage}/"))), "{stage} differs");
    }
}

#[test]
fn only_the_order_of_the_stages_is_safe() {
    let folder = planned();
    let code = |old: &str, new: &str| {
        let (old, new) = (format!("plan/{old}"), format!("plan/{new}"));
        let run = folder.run(&["diff", &old, &new, "--fail-on", "risk"]);
        assert!(run.code < 2, "{}", run.stderr);
        run.code
    };
    let stages = ["1-check", "2-controllers", "3-copy", "4-brokers", "5-final", "6-kraft", "7-new-controllers"];
    let stages = [&stages[..], &["8-new-brokers", "9-new-platform", "10-metadata"]].concat();
    for pair in sweep::sample(stages.windows(2), 3, 1) {
        let is_point_of_no_return = ["5-final", "10-metadata"].contains(&pair[1]);
        assert_eq!(code(pair[0], pair[1]), i32::from(is_point_of_no_return), "{pair:?}");
    }
    // The ways back.
    for (old, new) in [("3-copy", "back"), ("back", "1-check"), ("4-brokers", "3-copy")] {
        assert_eq!(code(old, new), 0, "{old} to {new}");
    }
    // These rollbacks have a risk, which their page explains.
    for (old, new, rule) in [
        ("7-new-controllers", "6-kraft", "version-order"),
        ("8-new-brokers", "7-new-controllers", "version-order"),
        ("9-new-platform", "8-new-brokers", "ksql-state"),
    ] {
        let run = folder.run(&["diff", &format!("plan/{old}"), &format!("plan/{new}")]);
        let risks = run.stdout.lines().filter(|line| line.starts_with("  data[") || line.starts_with("  service["));
        assert_eq!(risks.filter_map(|line| line.split(['[', ']']).nth(1)).collect::<Vec<_>>(), [rule], "{old}");
        assert!(folder.read(&format!("plan/{old}/README.md")).contains(rule), "{old}");
    }
    let shortcuts = [
        ("1-check", "4-brokers"),
        ("2-controllers", "6-kraft"),
        ("3-copy", "5-final"),
        ("3-copy", "1-check"),
        ("4-brokers", "1-check"),
        ("5-final", "3-copy"),
        ("back", "3-copy"),
        ("6-kraft", "1-check"),
    ];
    for (old, new) in sweep::sample(shortcuts, 3, 1) {
        assert_eq!(code(old, new), 1, "{old} to {new} is a risk");
    }
}

/// A broker can restart before the stage has replaced it.
#[test]
fn brokers_of_the_stage_before_find_their_servers() {
    let folder = planned();
    for stage in ["3-copy", "4-brokers", "5-final"] {
        let live = folder.read(&format!("plan/{stage}/kafka/configmap-live.yaml"));
        for servers in ["orders-zookeeper-2.", "orders-kraft-2."] {
            assert!(live.contains(servers), "{stage}: {live}");
        }
    }
}

#[test]
fn a_second_plan_replaces_the_first_but_no_page_of_yours() {
    let folder = planned();
    let again = folder.run(&["plan", "kraft", "--set", "kafka.replicas=5"]);
    assert_eq!(again.code, 0, "{}", again.stderr);
    assert!(folder.read("plan/README.md").contains("[1-check](1-check/README.md)"));
    folder.write("plan/3-copy/README.md", "my notes\n");
    let before = below(&folder, "plan/");
    let run = folder.run(&["plan", "kraft"]);
    assert_eq!(run.code, 2, "{}", run.stderr);
    assert!(run.stderr.contains("plan/3-copy/README.md is not from cpgen"), "{}", run.stderr);
    assert!(before == below(&folder, "plan/"), "nothing may change");
}

#[test]
fn a_platform_that_cannot_migrate_gets_no_plan() {
    for (values, words) in [
        ("platform: { version: 7.9.2, metadata: kraft }", "so there is nothing to migrate"),
        ("platform: { version: 7.9.2 }", "orders-kafka-0 -- cat /var/lib/kafka/disk0/logs/meta.properties"),
        ("platform: { version: 7.9.2 }\nnamespace: streaming", "`kubectl exec -n streaming orders-kafka-0 -- "),
        ("platform: { version: 7.6.0 }\nkraft: { clusterId: eojffXEiJXlsuG6QB6v77w }", "upgrade to 7.9 first"),
        (
            "platform: { version: 7.9.2 }\nkraft: { clusterId: eojffXEiJXlsuG6QB6v77w }\nkafka: { config: { \
             inter.broker.protocol.version: '2.7' } }",
            "apply this before the migration",
        ),
        (
            "platform: { version: 7.9.2 }\nkraft: { clusterId: eojffXEiJXlsuG6QB6v77w }\nkafka: { rollGate: { enabled: false } }",
            "nobody could see if a stage is complete",
        ),
    ] {
        let folder = Folder::with(&[("values.yaml", &format!("name: orders\n{values}\n"))]);
        let run = folder.run(&["plan", "kraft"]);
        assert_eq!((run.code, run.stdout.as_str()), (2, ""), "{values}");
        assert!(run.stderr.contains(words), "{values}: {}", run.stderr);
        assert!(!folder.files().iter().any(|file| file.starts_with("plan")), "{values}: something was written");
    }
}

#[test]
fn controllers_change_in_an_order_that_is_safe() {
    let folder = Folder::with(&[("values.yaml", "name: orders\nnamespace: streaming\nplatform: { version: 8.3.0 }\n")]);
    let run = folder.run(&["plan", "controllers", "--replicas", "5"]);
    assert_eq!((run.code, run.stdout.as_str()), (0, ""), "{}", run.stderr);
    for (old, new, code) in
        [("1-upgrade", "2-dynamic", 0), ("2-dynamic", "3-controllers", 0), ("1-upgrade", "3-controllers", 0)]
    {
        let [old, new] = [old, new].map(|stage| format!("plan/{stage}"));
        let run = folder.run(&["diff", &old, &new, "--fail-on", "risk"]);
        assert_eq!(run.code, code, "{old} to {new}: {}", run.stdout);
    }
    let back =
        ["plan", "controllers", "--set", "kraft.quorum=dynamic,kraft.replicas=5", "--output-dir", "back", "--replicas"];
    let run = folder.run(&[&back[..], &["3"]].concat());
    assert_eq!(run.code, 0, "{}", run.stderr);
    let page = folder.read("back/1-controllers/README.md");
    assert!(
        page.contains("kubectl delete pvc -n streaming metadata-orders-kraft-3 metadata-orders-kraft-4\n"),
        "{page}"
    );
    for (replicas, words) in [("2", "first go to --replicas 3"), ("5", "there is nothing to do")] {
        let run = folder.run(&[&back[..], &[replicas]].concat());
        assert_eq!(run.code, 2, "{}", run.stderr);
        assert!(run.stderr.contains(words), "{}", run.stderr);
    }
}

#[test]
fn the_check_of_the_disks_logs_in_as_brokers_do() {
    let listener = "\
kafka:
  interBrokerListener: internal
  listeners: { internal: { tls: { secret: own }, authentication: { plain: { secret: logins } } } }
";
    let folder = Folder::with(&[("values.yaml", &format!("{ZOOKEEPER}{listener}"))]);
    let run = folder.run(&["render", "--output-dir", "out", "--set", "platform.metadata=migration-check"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    assert!(folder.read("out/kraft-migration-check/configmap.yaml").contains("\n    security.protocol=SASL_SSL\n"));
    assert!(folder.read("out/kraft-migration-check/job.yaml").contains("path: logins/brokers/sasl.jaas.config\n"));
}

#[test]
fn a_stage_lists_its_files_and_touches_only_its_own_job() {
    let folder = Folder::with(&[("values.yaml", &format!("{ZOOKEEPER}topics: {{ orders: {{}} }}\n"))]);
    assert_eq!(folder.run(&["plan", "kraft"]).code, 0);
    let yaml = |file: &str| {
        serde_yaml::from_str::<serde_json::Value>(&folder.read(&format!("plan/4-brokers/{file}"))).unwrap()
    };
    let mut listed: Vec<String> = serde_json::from_value(yaml("Kustomization")["resources"].clone()).unwrap();
    assert_eq!(listed.split_off(listed.len() - 2), ["sync-role", "sync-rolebinding"], "its Job awaits the rollout");
    listed.sort();
    assert_eq!(listed, below(&folder, "plan/4-brokers/").into_iter().map(|(file, _)| file).collect::<Vec<_>>());
    assert_eq!(yaml("kraft-migration-brokers/job.yaml")["spec"]["activeDeadlineSeconds"], 14400);
    let page = folder.read("plan/4-brokers/README.md");
    let (page, _) = page.split_once("## Rollback").unwrap();
    let own = " job -n streaming -l cpgen.dev/platform=orders,cpgen.dev/stage=migration-brokers";
    assert_eq!((page.matches(" job ").count(), page.matches(own).count()), (2, 2), "{page}");
    assert!(!folder.read("plan/6-kraft/README.md").contains(" job "));
}

#[test]
fn values_that_break_a_later_stage_are_reported_once() {
    for (values, to, code, words) in [
        ("kafka: { image: { tag: 7.9.2 } }", "8.3.0", 2, "would keep this image"),
        ("kafka: { image: { tag: 7.9.2 } }", "7.9.2", 0, "README.md first"),
        ("connect: { image: { tag: own } }", "8.3.0", 0, "would keep this image"),
        ("kafka: { config: { confluent.authorizer.access.rule.providers: ZK_ACL } }", "8.3.0", 2, "`KRAFT_ACL`"),
        ("kafka: { config: { create.topic.policy.class.name: a.B } }", "8.3.0", 0, "warning[controller-property]"),
    ] {
        let folder = Folder::with(&[("values.yaml", &format!("{ZOOKEEPER}zookeeper: {{ replicas: 5 }}\n{values}\n"))]);
        let run = folder.run(&["plan", "kraft", "--to", to]);
        assert_eq!((run.code, run.stderr.matches(words).count()), (code, 1), "{values}: {}", run.stderr);
        assert!(!run.stderr.contains("unused-section"), "{}", run.stderr);
    }
}
