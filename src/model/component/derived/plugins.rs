//! The init container that installs plugins of Kafka and Connect, and functions of ksqlDB.

use indexmap::IndexMap;
use kube_verdict::source::{Finding, Findings, excerpt};
use kube_verdict::text::dns_label;
use serde_json::{Value, json};

use super::mount_program;
use crate::model::part::plugin::Plugin;
use crate::model::resolved::{Context, Instance, InstancePlan, check_reference, env, looks_secret};

/// The folder with the installed jars.
pub(crate) const PLUGINS: &str = "/opt/cpgen/plugins";
/// The folder in which the installer sees images.
const IMAGES: &str = "/opt/cpgen/images";

/// The first minor version of Kubernetes that mounts images by default.
const MOUNTS_IMAGES: u32 = 35;
/// Volumes and containers add `plugin-` to a name.
const LONGEST_NAME: usize = 50;

/// The plugins of one cluster.
pub(crate) struct Plugins<'a> {
    /// Their key in the section.
    pub key: &'static str,
    pub all: &'a IndexMap<String, Plugin>,
    /// True if all jars must be in one folder. Otherwise each plugin has its own.
    pub is_flat: bool,
}

/// Installs the plugins of brokers or controllers. `CLASSPATH` is a variable of the container, because `kafka-storage` loads
/// the classes in the properties too.
pub(crate) fn install_on_class_path(
    context: &Context,
    plan: &InstancePlan,
    all: &IndexMap<String, Plugin>,
    instance: &mut Instance,
    findings: &mut Findings,
) {
    if all.is_empty() {
        return;
    }
    Plugins { key: "plugins", all, is_flat: true }.install(context, plan, instance, findings);
    let jars = format!("{PLUGINS}/*");
    match instance.env.iter_mut().find(|variable| variable["name"] == "CLASSPATH").map(|own| own.get_mut("value")) {
        None => instance.env.push(env("CLASSPATH", jars)),
        Some(Some(Value::String(own))) => *own = format!("{own}:{jars}"),
        Some(_) => {
            let path = [&plan.section[..], &["env", "CLASSPATH"]].concat();
            context.error(
                findings,
                "plugin-source",
                &path,
                "cpgen cannot add the plugins to this class path",
                "write it as `value`",
            );
        }
    }
}

