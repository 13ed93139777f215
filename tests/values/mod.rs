//! Values files and flags, however they are written.

mod fuzz;
mod help;
mod hostile;
mod ignored;
mod reading;
mod schema;
mod set_flags;
mod text;
mod tools;
