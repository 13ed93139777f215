//! ACLs by which a team gives its users access to what is not the team's.

use kube_verdict::source::{Findings, excerpt};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Scope;
use super::topics::Presence;
use crate::model::resolved::Context;

/// What happens if a team grants access outside its prefixes.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum ForeignGrants {
    /// `cpgen render` warns, and `cpgen diff` reports a new one as a risk.
    Warn,
    /// `cpgen render` refuses it.
    Forbid,
}

/// Returns what an ACL of the state allows outside `prefixes`, one text for each operation: ``Read on topic `a` ``.
pub fn foreign_grant(acl: &Value, prefixes: &[impl AsRef<str>]) -> Vec<String> {
    let [kind, name] = ["resource", "name"].map(|field| acl[field].as_str().unwrap_or_default());
    let is_own = kind != "cluster" && prefixes.iter().any(|prefix| name.starts_with(prefix.as_ref()));
    if is_own || acl["permission"] != "allow" {
        return Vec::new();
    }
    let resource = match kind {
        "cluster" => "the cluster".to_owned(),
        _ => format!("{kind} `{}{}`", excerpt(name), if acl["pattern"] == "prefixed" { "*" } else { "" }),
    };
    let operations = acl["operations"].as_array().into_iter().flatten().filter_map(Value::as_str);
    // Old producers need it for their own topics, and it opens no others.
    operations.filter(|one| *one != "IdempotentWrite").map(|one| format!("{one} on {resource}")).collect()
}

/// Reports the grants of a team outside its prefixes.
pub fn check(context: &Context, scope: &Scope, findings: &mut Findings) {
    let users = scope.users.filter(|_| scope.team.is_some()).into_iter().flatten();
    for (name, user) in users.filter(|(_, user)| user.state == Presence::Present) {
        for (number, acl) in user.acls.iter().flatten().enumerate() {
            let grants = acl.wanted().map(|acl| foreign_grant(&acl, scope.owns)).unwrap_or_default();
            if grants.is_empty() {
                continue;
            }
            let number = number.to_string();
            let path = scope.path(&["users", name, "acls", &number]);
            let sentence = format!("the team grants access outside its prefixes: {}", grants.join(", "));
            let fix = "name a resource below `owns`, or give this ACL to a user in the platform's own `users`";
            match context.values.provisioning.foreign_grants {
                ForeignGrants::Warn => context.warning(findings, "foreign-grant", &path, sentence, fix),
                ForeignGrants::Forbid => context.error(findings, "foreign-grant", &path, sentence, fix),
            }
        }
    }
}
