//! Definitions of custom resources that many clusters have beside Kafka: Prometheus Operator, cert-manager, Gateway API and
//! others.
//!
//! `tables/well-known.bin` begins with a line `GROUP KIND LENGTH PROJECT` for each definition. After an empty line follow the
//! definitions as JSON, each compressed with DEFLATE. A definition is unpacked when a manifest needs it.

use std::sync::{Arc, OnceLock};

use miniz_oxide::inflate::decompress_to_vec;

use super::Crd;
use super::crd::served;

static FILE: &[u8] = include_bytes!("../tables/well-known.bin");

/// A definition that is built in.
#[derive(Debug)]
pub struct WellKnown {
    /// `monitoring.coreos.com`.
    pub group: &'static str,
    /// `ServiceMonitor`.
    pub kind: &'static str,
    /// The project and its release: `Prometheus Operator 0.93`.
    pub project: &'static str,
    packed: &'static [u8],
    versions: OnceLock<Vec<Crd>>,
}

impl WellKnown {
    /// All definitions, in the order of the file.
    pub fn all() -> &'static [WellKnown] {
        static ALL: OnceLock<Vec<WellKnown>> = OnceLock::new();
        ALL.get_or_init(|| {
            let end = FILE.windows(2).position(|two| two == b"\n\n").map_or(0, |at| at + 2);
            let (index, mut rest) = FILE.split_at(end);
            let lines = str::from_utf8(index).unwrap_or_default().lines();
            let read = |line: &'static str| {
                let mut words = line.splitn(4, ' ');
                let (group, kind, length, project) = (words.next()?, words.next()?, words.next()?, words.next()?);
                let (packed, behind) = rest.split_at_checked(length.parse().ok()?)?;
                rest = behind;
                Some(WellKnown { group, kind, project, packed, versions: OnceLock::new() })
            };
            lines.map_while(read).collect()
        })
    }

    /// Returns the definition of a kind in an API version.
    pub fn find(api_version: &str, kind: &str) -> Option<&'static Crd> {
        // The group of a custom resource has a dot. So `apps/v1` does not need the index.
        let (group, _) = api_version.split_once('/').filter(|(group, _)| group.contains('.'))?;
        let known = WellKnown::all().iter().find(|known| known.group == group && known.kind == kind)?;
        known.versions().iter().find(|version| version.api_version == api_version)
    }

    /// The served versions, oldest first as in the definition.
    pub fn versions(&self) -> &[Crd] {
        self.versions.get_or_init(|| {
            let json = decompress_to_vec(self.packed).unwrap_or_default();
            let mut versions = served(&Arc::new(serde_json::from_slice(&json).unwrap_or_default()));
            versions.iter_mut().for_each(|version| version.project = Some(self.project));
            versions
        })
    }
}
