//! `cargo xtask archive`: packs the command line for one platform, and tests the archive.
//!
//! The test unpacks the archive into another folder, as a user would. It then runs a starter
//! scenario of every system, and checks that the presets have the same trace hashes as on every
//! other platform.

use crate::{archive, licences};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::env::consts::EXE_SUFFIX;
use std::path::{self, Path, PathBuf};
use xshell::{Shell, cmd};
use xtask::{lab, project, site};

/// The targets of a release. The feature `jit` needs x86-64 or AArch64, which Cranelift supports.
pub(crate) const TARGETS: [&str; 5] = [
    "x86_64-unknown-linux-musl",
    "aarch64-unknown-linux-musl",
    "x86_64-apple-darwin",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];
/// Flags for Windows, so that users need no Visual C++ runtime and the main stack has the 8 MiB of
/// the other platforms.
const MSVC_FLAGS: &str = "-C target-feature=+crt-static -C link-arg=-STACK:8388608";

/// Which build of the command line a task uses.
#[derive(clap::Args)]
pub(crate) struct Build {
    /// Build for this target, whose programs this machine must be able to run
    #[arg(long)]
    target: Option<String>,
    /// Use this program instead of making a release build
    #[arg(long)]
    program: Option<PathBuf>,
}

impl Build {
    /// Builds the program if necessary, and returns its path.
    pub(crate) fn program(&self) -> Result<PathBuf> {
        if let Some(program) = &self.program {
            return Ok(path::absolute(program)?);
        }
        let shell = project::shell()?;
        let mut folder = project::target();
        let mut build = cmd!(
            shell,
            "cargo build --profile archive --locked --package quorumscope --features jit"
        );
        if let Some(target) = &self.target {
            folder.push(target);
            build = build.args(["--target", target]);
            if target.ends_with("-msvc") {
                build = build.env("RUSTFLAGS", MSVC_FLAGS);
            } else if target.ends_with("-musl") {
                build = build.env(format!("CC_{}", target.replace('-', "_")), "musl-gcc");
            }
        }
        build.run()?;
        Ok(folder.join(format!("archive/quorumscope{EXE_SUFFIX}")))
    }
}

/// Returns the target triple of this machine.
pub(crate) fn host() -> Result<String> {
    let shell = project::shell()?;
    Ok(cmd!(shell, "rustc --print host-tuple").read()?)
}

/// Writes the archive into `release/`, if its contents pass the test.
pub(crate) fn release(build: &Build) -> Result<()> {
    let target = build.target.clone().map_or_else(host, Ok)?;
    let shell = project::shell()?;
    let name = format!("quorumscope-{target}");
    let scratch = shell.create_temp_dir()?;
    shell.change_dir(scratch.path());
    let packed = shell.create_dir("packed")?;
    let unpacked = shell.create_dir("a user's folder")?;
    // Gather the program, the licences and the README.
    let folder = packed.join(&name);
    let program = format!("quorumscope{EXE_SUFFIX}");
    shell.write_file(folder.join(site::LICENCES), licences::of_cli(&target)?)?;
    shell.write_file(folder.join(lab::LICENCES), lab::engine()?.1)?;
    for file in ["LICENSE-APACHE", "LICENSE-MIT", "README.md"] {
        shell.copy_file(project::root().join(file), &folder)?;
    }
    shell.copy_file(build.program()?, folder.join(&program))?;
    // Pack the archive, and unpack it again for the test.
    let is_zip = target.contains("-windows-");
    let file = scratch
        .path()
        .join(format!("{name}.{}", if is_zip { "zip" } else { "tar.gz" }));
    if is_zip {
        shell.write_file(&file, archive::zip(&packed)?)?;
        archive::unzip(&file, &unpacked)?;
    } else {
        // Without the variable, macOS adds a hidden file for each file's attributes.
        cmd!(shell, "tar -czf {file} -C {packed} {name}")
            .env("COPYFILE_DISABLE", "1")
            .run()?;
        cmd!(shell, "tar -xzf {file} -C {unpacked}").run()?;
    }
    let program = unpacked.join(&name).join(program);
    if target.ends_with("-musl") {
        let kind = cmd!(shell, "file --brief {program}").read()?;
        ensure!(kind.contains("static"), "not statically linked: {kind}");
    }
    test(&shell, &program)?;
    shell.copy_file(file, shell.create_dir(project::release())?)?;
    println!("release/ has the archive {name}");
    Ok(())
}

/// Checks that the unpacked program runs every system, and reproduces the recorded trace hashes.
fn test(shell: &Shell, program: &Path) -> Result<()> {
    cmd!(shell, "{program} --version").run()?;
    cmd!(shell, "{program} chapters").read()?;
    for system in systems(shell, program)? {
        shell.write_file(
            "starter.yaml",
            cmd!(shell, "{program} new {system}").read()?,
        )?;
        trace_hash(shell, program, "starter.yaml").context(system)?;
    }
    // Links and result codes rely on identical traces on every platform.
    let goldens = shell.read_file(project::root().join("tests/goldens/hashes.txt"))?;
    let goldens = Vec::from_iter(
        goldens
            .lines()
            .skip(1)
            .filter_map(|line| line.split_once(' ')),
    );
    ensure!(!goldens.is_empty(), "there are no trace hashes to compare");
    for (preset, hash) in &goldens {
        let actual = trace_hash(shell, program, &format!("--preset={preset}"))?;
        ensure!(
            actual == *hash,
            "{preset} has the trace hash {actual}, not {hash}"
        );
    }
    println!("{} presets have their trace hashes", goldens.len());
    Ok(())
}

fn trace_hash(shell: &Shell, program: &Path, scenario: &str) -> Result<String> {
    let output = cmd!(shell, "{program} run --json {scenario}")
        .ignore_status()
        .output()?;
    // Status 1 reports a violated property, which some scenarios demonstrate.
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(
        matches!(output.status.code(), Some(0 | 1)),
        "{scenario}: {errors}"
    );
    field(&String::from_utf8(output.stdout)?, "trace_hash")
}

/// Returns the names of the program's systems.
pub(crate) fn systems(shell: &Shell, program: &Path) -> Result<Vec<String>> {
    let lines = cmd!(shell, "{program} describe --json").read()?;
    ensure!(!lines.is_empty(), "the program describes no system");
    lines.lines().map(|line| field(line, "name")).collect()
}

fn field(json: &str, name: &str) -> Result<String> {
    let value: Value = serde_json::from_str(json)?;
    let text = value[name].as_str().map(String::from);
    text.with_context(|| format!("the output has no field {name}"))
}
