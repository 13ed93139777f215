use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;

/// The number of nano units in one unit.
const NANOS: i128 = 1_000_000_000;

/// The largest amount that [`Quantity`] can hold. Larger ones are reduced to it.
const MOST: i128 = i128::MAX / NANOS * NANOS;

/// The parts of a quantity as it is written: `1.5Gi`, `500m`, `-1e3`.
pub(crate) struct QuantityParts<'t> {
    is_negative: bool,
    /// The digits before the dot.
    pub whole: &'t str,
    /// The digits after the dot.
    pub fraction: &'t str,
    pub unit: Unit,
}

/// The factor that the suffix of a quantity stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    /// A power of 2: `Ki` is 10.
    Binary(u32),
    /// A power of 10: `k` is 3.
    Decimal(i32),
    /// A power of 10, written as in `1e3`.
    Exponent(i32),
}

impl<'t> QuantityParts<'t> {
    /// Splits a text that `ParseQuantity` of `k8s.io/apimachinery/pkg/api/resource` accepts.
    ///
    /// Its scanner accepts more than its documentation says: `+`, `.` and `1.` are quantities.
    pub fn parse(text: &'t str) -> Option<QuantityParts<'t>> {
        let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
        let (whole, rest) = digits(unsigned);
        let (fraction, suffix) = rest.strip_prefix('.').map_or(("", rest), digits);
        let unit = Unit::parse(suffix)?;
        // Go scans `Ki` to `Ti` without digits on a fast path that takes them for zero.
        let has_number = match unit {
            Unit::Binary(power) => power <= 40 || !whole.is_empty() || !fraction.is_empty(),
            _ => !text.is_empty(),
        };
        has_number.then_some(QuantityParts { is_negative: text.starts_with('-'), whole, fraction, unit })
    }
}

impl Unit {
    fn parse(suffix: &str) -> Option<Unit> {
        Some(match suffix {
            "n" => Unit::Decimal(-9),
            "u" => Unit::Decimal(-6),
            "m" => Unit::Decimal(-3),
            "" => Unit::Decimal(0),
            "k" => Unit::Decimal(3),
            "M" => Unit::Decimal(6),
            "G" => Unit::Decimal(9),
            "T" => Unit::Decimal(12),
            "P" => Unit::Decimal(15),
            "E" => Unit::Decimal(18),
            "Ki" => Unit::Binary(10),
            "Mi" => Unit::Binary(20),
            "Gi" => Unit::Binary(30),
            "Ti" => Unit::Binary(40),
            "Pi" => Unit::Binary(50),
            "Ei" => Unit::Binary(60),
            // Go parses 64 bits and keeps 32 of them.
            _ => Unit::Exponent(suffix.strip_prefix(['e', 'E'])?.parse::<i64>().ok()? as i32),
        })
    }
}

/// Splits a text after its leading digits.
fn digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().position(|b| !b.is_ascii_digit()).unwrap_or(text.len()))
}

/// True if the API server reads the text as a quantity while it decodes an object. Spaces around it are ignored.
pub fn is_quantity(text: &str) -> bool {
    // Go trims the JSON string, where these characters are escapes and therefore stay.
    let is_escape = |c: char| c.is_ascii_control() || matches!(c, '\u{2028}' | '\u{2029}');
    QuantityParts::parse(text.trim_matches(|c: char| c.is_whitespace() && !is_escape(c))).is_some()
}

/// A quantity (`k8s.io/apimachinery/pkg/api/resource`). Too large amounts are reduced to the largest possible one.
#[derive(Clone, Copy, Debug)]
pub struct Quantity {
    /// In units of 10^-9, the finest that the API server stores, rounded away from zero.
    nanos: i128,
    form: Form,
}

/// How the API server stores the quantity. This decides what it returns if the value does not fit into 64 bits.
#[derive(Clone, Copy, Debug)]
enum Form {
    /// As a number of 64 bits and a power of ten (`int64Amount`).
    Short,
    /// Like `Short`, with a negative power. The API server does not see that `1000m` is a whole number.
    Tiny,
    /// As a number with any number of digits (`infDecAmount`).
    Long,
    /// Like `Long`, but too large for [`Quantity`]: the lowest 64 bits of the whole part.
    Beyond(i64),
}

