//! `helm template` prints the values that a chart gets from its parent, files and parameters. Importing that input must give the
//! same platform as importing those values.

use serde_json::{Value, json};

use crate::helm::helm;
use crate::support::binary::Folder;

trials![bitnami_gets_the_values_that_helm_computes, confluent_gets_the_values_that_helm_computes];

fn imported(folder: &Folder, arguments: &[&str]) -> Value {
    let run = folder.run(&[&["import"], arguments].concat());
    assert_eq!(run.code, 0, "{arguments:?}: {}", run.stderr);
    serde_yaml::from_str(&run.stdout).unwrap()
}

/// `KEY` in `layers` and `parameters` stands for the chart's name or alias.
fn compare(chart: &str, importer: &[&str], layers: [&str; 3], parameters: &[&str]) {
    for key in [chart, "bus"] {
        let folder = Folder::new();
        let dependency = json!({ "name": chart, "version": "14.9.3", "alias": key });
        let parent = json!({ "apiVersion": "v2", "name": "shop", "version": "1.0.0", "dependencies": [dependency] });
        folder.write("shop/Chart.yaml", parent.to_string());
        folder.write(
            &format!("shop/charts/{chart}/Chart.yaml"),
            format!("{{ apiVersion: v2, name: {chart}, version: 14.9.3 }}"),
        );
        folder.write(&format!("shop/charts/{chart}/templates/values.yaml"), "{{ toYaml .Values }}");
        for (name, layer) in ["values", "a", "b"].iter().zip(layers) {
            folder.write(&format!("shop/{name}.yaml"), layer.replace("KEY", key));
        }
        let parameters = Vec::from_iter(parameters.iter().map(|parameter| parameter.replace("KEY", key)));
        for (files, parameters) in
            [(&[][..], &[][..]), (&["a.yaml", "b.yaml"], &[]), (&["b.yaml", "a.yaml"], &parameters)]
        {
            let flags = files
                .iter()
                .map(|file| format!(" -f shop/{file}"))
                .chain(parameters.iter().map(|one| format!(" --set {one}")));
            let computed = helm(&folder, &format!("template orders shop{}", String::from_iter(flags)));
            assert_eq!(computed.code, 0, "{}", computed.stderr);
            folder.write("computed.yaml", &computed.stdout);
            let expected =
                imported(&folder, &[importer, &["computed.yaml", "--release", "orders", "-n", "prod"]].concat());

            let pairs = parameters.iter().filter_map(|parameter| parameter.split_once('='));
            let pairs = Vec::from_iter(pairs.map(|(name, value)| json!({ "name": name, "value": value })));
            let source = json!({ "path": "shop", "helm": { "valueFiles": files, "parameters": pairs } });
            let application = json!({
                "apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": { "name": "orders" },
                "spec": { "destination": { "namespace": "prod" }, "source": source },
            });
            folder.write("application.yaml", application.to_string());
            let input =
                [importer[0], "application.yaml", "shop/Chart.yaml", "shop/values.yaml", "shop/a.yaml", "shop/b.yaml"];
            assert_eq!(imported(&folder, &input[..4 + files.len()]), expected, "{key} {files:?}\n{}", computed.stdout);
        }
    }
}

fn bitnami_gets_the_values_that_helm_computes() {
    let layers = [
        "{ replicaCount: 8, global: { storageClass: fast }, KEY: { replicaCount: 3, numPartitions: 6, global: { storageClass: slow } } }",
        "{ persistence: { size: 1Gi }, KEY: { replicaCount: 4, numPartitions: null, tolerations: [{ key: a, operator: Exists }] } }",
        "{ global: { imagePullSecrets: [pull] }, KEY: { replicaCount: 5, global: { imageRegistry: example.com } } }",
    ];
    let parameters = [
        "KEY.persistence.enabled=false",
        "KEY.tolerations[0].key=b",
        "KEY.tolerations[1].operator=Exists",
        "global.imagePullSecrets={one,two}",
        r"KEY.podLabels.example\.com/team=007",
    ];
    compare("kafka", &["bitnami", "--chart-version", "14.9.3"], layers, &parameters);
}

fn confluent_gets_the_values_that_helm_computes() {
    let layers = [
        "KEY: { cp-kafka: { brokers: 4, persistence: { size: 9Gi } } }",
        "{ cp-kafka: { brokers: 8 }, KEY: { cp-zookeeper: { servers: 5 } } }",
        "KEY: { cp-zookeeper: { servers: 1 }, cp-kafka: { persistence: { storageClass: fast } } }",
    ];
    let parameters =
        ["KEY.cp-zookeeper.persistence.enabled=false", r"KEY.cp-kafka.configurationOverrides.num\.partitions=6"];
    compare("cp-helm-charts", &["cp-helm-charts"], layers, &parameters);
}
