use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use super::file::OutputFile;
use super::lock::Lock;
use super::{DirectoryError, Plan, Written, attributes, listing, paths, text};
use crate::check::Checked;
use crate::parallel;

/// Texts of platforms that are complete, while others are still being rendered. If one of those fails, nothing is
/// written. The texts are in a temporary file without a name, because a thousand platforms would take a hundred
/// megabytes of memory.
pub struct Spool(Mutex<File>);

/// The files of one platform whose texts are in a [`Spool`].
#[derive(Default)]
pub struct Spooled {
    /// The paths of the files, relative to the directory of the platform.
    paths: Vec<String>,
    /// The position of the first text.
    start: u64,
    /// The number of bytes of each text.
    lengths: Vec<usize>,
}

impl Spool {
    /// Creates the temporary file: where `dir` is or will be, because there is room for the texts, or else in the
    /// system's folder for temporary files.
    ///
    /// # Errors
    /// Both folders are read-only.
    pub fn new(dir: &Path) -> Result<Spool, DirectoryError> {
        let existing = dir.ancestors().find(|folder| folder.is_dir()).unwrap_or(Path::new("."));
        let file = tempfile::tempfile_in(existing).or_else(|_| tempfile::tempfile());
        Ok(Spool(Mutex::new(file.map_err(DirectoryError::io("create a temporary file in", existing))?)))
    }

    /// Adds the files of a platform.
    ///
    /// # Errors
    /// The errors of [`paths`], and those of the temporary file.
    pub fn add(&self, checked: &Checked) -> Result<Spooled, DirectoryError> {
        let paths = paths(checked)?;
        let texts: Vec<String> = checked.objects().iter().map(text).collect();
        let mut file = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let start = file.seek(SeekFrom::End(0)).and_then(|start| {
            file.write_all(texts.concat().as_bytes())?;
            Ok(start)
        });
        let start = start.map_err(DirectoryError::io("write", Path::new(TEMPORARY)))?;
        Ok(Spooled { paths, start, lengths: texts.iter().map(String::len).collect() })
    }

    fn texts(&self, spooled: &Spooled) -> io::Result<Vec<String>> {
        let mut whole = vec![0; spooled.lengths.iter().sum()];
        let mut file = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        file.seek(SeekFrom::Start(spooled.start))?;
        file.read_exact(&mut whole)?;
        drop(file);
        let mut rest = whole.as_slice();
        let next = |length: &usize| {
            let (text, behind) = rest.split_at(*length);
            rest = behind;
            String::from_utf8(text.to_vec()).map_err(io::Error::other)
        };
        spooled.lengths.iter().map(next).collect()
    }
}

/// The name of the file of a [`Spool`] in messages.
const TEMPORARY: &str = "a temporary file";

/// A directory with one subdirectory per platform. Other runs wait until this value is dropped.
pub struct Fleet<'a> {
    dir: PathBuf,
    platforms: &'a BTreeMap<String, Spooled>,
    spool: &'a Spool,
    /// Platforms of earlier runs that no longer exist.
    gone: BTreeSet<String>,
    waits: fn(&Path),
    _lock: Lock,
}

impl<'a> Fleet<'a> {
    /// Opens the fleet in `dir` with these platforms. Writes no file.
    ///
    /// # Errors
    /// The errors of [`directory`](super::directory), for any platform.
    pub fn open(
        dir: &Path,
        platforms: &'a BTreeMap<String, Spooled>,
        spool: &'a Spool,
        waits: fn(&Path),
    ) -> Result<Fleet<'a>, DirectoryError> {
        let lock = Lock::take(dir, waits)?;
        let check = |(platform, files): (&String, &Spooled)| Plan::new(dir, platform, &files.paths).map(drop);
        // Collect all results first, so that the first error in order is reported, whatever thread finishes first.
        let checked: Vec<Result<(), DirectoryError>> = parallel::map(platforms, check);
        checked.into_iter().collect::<Result<(), _>>()?;
        let mut gone = listing::read(dir, listing::PLATFORMS)?;
        gone.retain(|platform| !platforms.contains_key(platform));
        for platform in &gone {
            Plan::new(dir, platform, &[])?;
        }
        Ok(Fleet { dir: dir.to_owned(), platforms, spool, gone, waits, _lock: lock })
    }

    /// Iterates over the platforms of earlier runs that no longer exist.
    pub(crate) fn gone(&self) -> impl Iterator<Item = &String> {
        self.gone.iter()
    }

    /// Writes the files of all platforms, each like [`directory`](super::directory), and the list of platforms to
    /// `<dir>/.cpgen-fleet`. With `prune`, also removes the files that earlier runs wrote for platforms that no longer
    /// exist.
    ///
    /// # Errors
    /// The errors of [`directory`](super::directory).
    pub fn write(self, prune: bool) -> Result<Written, DirectoryError> {
        self.write_marking(prune, None)
    }

    /// Like [`Fleet::write`]. With patterns of `generated` files, one `.gitattributes` has those, and platforms get none.
    pub(crate) fn write_marking(self, prune: bool, generated: Option<&[&str]>) -> Result<Written, DirectoryError> {
        let write = |(platform, files): (&String, &Spooled)| {
            let _lock = Lock::take(&self.dir.join(platform), self.waits)?;
            let texts = self.spool.texts(files).map_err(DirectoryError::io("read", Path::new(TEMPORARY)))?;
            let written = Plan::new(&self.dir, platform, &files.paths)?.write(texts.into_iter(), prune)?;
            if generated.is_none() {
                attributes::write(&self.dir.join(platform), attributes::SCRIPTS_AND_JARS)?;
            }
            Ok(written)
        };
        let written: Vec<Result<Written, DirectoryError>> = parallel::map(self.platforms, write);
        let mut all = Written::default();
        for one in written {
            let one = one?;
            all.written.extend(one.written);
            all.unchanged.extend(one.unchanged);
            all.removed.extend(one.removed);
        }
        all.removed.extend(self.finish(prune)?);
        generated.map_or(Ok(()), |patterns| attributes::write(&self.dir, patterns))?;
        Ok(all)
    }

    /// Writes the list of platforms. With `prune`, removes the files of those that are gone, and returns their paths.
    pub(crate) fn finish(&self, prune: bool) -> Result<Vec<String>, DirectoryError> {
        let mut listed: BTreeSet<String> = self.platforms.keys().cloned().collect();
        let mut removed = Vec::new();
        if !prune {
            listed.extend(self.gone.iter().cloned());
        }
        for platform in self.gone.iter().filter(|_| prune) {
            let plan = Plan::new(&self.dir, platform, &[])?;
            plan.stale.iter().try_for_each(OutputFile::remove_temporary)?;
            removed.extend(plan.remove_stale()?);
            attributes::remove(&self.dir.join(platform))?;
            // Remove the list last: if this run is interrupted, the next one knows what is left.
            OutputFile::at(&self.dir, &format!("{platform}/{}", listing::FILES))?.remove()?;
        }
        listing::write(&self.dir, listing::PLATFORMS, &listed)?;
        Ok(removed)
    }
}
