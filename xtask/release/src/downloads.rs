//! `cargo xtask release`: builds the release artifacts into `release/`.
//!
//! | file | for |
//! |---|---|
//! | `site.zip` | any static host: unpack and serve; it has the manual |
//! | `quorumscope.html` | email, a USB stick or an upload: one file that opens offline |
//! | `scorm-1.2.zip`, `scorm-2004.zip` | a learning management system: the course, with scores |
//! | `SHA256SUMS` | checking them: `sha256sum --check SHA256SUMS` |

use crate::{archive, page, previews, scorm, single, sums};
use anyhow::{Context, Result};
use std::fs;
use xtask::module::{Profile, Variant};
use xtask::{browser, manual, project, site, words};

pub(crate) const SITE: &str = "site.zip";
pub(crate) const SINGLE: &str = "quorumscope.html";
/// The browser tests that open the downloads.
const TESTS: [&str; 4] = ["manual", "release", "scorm", "smoke"];
/// The number of preset previews that are built for tests.
const FEW: usize = 2;

/// Builds all release artifacts, and tests them.
pub(crate) fn release(url: Option<&str>) -> Result<()> {
    words::check_complete()?;
    browser::CHROMIUM.ensure_installed()?;
    published_site(url)?;
    pack(url)?;
    test()
}

/// Copies the downloads out of the checkout, unpacks the site, and uses each in a browser.
pub(crate) fn test() -> Result<()> {
    let shell = project::shell()?;
    let scratch = shell.create_temp_dir()?;
    let folder = shell.create_dir(scratch.path().join("a user's folder"))?;
    for file in shell.read_dir(project::release())? {
        shell.copy_file(file, &folder)?;
    }
    archive::unzip(&folder.join(SITE), &folder.join("site"))?;
    browser::node(&shell)
        .env("RELEASED", &folder)
        .env("QUORUMSCOPE_PAGE", folder.join("site"))
        .args(["--test", "--test-concurrency=2", "--test-reporter=spec"])
        .args(TESTS.map(|name| format!("tests/browser/{name}.test.mjs")))
        .run()?;
    Ok(())
}

/// Builds the page with the manual and a preview page for each preset; false if there is no browser
/// for pictures.
pub(crate) fn published_site(url: Option<&str>) -> Result<bool> {
    page::fresh()?;
    if let Some(url) = url {
        let index = project::dist().join("index.html");
        fs::write(
            &index,
            xtask::policy::with_origin(&fs::read_to_string(&index)?, url),
        )?;
    }
    manual::add(&project::dist())?;
    previews::write(url, usize::MAX)
}

/// Builds the extra files that browser tests open: the single-file page, the manual and a few
/// previews.
pub(crate) fn for_tests() -> Result<()> {
    with_echo()?;
    manual::add(&project::dist())?;
    previews::write(None, FEW).map(drop)
}

/// Packages the built page into `release/`; `url` is where it is hosted.
fn pack(url: Option<&str>) -> Result<()> {
    let page = single::page(Variant::Whole, url, Profile::Release)?;
    let mut files = scorm::packages(&page)?;
    files.push((SITE.into(), archive::zip(&project::dist())?));
    files.push((SINGLE.into(), page.into_bytes()));
    let mut sums = String::new();
    for (name, bytes) in &files {
        sums.push_str(&sums::line(name, bytes));
        println!("release/{name}: {} kB", bytes.len() / 1000);
    }
    files.push((sums::FILE.into(), sums.into_bytes()));
    // Everything in the folder is published, so nothing may be left from an earlier build.
    let folder = project::release();
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    site::save(&files, &folder)
}

/// Builds the single-file page with the Echo test system, and its SCORM packages.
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
