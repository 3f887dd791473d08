//! Unpacks zip archives in memory, within the limits on the number and size of their files.

use super::{FileReader, MAX_FILES, MAX_UNPACKED_MB, Submission, office, paths};
use quorumscope_engine::t;
use std::io::{Cursor, Read};
use zip::ZipArchive;
use zip::result::ZipError;

/// An open zip archive. Unpacked bytes and files count against the limits in `reader`.
pub(super) struct Archive<'a> {
    zip: ZipArchive<Cursor<&'a [u8]>>,
    pub(super) reader: &'a mut FileReader,
}

/// Returns the submissions in a zip archive or a zip-based office document.
pub(super) fn read(
    reader: &mut FileReader,
    file: &str,
    bytes: &[u8],
) -> Result<Vec<Submission>, String> {
    let zip = ZipArchive::new(Cursor::new(bytes));
    let zip =
        zip.map_err(|_| t!("the archive is damaged or cut short: download it again").to_owned())?;
    let mut archive = Archive { zip, reader };
    office::read(&mut archive, file).unwrap_or_else(|| archive.files(file))
}

/// Returns whether an operating system or an editor created this file, rather than a student.
fn is_litter(path: &str) -> bool {
    path.split(['/', '\\']).any(|part| {
        let hidden = part.starts_with('.') && part != "." && part != "..";
        hidden || part.starts_with("~$") || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(&part)
    })
}

impl Archive<'_> {
    pub(super) fn has(&self, name: &str) -> bool {
        self.zip.index_for_name(name).is_some()
    }

    /// Unpacks the file with this name, and fails if the archive lacks it.
    pub(super) fn named(&mut self, name: &str) -> Result<Vec<u8>, String> {
        self.unpack(self.zip.index_for_name(name).ok_or_else(office::damaged)?)
    }

    /// Returns the submissions in all files of the archive, in the order of the files' names.
    fn files(&mut self, file: &str) -> Result<Vec<Submission>, String> {
        let files_left = self.reader.files_left.checked_sub(self.zip.len());
        self.reader.files_left = files_left.ok_or_else(|| {
            t!(
                "the archive has more than {most} files: split it",
                most = MAX_FILES
            )
        })?;
        let name = |index| {
            let name = self.zip.name_for_index(index).and_then(Result::ok);
            (name.map_or_else(|| index.to_string(), String::from), index)
        };
        let mut names: Vec<(String, usize)> = (0..self.zip.len()).map(name).collect();
        names.retain(|(name, _)| !is_litter(name));
        names.sort();
        let mut found = Vec::new();
        for (name, index) in names {
            let path = format!("{file}/{name}");
            found.extend(match self.unpack(index) {
                Ok(bytes) => self.reader.file(&path, &bytes),
                Err(cause) => paths::attribute(&path, vec![Submission::unreadable(&path, cause)]),
            });
        }
        Ok(found)
    }

    /// Unpacks the file at `index`, and counts its size against the limit. An error is a message
    /// for the instructor.
    fn unpack(&mut self, index: usize) -> Result<Vec<u8>, String> {
        let damaged =
            || t!("the file is damaged in its archive: download the archive again").to_owned();
        let entry = self.zip.by_index(index).map_err(|error| match error {
            ZipError::UnsupportedArchive(_) | ZipError::CompressionMethodNotSupported(_) => {
                t!("the file is encrypted, or compressed in an unusual way: unpack it first")
                    .to_owned()
            }
            _ => damaged(),
        })?;
        let size = entry.size();
        if size > self.reader.bytes_left as u64 {
            return Err(t!(
                "the archive unpacks to more than {most} MB with this file: unpack it first",
                most = MAX_UNPACKED_MB
            ));
        }
        // Reading one byte past the declared size triggers the checksum test and detects a wrong
        // size.
        let mut bytes = Vec::new();
        let read = entry.take(size + 1).read_to_end(&mut bytes);
        self.reader.bytes_left = self.reader.bytes_left.saturating_sub(bytes.len());
        match read {
            Ok(length) if length as u64 == size => Ok(bytes),
            _ => Err(damaged()),
        }
    }
}
