//! Installs the tools that a build needs.

use crate::{browser, project};
use anyhow::{Context, Result};
use std::fs;
use xshell::cmd;

/// The target triple for browsers.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The name of the npm executable.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// Installs the tools of the quick test tier.
pub fn install_for_quick_tier() -> Result<()> {
    wasm_target()?;
    browser::CHROMIUM.ensure_installed()
}

/// Installs the wasm target with rustup, if it is missing.
pub fn wasm_target() -> Result<()> {
    let shell = project::shell()?;
    let folder = cmd!(shell, "rustc --print target-libdir --target {WASM}").quiet();
    let has_files =
        |folder: String| fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some());
    if folder.ignore_stderr().read().is_ok_and(has_files) {
        return Ok(());
    }
    let added = cmd!(shell, "rustup target add {WASM}").run();
    added.with_context(|| format!("Rust's {WASM} is missing, and getting it needs the network"))
}

/// Installs the packages in `package-lock.json`: QuickJS, its polyfills, CodeMirror, esbuild,
/// binaryen, linters, browser drivers and the accessibility checker.
pub fn npm_packages() -> Result<()> {
    let shell = project::shell()?;
    let mtime = |file: &str| {
        let data = fs::metadata(project::root().join(file));
        data.and_then(|data| data.modified()).ok()
    };
    // npm writes this hidden lock file at each installation. A missing file gives `None`, which
    // compares as older.
    if mtime("node_modules/.package-lock.json") >= mtime("package-lock.json") {
        return Ok(());
    }
    let offline = quorumscope_quickjs::npm_offline_flag();
    let installed = cmd!(shell, "{NPM} ci --no-fund --no-audit {offline...}").run();
    installed.context("npm's packages are missing: they need Node.js 26 or later, and the network")
}
