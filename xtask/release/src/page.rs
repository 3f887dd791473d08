//! Builds the shipped page into `dist/`, optimised for size and split into parts.
//!
//! The page's wasm is split and packed while the worker, the translations and the chapters are
//! built in parallel. Splitting is skipped if its inputs are unchanged, and a stamp lets [`fresh`]
//! skip the whole build.

use crate::{licences, split, visits, weight};
use anyhow::Result;
use std::fs;
use std::path::PathBuf;
use std::time::SystemTime;
use xshell::cmd;
use xtask::module::{self, Glue, Profile, Variant};
use xtask::primer::gallery;
use xtask::stamp::{self, Stamp};
use xtask::{binaryen, lab, project, site, tools, words};

/// What a build is for. Both purposes give the same page, but differ in the worker.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Publishing,
    /// A build for the checks. The worker, which has no size limit, is left as the compiler made
    /// it.
    Gate,
}

/// Builds the page, and prints its download sizes.
pub(crate) fn build(purpose: Purpose) -> Result<()> {
    let started = SystemTime::now();
    licences::of_page()?;
    tools::npm_packages()?;
    let parts = parts();
    // Remove the parts of earlier builds.
    let _ = fs::remove_dir_all(&parts);
    fs::create_dir_all(&parts)?;
    let built = module::page(Variant::Split, Profile::Release)?;
    let (packed, other_parts) = rayon::join(
        || pack(&built.page),
        || {
            let profile = match purpose {
                Purpose::Publishing => Profile::Release,
                Purpose::Gate => Profile::Draft,
            };
            module::bind(&built.worker, Glue::Module, "worker", &parts, profile)?;
            lab::build(&parts)?;
            site::save(&words::catalogues()?, &parts)?;
            project::write_chapters(&parts, matches!(purpose, Purpose::Publishing))
        },
    );
    let shell = project::shell()?;
    // Fail if either branch has failed, and otherwise copy the packed files.
    for file in shell.read_dir(other_parts.and(packed)?)? {
        shell.copy_file(file, &parts)?;
    }
    let glue = parts.join(visits::GLUE);
    cmd!(shell, "node xtask/src/minify.mjs {glue}").run()?;
    let needs = split::needs()?;
    site::write(&parts, &needs, &project::dist())?;
    visits::record(&needs)?;
    stamp(purpose).record(started)?;
    match purpose {
        Purpose::Publishing => println!("dist/ is ready for any static host"),
        Purpose::Gate => println!("dist/ has a large worker; to publish, run `cargo xtask build`"),
    }
    weight::print(&weight::weigh(&needs)?);
    Ok(())
}

fn parts() -> PathBuf {
    project::target().join("parts")
}

/// Adds `figures/` to the built page; `url` is where it is hosted.
pub(crate) fn add_figures(url: Option<&str>) -> Result<()> {
    gallery::add(&project::dist(), &parts(), url)
}

/// Splits, binds and optimizes the page's module, unless it and the tools are unchanged. Returns the
/// folder of the result.
fn pack(page: &PathBuf) -> Result<PathBuf> {
    let shell = project::shell()?;
    let folder = split::scratch().join("packed");
    let configuration = binaryen::CONFIGURATION.map(|name| project::root().join(name));
    let inputs = [page, &std::env::current_exe()?];
    // An empty file, named after the digest of all inputs, marks a finished split.
    let marker = split::scratch().join(site::digest_of(configuration.iter().chain(inputs))?);
    if !marker.exists() {
        println!("splitting the page into parts, and packing them");
        shell.remove_path(split::scratch())?;
        shell.create_dir(&folder)?;
        split::split(page, &folder)?;
        fs::write(marker, "")?;
    }
    Ok(folder)
}

/// Builds the page unless `dist/` holds a build of the present sources that serves this purpose.
pub(crate) fn fresh(purpose: Purpose) -> Result<()> {
    if stamp(purpose).is_current() || stamp(Purpose::Publishing).is_current() {
        Ok(())
    } else {
        build(purpose)
    }
}

fn stamp(purpose: Purpose) -> Stamp {
    match purpose {
        Purpose::Publishing => stamp::published(),
        Purpose::Gate => stamp::for_gate(),
    }
}
