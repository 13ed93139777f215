//! A help leads to what the user meant.

use serde_json::json;

use crate::support::platform::{at, cpgen, refused};

#[test]
fn a_pattern_in_an_acl_becomes_the_prefix_that_it_means() {
    for (pattern, help) in [
        (".*", "`topic: \"*\"`"),
        ("^.+$", "`topic: \"*\"`"),
        ("shop-.*", "`topicPrefix: shop-`"),
        ("shop\\..*", "`topicPrefix: shop.`"),
        ("^shop.*", "`topicPrefix: shop`"),
        ("shop.*", "`topicPrefix: shop.`"),
        ("shop*", "`topicPrefix: shop`"),
        ("(a|b).*", "one ACL for each"),
        ("*.events", "one ACL for each"),
    ] {
        let said = refused(&at("users.app.acls", json!([{ "topic": pattern, "operations": ["Write"] }])));
        assert!(said.contains(help), "{pattern}: {said}");
    }
    let user = "{ apiVersion: kafka.strimzi.io/v1, kind: KafkaUser, metadata: { name: app }, \
                spec: { authorization: { acls: [{ resource: { type: topic, name: '.*' }, operations: [Write] }] } } }";
    let said = cpgen(&["lint", "-"], user).text;
    assert!(said.contains("`name: \"*\"` with `patternType: literal`"), "{said}");
}

#[test]
fn a_setting_in_the_place_of_a_name_moves_below_one() {
    for (path, help) in [
        ("kafka.storage.size", "`kafka: { storage: { disk0: { size: 20 } } }`"),
        ("kafka.storage.storageClass", "`kafka: { storage: { disk0: { class: 20 } } }`"),
        ("kafka.pools.big.storage.size", "`kafka: { pools: { big: { storage: { disk0: { size: 20 } } } } }`"),
        ("kafka.listeners.port", "`internal.port`"),
        ("topics.partitions", "write `NAME.partitions`"),
    ] {
        let said = refused(&at(path, json!(20)));
        assert!(said.contains(help), "{path}: {said}");
    }
}
