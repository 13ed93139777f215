//! What `cpgen explain` says about a property of Kafka or of Confluent's servers.

use kafka_verdict::property::{self, Property, Version, judge_name};

use crate::commands::Failure;
use crate::commands::input::wrong_flag;
use crate::model::Values;
use crate::model::component::COMPONENTS;
use crate::model::resolved::of_kafka;

/// Returns the keys for a property of this name, in each component that has it: `kafka.config.num.partitions`.
pub fn keys(name: &str) -> Vec<(String, String)> {
    let found = COMPONENTS.iter().filter_map(|component| {
        let property = property::find(component.server?, default_version(), name)?;
        Some((format!("{}.config.{name}", component.key), property.summary()))
    });
    found.collect()
}

fn default_version() -> Version {
    of_kafka(&Values::default().platform.version)
}

/// Returns the page about a property in `config`, for the default version of the platform. `None` for other keys, and
/// for properties that no table has.
pub fn page(path: &[String]) -> Result<Option<String>, Failure> {
    let [section, .., config, name] = path else { return Ok(None) };
    let server = COMPONENTS.iter().find(|component| component.key == section).and_then(|component| component.server);
    let Some(server) = server.filter(|_| config == "config") else { return Ok(None) };
    let version = default_version();
    let mistake = judge_name(server, version, name);
    let (first, last) = property::versions(server, name);
    // Older platforms may still need a property that is gone.
    let known = last.unwrap_or(version).min(version);
    let Some(property) = property::find(server, known, name) else {
        return mistake.map_or(Ok(None), |mistake| Err(wrong_flag("explain", mistake.sentence, mistake.fix)));
    };
    let initial = |property: &Property| match property.default {
        _ if property.is_required => "none: it is required".to_owned(),
        None if property.is_documented => "unset, or not documented".to_owned(),
        None => "unset".to_owned(),
        Some("") => "empty".to_owned(),
        Some(default) => default.to_owned(),
    };
    let mut default = initial(&property);
    for next in property::fallbacks(server, known, name) {
        default.push_str(&format!("; then `{}` applies, by default {}", next.name, initial(&next)));
    }
    let mut text = format!("KEY:      {}\nTYPE:     {}\nDEFAULT:  {default}\n", path.join("."), property.kind.name());
    let update = property.update.map(|scope| format!("while brokers run, {scope}, with kafka-configs"));
    let of_topic = property::of_topic(server, name).map(|topic| format!("`{topic}` overrides it for a single topic"));
    let rows = [
        ("VALUES:", property.limits()),
        ("CHANGE:", update.unwrap_or_default()),
        ("TOPICS:", of_topic.unwrap_or_default()),
        ("SINCE:", first.map(|first| server.title(first)).unwrap_or_default()),
        ("UNTIL:", last.map(|last| server.title(last)).unwrap_or_default()),
        ("ADVICE:", mistake.map(|mistake| format!("{}; {}", mistake.sentence, mistake.fix)).unwrap_or_default()),
        ("MORE:", property::documentation(server, known, name).unwrap_or_default()),
    ];
    for (title, said) in rows.into_iter().filter(|(_, said)| !said.is_empty()) {
        text.push_str(&format!("{title:<10}{said}\n"));
    }
    Ok(Some(text))
}
