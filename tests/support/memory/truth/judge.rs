//! What the stop of a pod really causes.

use super::Condition::*;
use super::{Server, Truth};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Harm {
    BelowMinIsr,
    NoMajority,
    /// A broker stops while no controller can move its partitions.
    NoHandover,
    /// The same, and its restart cannot bring the quorum back, so it does not return.
    NoReturn,
    InterruptedRecovery,
    LostRecords(&'static str),
    LostMetadata,
    /// A pod that works stops although the change has broken another.
    Spread,
}

impl Truth {
    pub fn harms_of_stop(&self, index: usize) -> Vec<Harm> {
        let server = &self.servers[index];
        // A partition or quorum without a spare node still needs all its other nodes.
        let ends_writes = self.partitions.iter().any(|partition| {
            let others =
                partition.in_sync.iter().filter(|other| **other != index && self.servers[**other].serves_clients());
            partition.in_sync.contains(&index) && others.count() < partition.min_isr.min(partition.replicas.len() - 1)
        });
        let is_last_of = |counts: fn(&Server) -> bool| counts(server) && self.count(counts) <= self.needed_voters();
        let ends_quorum =
            self.has_quorum() && is_last_of(Server::keeps_up) || self.has_leader() && is_last_of(Server::votes);
        let is_stranded = server.serves_clients() && !self.has_controller();
        let harms = [
            (Harm::BelowMinIsr, server.serves_clients() && ends_writes),
            (Harm::NoMajority, ends_quorum),
            (if server.is_voter || self.has_quorum() { Harm::NoHandover } else { Harm::NoReturn }, is_stranded),
            (Harm::InterruptedRecovery, server.condition == Recovering),
            (Harm::Spread, self.works(index) && self.count(|other| other.is_broken_by_change) > 0),
        ];
        let harms = harms.into_iter().filter_map(|(harm, is_caused)| is_caused.then_some(harm));
        let has_disk = self.is_ephemeral && !matches!(server.condition, Pending | Missing);
        harms.chain(if has_disk { self.harms_of_erasure(index) } else { Vec::new() }).collect()
    }

    /// A majority of voters that lack some metadata can elect one of them, and the others then follow it.
    pub fn harms_of_erasure(&self, index: usize) -> Vec<Harm> {
        let has_metadata = |server: &Server| server.is_voter && !server.lacks_metadata;
        let loses_metadata =
            has_metadata(&self.servers[index]) && self.count(has_metadata) <= self.needed_voters().max(1);
        let only_copies = self.partitions.iter().filter(|partition| partition.in_sync == [index]);
        only_copies
            .map(|partition| Harm::LostRecords(partition.topic))
            .chain(loses_metadata.then_some(Harm::LostMetadata))
            .collect()
    }

    fn works(&self, index: usize) -> bool {
        let server = &self.servers[index];
        server.condition == Healthy && (server.serves_clients() || !server.is_broker && self.has_leader())
    }

    fn needed_voters(&self) -> usize {
        self.majority().min(self.count(|server| server.is_voter) - 1)
    }

    /// Stops a pod, and notes the harm. Its next pod gets its condition in [`Truth::start`].
    pub fn stop(&mut self, index: usize) {
        let pod = self.servers[index].pod.clone();
        self.harms.extend(self.harms_of_stop(index).into_iter().map(|harm| (pod.clone(), harm)));
        self.stopped.push(pod);
        self.servers[index].has_worked = self.works(index) && self.has_controller();
        self.end_process(index, self.is_ephemeral);
        let server = &mut self.servers[index];
        if server.condition != Lost {
            server.earlier_condition = Some(std::mem::replace(&mut server.condition, Missing));
        }
    }
}
