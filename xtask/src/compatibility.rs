//! Checks that other programs can rely on the core: old ones compile, and the crates can be packaged.

use crate::project;
use anyhow::{Context, Result, ensure};
use xshell::cmd;

/// The commit whose programs must compile unchanged against the present core.
const BASELINE: &str = "5255772";
/// Those programs: the command line, and a system that is defined outside the core.
const PROGRAMS: [&str; 2] = ["cli", "tests/echo"];

/// Runs both checks.
pub(crate) fn check() -> Result<()> {
    old_programs_compile()?;
    let shell = project::shell()?;
    let packages = "-p quorumscope-core -p quorumscope".split(' ');
    cmd!(
        shell,
        "cargo package {packages...} --locked --allow-dirty --no-verify"
    )
    .run()?;
    Ok(())
}

fn old_programs_compile() -> Result<()> {
    let shell = project::shell()?;
    let folder = project::target().join("compatibility");
    let listed = cmd!(shell, "git ls-tree -r --name-only {BASELINE} {PROGRAMS...}")
        .read()
        .with_context(|| format!("commit {BASELINE} is missing: run `git fetch --unshallow`"))?;
    let old = |file: &str| cmd!(shell, "git show {BASELINE}:{file}").quiet().read();
    for file in listed.lines() {
        shell.write_file(folder.join(file), old(file)?)?;
    }
    let core = project::root().join("core");
    let manifest = workspace(&old("Cargo.toml")?, &core.to_string_lossy())?;
    shell.write_file(folder.join("Cargo.toml"), manifest)?;
    shell.copy_file("Cargo.lock", &folder)?;
    shell.change_dir(folder);
    let target = project::target();
    cmd!(
        shell,
        "cargo check --workspace --all-targets --target-dir {target}"
    )
    .env("CARGO_PROFILE_DEV_DEBUG", "false")
    .run()?;
    Ok(())
}

/// The old workspace manifest with only [`PROGRAMS`] as members, and with the core at `core`.
fn workspace(old: &str, core: &str) -> Result<String> {
    const OLD_CORE: &str = "path = \"core\"";
    ensure!(
        old.contains(OLD_CORE),
        "the manifest does not name the core"
    );
    let lines = old.lines().map(|line| match line.split_once(" = ") {
        Some((key @ ("members" | "default-members"), _)) => format!("{key} = {PROGRAMS:?}\n"),
        _ => line.replace(OLD_CORE, &format!("path = {core:?}")) + "\n",
    });
    Ok(lines.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_old_programs_use_the_present_core() {
        let old = "members = [\"core\", \"web\"]\nquorumscope-core = { path = \"core\" }\n";
        assert_eq!(
            workspace(old, "/now/core").unwrap(),
            "members = [\"cli\", \"tests/echo\"]\nquorumscope-core = { path = \"/now/core\" }\n"
        );
        assert!(workspace("members = []", "/now/core").is_err());
    }
}
