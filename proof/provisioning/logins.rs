//! A platform logs in to an external Kafka with a user name, and a Secret that has only the password.

use serde_json::json;

use super::site::Site;
use crate::support::platform::Objects;

const BROKER: &str = "orders-kafka-0.orders-kafka-headless.secured.svc.cluster.local";

pub fn the_password_of_a_login_can_have_any_character() {
    let site = Site::with_names(&["orders-kafka.secured.svc.cluster.local", BROKER]);
    let off = json!({ "enabled": false });
    let listener = json!({ "port": 9095, "authentication": { "scramSha512": {} } });
    let objects = site.render(&json!({
        "name": "orders", "namespace": "secured",
        "kafka": { "replicas": 1, "roles": ["broker", "controller"], "listeners": { "guests": listener } },
        "connect": off, "schemaRegistry": off, "restProxy": off, "ksql": off,
        "users": { "shop": { "authentication": { "scramSha512": { "secret": "shop", "key": "password" } } } },
    }));
    site.folder.write("mounted/shop/password", r#"a "b"; \n ${env:HOME} $(c) & ü #="#);
    let mut broker = site.start_pod(&objects, "orders-kafka");
    broker.says("Kafka Server started");
    site.start_pod(&objects, "orders-provisioning").says("users: 1 created");

    let login = json!({ "scramSha512": { "secret": "shop", "username": "shop" } });
    let kafka = json!({ "bootstrap": format!("{BROKER}:9095"), "authentication": login });
    let guest = Objects::of(
        &json!({ "name": "guest", "external": { "kafka": kafka }, "topics": { "gone": { "state": "absent" } } }),
    );
    site.start_pod(&guest, "guest-provisioning").says("1 unchanged, 0 failed");
}
