//! The blocks of the manual that cases of the long run use. The gate checks that an edit of a page leaves each of them findable.

use super::pages::pages;

/// The one code block of a page that contains a text.
pub struct Excerpt {
    page: &'static str,
    marker: &'static str,
}

impl Excerpt {
    pub const LIVE_DIFF: Excerpt = Excerpt { page: "docs/diff.md", marker: "kubectl get" };
    pub const PRUNE: Excerpt = Excerpt { page: "docs/apply.md", marker: "--prune-allowlist" };
    pub const QUORUM_RECOVERY: Excerpt = Excerpt { page: "docs/disks.md", marker: "directory.id=" };
    pub const PROVISIONING_WAITS: Excerpt =
        Excerpt { page: "docs/concepts/provisioning.md", marker: "kubectl wait job" };
    pub const ALL: [Excerpt; 4] = [Self::LIVE_DIFF, Self::PRUNE, Self::QUORUM_RECOVERY, Self::PROVISIONING_WAITS];

    /// Returns the text of the block, or says how many blocks match instead.
    pub fn text(&self) -> anyhow::Result<String> {
        let Excerpt { page: path, marker } = self;
        let pages = pages();
        let blocks = pages.iter().filter(|page| page.path.ends_with(path)).flat_map(|page| page.blocks());
        let texts: Vec<String> = blocks.map(|block| block.text).filter(|text| text.contains(marker)).collect();
        anyhow::ensure!(texts.len() == 1, "{path} must have one block with `{marker}`, and has {}", texts.len());
        Ok(texts.concat())
    }
}
