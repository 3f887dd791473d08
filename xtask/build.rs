//! An empty build script. It exists so that Cargo uses the build dependencies, which are listed
//! only for their features (see `Cargo.toml`).

use {syn as _, syn2 as _};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
}
