//! `cargo xtask release`: builds the release artifacts into `release/`.
//!
//! | file | for |
//! |---|---|
//! | `site.zip` | any static host: unpack and serve; it has the primer, the figures and the manual |
//! | `quorumscope.html` | email, a USB stick or an upload: one file that opens offline |
//! | `scorm-1.2.zip`, `scorm-2004.zip` | a learning management system: the course, with scores |
//! | `SHA256SUMS` | checking them: `sha256sum --check SHA256SUMS` |

use crate::{archive, page, previews, scorm, single, sitemap, sums};
use anyhow::{Context, Result};
use std::fs;
use xtask::browser::{self, Selection};
use xtask::module::{Profile, Variant};
use xtask::{costs, manual, policy, project, site, words};

pub(crate) const SITE: &str = "site.zip";
pub(crate) const SINGLE: &str = "quorumscope.html";
/// The browser tests that open the downloads.
const TESTS: [&str; 6] = [
    "figures-folder",
    "manual",
    "primer",
    "release",
    "scorm",
    "smoke",
];

/// Builds all release artifacts, and tests them.
pub(crate) fn release(url: Option<&str>) -> Result<()> {
    words::check_complete()?;
    browser::CHROMIUM.ensure_installed()?;
    if url.is_none() {
        println!("without --url, most programs show no picture for a link to this site");
    }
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
    let site = folder.join("site");
    archive::unzip(&folder.join(SITE), &site)?;
    let files = TESTS.map(|name| Selection::whole(format!("{name}.test.mjs")));
    costs::step("release", || {
        browser::run_selected(&files, &site, Some(&folder))
    })
}

/// Builds the page with the manual and a preview page for each preset; `url` is where it is hosted.
pub(crate) fn published_site(url: Option<&str>) -> Result<()> {
    // The previews need this build of the core. Building it first lets the page's build use it to
    // write the chapters too.
    project::test_build("quorumscope")?;
    page::fresh(page::Purpose::Publishing)?;
    if let Some(url) = url {
        let index = project::dist().join("index.html");
        let html = policy::with_origin(&fs::read_to_string(&index)?, url);
        fs::write(index, previews::with_picture(&html, url))?;
        sitemap::write(&project::dist(), url)?;
    }
    page::add_figures(url)?;
    manual::add(&project::dist())?;
    previews::write(&project::dist(), url)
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
