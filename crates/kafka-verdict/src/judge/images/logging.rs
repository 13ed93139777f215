//! Files for another version of Log4j.

use crate::change::words::quoted;
use crate::judge::storage::files::mounted;
use crate::judge::{At, Fault, found, when};
use crate::platform::Platform;
use crate::platform::process::Process;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([when(process.is_container(), || dialect(process, platform))])
}

/// Each version of Log4j ignores the settings of the other one.
fn dialect<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let mut files =
        mounted(process, platform).filter(|(name, _)| name.starts_with("log4j") && name.ends_with(".properties"));
    files.find_map(|(name, text)| {
        let has = |start: &str| text.lines().any(|line| line.trim_start().starts_with(start));
        let (wanted, example) = match (name.starts_with("log4j2"), has("log4j."), has("rootLogger") || has("appender."))
        {
            (true, _, false) => ("Log4j 2", "rootLogger.level=INFO"),
            (false, false, true) => ("Log4j 1", "log4j.rootLogger=INFO, stdout"),
            _ => return None,
        };
        let sentence = format!("{wanted} reads {}, and finds none of its settings there", quoted(name));
        Some(process.warns("log-format", At::Container("log4j"), sentence, format!("write them as in `{example}`")))
    })
}
