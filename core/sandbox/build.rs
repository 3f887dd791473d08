//! Fetches the JavaScript engine and the polyfills, so that native builds can embed them.
//!
//! If either cannot be obtained, the build continues with a warning and an empty file. The sandbox
//! then reports what is missing when a program needs it.

use std::path::PathBuf;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    let variable = |name| env::var_os(name).unwrap_or_default();
    if variable("CARGO_CFG_TARGET_ARCH") == "wasm32" {
        return Ok(());
    }
    let root = PathBuf::from(variable("CARGO_MANIFEST_DIR")).join("../..");
    let out = PathBuf::from(variable("OUT_DIR"));
    let engine = quorumscope_quickjs::fetch(&root, &out).map(|package| package.wasm);
    let wasm = engine.unwrap_or_else(|error| without("the system `own`", &format!("{error:#}")));
    let polyfills = if wasm.is_empty() {
        Vec::new()
    } else {
        quorumscope_quickjs::fetch_polyfills(&root, &out).map_or_else(
            |error| without("the polyfill file of `own`", &format!("{error:#}")),
            |polyfills| polyfills.text.into(),
        )
    };
    fs::write(out.join("polyfills.txt"), polyfills)?;
    fs::write(out.join("quickjs.wasm"), wasm)
}

/// Warns that `what` is left out of the build, and returns the empty contents for its file.
fn without(what: &str, error: &str) -> Vec<u8> {
    println!("cargo::warning=building without {what}, which needs npm: {error}");
    for name in [
        "PATH",
        "CARGO_NET_OFFLINE",
        quorumscope_quickjs::PACKAGE_VARIABLE,
    ] {
        println!("cargo::rerun-if-env-changed={name}");
    }
    Vec::new()
}
