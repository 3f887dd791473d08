//! Installs the Cargo plugins that only maintainers need into the project's folder.

use anyhow::{Context, Result};
use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;
use xshell::cmd;
use xtask::project;

/// Returns a program's path, after installing the program if necessary. A prebuilt package from
/// conda-forge is tried first, and then `cargo install` with these `flags`.
pub(crate) fn install(name: &str, version: &str, flags: &[&str]) -> Result<PathBuf> {
    let shell = project::shell()?;
    let tools = project::root().join(".tools/programs");
    let prefix = tools.join(name);
    let file = format!("bin/{name}{EXE_SUFFIX}");
    // Look for this version on the `PATH`, and in the folders that Cargo and micromamba install
    // into.
    let find = || {
        [name.into(), tools.join(&file), prefix.join(&file)]
            .into_iter()
            .find(|program| {
                let found = cmd!(shell, "{program} --version").ignore_stderr().read();
                found.is_ok_and(|found| found.ends_with(version))
            })
    };
    let prebuilt = cmd!(
        shell,
        "micromamba create --yes --prefix {prefix} --channel conda-forge {name}={version}"
    );
    if find().is_none() && prebuilt.ignore_stderr().run().is_err() {
        cmd!(
            shell,
            "cargo install {name} --version {version} --locked --debug --root {tools}"
        )
        .arg("--config=profile.dev.debug=false")
        .args(flags)
        .run()?;
    }
    find().with_context(|| format!("install {name} {version}, and put it on the PATH"))
}
