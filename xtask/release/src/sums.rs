//! Writes and checks the file `SHA256SUMS`, in the format of `sha256sum`.

use anyhow::{Result, ensure};
use sha2::{Digest, Sha256};
use std::fs;
use std::path::Path;
use xtask::site;

pub(crate) const FILE: &str = "SHA256SUMS";

/// Returns the checksum line for one file.
pub(crate) fn line(name: &str, bytes: &[u8]) -> String {
    let digest = Sha256::digest(bytes);
    let hex: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
    format!("{hex}  {name}\n")
}

/// Fails unless the `SHA256SUMS` beside a file contains that file's checksum.
pub(crate) fn check(file: &Path) -> Result<()> {
    let (name, bytes) = site::read(file)?;
    let sums = fs::read_to_string(file.with_file_name(FILE))?;
    ensure!(
        sums.contains(&line(&name, &bytes)),
        "{name} does not match {FILE}"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn sums_are_those_of_sha256sum() {
        assert_eq!(
            super::line("empty", b""),
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855  empty\n"
        );
    }
}
