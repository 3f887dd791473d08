//! Tells whether a built page is older than its sources, so that a task can skip a rebuild.
//!
//! A finished build records a [`Stamp`]. The build is current if its folder still has the stamped
//! `index.html`, and no source has been modified since the build began.

use crate::primer::gallery;
use crate::{manual, project};
use anyhow::Result;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// The source files and folders of the page.
const SOURCES: [&str; 12] = [
    "index.html",
    "languages",
    "Cargo.toml",
    "Cargo.lock",
    "core",
    "course",
    "lessons",
    "primer",
    "web",
    "static",
    "xtask",
    "package-lock.json",
];

/// A copy of a build's `index.html`, dated to the start of that build. The copy distinguishes the
/// build from any other in the same folder, such as Trunk's.
pub struct Stamp {
    index: PathBuf,
    copy: PathBuf,
}

impl Stamp {
    /// Returns the stamp of the build called `name`, whose page is in `folder`.
    pub fn new(name: &str, folder: &Path) -> Self {
        Self {
            index: folder.join("index.html"),
            copy: project::target().join(format!("{name}.stamp")),
        }
    }

    /// Returns whether the folder holds this build, made from the present sources. Adding the
    /// manual or the figures later does not make the build stale.
    pub fn is_current(&self) -> bool {
        let bare = |page: String| page.replace(manual::LINK, "").replace(gallery::LINK, "");
        let read = |file| fs::read_to_string(file).ok().map(bare);
        let index = read(&self.index);
        index.is_some() && index == read(&self.copy) && modified(&self.copy) > last_change()
    }

    /// Records a finished build that began at `started`.
    pub fn record(&self, started: SystemTime) -> Result<()> {
        fs::copy(&self.index, &self.copy)?;
        let copy = fs::File::options().write(true).open(&self.copy)?;
        Ok(copy.set_modified(started)?)
    }
}

/// Returns the stamp of the page in `dist/` that is ready to publish.
pub fn published() -> Stamp {
    Stamp::new("dist", &project::dist())
}

/// Returns the stamp of the page in `dist/` that the gate builds, whose worker is not optimised.
pub fn for_gate() -> Stamp {
    Stamp::new("dist-of-gate", &project::dist())
}

/// Returns whether `dist/` holds either build of the shipped page, made from the present sources.
pub fn shipped_page_is_current() -> bool {
    published().is_current() || for_gate().is_current()
}

/// Returns when a source of the page last changed.
pub fn last_change() -> Option<SystemTime> {
    newest(&SOURCES.map(|name| project::root().join(name)))
}

fn newest(files: &[PathBuf]) -> Option<SystemTime> {
    files.iter().filter_map(|file| modified(file)).max()
}

/// Returns the latest modification time in a file or directory tree, ignoring its tests. Deleted
/// files count too, because deleting a file modifies its folder.
fn modified(file: &Path) -> Option<SystemTime> {
    let own_time = fs::metadata(file).and_then(|data| data.modified()).ok();
    let children = fs::read_dir(file)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path())
        .filter(|path| !path.ends_with("tests") && !path.ends_with("tests.rs"));
    own_time.max(newest(&children.collect::<Vec<_>>()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_has_the_mtime_of_its_newest_file_that_is_no_test() {
        let shell = project::shell().unwrap();
        let folder = shell.create_temp_dir().unwrap();
        let later = SystemTime::UNIX_EPOCH + std::time::Duration::from_secs(1 << 32);
        for (name, counts) in [
            ("tests/a.rs", false),
            ("src/tests.rs", false),
            ("src/a.rs", true),
        ] {
            let path = folder.path().join(name);
            shell.write_file(&path, "").unwrap();
            fs::File::create(path).unwrap().set_modified(later).unwrap();
            assert_eq!(modified(folder.path()) == Some(later), counts, "{name}");
        }
        assert_eq!(modified(Path::new("there-is-no-such-file")), None);
    }
}
