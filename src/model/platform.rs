use std::borrow::Cow;

use indexmap::IndexMap;
use kube_verdict::schema::Minor;
use kube_verdict::source::{Findings, Place};
use serde::{Serialize, Serializer};

use super::binding::{self, BindingSecret};
use super::component::kraft::Quorum;
use super::component::{COMPONENTS, Component, mirroring, operations};
use super::extra_objects::{self, ExtraObject};
use super::gitops::{self, ResolvedRunner};
use super::part::version::{NEWER_KUBERNETES, newer_kubernetes};
use super::resolved::{
    Cluster, Context, Instance, License, TemplateObject, check_naming, check_reference, protect, scripts,
};
use super::section::*;
use super::security::{self, Certificate};
use super::task::{Planned, Task};
use super::values::Values;
use super::{exposure, external, mirror, monitoring, surroundings, unused, wiring, without_repeats};
use crate::parallel;
use crate::values::{Node, Tree};

/// A resolved platform. From here on, the values cannot cause errors.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Platform {
    /// Prefix of all names.
    pub name: String,
    /// Namespace of all objects, if known.
    pub namespace: Option<String>,
    /// Version of Confluent Platform.
    pub version: String,
    /// Where Kafka keeps its metadata.
    #[serde(skip)]
    pub metadata: Metadata,
    /// The kind of quorum. With `dynamic`, the number of controllers can change.
    #[serde(skip)]
    pub quorum: Quorum,
    /// Its own Kafka nodes.
    #[serde(skip)]
    pub cluster: Cluster,
    /// Minor version of the Kubernetes cluster. Templates see its number.
    #[serde(serialize_with = "number")]
    pub kubernetes_minor: Minor,
    /// Names of the Secrets for pulling images.
    pub pull_secrets: Vec<String>,
    /// When nodes pull images.
    pub pull_policy: PullPolicy,
    /// The user's own settings for templates.
    pub extra: IndexMap<String, serde_json::Value>,
    /// The instances of all components, in the order of their dependencies.
    #[serde(skip)]
    pub instances: Vec<Instance>,
    /// Objects for the whole platform, below `templates/monitoring`.
    #[serde(skip)]
    pub monitoring: Vec<TemplateObject>,
    /// The objects of `kafka.scaleGuard`, below `templates/operations`.
    #[serde(skip)]
    pub scale_guard: Vec<TemplateObject>,
    /// The certificates in the PEM Secrets that the values name.
    #[serde(skip)]
    pub(crate) certificates: Vec<Certificate>,
    /// The Secret of each `binding` of a user, or why there can be none.
    #[serde(skip)]
    pub(crate) bindings: Vec<Result<BindingSecret, String>>,
    /// The objects for cert-manager, below `templates/security`.
    #[serde(skip)]
    pub cert_manager: Vec<TemplateObject>,
    /// The list of current provisioning Jobs. Every platform has it, so that leftover Jobs learn that they are.
    #[serde(skip)]
    pub provisioning_index: TemplateObject,
    /// The ConfigMap with the scripts that all components share.
    #[serde(skip)]
    pub(crate) shared_scripts: TemplateObject,
    /// What `gitops.runner` asks for.
    #[serde(skip)]
    pub(crate) runner: Option<ResolvedRunner>,
    /// The user's own manifests.
    #[serde(skip)]
    pub(crate) extra_objects: Vec<ExtraObject>,
    /// The user's patches for rendered objects.
    #[serde(skip)]
    pub patches: Vec<PlacedPatch>,
}

fn number<S: Serializer>(minor: &Minor, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_u32(minor.number())
}

/// A patch and its position in the values.
#[derive(Clone, Debug)]
pub struct PlacedPatch {
    /// The patch.
    pub settings: PatchSettings,
    /// The position in the values file or flag.
    pub place: Option<Place>,
}

/// Resolves the values to a platform. `tree` holds their positions, for error messages. `None` if `findings` has errors
/// that `accept` does not remove.
pub fn resolve(
    values: &Values,
    tree: &Tree,
    accept: impl Fn(&mut Findings),
    findings: &mut Findings,
) -> Option<Platform> {
    resolve_planned(values, tree, None, accept, findings)
}

