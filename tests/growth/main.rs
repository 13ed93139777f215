//! The cost of a run grows no faster than its input.

mod counting;
mod judging;
mod rendering;

#[allow(dead_code, reason = "the other tests use more of it")]
#[path = "../support"]
mod support {
    pub mod corridor;
    pub mod judging;
}
