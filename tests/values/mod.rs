//! Values files and flags, however they are written.

mod fuzz;
mod hostile;
mod reading;
mod schema;
mod set_flags;
mod text;
mod tools;
