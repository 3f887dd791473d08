//! Checks the direction of imports inside each crate. Between crates, Cargo enforces the direction.
//!
//! Each table below lists a crate's modules in rows, lowest first. A module may import only from
//! lower rows. Test code is exempt, since it may use any system as an example.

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

/// The crates of the page that need no browser, lowest first.
const WITHOUT_BROWSER: [&str; 3] = ["web/session", "web/scene", "web/model"];

/// The engine's modules, lowest first.
///
/// The modules of the one long row import each other: a scenario names its system's `Spec`, and a
/// `Spec` holds functions that read scenarios and runs, such as faults, checkers and drawings. The
/// registry is in no row, because it holds the types of all rows, and most rows look systems up in
/// it. Any module may use the macros for translation.
const ENGINE: &[&[&str]] = &[
    &["base"],
    &["primitives"],
    &["network", "text"],
    &["trace"],
    &["check", "drawing", "fault", "model", "scenario", "world"],
    &["audit"],
    &["shared", "simulation"],
    &["analysis"],
    &["declarations"],
    &["replay"],
    &["outcome"],
];

/// The session's modules, whose registry is `hooks`. The modules of the third row import each
/// other: a `Present` holds the parts of its board, and each part is built from the rest of the
/// `Present`.
const SESSION: &[&[&str]] = &[
    &[
        "intercepted",
        "link_faults",
        "memory",
        "notes",
        "regions",
        "snapshots",
        "spotlight",
        "step",
        "target",
        "time_scale",
        "trail",
    ],
    &["focus", "idle", "timeline"],
    &[
        "board",
        "card_sizes",
        "colours",
        "conflict",
        "marks",
        "names",
        "node_panel",
        "present",
        "rings",
        "schematic",
        "staging",
        "tally",
    ],
    &[
        "exercise",
        "knowledge",
        "message_details",
        "request",
        "sides",
    ],
    &["session", "visibility"],
    &["challenge", "key_moment", "playback", "verdict"],
    &["instant", "testing"],
];

/// The scene's modules, whose registry is `hooks`. The modules of the fifth row import each other:
/// the layout measures each thing on the stage, and each thing is drawn where the layout puts it.
const SCENE: &[&[&str]] = &[
    &["geometry", "look", "recent", "text", "theme"],
    &["damage", "measure", "queue", "shapes", "signs"],
    &[
        "lettering",
        "pen",
        "ring",
        "sentence_band",
        "testing",
        "timer",
        "twins",
    ],
    &["phase_bar"],
    &[
        "atlas",
        "card",
        "chart",
        "conflict",
        "cut",
        "figure",
        "headline",
        "lane",
        "layout",
        "legend",
        "links",
        "node",
        "node_panel",
        "overlay",
        "partition",
        "picture",
        "schematic",
        "spacetime",
        "stage",
        "stage_view",
        "svg",
        "token",
        "traffic",
    ],
    &[
        "critical_path",
        "description",
        "illustration",
        "node_button",
        "quiet",
    ],
];

/// The modules of the page's model, lowest first.
const MODEL: &[&[&str]] = &[
    &["gesture", "study", "ui"],
    &["place", "plain"],
    &["edit"],
    &["narration", "evidence", "failure_table", "bound_map"],
    &["view"],
    &["address", "embed"],
    &["action"],
    &["state"],
];

/// The page's modules, lowest first. A widget can load a feature through the table of features, but
/// the features themselves are private to that table.
const WEB: &[&[&str]] = &[
    &["browser"],
    &["features", "widgets"],
    &["player"],
    &["page"],
];

/// Returns the first segment of every path below `root` in this text, including grouped imports.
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

/// Returns the module directly below `folder` that a file belongs to.
fn module<'a>(source: &'a Source, folder: &str) -> &'a str {
    let mut parts = source.path[folder.len() + 1..].split(['/', '.']);
    parts.next().unwrap_or_default()
}

/// Returns the path of `super`s that leads from a file up to the module of `folder`.
fn path_to(folder: &str, source: &Source) -> String {
    let slashes = source.path[folder.len()..].matches('/').count();
    vec!["super"; slashes - usize::from(source.name() == "mod")].join("::")
}

#[test]
fn imports_are_found_in_paths_and_groups() {
    let text = "use crate::{a, b::{c, d}, e}; crate::f::g(); other::h";
    assert!(imports(text, "crate").into_iter().eq(["a", "b", "e", "f"]));
}

#[test]
fn modules_import_downwards() {
    // In each crate, only the modules of one row may import each other.
    for (folder, rows, mutual) in [
        ("core/engine/src", ENGINE, 4),
        ("web/session/src", SESSION, 2),
        ("web/scene/src", SCENE, 4),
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
            let code = code(&source);
            let mut imported = imports(&code, "crate");
            imported.extend(imports(&code, &path_to(folder, &source)));
            for to in imported {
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
    let roots = all.iter().filter(|source| source.name() == "mod");
    let features = BTreeSet::from_iter(roots.map(|root| module(root, folder)));
    assert!(features.contains("share"), "{features:?}");
    for source in &all {
        let code = code(source);
        let mut imported = imports(&code, "features");
        imported.extend(imports(&code, &path_to(folder, source)));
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
fn only_the_session_moves_a_world_and_components_see_neither() {
    forbid(
        &["web/session", "web/scene", "web/model", "web/src"],
        &["session/src/session"],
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
        "src/knowledge.rs",
        "src/view/interface.rs",
    ];
    for source in sources(&[&WITHOUT_BROWSER[..], &["web/src", "cli/src"]].concat()) {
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
    for folder in WITHOUT_BROWSER {
        let manifest = read(&format!("{folder}/Cargo.toml"));
        for name in ["yew", "web-sys", "gloo"] {
            assert!(!manifest.contains(name), "{folder}: {name}");
        }
    }
    forbid(&WITHOUT_BROWSER, &["src/geometry.rs"], &["js_sys"]);
    forbid(
        &["web/src"],
        &["browser/canvas.rs", "browser/film.rs", "browser/picture.rs"],
        &["CanvasRenderingContext2d"],
    );
}

#[test]
fn a_scene_knows_nothing_of_the_course_or_the_page() {
    for folder in ["web/session", "web/scene"] {
        let manifest = read(&format!("{folder}/Cargo.toml"));
        for name in ["quorumscope-course", "quorumscope-model"] {
            assert!(!manifest.contains(name), "{folder}: {name}");
        }
    }
}

#[test]
fn only_one_module_knows_the_placeholders() {
    let folders = [
        "core/engine",
        "core/explain",
        "core/exploration",
        "core/systems",
        "core/export",
        "web/session",
        "web/scene",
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
