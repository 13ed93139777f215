//! From Kafka 4.0 on, a process calls only those URLs of an OAuth provider that an option of Java lists.

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use super::Instance;

/// That option, up to its value.
pub(crate) const ALLOWED_URLS: &str = "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=";

/// The property with the URL at which a client gets its tokens.
pub(crate) const TOKEN_URL: &str = "sasl.oauthbearer.token.endpoint.url";

/// True if a URL passes the launcher's shell and the list unchanged.
pub(crate) fn is_allowable(url: &str) -> bool {
    !url.is_empty() && url.chars().all(|c| c.is_ascii_graphic() && !",\"'\\$*@".contains(c))
}

/// Returns the properties with a token URL, whatever their client's prefix.
pub(crate) fn token_urls(config: &IndexMap<String, String>) -> impl Iterator<Item = (&str, &str)> {
    let all = config.iter().map(|(property, url)| (property.as_str(), url.trim()));
    all.filter(|(property, url)| property.ends_with(TOKEN_URL) && is_allowable(url))
}

impl Instance {
    /// Returns the URLs that its process may call. `None` if it may call all, or if only the pod knows.
    pub(crate) fn allowed_urls(&self) -> Option<Vec<&str>> {
        let options = self.env[self.options_index()?]["value"].as_str()?;
        let lists = options.split(' ').filter_map(|option| option.strip_prefix(ALLOWED_URLS));
        let urls: Vec<&str> = lists.flat_map(|list| list.split(',')).collect();
        (self.restricts_urls || !urls.is_empty()).then_some(urls)
    }

    /// Lets a client get its tokens there. Before Kafka 4.0, starting a list would forbid all other URLs.
    pub(crate) fn allow_token_urls<'a>(&mut self, urls: impl IntoIterator<Item = &'a str>) {
        if self.allowed_urls().is_some() {
            self.allow_urls(urls);
        }
    }

    /// Adds URLs to the list. Those of the user stay.
    pub(crate) fn allow_urls<'a>(&mut self, urls: impl IntoIterator<Item = &'a str>) {
        let mut all: IndexSet<&str> = urls.into_iter().collect();
        let Some(index) = self.options_index().filter(|_| !all.is_empty()) else { return };
        let Some(options) = self.env[index]["value"].as_str() else { return };
        all.extend(self.allowed_urls().unwrap_or_default());
        let others: Vec<&str> = options.split(' ').filter(|option| !option.starts_with(ALLOWED_URLS)).collect();
        self.env[index]["value"] =
            Value::from(format!("{} {ALLOWED_URLS}{}", others.join(" "), Vec::from_iter(all).join(",")));
    }

    fn options_index(&self) -> Option<usize> {
        self.env.iter().position(|variable| variable["name"] == self.options_variable.as_str())
    }
}
