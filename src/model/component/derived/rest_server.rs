//! Servers with an HTTP interface.

use kube_verdict::source::Findings;

use super::{add_client_files, client_kafka, deployment_strategy, open_interface, refuse_derived, wait_env};
use crate::model::part::expose::Expose;
use crate::model::part::resources::HeapRule;
use crate::model::part::secret::SecretKey;
use crate::model::part::workload::Workload;
use crate::model::resolved::{
    Audience, Component, Context, DEPLOYMENT, Endpoint, Files, Handler, HttpSecurity, Instance, InstancePlan, Java,
    Kafka, NamedPort, env_from_field, expose,
};

/// A component that needs nothing but a Deployment with a REST interface.
pub struct RestServer<'a> {
    /// The component.
    pub component: &'static Component,
    /// `app.kubernetes.io/component`.
    pub role: &'static str,
    /// Confluent's image, without registry.
    pub repository: &'static str,
    /// See [`Java::prefix`].
    pub java_prefix: &'static str,
    /// The REST port.
    pub port: u32,
    /// The path that answers once the server can serve clients.
    pub ready_path: &'static str,
    /// See [`refuse_derived`].
    pub derived: &'static [(&'static str, &'static str)],
    /// TLS and users of the REST interface.
    pub http: HttpSecurity<'a>,
    /// Properties whose values are in Secrets.
    pub secrets: Vec<(String, SecretKey)>,
    /// Returns the configuration files.
    pub files: fn(&Context, &Kafka, &Workload) -> Files,
}

impl RestServer<'_> {
    /// Returns the instance, or none if the component is disabled.
    pub fn resolve(
        &self,
        context: &Context,
        workload: &Workload,
        exposed: &Expose,
        findings: &mut Findings,
    ) -> Vec<Instance> {
        let section = vec![self.component.key];
        let Some(kafka) = workload.enabled.then(|| client_kafka(context, &section, findings)).flatten() else {
            return Vec::new();
        };
        let version = context.version(&workload.version);
        let plan = InstancePlan {
            component: self.component,
            section,
            role: self.role,
            cluster: None,
            workload,
            repository: self.repository,
            tag: version.0.clone(),
            java: Java {
                prefix: self.java_prefix,
                heap: HeapRule { percent: 70, at_most: 8 << 30 },
                log4j2: version.has_log4j2(),
            },
            ports: vec![NamedPort::new("rest", self.port)],
            probes: [Handler::Tcp("rest"), self.http.answers(self.ready_path, true), Handler::Tcp("rest")],
            env: vec![env_from_field("CPGEN_POD_IP", "status.podIP"), wait_env(kafka, &workload.config)],
            update_strategy: deployment_strategy(),
        };
        refuse_derived(context, &plan, self.derived, findings);
        let mut files = (self.files)(context, kafka, workload);
        self.http.add_reloaded_users(&version, &mut files);
        let mut instance = Instance::new(context, &plan);
        self.http.serve(context, &plan.section, "", &mut instance, findings);
        instance.secrets.extend(self.secrets.iter().cloned());
        vec![finish_http(context, &plan, instance, kafka, files, exposed, findings)]
    }
}

/// Completes a component that serves HTTP from a Deployment: files, volumes, objects, and access from outside.
pub fn finish_http(
    context: &Context,
    plan: &InstancePlan,
    mut instance: Instance,
    kafka: &Kafka,
    config: Files,
    exposed: &Expose,
    findings: &mut Findings,
) -> Instance {
    add_client_files(context, plan, &mut instance, kafka, config, Files::default(), findings);
    instance.add_objects(plan, DEPLOYMENT);
    add_http(context, plan, &mut instance, exposed, findings);
    instance
}

/// Adds the addresses of the first port, inside the cluster and, if exposed, outside.
pub fn add_http(
    context: &Context,
    plan: &InstancePlan,
    instance: &mut Instance,
    exposed: &Expose,
    findings: &mut Findings,
) {
    let Some(port) = plan.ports.first() else { return };
    instance.endpoints.push(Endpoint {
        component: instance.folder.clone(),
        audience: Audience::Inside,
        address: format!("{}://{}:{}", instance.http_scheme, context.host(&instance.name), port.port),
        purpose: port.name.to_uppercase(),
        protocol: if instance.http_scheme == "https" { "HTTPS" } else { "HTTP" },
    });
    open_interface::check(context, plan, instance, exposed, findings);
    open_interface::check_users(context, plan, instance, findings);
    expose(context, instance, exposed, &plan.section, &port.name, findings);
}
