//! The keys of other charts that the importers map, for the search that answers a wrong key.

use super::engine::{Row, To};
use super::{bitnami, cfk, cp_helm_charts, platform, strimzi};

/// Where the value of such a key goes, within the section of its component.
pub(crate) enum Target {
    /// A dotted path.
    Key(&'static str),
    /// A property of the server.
    Property(&'static str),
}

/// Returns the keys that a source has in the section of a component, each with its target.
pub(crate) fn known_keys() -> Vec<(&'static str, Target)> {
    let of_charts = cp_helm_charts::CHARTS.iter().map(|chart| chart.rows).chain([cp_helm_charts::SHARED_ROWS]);
    let of_others = [
        bitnami::tables::CHART,
        bitnami::tables::NODES,
        bitnami::tables::OLD,
        platform::pod::ROWS,
        cfk::workload::ROWS,
        cfk::servers::CONNECT,
        strimzi::workload::TEMPLATE,
        strimzi::connect::WORKERS,
    ];
    let properties = bitnami::tables::PROPERTIES.iter().map(|(key, name, _)| (*key, Target::Property(name)));

    let mut keys = Vec::from_iter(of_charts.flatten().filter_map(mapped));
    keys.extend(of_others.into_iter().flatten().filter_map(mapped));
    keys.extend(properties);
    keys
}

fn mapped<F>(row: &Row<F>) -> Option<(&'static str, Target)> {
    let target = match row.to {
        To::Text(path) | To::Number(path) | To::Truth(path) | To::Whole(path) | To::Texts(path) | To::Used(path) => {
            Target::Key(path)
        }
        To::Property(name) => Target::Property(name),
        _ => return None,
    };
    Some((row.key, target))
}
