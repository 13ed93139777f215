//! Programs that use the library. Each is in the folder of the first release that it compiles with, and stands for the later ones.

#[path = "b263353/program.rs"]
mod b263353;

#[path = "e6a9441/program.rs"]
mod e6a9441;
