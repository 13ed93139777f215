//! The mirror of the documentation.

use super::binary::Folder;
use super::pages::pages;

/// Returns a folder with `mirror.yaml` and `backup.yaml` as the pages show them.
pub fn recipes() -> Folder {
    let folder = Folder::new();
    for page in pages().iter().filter(|page| page.path.ends_with("connect.md") || page.path.ends_with("day-two.md")) {
        page.blocks().iter().for_each(|block| block.write(&folder.0));
    }
    folder
}
