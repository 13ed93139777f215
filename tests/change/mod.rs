//! `cpgen diff`: what a change restarts and risks, and what a pull request says about it.

mod diff;
mod restarts;
mod review;
pub mod risks;
