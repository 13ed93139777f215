//! Who connects to Kafka, through which listener, as which principal, and with which rights.
//!
//! `admission` decides whom a listener takes, and `clients` lists the platform's own clients. Bindings, client configurations, the
//! ACLs of components and the checks all ask these two, and `table` prints the same answers.

mod admission;
mod clients;
mod table;

use kube_verdict::source::Findings;

use super::part::tls::ClientAuth;
use super::resolved::{Context, Instance};
pub(crate) use admission::{BrokerListener, CLIENT_AUTH, Login, listeners, maps_principals};
pub(super) use clients::identities;
pub(crate) use table::table;

/// Warns of the platform's clients that cannot connect, and of mTLS that is not in force.
pub(super) fn check(context: &Context, instances: &[Instance], findings: &mut Findings) {
    let (values, kafka) = (context.values, &context.values.kafka);
    let programs = clients::programs(instances).next().map(|_| clients::of_programs(values));
    let mut reported = Vec::new();
    for client in clients::of_components(values).into_iter().chain(programs) {
        if let Some(problem) =
            client.problem(values).filter(|problem| !reported.contains(&(client.listener, problem.fix)))
        {
            reported.push((client.listener, problem.fix));
            let path = ["kafka", "listeners", client.listener];
            context.warning(
                findings,
                "no-connection",
                &path,
                format!("{} {}", client.name(), problem.predicate),
                problem.fix,
            );
        }
    }
    let asks = kafka.config.get(CLIENT_AUTH).is_some_and(|value| !value.trim().eq_ignore_ascii_case("none"));
    let is_open = |one: &BrokerListener| {
        one.settings.tls.is_some() && one.client_auth == ClientAuth::None && !one.has_own_client_auth
    };
    if let Some(open) = listeners(kafka).filter(|one| asks && one.settings.authentication.is_none()).find(is_open) {
        let sentence = format!(
            "the listener `{}` takes clients without a certificate, because its own setting outranks this one",
            open.name
        );
        let fix = format!("remove it, and set `clientAuth` in kafka.listeners.{}.tls", open.name);
        context.warning(findings, "ignored-client-auth", &["kafka", "config", CLIENT_AUTH], sentence, fix);
    }
}
