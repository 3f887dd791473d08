//! `cargo xtask new-system`: writes a new system's crate, and registers it.
//!
//! The protocol is a copy of Echo, which every test build compiles. `xtask/templates/` has the
//! declarations and presets that a system needs in this repository. All files are first built in
//! memory, so that a refusal changes nothing on disk.

mod name;
mod registration;
mod scaffold;
pub(crate) mod trial;

use crate::regenerate;
use anyhow::{Context, Result, ensure};
use name::Name;
use std::path::Path;
use xshell::{Shell, cmd};
use xtask::project;

/// A file to write.
struct NewFile {
    /// The file's path from the workspace root.
    path: String,
    text: String,
}

/// Adds the system with this name to the checkout.
pub(crate) fn create(name: &str) -> Result<()> {
    let shell = project::shell()?;
    let name = Name::available(&shell, name)?;
    let new_files = scaffold::files(&shell, &name)?;
    let changed_files = registration::files(&shell, &name)?;
    for file in new_files.iter().chain(&changed_files) {
        shell.write_file(&file.path, &file.text)?;
    }
    shell.copy_file(
        scaffold::PICTURE,
        format!("docs/pictures/system-{name}.webp"),
    )?;
    link_licences(&project::root().join(name.folder()))?;
    complete(&shell, &name).with_context(|| {
        format!("{name} is registered; mend the error, and run `cargo xtask regenerate {name}`")
    })?;
    println!(
        "\nThe system is in {folder}/; start with src/node.rs and src/spec.rs.

Play it at ?preset={name}-normal: cargo xtask serve --watch
Run its tests and the contract: cargo xtask test {name}

docs/maintainers/system-crates.md has the rest.",
        folder = name.folder()
    );
    Ok(())
}

/// Updates the files that tools derive from the sources: the lock file, the formatting and the
/// generated files.
fn complete(shell: &Shell, name: &Name) -> Result<()> {
    // Update the lock file first, because the other commands run with `--locked`.
    cmd!(shell, "cargo update --workspace --offline").run()?;
    // The name affects the order of imports and the length of lines, so the copied code must be
    // reformatted.
    let package = name.package();
    cmd!(
        shell,
        "cargo fmt --package {package} --package quorumscope-systems"
    )
    .run()?;
    regenerate::run(&name.0)
}

/// Links the licence files into the crate's folder, since a packaged crate must contain them.
fn link_licences(folder: &Path) -> Result<()> {
    for licence in ["LICENSE-APACHE", "LICENSE-MIT"] {
        let original = Path::new("../../..").join(licence);
        #[cfg(unix)]
        std::os::unix::fs::symlink(original, folder.join(licence))?;
        #[cfg(not(unix))]
        std::fs::copy(folder.join(original), folder.join(licence))?;
    }
    Ok(())
}

/// Replaces the only occurrence of `old`. Fails for any other number of occurrences, which means
/// that the text has changed shape.
fn replace_once(text: &str, old: &str, new: &str) -> Result<String> {
    let count = text.matches(old).count();
    ensure!(count == 1, "expected {old:?} once, and found {count}");
    Ok(text.replace(old, new))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_or_repeated_anchor_is_an_error() {
        assert_eq!(replace_once("a b", "b", "c").unwrap(), "a c");
        assert!(replace_once("a", "b", "c").is_err());
        assert!(replace_once("b b", "b", "c").is_err());
    }
}
