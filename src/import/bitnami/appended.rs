//! What the chart's init container adds to the `server.properties` of the ConfigMap.

use kafka_verdict::properties::read;
use kafka_verdict::property::{Server, Type, Version, find};
use kube_verdict::source::excerpt;

use crate::import::engine::secrets::is_secret;
use crate::import::engine::{Hit, helm};
use crate::import::platform::input::Object;
use crate::secrets::decode;

const FILE: &str = "server-secret.properties";

/// The chart's `secretConfig` or `existingSecretConfig`.
#[derive(Default)]
pub(super) struct SecretConfig {
    /// Its Secret in the input. `None` if the StatefulSet has none.
    pub hit: Option<Hit>,
    pub properties: Vec<(String, String)>,
}

/// Reads the Secret of a StatefulSet. The error is a sentence that says why its properties are unknown.
pub(super) fn secret_config<'o>(
    set: &Object,
    objects: impl IntoIterator<Item = &'o Object>,
) -> Result<SecretConfig, String> {
    let volumes = set.spec.part("template.spec.volumes").items();
    let volume = volumes.iter().find(|volume| volume.text("name").as_deref() == Some("kafka-secret-config"));
    let Some(name) = volume.and_then(|volume| volume.text("secret.secretName")) else {
        return Ok(SecretConfig::default());
    };
    let lacks = |what| format!("its pods read further properties from the Secret `{}`, which {what}", excerpt(&name));
    let secret =
        objects.into_iter().find(|object| object.kind == "Secret" && object.name == name && object.is_beside(set));
    let secret = secret.ok_or_else(|| lacks("is not in the input"))?;
    let json = helm::json(&secret.hit.tree);
    let text = match (json["stringData"][FILE].as_str(), json["data"][FILE].as_str()) {
        (Some(text), _) => text.to_owned(),
        (_, Some(encoded)) => decode(encoded).ok_or_else(|| lacks("has no text in base64"))?,
        _ if json["data"].is_null() && json["stringData"].is_null() => return Err(lacks("has no data in the input")),
        _ => String::new(),
    };
    let properties = read(&text).into_iter().map(|entry| (entry.name, entry.value.trim_end().to_owned())).collect();
    Ok(SecretConfig { hit: Some(secret.hit.clone()), properties })
}

/// True if a property of that Secret must stay in a Secret. Only what Kafka is known to read as no password may stand in values.
pub(super) fn is_confidential(name: &str, value: &str) -> bool {
    let is_plain = match find(Server::Broker, Version::NEWEST, name) {
        Some(property) => property.kind != Type::Password,
        None => ["super.users", "allow.everyone.if.no.acl.found"].contains(&name),
    };
    // JAAS lines are converted with their listeners.
    !name.ends_with("sasl.jaas.config") && (!is_plain || is_secret(name, value))
}

/// Returns the key for a confidential property of a StatefulSet, in the Secret that the takeover writes.
pub(super) fn key(set: &Object, property: &str) -> String {
    format!("{}.{property}", set.name)
}

/// True if the chart's script asks the cloud for `broker.rack`. It is in an init container, or before chart 32 in a ConfigMap.
pub(super) fn sets_rack<'o>(set: &Object, objects: impl IntoIterator<Item = &'o Object>) -> bool {
    let has_rack = |hit: &Hit| helm::json(&hit.tree).to_string().contains("broker.rack");
    let volumes = set.spec.part("template.spec.volumes").items();
    let is_mounted = |map: &&Object| {
        map.kind == "ConfigMap"
            && map.is_beside(set)
            && volumes.iter().any(|volume| volume.text("configMap.name").as_ref() == Some(&map.name))
    };
    let mut files = objects.into_iter().filter(is_mounted).flat_map(|map| map.hit.part("data").entries());
    has_rack(&set.spec.part("template.spec.initContainers"))
        || files.any(|(name, file)| name.ends_with(".sh") && has_rack(&file))
}
