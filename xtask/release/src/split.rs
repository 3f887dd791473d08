//! Splits the page's wasm into a main module for the first frame, and parts that load in the
//! background or on demand.
//!
//! The splitter produces one module with each part's own code, and many small chunks that several
//! parts share. This module packs the shared chunks into fewer files, optimises all files, and
//! writes the script that loads them. It also records which files each part needs.

use crate::packing::{self, Chunk};
use crate::{exports, merge, table, visits};
use anyhow::{Context, Result, anyhow};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use wasm_split_cli_support::{Options, transform};
use xtask::binaryen::shrink;
use xtask::module::{self, Glue, Profile};
use xtask::project;
use xtask::site::{self, Needs};

/// The file stem of the main module and its glue.
const PAGE: &str = "quorumscope-web";
/// The script that loads the further parts.
const LOADER: &str = "parts.js";
/// The list of the splitter's modules, by part, in [`scratch`].
const MODULES: &str = "modules.json";
/// The list of the packed files, by part, in [`scratch`].
const NEEDS: &str = "needs.json";

/// Splits the compiled page, and writes its scripts and wasm files to `folder`. A part consists of
/// `split_NAME.wasm`, which no other part needs, and of some files `shared_NUMBER.wasm`.
pub(crate) fn split(built: &Path, folder: &Path) -> Result<()> {
    let whole = exports::without_registry(&fs::read(built)?)?;
    let scratch = scratch();
    let main = scratch.join("main.wasm");
    let loader = format!("./{LOADER}");
    let mut options = Options::new(&whole);
    options.output_dir = &scratch;
    options.main_out_path = &main;
    options.link_name = &loader;
    let split = transform(options).map_err(|error| anyhow!("the page did not split: {error:#}"))?;
    let modules: Needs = split.prefetch_map.into_iter().collect();
    fs::write(scratch.join(MODULES), serde_json::to_string(&modules)?)?;
    // Finish the main module and the parts in parallel.
    let (main_module, needs) = rayon::join(
        || module::bind(&main, Glue::Module, PAGE, folder, Profile::Release),
        || write_parts(&modules, &scratch, folder),
    );
    let needs = main_module.and(needs)?;
    let main_module = folder.join(format!("{PAGE}_bg.wasm"));
    fs::write(
        &main_module,
        table::without_null_segments(&fs::read(&main_module)?)?,
    )?;
    fs::write(folder.join(LOADER), loader_script(&needs))?;
    fs::write(scratch.join(NEEDS), serde_json::to_string(&needs)?)?;
    Ok(())
}

/// Merges and optimises the splitter's modules, writes them to `folder`, and returns the files that
/// each part needs. `modules` lists the file stems in `scratch`, by part.
fn write_parts(modules: &Needs, scratch: &Path, folder: &Path) -> Result<Needs> {
    let mut parts_by_stem: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (part, stems) in modules {
        for stem in stems {
            parts_by_stem.entry(stem).or_default().insert(part);
        }
    }
    // Separate each part's own module from the shared chunks.
    let mut own_modules = BTreeMap::new();
    let mut shared = Vec::new();
    let mut chunks = Vec::new();
    for (stem, parts) in parts_by_stem {
        let wasm = fs::read(scratch.join(format!("{stem}.wasm")))?;
        if let Some(part) = stem.strip_prefix("split_") {
            own_modules.insert(part, wasm);
        } else {
            let size = merge::content_size(&wasm)?;
            chunks.push(Chunk { size, parts });
            shared.push(wasm);
        }
    }
    let mut needs = Needs::new();
    let mut files = Vec::new();
    let mut write = |name: String, wasm: Vec<u8>, parts: BTreeSet<&str>| {
        for part in parts {
            needs.entry(part.into()).or_default().push(name.clone());
        }
        files.push(folder.join(&name));
        fs::write(folder.join(name), wasm)
    };
    // Every part gets its own file, which is an empty module if the splitter has made none.
    for part in modules.keys().map(String::as_str) {
        let wasm = merge::merge(own_modules.get(part))?;
        write(format!("split_{part}.wasm"), wasm, [part].into())?;
    }
    // Merge each group of shared chunks into one file.
    let groups = packing::pack(&chunks, &visits::loads(modules));
    for (number, group) in groups.iter().enumerate() {
        let wasm = merge::merge(group.iter().map(|index| &shared[*index]))?;
        let parts = group
            .iter()
            .flat_map(|index| &chunks[*index].parts)
            .copied();
        write(format!("shared_{number}.wasm"), wasm, parts.collect())?;
    }
    shrink(&files)?;
    Ok(needs)
}

/// Returns the script whose exports the split points import. This script replaces the splitter's
/// own.
fn loader_script(needs: &Needs) -> String {
    let mut script = String::from(include_str!("parts.js"));
    // Once the main module runs, `initSync` only returns its exports.
    script += &format!("import {{ initSync }} from './{PAGE}.js';\n");
    for part in needs.keys() {
        script += &format!("export const __wasm_split_load_{part} = loader(initSync, '{part}');\n");
    }
    script
}

/// Returns the files that each split point needs: its wasm, as recorded by the last build, and its
/// style sheet.
pub(crate) fn needs() -> Result<Needs> {
    let mut needs = recorded(NEEDS)?;
    for (file, _) in site::feature_styles()? {
        let part = needs.get_mut(file.trim_end_matches(".css"));
        part.with_context(|| format!("{file} belongs to no feature"))?
            .push(file);
    }
    Ok(needs)
}

/// Returns the file stems in [`scratch`] of the modules that each split point needs, before
/// packing.
pub(crate) fn modules() -> Result<Needs> {
    recorded(MODULES)
}

fn recorded(name: &str) -> Result<Needs> {
    let file = scratch().join(name);
    let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
    Ok(serde_json::from_str(&text)?)
}

/// Returns the folder with the splitter's output. The modules there still have the names of their
/// functions.
pub(crate) fn scratch() -> PathBuf {
    project::target().join("split")
}
