//! Gets the tools that a build needs, into folders of the project's own.

use crate::{browser, project};
use anyhow::{Context, Result};
use std::fs;
use xshell::cmd;

/// What Rust calls the browser's machine.
pub const WASM: &str = "wasm32-unknown-unknown";

/// npm by the name that the system starts it by.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// What the quick tier needs.
pub fn quick() -> Result<()> {
    wasm_target()?;
    browser::CHROMIUM.get()
}

/// The standard library for wasm, by rustup.
pub fn wasm_target() -> Result<()> {
    let shell = project::shell()?;
    let folder = cmd!(shell, "rustc --print target-libdir --target {WASM}").quiet();
    let there = |folder: String| fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some());
    if folder.ignore_stderr().read().is_ok_and(there) {
        return Ok(());
    }
    let added = cmd!(shell, "rustup target add {WASM}").run();
    added.with_context(|| format!("Rust's {WASM} is missing, and getting it needs the network"))
}

/// Binaryen, the linters, the browser drivers and the accessibility checker, as `package-lock.json` names them.
pub fn npm_packages() -> Result<()> {
    let shell = project::shell()?;
    let age = |file: &str| {
        let data = fs::metadata(project::root().join(file));
        data.and_then(|data| data.modified()).ok()
    };
    if age("node_modules/.package-lock.json") >= age("package-lock.json") {
        return Ok(());
    }
    let got = cmd!(shell, "{NPM} ci --no-fund --no-audit").run();
    got.context("npm's packages are missing: they need Node.js 20 or later, and the network")
}