impl Quantity {
    /// Parses a quantity such as `1.5Gi`, `500m` or `1e3`.
    pub fn parse(text: &str) -> Option<Quantity> {
        let QuantityParts { is_negative, whole, fraction, unit } = QuantityParts::parse(text)?;
        let digits = if fraction.is_empty() { Cow::from(whole) } else { Cow::from(format!("{whole}{fraction}")) };
        let digits = digits.trim_start_matches('0');
        let (factor, power) = match unit {
            Unit::Binary(power) => (1i128 << power, 0),
            Unit::Decimal(power) | Unit::Exponent(power) => (1, i64::from(power)),
        };
        let power = power - fraction.len() as i64;
        let value = if digits.is_empty() { Some(0) } else { scaled(digits, factor, power + 9) };
        let most = if factor > 1 { i128::from(i64::MAX) * NANOS } else { MOST };
        let nanos = value.unwrap_or(most).min(most);
        let is_short = match unit {
            Unit::Binary(power) => fraction.is_empty() && digits.len() as u32 + power * 3 / 10 < 15,
            _ => digits.len().max(fraction.len()) <= 18 && power >= -9,
        };
        let sign = if is_negative { -1 } else { 1 };
        let form = match value {
            _ if is_short && power < 0 => Form::Tiny,
            _ if is_short => Form::Short,
            None if factor == 1 => Form::Beyond(low_bits(digits, power).wrapping_mul(sign)),
            _ => Form::Long,
        };
        Some(Quantity { nanos: nanos * i128::from(sign), form })
    }

    /// Compares the quantity with zero.
    pub fn sign(self) -> Ordering {
        self.nanos.cmp(&0)
    }

    /// True if the quantity is a whole number. Like in the API server, the result can be wrong beyond 64 bits.
    pub fn is_whole(self) -> bool {
        self.milli_value() % 1000 == 0
    }

    /// True if the quantity is not a whole number of units.
    pub fn has_fraction(self) -> bool {
        self.nanos % NANOS != 0
    }

    /// Returns the quantity as a whole number of 64 bits, rounded up (`Quantity.Value`).
    ///
    /// If it does not fit, the result is 0 for `Form::Short`, and otherwise its lowest 64 bits.
    pub fn value(self) -> i64 {
        self.scaled_value(NANOS)
    }

    /// Returns the quantity in thousandths, rounded up (`Quantity.MilliValue`). For overflows see [`Quantity::value`].
    pub fn milli_value(self) -> i64 {
        self.scaled_value(NANOS / 1000)
    }

    fn scaled_value(self, unit: i128) -> i64 {
        let units = self.rounded_up(unit);
        i64::try_from(units).unwrap_or(match self.form {
            Form::Short | Form::Tiny => 0,
            Form::Long => units as i64,
            Form::Beyond(whole) => whole.wrapping_mul((NANOS / unit) as i64),
        })
    }

    fn rounded_up(self, unit: i128) -> i128 {
        self.nanos / unit + i128::from(self.nanos % unit > 0)
    }

    /// Returns the quantity as a whole number of units such as bytes, rounded up. Unlike [`Quantity::value`], a quantity
    /// beyond the range of the result becomes the nearest number in it.
    pub fn units(self) -> u64 {
        u64::try_from(self.rounded_up(NANOS).max(0)).unwrap_or(u64::MAX)
    }

    /// Rounds to thousandths, away from zero, as the API server does for resources.
    pub fn to_milli(self) -> Quantity {
        let rest = self.nanos % 1_000_000;
        let up = if rest == 0 { 0 } else { self.nanos.signum() * 1_000_000 - rest };
        Quantity { nanos: self.nanos.saturating_add(up), ..self }
    }

    /// Returns the quantity of a whole number.
    pub fn whole(number: i64) -> Quantity {
        Quantity { nanos: i128::from(number) * NANOS, form: Form::Short }
    }

    /// Returns the whole number of 64 bits that the quantity is, or `None` (`Quantity.AsInt64`).
    pub fn exact(self) -> Option<i64> {
        let is_whole = !self.has_fraction() && matches!(self.form, Form::Short);
        i64::try_from(self.nanos / NANOS).ok().filter(|_| is_whole)
    }

