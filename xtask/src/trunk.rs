//! Supports building the page with Trunk.
//!
//! This module installs Trunk into the project's folder, completes the page that `trunk build`
//! makes, and tests the result.

use crate::browser_tests;
use anyhow::{Context, Result};
use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::Path;
use xshell::{Shell, cmd};
use xtask::boot::{self, Source};
use xtask::module::{self, Glue, Profile, Variant};
use xtask::{lab, primer, project, site, tools, words};

const TRUNK: &str = "0.22.1";
/// The root under which programs are installed. The executables go into its `bin/`.
const TOOLS: &str = ".tools/programs";

/// Builds the page with Trunk, beside `dist/`, and runs its smoke test.
pub(crate) fn test() -> Result<()> {
    tools::install_for_quick_tier()?;
    install()?;
    let shell = shell()?;
    let page = project::target().join("trunk");
    cmd!(shell, "trunk build --locked --dist {page}").run()?;
    browser_tests::run(&[browser_tests::TRUNK], &page)
}

/// Trunk's `post_build` hook. Adds what Trunk does not build: the loader, `embed.js`, the worker, the
/// engine and editor of the labs, and the translation catalogues.
pub(crate) fn post_build() -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").context("only Trunk runs this task")?;
    let profile = match env::var("TRUNK_PROFILE").as_deref() {
        Ok("release") => tools::npm_packages().map(|()| Profile::Release)?,
        _ => Profile::Draft,
    };
    let built = module::page(Variant::Whole, profile)?;
    let folder = Path::new(&folder);
    module::bind(&built.worker, Glue::Module, "worker", folder, profile)?;
    let page = folder.join("index.html");
    let needs = &site::Needs::new();
    let html = fs::read_to_string(&page)?;
    fs::write(
        page,
        boot::inline(
            &html,
            Source::Site {
                parts: "./",
                needs,
                lessons: &serde_json::Value::Null,
            },
        )?,
    )?;
    lab::build_if_possible(folder)?;
    site::save(&[site::embed_script()?], folder)?;
    primer::write(folder, &[])?;
    site::save(&site::feature_styles()?, folder)?;
    site::save(&words::catalogues()?, folder)
}

/// Installs Trunk and the matching `wasm-bindgen`, unless they are on the path.
pub(crate) fn install() -> Result<()> {
    let shell = shell()?;
    let version = |program: &str| {
        let command = cmd!(shell, "{program} --version").quiet().ignore_stderr();
        command.read().ok()
    };
    if version("trunk").is_none() {
        // Prefer conda-forge's prebuilt Trunk, because compiling Trunk takes minutes.
        let prebuilt = cmd!(
            shell,
            "micromamba create --yes --prefix {TOOLS}/conda --channel conda-forge trunk={TRUNK}"
        );
        if version("micromamba").is_none() || prebuilt.run().is_err() {
            cargo_install(&shell, "trunk", TRUNK, &["--locked"])?;
        }
    }
    // Otherwise Trunk would download `wasm-bindgen` into the user's cache, from a host that not
    // every machine reaches.
    let id = cmd!(shell, "cargo pkgid wasm-bindgen").quiet().read()?;
    let (_, wanted) = id.rsplit_once('@').context("wasm-bindgen has no version")?;
    if !version("wasm-bindgen").is_some_and(|found| found.ends_with(wanted)) {
        // The default features add TLS for the package's test runner.
        let flags = ["--bin=wasm-bindgen", "--no-default-features"];
        cargo_install(&shell, "wasm-bindgen-cli", wanted, &flags)?;
    }
    Ok(())
}

/// Installs an unoptimised build of a package. Such a build compiles several times as fast, and the
/// program runs only briefly.
fn cargo_install(shell: &Shell, package: &str, version: &str, flags: &[&str]) -> Result<()> {
    cmd!(
        shell,
        "cargo install {package} --version {version} {flags...} --debug --root {TOOLS}"
    )
    .env("CARGO_PROFILE_DEV_DEBUG", "false")
    .run()
    .with_context(|| format!("install {package} {version}, and put it on the PATH"))
}

/// Returns a shell that finds the project's own programs first.
fn shell() -> Result<Shell> {
    let shell = project::shell()?;
    shell.set_var("PATH", path()?);
    Ok(shell)
}

fn path() -> Result<OsString> {
    let project_folders = ["bin", "conda/bin"].map(|bin| project::root().join(TOOLS).join(bin));
    let inherited = env::var_os("PATH").unwrap_or_default();
    let folders = project_folders
        .into_iter()
        .chain(env::split_paths(&inherited));
    Ok(env::join_paths(folders)?)
}
