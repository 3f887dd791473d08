//! Builds the page into `dist/`.

use crate::module::{self, Glue, Profile, Variant};
use crate::{project, site, split, tools, weight, words};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{env, fs};

/// What the page is made of.
const SOURCES: [&str; 10] = [
    "index.html",
    "languages",
    "Cargo.toml",
    "Cargo.lock",
    "core",
    "web",
    "files",
    "static",
    "xtask",
    "package-lock.json",
];

/// Builds the page; a release build also prints its download sizes.
pub(crate) fn build(profile: Profile) -> Result<()> {
    let started = SystemTime::now();
    if profile == Profile::Release {
        tools::npm_packages()?;
    }
    let parts = project::target().join("parts");
    // A part of an earlier build has no place in this one.
    let _ = fs::remove_dir_all(&parts);
    fs::create_dir_all(&parts)?;
    let built = module::page(Variant::Split, profile)?;
    println!("splitting the page into parts, and packing them");
    let (needs, bound) = rayon::join(
        || split::split(&built.page, &parts, profile),
        || {
            module::bind(&built.files, Glue::Module, "files", &parts, profile)?;
            words::catalogues()
        },
    );
    let needs = needs?;
    site::save(&bound?, &parts)?;
    site::write(&parts, &needs)?;
    match profile {
        Profile::Draft => println!("dist/ holds a draft build"),
        Profile::Release => {
            fs::copy(project::dist().join("index.html"), stamp())?;
            let stamp = fs::File::options().write(true).open(stamp())?;
            stamp.set_modified(started)?;
            println!("dist/ is ready for any static host");
            weight::print(&weight::weigh(&needs)?);
        }
    }
    Ok(())
}

/// Trunk's `post_build` hook: adds what Trunk does not build, the files module and the languages.
pub(crate) fn complete_for_trunk() -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").context("only Trunk runs this task")?;
    let profile = match env::var("TRUNK_PROFILE").as_deref() {
        Ok("release") => tools::npm_packages().map(|()| Profile::Release)?,
        _ => Profile::Draft,
    };
    let (built, folder) = (module::page(Variant::Whole, profile)?, Path::new(&folder));
    module::bind(&built.files, Glue::Module, "files", folder, profile)?;
    site::save(&words::catalogues()?, folder)
}

/// Builds the core for Node into `tests/wasm/pkg/`.
pub(crate) fn core_for_node(profile: Profile) -> Result<()> {
    tools::npm_packages()?;
    let folder = project::root().join("tests/wasm/pkg");
    let core = module::core(profile)?;
    module::bind(&core, Glue::Module, "quorumscope_in_wasm", &folder, profile)
}

/// Builds the page unless `dist/` holds a release build of the present sources.
pub(crate) fn fresh() -> Result<()> {
    let index = fs::read(project::dist().join("index.html")).ok();
    let ours = index.is_some() && index == fs::read(stamp()).ok();
    if ours && age(&stamp()) > last_change() {
        return Ok(());
    }
    build(Profile::Release)
}

/// A copy of the last release build's `index.html`, dated to the start of that build. It tells that
/// build from a draft or from Trunk's, which also go into `dist/`.
fn stamp() -> PathBuf {
    project::target().join("dist.stamp")
}

/// When a source of the page last changed.
pub(crate) fn last_change() -> Option<SystemTime> {
    newest(&SOURCES.map(|name| project::root().join(name)))
}

fn newest(files: &[PathBuf]) -> Option<SystemTime> {
    files.iter().filter_map(|file| age(file)).max()
}

/// When a file, or anything below a folder, last changed; a folder also changes when a file leaves.
fn age(file: &Path) -> Option<SystemTime> {
    let own = fs::metadata(file).and_then(|data| data.modified()).ok();
    let below = fs::read_dir(file)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path());
    own.max(newest(&below.collect::<Vec<_>>()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_as_young_as_its_youngest_file() {
        let source = project::root().join("xtask/src/page.rs");
        assert!(age(&project::root().join("xtask")) >= age(&source));
        assert_eq!(age(Path::new("there-is-no-such-file")), None);
    }
}
