//! Plugins of Connect and functions of ksqlDB by name. The tests of `java/` and a proof run the installer itself.

use serde_json::{Value, json};

use crate::support::platform::{Objects, cpgen, named, refused};

fn sum() -> String {
    format!("sha256:{}", "ab".repeat(32))
}

#[test]
fn the_installer_writes_where_the_server_looks() {
    let plugins = json!({
        "jdbc": { "url": "https://example.com/jdbc.zip", "checksum": sum() },
        "driver": { "maven": "org.shop:driver:1.0", "checksum": sum(), "addTo": "jdbc", "login": { "secret": "s", "key": "k" } },
    });
    let extensions =
        json!({ "geo": { "maven": "a.b:geo:2:zip:all", "repository": "https://m.example.com/r/", "checksum": sum() } });
    let connect =
        json!({ "plugins": plugins, "config": { "plugin.path": "/own" }, "env": { "JAVA_TOOL_OPTIONS": "-Da=b" } });
    let objects = Objects::of(&json!({ "connect": connect, "ksql": { "extensions": extensions } }));
    let installer = |name| named(&objects.pod(name)["initContainers"], "install-plugins");
    let driver = "https://repo.maven.apache.org/maven2/org/shop/driver/1.0/driver-1.0.jar";
    let args = json!([
        "/opt/cpgen/plugins",
        "folders",
        "jdbc",
        "https://example.com/jdbc.zip",
        sum(),
        "jdbc/driver",
        driver,
        sum()
    ]);
    assert_eq!(installer("cp-connect")["args"], args);
    let env = &installer("cp-connect")["env"];
    assert_eq!(named(env, "CPGEN_LOGIN_1")["valueFrom"]["secretKeyRef"], json!({ "name": "s", "key": "k" }));
    assert_eq!(named(env, "JAVA_TOOL_OPTIONS")["value"], "-Da=b");
    assert!(
        objects
            .file("cp-connect-config", "connect-distributed.properties")
            .contains("plugin.path=/own,/opt/cpgen/plugins\n")
    );
    let args = json!(["/opt/cpgen/plugins", "flat", "geo", "https://m.example.com/r/a/b/geo/2/geo-2-all.zip", sum()]);
    assert_eq!(installer("cp-ksql")["args"], args);
    assert!(
        objects.file("cp-ksql-config", "ksql-server.properties").contains("ksql.extension.dir=/opt/cpgen/plugins\n")
    );
    for name in ["cp-connect", "cp-ksql"] {
        for container in [installer(name), &objects.pod(name)["containers"][0]] {
            assert_eq!(named(&container["volumeMounts"], "installed")["mountPath"], "/opt/cpgen/plugins");
        }
        assert!(objects.get("ConfigMap", &format!("{name}-program"))["binaryData"]["cpgen.jar"].is_string());
    }
}

#[test]
fn images_are_mounted_or_copied() {
    let pod = |version: &str| {
        let plugins = json!({ "a": { "image": "example.com/a:1", "path": "/jars" } });
        Objects::of(&json!({ "kubernetes": { "version": version }, "connect": { "plugins": plugins } }))
            .pod("cp-connect")
            .clone()
    };
    let (new, old) = (pod("1.35"), pod("1.34"));
    assert_eq!(named(&new["volumes"], "plugin-a")["image"]["reference"], "example.com/a:1");
    assert_eq!(new["initContainers"][0]["args"][3], "/opt/cpgen/images/a/jars");
    assert_eq!(old["initContainers"][0]["command"], json!(["cp", "-RLf", "/jars/.", "/opt/cpgen/images/a"]));
    assert_eq!(old["initContainers"][1]["args"][3], "/opt/cpgen/images/a");
}

#[test]
fn plugins_that_cannot_be_installed_are_refused() {
    let url = |url: &str| json!({ "url": url, "checksum": sum() });
    for (plugin, words) in [
        (json!({}), "exactly one source"),
        (json!({ "url": "https://a/b.zip" }), "without a checksum"),
        (json!({ "url": "https://a/b.zip", "checksum": "md5:ab" }), "is not a checksum"),
        (url("file:///etc/passwd"), "no URL"),
        (url("https://a/$(HOME)"), "no URL"),
        (url("https://me:XYZZY@a/b.zip"), "has credentials"),
        (url("https://a/b.zip?token=XYZZY"), "has credentials"),
        (json!({ "maven": "a:..:1", "checksum": sum() }), "no coordinates"),
        (json!({ "image": "a" }), "with a tag or digest"),
        (json!({ "image": "a:1" }), "set `path`"),
        (json!({ "image": "a:1", "path": "/a/../.." }), "not the path"),
        (json!({ "image": "a:1", "path": "/a", "addTo": "other" }), "no plugin `other`"),
    ] {
        let messages =
            refused(&json!({ "kubernetes": { "version": "1.34" }, "connect": { "plugins": { "a": plugin } } }));
        assert!(messages.contains(words) && !messages.contains("XYZZY"), "{words}: {messages}");
    }
}

#[test]
fn a_class_that_nothing_provides_gets_a_warning() {
    let warns = |class: &str, connect: &Value| {
        let values = json!({ "connect": connect, "connectors": { "a": { "config": { "connector.class": class } } } });
        cpgen(&["render", "-f", "-", "-o", "name"], &values.to_string()).messages.contains("warning[missing-plugin]")
    };
    let postgres = "io.debezium.connector.postgresql.PostgresConnector";
    let plugin =
        json!({ "plugins": { "cdc": { "maven": "io.debezium:debezium-connector-postgres:3", "checksum": sum() } } });
    assert!(warns(postgres, &json!({})) && warns("io.debezium.connector.mysql.MySqlConnector", &plugin));
    assert!(!warns(postgres, &plugin) && !warns("FileStreamSource", &json!({})));
    assert!(!warns(postgres, &json!({ "image": { "repository": "own" } })));
}

#[test]
fn nodes_have_their_plugins_on_the_class_path_and_requirements_list_the_downloads() {
    let plugins = json!({ "opa": { "url": "https://example.com/opa.jar", "checksum": sum() } });
    let kafka = json!({ "plugins": plugins, "pools": { "big": { "nodeIds": { "first": 100 } } }, "config": { "metric.reporters": "com.example.Reporter" } });
    let values = json!({ "kafka": kafka, "kraft": { "plugins": plugins, "env": { "CLASSPATH": "/own/*" } } });
    let objects = Objects::of(&values);
    for (name, own) in [("cp-kafka", ""), ("cp-kafka-big", ""), ("cp-kraft", "/own/*:")] {
        let pod = objects.pod(name);
        assert_eq!(named(&pod["initContainers"], "install-plugins")["args"][1], "flat");
        assert_eq!(named(&pod["containers"][0]["env"], "CLASSPATH")["value"], format!("{own}/opt/cpgen/plugins/*"));
    }
    let run = cpgen(&["show", "requirements", "-f", "-"], &values.to_string());
    assert!(!run.messages.contains("missing-class"), "{}", run.messages);
    assert!(
        run.text.lines().any(|line| line.starts_with("Download")
            && line.contains("opa.jar")
            && line.ends_with("kraft, kafka, kafka-big")),
        "{}",
        run.text
    );
}
