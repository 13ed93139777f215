//! The examples at the end of each command's help.

/// By the words of the command. `apply` and `status` have theirs beside their flags.
const EXAMPLES: &[(&str, &[&str])] = &[
    (
        "render",
        &[
            "-f orders.yaml | kubectl apply -f -",
            "-f orders.yaml --output-dir manifests --prune",
            "-f orders.yaml --chart chart",
        ],
    ),
    ("validate", &["manifests --kube-version 1.34..latest --summary"]),
    ("lint", &["server.properties", "-f orders.yaml"]),
    ("diff", &["old.yaml new.yaml --fail-on risk"]),
    ("plan", &["change old.yaml new.yaml --output-dir upgrade"]),
    ("plan change", &["old.yaml new.yaml --output-dir upgrade"]),
    ("plan rebalance", &["-f orders.yaml --output-dir rebalance"]),
    ("plan failover", &["-f west.yaml --output-dir failover"]),
    ("plan backup", &["-f orders.yaml --snapshot-class daily --output-dir backup"]),
    ("plan restore", &["snapshots.yaml -f orders.yaml --output-dir restore"]),
    ("plan takeover", &["release.yaml -f orders.yaml --output-dir takeover"]),
    ("plan kraft", &["-f orders.yaml --output-dir migration"]),
    ("plan controllers", &["-f orders.yaml --output-dir controllers"]),
    ("forward", &["orders -n streaming"]),
    ("history", &["orders -n streaming"]),
    ("rollback", &["-n streaming --dry-run", "3 --name orders -n streaming"]),
    ("restart", &["kafka -n streaming", "orders-kafka-2 -n streaming --accept unhealthy"]),
    ("uninstall", &["orders -n streaming", "orders -n streaming --delete-pvcs --accept delete-pvc"]),
    ("report", &["orders -n streaming -o report.tar.gz"]),
    ("secrets", &["-f orders.yaml --output-dir secrets"]),
    ("import", &["cp-helm-charts values.yaml"]),
    ("import cp-helm-charts", &["values.yaml"]),
    ("import strimzi", &["kafka.yaml"]),
    ("import cfk", &["platform.yaml"]),
    ("import bitnami", &["release.yaml --in-place"]),
    ("import topics", &["topics.txt"]),
    ("import users", &["acls.txt"]),
    ("import connectors", &["connectors.json"]),
    ("import schemas", &["schemas.json --folder schemas"]),
    ("show", &["endpoints -f orders.yaml"]),
    ("show values", &["kafka.rollGate", "-f orders.yaml --origin", "--live --revision 3 -n streaming"]),
    ("show endpoints", &["-f orders.yaml --json"]),
    ("show connections", &["-f orders.yaml"]),
    ("show client", &["shop -f orders.yaml -o java"]),
    ("show images", &["-f orders.yaml"]),
    ("show programs", &["-f orders.yaml"]),
    ("show requirements", &["-f orders.yaml"]),
    ("show resources", &["-f orders.yaml"]),
    ("show diagram", &["-f orders.yaml > orders.svg"]),
    ("show alerts", &["-f orders.yaml > rules.yaml"]),
    ("show dashboards", &["-f orders.yaml"]),
    ("show schema", &["> values.schema.json"]),
    ("show templates", &["part/pod.yaml"]),
    ("init", &["orders --preset production -n streaming"]),
    ("explain", &["kafka.replicas", "shorter-retention"]),
    ("completion", &["bash > /etc/bash_completion.d/cpgen"]),
];

/// Returns the examples of a command.
pub fn of(words: &str) -> String {
    let lines = EXAMPLES.iter().filter(|(command, _)| *command == words).flat_map(|(_, lines)| *lines);
    lines.fold("Examples:".to_owned(), |text, line| format!("{text}\n  cpgen {words} {line}"))
}
