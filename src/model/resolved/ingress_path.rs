//! An Ingress below a path. Kubernetes has no field that removes the path from requests, so each controller has an annotation.

use kube_verdict::source::{Findings, excerpt};

use super::Context;
use crate::model::part::expose::HttpIngress;

/// ingress-nginx replaces the whole path by this annotation, so the rule must capture the rest.
const NGINX_TARGET: &str = "nginx.ingress.kubernetes.io/rewrite-target";
const CAPTURED_REST: &str = "/$2";

/// Words in the annotations with which other controllers change a path.
const REWRITING: [&str; 6] = ["rewrite", "strip-path", "middlewares", "backend-path-prefix", "transforms", "snippet"];

/// Returns `path` and `pathType` for the rule of the Ingress.
pub fn rule(ingress: &HttpIngress) -> (String, &'static str) {
    match ingress.prefix() {
        "" => ("/".to_owned(), "Prefix"),
        prefix if ingress.annotations.contains_key(NGINX_TARGET) => {
            (format!("{prefix}(/|$)(.*)"), "ImplementationSpecific")
        }
        prefix => (prefix.to_owned(), "Prefix"),
    }
}

/// Reports a malformed path, and one below which the server of `section` would not answer.
pub fn check(context: &Context, section: &[&str], ingress: &HttpIngress, findings: &mut Findings) {
    let prefix = ingress.prefix();
    if prefix.is_empty() {
        return;
    }
    let place = [section, &["expose", "ingress", "path"]].concat();
    let is_segment =
        |text: &str| !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
    if !prefix.strip_prefix('/').is_some_and(|rest| rest.split('/').all(is_segment)) {
        let sentence = format!("`{}` is not a plain path", excerpt(&ingress.path));
        let fix = "begin it with `/`, and use letters, digits, `-` and `_` between slashes: `/kafka`";
        return context.error(findings, "bad-format", &place, sentence, fix);
    }
    let is_removed = match ingress.annotations.get(NGINX_TARGET) {
        Some(target) => target == CAPTURED_REST,
        None => ingress.annotations.keys().any(|name| REWRITING.iter().any(|word| name.contains(word))),
    };
    if !is_removed && section != ["controlCenter"] {
        let sentence =
            format!("this server answers only at `/`, and no annotation removes `{}` from requests", excerpt(prefix));
        let fix = format!(
            "give it a `host` of its own, or add your controller's annotation, such as `{NGINX_TARGET}: {CAPTURED_REST}`"
        );
        context.warning(findings, "unserved-path", &place, sentence, fix);
    }
}