/// Like [`resolve`], for a stage of a plan.
pub(crate) fn resolve_planned(
    values: &Values,
    tree: &Tree,
    planned: Option<Planned>,
    accept: impl Fn(&mut Findings),
    findings: &mut Findings,
) -> Option<Platform> {
    let metadata = metadata(values);
    let mut facts = wiring::facts(values, metadata);
    facts.unregisters_brokers = matches!(planned.and_then(|planned| planned.task), Some(Task::Release(_)));
    let context = Context { values, tree, facts };
    check_versions(&context, findings);
    wiring::check(&context, findings);
    external::check(&context, findings);
    let mut of_mirrors = Findings::default();
    mirror::check(&context, &mut of_mirrors);
    // The connectors of a wrong mirror would repeat its errors.
    let kafka = context.facts.kafka.as_ref().filter(|_| !values.mirrors.is_empty() && !of_mirrors.has_errors());
    let mut expanded = kafka.map_or(Cow::Borrowed(values), |kafka| Cow::Owned(mirror::expand(values, kafka)));
    super::converters::wire(&mut expanded, &context.facts);
    let context = Context { values: &expanded, ..context };
    findings.extend(of_mirrors);
    let mut instances = Vec::new();
    // Images of the enterprise edition count as licensed, whichever components are deployed.
    let mut needs_license = values.platform.edition == Edition::Enterprise;
    let resolve = |component: &'static Component| {
        let mut found = Findings::default();
        let mut deployed = (component.resolve)(&context, &mut found);
        deployed.iter_mut().for_each(|instance| protect(&context, component, instance));
        (component, deployed, found)
    };
    for (component, deployed, found) in parallel::map(COMPONENTS.iter(), resolve) {
        findings.extend(found);
        needs_license |= !deployed.is_empty() && component.license == License::Always;
        instances.extend(deployed);
    }
    if values.platform.license.is_some() && !needs_license && !findings.has_errors() {
        let sentence = "nothing that is deployed needs a license";
        let fix = "remove it, or set `platform.edition: enterprise`";
        context.warning(findings, "unused-license", &["platform", "license"], sentence, fix);
    }
    let job = planned.and_then(|Planned { stage, task }| match task? {
        Task::Mirror(name, step) => mirroring::job(&context, name, step.clone(), stage, findings),
        task => operations::planned(&context, task, stage, &instances, findings),
    });
    instances.extend(job);
    let scale_guard = operations::guard(&context, &mut instances, findings);
    external::check_logins(&context, &instances, findings);
    if !findings.has_errors() {
        super::connections::check(&context, &instances, findings);
        exposure::check_addresses(&context, &instances, findings);
    }
    exposure::check_patches(&context, findings);
    surroundings::check(&context, findings);
    super::mesh::join(&context, &mut instances);
    // A plan can rebalance an external Kafka, and needs nothing else for it.
    if instances.is_empty() && !findings.has_errors() && (planned.is_none() || values.external.kafka.is_none()) {
        let fix = match values.external.kafka {
            Some(_) => "with `external.kafka`, enable a component such as `connect`, or declare topics or users",
            None => "enable at least one component",
        };
        context.error(findings, "empty-platform", &["kafka", "enabled"], "all components are disabled", fix);
    }
    let monitoring = monitoring::resolve(&context, &instances, findings);
    let certificates = security::certificates(&context, &instances, findings);
    let bindings = binding::resolve(&context, &instances, &certificates, findings);
    let runner = gitops::resolve(&context, findings);
    let extra_objects = extra_objects::resolve(&context, findings);
    if findings.has_errors() {
        accept(findings);
    }
    // After an error, a component may lack its instance. The stages of a plan keep keys for later ones.
    if !findings.has_errors() && planned.is_none() {
        unused::check(&context, &instances, !certificates.is_empty(), findings);
    }
    *findings = without_repeats(std::mem::take(findings));

    (!findings.has_errors()).then(|| Platform {
        name: values.name.0.clone(),
        namespace: values.namespace.as_ref().map(|n| n.0.clone()),
        version: values.platform.version.0.clone(),
        metadata,
        quorum: values.kraft.quorum,
        kubernetes_minor: values.kubernetes.version.minor(),
        pull_secrets: values.images.pull_secrets.iter().map(|secret| secret.0.clone()).collect(),
        pull_policy: values.images.pull_policy,
        extra: values.extra.clone(),
        provisioning_index: super::component::provisioning::index(&context, &instances),
        shared_scripts: scripts::config_map(&context),
        cert_manager: security::cert_manager(&context, &certificates),
        certificates,
        bindings,
        runner,
        cluster: context.facts.cluster,
        instances,
        monitoring,
        scale_guard,
        extra_objects,
        patches: patches(values, tree),
    })
}

