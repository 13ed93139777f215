//! The values from which the platforms on one side of a comparison were rendered.

use std::collections::BTreeMap;
use std::fmt;

use kube_verdict::source::{Findings, Place};
use serde_json::Value;

use crate::cli::Input;
use crate::commands::input::side_of;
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
    Values(Box<(Tree, Input)>),
    /// The ConfigMap among the manifests. It lacks topics, users and what may be secret.
    Carried(Value),
}

pub type Origins = BTreeMap<PlatformId, Rendered>;

impl Rendered {
    /// Returns the complete values, if this version of cpgen can read them.
    pub fn open(&self) -> Option<Side> {
        match self {
            Rendered::Values(file) => side_of(file.0.clone(), &file.1, &mut Findings::default()).ok(),
            Rendered::Carried(config_map) => {
                let tree = carried::open(config_map, &Tree::empty_map(Place::of_default())).ok()?;
                Some(Side { tree, ..Side::default() })
            }
        }
    }
}
