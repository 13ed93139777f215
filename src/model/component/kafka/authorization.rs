//! Checks for permissions that lock out the brokers or the platform's components, or that open everything.

use kube_verdict::source::Findings;

use super::Kafka;
use crate::model::connections::{BrokerListener, CLIENT_AUTH, listeners};
use crate::model::part::authorization::Authorization;
use crate::model::resolved::{ANONYMOUS, Context, check_user};

const RULE: &str = "locked-out";

/// Reports an authorizer that would refuse those who keep the platform running, or that refuses nobody.
pub fn check(context: &Context, authorization: &Authorization, findings: &mut Findings) {
    let own = &context.values.kafka;
    let path = ["kafka", "authorization"];
    for (number, user) in authorization.super_users.iter().enumerate() {
        let number = number.to_string();
        let path = [&path[..], &["superUsers", &number]].concat();
        check_user(context, &path, user, findings);
        if user == ANONYMOUS {
            let sentence = "all unauthenticated clients may do everything";
            let fix = "remove it as soon as every client authenticates";
            context.warning(findings, "anonymous-super-user", &path, sentence, fix);
        }
    }
    if authorization.super_users.iter().any(|user| user == ANONYMOUS) {
        return;
    }
    if !knows_clients(own, &own.inter_broker_listener) {
        let sentence = "brokers do not authenticate among themselves, and would refuse each other";
        let fix = format!(
            "add `authentication: {{ plain: {{ secret: NAME }} }}`, or `tls` with `clientAuth: required`, to \
             kafka.listeners.{}",
            own.inter_broker_listener
        );
        context.error(findings, RULE, &path, sentence, fix);
    } else if authorization.super_users.is_empty() && !has_only_node_subjects(context) {
        let sentence = "brokers would refuse each other, because their own user may do nothing";
        let fix = "name it in `superUsers`: the subject of their certificate, as in `CN=brokers`, or the `username` in the \
                   Secret of kafka.interBrokerListener";
        context.error(findings, RULE, &path, sentence, fix);
    }
    if !context.facts.identities.is_empty() && !knows_clients(own, &own.client_listener) {
        let sentence = "the platform's own components have no credentials, and brokers would refuse them";
        let fix = format!("add `authentication` to kafka.listeners.{}", own.client_listener);
        context.error(findings, RULE, &path, sentence, fix);
    }
    if context.facts.controllers.is_none() || context.values.kraft.implied_users().is_empty() {
        return;
    }
    let sentence = "controllers let everybody in, so a pod that reaches their port can give itself every ACL";
    let fix = "set `security.mode: strict`, or give kraft.listeners mTLS; until then only an enforced NetworkPolicy protects them";
    context.warning(findings, "open-controllers", &path, sentence, fix);
    // `super.users` of a combined node holds for all its listeners.
    if context.facts.cluster.brokers().any(|node| node.roles.is_controller) {
        for (name, _) in own.listeners.iter().filter(|(_, listener)| !listener.authenticates()) {
            let sentence =
                "on combined nodes, clients without authentication are super users, as on the controller listener";
            let fix = "add `authentication`, or `tls` with `clientAuth: required`, or use separate controllers";
            context.error(findings, "anonymous-super-user", &["kafka", "listeners", name], sentence, fix);
        }
        return;
    }
    // Controllers know brokers as `ANONYMOUS`, and brokers pass requests on to them with the name of the client.
    if context.facts.metadata.has_controllers() {
        let used = [&own.inter_broker_listener, &own.client_listener];
        for name in own.listeners.keys().filter(|name| !used.contains(name) && !knows_clients(own, name)) {
            let sentence = "clients of this listener do not authenticate, and may delete topics and change ACLs";
            let path = ["kafka", "listeners", name];
            context.warning(findings, "anonymous-super-user", &path, sentence, "add `authentication`, or remove it");
        }
    }
}

/// True if nodes are the super user of `nodeSubject` wherever they authenticate.
fn has_only_node_subjects(context: &Context) -> bool {
    let (own, kraft) = (&context.values.kafka, &context.values.kraft);
    let of_controllers = kraft.listeners.values().filter(|listener| listener.authenticates());
    let mut dialled = own.listeners.get(&own.inter_broker_listener).into_iter().chain(of_controllers);
    dialled.all(|listener| listener.tls.as_ref().is_some_and(|tls| !tls.node_subject.is_empty()))
}

/// True if brokers know who the clients of a listener are.
fn knows_clients(own: &Kafka, name: &str) -> bool {
    // `ignored-client-auth` says what is wrong with this property.
    let is_meant =
        |one: &BrokerListener| one.settings.tls.is_some() && own.config.keys().any(|name| name.ends_with(CLIENT_AUTH));
    listeners(own).filter(|one| one.name == name).all(|one| one.knows_clients() || is_meant(&one))
}
