//! The HTTP interface of a server, as security sees it.

use super::http::{HttpLogins, HttpTls, HttpUsers};

/// The HTTP interface of a component, or of one of its `clusters`.
pub(crate) struct Interface<'a> {
    /// Its section in the values.
    pub path: Vec<&'a str>,
    pub tls: Option<&'a HttpTls>,
    /// The Secret with its users, their key, and the key of the platform's own login.
    pub users: Option<(&'a str, &'a str, Option<&'a str>)>,
    /// False if it may read its users only at its start.
    pub reloads_users: bool,
}

impl<'a> Interface<'a> {
    /// Returns the interface in the section `key`, without users.
    pub fn new(key: &'static str, cluster: Option<&'a str>, tls: &'a Option<HttpTls>, reloads_users: bool) -> Self {
        let path = [key].into_iter().chain(cluster.into_iter().flat_map(|name| ["clusters", name])).collect();
        Interface { path, tls: tls.as_ref(), users: None, reloads_users }
    }

    /// Adds the users of a server that other components log in to.
    pub fn with_logins(self, logins: &'a Option<HttpLogins>) -> Self {
        Interface { users: logins.as_ref().map(|own| (&*own.secret, &*own.users, Some(&*own.clients))), ..self }
    }

    /// Adds the users of a server that the platform may not need a login for.
    pub fn with_users(self, users: &'a Option<HttpUsers>) -> Self {
        Interface { users: users.as_ref().map(|own| (&*own.secret, &*own.users, own.clients.as_deref())), ..self }
    }
}
