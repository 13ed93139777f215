//! All builds in their usual order, and how long each takes the first time.

use super::go;

/// The name in the cache, a title for people, and the time on two cores.
const STEPS: &[(&str, &str, &str)] = &[
    ("kubernetes-1.37", "Kubernetes", "5 minutes"),
    ("kubernetes-1.34", "Kubernetes from conda-forge", "1 minute"),
    ("kubernetes-1.32", "Kubernetes from conda-forge", "1 minute"),
    ("oracle-1.37", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.36", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.35", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.34", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.33", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.32", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.31", "the oracle of Kubernetes", "3 minutes"),
    ("oracle-1.30", "the oracle of Kubernetes", "3 minutes"),
    ("etcd", "etcd", "half a minute"),
    ("kwok", "kwok", "half a minute"),
    ("containerd", "containerd", "1 minute"),
    ("coredns", "CoreDNS", "half a minute"),
    ("pause", "the pause container", "a few seconds"),
    ("recorder", "the recorder", "a few seconds"),
    ("gateway", "the gateway", "a few seconds"),
    ("prometheus", "Prometheus", "2 minutes"),
    ("prometheus-operator", "the Prometheus Operator", "4 minutes"),
    ("alertmanager", "Alertmanager", "1 minute"),
    ("add-ons", "Flux's library and cert-manager", "3 minutes"),
    ("base", "the base of the images", "10 seconds"),
    ("java-11", "the Java of 6.1 to 7.4", "1 minute"),
    ("java-17", "the Java of 7.9", "1 minute"),
    ("java-25", "the Java of 8.3", "1 minute"),
    ("kafka-3.9", "the jars of Kafka 3.9", "1 minute"),
    ("kafka-4.3", "the jars of Kafka 4.3", "1 minute"),
    ("layer-classes-kafka-3.9", "the archive of classes of Kafka 3.9", "half a minute"),
    ("layer-classes-kafka-4.3", "the archive of classes of Kafka 4.3", "half a minute"),
    ("image-7.9", "the images of 7.9", "10 seconds"),
    ("image-8.3", "the images of 8.3", "10 seconds"),
    ("image-pause", "the image of the pause container", "a second"),
    ("store", "what nodes have of the images", "half a minute"),
];

/// Returns the title of a build, with the version if it has one.
pub fn title(name: &str) -> String {
    let what = STEPS.iter().find(|step| step.0 == name).map_or(name, |step| step.1);
    match go::version(name) {
        Some(version) => format!("{what} {version}"),
        None => what.to_string(),
    }
}

/// Returns the message for the beginning of a build. `None` if the build takes no time.
pub fn begin(name: &str) -> Option<String> {
    let at = STEPS.iter().position(|step| step.0 == name)?;
    let (step, all) = (at + 1, STEPS.len());
    Some(format!("building {} ({step} of {all}), about {} the first time", title(name), STEPS[at].2))
}
