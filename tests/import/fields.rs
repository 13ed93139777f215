//! Keys that hold several settings: each setting is either in the new values or named in the report.

use serde_json::Value;

use super::{object, rendered};
use crate::support::binary::Folder;

/// Imports `values`, and returns the report and the folder with `new.yaml`.
fn import(values: &str) -> (Folder, String) {
    let folder = Folder::with(&[("v.yaml", values)]);
    let run = folder.run(&["import", "cp-helm-charts", "v.yaml", "--release", "rel", "-n", "kafka"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    folder.write("new.yaml", run.stdout);
    (folder, run.stderr)
}

/// Returns the value of a variable of the main container.
fn variable<'a>(workload: &'a Value, name: &str) -> &'a str {
    let variables = workload["spec"]["template"]["spec"]["containers"][0]["env"].as_array().unwrap();
    variables.iter().find(|variable| variable["name"] == name).unwrap()["value"].as_str().unwrap()
}

#[test]
fn options_of_all_variables_reach_java_in_its_order() {
    let (folder, _) = import(
        "cp-kafka:\n  customEnv:\n    KAFKA_OPTS: -Da=3 --add-opens java.base/java.lang=ALL-UNNAMED\n    \
         KAFKA_JVM_PERFORMANCE_OPTS: -Da=2 -XX:+UseParallelGC\n  \
         heapOptions: -Xmx1G -Da=1 -XX:MaxMetaspaceFreeRatio=80\n\
         cp-schema-registry:\n  schemaRegistryOpts: -Db=2\n  customEnv: { KAFKA_OPTS: -Db=1 }\n",
    );
    let objects = rendered(&folder);
    let options = variable(object(&objects, "StatefulSet", "rel-cp-kafka"), "CPGEN_JVM_OPTS");
    let all = "-Da=1 -XX:MaxMetaspaceFreeRatio=80 -Da=2 -XX:+UseParallelGC -Da=3 --add-opens \
               java.base/java.lang=ALL-UNNAMED";
    assert!(options.ends_with(all), "{options}");
    // The default of the image has another garbage collector, with which Java would not start.
    assert_eq!(variable(object(&objects, "StatefulSet", "rel-cp-kafka"), "KAFKA_JVM_PERFORMANCE_OPTS"), "-server");
    let options = variable(object(&objects, "Deployment", "rel-cp-schema-registry"), "CPGEN_JVM_OPTS");
    assert!(options.ends_with("-Db=1 -Db=2"), "{options}");
}

/// The chart writes both into `KAFKA_HEAP_OPTS`, of which the last one counts.
#[test]
fn a_variable_that_is_set_again_loses_its_options() {
    let (folder, report) =
        import("cp-kafka:\n  heapOptions: -Xmx2G -Da=1\n  customEnv: { KAFKA_HEAP_OPTS: -Xmx1G, KAFKA_OPTS: -Db=1 }\n");
    assert!(
        report.contains(
            "KAFKA_HEAP_OPTS: kafka.heap, where the first size is the last one too, instead of cp-kafka.heapOptions\n"
        ),
        "{report}"
    );
    let values = folder.read("new.yaml");
    assert!(values.contains("  heap: 1Gi #") && values.contains("  jvmOptions: [\"-Db=1\"] #"), "{values}");
}

/// Returns the lines of the report that need manual work, without file, line and word.
fn open(report: &str) -> Vec<&str> {
    report.lines().filter_map(|line| line.split_once(": open ")).map(|(_, line)| line).collect()
}

const PATCH_POD: &str = "cpgen has no key for it; set it with `patches` on the StatefulSet or Deployment";

#[test]
fn every_field_of_a_probe_is_converted_or_reported() {
    let (folder, report) = import(
        "cp-kafka:\n  readinessProbe: { periodSeconds: 7, successThreshold: 3 }\n\
         cp-schema-registry:\n  readinessProbe: { httpGet: { path: /, port: 8081 }, successThreshold: 2 }\n\
         cp-kafka-rest:\n  readinessProbe: { periodSeconds: 7, successThreshold: 1 }\n",
    );
    assert_eq!(open(&report), [format!("cp-kafka.readinessProbe.successThreshold: {PATCH_POD}")]);
    let objects = rendered(&folder);
    let probe = |kind, name| {
        object(&objects, kind, name)["spec"]["template"]["spec"]["containers"][0]["readinessProbe"].clone()
    };
    assert_eq!(probe("Deployment", "rel-cp-schema-registry")["successThreshold"], 2);
    let kafka = probe("StatefulSet", "rel-cp-kafka");
    assert!(kafka["periodSeconds"] == 7 && kafka["successThreshold"].is_null(), "{kafka}");
    assert!(kafka["exec"].is_object() || kafka["tcpSocket"].is_object(), "{kafka}");
}

