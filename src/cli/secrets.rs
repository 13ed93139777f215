use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};

use super::Input;
use super::apply::duration;

#[cfg_attr(doc, doc = "`cpgen secrets`.")]
#[derive(Args, Debug)]
pub struct Secrets {
    /// The files and flags that set values.
    #[command(flatten)]
    pub input: Input,
    /// File with findings that you accept, each with a reason.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Folder for the manifests of the Secrets, and for the CAs. What it has is kept.
    #[arg(long, value_name = "DIR", default_value = "secrets")]
    pub output_dir: PathBuf,
    /// Issue all certificates again, from the same CAs. Passwords stay.
    #[arg(long)]
    pub renew: bool,
    /// How long new certificates are valid. CAs last ten years.
    #[arg(long, value_name = "TIME", default_value = "365d", value_parser = duration)]
    pub lifetime: Duration,
    /// Remove earlier CAs from the bindings of users, after `cpgen apply` has replaced a CA.
    #[arg(long)]
    pub drop_old_cas: bool,
}

#[cfg_attr(doc, doc = "`cpgen show client`.")]
#[derive(Args, Debug)]
pub struct ShowClient {
    /// The user: a key of `users`, or for OAuth the id of the client. The default fits a listener without authentication.
    #[arg(default_value = "ANONYMOUS")]
    pub user: String,
    /// The files and flags that set values.
    #[command(flatten)]
    pub input: Input,
    /// The listener. The default is the first that fits the user, inside the cluster if there is one.
    #[arg(long, value_name = "NAME")]
    pub listener: Option<String>,
    /// Print the configuration for this library only.
    #[arg(short, long, value_enum, value_name = "LIBRARY")]
    pub output: Option<ClientLibrary>,
    /// The folder in which the client has the keys of Secrets, as `SECRET/KEY`.
    #[arg(long, value_name = "DIR", default_value = "/etc/kafka/secrets")]
    pub mount: String,
}

/// The libraries for which `cpgen show client` prints a configuration.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum ClientLibrary {
    /// Kafka's own clients and tools.
    Java,
    /// librdkafka, with kcat and the clients for Go, Python and .NET.
    Librdkafka,
}
