//! The authorizer of the new brokers.

use super::Conversion;
use super::listeners::Security;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer};
use crate::model::resolved::{ANONYMOUS, is_subject};

/// The advice for an authorizer that cpgen lacks.
const ONLY_ACLS: &str = "cpgen has only Kafka's ACLs, which now refuse everybody else: write the ACLs into `users`";

/// Who may do what without an ACL.
pub struct Authorization {
    super_users: Vec<String>,
    allows_without_acl: bool,
    /// False if something else than ACLs has decided about access.
    had_only_acls: bool,
    /// The key that turns the authorizer on.
    hit: Hit,
}

impl Authorization {
    /// Returns an authorizer that refuses everybody.
    pub fn new(hit: Hit) -> Authorization {
        Authorization { super_users: Vec::new(), allows_without_acl: false, had_only_acls: true, hit }
    }

    /// Converts `authorization` of Strimzi and of CFK: a `type` and `superUsers`. The operator writes `prefix` before each of these.
    pub fn of_operator(c: &mut Conversion, hit: Hit, prefix: &str) -> Authorization {
        let mut authorization = Authorization::new(hit.clone());
        if c.text(&hit, "type", "authorization").as_deref() != Some("simple") {
            authorization.replace_other(c, &hit);
        }
        hit.get("superUsers").iter().for_each(|users| authorization.read_super_users(c, users, prefix));
        authorization
    }

    /// Notes that the key `hit` has turned on an authorizer that cpgen lacks.
    pub fn replace_other(&mut self, c: &mut Conversion, hit: &Hit) {
        self.had_only_acls = false;
        c.open(hit, ONLY_ACLS);
    }

    /// Converts `allow.everyone.if.no.acl.found`.
    pub fn read_default(&mut self, c: &mut Conversion, value: &str, hit: &Hit) {
        let allows = value.trim().eq_ignore_ascii_case("true");
        if allows && !self.had_only_acls {
            c.ignore(hit, "without the rules of the old authorizer, it would allow everything to everybody");
        }
        self.allows_without_acl = allows && self.had_only_acls;
    }

    /// Adds the principals of a list or a text, each after `prefix`.
    pub fn read_super_users(&mut self, c: &mut Conversion, hit: &Hit, prefix: &str) {
        for user in hit.value().map_or_else(|| hit.words(), |text| vec![text]) {
            self.add_super_users(c, &format!("{prefix}{user}"), hit);
        }
        c.tell(hit, Fate::Mapped("kafka.authorization.superUsers".into()));
    }

    /// Adds principals as `super.users` has them: `User:a;User:b`.
    pub fn add_super_users(&mut self, c: &mut Conversion, text: &str, hit: &Hit) {
        for principal in text.split(';').map(str::trim) {
            match principal.strip_prefix("User:").unwrap_or(principal) {
                "" => {}
                user if user.starts_with("User:") => c.ignore(hit, "a name that gets `User:` twice matches nobody"),
                user => self.super_users.push(user.to_owned()),
            }
        }
    }

    /// True if clients without a login may do everything.
    pub(super) fn trusts_anonymous(&self) -> bool {
        self.super_users.iter().any(|user| user == ANONYMOUS)
    }

    /// Writes `kafka.authorization`. `between` is the security of brokers among themselves.
    pub(super) fn write(&self, c: &mut Conversion, between: Security) {
        let mut users = indexmap::IndexSet::new();
        if between.knows_clients() && !c.options.is_in_place {
            let (user, how) = match between.sasl {
                Some(_) => (format!("{}-kafka", c.name), "the `username` in their Secret"),
                None => (format!("CN={}-kafka", c.name), "the subject of their certificate"),
            };
            let advice = format!("the new brokers are the super user `{user}`: make it {how}");
            c.open(&self.hit.implied("user of brokers"), advice);
            users.insert(user);
        }
        for user in &self.super_users {
            // Without the spaces it would match, and get rights that it does not have.
            if is_subject(user) && [", ", " =", "= "].iter().any(|space| user.contains(space)) {
                c.open(
                    &self.hit.implied("subjects"),
                    "Kafka matches no subject with spaces after commas, so these are left out",
                );
            } else {
                users.insert(user.clone());
            }
        }
        c.draft.set(&["kafka", "authorization", "superUsers"], Vec::from_iter(users), self.hit.origin());
        if self.allows_without_acl {
            c.draft.set(&["kafka", "authorization", "allowIfNoAcl"], true, self.hit.origin());
        }
        c.note("ACLs that were set with Kafka's tools are not in this input: `cpgen import users` converts them");
    }
}
