//! `cargo xtask github`: publishes releases, and adds them to the site, through GitHub's program
//! `gh`.
//!
//! Besides the current page, the site serves every published release under `v/X.Y.Z/`. Each
//! deployment downloads those releases again, and checks that the site still fits on GitHub Pages.

use crate::downloads::{SINGLE, SITE};
use crate::{archive, sums};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;
use xshell::cmd;
use xtask::{project, site, words};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The most bytes of a site on GitHub Pages.
const PAGES_LIMIT: u64 = 1_000_000_000;

#[derive(clap::Subcommand)]
pub(crate) enum ReleaseStep {
    /// Check that a tag names this version, and that the translations are complete
    Check { tag: String },
    /// Publish release/ under this version's tag, and start a deployment of the site
    Publish,
    /// Add every published release to dist/, under v/X.Y.Z/
    AddReleases,
}

pub(crate) fn run(step: ReleaseStep) -> Result<()> {
    match step {
        ReleaseStep::Check { tag } => check_tag(&tag).and_then(|()| words::check_complete()),
        ReleaseStep::Publish => publish(),
        ReleaseStep::AddReleases => {
            add_releases(&project::dist()).and_then(|()| check_size(&project::dist(), PAGES_LIMIT))
        }
    }
}

/// Checks that the tag and `CITATION.cff` both name this crate's version.
fn check_tag(tag: &str) -> Result<()> {
    ensure!(
        tag == format!("v{VERSION}"),
        "the tag is {tag}, but Cargo.toml has version {VERSION}"
    );
    let citation = project::shell()?.read_file("CITATION.cff")?;
    let line = format!("version: {VERSION}");
    ensure!(
        citation.lines().any(|cited| cited == line),
        "CITATION.cff lacks `{line}`"
    );
    Ok(())
}

/// Creates a GitHub release from the files in `release/`, and starts a deployment of the site.
fn publish() -> Result<()> {
    let shell = project::shell()?;
    let folder = project::release();
    let mut files = Vec::new();
    let mut lines = String::new();
    for file in shell.read_dir(&folder)? {
        let (name, bytes) = site::read(&file)?;
        if name != sums::FILE && !name.starts_with('.') {
            lines += &sums::line(&name, &bytes);
            files.push(file);
        }
    }
    // Rewrite the sums, since the archives of the command line were added after they were written.
    let sums = folder.join(sums::FILE);
    shell.write_file(&sums, lines)?;
    // A release cannot be taken back and stays on the site for good, so first check that the site
    // will still fit.
    let site = shell.create_temp_dir()?;
    archive::unzip(&folder.join(SITE), site.path())?;
    add_releases(site.path())?;
    add(&folder, VERSION, site.path())?;
    check_size(site.path(), PAGES_LIMIT)?;
    cmd!(
        shell,
        "gh release create v{VERSION} --verify-tag --generate-notes {files...} {sums}"
    )
    .run()?;
    // By default only the default branch may deploy to Pages, so the deployment runs there.
    Ok(cmd!(shell, "gh workflow run pages.yml --ref main").run()?)
}

fn size_of(path: &Path) -> Result<u64> {
    if path.is_dir() {
        fs::read_dir(path)?
            .map(|entry| size_of(&entry?.path()))
            .sum()
    } else {
        Ok(fs::metadata(path)?.len())
    }
}

fn check_size(site: &Path, limit: u64) -> Result<()> {
    let size = size_of(site)?;
    ensure!(
        size <= limit,
        "the site would have {size} bytes, and GitHub Pages takes {limit}: remove {SITE} from a release that nobody has pinned"
    );
    Ok(())
}

/// Downloads every published release that has a site, and unpacks it into `site`.
fn add_releases(site: &Path) -> Result<()> {
    let shell = project::shell()?;
    // Oldest first, so that the newest single file ends up at the top.
    let list = cmd!(
        shell,
        "gh release list --limit 1000 --exclude-drafts --order asc"
    );
    let tags = list.args(["--json=tagName", "--jq=.[].tagName"]).read()?;
    let versions = tags.lines().filter_map(|tag| tag.strip_prefix('v'));
    for version in versions.filter(|version| version.split('.').count() >= 3) {
        let assets = cmd!(
            shell,
            "gh release view v{version} --json=assets --jq=.assets[].name"
        )
        .read()?;
        if !assets.lines().any(|name| name == SITE) {
            eprintln!("warning: release v{version} has no {SITE}, and gets no page");
            continue;
        }
        let scratch = shell.create_temp_dir()?;
        let folder = scratch.path();
        cmd!(shell, "gh release download v{version} --dir {folder}")
            .args([SITE, SINGLE, sums::FILE].map(|name| format!("--pattern={name}")))
            .run()?;
        add(folder, version, site).with_context(|| format!("release v{version}"))?;
    }
    Ok(())
}

/// Verifies a release's downloads, and copies them into the site under `v/VERSION/`. The
/// single-file page also replaces the copy at the site's root.
fn add(downloads: &Path, version: &str, site: &Path) -> Result<()> {
    let [zip, single] = [SITE, SINGLE].map(|name| downloads.join(name));
    sums::check(&zip)?;
    sums::check(&single)?;
    let folder = site.join("v").join(version);
    archive::unzip(&zip, &folder)?;
    fs::copy(&single, folder.join(SINGLE))?;
    fs::copy(&single, site.join(SINGLE))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_tag_of_this_version_is_accepted() {
        check_tag(&format!("v{VERSION}")).unwrap();
        assert!(check_tag(VERSION).is_err() && check_tag("v0.0.1").is_err());
    }

    #[test]
    fn a_release_joins_the_site_unless_it_is_damaged() {
        let shell = project::shell().unwrap();
        let scratch = shell.create_temp_dir().unwrap();
        let folder = scratch.path();
        let site = scratch.path().join("site");
        shell.change_dir(folder);
        shell.write_file("old/a/b.js", "part").unwrap();
        let zip = archive::zip(&folder.join("old")).unwrap();
        let lines = sums::line(SITE, &zip) + &sums::line(SINGLE, b"whole");
        shell.write_file(sums::FILE, lines).unwrap();
        shell.write_file(SITE, zip).unwrap();
        shell.write_file(SINGLE, "damaged").unwrap();
        assert!(add(folder, "1.2.3", &site).is_err() && !site.exists());
        shell.write_file(SINGLE, "whole").unwrap();
        add(folder, "1.2.3", &site).unwrap();
        let files = ["v/1.2.3/a/b.js", "v/1.2.3/quorumscope.html", SINGLE];
        let texts = files.map(|file| shell.read_file(site.join(file)).unwrap());
        assert_eq!(texts, ["part", "whole", "whole"]);
        assert!(check_size(&site, 14).is_ok() && check_size(&site, 13).is_err());
    }
}
