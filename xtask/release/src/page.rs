//! Builds the shipped page into `dist/`: optimized for size, and split into parts.

use crate::{licences, split, visits, weight};
use anyhow::Result;
use std::fs;
use std::time::SystemTime;
use xtask::module::{self, Glue, Profile, Variant};
use xtask::stamp::Stamp;
use xtask::{lab, project, site, tools, words};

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
    println!("splitting the page into parts, and packing them");
    let (needs, others) = rayon::join(
        || split::split(&built.page, &parts),
        || {
            module::bind(
                &built.worker,
                Glue::Module,
                "worker",
                &parts,
                Profile::Release,
            )?;
            lab::build(&parts)?;
            site::save(&words::catalogues()?, &parts)?;
            project::write_chapters(&parts)
        },
    );
    let needs = needs?;
    others?;
    site::write(&parts, &needs, &visits::precached(&needs), &project::dist())?;
    visits::record(&needs)?;
    stamp().record(started)?;
    println!("dist/ is ready for any static host");
    weight::print(&weight::weigh(&needs)?);
    Ok(())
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
