//! Checks that a system's code is downloaded only with that system.
//!
//! The page's wasm is split into parts that load on demand. A stray reference can pull a system's
//! code into a part that every visitor loads. The size limits notice such a leak only once it has
//! used up their margin, so this module looks at the function names in the splitter's modules
//! instead.

use crate::{split, visits};
use anyhow::{Context, Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use wasmparser::{KnownCustom, Name, Parser, Payload, TypeRef};
use xtask::site::Needs;

/// The stem of the module that every part needs.
const MAIN: &str = "main";
/// The most bytes of one system's code, before optimisation, that every visitor may download. The
/// counterparts of a comparison take up to half of this.
const MAX_LEAK: usize = 4_000;
/// The parts that an ordinary visit does not use. These parts may hold code of every system.
const SPECIALIZED: &[&str] = &[
    "lesson",
    "importing",
    "handouts",
    "covers",
    "authoring",
    "marking",
    "lab",
    "formulas",
    "sweep",
    "counterexample",
    "bound_map",
    "failure_table",
    "critical_path",
    "audit",
    "auditor",
    "game",
];
/// The function that finds a system's deferred declarations.
const READER: &str = "registry::loading::expect_declarations";

/// The path and the size of each function, by the stem of its module.
type Functions = BTreeMap<String, Vec<(String, usize)>>;

/// Checks the last build.
pub(crate) fn check() -> Result<()> {
    let modules = split::modules()?;
    let stems = modules.values().flatten().map(String::as_str);
    let mut functions = Functions::new();
    for stem in stems.chain([MAIN]).collect::<BTreeSet<_>>() {
        let wasm = fs::read(split::scratch().join(format!("{stem}.wasm")))?;
        functions.insert(stem.into(), functions_of(&wasm)?);
    }
    check_leaks(&modules, &functions)?;
    check_readers(&modules, &functions)
}

/// Fails if the parts of ordinary visits hold much code of a further system.
fn check_leaks(modules: &Needs, functions: &Functions) -> Result<()> {
    let parts = modules.keys().map(String::as_str);
    let common =
        parts.filter(|part| !visits::is_system(part, modules) && !SPECIALIZED.contains(part));
    let common = linked(common, modules, functions);
    for system in visits::further_systems(modules) {
        let prefix = format!("quorumscope_{system}::");
        let leaked = common.iter().filter(|(name, _)| name.contains(&prefix));
        let size: usize = leaked.clone().map(|(_, size)| size).sum();
        ensure!(
            size <= MAX_LEAK,
            "every visitor downloads {size} bytes of {system}; see docs/maintainers/loading.md: {:#?}",
            Vec::from_iter(leaked)
        );
    }
    Ok(())
}

/// Fails if code that runs before the player can read declarations, which may not have arrived.
fn check_readers(modules: &Needs, functions: &Functions) -> Result<()> {
    let reads = |part| {
        let linked = linked([part], modules, functions);
        linked.iter().any(|(name, _)| name.contains(READER))
    };
    ensure!(reads("player"), "no function's name contains {READER}");
    let early = ["reading", "repairing", "auditor"].into_iter();
    let mut early = early.chain(visits::further_systems(modules));
    let reader = early.find(|part| reads(part));
    ensure!(
        reader.is_none(),
        "the part {} or the first one reads deferred declarations; see docs/maintainers/loading.md",
        reader.unwrap_or_default()
    );
    Ok(())
}

/// Returns the functions in the main module and in the modules that the `parts` need.
fn linked<'a>(
    parts: impl IntoIterator<Item = &'a str>,
    modules: &Needs,
    functions: &'a Functions,
) -> Vec<&'a (String, usize)> {
    let stems = parts.into_iter().filter_map(|part| modules.get(part));
    let stems: BTreeSet<&str> = stems.flatten().map(String::as_str).chain([MAIN]).collect();
    let lists = stems.into_iter().filter_map(|stem| functions.get(stem));
    lists.flatten().collect()
}

/// Returns the Rust path in a symbol of either mangling scheme. The path leaves out the crate that
/// instantiated a generic function, which a v0 symbol also names.
fn path_of(symbol: &str) -> String {
    format!("{:#}", rustc_demangle::demangle(symbol))
}

/// Returns the path and size of each function that a module defines.
fn functions_of(wasm: &[u8]) -> Result<Vec<(String, usize)>> {
    // The sizes are indexed by function. Imported functions come first, and have no size.
    let mut sizes = Vec::new();
    let mut functions = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    if matches!(import?.ty, TypeRef::Func(_)) {
                        sizes.push(None);
                    }
                }
            }
            Payload::CodeSectionEntry(body) => sizes.push(Some(body.as_bytes().len())),
            Payload::CustomSection(section) => {
                let KnownCustom::Name(subsections) = section.as_known() else {
                    continue;
                };
                for subsection in subsections {
                    let Name::Function(names) = subsection? else {
                        continue;
                    };
                    for naming in names {
                        let naming = naming?;
                        let size = sizes.get(naming.index as usize);
                        let size = size.context("a name has no function")?;
                        functions.extend(size.map(|size| (path_of(naming.name), size)));
                    }
                }
            }
            _ => {}
        }
    }
    Ok(functions)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A build whose player reads declarations, with one more function in the module `stem`.
    fn build(stem: &str, name: &str, size: usize) -> (Needs, Functions) {
        let parts = "player reading sweep raft whole_raft pbft whole_pbft".split(' ');
        let modules = parts.map(|part| (part.into(), vec![part.into()])).collect();
        let mut functions = Functions::from([("player".into(), vec![(READER.into(), 1)])]);
        let module = functions.entry(stem.into()).or_default();
        module.push((name.into(), size));
        (modules, functions)
    }

    #[test]
    fn only_the_default_system_may_have_much_code_in_common_parts() {
        let passes = |stem, system, size| {
            let (modules, functions) = build(stem, &format!("quorumscope_{system}::of"), size);
            check_leaks(&modules, &functions).is_ok()
        };
        assert!(passes("player", "raft", MAX_LEAK) && passes("player", "pbft", MAX_LEAK + 1));
        for (stem, is_allowed) in [
            (MAIN, false),
            ("player", false),
            ("sweep", true),
            ("raft", true),
        ] {
            assert_eq!(passes(stem, "raft", MAX_LEAK + 1), is_allowed, "{stem}");
        }
    }

    #[test]
    fn a_function_belongs_to_the_crate_in_its_path_under_both_manglings() {
        for (symbol, is_leak) in [
            ("_ZN16quorumscope_raft2of17h0123456789abcdefE", true),
            ("_RNvCs1_16quorumscope_raft2of", true),
            ("_RINvNtCs2_4core3mem4swaphECs1_16quorumscope_raft", false),
        ] {
            let (modules, functions) = build(MAIN, &path_of(symbol), MAX_LEAK + 1);
            assert_eq!(
                check_leaks(&modules, &functions).is_err(),
                is_leak,
                "{symbol}"
            );
        }
    }

    #[test]
    fn nothing_before_the_player_may_read_declarations() {
        for (stem, is_allowed) in [
            (MAIN, false),
            ("reading", false),
            ("raft", false),
            ("whole_raft", true),
        ] {
            let (modules, functions) = build(stem, READER, 1);
            assert_eq!(
                check_readers(&modules, &functions).is_ok(),
                is_allowed,
                "{stem}"
            );
        }
        let (modules, _) = build(MAIN, "", 0);
        assert!(check_readers(&modules, &Functions::new()).is_err());
    }
}
