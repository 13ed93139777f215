//! Both chart importers find a release in the documents of the tools that deploy it. `proof/helm_values.rs` compares with Helm.

use serde_json::{Value, json};

use super::documents;
use crate::support::binary::Folder;

/// Returns the values and the report.
fn import(importer: &str, files: &[(&str, &str)], flags: &[&str]) -> (Value, String) {
    let names = Vec::from_iter(files.iter().map(|(name, _)| *name));
    let run = Folder::with(files).run(&[&["import", importer], &names[..], flags].concat());
    assert_eq!(run.code, 0, "{files:?}: {}", run.stderr);
    (documents(&run.stdout).remove(0), run.stderr)
}

/// Each deploys the release `orders` in `shop`. Its strongest layer has 5 brokers, and only the weakest one has a size.
const DEPLOYERS: [&str; 8] = [
    "helmChartInflationGenerator: [{ chartName: CHART, chartVersion: 14.9.3, releaseName: orders, releaseNamespace: shop,
       valuesLocal: FIVE, values: base.yaml }]",
    "{ apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: { name: orders }, spec: { destination: { namespace: shop }, sources: [
       { chart: CHART, targetRevision: 14.9.3, helm: { valueFiles: [$ops/base.yaml, $ops/prod/five.yaml] } }, { ref: ops } ] } }",
    "{ apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: { name: other }, spec: { destination: { namespace: shop }, source:
       { repoURL: 'oci://example.com/CHART', path: ., targetRevision: 14.9.3, helm: { releaseName: orders,
         valueFiles: [prod/five.yaml, base.yaml], parameters: [{ name: COUNT, value: '5' }] } } } }",
    "repositories: []\n---\nreleases:\n- { name: cache, chart: charts/redis, values: [prod/five.yaml] }\n\
     - { name: ui, chart: charts/CHART-ui, values: [{ replicaCount: 1 }] }\n\
     - { name: orders, namespace: shop, chart: charts/CHART, version: ~14.9, values: [./base.yaml, FIVE] }",
    "{ namespace: shop, helmCharts: [{ name: CHART, version: 14.9.3, releaseName: orders, valuesFile: base.yaml,
       additionalValuesFiles: [prod/five.yaml] }] }",
    "{ apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: { name: orders }, spec: { targetNamespace: shop,
       chart: 'https://example.com/CHART-14.9.3.tgz', valuesContent: 'BASE', set: { COUNT: 5 } } }",
    "{ apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: { name: orders, namespace: shop }, spec: {
       chartRef: { kind: OCIRepository, name: source }, valuesFrom: [{ kind: ConfigMap, name: base }] } }\n---\n\
     { apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: { name: orders }, spec: { values: FIVE } }\n---\n\
     { apiVersion: v1, kind: ConfigMap, metadata: { name: base }, data: { values.yaml: 'BASE' } }\n---\n\
     { apiVersion: source.toolkit.fluxcd.io/v1, kind: OCIRepository, metadata: { name: source },
       spec: { url: 'oci://example.com/CHART', ref: { tag: 14.9.3 } } }",
    "{ apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: { name: other }, spec: { releaseName: orders,
       targetNamespace: shop, chart: { spec: { chart: CHART, version: 14.x } }, values: BASE,
       valuesFrom: [{ kind: Secret, name: count, valuesKey: count, targetPath: COUNT }] } }\n---\n\
     { apiVersion: v1, kind: Secret, metadata: { name: count }, data: { count: NQ== } }",
];

#[test]
fn each_deployer_gives_name_namespace_version_and_the_order_of_values() {
    let bitnami = ("kafka", "replicaCount", "{ replicaCount: 2, persistence: { size: 7Gi } }", "{ replicaCount: 5 }");
    let confluent = (
        "cp-helm-charts",
        "cp-kafka.brokers",
        "{ cp-kafka: { brokers: 2, persistence: { size: 7Gi } } }",
        "{ cp-kafka: { brokers: 5 } }",
    );
    for (importer, (chart, count, base, five), name, version) in
        [("bitnami", bitnami, "orders-cp", "6.2.0"), ("cp-helm-charts", confluent, "orders", "6.1.0")]
    {
        for deployer in DEPLOYERS {
            let text =
                deployer.replace("CHART", chart).replace("COUNT", count).replace("BASE", base).replace("FIVE", five);
            let files = [("deploy.yaml", text.as_str()), ("prod/five.yaml", five), ("base.yaml", base)];
            let (values, report) = import(importer, if text.contains("base.yaml") { &files } else { &files[..1] }, &[]);
            let found = json!([
                values["name"],
                values["namespace"],
                values["platform"]["version"],
                values["kafka"]["replicas"]
            ]);
            assert_eq!(found, json!([name, "shop", version, 5]), "{text}\n{report}");
            assert!(values["kafka"]["storage"].to_string().contains("7Gi"), "{text}\n{report}");
            assert!(!report.contains("stand elsewhere") && !report.contains("--chart-version"), "{text}\n{report}");
        }
    }
}

