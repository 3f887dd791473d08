//! The direction of imports inside a crate. Between crates, Cargo enforces it.
//!
//! Test code is exempt: it may use any system as an example.

use quorumscope_tidy::{Source, has_name, read, sources};
use std::collections::BTreeSet;

/// The crates of the core that programs link.
const CORE: [&str; 8] = [
    "core/src",
    "core/bft",
    "core/engine",
    "core/explain",
    "core/exploration",
    "core/systems",
    "core/export",
    "core/course/src",
];

/// The engine's modules, lowest first. Those of the second row refer to each other, because a
/// `Spec` holds functions of its scenarios and runs. The registry is in no row: it holds the types
/// of all, and all look systems up in it. Any module may use the macros for translation.
const ENGINE: &[&[&str]] = &[
    &["base"],
    &[
        "audit",
        "check",
        "fault",
        "model",
        "network",
        "scenario",
        "simulation",
        "text",
        "trace",
        "world",
    ],
    &["shared"],
    &["analysis"],
    &["declarations"],
    &["outcome"],
];

/// The same for the page's model, whose registry is `hooks`.
const MODEL: &[&[&str]] = &[
    &["geometry", "gesture", "study", "text", "ui"],
    &["place", "run"],
    &["playback"],
    &["visibility"],
    &["scene", "edit"],
    &["narration", "evidence", "failure_table", "bound_map"],
    &["view"],
    &["address", "embed"],
    &["action"],
    &["state"],
];

/// The same for the page. A widget can load a feature by the table, but features are private to it.
const WEB: &[&[&str]] = &[
    &["browser"],
    &["features", "widgets"],
    &["player"],
    &["page"],
];

/// The first segment of every path below `root` in this text, grouped imports included.
pub(crate) fn imports<'a>(text: &'a str, root: &str) -> BTreeSet<&'a str> {
    let first = |path: &'a str| {
        let mut words = path
            .trim_start()
            .split(|c: char| !c.is_alphanumeric() && c != '_');
        words.next().unwrap_or_default()
    };
    let mut found = BTreeSet::new();
    for rest in text.split(&format!("{root}::")).skip(1) {
        let Some(group) = rest.strip_prefix('{') else {
            found.insert(first(rest));
            continue;
        };
        found.insert(first(group));
        let mut depth = 1;
        for (at, sign) in group.char_indices() {
            match sign {
                '{' => depth += 1,
                '}' if depth == 1 => break,
                '}' => depth -= 1,
                ',' if depth == 1 => drop(found.insert(first(&group[at + 1..]))),
                _ => {}
            }
        }
    }
    found
}

fn code(source: &Source) -> String {
    source.code().collect::<Vec<_>>().join("\n")
}

/// The module directly below `folder` that a file belongs to.
fn module<'a>(source: &'a Source, folder: &str) -> &'a str {
    let mut parts = source.path[folder.len() + 1..].split(['/', '.']);
    parts.next().unwrap_or_default()
}

#[test]
fn imports_are_found_in_paths_and_groups() {
    let text = "use crate::{a, b::{c, d}, e}; crate::f::g(); other::h";
    assert!(imports(text, "crate").into_iter().eq(["a", "b", "e", "f"]));
}

#[test]
fn modules_import_downwards() {
    // Only in one row of each may modules import each other.
    for (folder, rows, mutual) in [
        ("core/engine/src", ENGINE, 1),
        ("web/model/src", MODEL, 0),
        ("web/src", WEB, 1),
    ] {
        let level = |name: &str| rows.iter().position(|row| row.contains(&name));
        for source in sources(&[folder]) {
            let own = module(&source, folder);
            let Some(own_level) = level(own) else {
                assert!(
                    ["lib", "main", "registry", "hooks"].contains(&own),
                    "{own} is in no layer"
                );
                continue;
            };
            for to in imports(&code(&source), "crate") {
                let allowed = to == own || own_level == mutual && level(to) == Some(mutual);
                let lower = level(to).is_none_or(|level| level < own_level);
                assert!(allowed || lower, "{} imports {to}", source.path);
            }
        }
    }
}

#[test]
fn no_feature_imports_another() {
    let folder = "web/src/features";
    let all = sources(&[folder]);
    let roots = all.iter().filter(|it| it.name() == "mod");
    let features = BTreeSet::from_iter(roots.map(|root| module(root, folder)));
    assert!(features.contains("share"), "{features:?}");
    for source in &all {
        let code = code(source);
        let depth =
            source.path[folder.len()..].matches('/').count() - usize::from(source.name() == "mod");
        let mut imported = imports(&code, "features");
        imported.extend(imports(&code, &vec!["super"; depth].join("::")));
        imported.remove(module(source, folder));
        assert_eq!(
            imported.intersection(&features).next(),
            None,
            "{}",
            source.path
        );
    }
}

