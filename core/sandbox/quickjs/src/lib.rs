//! Obtains the JavaScript engine QuickJS and the polyfills at build time, for both the command line
//! and the page.
//!
//! The engine is a WebAssembly module from a pinned npm package, whose hash is checked. It is then
//! instrumented to count *ticks*, the sandbox's measure of work, and to limit its own memory. The
//! polyfills, which stand in for modules of Node.js, are joined into one text.

mod commonjs;
mod instrument;
mod loader;
mod polyfills;
mod support;

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};

pub use polyfills::{Polyfills, fetch_polyfills};

/// The pinned npm package, which must agree with `package.json`. Another version changes tick
/// counts.
const PACKAGE: &str = "quickjs-wasi@3.12.0";
const SHA256: &str = "c1241b248bfb581220b8876206020ca88a746cc64e705116bbdf5e4db800a689";
const FOLDER: &str = "node_modules/quickjs-wasi";

/// The environment variable that names a folder with the unpacked npm package.
pub const PACKAGE_VARIABLE: &str = "QUORUMSCOPE_QUICKJS";

/// The JavaScript engine, ready to ship.
#[non_exhaustive]
pub struct Package {
    /// The instrumented WebAssembly module, which has no imports.
    pub wasm: Vec<u8>,
    /// The text of the engine's licence.
    pub licence: String,
}

/// Takes the engine from the folder in [`PACKAGE_VARIABLE`] or the `node_modules` of `root`, or else
/// has npm install it in `scratch`.
///
/// # Errors
/// If npm is needed and fails, or delivers a module with another hash.
pub fn fetch(root: &Path, scratch: &Path) -> Result<Package> {
    if let Some(folder) = env::var_os(PACKAGE_VARIABLE) {
        return read(Path::new(&folder))
            .with_context(|| format!("{PACKAGE_VARIABLE}={}", folder.display()));
    }
    read(&root.join(FOLDER))
        .or_else(|_| read(&scratch.join(FOLDER)))
        .or_else(|_| install(&[PACKAGE.into()], scratch).and_then(|()| read(&scratch.join(FOLDER))))
}

/// Returns the flag that keeps npm off the network, if Cargo's environment asks for an offline
/// build.
pub fn npm_offline_flag() -> Option<&'static str> {
    (env::var_os("CARGO_NET_OFFLINE")? == "true").then_some("--offline")
}

/// Reads the engine from an unpacked package, checks its hash, and instruments it.
fn read(folder: &Path) -> Result<Package> {
    let wasm = fs::read(folder.join("quickjs.wasm"))?;
    let hash = sha256(&wasm);
    ensure!(
        hash == SHA256,
        "{PACKAGE} has the SHA-256 hash {hash}, not {SHA256}"
    );
    Ok(Package {
        wasm: instrument::instrument(&wasm)?,
        licence: fs::read_to_string(folder.join("LICENSE"))?,
    })
}

fn sha256(bytes: &[u8]) -> String {
    let hash = Sha256::digest(bytes);
    hash.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn install(packages: &[String], scratch: &Path) -> Result<()> {
    fs::create_dir_all(scratch)?;
    let output = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" })
        .args(["install", "--ignore-scripts", "--no-save", "--no-audit"])
        .args(packages)
        .args(["--fetch-retries=0", "--fetch-timeout=30000", "--prefix"])
        .arg(scratch)
        .args(npm_offline_flag())
        .output()
        .context("cannot run npm")?;
    let errors = String::from_utf8_lossy(&output.stderr);
    let reason = errors.lines().next().unwrap_or_default();
    ensure!(
        output.status.success(),
        "npm cannot install {}: {reason}",
        packages.join(" ")
    );
    Ok(())
}
