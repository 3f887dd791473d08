//! Where things are in this project, and the shell at its top.

use anyhow::Result;
use std::path::{Path, PathBuf};
use xshell::{Shell, cmd};

/// The top of the project.
pub fn root() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().unwrap_or(here).to_path_buf()
}

/// Runs programs, reads and writes files at the top of the project.
pub fn shell() -> Result<Shell> {
    let shell = Shell::new()?;
    shell.change_dir(root());
    Ok(shell)
}

/// Compiles the release tools if necessary, and runs a task of `xtask/release/src/main.rs`.
pub fn release_tools<'a>(arguments: impl IntoIterator<Item = &'a str>) -> Result<()> {
    let shell = shell()?;
    cmd!(
        shell,
        "cargo run --locked --package xtask-release -- {arguments...}"
    )
    .run()?;
    Ok(())
}

/// The output of our command line, as `cargo test` builds it.
pub fn quorumscope(words: &[&str]) -> Result<String> {
    let shell = shell()?;
    // An example among the targets enables the features of dev-dependencies, as a test does.
    let targets = ["--bin=quorumscope", "--example=report"];
    cmd!(shell, "cargo build --profile test {targets...}").run()?;
    let program = target().join("debug/quorumscope");
    Ok(cmd!(shell, "{program} {words...}").read()?)
}

/// The finished page.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// What is released.
pub fn release() -> PathBuf {
    root().join("release")
}

/// Where cargo builds; we ourselves run from its `debug` folder.
pub fn target() -> PathBuf {
    let own = std::env::current_exe().unwrap_or_default();
    own.ancestors()
        .nth(2)
        .map_or_else(|| root().join("target"), PathBuf::from)
}
