//! Where the values declare a user, topic or client id. The ConfigMaps of provisioning say so, whoever has applied them.

use std::collections::BTreeMap;

use serde_json::Value;

use super::pod;
use crate::manifest::json::text;
use crate::model::component::provisioning::COMPONENT;

#[derive(Clone, Debug, Default)]
pub struct Declarations {
    /// By name, without `User:`.
    pub users: BTreeMap<String, DeclaredUser>,
    /// The key of each topic.
    pub topics: BTreeMap<String, String>,
}

#[derive(Clone, Debug)]
pub struct DeclaredUser {
    /// `users.shop`. `None` for the login of a component.
    pub key: Option<String>,
    /// The Secret with its password, and the key in it.
    pub password: Option<(String, String)>,
    pub has_quotas: bool,
}

impl Declarations {
    /// Reads the ConfigMaps of one platform.
    pub fn new<'v>(config_maps: impl Iterator<Item = &'v Value>) -> Declarations {
        let of_provisioning = config_maps.filter(|map| pod::component(map) == COMPONENT.name);
        let files = of_provisioning.filter_map(|map| map["data"].as_object()).flatten();
        let mut declarations = Declarations::default();
        for state in
            files.filter(|(name, _)| name.starts_with("state-")).filter_map(|(_, json)| json.as_str()?.parse().ok())
        {
            declarations.add(&state);
        }
        declarations
    }

    fn add(&mut self, state: &Value) {
        let scope = match text(state, "/settings/team") {
            "" => String::new(),
            team => format!("teams.{team}."),
        };
        let key = |section: &str, name: &str| match name.contains(['.', ' ', '=']) {
            true => format!("{scope}{section}.\"{name}\""),
            false => format!("{scope}{section}.{name}"),
        };
        let entries = |section: &str| state[section].as_object().into_iter().flatten();
        self.topics.extend(entries("topics").map(|(name, _)| (name.clone(), key("topics", name))));
        for (name, user) in entries("users").filter_map(|(name, user)| Some((name.strip_prefix("User:")?, user))) {
            let mut path = text(user, "/scram/passwordFile").rsplit('/').map(str::to_owned);
            let password = path.next().zip(path.next()).map(|(key, secret)| (secret, key));
            let key = (user["scram"]["isJaas"] != true).then(|| key("users", name));
            let has_quotas = user["quotas"].as_object().is_some_and(|quotas| !quotas.is_empty());
            self.users.insert(name.to_owned(), DeclaredUser { key, password, has_quotas });
        }
    }
}
