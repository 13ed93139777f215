//! Times and sizes that were meant in a larger unit.

use crate::change::words::quoted;
use crate::judge::{Fault, combinations};
use crate::platform::Platform;
use crate::platform::process::{Process, Properties};
use crate::property::Mistake;

/// The ends of names with milliseconds, of which nothing works with only some hundred.
const TIMES: [&str; 14] = [
    "connections.max.reauth.ms",
    "consumer.instance.timeout.ms",
    "kafkastore.timeout.ms",
    "session.timeout.ms",
    "request.timeout.ms",
    "connection.timeout.ms",
    "transaction.timeout.ms",
    "rebalance.timeout.ms",
    "offset.flush.timeout.ms",
    "graceful.timeout.ms",
    "quorum.fetch.timeout.ms",
    "quorum.election.timeout.ms",
    "max.poll.interval.ms",
    "kafkastore.init.timeout.ms",
];

/// The ends of names with bytes, of which nothing works with only some hundred.
const SIZES: [&str; 8] = [
    "message.max.bytes",
    "max.message.bytes",
    "max.request.size",
    "fetch.max.bytes",
    "max.partition.fetch.bytes",
    "socket.request.max.bytes",
    "buffer.memory",
    "retention.bytes",
];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let found = slip(&process.properties);
    found.map(|(name, one)| process.harms(one.rule, &name, one.sentence, one.fix)).into_iter().collect()
}

/// Returns the first property with such a number, and the mistake.
pub fn slip(properties: &Properties) -> Option<(String, Mistake)> {
    properties.iter().filter(|(_, value)| value.len() <= 3).find_map(|(name, value)| {
        let number = value.parse::<i64>().ok().filter(|number| *number > 0)?;
        let is_one_of = |ends: &[&str]| ends.iter().any(|end| name.ends_with(end));
        let (unit, larger, factor) =
            match (is_one_of(&TIMES) && number <= 300 && !name.contains(".min."), is_one_of(&SIZES)) {
                (true, _) => ("milliseconds", "seconds", 1000),
                (_, true) => ("bytes", "MiB", 1 << 20),
                _ => return None,
            };
        let sentence = format!("{} counts {unit}, and {number} are too few", quoted(name));
        let fix = format!("write {} if these are {larger}", number * factor);
        Some((name.clone(), Mistake::warning(combinations::HARM, sentence, fix)))
    })
}
