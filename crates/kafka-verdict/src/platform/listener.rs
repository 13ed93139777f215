use super::process::{Process, Properties};

/// A listener as brokers advertise it.
#[derive(Clone, Debug, PartialEq)]
pub struct Listener {
    pub name: String,
    /// `{pod}.orders-kafka-headless:9092`, or `b{id}.example.com:9094`.
    pub address: String,
    /// `SASL_SSL`.
    pub protocol: String,
}

impl Listener {
    /// Returns the listeners that brokers advertise.
    pub fn all(process: &Process) -> Vec<Listener> {
        // Brokers that advertise nothing advertise where they listen.
        let bound = process.get("listeners").filter(|_| process.advertised.is_empty());
        let lists = process.advertised.iter().map(String::as_str).chain(bound);
        lists.flat_map(|list| Listener::read(list, process)).collect()
    }

    /// Returns the listeners of one broker. `index` is 0 for the first pod.
    pub fn of_broker(process: &Process, index: i64) -> Vec<Listener> {
        let single = process.first_id.and_then(|first| process.advertised_by_id.get(&first.saturating_add(index)));
        let list = single.map(String::as_str).or(process.get("advertised.listeners")).or(process.get("listeners"));
        Listener::read(list.unwrap_or_default(), process)
    }

    fn read(list: &str, process: &Process) -> Vec<Listener> {
        let listener = |text: &str| {
            let (name, address) = text.trim().split_once("://")?;
            let address = in_cluster(address, process.namespace());
            Some(Listener { name: name.to_owned(), address, protocol: protocol(process, name) })
        };
        list.split(',').filter_map(listener).collect()
    }

    /// Returns the address of one broker, with its numbers and its name in place of the placeholders.
    pub fn address_of_broker(&self, process: &Process, index: i64) -> String {
        let ordinal = process.ordinals().start.saturating_add(index);
        let number = |placeholder: &str| match placeholder {
            "ordinal" => Some(ordinal),
            "id" => process.first_id?.checked_add(index),
            sum => sum.strip_suffix("+ordinal")?.parse::<i64>().ok()?.checked_add(ordinal),
        };
        let fill = |piece: &str| {
            let (text, placeholder) = piece.strip_suffix('}')?.rsplit_once('{')?;
            Some(format!("{text}{}", number(placeholder)?))
        };
        let pieces = self.address.split_inclusive('}');
        let filled: String = pieces.map(|piece| fill(piece).unwrap_or_else(|| piece.to_owned())).collect();
        let pod = format!("{}-{ordinal}", process.id.name);
        in_cluster(&filled.replace(&pod, "{pod}"), process.namespace()).replace("{pod}", &pod)
    }

    /// Returns a property of this listener, or the one for all listeners.
    pub fn get<'p>(&self, process: &'p Process, property: &str) -> Option<&'p str> {
        process.get(&format!("listener.name.{}.{property}", self.name.to_lowercase())).or(process.get(property))
    }
}

/// Returns the security protocol of a listener.
pub fn protocol(process: &Process, name: &str) -> String {
    let mut pairs = process.list("listener.security.protocol.map").filter_map(|pair| pair.split_once(':'));
    pairs.find(|(known, _)| *known == name).map_or(name, |(_, protocol)| protocol).to_owned()
}

/// Removes the parts of a pod's name that its neighbours may leave out: the namespace and the domain.
fn in_cluster(address: &str, namespace: &str) -> String {
    let Some((host, port)) = address.rsplit_once(':') else { return address.to_owned() };
    let labels: Vec<&str> = host.split('.').collect();
    match labels[..] {
        ["{pod}", service] => format!("{{pod}}.{service}:{port}"),
        ["{pod}", service, own, ref domain @ ..]
            if own == namespace && domain.first().is_none_or(|first| *first == "svc") =>
        {
            format!("{{pod}}.{service}:{port}")
        }
        _ => address.to_owned(),
    }
}

/// Adds `listeners` as the start script of Confluent's images does if they are not set: brokers listen on the ports that
/// they advertise.
pub fn derived(properties: &mut Properties) {
    const LISTENERS: &str = "listeners";
    let is_set = |name: &str| properties.get(name).is_some_and(|value| !value.trim().is_empty());
    let is_pure_controller = properties.get("process.roles").is_some_and(|roles| roles.trim() == "controller");
    if is_set(LISTENERS) || is_pure_controller || !is_set("advertised.listeners") {
        return;
    }
    let told = properties["advertised.listeners"].split(',').map(str::trim);
    let bound = told.map(|text| match text.split_once("://").zip(text.rsplit_once(':')) {
        Some(((name, _), (_, port))) => format!("{name}://0.0.0.0:{port}"),
        None => text.to_owned(),
    });
    let bound = bound.collect::<Vec<_>>().join(",");
    properties.insert(LISTENERS.to_owned(), bound);
}
