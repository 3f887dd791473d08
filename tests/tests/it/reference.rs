//! The generated pages are current: `docs/reference/`, the index of `docs/systems/`, and the JSON
//! Schema in `static/`.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it reference::` rewrites them from the registries, the clap
//! definition, the templates in `reference/` and each system's `tests/report.json`. The other pages
//! are written by hand; their examples are tested against the parser and real reports.

mod actions;
mod cli;
mod examples;
mod lessons;
mod markdown;
mod parameters;
mod reports;
mod rules;
mod scenario;
mod schema;
mod states;
mod system_pages;

use quorumscope_engine::model::spec::Spec;
use quorumscope_systems as systems;
use quorumscope_tests::files::root;
use std::collections::BTreeSet;
use std::fs;

const UPDATE: &str = "UPDATE_GOLDENS=1 cargo test --test it reference::";

/// Returns the built-in systems. `systems::known` would also return those that other tests
/// register.
fn specs() -> impl Iterator<Item = &'static Spec> {
    systems::ALL.iter().map(|system| system.spec)
}

/// Returns links to the pages of the systems that satisfy `test`, for a page in `docs/reference/`.
fn systems_where(test: impl Fn(&Spec) -> bool) -> String {
    let link = |spec: &Spec| format!("[{0}](systems/{0}.md)", spec.name);
    let (those, others): (Vec<&Spec>, Vec<&Spec>) = specs().partition(|spec| test(spec));
    match others.as_slice() {
        [] => "all".into(),
        [other] => format!("all except {}", link(other)),
        _ => markdown::commas(those.into_iter().map(link)),
    }
}

/// Returns links to one section of every system's page, for a page in `docs/reference/`.
fn sections_of_systems(anchor: &str) -> String {
    markdown::commas(specs().map(|spec| format!("[{0}](systems/{0}.md#{anchor})", spec.name)))
}

/// Returns a message for each name that is in only one of the two sets.
fn differences(place: &str, described: &BTreeSet<String>, real: &BTreeSet<String>) -> Vec<String> {
    let missing = real
        .difference(described)
        .map(|name| format!("{place}: {name} is not described"));
    let stale = described
        .difference(real)
        .map(|name| format!("{place}: {name} is described, but does not occur"));
    missing.chain(stale).collect()
}

/// Fails unless `file` contains `page`; with `UPDATE_GOLDENS` set, writes it instead.
fn assert_current(file: &str, page: &str) {
    let path = root().join(file);
    if fs::read_to_string(&path).is_ok_and(|text| text == page) {
        return;
    }
    let update = std::env::var_os("UPDATE_GOLDENS").is_some();
    assert!(update, "{file} is out of date: run {UPDATE}");
    fs::write(path, page).unwrap_or_else(|error| panic!("{file}: {error}"));
}
