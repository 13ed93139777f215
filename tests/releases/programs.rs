//! The releases, oldest first, each with a program that uses its library.

#[path = "b263353/program.rs"]
mod b263353;

#[path = "e6a9441/program.rs"]
mod e6a9441;

#[path = "9df425b4/program.rs"]
mod v9df425b4;

#[path = "6764a5bd/program.rs"]
mod v6764a5bd;

#[path = "106782ae/program.rs"]
mod v106782ae;

#[path = "a1f136af/program.rs"]
mod a1f136af;
