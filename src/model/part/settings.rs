//! The settings that all components have, and the macro that declares the settings of one component. These are macros
//! because serde's `flatten` loses the positions that error messages need.

use schemars::Schema;
use serde::Serialize;
use serde_json::Value;

/// Does for the JSON Schema of `T` what `serde(default)` does: each field gets its default, and none is required. For a large
/// struct, the code that schemars derives for this takes seconds to compile.
pub(crate) fn add_defaults<T: Default + Serialize>(schema: &mut Schema) {
    let Ok(Value::Object(defaults)) = serde_json::to_value(T::default()) else { return };

    let fields = schema.ensure_object();
    fields.shift_remove("required");
    for (name, default) in defaults {
        if let Some(property) = fields.get_mut("properties").and_then(|properties| properties.get_mut(name)) {
            property["default"] = default;
        }
    }
}

/// Lists the settings that all components have. A new one needs only an entry here: documentation, name, type, and the
/// default, which a component can replace.
///
/// The list is passed on to the macro `$declare`, which makes structs of it. `..` stands for the settings of the
/// component itself. Only components that serve clients have the settings with `@server`; a Job has no use for them.
macro_rules! shared_settings {
    ($declare:ident! { $($own:tt)* }) => { $crate::model::part::settings::$declare! { { $($own)* }
        /// Deploy this component. `false` removes it from the manifests; its other settings may stay.
        enabled: bool = true,
        /// Version of Confluent Platform for this component only. Unset: `platform.version`.
        version: Option<part::version::PlatformVersion> = None,
        /// The image. Set it only if you do not use Confluent's.
        image: part::image::Image = Default::default(),
        /// Number of pods.
        @server replicas: part::format::Replicas = part::format::Replicas(1),
        ..
        /// CPU and memory of the main container.
        resources: part::resources::Resources = part::resources::Resources::of("500m", "1Gi"),
        /// Java heap, such as `6Gi` (`6g` in Java). It must be smaller than the memory limit. Unset: at most 50 to
        /// 75 % of the memory limit, depending on the component.
        heap: Option<part::quantity::Bytes> = None,
        /// Additional Java options: `[-Dname=value]`. Tools under `kubectl exec` do not get them. `$(NAME)` stands for a variable of `env`.
        jvm_options: Vec<part::format::JvmOption> = Vec::new(),
        /// Properties of the component's configuration file. cpgen copies them unchanged.
        config: indexmap::IndexMap<String, String> = Default::default(),
        /// Properties whose values are in Secrets: `ssl.key.password: { secret: NAME, key: KEY }`.
        config_from_secrets: indexmap::IndexMap<String, part::secret::SecretKey> = Default::default(),
        /// Log levels.
        logging: part::logging::Logging = Default::default(),
        /// Metrics for Prometheus, which finds the pods by their `prometheus.io` annotations.
        @server exporter: part::workload::Exporter = Default::default(),
        /// Which nodes pods may run on, and how pods are spread over nodes and zones.
        placement: part::placement::Placement = Default::default(),
        /// PriorityClass of the pods.
        priority_class: Option<String> = None,
        /// Startup, readiness and liveness probes.
        @server probes: part::probe::Probes = Default::default(),
        /// Seconds that a pod has to shut down. After that Kubernetes kills it.
        termination_grace_period_seconds: part::format::Seconds = part::format::Seconds(60),
        /// Seconds that a new pod must be Ready before the next pod is replaced.
        @server min_ready_seconds: part::format::Seconds = part::format::Seconds(5),
        /// The PodDisruptionBudget: how many pods may be evicted at the same time, for example when nodes are
        /// drained.
        @server disruption_budget: part::workload::DisruptionBudget = Default::default(),
        /// Which pods may connect to this component (NetworkPolicy).
        @server network_policy: part::workload::NetworkPolicySettings = Default::default(),
        /// Labels of all objects and pods of this component. They are never part of a selector.
        labels: indexmap::IndexMap<String, String> = Default::default(),
        /// Annotations of all objects of this component, but not of pods.
        annotations: indexmap::IndexMap<String, String> = Default::default(),
        /// Additional labels of the pods.
        pod_labels: indexmap::IndexMap<String, String> = Default::default(),
        /// Annotations of the pods.
        pod_annotations: indexmap::IndexMap<String, String> = Default::default(),
        /// Labels and annotations of the client Service.
        @server service: part::workload::ServiceSettings = Default::default(),
        /// The ServiceAccount of the pods. Its token is not mounted.
        service_account: part::workload::ServiceAccount = Default::default(),
        /// Environment variables of the main container, by name: `TZ: UTC`, or with a source: `TOKEN: { valueFrom:
        /// ... }`.
        env: indexmap::IndexMap<String, part::workload::Env> = Default::default(),
        /// Environment variables from whole Secrets or ConfigMaps, as in a container: `[{ secretRef: { name: NAME }
        /// }]`.
        env_from: Vec<serde_json::Value> = Vec::new(),
        /// Additional volumes, by name. Each needs exactly one source, such as `secret`.
        volumes: indexmap::IndexMap<String, part::volume::Volume> = Default::default(),
        /// Additional containers, by name, with the same fields as in a pod. Their default `securityContext` drops all capabilities.
        @server sidecars: indexmap::IndexMap<String, serde_json::Value> = Default::default(),
        /// Containers that run before the main container, by name, with the same fields as in a pod. Their default
        /// `securityContext` drops all capabilities.
        init_containers: indexmap::IndexMap<String, serde_json::Value> = Default::default(),
        /// `securityContext` of the pod. The default meets the `restricted` Pod Security Standard.
        pod_security_context: part::security::SecurityContext = part::security::restricted_pod(),
        /// `securityContext` of the main container. Its root file system is read-only by default.
        container_security_context: part::security::SecurityContext = part::security::restricted_container(),
    } };
}