/// Fails if code in `folders` has one of the `names`, except in paths that contain one of `except`.
fn forbid(folders: &[&str], except: &[&str], names: &[&str]) {
    for source in sources(folders) {
        let exempt = except.iter().any(|part| source.path.contains(part));
        for line in source.code().filter(|_| !exempt) {
            let named = names.iter().find(|name| has_name(line, name));
            assert_eq!(named, None, "{}: {line}", source.path);
        }
    }
}

#[test]
fn the_core_does_no_io() {
    let io = ["std::fs", "std::net", "std::env", "std::process"];
    forbid(&CORE, &[], &io);
    // The zip library reads bytes in memory only through `Read` and `Cursor`.
    forbid(&CORE, &["src/marking/intake/archive.rs"], &["std::io"]);
    forbid(&CORE, &[], &["std::thread", "println!", "dbg!"]);
}

#[test]
fn a_protocol_knows_nothing_of_what_runs_it() {
    let observers = [
        "/outcome",
        "/spec",
        "/charts",
        "/overview",
        "/stage",
        "systems/all/",
        "shared/liveness.rs",
    ];
    let engine = [
        "::simulation",
        "::world",
        "::fault",
        "::network",
        "::scenario",
        "trace::event_log",
        "trace::Event",
        "check::monitor",
        "Rng",
    ];
    forbid(
        &["core/systems", "core/bft", "core/engine/src/shared"],
        &observers,
        &engine,
    );
}

#[test]
fn a_reason_is_measured_compared_and_worded_in_that_order() {
    let step = |name: &str, words: &[&str]| {
        let folder = format!("core/explain/src/outcome/{name}");
        forbid(&[&folder, &format!("{folder}.rs")], &[], words);
    };
    step("measure", &["::compare", "::word"]);
    step("compare", &["::word"]);
    step("word", &["World", ".script", "Trials"]);
}

#[test]
fn the_network_knows_nothing_of_the_run() {
    let run = [
        "crate::simulation",
        "crate::world",
        "crate::scenario",
        "crate::trace",
    ];
    forbid(
        &["core/engine/src/network", "core/engine/src/network.rs"],
        &[],
        &run,
    );
}

#[test]
fn only_the_session_moves_a_world_and_components_see_neither() {
    forbid(
        &["web/model", "web/src"],
        &["run/session"],
        &["borrow_mut", "world::open", "run_until"],
    );
    forbid(
        &["web/src/features", "web/src/widgets", "web/src/player"],
        &[],
        &["World", "Session", "browser::canvas"],
    );
}

#[test]
fn only_the_visibility_decides_what_is_hidden() {
    let flags = [
        "mode.concealment",
        "selection.viewpoint",
        ".hides_future",
        ".hides_chart",
        "reveals_fault(",
        "can_observe(",
    ];
    let owners = [
        "src/visibility.rs",
        "src/run/knowledge.rs",
        "src/view/interface.rs",
    ];
    for source in sources(&["web/model", "web/src", "cli/src"]) {
        if owners.iter().any(|owner| source.path.contains(owner)) {
            continue;
        }
        // The formatter may break a chain of fields over several lines.
        let code = String::from_iter(source.code().map(str::trim));
        let is_read = |flag: &str| {
            code.split(flag)
                .skip(1)
                .any(|part| !part.starts_with(" = "))
        };
        let read = flags.iter().find(|flag| is_read(flag));
        assert_eq!(read, None, "{} must ask `Visibility`", source.path);
    }
}

#[test]
fn components_read_a_run_only_through_the_view() {
    let raw = ["RunReader", "EventLog", ".reader", ".ghost", ".with_world"];
    forbid(&["web/src"], &[], &raw);
}

#[test]
fn what_needs_no_browser_uses_none() {
    let manifest = read("web/model/Cargo.toml");
    for name in ["yew", "web-sys", "gloo"] {
        assert!(!manifest.contains(name), "{name}");
    }
    forbid(&["web/model"], &["src/geometry.rs"], &["js_sys"]);
    forbid(
        &["web/src"],
        &["browser/canvas.rs", "browser/film.rs", "browser/picture.rs"],
        &["CanvasRenderingContext2d"],
    );
}

#[test]
fn only_one_module_knows_the_placeholders() {
    let folders = [
        "core/engine",
        "core/explain",
        "core/exploration",
        "core/systems",
        "core/export",
        "web/model",
        "web/src",
    ];
    let placeholders = [
        "NodeReference::of",
        "NodeReference::placeholder",
        ".placeholder()",
    ];
    forbid(&folders, &["fault/reference.rs"], &placeholders);
}
