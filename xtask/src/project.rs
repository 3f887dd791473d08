//! Locates the project's folders, and runs commands and the project's own tools in its root.

use anyhow::Result;
use std::path::{Path, PathBuf};
use xshell::{Shell, cmd};

/// Returns the workspace root.
pub fn root() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().unwrap_or(here).to_path_buf()
}

/// Returns a shell whose working directory is the workspace root.
pub fn shell() -> Result<Shell> {
    let shell = Shell::new()?;
    shell.change_dir(root());
    crate::incremental::configure(&shell);
    crate::costs::configure(&shell);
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

/// Writes the chapter files into a folder that has the catalogues; see `xtask/course/`.
pub fn write_chapters(folder: &Path, is_published: bool) -> Result<()> {
    if is_published {
        return course_tool(&[folder]);
    }
    // The gate draws no stills, so it can reuse the tests' build of the core and the model instead
    // of making another.
    Ok(shell()?
        .cmd(test_build("xtask-course")?)
        .arg(folder)
        .run()?)
}

/// Runs an optimized `xtask/course` with these folders.
pub(crate) fn course_tool(folders: &[&Path]) -> Result<()> {
    let shell = shell()?;
    let program = cmd!(
        shell,
        "cargo run --locked --profile drawing --package xtask-course --"
    );
    Ok(program.args(folders).run()?)
}

/// Builds the CLI with the test profile, runs it and returns its output.
pub fn quorumscope(words: &[&str]) -> Result<String> {
    Ok(shell()?
        .cmd(test_build("quorumscope")?)
        .args(words)
        .read()?)
}

/// Builds a program as `cargo test` does, and returns its path.
pub fn test_build(program: &str) -> Result<PathBuf> {
    let shell = shell()?;
    // An example among the targets enables the features of dev-dependencies, as a test does.
    cmd!(
        shell,
        "cargo build --locked --profile test --bin {program} --example report"
    )
    .run()?;
    Ok(target().join("debug").join(program))
}

/// Returns the folder of the built site.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Returns the folder of the release artifacts.
pub fn release() -> PathBuf {
    root().join("release")
}

/// Returns Cargo's target directory, which is found from this executable's path in its `debug`
/// folder.
pub fn target() -> PathBuf {
    let exe = std::env::current_exe().unwrap_or_default();
    exe.ancestors()
        .nth(2)
        .map_or_else(|| root().join("target"), PathBuf::from)
}
