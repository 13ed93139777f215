use kube_verdict::source::{Findings, excerpt};

use super::labels::MAIN;
use super::{ALLOWED_URLS, Context, Instance, Properties, SecretFiles, UNWIRED_CLIENT, token_urls};
use crate::model::mirror::MirrorState;
use crate::model::part::secret::SecretKey;

/// The name of the provider in the configuration of the workers.
const PROVIDER: &str = "cpgen";

/// The folder in the workers with the Secrets of their connectors.
const FOLDER: &str = "/etc/cpgen/connector-secrets";

/// The folder with the passwords of mirrors, and the one to which the start script writes them as text for a JAAS line.
const PASSWORDS: &str = "/etc/cpgen/mirror-passwords";
const QUOTED_PASSWORDS: &str = "/tmp/mirror-passwords";

/// Returns the text by which the JAAS line of a mirror names its password.
pub(crate) fn quoted_password(at: &SecretKey) -> String {
    format!("\"${{{PROVIDER}:{QUOTED_PASSWORDS}/{}:{}}}\"", at.secret, at.key)
}

/// Returns the passwords with which the mirrors of a Connect cluster log in.
pub(crate) fn mirror_passwords(context: &Context, cluster: Option<&str>) -> SecretFiles {
    let mut files = SecretFiles::new(PASSWORDS);
    let of_target = context.facts.kafka.as_ref().and_then(|kafka| kafka.security.password());
    for mirror in context
        .values
        .mirrors
        .values()
        .filter(|mirror| mirror.cluster() == cluster && mirror.state != MirrorState::Absent)
    {
        for password in mirror.source.security().password().iter().chain(&of_target) {
            files.add(password);
        }
    }
    files
}

/// Returns the value by which a connector names a key of a Secret. The workers replace it when the connector starts.
pub fn connector_secret(at: &SecretKey) -> String {
    format!("${{{PROVIDER}:{FOLDER}/{}:{}}}", at.secret, at.key)
}

/// The reverse of [`connector_secret`].
pub(crate) fn secret_of_connector(value: &str) -> Option<(&str, &str)> {
    let inner = value.strip_prefix(&format!("${{{PROVIDER}:{FOLDER}/"))?.strip_suffix('}')?;
    inner.split_once(':').filter(|_| !inner.contains('}'))
}

/// Returns the Secrets of the connectors that a Connect cluster runs, and lets its workers read them.
pub fn connector_secrets(context: &Context, cluster: Option<&str>, properties: &mut Properties) -> SecretFiles {
    let mut files = SecretFiles::new(FOLDER);
    let has_passwords = !mirror_passwords(context, cluster).is_empty();
    let cluster = cluster.unwrap_or(MAIN);
    for connector in context.values.all_connectors().filter(|connector| !connector.is_absent()) {
        if connector.connect.as_deref().unwrap_or(MAIN) == cluster {
            connector.config_from_secrets.values().for_each(|at| drop(files.add(at)));
        }
    }
    if !files.is_empty() || has_passwords {
        let folders = if has_passwords { format!("{FOLDER},{QUOTED_PASSWORDS}") } else { FOLDER.to_owned() };
        let others = properties.get("config.providers").filter(|others| !others.trim().is_empty());
        let all = others.map_or(PROVIDER.to_string(), |others| format!("{others},{PROVIDER}"));
        let class = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";
        properties
            .set("config.providers", all)
            .set(&format!("config.providers.{PROVIDER}.class"), class)
            // Connectors could read all files of a worker otherwise. Kafka knows this from 3.8 on.
            .set(&format!("config.providers.{PROVIDER}.param.allowed.paths"), folders);
    }
    files
}

/// Warns of connectors with a token URL that their workers may not call. cpgen does not allow it by itself, because the list
/// protects the workers from those who write connectors.
pub(crate) fn check_token_urls(context: &Context, cluster: Option<&str>, workers: &Instance, findings: &mut Findings) {
    let Some(allowed) = workers.allowed_urls() else { return };
    let values = context.values;
    let of_teams =
        values.teams.iter().filter_map(|(name, team)| Some((vec!["teams", name], team.connectors.as_ref()?)));
    for (scope, connectors) in std::iter::once((Vec::new(), &values.connectors)).chain(of_teams) {
        let here = connectors
            .iter()
            .filter(|(_, one)| !one.is_absent() && one.connect.as_deref().unwrap_or(MAIN) == cluster.unwrap_or(MAIN));
        for (name, connector) in here {
            if let Some((property, url)) = token_urls(&connector.config).find(|(_, url)| !allowed.contains(url)) {
                let sentence =
                    format!("its tasks fail, because the workers may not get tokens from `{}`", excerpt(url));
                let fix = format!("add `{ALLOWED_URLS}{url}` to `jvmOptions` of the workers");
                context.warning(
                    findings,
                    UNWIRED_CLIENT,
                    &[&scope[..], &["connectors", name, "config", property]].concat(),
                    sentence,
                    fix,
                );
            }
        }
    }
}