#[test]
fn every_field_of_a_mount_is_converted_or_reported() {
    let (folder, report) = import(
        "cp-kafka-connect:\n  volumes: [{ name: v, emptyDir: {} }, { name: w, emptyDir: {} }]\n  volumeMounts:\n  \
         - { name: v, mountPath: /v, subPath: a, readOnly: true, mountPropagation: None }\n  \
         - { name: w, mountPath: /w, subPathExpr: $(POD_NAME), mountPropagation: HostToContainer }\n",
    );
    let mount = "cp-kafka-connect.volumeMounts[1]";
    let expected = ["subPathExpr", "mountPropagation"].map(|field| format!("{mount}.{field}: {PATCH_POD}"));
    assert_eq!(open(&report), expected);
    // The advice works.
    let patch = "patches:\n- target: { kind: Deployment, name: rel-cp-kafka-connect }\n  merge: { spec: { template: { \
                 spec: { containers: [{ name: connect, volumeMounts: [{ mountPath: /w, mountPropagation: \
                 HostToContainer }] }] } } } }\n";
    folder.write("new.yaml", folder.read("new.yaml") + patch);
    let objects = rendered(&folder);
    let connect = &object(&objects, "Deployment", "rel-cp-kafka-connect")["spec"]["template"]["spec"]["containers"][0];
    let mounts = connect["volumeMounts"].as_array().unwrap();
    let mount = mounts.iter().find(|mount| mount["name"] == "w").unwrap();
    assert_eq!(mount["mountPropagation"], "HostToContainer");
}

#[test]
fn every_field_of_other_maps_is_converted_or_reported() {
    let (folder, report) = import(
        "cp-zookeeper:\n  securityContext: { runAsUser: 0, sysctls: [{ name: net.ipv4.tcp_syncookies, value: \"1\" }] }\n\
         cp-kafka:\n  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 2, maxUnavailable: 2 } }\n  \
         serviceAccount: { create: true, name: old, automount: true, labels: { a: b } }\n\
         cp-kafka-rest:\n  external: { enabled: true, type: NodePort, port: 80 }\n",
    );
    let account = "cp-kafka.serviceAccount";
    assert_eq!(
        open(&report),
        [
            format!("cp-kafka.updateStrategy.rollingUpdate.maxUnavailable: {PATCH_POD}"),
            format!(
                "{account}.name: cpgen's own ServiceAccount has another name; give that one the roles and cloud \
                 identities"
            ),
            format!("{account}.automount: {PATCH_POD}"),
            format!("{account}.labels: cpgen has no key for it; set it with `patches` on the ServiceAccount"),
        ]
    );
    assert!(report.contains("dropped cp-zookeeper.securityContext.runAsUser: "), "{report}");
    assert!(report.contains("dropped cp-kafka-rest.external.port: "), "{report}");
    let objects = rendered(&folder);
    let spec = |name| &object(&objects, "StatefulSet", name)["spec"];
    assert_eq!(spec("rel-cp-kafka")["updateStrategy"]["rollingUpdate"]["partition"], 2);
    let security = &spec("rel-cp-zookeeper")["template"]["spec"]["securityContext"];
    assert_eq!(security["sysctls"][0]["value"], "1");
    assert_eq!(security["runAsUser"], 1000);
}

#[test]
fn values_that_a_deployment_reads_from_elsewhere_are_reported() {
    let (_, report) = import(
        "releases:\n- name: rel\n  chart: confluentinc/cp-helm-charts\n  values: [{ cp-kafka: { brokers: 3 } }]\n  \
         secrets: [secrets.yaml]\n  set: [{ name: cp-kafka.heapOptions, file: heap.txt }]\n",
    );
    let open = open(&report);
    assert!(open.len() == 2 && open[0].contains("secrets.yaml"), "{open:?}");
    assert!(open[1].starts_with("cp-kafka.heapOptions: it has no `value` here; "), "{open:?}");
}
