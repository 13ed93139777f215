use std::fmt;

/// A minor version of Apache Kafka: 4.3. Confluent Platform counts its own versions, see [`Version::of_platform`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// The first number.
    pub major: u32,
    /// The second number.
    pub minor: u32,
}

impl Version {
    /// The oldest version with a table.
    pub const OLDEST: Version = Version { major: 2, minor: 6 };
    /// The newest version with a table.
    pub const NEWEST: Version = Version { major: 4, minor: 4 };

    /// Returns the version of Kafka in a version of Confluent Platform: 7.9 contains 3.9.
    pub fn of_platform(major: u32, minor: u32) -> Version {
        match major {
            ..=6 => Version { major: 2, minor: minor + 6 },
            _ => Version { major: major - 4, minor },
        }
    }

    /// Returns the version of Confluent Platform that contains this version of Kafka.
    pub fn platform(self) -> (u32, u32) {
        match self.major {
            ..=2 => (6, self.minor.saturating_sub(6)),
            major => (major + 4, self.minor),
        }
    }

    /// Reads the first two numbers of `4.3.1`.
    pub fn parse(text: &str) -> Option<Version> {
        let mut numbers = text.split(['.', '-']).map(|number| number.parse().ok());
        Some(Version { major: numbers.next()??, minor: numbers.next()?? })
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}
