//! File system helpers that recognise different paths to the same file, and replace a file
//! atomically.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Returns a canonical path, which is the same for all paths to a file. The file need not exist.
pub(super) fn identity(path: &Path) -> PathBuf {
    // Follow a symbolic link whose target does not exist yet. A cycle of links gives a different
    // error, so the recursion ends.
    if fs::metadata(path).is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
        && let Ok(target) = fs::read_link(path)
    {
        return identity(&path.with_file_name(target));
    }
    // For a file that does not exist, make its folder canonical instead.
    fs::canonicalize(path).unwrap_or_else(|_| match (path.parent(), path.file_name()) {
        (Some(folder), Some(name)) if folder.as_os_str().is_empty() => {
            identity(Path::new(".")).join(name)
        }
        (Some(folder), Some(name)) => identity(folder).join(name),
        _ => path.into(),
    })
}

/// Fails for a read-only file, which a rename would replace nonetheless.
pub(super) fn check_writable(path: &Path) -> io::Result<()> {
    if fs::metadata(path).is_ok_and(|old| old.permissions().readonly()) {
        Err(io::Error::other("is read-only"))
    } else {
        Ok(())
    }
}

/// Replaces a file atomically. The file keeps its permissions, and a symbolic link to it stays a
/// link.
pub(super) fn replace(path: &Path, mut contents: impl Read) -> io::Result<()> {
    check_writable(path)?;
    let target = identity(path);
    // A rename is atomic only within one file system, so the new file begins beside the old one.
    let folder = target.parent().ok_or(io::ErrorKind::IsADirectory)?;
    fs::create_dir_all(folder)?;
    // A temporary file is by default readable only by its owner, whereas a new result should follow
    // the umask.
    let mut partial = tempfile::Builder::new()
        .prefix(".quorumscope-")
        .suffix(".tmp")
        .make_in(folder, |name| File::create_new(name))?;
    let file = partial.as_file_mut();
    if let Ok(old) = fs::metadata(&target) {
        file.set_permissions(old.permissions())?;
    }
    io::copy(&mut contents, file)?;
    file.sync_all()?;
    Ok(partial.into_temp_path().persist(&target)?)
}
