//! The values from which the platforms on one side of a comparison were rendered.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use kube_verdict::source::Place;
use serde_json::Value;

use crate::model::resolved::PLATFORM_LABEL;
use crate::pipeline::carried;
use crate::plan::Side;
use crate::values::Tree;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlatformId {
    pub namespace: String,
    /// Empty for objects that cpgen has not rendered.
    pub name: String,
}

impl PlatformId {
    pub fn of(namespace: &str, object: &Value) -> PlatformId {
        let name = object["metadata"]["labels"][PLATFORM_LABEL].as_str().unwrap_or_default();
        PlatformId { namespace: namespace.to_owned(), name: name.to_owned() }
    }
}

impl fmt::Display for PlatformId {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}/{}", self.namespace, self.name)
    }
}

pub enum Rendered {
    /// A values file.
    Values(Arc<Side>),
    /// The ConfigMap among the manifests. It lacks topics, users and what may be secret.
    Carried(Value),
}

pub type Origins = BTreeMap<PlatformId, Rendered>;

impl Rendered {
    /// Returns the complete values, if this version of cpgen can read them.
    pub fn open(&self) -> Option<Arc<Side>> {
        self.open_beside(&Tree::empty_map(Place::of_default()))
    }

    /// Like [`Rendered::open`]. What the manifests withhold is as in `other`.
    fn open_beside(&self, other: &Tree) -> Option<Arc<Side>> {
        match self {
            Rendered::Values(side) => Some(side.clone()),
            Rendered::Carried(config_map) => {
                Some(Arc::new(Side { tree: carried::open(config_map, other).ok()?, ..Side::default() }))
            }
        }
    }

    /// Returns values in which nothing differs from `other` only because it is withheld.
    pub fn comparable_to(&self, other: &Rendered) -> Option<Arc<Side>> {
        match other {
            Rendered::Values(side) => self.open_beside(&side.tree),
            Rendered::Carried(_) => self.open(),
        }
    }
}
