//! Secrets in what servers and kubectl say.

use serde_json::json;

use super::site::Site;

const VALUES: &str = "{ schemaRegistry: { enabled: false }, restProxy: { enabled: false }, ksql: { enabled: false } }";

#[test]
fn no_cause_has_a_secret() {
    let mut site = Site::of(VALUES);
    let task = json!({ "state": "FAILED", "trace": "a.B: outer\nCaused by: c.D: no driver for jdbc:x://db;password=planted\n" });
    site.answers("orders-connect-0").connectors =
        json!({ "files": { "status": { "connector": { "state": "RUNNING" }, "tasks": [task] } } });
    let line = json!({ "level": "FATAL", "message": "bad", "exception": "a.B: outer\nCaused by: login token=\"planted\" fails" });
    site.crash("orders-kafka-0", &format!("{line}\n"));
    site.fail(
        "orders-kafka-1",
        json!({ "waiting": { "reason": "ErrImagePull", "message": "https://ci:planted@registry" } }),
        json!({}),
    );
    site.fail("orders-kafka-2", json!({ "running": {} }), json!({}));
    site.warn("Pod", "orders-kafka-2", "Readiness probe failed: curl -u admin:planted");
    for said in [site.screen(1), site.json(1).to_string()] {
        assert!(!said.contains("planted"), "{said}");
        for cause in ["password=(redacted)", "login token=", "ci:(redacted)@registry", "admin:(redacted)"] {
            assert!(said.contains(cause), "{cause}: {said}");
        }
    }
}

#[test]
fn a_quoted_log_line_and_an_error_of_kubectl_have_none() {
    let mut site = Site::of(VALUES);
    site.crash("orders-kafka-0", "ERROR: cannot reach mongodb://app:planted@db\n");
    site.folder.write("errors/exec", "error: Get https://me:planted@proxy: EOF\n");
    let said = site.json(1).to_string();
    assert!(
        said.contains("app:(redacted)@db") && said.contains("me:(redacted)@proxy") && !said.contains("planted"),
        "{said}"
    );
}
