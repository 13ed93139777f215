use kube_verdict::source::{Finding, Findings, excerpt};
use kube_verdict::text::{config_key, dns_label, dns_subdomain};
use serde_json::Value;

use super::{Context, InstancePlan, looks_secret};
use crate::model::part::format::WRITE_LABEL;

/// Reports mistakes in free-form settings that would otherwise be lost silently in the pod.
pub fn check(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    crate::model::exposure::check_sidecars(context, plan, findings);
    let workload = plan.workload;
    let mut error = |path: &[&str], rule: &'static str, sentence: String, fix: &str| {
        context.error(findings, rule, &[&plan.section[..], path].concat(), sentence, fix);
    };
    for (name, variable) in &workload.env {
        if variable.value.is_some() && variable.value_from.is_some() {
            let sentence = format!("the variable `{}` has two values", excerpt(name));
            let fix = "keep `value` or `valueFrom`, and set the other to null if another file sets it";
            error(&["env", name], "two-values", sentence, fix);
        }
    }
    for name in workload.env.keys().filter(|name| name.starts_with("CPGEN_")) {
        let sentence = format!("`{}` belongs to the start scripts of cpgen", excerpt(name));
        error(&["env", name], "own-variable", sentence, "give the variable a name that does not begin with `CPGEN_`");
    }
    for (key, containers) in [("sidecars", &workload.sidecars), ("initContainers", &workload.init_containers)] {
        for (name, container) in containers {
            if !dns_label(name).is_empty() {
                let sentence = format!("`{}` cannot name a container", excerpt(name));
                error(&[key, name], "bad-format", sentence, WRITE_LABEL);
            }
            if !container.is_object() {
                let fix = "write it as a pod has it, without `name`: `{ image: busybox, command: [sleep, inf] }`";
                error(&[key, name], "not-a-map", format!("the container `{}` is not a map", excerpt(name)), fix);
            } else if container.get("name").is_some_and(|own| own != name) {
                let fix = "remove `name`: the key is its name";
                error(&[key, name], "two-names", format!("the container `{}` has another name", excerpt(name)), fix);
            }
        }
    }
    let probes = &workload.probes;
    for (name, probe) in
        [("startup", &probes.startup), ("readiness", &probes.readiness), ("liveness", &probes.liveness)]
    {
        if probe.handler.as_ref().is_some_and(|handler| !matches!(handler, Value::Object(_))) {
            let fix = "write it as a pod has it: `{ httpGet: { path: /, port: 8080 } }`";
            error(&["probes", name, "handler"], "not-a-map", "the handler of a probe is not a map".to_owned(), fix);
        }
    }
    for property in workload.config_from_secrets.keys() {
        let is_file = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
        if property.is_empty() || property.starts_with('.') || !property.chars().all(is_file) {
            let sentence =
                format!("`{}` cannot be the name of a file, by which its value is mounted", excerpt(property));
            let fix = "use a-z, A-Z, 0-9, `.`, `_` and `-`, as all properties of Confluent Platform do";
            error(&["configFromSecrets", property], "bad-format", sentence, fix);
        }
    }
    for (property, _) in workload.config.iter().filter(|(property, value)| looks_secret(property, value)) {
        let path = [&plan.section[..], &["config", property]].concat();
        let sentence = format!("`{}` holds a secret, and `config` becomes a ConfigMap", excerpt(property));
        let fix = move_to_secret(context);
        let finding = Finding::warning("secret-in-config", path.join("."), sentence, fix);
        context.report_secret(findings, &path, finding);
    }
    for (property, at) in &workload.config_from_secrets {
        let path = [&plan.section[..], &["configFromSecrets", property]].concat();
        check_reference(context, &path, ("secret", &at.secret), &[("key", &at.key)], findings);
    }
}

/// Returns the fix for a secret in `config`.
pub(crate) fn move_to_secret(context: &Context) -> String {
    format!(
        "put it into a Secret and name that in `configFromSecrets`: `PROPERTY: {{ secret: NAME, key: KEY }}`; otherwise {} hold it too",
        crate::passwords::stores(&context.values.name.0)
    )
}

/// Reports a reference to a Secret or ConfigMap that the API server would refuse. `of` is the field below `path` with
/// the name of the object, and its value; `keys` are the same for its keys.
pub fn check_reference(
    context: &Context,
    path: &[&str],
    of: (&str, &str),
    keys: &[(&str, &str)],
    findings: &mut Findings,
) {
    let mut check = |(field, text): (&str, &str), is_good: bool, example: &str| {
        if !is_good {
            let sentence = if text.is_empty() {
                format!("`{field}` is missing")
            } else {
                format!("`{}` cannot be {example}", excerpt(text))
            };
            let fix = format!("set `{field}` to {example}");
            context.error(findings, "bad-reference", &[path, &[field]].concat(), sentence, fix);
        }
    };
    check(of, dns_subdomain(of.1).is_empty(), "the name of an object in the same namespace");
    keys.iter().for_each(|key| check(*key, config_key(key.1).is_empty(), "one of its keys"));
    let last = path.last().copied().unwrap_or_default();
    // The connectors of a mirror are not in the values, and would repeat the finding about its source.
    let is_pem =
        last == "ca" || PEM_PROPERTIES.iter().any(|end| last.ends_with(end)) && context.tree.get(path).is_some();
    for (field, key) in keys.iter().filter(|(field, _)| is_pem || *field == "ca") {
        check_pem(context, &[path, &[field]].concat(), key, findings);
    }
}

/// Ends of the properties whose values are PEM.
const PEM_PROPERTIES: [&str; 3] = ["ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.truststore.certificates"];

/// Warns if the key of a Secret is read as PEM, and its name says otherwise.
pub(crate) fn check_pem(context: &Context, path: &[&str], key: &str, findings: &mut Findings) {
    let (shown, ending) = (excerpt(key), key.rsplit(['.', '-', '_']).next().unwrap_or_default().to_lowercase());
    let is_private = path.iter().any(|step| step.ends_with("keystore.key"));
    let command = match ending.as_str() {
        "jks" | "jceks" | "keystore" | "truststore" | "cacerts" if is_private => format!(
            "keytool -importkeystore -srckeystore {shown} -destkeystore a.p12 && openssl pkcs12 -nodes -nocerts -in a.p12"
        ),
        "p12" | "pfx" | "pkcs12" if is_private => format!("openssl pkcs12 -nodes -nocerts -in {shown}"),
        "jks" | "jceks" | "keystore" | "truststore" | "cacerts" => format!("keytool -list -rfc -keystore {shown}"),
        "p12" | "pfx" | "pkcs12" => format!("openssl pkcs12 -nokeys -in {shown}"),
        "der" => format!("openssl {} -inform der -in {shown}", if is_private { "pkey" } else { "x509" }),
        _ => return,
    };
    let name = if is_private { "tls.key" } else { "ca.crt" };
    let sentence = format!("this key is read as PEM, and the name `{shown}` says that it is not");
    let fix = format!("put what `{command}` prints into a key such as `{name}`, and name that");
    context.warning(findings, "not-pem", path, sentence, fix);
}
