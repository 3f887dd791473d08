//! Builds the files that are made from npm's packages: the JavaScript engine, its polyfills and the
//! code editor, which only the system `own` loads, the land of the world map, and the typeface.

use crate::{project, site, tools, typeface};
use anyhow::Result;
use std::path::Path;
use xshell::cmd;

/// The file of the JavaScript engine.
pub const ENGINE: &str = "quickjs.wasm";
/// The file with the modules of Node.js for programs.
pub const POLYFILLS: &str = "polyfills.txt";
/// The file of the code editor.
pub const EDITOR: &str = "editor.js";
/// The file with the outlines of the land.
pub const LAND: &str = "land.bin";
/// The file with the licences of the engine, the polyfills, the editor and the land.
pub const LICENCES: &str = "lab-licences.txt";
/// The copyright notices that the engine's package omits.
const NOTICE: &str = include_str!("../quickjs-notice.txt");

/// Returns the files that run users' programs, and their licence notices.
pub fn engine() -> Result<(Vec<site::File>, String)> {
    let root = project::root();
    let scratch = project::target().join("quickjs");
    let engine = quorumscope_quickjs::fetch(&root, &scratch)?;
    let polyfills = quorumscope_quickjs::fetch_polyfills(&root, &scratch)?;
    let licences = format!(
        "==== quickjs-wasi ====\n\n{}\n{NOTICE}\n{}",
        engine.licence, polyfills.licences
    );
    let files = vec![
        (ENGINE.into(), engine.wasm),
        (POLYFILLS.into(), polyfills.text.into()),
    ];
    Ok((files, licences))
}

/// Returns the file with the outlines of the land, and its licence notice.
pub fn land() -> Result<(site::File, String)> {
    tools::npm_packages()?;
    let shell = project::shell()?;
    let file = project::target().join(LAND);
    let licence = cmd!(shell, "node xtask/src/land.mjs {file}").read()?;
    Ok(((LAND.into(), shell.read_binary_file(file)?), licence))
}

/// Writes all files that are made from npm's packages, and their licences, into `folder`.
pub fn build(folder: &Path) -> Result<()> {
    tools::npm_packages()?;
    let (mut files, licences) = engine()?;
    let shell = project::shell()?;
    let editor = folder.join(EDITOR);
    let editor_licences = cmd!(shell, "node xtask/src/bundle.mjs {editor}").read()?;
    let (land, notice) = land()?;
    let all_notices = format!("{licences}\n{editor_licences}\n\n{notice}\n");
    files.extend([land, (LICENCES.into(), all_notices.into())]);
    // A package of lessons without a lab drops `LICENCES`, so the typeface has a notice of its own.
    let (font, font_notice) = typeface::read()?;
    files.extend([font, (typeface::LICENCE.into(), font_notice.into())]);
    site::save(&files, folder)
}

/// Like [`build`], but only warns if npm's packages cannot be installed.
pub fn build_if_possible(folder: &Path) -> Result<()> {
    if let Err(error) = tools::npm_packages() {
        eprintln!(
            "warning: the labs, the land of the map and the typeface are left out of the page, because {error}"
        );
        return Ok(());
    }
    build(folder)
}
