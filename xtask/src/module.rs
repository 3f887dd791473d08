//! Compiles the page's wasm modules, generates their JavaScript bindings, and optimises them.
//!
//! [`page`] runs Cargo for a [`Variant`] and a [`Profile`]. [`bind`] then runs wasm-bindgen on a
//! compiled module, and for a release also shortens its import names and runs binaryen.

use crate::{binaryen, imports, project, tools};
use anyhow::Result;
use std::fs;
use std::path::{Path, PathBuf};
use wasm_bindgen_cli_support::Bindgen;
use xshell::cmd;

const PAGE_PACKAGES: &str = "-p quorumscope-web -p quorumscope-worker";

/// The kind of JavaScript glue that wasm-bindgen generates.
#[derive(Clone, Copy)]
pub enum Glue<'a> {
    /// An ES module.
    Module,
    /// A classic script that defines this global.
    Global(&'a str),
}

/// How a module is compiled.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    /// Incremental, without LTO or binaryen: for development, and for wasm that only tests load.
    Draft,
    /// Optimized for size: what visitors load.
    Release,
}

impl Profile {
    /// Returns the profile's name in `Cargo.toml`.
    fn name(self) -> &'static str {
        match self {
            Self::Draft => "dev",
            Self::Release => "page",
        }
    }

    /// Returns the path of a module that Cargo has built with this profile.
    fn output(self, file: &str) -> PathBuf {
        let folder = match self {
            Self::Draft => "debug",
            Self::Release => "page",
        };
        project::target().join(tools::WASM).join(folder).join(file)
    }
}

/// Which variant of the page is compiled.
#[derive(Clone, Copy)]
pub enum Variant {
    /// With split points, so that its parts load on demand.
    Split,
    /// A single module with every system.
    Whole,
    /// As `Whole`, plus the Echo system of the tests.
    WithEcho,
}

/// The paths of the page's two compiled modules.
pub struct Modules {
    /// The page itself.
    pub page: PathBuf,
    /// The module with all systems: for Web Workers, and for exports and imports of whole runs.
    pub worker: PathBuf,
}

/// Compiles both modules in one call, so that they share one build of the core.
pub fn page(variant: Variant, profile: Profile) -> Result<Modules> {
    let features = match variant {
        Variant::Split => "--no-default-features --features quorumscope-web/split",
        Variant::Whole => "",
        Variant::WithEcho => "--features quorumscope-web/echo",
    };
    cargo(&format!("{PAGE_PACKAGES} {features}"), profile)?;
    Ok(Modules {
        page: profile.output("quorumscope-web.wasm"),
        worker: profile.output("quorumscope_worker.wasm"),
    })
}

/// Builds the core for Node into `tests/wasm/pkg/`.
pub fn core_for_node(profile: Profile) -> Result<()> {
    tools::npm_packages()?;
    // Selecting the development page's packages too enables the same Cargo features, so the core
    // crates are not recompiled.
    let extra = match profile {
        Profile::Draft => format!("{PAGE_PACKAGES} --lib --features quorumscope-web/echo"),
        Profile::Release => String::new(),
    };
    cargo(&format!("-p quorumscope-in-wasm {extra}"), profile)?;
    let core = profile.output("quorumscope_in_wasm.wasm");
    let folder = project::root().join("tests/wasm/pkg");
    bind(&core, Glue::Module, "quorumscope_in_wasm", &folder, profile)?;
    crate::lab::build(&folder)
}

fn cargo(selection: &str, profile: Profile) -> Result<()> {
    tools::wasm_target()?;
    let shell = project::shell()?;
    let wasm = tools::WASM;
    let profile = profile.name();
    let selection = selection.split_whitespace();
    cmd!(
        shell,
        "cargo build --locked --target {wasm} --profile {profile} {selection...}"
    )
    .run()?;
    Ok(())
}

/// Generates `name.js` and `name_bg.wasm` in `folder`; a release build is also optimized for size.
pub fn bind(
    wasm: &Path,
    glue: Glue<'_>,
    name: &str,
    folder: &Path,
    profile: Profile,
) -> Result<()> {
    let mut bindgen = Bindgen::new();
    match glue {
        Glue::Module => bindgen.web(true)?,
        Glue::Global(global) => bindgen.no_modules(true)?.no_modules_global(global)?,
    };
    // Split parts import shared symbols from the main module, so keep its exports.
    bindgen
        .keep_lld_exports(true)
        .keep_debug(profile == Profile::Release)
        .typescript(false);
    bindgen.omit_default_module_path(false);
    // Function names make up half of a draft, and the single-file page would have to decompress
    // them at each start.
    bindgen.remove_name_section(profile == Profile::Draft && matches!(glue, Glue::Global(_)));
    let mut output = bindgen.input_path(wasm).out_name(name).generate_output()?;
    if profile == Profile::Draft {
        output.emit(folder)?;
        // Freeing the module's millions of instructions takes a second, so do it in the background.
        std::thread::spawn(move || drop(output));
        return Ok(());
    }
    let names = imports::shorten(output.wasm_mut());
    output.emit(folder)?;
    let script = folder.join(format!("{name}.js"));
    let renamed = imports::rename_in_script(fs::read_to_string(&script)?, &names)?;
    fs::write(&script, renamed)?;
    binaryen::shrink(&[folder.join(format!("{name}_bg.wasm"))])
}
