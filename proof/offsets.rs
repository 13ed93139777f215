//! Sets the offsets of a consumer group with `kafka-consumer-groups`.

use anyhow::{Result, ensure};

/// The tool's default is 5 s in Kafka 3.9 and 30 s in 4.3. A JVM that starts on a busy machine can need longer.
const TIMEOUT_MS: u32 = 300_000;

/// Moves a group to a position, such as `--to-latest`. `tool` runs `kafka-consumer-groups` with arguments that spaces separate,
/// and returns its output.
pub fn reset(group: &str, topic: &str, position: &str, tool: impl FnOnce(&str) -> Result<String>) -> Result<()> {
    let said =
        tool(&format!("--reset-offsets --execute --timeout {TIMEOUT_MS} --group {group} --topic {topic} {position}"))?;
    // The tool exits with 0 after an error too. It prints a row for each partition only after the commit, in Kafka 3.9 all on
    // one line.
    let words: Vec<&str> = said.split_whitespace().collect();
    let has_row = words.windows(2).any(|pair| pair == [group, topic]);
    ensure!(has_row, "the offsets of the group {group} were not set: {said}");
    Ok(())
}
