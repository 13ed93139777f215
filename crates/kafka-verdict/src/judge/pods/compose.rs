//! The fields of a service in a Compose file. Other rules ask this.

use serde_json::Value;

use crate::platform::SERVICE;
use crate::platform::process::Process;

pub fn service<'o>(process: &Process<'o>) -> &'o Value {
    &process.pod[SERVICE]
}

/// Returns the items of a list, or the keys of a map.
pub fn keys_or_items(value: &Value) -> Vec<&str> {
    let keys = value.as_object().into_iter().flatten().map(|(name, _)| name.as_str());
    keys.chain(value.as_array().into_iter().flatten().filter_map(Value::as_str)).take(100).collect()
}

/// Returns the seconds in `1m30s`.
pub fn seconds(value: &Value) -> Option<i64> {
    let text = value.as_str().filter(|text| !text.ends_with("ms"))?;
    text.split_inclusive(['h', 'm', 's']).try_fold(0_i64, |sum, part| {
        let unit = [('h', 3600), ('m', 60), ('s', 1)].into_iter().find(|(end, _)| part.ends_with(*end))?;
        sum.checked_add(part.strip_suffix(unit.0)?.parse::<i64>().ok()?.checked_mul(unit.1)?)
    })
}
