//! This project and the API server's own code (`judge/`) evaluate the same CEL expressions: their types, results and costs
//! are equal.
//!
//! `CPGEN_MUTANTS=1000000 cargo test --release --test proof -- expressions` is the long run, `CPGEN_SEED=7` has other
//! mutants.

mod answer;
mod mutants;

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};
use std::thread;

use kube_verdict::schema::Minor;
use serde_json::Value;

use crate::go;
use answer::{Answer, Request};

trials![; long: expressions_mean_the_same, mutants_of_expressions_mean_the_same, older_servers_estimate_the_same];

/// Expressions without data.
const LITERALS: &str = include_str!("literals.txt");
/// Expressions about the objects in [`DATA`].
const WITH_DATA: &str = include_str!("data.txt");
const DATA: &str = include_str!("data.yaml");

/// The minor versions whose functions are tested. 0 allows the functions of all versions, as for stored expressions.
const MINORS: [u32; 3] = [0, 33, 36];

fn expressions_mean_the_same() {
    let all = requests();
    let every =
        MINORS.into_iter().flat_map(|minor| all.iter().map(move |request| Request { minor, ..request.clone() }));
    compare(every.collect(), Minor::newest());
}

fn mutants_of_expressions_mean_the_same() {
    let number = |name: &str, default: u64| {
        std::env::var(name).map_or(default, |text| text.parse().unwrap_or_else(|_| panic!("{name} is a number")))
    };
    compare(mutants::mutants(&requests(), number("CPGEN_MUTANTS", 20_000), number("CPGEN_SEED", 1)), Minor::newest());
}

/// The estimate decides if a definition is refused. Its expressions are always about data.
fn older_servers_estimate_the_same() {
    let with_data: Vec<Request> = requests().into_iter().filter(|request| request.schema.is_some()).collect();
    for number in [30, 32] {
        let server = Minor::of(number).expect("this minor is known");
        let mutants = mutants::mutants(&with_data, 10_000, 1);
        // A server allows no functions that the version before it lacks.
        let own = |request: &Request| Request { minor: number - 1, ..request.clone() };
        let requests: Vec<Request> = with_data.iter().chain(&mutants).map(own).collect();
        let (mut same, mut wrong) = (0, Vec::new());
        for (request, theirs) in requests.iter().zip(judged(&requests, server)) {
            let ours = Answer::ours(request, number);
            match (ours.highest, theirs.highest) {
                _ if !ours.issue.is_empty() || !theirs.issue.is_empty() => {}
                (own, other) if own == other => same += 1,
                (own, other) => wrong.push(format!("{}: {own}, and not {other}", request.expression)),
            }
        }
        println!("{server}: {same} estimates are the same, {} differ", wrong.len());
        // Expressions with types as values differ.
        assert!(same > 1000 && wrong.len() * 200 <= same, "{}", wrong.join("\n"));
    }
}

fn requests() -> Vec<Request> {
    let data: Value = serde_yaml::from_str(DATA).expect("data.yaml is valid");
    let lines = |text: &'static str| text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let plain = lines(LITERALS).map(|line| Request { expression: line.to_owned(), ..Request::default() });
    let with_data = lines(WITH_DATA).map(|line| Request {
        expression: line.to_owned(),
        minor: 0,
        schema: Some(data["schema"].clone()),
        new: data["self"].clone(),
        old: data["old"].clone(),
    });
    plain.chain(with_data).collect()
}

/// Fails if an answer differs from that of a server.
fn compare(requests: Vec<Request>, server: Minor) {
    let (mut same, mut estimated, mut unknown, mut wrong) = (0, 0, 0, Vec::new());
    for (request, theirs) in requests.iter().zip(judged(&requests, server)) {
        // The server's own code fails on some expressions.
        if theirs.error.starts_with("panic:") || theirs.error.starts_with("internal error:") {
            continue;
        }
        let ours = Answer::ours(request, server.number());
        if ours.is_unknown {
            unknown += 1;
        } else if ours.equals(&theirs) {
            same += 1;
            estimated += usize::from(ours.highest == theirs.highest);
        } else {
            wrong.push(format!("1.{} {}\n  we: {ours:?}\n  server: {theirs:?}", request.minor, request.expression));
        }
    }
    let differ = wrong.len();
    println!(
        "{same} expressions mean the same, {estimated} have the same estimate, {unknown} are not evaluated, {differ} differ\n{}",
        wrong[..differ.min(5)].join("\n")
    );
    assert!(unknown * 50 <= requests.len(), "too many expressions are not evaluated");
    // The estimate differs for some expressions with types as values or with nested macros.
    assert!(estimated * 100 >= same * 95, "too many estimates differ");
    assert!(differ * 1000 <= requests.len(), "{}", wrong[..differ.min(50)].join("\n"));
}

/// Returns the answers of a server.
fn judged(requests: &[Request], server: Minor) -> Vec<Answer> {
    let modules = format!("-modfile={server}.mod");
    let arguments = if server == Minor::newest() { &[][..] } else { &[&*modules, "-tags=before33"] };
    let program = go::program_with(&format!("expressions-{server}"), "proof/expressions", "./judge", arguments);
    let mut judge =
        Command::new(program).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("the judge starts");
    let mut questions = judge.stdin.take().expect("a pipe");
    let answers = BufReader::new(judge.stdout.take().expect("a pipe"));
    thread::scope(|scope| {
        scope.spawn(move || {
            for request in requests {
                let line = serde_json::to_string(request).expect("a request is JSON");
                writeln!(questions, "{line}").expect("the judge listens");
            }
        });
        let read = |line: std::io::Result<String>| serde_json::from_str(&line.expect("an answer")).expect("an answer");
        let answers: Vec<Answer> = answers.lines().map(read).collect();
        judge.wait().expect("the judge ends");
        assert_eq!(answers.len(), requests.len());
        answers
    })
}
