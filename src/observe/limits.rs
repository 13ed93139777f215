//! The limits of health. Probes, Jobs, the watcher and alerts cannot import them, so tests/status/limits.rs compares theirs.

/// A controller that is further behind the leader does not count for the quorum: for the preStop hook, the checks of plans and
/// the roller. An idle leader writes two records a second, so this is [`CONTROLLER_LAG_SECONDS`] of an idle cluster.
pub const CONTROLLER_LAG_RECORDS: u64 = 60;
/// The same lag for `cpgen status` and the alert KafkaControllerBehind. They read the nodes at different moments, so the offsets
/// of a busy cluster would raise false alarms.
pub const CONTROLLER_LAG_SECONDS: u64 = 30;
/// A problem, and the alert KafkaDiskNearlyFull.
pub const DISK_FULL_PERCENT: u64 = 90;
/// A warning.
pub const DISK_FILLING_PERCENT: u64 = 80;
/// A warning, and the alerts KafkaCertificateExpires and KafkaServedCertificateExpires.
pub const CERTIFICATE_DAYS: i64 = 14;
/// The watcher warns of a transaction that is open for longer.
pub const TRANSACTION_SECONDS: u64 = 60;
/// A server that uses so much of its limit of open files is about to fail.
pub const OPEN_FILES_PERCENT: u64 = 95;
/// A broker whose typical write takes so long gets a warning. The alert KafkaWritesSlow judges the slowest of 100 writes instead.
pub const SLOW_WRITE_MILLIS: u64 = 250;
/// A warning, and the alert KafkaClientsThrottled.
pub const THROTTLE_MILLIS: u64 = 100;
