//! The keys that accept risks. A key ends in the checksum of the risk's sentence, so a reworded sentence would void keys that wait in
//! pull requests.

use std::collections::BTreeSet;
use std::fs;

use super::release::{Session, releases};
use crate::change::risks::{RISKS, file};
use crate::support::binary::project;
use crate::support::sweep;

/// Returns the keys that `cpgen diff` prints for a change between two values, each written on one line.
fn printed(session: &Session, old: &str, new: &str) -> Vec<String> {
    session.folder.write("old.yaml", file(old));
    session.folder.write("new.yaml", file(new));
    let report = session.run("cpgen diff old.yaml new.yaml --namespace kafka --fail-on unstaged || [ $? = 1 ]");
    let entries = report.lines().skip_while(|line| *line != "accept:").skip(1);
    entries.map_while(|line| Some(line.strip_prefix("  ")?.split_once(": ")?.0.to_owned())).collect()
}

/// Returns the content of `keys.tsv`: each key once, with the old and the new values of the first change that prints it.
pub fn table(session: &Session) -> String {
    let (mut table, mut seen) = (String::new(), BTreeSet::new());
    for (old, new, ..) in RISKS {
        let mut keys = printed(session, old, new);
        keys.retain(|key| seen.insert(key.clone()));
        if !keys.is_empty() {
            table += &format!("{}\t{old}\t{new}\n", keys.join(" "));
        }
    }
    table
}

#[test]
fn the_keys_that_a_release_has_printed_stay_valid() {
    const FIRST_WITH_KEYS: &str = "6764a5bd";
    let session = Session::of(FIRST_WITH_KEYS);
    let with_keys = releases().iter().skip_while(|release| *release != FIRST_WITH_KEYS);
    let read = |release| fs::read_to_string(project(&format!("tests/releases/{release}/keys.tsv"))).unwrap();
    let tables: Vec<String> = with_keys.map(read).collect();
    assert!(!tables.is_empty() && tables.iter().all(|table| table.lines().count() > 50));
    let rows: BTreeSet<&str> = tables.iter().flat_map(|table| table.lines()).collect();
    for row in sweep::sample(rows, 9, 1) {
        let [keys, old, new] = Vec::from_iter(row.split('\t'))[..] else { panic!("{row}") };
        let today = printed(&session, old, new);
        keys.split(' ').for_each(|key| assert!(today.iter().any(|known| known == key), "{key} is void: {row}"));
    }
}
