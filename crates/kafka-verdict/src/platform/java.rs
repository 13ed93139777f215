//! The command line of Java, as the start scripts put it together.

use super::process::{Process, Program, Vendor};
use crate::dialect::cpgen;

/// A word of the command line.
#[derive(Clone, Copy)]
pub struct Word<'p> {
    pub text: &'p str,
    /// The variable that it comes from. `None` for a default of the start script.
    pub variable: Option<&'p str>,
}

/// Returns the variable of a program's start script that ends so: `KAFKA_HEAP_OPTS` for `HEAP_OPTS`.
pub fn variable(program: Program, end: &str) -> String {
    let prefix = match program {
        Program::Kafka | Program::ZooKeeper | Program::Connect | Program::Client => "KAFKA",
        Program::SchemaRegistry => "SCHEMA_REGISTRY",
        Program::RestProxy => "KAFKAREST",
        Program::Ksql => "KSQL",
        Program::ControlCenter => "CONTROL_CENTER",
    };
    format!("{prefix}_{end}")
}

/// The heap if nobody sets one.
fn usual_heap(program: Program) -> &'static str {
    match program {
        Program::Kafka => "-Xmx1G -Xms1G",
        Program::ZooKeeper => "-Xmx512M -Xms512M",
        Program::Connect => "-Xms256M -Xmx2G",
        Program::SchemaRegistry => "-Xmx512M",
        Program::RestProxy => "-Xmx256M",
        Program::Ksql => "-Xmx3g",
        Program::ControlCenter | Program::Client => "",
    }
}

/// Returns the options of a process in the order in which Java reads them. Of two, the later one counts.
pub fn command_line<'p>(process: &'p Process) -> Vec<Word<'p>> {
    let words = |text: &'p str, variable| text.split_whitespace().map(move |text| Word { text, variable });
    let set = |name: &str| {
        let (name, value) = process.variables.get_key_value(name).filter(|(_, value)| !value.is_empty())?;
        Some(words(value, Some(name.as_str())))
    };
    let own = |end: &str| set(&variable(process.program, end));
    let has_defaults = process.vendor != Vendor::Other && (process.is_complete || process.knows_variables);
    let usual = |text: &'static str| has_defaults.then(|| words(text, None));
    // Apache's image fills this variable itself, and the script of Control Center is not public.
    let has_collector = process.vendor == Vendor::Confluent && process.program != Program::ControlCenter;
    let parts = [
        set("JAVA_TOOL_OPTIONS"),
        set("JDK_JAVA_OPTIONS"),
        own("HEAP_OPTS").or_else(|| set(cpgen::HEAP_OPTIONS)).or_else(|| usual(usual_heap(process.program))),
        own("JVM_PERFORMANCE_OPTS").or_else(|| usual("-XX:+UseG1GC").filter(|_| has_collector)),
        own("GC_LOG_OPTS"),
        own("JMX_OPTS"),
        own("LOG4J_OPTS"),
        own("OPTS"),
        set(cpgen::JVM_OPTIONS),
        set("_JAVA_OPTIONS"),
    ];
    parts.into_iter().flatten().flatten().collect()
}

/// Returns the last option that begins so, and the rest of its text.
pub fn last<'p>(line: &[Word<'p>], start: &str) -> Option<(Word<'p>, &'p str)> {
    line.iter().rev().find_map(|word| Some((*word, word.text.strip_prefix(start)?)))
}

/// Returns the number of bytes in `4g`. Java knows no other units than k, m, g and t.
pub fn size(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let shift = match &text[digits.len()..] {
        "" => 0,
        "k" | "K" => 10,
        "m" | "M" => 20,
        "g" | "G" => 30,
        "t" | "T" => 40,
        _ => return None,
    };
    digits.parse::<u64>().ok()?.checked_mul(1 << shift)
}