    /// Returns the quantity as a float, which may be less precise.
    pub fn as_float(self) -> f64 {
        self.nanos as f64 / NANOS as f64
    }

    /// Returns the quantity with the opposite sign.
    pub fn negative(self) -> Quantity {
        Quantity { nanos: -self.nanos, ..self }
    }

    /// Returns the sum of both quantities.
    pub fn plus(self, other: Quantity) -> Quantity {
        Quantity { nanos: self.nanos.saturating_add(other.nanos), ..self }
    }
}

impl Default for Quantity {
    fn default() -> Quantity {
        Quantity { nanos: 0, form: Form::Short }
    }
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.nanos % NANOS {
            0 => write!(f, "{}", self.nanos / NANOS),
            _ => write!(f, "{}m", self.nanos / 1_000_000),
        }
    }
}

impl PartialEq for Quantity {
    fn eq(&self, other: &Quantity) -> bool {
        self.nanos == other.nanos
    }
}

impl PartialOrd for Quantity {
    fn partial_cmp(&self, other: &Quantity) -> Option<Ordering> {
        Some(self.nanos.cmp(&other.nanos))
    }
}

/// Returns digits × factor × 10^power, rounded up, or `None` if it is too large.
fn scaled(digits: &str, factor: i128, power: i64) -> Option<i128> {
    if digits.len() > 30 {
        return if (digits.len() as i64) + power > 30 {
            None
        } else {
            scaled(&digits[..30], factor, power + digits.len() as i64 - 30)
        };
    }
    let number = digits.parse::<i128>().ok()?.checked_mul(factor)?;
    if power >= 0 {
        return number.checked_mul(10i128.checked_pow(u32::try_from(power).ok()?)?);
    }
    let divisor = u32::try_from(-power).ok().and_then(|power| 10i128.checked_pow(power));
    Some(divisor.map_or(1, |divisor| number / divisor + i128::from(number % divisor != 0)))
}

/// Returns the lowest 64 bits of the whole part of digits × 10^power.
fn low_bits(digits: &str, power: i64) -> i64 {
    let kept = digits.len() - usize::try_from(-power).unwrap_or(0).min(digits.len());
    let whole = digits[..kept].bytes().fold(0i64, |sum, b| sum.wrapping_mul(10).wrapping_add(i64::from(b - b'0')));
    // 10^64 ends in 64 zero bits.
    whole.wrapping_mul(10i64.wrapping_pow(power.clamp(0, 64) as u32))
}

/// Returns a quantity as the API server writes it, or `None` if the text is not a quantity.
///
/// The result has the largest suffix that leaves a whole number. Binary, decimal and exponent suffixes stay what they
/// are: `1024Mi` becomes `1Gi`, `1000m` becomes `1`, `0.5` becomes `500m`, but `1073741824` does not become `1Gi`.
pub fn canonical_quantity(text: &str) -> Option<String> {
    Some(spelled(QuantityParts::parse(text)?.unit, Quantity::parse(text)?))
}

/// Like [`canonical_quantity`], but rounded to thousandths, away from zero.
pub fn rounded_quantity(text: &str) -> Option<String> {
    Some(spelled(QuantityParts::parse(text)?.unit, Quantity::parse(text)?.to_milli()))
}

fn spelled(unit: Unit, Quantity { nanos, .. }: Quantity) -> String {
    if nanos == 0 {
        return "0".to_owned();
    }
    let suffixes = match unit {
        Unit::Binary(_) if nanos % NANOS == 0 && nanos.abs() >= 1024 * NANOS => {
            return shortened(nanos / NANOS, 1024, &["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"]);
        }
        Unit::Exponent(_) => ["e-9", "e-6", "e-3", "", "e3", "e6", "e9", "e12", "e15", "e18"],
        _ => ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"],
    };
    shortened(nanos, 1000, &suffixes)
}

/// Divides the number by `by` as long as it stays whole, and appends the suffix for the number of divisions.
fn shortened(mut number: i128, by: i128, suffixes: &[&str]) -> String {
    let mut steps = 0;
    while number % by == 0 && steps + 1 < suffixes.len() {
        number /= by;
        steps += 1;
    }
    format!("{number}{}", suffixes[steps])
}