fn patches(values: &Values, tree: &Tree) -> Vec<PlacedPatch> {
    let place = |number: usize| Some(tree.get(&["patches", &number.to_string()])?.place.clone());
    let all = values.patches.iter().enumerate();
    all.map(|(number, settings)| PlacedPatch { settings: settings.clone(), place: place(number) }).collect()
}

/// Returns where Kafka keeps its metadata: as set, or else by version.
fn metadata(values: &Values) -> Metadata {
    let version = values.kafka.version.as_ref().unwrap_or(&values.platform.version);
    values.platform.metadata.unwrap_or(if version.has_log4j2() { Metadata::Kraft } else { Metadata::Zookeeper })
}

/// Warns of each `attributesClass` below `tree`, which is at `path`.
fn warn_of_attributes_classes<'t>(context: &Context, tree: &'t Tree, path: &mut Vec<&'t str>, findings: &mut Findings) {
    let Node::Map(map) = &tree.node else { return };
    for (key, entry) in map {
        path.push(key);
        if key == "attributesClass" && path.contains(&"storage") && entry.value.node != Node::Null {
            let sentence = format!(
                "before Kubernetes 1.{ATTRIBUTES_CLASSES}, the API server drops this field from PVCs by default"
            );
            let fix = "upgrade Kubernetes and set `kubernetes.version`, or remove the key";
            context.warning(findings, "attributes-class", path, sentence, fix);
        }
        warn_of_attributes_classes(context, &entry.value, path, findings);
        path.pop();
    }
}

/// The first minor version of Kubernetes with VolumeAttributesClasses.
const ATTRIBUTES_CLASSES: u32 = 34;

fn check_versions(context: &Context, findings: &mut Findings) {
    let values = context.values;
    if values.kubernetes.version.minor().number() < ATTRIBUTES_CLASSES {
        for (key, section) in COMPONENTS.iter().filter_map(|one| Some((one.key, context.tree.get(&[one.key])?))) {
            warn_of_attributes_classes(context, section, &mut vec![key], findings);
        }
    }
    if let Some(sentence) = newer_kubernetes(&values.kubernetes.version.0) {
        let fix = "upgrade cpgen if patches or templates use fields that are new in this version";
        context.warning(findings, NEWER_KUBERNETES, &["kubernetes", "version"], sentence, fix);
    }
    let kafka = context.version(&values.kafka.version);
    match context.facts.metadata {
        metadata if metadata.has_zookeeper() && !kafka.has_zookeeper() => {
            let sentence = format!("Confluent Platform {} has no ZooKeeper", kafka.0);
            let fix = "set a version up to 7.9, and migrate with `cpgen plan change`; for a new platform set `metadata: kraft`";
            context.error(findings, "zookeeper-version", &["platform", "metadata"], sentence, fix);
        }
        metadata if metadata.has_controllers() && !kafka.has_kraft() => {
            let sentence = format!("cpgen does not support KRaft with Confluent Platform {}", kafka.0);
            let (key, fix) = match metadata.is_migrated() {
                true => ("version", "upgrade to 7.9 first"),
                false => ("metadata", "set `metadata: zookeeper`, or a version from 7.9 on"),
            };
            context.error(findings, "kraft-version", &["platform", key], sentence, fix);
        }
        _ => {}
    }
    check_naming(context, COMPONENTS, findings);
    if let Some(license) = &values.platform.license {
        check_reference(
            context,
            &["platform", "license"],
            ("secret", &license.secret),
            &[("key", &license.key)],
            findings,
        );
    }
}
