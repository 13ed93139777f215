//! All cases, in the order in which they run. Cases that share a cluster are next to each other.

mod access;
mod admission;
mod alerting;
mod answers;
mod applications;
mod applying;
mod applying_model;
mod approval;
mod backup;
mod bitnami;
mod booting;
mod clients;
mod company;
mod confluent;
mod connecting;
mod connection;
mod documented;
mod failing;
mod failover;
mod faithful;
mod gitops;
mod governed;
mod growing;
mod healthy;
mod helm;
mod images;
mod incidents;
mod infrastructure;
mod judging;
mod logging;
mod migrating;
mod minimal_plans;
mod mistakes;
mod needs;
mod nodes;
mod old;
mod operating;
mod overlapping_faults;
mod pace;
mod planning;
mod provisioning;
mod quorum;
mod removing;
mod roller;
mod rolling;
mod scaling;
mod scheduling;
mod securing;
mod status;
mod strict;
mod takeover;
mod taking_over;
mod tiering;
mod upgrading;
mod watching;

use std::process::ExitCode;
use std::sync::Mutex;
use std::time::Instant;

use anyhow::Result;
use libtest_mimic::{Arguments, Failed, Trial};

use crate::long::{self, Attempt};
use crate::real::Scope;
use crate::real::build::Minor;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::tail;
use crate::real::platform::remove_namespaces;
use crate::real::sandbox::Part;
use crate::real::stand::Stand;
use crate::real::{lanes, table};
pub use needs::prepare;

/// A test on a real Kubernetes.
pub struct Case {
    /// Its name, which arguments can filter.
    pub name: &'static str,
    /// The cluster that it needs.
    pub shape: Shape,
    /// The runs in which it takes part.
    pub when: When,
    /// Runs the test and returns a text with its measurements.
    pub run: fn(&mut Stand) -> Result<String>,
}

/// The cluster that a case needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// API server, controllers and scheduler.
    ControlPlane,
    /// The same with ten simulated nodes in three zones.
    Simulated,
    /// Five real nodes in three zones, with the platform that the case shares with others.
    Real(Shared),
}

/// The platform that several cases share on real nodes, in the order in which they run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shared {
    /// None: the case creates its own platform and removes it.
    Nothing,
    /// Confluent Platform 7.9 with ZooKeeper.
    Zookeeper,
    /// Confluent Platform 8 with KRaft.
    Kraft,
}

/// The runs in which a case takes part.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum When {
    /// In the gate on the packaged version, and in the long run on the newest and the oldest one.
    Gate,
    /// Only in the long run, on the newest and the oldest version.
    Long,
    /// Only in the long run, on the newest version.
    LongNewest,
    /// Only by hand, because no package registry has Confluent's servers: see `confluent::FILES`.
    WithServers,
}

impl When {
    /// `--include-ignored` adds the long cases to those of the gate, on the newest version only.
    fn minors(self, scope: Scope, arguments: &Arguments) -> &'static [Minor] {
        match (scope, self) {
            (_, When::WithServers) if std::env::var_os(confluent::FILES).is_some() => &[Minor::Newest],
            (_, When::WithServers) => &[],
            (Scope::Gate, _) if arguments.include_ignored => &[Minor::Newest],
            (Scope::Existing, _) => &[Minor::Newest],
            (Scope::All, When::Gate | When::Long) => &[Minor::Newest, Minor::Oldest],
            (Scope::Gate, When::Gate) => &[Minor::Packaged],
            (Scope::All, When::LongNewest) => &[Minor::Newest],
            (Scope::Gate, When::Long | When::LongNewest) => &[],
        }
    }
}

/// All cases.
pub const CASES: &[&[Case]] = &[
    admission::CASES,
    judging::CASES,
    helm::CASES,
    scheduling::CASES,
    applying::CASES,
    connection::CASES,
    company::CASES,
    governed::CASES,
    booting::CASES,
    watching::CASES,
    alerting::CASES,
    connecting::CASES,
    provisioning::CASES,
    documented::CASES,
    images::CASES,
    faithful::CASES,
    securing::CASES,
    failing::CASES,
    rolling::CASES,
    infrastructure::CASES,
    overlapping_faults::CASES,
    growing::CASES,
    nodes::CASES,
    minimal_plans::CASES,
    operating::CASES,
    logging::CASES,
    roller::CASES,
    answers::CASES,
    approval::CASES,
    removing::CASES,
    planning::CASES,
    gitops::CASES,
    scaling::CASES,
    strict::CASES,
    applications::CASES,
    tiering::CASES,
    confluent::CASES,
    status::CASES,
    pace::CASES,
    incidents::CASES,
    clients::CASES,
    healthy::CASES,
    access::CASES,
    failover::CASES,
    backup::CASES,
    bitnami::CASES,
    quorum::CASES,
    upgrading::CASES,
    migrating::CASES,
    old::CASES,
    takeover::CASES,
    mistakes::CASES,
];

