//! What charts write, and what is right because of other objects and settings.

use crate::changes::{OPERATORS, check_in, replace};

const RELEASE: &str = "
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: bus-controller, namespace: shop }
spec:
  template:
    metadata: { labels: { app: bus, role: controller } }
    spec:
      containers:
      - name: kafka
        image: bitnami/kafka:3.4.1
        volumeMounts: [{ name: data, mountPath: /bitnami/kafka }]
        env:
        - { name: KAFKA_CFG_PROCESS_ROLES, value: 'broker,controller' }
        - { name: KAFKA_CFG_LOG_DIRS, value: /bitnami/kafka/data }
        # variables
  volumeClaimTemplates: [{ metadata: { name: data } }]
# objects
";

#[test]
fn variables_that_a_chart_always_writes() {
    let set = |name: &str, value: &str| {
        replace("# variables", &format!("- {{ name: KAFKA_{name}, value: '{value}' }}\n        # variables"))
    };
    let timeout = || set("CFG_ZOOKEEPER_CONNECTION_TIMEOUT_MS", "6000");
    check_in(
        RELEASE,
        [
            ("", &[set("LOG_DIR", "/logs")]),
            ("", &[set("CFG_LOGS_DIR", "/logs")]),
            ("", &[timeout(), set("CFG_ZOOKEEPER_CONNECT", "")]),
            ("zookeeper-property", &[timeout()]),
            ("", &[set("CFG_LOG_RETENTION_CHECK_INTERVALS_MS", "300000")]),
            ("unknown-property", &[set("CFG_LOG_RETENTION_CHECK_INTERVALS_MS", "1000")]),
        ],
    );
}

#[test]
fn a_budget_may_be_for_pods_that_do_not_exist() {
    let budget = |role: &str| {
        let object = format!(
            "{{ apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{ name: {role}, namespace: shop }}, \
             spec: {{ maxUnavailable: 1, selector: {{ matchLabels: {{ app: bus, role: {role} }} }} }} }}"
        );
        replace("# objects", &format!("---\n{object}\n# objects"))
    };
    check_in(
        RELEASE,
        [
            ("", &[budget("broker")]),
            ("eviction-budget", &[budget("controllers")]),
            ("", &[budget("controllers"), budget("controller")]),
        ],
    );
}

#[test]
fn objects_without_a_namespace_may_be_in_that_of_the_others() {
    let more = "
---
{ apiVersion: v1, kind: Service, metadata: { name: shop-web, namespace: shop }, spec: { selector: { app: web } } }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: quorum, labels: { strimzi.io/cluster: shop } }
spec: { replicas: 3, roles: [controller], storage: { type: persistent-claim, size: 10Gi } }
";
    let only_brokers = || replace("[broker, controller]", "[broker]");
    let elsewhere = replace("name: quorum, labels", "name: quorum, namespace: other, labels");
    check_in(
        &format!("{OPERATORS}{more}"),
        [("", &[only_brokers()]), ("operator-resource", &[only_brokers(), elsewhere])],
    );
}