/// Declares the settings of one component: those of all components, and its own. `job` before the name leaves out what
/// only servers need.
///
/// ```text
/// component! {
///     /// REST Proxy.
///     RestProxy from Workload { replicas: Replicas(2), ..Workload::default() },
///     /// How clients outside the cluster reach REST Proxy.
///     expose: Expose = Expose::default(),
/// }
/// ```
macro_rules! component {
    ($(#[$doc:meta])* job $($own:tt)*) => {
        $crate::model::part::settings::shared_settings! { component_struct! { [any()] $(#[$doc])* $($own)* } }
    };
    ($($own:tt)*) => { $crate::model::part::settings::shared_settings! { component_struct! { [all()] $($own)* } } };
}

/// Declares the struct of a component from its own settings and the list of [`shared_settings`]. `$serves` is the `cfg`
/// condition under which it has the settings of servers: always or never.
macro_rules! component_struct {
    (
        {
            [$serves:meta]
            $(#[$doc:meta])*
            $name:ident from $base:expr,
            $( $(#[$own_doc:meta])* $own:ident: $own_type:ty = $own_default:expr, )*
        }
        $( $(#[$first_doc:meta])* $(@$first_of:ident)? $first:ident: $first_type:ty = $first_default:expr, )*
        ..
        $( $(#[$last_doc:meta])* $(@$last_of:ident)? $last:ident: $last_type:ty = $last_default:expr, )*
    ) => {
        use $crate::model::part;

        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, serde::Deserialize, serde::Serialize, schemars::JsonSchema)]
        #[serde(default, deny_unknown_fields, rename_all = "camelCase")]
        #[schemars(!default, transform = part::settings::add_defaults::<$name>)]
        pub struct $name {
            // The second attribute is never there. It makes the macro repeat the first one for each `@server`.
            $( $( #[cfg($serves)] #[cfg_attr(any(), doc = stringify!($first_of))] )? $(#[$first_doc])* pub $first: $first_type, )*
            $( $(#[$own_doc])* pub $own: $own_type, )*
            $( $( #[cfg($serves)] #[cfg_attr(any(), doc = stringify!($last_of))] )? $(#[$last_doc])* pub $last: $last_type, )*
        }

        impl Default for $name {
            fn default() -> $name {
                let base: part::workload::Workload = $base;
                $name {
                    $( $( #[cfg($serves)] #[cfg_attr(any(), doc = stringify!($first_of))] )? $first: base.$first, )*
                    $( $own: $own_default, )*
                    $( $( #[cfg($serves)] #[cfg_attr(any(), doc = stringify!($last_of))] )? $last: base.$last, )*
                }
            }
        }

        impl $name {
            /// Returns the settings that all components share. A Job has the defaults of those that it lacks.
            #[allow(clippy::needless_update)]
            pub fn workload(&self) -> part::workload::Workload {
                part::workload::Workload {
                    $( $( #[cfg($serves)] #[cfg_attr(any(), doc = stringify!($first_of))] )? $first: self.$first.clone(), )*
                    $( $( #[cfg($serves)] #[cfg_attr(any(), doc = stringify!($last_of))] )? $last: self.$last.clone(), )*
                    ..$base
                }
            }
        }
    };
}

/// Declares [`Workload`](super::workload::Workload) from the list of [`shared_settings`].
macro_rules! workload_struct {
    (
        {}
        $( $(#[$first_doc:meta])* $(@$first_of:ident)? $first:ident: $first_type:ty = $first_default:expr, )*
        ..
        $( $(#[$last_doc:meta])* $(@$last_of:ident)? $last:ident: $last_type:ty = $last_default:expr, )*
    ) => {
        use $crate::model::part;

        /// The settings that all components share, as the resolver reads them.
        #[derive(Clone, Debug)]
        pub struct Workload {
            $( $(#[$first_doc])* pub $first: $first_type, )*
            $( $(#[$last_doc])* pub $last: $last_type, )*
        }

        impl Default for Workload {
            /// The defaults for components that have none of their own.
            fn default() -> Workload {
                Workload {
                    $( $first: $first_default, )*
                    $( $last: $last_default, )*
                }
            }
        }
    };
}

pub(crate) use {component, component_struct, shared_settings, workload_struct};
