//! Builds the files that only the system `own` loads: the JavaScript engine and the code editor.

use crate::{project, site, tools};
use anyhow::Result;
use std::path::Path;
use xshell::cmd;

/// The file of the JavaScript engine.
pub const ENGINE: &str = "quickjs.wasm";
/// The file of the code editor.
pub const EDITOR: &str = "editor.js";
/// The file with the licences of both.
pub const LICENCES: &str = "lab-licences.txt";
/// The copyright notices that the engine's package omits.
const NOTICE: &str = include_str!("../quickjs-notice.txt");

/// The JavaScript engine's module, and its licence notice.
pub fn engine() -> Result<(Vec<u8>, String)> {
    let engine = quorumscope_quickjs::fetch(&project::root(), &project::target().join("quickjs"))?;
    Ok((
        engine.wasm,
        format!("==== quickjs-wasi ====\n\n{}\n{NOTICE}", engine.licence),
    ))
}

/// Writes the three files into `folder`.
pub fn build(folder: &Path) -> Result<()> {
    tools::npm_packages()?;
    let (wasm, licence) = engine()?;
    let (shell, editor) = (project::shell()?, folder.join(EDITOR));
    let bundled = cmd!(shell, "node xtask/src/bundle.mjs {editor}").read()?;
    let licences = format!("{licence}\n{bundled}\n");
    let files = [(ENGINE.into(), wasm), (LICENCES.into(), licences.into())];
    site::save(&files, folder)
}

/// Like [`build`], but only warns if npm's packages cannot be installed.
pub fn build_if_possible(folder: &Path) -> Result<()> {
    if let Err(error) = tools::npm_packages() {
        eprintln!("warning: the labs are left out of the page, because {error}");
        return Ok(());
    }
    build(folder)
}
