//! Adds the manual to a built site; `xtask/manual/` renders it.

use crate::project;
use anyhow::{Context, Result};
use std::path::Path;
use xshell::cmd;

/// The manual's folder, beside the page.
pub const FOLDER: &str = "manual";

/// The element of `index.html` that tells the page's help that the manual is available.
pub(crate) const LINK: &str = r#"<link rel="help" href="manual/">"#;

/// Builds the manual into the folder of a site, and links the page to it.
pub fn add(site: &Path) -> Result<()> {
    let shell = project::shell()?;
    let index = site.join("index.html");
    let page = shell.read_file(&index);
    let page = page.context("build the page first, with `cargo xtask build`")?;
    let folder = site.join(FOLDER);
    let program = project::test_build("quorumscope")?;
    cmd!(
        shell,
        "cargo run --locked --package xtask-manual -- {folder} {program}"
    )
    .run()?;
    if !page.contains(LINK) {
        shell.write_file(
            index,
            page.replacen("</head>", &format!("{LINK}</head>"), 1),
        )?;
    }
    println!("the manual is in {}", folder.display());
    Ok(())
}
