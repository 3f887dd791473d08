//! The test step `new-system`: runs `cargo xtask new-system` in a copy of the checkout, and then
//! runs the checks there.

use anyhow::Result;
use std::path::Path;
use xshell::{Shell, cmd};
use xtask::project;

// Not a system: only the copy has it.
const NAME: &str = "parrot";

/// Adds a system to the copy, which must then pass its own checks, the lints and the quick tier.
pub(crate) fn test() -> Result<()> {
    let copy = project::target().join("new-system");
    let shell = project::shell()?;
    shell.create_dir(&copy)?;
    shell.change_dir(&copy);
    mirror(&shell, &copy)?;
    // Programs hold the path of their checkout, so the copy must not share a build with it.
    shell.set_var("CARGO_TARGET_DIR", copy.join("target"));
    cmd!(shell, "cargo xtask new-system {NAME}").run()?;
    cmd!(shell, "cargo xtask test {NAME}").run()?;
    cmd!(
        shell,
        "cargo clippy --locked --package quorumscope-{NAME} --all-targets -- -D warnings"
    )
    .run()?;
    cmd!(shell, "cargo xtask test").run()?;
    Ok(())
}

/// Updates the copy to the present files of the checkout. Unchanged files keep their modification
/// times and ignored files stay, so that a second run compiles little.
fn mirror(shell: &Shell, copy: &Path) -> Result<()> {
    let root = project::root();
    let repository = copy.join(".git");
    cmd!(shell, "git init --quiet").run()?;
    cmd!(
        shell,
        "git -C {root} --git-dir {repository} --work-tree {root} add --all"
    )
    .run()?;
    cmd!(shell, "git update-index -q --refresh").run()?;
    cmd!(shell, "git checkout-index --all --force").run()?;
    cmd!(shell, "git clean --quiet --force -d").run()?;
    Ok(())
}
