//! Builds the shipped page into `dist/`: optimized for size, and split into parts.

use crate::{licences, split, visits, weight};
use anyhow::Result;
use std::fs;
use std::path::PathBuf;
use std::time::SystemTime;
use xshell::cmd;
use xtask::module::{self, Glue, Modules, Profile, Variant};
use xtask::stamp::Stamp;
use xtask::{binaryen, lab, project, site, tools, words};

/// Builds the page, and prints its download sizes.
pub(crate) fn build() -> Result<()> {
    let started = SystemTime::now();
    licences::of_page()?;
    tools::npm_packages()?;
    let parts = project::target().join("parts");
    // Remove the parts of earlier builds.
    let _ = fs::remove_dir_all(&parts);
    fs::create_dir_all(&parts)?;
    let built = module::page(Variant::Split, Profile::Release)?;
    let (packed, others) = rayon::join(
        || pack(&built),
        || {
            lab::build(&parts)?;
            site::save(&words::catalogues()?, &parts)?;
            project::write_chapters(&parts)
        },
    );
    let shell = project::shell()?;
    for file in shell.read_dir(others.and(packed)?)? {
        shell.copy_file(file, &parts)?;
    }
    let glue = parts.join(visits::GLUE);
    cmd!(shell, "node xtask/src/minify.mjs {glue}").run()?;
    let needs = split::needs()?;
    site::write(&parts, &needs, &project::dist())?;
    visits::record(&needs)?;
    stamp().record(started)?;
    println!("dist/ is ready for any static host");
    weight::print(&weight::weigh(&needs)?);
    Ok(())
}

/// Splits, binds and optimizes the modules, unless they and the tools are unchanged. Returns the
/// folder of the result.
fn pack(built: &Modules) -> Result<PathBuf> {
    let (shell, folder) = (project::shell()?, split::scratch().join("packed"));
    let configuration = binaryen::CONFIGURATION.map(|name| project::root().join(name));
    let inputs = [&built.page, &built.worker, &std::env::current_exe()?];
    let done = split::scratch().join(site::digest_of(configuration.iter().chain(inputs))?);
    if !done.exists() {
        println!("splitting the page into parts, and packing them");
        shell.remove_path(split::scratch())?;
        shell.create_dir(&folder)?;
        let (page, worker) = rayon::join(
            || split::split(&built.page, &folder),
            || {
                module::bind(
                    &built.worker,
                    Glue::Module,
                    "worker",
                    &folder,
                    Profile::Release,
                )
            },
        );
        page.and(worker)?;
        fs::write(done, "")?;
    }
    Ok(folder)
}

/// Builds the page unless `dist/` holds a release build of the present sources.
pub(crate) fn fresh() -> Result<()> {
    if stamp().is_current() {
        Ok(())
    } else {
        build()
    }
}

fn stamp() -> Stamp {
    Stamp::new("dist", &project::dist())
}