fn in_scope(scope: Scope, arguments: &Arguments) -> Vec<(&'static Case, Minor)> {
    let mut all = Vec::new();
    for minor in [Minor::Newest, Minor::Packaged, Minor::Oldest] {
        let cases = CASES.iter().flat_map(|cases| cases.iter());
        all.extend(cases.filter(|case| case.when.minors(scope, arguments).contains(&minor)).map(|case| (case, minor)));
    }
    all
}

/// Returns the names of the cases of the long run.
pub fn long_titles() -> Vec<String> {
    let all = in_scope(Scope::All, &Arguments::default()).into_iter();
    all.filter(|(case, _)| case.when != When::WithServers).map(|(case, minor)| title(case, minor)).collect()
}

/// Returns the cases of a run, each with its version. Inside a sandbox these are only the cases of its part.
pub fn chosen(scope: Scope, arguments: &Arguments) -> Vec<(&'static Case, Minor)> {
    let mut all = in_scope(scope, arguments);
    all.retain(|(case, minor)| long::Part::admits(&title(case, *minor)));
    all.retain(|(case, minor)| is_wanted(&title(case, *minor), arguments));
    // Cases that share a cluster run in a row, otherwise in the order of the list.
    all.sort_by_key(|(case, minor)| (*minor == Minor::Oldest, case.shape));
    let Some(sandbox) = Part::of_process() else { return all };
    let parts = lanes::assign(&all, lanes::is_side_by_side());
    all.into_iter().zip(parts).filter(|(_, part)| *part == sandbox).map(|(case, _)| case).collect()
}

/// The cluster of the last case. The next one takes it over if it fits.
static STAND: Mutex<Option<Stand>> = Mutex::new(None);

/// Returns the cases that the arguments choose as trials.
pub fn trials(scope: Scope, arguments: &Arguments) -> Vec<Trial> {
    let trial = |(case, minor): (&'static Case, Minor)| {
        let row = format!("{}::{}", case.name, minor.name());
        Trial::test(title(case, minor), move || {
            let mut place = STAND.lock().map_err(|_| Failed::from("an earlier case panicked"))?;
            let begin = Instant::now();
            let attempt = Attempt::begin(&title(case, minor));
            // On shared CI machines a cluster sometimes does not start. Only that gets a second try, never the case.
            let mut note = String::new();
            if std::env::var_os("CI").is_some()
                && let Err(error) = Stand::take(&mut place, scope, minor, case.shape)
            {
                eprintln!("{row}, first cluster: {error:#}");
                note.push_str(" (the first cluster did not start)");
            }
            let result = Stand::take(&mut place, scope, minor, case.shape).and_then(case.run);
            match result.map(|measured| measured + &note) {
                Ok(measured) => {
                    table::add(
                        &row,
                        begin.elapsed(),
                        &place.as_ref().map(Stand::describe).unwrap_or_default(),
                        &measured,
                    );
                    attempt.pass();
                    Ok(())
                }
                Err(error) => {
                    // Print the error now, not only at the end of a long run. The cluster may be broken.
                    eprintln!("{row}: {error:#}");
                    let logs = place.take().map(|stand| logs(&stand)).unwrap_or_default();
                    table::add(&row, begin.elapsed(), "", "FAILED");
                    Err(Failed::from(format!("{error:#}\n{logs}")))
                }
            }
        })
    };
    chosen(scope, arguments).into_iter().map(trial).collect()
}

/// Runs the cases that the arguments choose, one after another, and prints the table.
pub fn run(scope: Scope, arguments: &Arguments) -> ExitCode {
    let arguments = &Arguments { test_threads: Some(1), ..arguments.clone() };
    let conclusion = libtest_mimic::run(arguments, trials(scope, arguments));
    if let Ok(mut place) = STAND.lock() {
        place.take();
    }
    if scope == Scope::Existing
        && let Err(error) = Cluster::existing().and_then(|cluster| remove_namespaces(&cluster))
    {
        eprintln!("error: namespaces labelled `cpgen.dev/case` may be left: {error:#}");
        return ExitCode::FAILURE;
    }
    table::print();
    conclusion.exit_code()
}

fn title(case: &Case, minor: Minor) -> String {
    format!("real::{}::{}", case.name, minor.name())
}

fn is_wanted(title: &str, arguments: &Arguments) -> bool {
    let is = |filter: &str| if arguments.exact { title == filter } else { title.contains(filter) };
    arguments.filter.as_deref().is_none_or(is) && !arguments.skip.iter().any(|skip| is(skip))
}

/// Returns the last lines of the logs of the cluster's processes.
fn logs(stand: &Stand) -> String {
    let folder = stand.cluster.folder();
    if std::env::var_os("CPGEN_REAL_LOGS").is_none() {
        return format!("(set CPGEN_REAL_LOGS=1 to see the logs of {})", folder.display());
    }
    let mut text = String::new();
    for entry in std::fs::read_dir(folder.join("logs")).into_iter().flatten().flatten() {
        text.push_str(&format!("--- {}\n{}\n", entry.path().display(), tail(&entry.path())));
    }
    text
}
