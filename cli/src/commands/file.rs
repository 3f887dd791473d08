//! The identity of files, and their replacement as a whole.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// One path for all the ways to a file, which need not exist.
pub(super) fn identity(path: &Path) -> PathBuf {
    // A link whose target does not exist yet. A cycle of links has another error.
    if fs::metadata(path).is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
        && let Ok(target) = fs::read_link(path)
    {
        return identity(&path.with_file_name(target));
    }
    fs::canonicalize(path).unwrap_or_else(|_| match (path.parent(), path.file_name()) {
        (Some(folder), Some(name)) if folder.as_os_str().is_empty() => {
            identity(Path::new(".")).join(name)
        }
        (Some(folder), Some(name)) => identity(folder).join(name),
        _ => path.into(),
    })
}

/// A hidden name for a temporary file of this process, on the file system of `path`.
pub(super) fn beside(path: &Path, extension: &str) -> PathBuf {
    identity(path).with_file_name(format!(".quorumscope-{}.{extension}", std::process::id()))
}

/// Fails for a read-only file, which a rename would replace nonetheless.
pub(super) fn check_writable(path: &Path) -> io::Result<()> {
    if fs::metadata(path).is_ok_and(|old| old.permissions().readonly()) {
        Err(io::Error::other("is read-only"))
    } else {
        Ok(())
    }
}

/// Writes a file whole or not at all. It keeps its permissions, and a link to it stays a link.
pub(super) fn replace(path: &Path, mut contents: impl Read) -> io::Result<()> {
    check_writable(path)?;
    let target = identity(path);
    target.parent().map(fs::create_dir_all).transpose()?;
    let partial = beside(&target, "tmp");
    let mut file = File::create_new(&partial)?;
    let write = || {
        if let Ok(old) = fs::metadata(&target) {
            file.set_permissions(old.permissions())?;
        }
        io::copy(&mut contents, &mut file)?;
        file.sync_all()?;
        drop(file);
        fs::rename(&partial, &target)
    };
    write().inspect_err(|_| {
        let _ = fs::remove_file(&partial);
    })
}
