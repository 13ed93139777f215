//! The rights that the manual tells users to grant.

use serde_json::Value;

/// Returns the Role with this name.
pub fn documented_role(name: &str) -> Value {
    let blocks =
        include_str!("../../docs/reference/permissions.md").split("```").filter_map(|block| block.strip_prefix("yaml"));
    let mut roles = blocks.map(|block| serde_yaml::from_str::<Value>(block).unwrap());
    roles.find(|role| role["metadata"]["name"] == name).expect(name)
}

/// Returns the rules of the Roles `cpgen-status` and `cpgen-apply`.
pub fn documented_rules() -> Vec<Value> {
    ["cpgen-status", "cpgen-apply"].map(|name| documented_role(name)["rules"].as_array().unwrap().clone()).concat()
}
