//! The command line as a whole, and the commands that have no folder of their own.

mod cli;
mod errors;
mod fleet;
mod forward;
mod help;
mod init;
mod programs;
mod proxy;
mod renamed;
mod search;
mod secrets;
