//! Assigns the cases to sandboxes, which run side by side. Within a sandbox, cases run one after another.

use super::build::Minor;
use super::cases::{CASES, Case, Shape, Shared};
use super::sandbox::Part;

trials![cases_take_turns_unless_they_share_a_platform];

/// True if the cases on real nodes get two clusters. That suits cases that mostly wait, and no benchmark.
pub fn is_side_by_side() -> bool {
    std::env::var_os("CPGEN_SIDE_BY_SIDE").is_some()
}

/// Returns the sandbox of each case. With two clusters, cases on real nodes take turns, but those that share a platform stay
/// together. The result depends only on the list, so that each sandbox computes the same one.
pub(super) fn assign(cases: &[(&Case, Minor)], has_two_clusters: bool) -> Vec<Part> {
    let lanes: &[Part] = if has_two_clusters { &[Part::RealNodes, Part::MoreRealNodes] } else { &[Part::RealNodes] };
    let (mut parts, mut turn, mut previous_platform) = (Vec::new(), 0, None);
    for (case, minor) in cases {
        let Shape::Real(shared) = case.shape else {
            parts.push(Part::Beside);
            continue;
        };
        if previous_platform.is_some_and(|previous| shared == Shared::Nothing || previous != (shared, minor)) {
            turn += 1;
        }
        previous_platform = Some((shared, minor));
        parts.push(lanes[turn % lanes.len()]);
    }
    parts
}

fn cases_take_turns_unless_they_share_a_platform() {
    use Part::{Beside, MoreRealNodes, RealNodes};
    let case = |name| (CASES.iter().copied().flatten().find(|case| case.name == name).expect(name), Minor::Newest);
    let cases =
        ["helm::presets", "nodes::combined", "old::6_1", "booting::zookeeper", "failing::disk", "booting::kraft"]
            .map(case);
    assert_eq!(assign(&cases, true), [Beside, RealNodes, MoreRealNodes, RealNodes, RealNodes, MoreRealNodes]);
    assert_eq!(assign(&cases, false), [Beside, RealNodes, RealNodes, RealNodes, RealNodes, RealNodes]);
}
