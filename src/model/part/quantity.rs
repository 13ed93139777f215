use kube_verdict::source::excerpt;
use kube_verdict::text::Quantity as Amount;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::values::FormatError;

/// A quantity in the notation of Kubernetes: `500m`, `4Gi`, `100Gi`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Quantity(#[schemars(regex(pattern = r"^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$"))] pub String);

/// The size of a disk or heap in the notation of Kubernetes: `4Gi`, `512Mi`. Without a unit it means bytes.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub struct Bytes(#[schemars(regex(pattern = r"^[0-9]+(\.[0-9]+)?(k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$"))] pub String);

impl Quantity {
    /// Returns the amount. 0 if the text is malformed, which [`quantity`] has already reported.
    pub fn amount(&self) -> Amount {
        parse(&self.0).unwrap_or_default()
    }

    /// Returns the amount in whole units (bytes, cores), rounded up.
    pub fn units(&self) -> u64 {
        self.amount().units()
    }
}

impl Bytes {
    /// Returns the number of bytes. 0 if the text is malformed, which [`bytes`] has already reported.
    pub fn count(&self) -> u64 {
        parse(&self.0).unwrap_or_default().units()
    }
}

/// Parses a number with a suffix. `+1`, `.5`, `1e3` and `5n` are refused, although Kubernetes reads them: in a values
/// file they are more likely mistakes.
fn parse(text: &str) -> Option<Amount> {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let is_plain = |digits: &str| !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit());
    if !number.split('.').all(is_plain) || text.ends_with(['n', 'u']) {
        return None;
    }
    Amount::parse(text)
}

/// Checks a [`Quantity`].
pub fn quantity(text: &str) -> Result<(), FormatError> {
    if parse(text).is_some() {
        return Ok(());
    }
    let fix = match text.trim_end_matches(|c: char| c.is_ascii_alphabetic()) {
        number if parse(number).is_some() && text[number.len()..].eq_ignore_ascii_case("gb") => {
            format!("write {number}G, or {number}Gi for powers of 1024")
        }
        number if parse(number).is_some() && text[number.len()..].eq_ignore_ascii_case("mb") => {
            format!("write {number}M, or {number}Mi for powers of 1024")
        }
        // Java's notation, in which `g` is a power of 1024.
        number if parse(number).is_some() && text.ends_with('g') => format!("write {number}Gi"),
        _ => "write a number with one of m, k, M, G, T, Ki, Mi, Gi, Ti, as in 500m or 4Gi".to_string(),
    };
    Err(FormatError { sentence: format!("`{}` is not an amount that Kubernetes reads", excerpt(text)), fix })
}

/// Checks [`Bytes`]: a whole number of bytes above 0. `m` is refused: `512m` means megabytes in Java, but half a byte
/// in Kubernetes.
pub fn bytes(text: &str) -> Result<(), FormatError> {
    quantity(text)?;
    if !text.ends_with('m') && parse(text).is_some_and(|amount| amount.sign().is_gt() && !amount.has_fraction()) {
        return Ok(());
    }
    let (sentence, fix) = match text.strip_suffix('m') {
        Some(number) => (
            format!("`{}` is not a number of bytes: `m` means thousandths", excerpt(text)),
            format!("write {number}Mi"),
        ),
        None => (
            format!("`{}` is not a whole number of bytes above 0", excerpt(text)),
            "write a number with one of Mi, Gi, Ti, as in 4Gi".to_string(),
        ),
    };
    Err(FormatError { sentence, fix })
}
