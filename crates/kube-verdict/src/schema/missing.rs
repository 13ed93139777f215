use super::fault::{Fault, Path};
use super::lifecycle::{advice, lifecycle};
use super::open::WellKnown;
use super::{Minor, Resource};
use crate::source::{excerpt, nearest};

/// Returns the fault for an object whose kind does not exist in `minor`: removed, added later or unknown.
pub fn missing(resource: &Resource, minor: Minor) -> Fault {
    let (api_version, kind) = (resource.api_version, resource.kind);
    let span = resource.node.entry("apiVersion").map_or(resource.node.span, |entry| entry.value.span);
    let fault = |rule, sentence: String, fix: String| Fault::error(rule, &Path::default(), span, sentence, fix);
    if api_version.starts_with("kustomize.config.k8s.io/") {
        let sentence = "only kustomize reads this file; no API server knows its kind".to_owned();
        return fault("unknown-kind", sentence, "validate the output of `kubectl kustomize FOLDER` instead".to_owned());
    }
    if let Some(group) = openshift_group(api_version, kind) {
        let sentence = format!("{kind} of v1 is a kind of OpenShift, which Kubernetes does not have");
        let fix = format!("write `apiVersion: {group}.openshift.io/v1`, or skip it with --ignore-missing-schemas");
        return fault("unknown-kind", sentence, fix);
    }
    let known = lifecycle(api_version, kind);
    if let Some(removed) = known.and_then(|known| known.removed).filter(|removed| *removed <= minor.number()) {
        let sentence = format!("{kind} of {api_version} is gone since 1.{removed}");
        return fault("removed-api", sentence, advice(api_version, kind, known));
    }
    let served: Vec<Minor> = Minor::all().filter(|other| other.table().kind(api_version, kind).is_some()).collect();
    if let Some(first) = served.iter().find(|other| **other > minor) {
        let sentence = format!("{kind} of {api_version} is there from {first} on");
        return fault("unknown-kind", sentence, format!("use another API version, or Kubernetes {first} or later"));
    }
    if let Some(last) = served.last() {
        let sentence = format!("{kind} of {api_version} is gone after {last}");
        return fault("removed-api", sentence, advice(api_version, kind, known));
    }
    let table = minor.table();
    let sentence = format!("Kubernetes {minor} has no kind {} in {}", excerpt(kind), excerpt(api_version));
    let elsewhere: Vec<&str> =
        table.kinds().filter(|other| other.kind == kind).map(|other| other.api_version).collect();
    let beside = table.kinds().filter(|other| other.api_version == api_version).map(|other| other.kind);
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    let of_group = || WellKnown::all().iter().filter(|known| known.group == group);
    if let Some(known) = of_group().find(|known| known.kind == kind) {
        let versions: Vec<&str> = known.versions().iter().map(|version| version.api_version.as_str()).collect();
        let fix = format!("use {}, or give the CRD of your cluster with --crd", versions.join(" or "));
        return fault("unknown-kind", format!("{} has no {kind} in {}", known.project, excerpt(api_version)), fix);
    }
    let beside = beside.chain(of_group().map(|known| known.kind));
    let fix = match (elsewhere.first(), nearest(kind, beside)) {
        (Some(_), _) if is_built_in(api_version) => format!("use {}", elsewhere.join(" or ")),
        (_, Some(near)) => format!("did you mean {near}?"),
        (_, None) if is_built_in(api_version) => "look the kind up with `kubectl api-resources`".to_owned(),
        _ => "give its CRD with --crd, or skip such objects with --ignore-missing-schemas".to_owned(),
    };
    fault("unknown-kind", sentence, fix)
}

/// Returns the API group of a kind that OpenShift's tools also take as `v1`, from the time before groups.
pub fn openshift_group(api_version: &str, kind: &str) -> Option<&'static str> {
    let group = match kind {
        "Template" => "template",
        "Route" => "route",
        "DeploymentConfig" => "apps",
        "Build" | "BuildConfig" => "build",
        "Image" | "ImageStream" | "ImageStreamImport" | "ImageStreamTag" => "image",
        "Project" | "ProjectRequest" => "project",
        "SecurityContextConstraints" => "security",
        "ClusterResourceQuota" => "quota",
        "EgressNetworkPolicy" => "network",
        "OAuthClient" => "oauth",
        "Group" | "User" => "user",
        _ => return None,
    };
    (api_version == "v1").then_some(group)
}

/// True if the API group belongs to Kubernetes itself.
pub fn is_built_in(api_version: &str) -> bool {
    let (group, _) = api_version.split_once('/').unwrap_or(("", api_version));
    let groups = ["", "extensions", "apps", "batch", "autoscaling", "policy"];
    groups.contains(&group) || Minor::all().any(|minor| minor.table().kinds().any(|kind| kind.group() == group))
}