impl Plugins<'_> {
    /// Adds the installer to pods whose own volumes are complete.
    pub fn install(&self, context: &Context, plan: &InstancePlan, instance: &mut Instance, findings: &mut Findings) {
        if self.all.is_empty() {
            return;
        }
        let workload = plan.workload;
        // The user's variables and volumes may name a proxy or a trust store.
        let is_users = |all: &[Value], has: &dyn Fn(&str) -> bool| -> Vec<Value> {
            all.iter().filter(|one| one["name"].as_str().is_some_and(has)).cloned().collect()
        };
        let mut env = is_users(&instance.env, &|name| workload.env.contains_key(name));
        let mut mounts = is_users(&instance.storage.mounts, &|name| workload.volumes.contains_key(name));
        mount_program(instance, format!("{}-program", instance.name), "plugins", true);
        // Only the installer needs its program.
        mounts.extend(instance.storage.mounts.pop());
        instance.storage.mount("installed", PLUGINS, false, json!({ "emptyDir": {} }));
        mounts.push(json!({ "name": "installed", "mountPath": PLUGINS }));
        let mut args = vec![PLUGINS.to_owned(), if self.is_flat { "flat" } else { "folders" }.to_owned()];
        let mut containers = Vec::new();
        for (number, (name, plugin)) in self.all.iter().enumerate() {
            self.check(context, &[&plan.section[..], &[self.key, name]].concat(), name, plugin, findings);
            instance.downloads.extend(plugin.address());
            let folder = plugin.add_to.as_ref().map_or(name.clone(), |other| format!("{other}/{name}"));
            let source = plugin
                .address()
                .unwrap_or_else(|| add_image(context, name, plugin, instance, &mut mounts, &mut containers));
            args.extend([folder, source, plugin.checksum.as_ref().map_or("-".to_owned(), |sum| sum.0.clone())]);
            if let Some(at) = &plugin.login {
                let from = json!({ "secretKeyRef": { "name": at.secret, "key": at.key } });
                env.push(json!({ "name": format!("CPGEN_LOGIN_{number}"), "valueFrom": from }));
            }
        }
        let java = ["java", "-Xmx64m", "-XX:-UsePerfData", "-cp", "/etc/cpgen/program/cpgen.jar", "dev.cpgen.Install"];
        let mut installer = container(context, instance, "install-plugins", &instance.image, json!(java), mounts);
        for (field, list) in [("args", json!(args)), ("env", json!(env)), ("envFrom", json!(instance.env_from))] {
            if list != json!([]) {
                installer[field] = list;
            }
        }
        instance.init_containers.extend(containers.into_iter().chain([installer]));
    }

    fn check(&self, context: &Context, path: &[&str], name: &str, plugin: &Plugin, findings: &mut Findings) {
        let at = |field: &'static str| [path, &[field]].concat();
        let mut wrong =
            |path: &[&str], sentence: &str, fix: &str| context.error(findings, "plugin-source", path, sentence, fix);
        if name.len() > LONGEST_NAME || !dns_label(name).is_empty() {
            let fix =
                format!("use at most {LONGEST_NAME} of a-z, 0-9 and -, beginning and ending with a letter or digit");
            wrong(path, &format!("`{}` cannot name a plugin", excerpt(name)), &fix);
        }
        let (is_image, is_maven) = (plugin.image.is_some(), plugin.maven.is_some());
        if [plugin.url.is_some(), is_maven, is_image].into_iter().filter(|is_set| *is_set).count() != 1 {
            return wrong(path, "a plugin needs exactly one source", "set one of `url`, `maven` and `image`");
        }
        if !is_image && plugin.checksum.is_none() {
            wrong(
                path,
                "without a checksum, the pods would run whatever the server sends",
                "add `checksum: sha256:...`",
            );
        }
        for (field, is_unused, sources) in [
            ("repository", plugin.repository.is_some() && !is_maven, "`maven`"),
            ("checksum", plugin.checksum.is_some() && is_image, "downloads: pin an image with `@sha256:...`"),
            ("login", plugin.login.is_some() && is_image, "downloads: images use `images.pullSecrets`"),
            ("path", plugin.path.is_some() && !is_image, "`image`"),
            ("addTo", plugin.add_to.is_some() && self.is_flat, "Connect, which gives each plugin its own folder"),
        ] {
            if is_unused {
                wrong(&at(field), &format!("`{field}` is only for {sources}"), "remove it");
            }
        }
        let is_plugin = |other: &String| self.all.get(other).is_some_and(|other| other.add_to.is_none());
        if let Some(other) = plugin.add_to.as_ref().filter(|other| !self.is_flat && !is_plugin(other)) {
            wrong(
                &at("addTo"),
                &format!("there is no plugin `{}`", excerpt(other)),
                "name one that has no `addTo` itself",
            );
        }
        if is_image && plugin.path.is_none() && !mounts_images(context) {
            let fix = "set `path` to the folder with the jars; the image needs `cp`, as those on busybox have it";
            wrong(path, "before Kubernetes 1.35, a container copies the jars out of the image", fix);
        }
        if is_image && mounts_images(context) {
            context.assumes_kubernetes(findings, &at("image"), "pods mount images from Kubernetes 1.35 on");
        }
        let has_login = |url: &str| url.split('/').nth(2).is_some_and(|host| host.contains('@'));
        if plugin.address().is_some_and(|url| has_login(&url) || looks_secret("url", &url)) {
            let path = at(if is_maven { "repository" } else { "url" });
            let fix = "put `name:password` into a Secret, and name that in `login: { secret: NAME, key: KEY }`";
            let finding =
                Finding::error("plugin-source", path.join("."), "this address has credentials or a token", fix);
            context.report_secret(findings, &path, finding);
        }
        if let Some(login) = &plugin.login {
            check_reference(context, &at("login"), ("secret", &login.secret), &[("key", &login.key)], findings);
        }
    }
}

fn mounts_images(context: &Context) -> bool {
    context.values.kubernetes.version.minor().number() >= MOUNTS_IMAGES
}

/// Makes the files of an image visible to the installer, and returns their folder.
fn add_image(
    context: &Context,
    name: &str,
    plugin: &Plugin,
    instance: &mut Instance,
    mounts: &mut Vec<Value>,
    containers: &mut Vec<Value>,
) -> String {
    let (volume, folder) = (format!("plugin-{name}"), format!("{IMAGES}/{name}"));
    let image = plugin.image.as_ref().map_or("", |image| &image.0);
    let path = plugin.path.as_ref().map_or("", |path| path.0.trim_end_matches('/'));
    mounts.push(json!({ "name": volume, "mountPath": folder, "readOnly": true }));
    if mounts_images(context) {
        let source = json!({ "reference": image, "pullPolicy": context.values.images.pull_policy });
        instance.storage.volumes.push(json!({ "name": volume, "image": source }));
        return format!("{folder}{path}");
    }
    instance.storage.volumes.push(json!({ "name": volume, "emptyDir": {} }));
    let command = json!(["cp", "-RLf", format!("{path}/."), folder]);
    containers.push(container(
        context,
        instance,
        &volume,
        image,
        command,
        vec![json!({ "name": volume, "mountPath": folder })],
    ));
    folder
}

/// Init containers run before the main one, so its resources cost nothing more, and meet the same quota.
fn container(
    context: &Context,
    instance: &Instance,
    name: &str,
    image: &str,
    command: Value,
    mounts: Vec<Value>,
) -> Value {
    json!({
        "name": name,
        "image": image,
        "imagePullPolicy": context.values.images.pull_policy,
        "command": command,
        "resources": instance.resources,
        "securityContext": instance.container_security_context,
        "terminationMessagePolicy": "FallbackToLogsOnError",
        "volumeMounts": mounts,
    })
}
