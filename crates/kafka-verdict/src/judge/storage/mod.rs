//! Disks, volumes, and the files on them.

pub mod disks;
pub mod files;
pub mod permissions;
pub mod persistence;
pub mod sharing;
pub mod space;
