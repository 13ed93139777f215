//! The commands of the documentation that need a cluster, run as they stand on each page.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::{Case, Shape, Shared, When};
use crate::real::Scope;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::platform::remove_namespace;
use crate::real::stand::Stand;
use crate::support::pages::{Page, pages};

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case { name: "documented::first_hour", shape: Shape::Real(Shared::Nothing), when: When::Gate, run: first_hour },
    Case { name: "documented::pages", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: others },
];

/// Runs the README: from an empty folder to the first message.
fn first_hour(stand: &mut Stand) -> Result<String> {
    let pages = pages();
    let readme = pages.iter().find(|page| page.path == Path::new("README.md")).context("there is no README")?;
    run(stand, readme, false)
}

/// Runs all other pages, even after one has failed. `CPGEN_PAGE` chooses one of them.
fn others(stand: &mut Stand) -> Result<String> {
    let chosen = std::env::var("CPGEN_PAGE").unwrap_or_default();
    let (mut passed, mut failed) = (Vec::new(), Vec::new());
    for page in pages().iter().filter(|page| page.path.starts_with("docs")) {
        if page.path.ends_with(&chosen) && page.blocks().iter().any(|block| block.language == "bash") {
            match run(stand, page, false) {
                Ok(measured) => passed.push(format!("{}: {measured}", page.path.display())),
                Err(error) => failed.push(format!("{error:#}")),
            }
        }
    }
    ensure!(failed.is_empty(), "{}", failed.join("\n\n"));
    ensure!(!passed.is_empty(), "no page is called `{chosen}`");
    Ok(passed.join("; "))
}

/// Runs the commands of a page in an empty folder, and removes what they have made. `has_servers` is true if the
/// nodes have Confluent's servers.
pub fn run(stand: &mut Stand, page: &Page, has_servers: bool) -> Result<String> {
    stand.clear()?;
    let before = namespaces(stand)?;
    let measured = commands(&stand.cluster, page, has_servers, &|| Ok(()));
    let mut made = namespaces(stand)?.into_iter().filter(|namespace| !before.contains(namespace));
    let removed = made.try_for_each(|namespace| remove_namespace(&stand.cluster, &namespace));
    let renewed = removed.and_then(|()| stand.cluster.renew_volumes(&[]));
    // An error of a command comes first, because it may be the reason for the other one.
    measured.and_then(|measured| renewed.map(|()| measured))
}

/// `before_last` runs before the last block for a cluster, which removes the platform.
pub fn commands(
    cluster: &Cluster,
    page: &Page,
    has_servers: bool,
    before_last: &dyn Fn() -> Result<()>,
) -> Result<String> {
    let folder = cluster.folder().join("documented").join(page.path.file_name().context("a name")?);
    page.prepare(&folder);
    let has_images = has_servers || Scope::from_environment()? == Scope::Existing;
    let (mut count, mut left_out) = (0, 0);
    let blocks = page.blocks();
    // `cargo test` runs what comes after the last command for a cluster.
    let end = blocks.iter().rposition(|block| block.language == "bash").map_or(0, |last| last + 1);
    for (number, block) in (1..).zip(&blocks[..end]) {
        if number == end {
            before_last()?;
        }
        block.write(&folder);
        let commands = match block.language {
            "bash" if block.needs_images && !has_images => {
                left_out += 1;
                continue;
            }
            "bash" => vec![block.text.clone()],
            "console" => block.commands().into_iter().map(|(command, _)| format!("{command} || true")).collect(),
            _ => continue,
        };
        for command in commands {
            cluster.shell(&folder, &command).with_context(|| {
                let pods = cluster.ask(&["get", "pods", "--all-namespaces", "-o", "wide"]).unwrap_or_default();
                format!("{}: {command}\n{pods}", page.path.display())
            })?;
        }
        count += usize::from(block.language == "bash");
    }
    Ok(match left_out {
        0 => format!("{count} blocks"),
        left_out => format!("{count} blocks, {left_out} left out that need Confluent's images"),
    })
}

fn namespaces(stand: &Stand) -> Result<Vec<String>> {
    Ok(stand.cluster.api.list("/api/v1/namespaces")?.iter().map(|namespace| name(namespace).to_owned()).collect())
}