#[test]
fn a_release_without_values_has_the_defaults_of_its_chart() {
    let release =
        "{ apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: { name: orders, namespace: shop },
        spec: { chart: { spec: { chart: kafka, version: 29.3.14 } } } }";
    let (values, _) = import("bitnami", &[("release.yaml", release)], &[]);
    assert_eq!(json!([values["platform"]["version"], values["kafka"]["replicas"]]), json!(["7.9.11", 3]));
    assert!(super::platform::refused("bitnami", &release.replace("kafka", "redis"), &[]).contains("nothing-to-import"));

    let both = format!("{release}\n---\n{}", release.replace("shop", "test"));
    assert!(super::platform::refused("bitnami", &both, &[]).contains("`shop/orders` and `test/orders`"));
    assert_eq!(import("bitnami", &[("both.yaml", &both)], &["--release", "test/orders"]).0["namespace"], "test");
}

#[test]
fn a_parent_gives_the_chart_its_global_and_no_other_key() {
    let base = "{ kafka: { replicaCount: 3, logRetentionBytes: _20_000_000_000 }, cp-schema-registry: {} }";
    let production = "{ replicaCount: 8, persistence: { size: 1Gi }, metrics: {},
        global: { imageRegistry: registry.example.com, imagePullSecrets: [pull], storageClass: fast, domain: shop } }";
    let (values, report) =
        import("bitnami", &[("base.yaml", base), ("prod.yaml", production)], &["--chart-version", "14.9.3"]);
    assert_eq!(values["images"], json!({ "registry": "registry.example.com", "pullSecrets": ["pull"] }));
    assert_eq!(values["kafka"]["replicas"], 3);
    assert_eq!(values["kafka"]["storage"]["disk0"], json!({ "size": "8Gi", "class": "fast" }));
    assert!(values["kafka"]["config"]["log.retention.bytes"].to_string().contains("20000000000"));
    assert!(report.contains("dropped replicaCount: outside") && report.contains("dropped global.domain"), "{report}");
}

#[test]
fn the_files_of_a_parent_give_alias_version_and_condition() {
    let chart = "{ apiVersion: v2, name: kafka, version: 1.0.0,
        dependencies: [{ name: kafka, alias: bus, version: '>=1', condition: queue.active }] }";
    let lock = "{ digest: x, dependencies: [{ name: kafka, repository: r, version: 19.1.5 }] }";
    let base = "{ bus: { replicaCount: 2 }, kafka: { replicaCount: 9 }, queue: { active: false } }";
    let files =
        [("prod.yaml", "bus: { replicaCount: 4 }"), ("Chart.yaml", chart), ("Chart.lock", lock), ("values.yaml", base)];
    let (values, report) = import("bitnami", &files, &[]);
    assert_eq!(json!([values["platform"]["version"], values["kafka"]["replicas"]]), json!(["7.3.0", 4]));
    assert!(report.contains("open queue.active: it is false"), "{report}");
}

#[test]
fn a_template_gets_the_command_that_evaluates_it() {
    let message = super::platform::refused("bitnami", "{{- $version := \"19.1.3\" }}\nreleases: []\n", &[]);
    assert!(message.contains("helm get values"), "{message}");
}

#[test]
fn what_a_chart_implies_is_kept_or_reported() {
    let memory = "resources: { limits: { memory: 8Gi } }";
    let bitnami = format!(
        "{{ controller: {{ heapOpts: '-XX:MaxRAMPercentage=75', {memory} }},
           provisioning: {{ enabled: true, podLabels: {{ mesh: none }}, topics: [{{ name: orders }}] }} }}"
    );
    let (values, _) = import("bitnami", &[("old.yaml", &bitnami)], &[]);
    assert_eq!([&values["kafka"]["heap"], &values["provisioning"]["podLabels"]["mesh"]], ["6Gi", "none"]);

    let confluent = format!(
        "{{ cp-kafka: {{ image: confluentinc/cp-server, heapOptions: '-XX:MaxRAMPercentage=25', {memory} }},
           cp-control-center: {{ enabled: false }} }}"
    );
    let (values, report) = import("cp-helm-charts", &[("old.yaml", &confluent)], &["--release", "orders"]);
    assert_eq!([&values["kafka"]["heap"], &values["kafka"]["config"]["confluent.balancer.enable"]], ["2Gi", "false"]);
    assert!(report.contains("_confluent-metrics"), "{report}");

    let (values, report) = import("cp-helm-charts", &[("old.yaml", "cp-kafka: { imageTag: 5.4.0 }")], &["--fresh"]);
    assert!(values["kafka"]["image"]["tag"].is_null() && report.contains("open cp-kafka.imageTag"), "{report}");
}
