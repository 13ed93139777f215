//! Whether pods may stop now, and which ones are next. Nothing here calls kubectl, prints, or reads a clock.
//!
//! `observe::roll` turns an observation into a [`Platform`]. [`may_stop`] judges it for every command and for the advice of
//! `cpgen status`, and a [`Roll`] asks it before each batch. [`may_erase`] judges it for the advice about a disk, and for a
//! [`Replacement`]. For new disks, [`Phases`] adds its acts to the turns of a roll.

mod batch;
mod comeback;
mod erasure;
mod leadership;
mod losses;
mod offer;
mod phases;
mod platform;
mod refusal;
pub(crate) mod replacement;
pub(crate) mod room;
mod turn;
mod verdict;

pub(crate) use comeback::StoppedPod;
pub use erasure::{Erasure, may_erase};
pub(crate) use leadership::Leadership;
pub(crate) use losses::erasure_sentence;
pub use losses::hazards;
pub(crate) use offer::Offer;
pub(crate) use phases::{Act, Claims, Member, Parking, Phases};
pub use platform::{Danger, Hazard, Node, Partition, Partitions, Platform, Process, Quorum, Vote};
pub(crate) use platform::{Loss, Pulse};
pub(crate) use refusal::{FULLEST_PERCENT, Refusal, Shortage};
pub(crate) use replacement::Replacement;
pub use turn::{Goal, Obstacle, Pause, Roll, Turn};
pub use verdict::{Verdict, Waivers, may_stop};
