//! References between the files of one folder.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::references::{self, Scope};
use crate::schema::{Fault, Resource, resources};
use crate::source::Source;
use crate::yaml::{Reader, parse_written};

/// The faults in the references of one file, as its folder shows them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FolderFaults(pub(super) Vec<(usize, Fault)>);

impl FolderFaults {
    /// Returns the faults of each file for which the folder shows others than the file alone, with the index of that file.
    ///
    /// Files that have an object of the same kind and name describe different environments, and each is judged alone.
    pub fn of(files: &[Arc<Source>]) -> Vec<(usize, FolderFaults)> {
        let streams = Vec::from_iter(files.iter().map(|file| parse_written(file, Reader::Kubectl)));
        let objects_of = |file: usize| streams[file].documents.iter().flat_map(resources).filter_map(Result::ok);
        let (mut first_files, mut environments) = (HashMap::new(), HashSet::new());
        for file in 0..files.len() {
            for object in objects_of(file).filter(|object| !object.name().is_empty() && object.kind != "Namespace") {
                let first = *first_files.entry((object.kind, object.name())).or_insert(file);
                environments.extend([first, file].into_iter().filter(|_| first != file));
            }
        }
        // Of two objects that clash, the later one has the fault. So the environments come last.
        let (last, shared): (Vec<usize>, Vec<usize>) = (0..files.len()).partition(|file| environments.contains(file));
        let numbered = |file: &usize| std::iter::repeat(*file).enumerate().zip(objects_of(*file));
        let (places, objects): (Vec<(usize, usize)>, Vec<Resource>) =
            shared.iter().chain(&last).flat_map(numbered).unzip();
        let mut by_file = vec![FolderFaults::default(); files.len()];
        for (index, fault) in references::faults(&objects, Scope::Partial) {
            let (position, file) = places[index];
            // Many files create the namespace that they need.
            if fault.rule != "duplicate-object" || objects[index].kind != "Namespace" {
                by_file[file].0.push((position, fault));
            }
        }
        let alone = |file: usize| references::faults(&Vec::from_iter(objects_of(file)), Scope::Partial);
        let differs = |(file, faults): &(usize, FolderFaults)| !environments.contains(file) && faults.0 != alone(*file);
        by_file.into_iter().enumerate().filter(differs).collect()
    }
}
