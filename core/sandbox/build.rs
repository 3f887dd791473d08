//! Provides the JavaScript engine to native builds. If it cannot be had, the file is empty.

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
    let wasm = match quorumscope_quickjs::fetch(&root, &out) {
        Ok(package) => package.wasm,
        Err(error) => {
            println!(
                "cargo::warning=building without the system `own`, which needs npm: {error:#}"
            );
            for name in [
                "PATH",
                "CARGO_NET_OFFLINE",
                quorumscope_quickjs::PACKAGE_VARIABLE,
            ] {
                println!("cargo::rerun-if-env-changed={name}");
            }
            Vec::new()
        }
    };
    fs::write(out.join("quickjs.wasm"), wasm)
}
