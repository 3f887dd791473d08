//! Uses the build dependencies, which are there only for their features: see `Cargo.toml`.

use {syn as _, syn2 as _};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
}
