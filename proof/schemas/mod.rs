//! The packed schemas in `crates/kube-verdict/src/schema/tables/` match Kubernetes: each is built again from the OpenAPI
//! documents in the Go module of its minor version and compared.
//!
//! `CPGEN_BLESS=1 cargo test --test proof -- schemas` writes them again. `docs/contributing/kubernetes-version.md` says how
//! to add a minor version.

mod lifecycle;
mod openapi;
mod pack;
mod well_known;

use std::fs;
use std::path::PathBuf;

use kube_verdict::schema::Minor;

use crate::go;
use crate::support::binary::project;

trials![
    ; long:
    tables_are_what_kubernetes_published,
    lifecycles_are_what_kubernetes_published,
    definitions_are_what_projects_published,
];

/// The release that is used for each minor version: the newest one whose Go module is available.
const RELEASES: [&str; 8] = ["1.30.14", "1.31.14", "1.32.2", "1.33.13", "1.34.4", "1.35.4", "1.36.3", "1.37.2"];

fn committed(name: &str) -> PathBuf {
    project("crates/kube-verdict/src/schema/tables").join(name)
}

fn compare(name: &str, made: &[u8]) {
    let path = committed(name);
    if std::env::var_os("CPGEN_BLESS").is_some() {
        fs::write(&path, made).expect("a table is written");
    }
    let same = fs::read(&path).is_ok_and(|bytes| bytes == made);
    assert!(same, "{name} is not what the documents say: CPGEN_BLESS=1 cargo test --test proof -- schemas");
}

fn tables_are_what_kubernetes_published() {
    assert_eq!(Minor::all().len(), RELEASES.len());
    for release in RELEASES {
        let documents = go::module("k8s.io/kubernetes", release).join("api/openapi-spec/v3");
        let (minor, _) = release.rsplit_once('.').expect("major.minor.patch");
        compare(&format!("{minor}.bin"), &pack::pack(&openapi::read(&documents)));
    }
}

fn lifecycles_are_what_kubernetes_published() {
    compare("lifecycle.txt", lifecycle::table().as_bytes());
}

fn definitions_are_what_projects_published() {
    compare("well-known.bin", &well_known::pack());
}
