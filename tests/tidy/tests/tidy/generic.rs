//! Generic code and generic tests name no system, and all systems have one layout.
//!
//! A module is not generic if its header, or that of a module above it, says that it is for
//! "the system `ID`". A word that only looks like a system has the comment `// Not a system: …`, or
//! `// Not systems: …`, above its line or list.

use crate::layers::imports;
use quorumscope_tidy::items::{Item, items};
use quorumscope_tidy::{files, has_name, read, root, sources};
use std::collections::BTreeSet;

/// The folders of all code except the systems, their list and the facade.
const GENERIC: [&str; 10] = [
    "cli",
    "core/bft",
    "core/course",
    "core/engine",
    "core/explain",
    "core/exploration",
    "core/export",
    "core/sandbox",
    "web",
    "xtask",
];

/// The expressions that give a test all systems or all presets, in Rust and in JavaScript.
const REGISTRY: [&str; 8] = [
    "systems::ALL",
    "systems::known",
    "systems::names",
    "systems::titles",
    "presets::known",
    "LISTED",
    "SYSTEMS",
    "systems()",
];

fn code_files(folders: &[&str]) -> Vec<String> {
    let mut all = files(folders);
    all.retain(|path| {
        [".rs", ".js", ".mjs"]
            .iter()
            .any(|extension| path.ends_with(extension))
    });
    all
}

/// Returns the text of each module above a file, with the name of its child on the way to that
/// file.
fn ancestors(path: &str) -> Vec<(String, &str)> {
    let mut found = Vec::new();
    let mut rest = path.trim_end_matches(".rs");
    while let Some((folder, child)) = rest.rsplit_once('/') {
        let files =
            [".rs", "/mod.rs", "/lib.rs", "/main.rs"].map(|suffix| format!("{folder}{suffix}"));
        let parent = files.iter().find(|file| root().join(file).exists());
        found.extend(parent.map(|parent| (read(parent), child)));
        rest = folder;
    }
    found
}

fn is_test_file(path: &str) -> bool {
    path.split('/')
        .any(|part| ["tests", "testkit", "benches"].contains(&part))
        || ancestors(path).iter().any(|(text, child)| {
            items(text)
                .iter()
                .any(|item| item.is_test && item.name == Some(child))
        })
}

fn header(text: &str) -> String {
    text.lines()
        .take_while(|line| line.starts_with("//"))
        .collect()
}

fn is_for_system(path: &str, system: &str) -> bool {
    let says_so = |text: &str| header(text).contains(&format!("the system `{system}`"));
    says_so(&read(path)) || ancestors(path).iter().any(|(text, _)| says_so(text))
}

/// Returns the pieces of a line between two quotes, which include each string literal that is one
/// word.
fn quoted(line: &str) -> impl Iterator<Item = &str> {
    let pieces = line.split(['"', '\'']).skip(1);
    pieces.map(|piece| piece.trim_end_matches('\\'))
}

/// Returns whether the line with this number, or the list that contains it, is marked as naming no
/// system.
fn is_homonym(text: &str, number: usize) -> bool {
    let is_mark = |line: &str| {
        ["// Not a system: ", "// Not systems: "]
            .iter()
            .any(|mark| line.contains(mark))
    };
    let before = Vec::from_iter(text.lines().take(number - 1));
    let mark = before.iter().rposition(|line| is_mark(line));
    mark.is_some_and(|mark| match &before[mark + 1..] {
        [] => true,
        [first, rest @ ..] => first.ends_with('[') && !rest.iter().any(|line| line.contains(']')),
    })
}

/// Returns the places where an item names a system, in a path or a string literal.
fn named_systems(path: &str, text: &str, item: &Item<'_>, systems: &[String]) -> Vec<String> {
    let code = String::from_iter(item.lines.iter().map(|line| line.1));
    let imported = imports(&code, "systems")
        .into_iter()
        .map(|name| (item.lines[0].0, name));
    let literals = item
        .lines
        .iter()
        .flat_map(|&(number, line)| quoted(line).map(move |word| (number, word)));
    imported
        .chain(literals)
        .filter(|(_, name)| systems.iter().any(|system| system == name))
        .filter(|(number, name)| !is_homonym(text, *number) && !is_for_system(path, name))
        .map(|(number, name)| format!("{path}:{number}: {name}"))
        .collect()
}

