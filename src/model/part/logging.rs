use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::model::resolved::Properties;

/// Log levels. All logs go to standard output. From 8.0 on, brokers and controllers take a change without a restart.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Logging {
    /// Level of all loggers that `loggers` does not name.
    pub level: Level,
    /// Levels of single loggers: `kafka.controller: TRACE`.
    pub loggers: IndexMap<String, Level>,
    /// How each message is written. `json` needs Confluent Platform 8.0.
    pub format: LogFormat,
    /// A whole configuration file for Log4j, instead of the settings above: `--set-file
    /// kafka.logging.log4j=log4j2.properties`. It has the format of Log4j 2 from 8.0 on, and of Log4j 1 before.
    pub log4j: Option<String>,
}

/// How a component writes its messages.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum LogFormat {
    /// Lines for people.
    Text,
    /// One JSON object per message, for tools that collect logs.
    Json,
}

/// A Log4j level.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "UPPERCASE")]
pub enum Level {
    /// No messages.
    Off,
    /// Errors that end the process.
    Fatal,
    /// Errors.
    Error,
    /// Possible problems.
    Warn,
    /// Normal events.
    Info,
    /// Details for debugging.
    Debug,
    /// Every step.
    Trace,
}

impl Level {
    /// The name of the level in Log4j.
    pub fn name(self) -> &'static str {
        match self {
            Level::Off => "OFF",
            Level::Fatal => "FATAL",
            Level::Error => "ERROR",
            Level::Warn => "WARN",
            Level::Info => "INFO",
            Level::Debug => "DEBUG",
            Level::Trace => "TRACE",
        }
    }
}

impl Default for Logging {
    fn default() -> Logging {
        Logging { level: Level::Info, loggers: IndexMap::new(), format: LogFormat::Text, log4j: None }
    }
}

/// How a file of Log4j 2 begins that the server reads again when it changes. The checksum of pods leaves the rest out.
pub(crate) const RELOADED_LOG4J: &str = "name=cpgen-reloaded\nmonitorInterval=5\n";

const TEXT: &str = "[%d] %p %m (%c)%n";

/// `JsonTemplateLayout` would be the usual way, but the images lack its library.
const JSON: &str = concat!(
    r#"{"time":"%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}","level":"%p","logger":"%enc{%c}{JSON}","thread":"%enc{%t}{JSON}","#,
    r#""message":"%enc{%m}{JSON}","exception":"%enc{%ex}{JSON}"}%n"#,
);

impl Logging {
    /// The configuration file of Log4j 1, for Confluent Platform up to 7.9.
    pub fn log4j(&self) -> String {
        let mut text = format!(
            "log4j.rootLogger={}, stdout\nlog4j.appender.stdout=org.apache.log4j.ConsoleAppender\n\
             log4j.appender.stdout.layout=org.apache.log4j.PatternLayout\n\
             log4j.appender.stdout.layout.ConversionPattern={TEXT}\n",
            self.level.name()
        );
        for (logger, level) in &self.loggers {
            let mut property = Properties::default();
            text.push_str(&property.set(&format!("log4j.logger.{logger}"), level.name()).text());
        }
        text
    }

    /// The configuration file of Log4j 2, for 8.0 and later. It is a properties file, because some components lack the
    /// library that Log4j needs for YAML.
    pub fn log4j2(&self) -> String {
        let pattern = match self.format {
            LogFormat::Text => TEXT,
            LogFormat::Json => JSON,
        };
        let mut text = format!(
            "appender.stdout.type=Console\nappender.stdout.name=STDOUT\n\
             appender.stdout.layout.type=PatternLayout\nappender.stdout.layout.pattern={pattern}\n\
             rootLogger.level={}\nrootLogger.appenderRef.stdout.ref=STDOUT\n",
            self.level.name()
        );
        for (number, (logger, level)) in self.loggers.iter().enumerate() {
            let mut properties = Properties::default();
            properties.set(&format!("logger.{number}.name"), logger);
            text.push_str(&properties.set(&format!("logger.{number}.level"), level.name()).text());
        }
        text
    }
}
