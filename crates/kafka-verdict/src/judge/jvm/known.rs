//! The options that Java has, by version.

use memchr::memmem;

use crate::judge::is_unknown;
use crate::platform::java::size;
use crate::platform::process::{Process, Vendor};

/// The `-XX` options of Java 17 and 25: the kind of value, what unlocks them, and the version that refuses them.
const FLAGS: &str = include_str!("../../../data/java.tsv");

/// Returns the cells of an option in [`FLAGS`]. One search costs a hundredth of reading the table.
fn known(name: &str) -> Option<[&'static str; 3]> {
    let start = format!("{name}\t");
    let mut found = memmem::find_iter(FLAGS.as_bytes(), &start);
    let at = found.find(|at| *at == 0 || FLAGS.as_bytes()[at - 1] == b'\n')?;
    let mut cells = FLAGS[at + start.len()..].lines().next()?.split('\t');
    Some([cells.next()?, cells.next()?, cells.next()?])
}

/// Returns the correction of an option without its `-XX:`.
pub fn flag(option: &str, unlocked: &[&str]) -> Option<String> {
    let bare = option.trim_start_matches(['+', '-']);
    let (name, value) = bare.split_once('=').map_or((bare, None), |(name, value)| (name, Some(value)));
    let Some([kind, lock, _]) = known(name) else {
        let near = nearest(name)?;
        return Some(format!("write `{near}`"));
    };
    let has_sign = bare.len() < option.len();
    let is_number = |value: &str| size(value.trim_start_matches('-')).is_some() || value.starts_with("0x");
    match (kind, value) {
        ("switch", value) if value.is_some() || !has_sign => Some(format!("write `-XX:+{name}` or `-XX:-{name}`")),
        (kind, value) if kind != "switch" && (has_sign || value.is_none()) => Some(format!("write `-XX:{name}=VALUE`")),
        ("number", Some(value)) if !is_number(value) => Some("write a whole number, and k, m or g for bytes".into()),
        ("fraction", Some(value)) if value.parse::<f64>().is_err() => Some("write a number without a unit".into()),
        ("fraction", Some(value)) if name.ends_with("RAMPercentage") && value.parse().is_ok_and(|n: f64| n > 100.0) => {
            Some("write at most 100".into())
        }
        _ if lock != "-" && !unlocked.contains(&lock) => Some(format!("put `-XX:+Unlock{lock}VMOptions` before it")),
        _ => None,
    }
}

/// Returns the correction of an option that does not begin with `-XX:`.
pub fn other(text: &str) -> Option<String> {
    if text.starts_with("-xx:") || text.starts_with("-Xx:") || text.starts_with("-XX") {
        return Some("begin it with `-XX:`".to_owned());
    }
    let (start, rest) = text.split_at_checked(4)?;
    let right = ["-Xmx", "-Xms", "-Xmn", "-Xss"].into_iter().find(|known| known.eq_ignore_ascii_case(start))?;
    let least = if right == "-Xss" { 136 << 10 } else { 1 << 20 };
    match size(rest) {
        _ if right != start => Some(format!("write `{right}{rest}`")),
        Some(bytes) if bytes >= least => None,
        _ if right == "-Xss" => Some("write `-Xss512k` or more".to_owned()),
        _ => Some(format!("write the size with its unit: `{right}512m` or `{right}4g`")),
    }
}

/// Returns the option of which a name may be a typing mistake.
fn nearest(name: &str) -> Option<&'static str> {
    let lower = name.to_lowercase();
    let most = (name.len() / 6).min(2);
    let names = FLAGS.lines().filter_map(|row| row.split('\t').next());
    let close = names.filter(|known| known.len().abs_diff(name.len()) <= most);
    let near = close.map(|known| (strsim::osa_distance(&known.to_lowercase(), &lower), known));
    let (_, near) = near.filter(|(distance, _)| *distance <= most).min()?;
    Some(near)
}

/// Returns the absolute path of the log that an option names.
pub fn log_file(option: &str) -> Option<&str> {
    let of_new = || option.strip_prefix("-Xlog:")?.split(':').nth(1).map(|to| to.trim_start_matches("file="));
    option.strip_prefix("-Xloggc:").or_else(of_new).filter(|path| path.starts_with('/'))
}

/// Returns the oldest and the newest version of Java that the image may have.
pub fn versions(process: &Process) -> Option<(u32, u32)> {
    if process.id.group == crate::platform::STRIMZI {
        return Some((11, 25));
    }
    let release = process.image?.release;
    match process.vendor {
        Vendor::Apache => Some((21, 25)),
        Vendor::Other if !process.container.is_null() => None,
        _ if release >= (8, 3) => Some((25, 25)),
        _ if release >= (8, 0) => Some((21, 21)),
        _ if release >= (7, 9) => Some((17, 17)),
        _ if release >= (7, 7) => Some((11, 17)),
        _ => (release >= (6, 0)).then_some((11, 11)),
    }
}

/// True if no Java between two versions has an option that begins with `-XX:`.
pub fn lacks(option: &str, oldest: u32, newest: u32) -> bool {
    // The table misses options of Java 21, of other processors, and of the launcher.
    const UNLISTED: &str = "Flags G1 Shenandoah UseCRC UseLSE UseNeon UseSIMD UseSVE VMOptionsFile Z";
    let name = option.split(['=', ':']).next().unwrap_or_default();
    match known(name) {
        Some([_, _, "17"]) => oldest == 17 && newest == 17,
        Some([_, _, refusing]) => refusing == "25" && oldest >= 25,
        // `malformed` reports a typing mistake.
        None => {
            let is_unlisted = is_unknown(name) || UNLISTED.split(' ').any(|start| name.starts_with(start));
            oldest >= 17 && !is_unlisted && nearest(name).is_none()
        }
    }
}