/// Collects what `find` finds in the items that are compiled into generic programs.
fn in_generic_code(find: impl Fn(&str, &str, &Item<'_>) -> Vec<String>) -> Vec<String> {
    let mut found = Vec::new();
    for path in code_files(&GENERIC) {
        let text = read(&path);
        // The course's constants are teaching material, such as the glossary.
        let is_content = |item: &Item<'_>| path.starts_with("core/course/") && item.is_constant();
        let code = items(&text)
            .into_iter()
            .filter(|item| !item.is_test && !is_content(item));
        let here = Vec::from_iter(code.flat_map(|item| find(&path, &text, &item)));
        if !here.is_empty() && !is_test_file(&path) {
            found.extend(here);
        }
    }
    found
}

#[test]
fn generic_code_names_no_system() {
    let systems = crate::systems();
    let found = in_generic_code(|path, text, item| named_systems(path, text, item, &systems));
    assert!(
        found.is_empty(),
        "let the system declare it in its SYSTEM: {found:#?}"
    );
}

/// Returns the names of the parameters that these files define.
fn parameters(paths: &[&str]) -> BTreeSet<String> {
    let name = |call: &str| {
        let rest = call.split_once('(')?.1.trim_start().strip_prefix('"')?;
        Some(rest.split_once('"')?.0.to_owned())
    };
    let all = sources(paths);
    let calls = all
        .iter()
        .flat_map(|source| source.text.split("Parameter::").skip(1));
    calls.filter_map(name).collect()
}

/// Returns whether a line uses a word as the name of a setting. The context matters, because many
/// settings are common words.
fn looks_up(line: &str, word: &str) -> bool {
    let follows = |code: &str| line.contains(&format!("{code}\"{word}\""));
    follows("parameter.name == ")
        || follows("parameter.name != ")
        || line.contains("settings.") && follows("(")
        || line.contains(".contains(&parameter.name)")
}

#[test]
fn generic_code_names_no_setting_of_a_system() {
    let of = |system: String| parameters(&[&format!("core/systems/{system}/src/spec/settings.rs")]);
    let all = BTreeSet::from_iter(crate::systems().into_iter().flat_map(of));
    let mut own = &all - &parameters(&["core/engine"]);
    // A setting that is also a top-level field belongs to the scenario format.
    let parser = read("core/engine/src/scenario/read.rs");
    own.retain(|name| !parser.contains(&format!("\"{name}\"")));
    assert!(!own.is_empty());
    let found = in_generic_code(|path, _, item| {
        item.lines
            .iter()
            .filter(|(_, line)| quoted(line).any(|word| own.contains(word) && looks_up(line, word)))
            .map(|(number, line)| format!("{path}:{number}: {}", line.trim()))
            .collect()
    });
    assert!(
        found.is_empty(),
        "let the system declare it in its SYSTEM: {found:#?}"
    );
}

fn mentions(item: &Item<'_>, name: &str) -> bool {
    item.lines.iter().any(|(_, line)| has_name(line, name))
}

/// Returns whether `item` calls the function or reads the constant that `other` defines.
fn uses(item: &Item<'_>, other: &Item<'_>) -> bool {
    other.name.is_some_and(|name| {
        if other.is_constant() {
            mentions(item, name)
        } else {
            mentions(item, &format!("{name}(")) && !mentions(item, &format!(".{name}("))
        }
    })
}

/// Returns the items that read the registry, their callers, and the helpers and constants of both.
fn generic_items(all: Vec<Item<'_>>) -> Vec<Item<'_>> {
    let (mut generic, mut rest): (Vec<_>, Vec<_>) = all
        .into_iter()
        .partition(|item| REGISTRY.iter().any(|name| mentions(item, name)));
    while let Some(caller) = rest
        .iter()
        .position(|item| generic.iter().any(|callee| uses(item, callee)))
    {
        generic.push(rest.remove(caller));
    }
    while let Some(helper) = rest
        .iter()
        .position(|item| generic.iter().any(|user| uses(user, item)))
    {
        generic.push(rest.remove(helper));
    }
    generic
}

#[test]
fn a_test_of_all_systems_names_none() {
    let systems = crate::systems();
    let mut found = Vec::new();
    for path in code_files(&[&GENERIC[..], &["core/systems/all", "core/testkit", "tests"]].concat())
    {
        let text = read(&path);
        if REGISTRY.iter().any(|name| text.contains(name)) {
            let is_test = is_test_file(&path);
            let mut tests = items(&text);
            tests.retain(|test| is_test || test.is_test);
            for item in generic_items(tests) {
                found.extend(named_systems(&path, &text, &item, &systems));
            }
        }
    }
    assert!(
        found.is_empty(),
        "state it as data in the system's crate, or in a test of its own: {found:#?}"
    );
}

#[test]
fn all_systems_have_one_layout() {
    let homes = [
        ("lib.rs", "pub const SYSTEM:"),
        ("node.rs", "type Msg = "),
        ("message.rs", " Message for "),
        ("spec.rs", "pub const SPEC:"),
        ("spec/settings.rs", "struct Settings"),
        ("spec/properties.rs", "&[&Property];"),
        ("spec/metrics.rs", "&[&Metric]"),
        ("lib.rs", "include_presets!()"),
        ("stage.rs", "const STAGING:"),
        ("kinds.rs", "&[Kind];"),
    ];
    for system in crate::systems() {
        let folder = format!("core/systems/{system}/src");
        for (file, item) in homes {
            let path = format!("{folder}/{file}");
            assert!(read(&path).contains(item), "{path} lacks `{item}`");
        }
        for source in sources(&[&format!("{folder}/lib.rs")]) {
            let defines = |line: &&str| {
                ["fn", "struct", "enum"]
                    .iter()
                    .any(|keyword| has_name(line, keyword))
            };
            assert_eq!(
                source.code().find(defines),
                None,
                "{} only registers the system",
                source.path
            );
        }
    }
}
