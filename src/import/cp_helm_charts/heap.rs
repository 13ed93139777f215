use kube_verdict::text::Quantity;

use super::jvm;
use super::part::Part;
use crate::import::engine::java::{self, written};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm};
use crate::values::Tree;

/// Converts `heapOptions`, or the image's variable for it: both sizes of the heap, and other options beside them.
pub fn heap(part: &mut Part, hit: &Hit) {
    let Some(text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    let (mut sizes, mut others) = java::heap(&text);
    let limit = limit(part.values);
    if let Some(share) = limit.and_then(|limit| java::share_of(limit, others.iter().map(String::as_str))) {
        sizes[0].get_or_insert(share);
        others.retain(|option| !java::is_share(option));
    }
    let has_others = !others.is_empty();
    let over = jvm::set(part, hit, jvm::HEAP, others);
    let heap = sizes[0].or(sizes[1]);
    let usable = heap.filter(|heap| limit.is_none_or(|limit| *heap < limit));
    // A size of the key that this one replaces goes too.
    if usable.is_some() || part.drafted(&["heap"]).is_some() {
        part.set(&["heap"], usable.map(written), hit.origin());
    }
    let fate = match heap {
        Some(_) if usable.is_some() => {
            let more = if sizes[0] != sizes[1] { ", where the first size is the last one too" } else { "" };
            Fate::Mapped(format!("{}{more}{over}", part.path("heap")))
        }
        Some(_) => {
            let sentence = "a heap as large as the memory limit ends in an OOM kill; cpgen takes a share of the limit";
            Fate::Dropped(sentence.into())
        }
        None if has_others => Fate::Mapped(format!("{}{over}", part.path("jvmOptions"))),
        None => Fate::Open("it holds no size of a heap".into()),
    };
    part.tell(hit, fate);
}

/// Sets the chart's default heap if its user sets none and the memory limit is larger.
pub fn fill(part: &mut Part) {
    const DEFAULT: u64 = 512 << 20;
    if part.get("heapOptions").is_none() && limit(part.values).is_none_or(|limit| limit > DEFAULT) {
        part.fill(&["heap"], written(DEFAULT));
    }
}

/// Returns the memory limit of the main container, in bytes.
fn limit(values: &Tree) -> Option<u64> {
    let text = helm::text(values.get(&["resources", "limits", "memory"])?)?;
    Quantity::parse(&text).map(Quantity::units)
}
