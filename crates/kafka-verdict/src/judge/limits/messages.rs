//! The size of messages.

use crate::judge::connect::flows;
use crate::judge::{At, Fault, found, when};
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::process::{Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([
        when(process.program == Program::Kafka, || request(process)),
        platform.broker_of(process).and_then(|broker| size(process, broker, platform)),
    ])
}

/// A request contains at least one message.
fn request<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let message = process.number("message.max.bytes")?;
    if let Some(fetch) = process.number("replica.fetch.max.bytes").filter(|fetch| *fetch < message / 10 * 9) {
        let sentence =
            format!("messages may have {message} bytes, and followers fetch {fetch} at once: they fall behind");
        return Some(process.harms("message-size", "replica.fetch.max.bytes", sentence, format!("write {message}")));
    }
    let request = process.number("socket.request.max.bytes").unwrap_or(104_857_600);
    (message > request).then(|| {
        let sentence = format!("messages may have {message} bytes, but Kafka refuses requests of more than {request}");
        process.harms("message-size", "message.max.bytes", sentence, "raise `socket.request.max.bytes`, or lower it")
    })
}

/// Finds producers that may send larger messages than the brokers take, or than the topics of a source.
pub fn size<'o>(process: &Process<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const OF_TOPIC: &str = "max.message.bytes";
    let is_size =
        |name: &&String| name.ends_with("producer.max.request.size") || *name == "producer.override.max.request.size";
    let name = process.properties.keys().find(is_size).filter(|_| broker.knows_defaults())?;
    let (wanted, usual) = (process.number(name)?, broker.number_or_default("message.max.bytes")?);
    let (most, refusing, fix) = if platform.has_topic_sizes() {
        // Single topics may take more, and only a source says which ones it writes to.
        let topics = flows::written(process, platform);
        let sizes = topics.map(|topic| topic.config.get(OF_TOPIC).and_then(|size| size.parse().ok()).unwrap_or(usual));
        (sizes.max()?, "their topics", format!("set `{OF_TOPIC}` of these topics to {wanted}"))
    } else if process.properties.keys().any(|name| name.ends_with(OF_TOPIC)) {
        return None;
    } else {
        let fix = format!("set `message.max.bytes` of the brokers to {wanted}, or `{OF_TOPIC}` of the topics");
        (usual, "the brokers", fix)
    };
    let sentence = format!("producers may send {wanted} bytes at once, and {refusing} refuse more than {most}");
    (wanted > most).then(|| process.harms("message-size", name, sentence, fix))
}

/// False for a size of requests that a connector of MirrorMaker is not bound by. Only `producer.override.` reaches the producer
/// of the copies, and a mirror of cpgen raises the limit of each copy to that of its source.
pub fn heeds_size(connector: &Connector, fault: &Fault) -> bool {
    let reaches_copies = matches!(&fault.at, At::Property(name) if name.starts_with("producer.override."));
    !connector.class().contains("Mirror") || reaches_copies && connector.process.get("cpgen.mirror").is_none()
}
