//! Checks that other programs can rely on the core: old ones compile, and the crates can be packaged.

use crate::project;
use anyhow::{Context, Result, ensure};
use xshell::cmd;

/// The commit whose programs must compile unchanged against the present core.
const BASELINE: &str = "5255772";
/// Those programs: the command line, and a system that is defined outside the core.
const PROGRAMS: [&str; 2] = ["cli", "tests/echo"];
/// The commits whose public items are listed in `tests/compat/COMMIT.txt`.
const LISTED: [&str; 2] = ["4112e29", "5255772"];
/// The generated package that names every listed item.
const ITEMS: &str = "items";
const ITEMS_MANIFEST: &str = r#"[package]
name = "items"
edition.workspace = true

[dependencies]
quorumscope-core = { workspace = true, features = ["flaws"] }
"#;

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
    shell.write_file(folder.join(ITEMS).join("Cargo.toml"), ITEMS_MANIFEST)?;
    for commit in LISTED {
        let list = shell.read_file(format!("tests/compat/{commit}.txt"))?;
        let file = format!("{ITEMS}/src/bin/at_{commit}.rs");
        shell.write_file(folder.join(file), program(&list)?)?;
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

/// A program that compiles only if every item of `list` exists.
///
/// A line is `use MODULE: ITEM ...` or `TYPE: MEMBER ...`, with paths relative to the core's root,
/// which is `crate`. A member is a `.field`, a `Variant{}`, or a method or constant; a generic
/// function comes with its arguments, without spaces.
fn program(list: &str) -> Result<String> {
    let mut program = String::from("#![allow(warnings)]\nuse quorumscope_core::*;\nfn main() {}\n");
    for line in list.lines().filter(|line| !line.starts_with('#')) {
        let (owner, names) = line
            .split_once(": ")
            .with_context(|| format!("no colon in `{line}`"))?;
        for name in names.split(' ') {
            program += &format!("const _: fn() = || {{ {}; }};\n", statement(owner, name));
        }
    }
    Ok(program)
}

/// A statement that names one item of a module, or one member of a type.
fn statement(owner: &str, name: &str) -> String {
    if owner == "use crate" {
        format!("use quorumscope_core::{name}")
    } else if let Some(module) = owner.strip_prefix("use ") {
        format!("use quorumscope_core::{module}::{name}")
    } else if name.starts_with('.') {
        format!("|it: &{owner}| {{ &it{name}; }}")
    } else if let Some(variant) = name.strip_suffix("{}") {
        // An import, unlike a pattern, also fails if the enum is only an alias.
        let path = owner.split('<').next().unwrap_or(owner);
        format!("use quorumscope_core::{path}::{variant}")
    } else {
        format!("<{owner}>::{name}")
    }
}

/// The old workspace manifest with [`PROGRAMS`] and [`ITEMS`] as members, and the core at `core`.
fn workspace(old: &str, core: &str) -> Result<String> {
    const OLD_CORE: &str = "path = \"core\"";
    ensure!(
        old.contains(OLD_CORE),
        "the manifest does not name the core"
    );
    let members = [&PROGRAMS[..], &[ITEMS]].concat();
    let lines = old.lines().map(|line| match line.split_once(" = ") {
        Some((key @ ("members" | "default-members"), _)) => format!("{key} = {members:?}\n"),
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
            "members = [\"cli\", \"tests/echo\", \"items\"]\nquorumscope-core = { path = \"/now/core\" }\n"
        );
        assert!(workspace("members = []", "/now/core").is_err());
    }

    #[test]
    fn each_listed_name_becomes_a_statement() {
        let program = program("# comment\nuse a: B\na::B<u8>: .c D{} e\n").unwrap();
        for statement in [
            "use quorumscope_core::a::B;",
            "|it: &a::B<u8>| { &it.c; };",
            "use quorumscope_core::a::B::D;",
            "<a::B<u8>>::e;",
        ] {
            assert!(program.contains(statement), "{statement}");
        }
        assert!(super::program("a::B").is_err());
    }
}
