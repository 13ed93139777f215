//! The controllers or the ZooKeeper of a cluster, and the ids of its nodes.

pub mod cluster_id;
pub mod node_ids;
pub mod size;
pub mod voters;
pub mod zookeeper;
