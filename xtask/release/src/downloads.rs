//! `cargo xtask release`: what people download, in `release/`.
//!
//! | file | for |
//! |---|---|
//! | `site.zip` | any static host: unpack and serve |
//! | `quorumscope.html` | mail, a stick, an upload: one file that opens by a double click |
//! | `scorm-1.2.zip`, `scorm-2004.zip` | a learning management system: the course, with scores |
//! | `SHA256SUMS` | checking them: `sha256sum --check SHA256SUMS` |

use crate::{archive, page, previews, scorm, single};
use anyhow::{Context, Result};
use sha2::{Digest, Sha256};
use std::fs;
use xtask::module::{Profile, Variant};
use xtask::{browser, project, site, words};

/// So many presets have their previews where only tests look at them.
const FEW: usize = 2;

/// Builds everything that is released, and tries it where there is a browser.
pub(crate) fn release(url: Option<&str>) -> Result<()> {
    words::check_complete()?;
    let seen = site_with_previews(url)?;
    pack(url)?;
    if seen { browser::released() } else { Ok(()) }
}

/// Builds the page with a preview page for each preset; false if there is no browser for pictures.
pub(crate) fn site_with_previews(url: Option<&str>) -> Result<bool> {
    page::fresh()?;
    previews::write(url, usize::MAX)
}

/// What the tests of the page look at beside it: the one file, and a few previews.
pub(crate) fn for_tests() -> Result<()> {
    with_echo()?;
    previews::write(None, FEW).map(drop)
}

/// Packs the built page, which is also at `url`.
fn pack(url: Option<&str>) -> Result<()> {
    let page = single::page(Variant::Whole, url, Profile::Release)?;
    let mut files = scorm::packages(&page)?;
    files.push(("site.zip".into(), archive::zip(&project::dist())?));
    files.push(("quorumscope.html".into(), page.into_bytes()));
    let mut sums = String::new();
    for (name, bytes) in &files {
        sums.push_str(&line(name, bytes));
        println!("release/{name}: {} kB", bytes.len() / 1000);
    }
    files.push(("SHA256SUMS".into(), sums.into_bytes()));
    // Everything in the folder is published, so nothing may be left from an earlier build.
    let folder = project::release();
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    site::save(&files, &folder)
}

/// The page as one file, with the tests' second system in it, and the SCORM packages of that page.
pub(crate) fn with_echo() -> Result<()> {
    let page = single::page(Variant::WithEcho, None, Profile::Draft)?;
    let mut files = scorm::packages(&page)?;
    files.push(("echo.html".into(), page.into_bytes()));
    for (name, bytes) in files {
        let file = project::target().join(name);
        fs::write(&file, bytes).with_context(|| file.display().to_string())?;
    }
    Ok(())
}

/// A line as `sha256sum` writes and checks it.
fn line(name: &str, bytes: &[u8]) -> String {
    let digest = Sha256::digest(bytes);
    let hex: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
    format!("{hex}  {name}\n")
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
