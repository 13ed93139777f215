//! The help of each refusal leads to a plan, or says that there is no way in place.

use serde_json::{Value, json};

use super::{open_risks, plan, stages};
use crate::support::platform::{at, merged};
use crate::support::sweep;

/// Returns the line with the help of a refusal that has these words.
#[track_caller]
fn help(old: &Value, new: &Value, words: &str) -> String {
    let (_, run) = plan(&old.to_string(), &new.to_string(), &[]);
    let line = run.stderr.lines().find(|line| line.contains(words)).filter(|_| run.code == 2);
    line.unwrap_or_else(|| panic!("{new}: {}", run.stderr)).to_owned()
}

/// Returns the stages of the last of the plans between these values.
#[track_caller]
fn planned(way: &[&Value]) -> String {
    let step = |pair: &[&Value]| {
        let (folder, run) = plan(&pair[0].to_string(), &pair[1].to_string(), &[]);
        assert_eq!(run.code, 0, "{}: {}", pair[1], run.stderr);
        stages(&folder)
    };
    Vec::from_iter(way.windows(2).map(step)).pop().unwrap()
}

fn combined() -> Value {
    json!({ "kafka": { "roles": ["broker", "controller"], "storage": { "disk0": {}, "disk1": {} } } })
}

#[test]
fn the_printed_values_give_brokers_a_new_disk() {
    let pool = at("kafka.pools.b", json!({ "replicas": 3, "nodeIds": { "first": 100 } }));
    for (base, storage, disk) in [
        (json!({}), "kafka.storage", "disk0"),
        (pool, "kafka.pools.b.storage", "disk0"),
        (combined(), "kafka.storage", "disk1"),
    ] {
        let old = merged(&base, &at(storage, json!({ disk: { "class": "slow", "size": "20Gi" } })));
        for edit in sweep::sample([json!({ "class": "fast" }), json!({ "size": "10Gi" })], 2, 1) {
            let mut new = merged(&old, &at(storage, json!({ disk: edit })));
            let page = plan(&old.to_string(), &new.to_string(), &[]).0.read("plan/01-replace-disks/README.md");
            let help = page.lines().find(|line| line.contains(&format!("in {storage}, write"))).unwrap();
            let printed: Value = serde_yaml::from_str(help.rsplit('`').nth(1).unwrap()).unwrap();
            let disks = storage.split('.').fold(&mut new, |value, key| &mut value[key]).as_object_mut().unwrap();
            assert_eq!(printed.as_object().unwrap().values().next_back(), disks.get(disk));
            disks.extend(printed.as_object().unwrap().clone());
            assert_eq!(planned(&[&old, &new]), "disks drain remove finish", "{new}");
        }
    }
}

#[test]
fn some_disks_have_no_way_in_place() {
    let ksql = at("ksql.enabled", json!(true));
    help(&ksql, &merged(&ksql, &at("ksql.storage.state.size", json!("1Gi"))), "there is no way in place");
    let mut without_first = combined();
    without_first["kafka"]["storage"]["disk0"] = Value::Null;
    help(&combined(), &without_first, "there is no way in place");
}

#[test]
fn a_listener_with_hosts_gets_a_new_login_beside_the_old_one_or_in_one_accepted_roll() {
    let listener = |port: u32, client_auth: &str| {
        let balancer = json!({ "host": format!("b{{id}}.p{port}.example.com") });
        json!({ "port": port, "tls": { "secret": "own", "clientAuth": client_auth }, "expose": { "loadBalancer": balancer } })
    };
    let [old, new] = ["none", "required"].map(|client_auth| at("kafka.listeners.outside", listener(9095, client_auth)));
    assert!(help(&old, &new, "another name, port and hosts").contains("--accept client-login"));
    planned(&[&old, &at("kafka.listeners.other", listener(9096, "required"))]);

    let accepted = |new: &Value| plan(&old.to_string(), &new.to_string(), &["--accept", "client-login"]);
    assert_eq!(stages(&accepted(&new).0), "apply");
    for new in [&new, &merged(&new, &at("kafka.listeners.internal.port", json!(9192)))] {
        assert_eq!(open_risks(&accepted(new).0), ["client-login"]);
    }
    let of_components = merged(&new, &at("kafka.clientListener", json!("outside")));
    assert_eq!(accepted(&of_components).1.code, 2);
}

#[test]
fn a_step_in_between_leads_to_a_plan() {
    let (ungated, moved) =
        (at("kafka.rollGate.enabled", json!(false)), at("kafka.listeners.internal.port", json!(9192)));
    help(&ungated, &moved, "turn it on, and apply that first");
    planned(&[&ungated, &json!({}), &moved]);

    let issued = |name: &str, generation: u32| {
        at("security", json!({ "mode": "strict", "issuer": { "name": name }, "caGeneration": generation }))
    };
    help(&issued("a", 1), &issued("b", 1), "raise security.caGeneration");
    planned(&[&issued("a", 1), &issued("b", 2)]);

    let secured = |first: &str, second: &str| {
        at(
            "kafka.listeners",
            json!({ "internal": { "tls": { "secret": first } }, "replication": { "tls": { "secret": second } } }),
        )
    };
    help(&secured("a", "a"), &secured("b", "c"), "one listener or interface after the other");
    planned(&[&secured("a", "a"), &secured("b", "a"), &secured("b", "c")]);
}
