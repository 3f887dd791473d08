//! Wasm modules for the page: from what cargo builds to what a browser loads.

use crate::{project, tools, trim};
use anyhow::Result;
use rayon::prelude::*;
use std::fs;
use std::path::{Path, PathBuf};
use wasm_bindgen_cli_support::Bindgen;
use xshell::cmd;

/// How scripts reach a module.
#[derive(Clone, Copy)]
pub(crate) enum Glue<'a> {
    /// `import` it.
    Module,
    /// A plain script that puts everything under this one name.
    Global(&'a str),
}

/// How much work a build puts into making modules small.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Care {
    /// None: it is there in seconds, for a look at what was changed.
    Draft,
    /// Compiled with the profile of the release, and not made small: tests that have built the
    /// release need not compile everything once more.
    Plain,
    /// All there is, for those who load it.
    Full,
}

impl Care {
    /// The profile of `Cargo.toml`.
    fn profile(self) -> &'static str {
        match self {
            Self::Draft => "draft",
            Self::Plain | Self::Full => "page",
        }
    }
}

/// The page's own module in one piece, as cargo leaves it, with these features besides.
pub(crate) fn page(features: &[&str], care: Care) -> Result<PathBuf> {
    let asked: Vec<&str> = features
        .iter()
        .flat_map(|name| ["--features", *name])
        .collect();
    cargo(
        "quorumscope-web",
        care.profile(),
        "quorumscope-web.wasm",
        &asked,
    )
}

/// The page's own module with marks where it is to be split.
pub(crate) fn parted(care: Care) -> Result<PathBuf> {
    cargo(
        "quorumscope-web",
        care.profile(),
        "quorumscope-web.wasm",
        &["--no-default-features", "--features", "split"],
    )
}

/// The module that writes files, as cargo leaves it.
pub(crate) fn files(care: Care) -> Result<PathBuf> {
    cargo(
        "quorumscope-files",
        care.profile(),
        "quorumscope_files.wasm",
        &[],
    )
}

/// The core alone, as cargo leaves it: compiled as it is for the page.
pub(crate) fn core(care: Care) -> Result<PathBuf> {
    cargo(
        "quorumscope-in-wasm",
        care.profile(),
        "quorumscope_in_wasm.wasm",
        &[],
    )
}

fn cargo(package: &str, profile: &str, file: &str, features: &[&str]) -> Result<PathBuf> {
    let (shell, wasm) = (project::shell()?, tools::WASM);
    cmd!(
        shell,
        "cargo build --locked --target {wasm} --package {package} --profile {profile} {features...}"
    )
    .run()?;
    Ok(project::target().join(wasm).join(profile).join(file))
}

/// Makes `name.js` and a small `name_bg.wasm` in `folder`.
pub(crate) fn bind(
    wasm: &Path,
    glue: Glue<'_>,
    name: &str,
    folder: &Path,
    care: Care,
) -> Result<()> {
    let mut bindgen = Bindgen::new();
    match glue {
        Glue::Module => bindgen.web(true)?,
        Glue::Global(global) => bindgen.no_modules(true)?.no_modules_global(global)?,
    };
    // A split module's parts find what they share by names that are kept until then.
    bindgen
        .keep_lld_exports(true)
        .keep_debug(true)
        .typescript(false);
    bindgen.omit_default_module_path(false);
    let mut output = bindgen.input_path(wasm).out_name(name).generate_output()?;
    trim::null_elements(output.wasm_mut());
    let names = trim::import_names(output.wasm_mut());
    output.emit(folder)?;
    let script = folder.join(format!("{name}.js"));
    fs::write(
        &script,
        trim::renamed(fs::read_to_string(&script)?, &names)?,
    )?;
    let bound = folder.join(format!("{name}_bg.wasm"));
    shrink(&[(bound.clone(), bound)], care)
}

/// Makes modules small, if that much care is taken: each from one file into another.
pub(crate) fn shrink(files: &[(PathBuf, PathBuf)], care: Care) -> Result<()> {
    if care != Care::Full {
        for (from, to) in files.iter().filter(|(from, to)| from != to) {
            fs::copy(from, to)?;
        }
        return Ok(());
    }
    let size = |file: &Path| fs::metadata(file).map_or(0, |data| data.len());
    let mut files = files.to_vec();
    files.sort_by_key(|(from, _)| std::cmp::Reverse(size(from)));
    // One process for each core, with as much to do as the others.
    let hands = rayon::current_num_threads().min(files.len());
    (0..hands).into_par_iter().try_for_each(|hand| {
        let own = files.iter().skip(hand).step_by(hands);
        let own = own.map(|(from, to)| format!("{}\t{}\n", from.display(), to.display()));
        let (shell, own) = (project::shell()?, own.collect::<String>());
        cmd!(shell, "node xtask/src/shrink.mjs").stdin(own).run()?;
        Ok(())
    })
}
