//! The last minute of a broker's metrics about clients, as `dev.cpgen.traffic.Agent` keeps it.

use std::collections::BTreeMap;

use percent_encoding::percent_decode_str;
use serde_json::Value;

use super::{Observation, pod};

pub const WINDOW_SECONDS: i64 = 60;
const DOMAIN: &str = "kafka.cpgen:";

/// One series in which something has happened. `WindowMBean.java` describes the numbers.
#[derive(Clone, Debug)]
pub struct Window {
    labels: BTreeMap<String, String>,
    pub value: f64,
    pub samples: u64,
    pub age_seconds: u64,
    pub span_seconds: u64,
}

pub fn decoded(label: &str) -> String {
    percent_decode_str(label).decode_utf8_lossy().into_owned()
}

impl Window {
    /// `None` for another MBean.
    pub fn of_mbean(name: &str, attributes: &Value) -> Option<Window> {
        let keys = name.strip_prefix(DOMAIN)?.split(',').filter_map(|pair| pair.split_once('='));
        Some(Window {
            labels: keys.map(|(key, value)| (key.to_owned(), decoded(value))).collect(),
            value: attributes["Value"].as_f64()?,
            samples: attributes["Samples"].as_u64().filter(|samples| *samples > 0)?,
            age_seconds: attributes["Age"].as_u64()?,
            span_seconds: attributes["Span"].as_u64()?,
        })
    }

    pub fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }
}

/// The counts of several brokers together.
#[derive(Clone, Copy, Debug)]
pub struct Occurrences {
    pub count: u64,
    pub age_seconds: u64,
    samples: u64,
    first_age_seconds: u64,
}

impl Occurrences {
    /// `None` without a window.
    pub fn of<'w>(windows: impl IntoIterator<Item = &'w Window>) -> Option<Occurrences> {
        let each = windows.into_iter().map(|window| Occurrences {
            count: window.value as u64,
            age_seconds: window.age_seconds,
            samples: window.samples,
            first_age_seconds: window.age_seconds.saturating_add(window.span_seconds),
        });
        each.reduce(|sum, next| Occurrences {
            count: sum.count.saturating_add(next.count),
            age_seconds: sum.age_seconds.min(next.age_seconds),
            samples: sum.samples.saturating_add(next.samples),
            first_age_seconds: sum.first_age_seconds.max(next.first_age_seconds),
        })
    }

    /// False for the burst that an election or a new topic causes, and for what has ended.
    pub fn is_lasting(self) -> bool {
        const LASTING_SECONDS: u64 = 20;
        const FEWEST_SAMPLES: u64 = 4;
        let is_long = self.first_age_seconds - self.age_seconds >= LASTING_SECONDS;
        is_long && self.samples >= FEWEST_SAMPLES && self.age_seconds <= LASTING_SECONDS
    }
}

impl Observation {
    pub(super) fn brokers(&self) -> impl Iterator<Item = &Value> {
        self.servers().filter(|pod| pod::component(pod) == "kafka")
    }

    pub(super) fn windows_of<'o>(
        &'o self,
        broker: &Value,
        series: &'o str,
    ) -> impl Iterator<Item = &'o Window> + use<'o> {
        let all = self.reading(broker).into_iter().flat_map(|reading| &reading.windows);
        all.filter(move |window| window.label("name") == series)
    }

    pub(super) fn windows<'o>(&'o self, series: &'o str) -> impl Iterator<Item = &'o Window> {
        self.brokers().flat_map(move |broker| self.windows_of(broker, series))
    }

    /// Returns a count per second. `None` if the broker has no agent, or has not answered.
    pub(super) fn rate(&self, broker: &Value, series: &str) -> Option<f64> {
        let seconds = self.windows_of(broker, "Seconds").next()?.value.max(1.0);
        Some(self.windows_of(broker, series).map(|window| window.value).sum::<f64>() / seconds)
    }
}
