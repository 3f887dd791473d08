//! Tells the linker to keep relocations when the feature `split` is on. The wasm splitter needs
//! them to divide the program into parts that are downloaded separately.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
