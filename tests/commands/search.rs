//! `cpgen explain WORD` finds keys, properties, rules and alerts by the terms of the field.

use crate::support::platform::cpgen;

/// Returns the names that a search lists.
fn found(query: &str) -> Vec<String> {
    let run = cpgen(&["explain", query], "");
    assert_eq!(run.code, 0, "{query}: {}", run.messages);
    let names = run.text.lines().filter_map(|line| line.strip_prefix("    "));
    // An example in YAML may come first.
    let names = names.filter(|line| !line.contains([' ', ':']));
    names.map(str::to_owned).collect()
}

#[test]
fn standard_terms_lead_to_their_keys_rules_and_alerts() {
    for (query, name) in [
        ("acls", "users.NAME.acls"),
        ("ACL", "unchecked-acls"),
        ("PVC", "kafka.storage"),
        ("jbod", "kafka.storage"),
        ("HPA", "connect.autoscaling"),
        ("rack awareness", "kafka.rack"),
        ("consumer lag", "monitoring.lag"),
        ("consumer lag", "KafkaConsumersBehind"),
        ("SLO", "monitoring.objectives"),
        ("drift", "provisioning.repair"),
        ("rotation", "security.caGeneration"),
        ("RBAC", "kafka.scaleGuard.policy"),
        ("ISR", "KafkaBelowMinInsyncReplicas"),
        ("min.insync.replicas", "kafka.config.min.insync.replicas"),
    ] {
        let names = found(query);
        assert!(names.iter().any(|one| one == name), "{query}: {names:?}");
    }
}

#[test]
fn a_task_leads_to_its_command() {
    for (query, command) in
        [("backup", "cpgen plan backup"), ("upgrade", "cpgen apply"), ("strimzi", "cpgen import strimzi")]
    {
        let text = cpgen(&["explain", query], "").text;
        assert!(text.starts_with("COMMANDS:") && text.contains(&format!("\n    {command}\n")), "{query}: {text}");
    }
    let unquoted = crate::support::binary::Folder::new().run(&["explain", "consumer", "lag"]);
    assert!(unquoted.stderr.contains("put several words in quotes"), "{}", unquoted.stderr);
}

#[test]
fn names_come_first_and_each_can_be_explained() {
    let names = found("acls");
    assert_eq!(names[0], "users.NAME.acls");
    for name in &names {
        let run = cpgen(&["explain", name], "");
        assert!(run.text.lines().next().is_some_and(|line| line.ends_with(name)), "{name}: {}", run.messages);
    }
}

#[test]
fn a_setting_of_all_components_is_listed_once() {
    let keys: Vec<String> = found("tolerations").into_iter().filter(|name| name.contains('.')).collect();
    assert_eq!(keys, ["kafka.placement.tolerations"]);
}

#[test]
fn only_the_beginning_of_a_word_matches() {
    assert!(found("gate").contains(&"kafka.rollGate".to_owned()));
    assert_eq!(cpgen(&["explain", "olerations"], "").code, 2);
}

#[test]
fn a_long_list_is_cut() {
    let text = cpgen(&["explain", "pod"], "").text;
    assert!(text.contains(" more: add a word\n") && text.lines().count() < 100, "{text}");
}

#[test]
fn without_a_match_it_is_an_unknown_key() {
    for (query, fix) in [("kafak", "write `kafka`"), ("kafka.pods", "no key `pods` in `kafka`"), ("?", "take one of")] {
        let run = cpgen(&["explain", query], "");
        assert!(run.code == 2 && run.text.is_empty() && run.messages.contains(fix), "{query}: {}", run.messages);
    }
}

#[test]
fn all_rules_are_listed() {
    let text = cpgen(&["explain", "rules"], "").text;
    assert!(cpgen::rules::rules().all(|rule| text.lines().any(|line| line == rule.name)));
}
