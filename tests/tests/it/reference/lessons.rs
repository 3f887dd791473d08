//! Generates the references of lessons and queries, whose tables have exactly the parser's names.
//!
//! The parser's lists are private, and its messages abridge them, so they are read from its source.

use super::markdown::{from_template, names_under};
use super::{assert_current, differences, sections_of_systems, systems_where};
use quorumscope_tests::files::read;
use std::collections::BTreeSet;

/// The tables that together have the fields of a `task` block.
const TASK_TABLES: [&str; 6] = [
    "## Tasks",
    "## Questions",
    "## Goals",
    "## Accusations",
    "## Labs",
    "## The plain layout",
];

fn lesson_page() -> String {
    let audited = systems_where(|spec| {
        spec.parameters
            .iter()
            .any(|parameter| parameter.name == "audit")
    });
    from_template("lesson", &[("audited", audited)])
}

fn query_page() -> String {
    from_template("queries", &[("metrics", sections_of_systems("metrics"))])
}

fn source(module: &str) -> String {
    read(&format!("core/course/src/lesson/{module}.rs"))
}

/// Returns the first list of string literals after `marker` in a module.
fn list(module: &str, marker: &str) -> BTreeSet<String> {
    let text = source(module);
    let (_, rest) = text.split_once(marker).expect(marker);
    let items = rest
        .split(']')
        .find(|part| part.contains('"'))
        .expect(marker);
    items
        .split('"')
        .skip(1)
        .step_by(2)
        .map(String::from)
        .collect()
}

/// Returns the names of the query functions that a module defines.
fn functions(module: &str) -> BTreeSet<String> {
    let name = |call: &str| {
        let (name, _) = call.trim_start().strip_prefix('"')?.split_once('"')?;
        Some(name.to_owned())
    };
    source(module).split("function(").filter_map(name).collect()
}

#[track_caller]
fn assert_lists(page: &str, headings: &[&str], column: usize, real: &BTreeSet<String>) {
    let described = headings
        .iter()
        .flat_map(|heading| names_under(page, heading, column));
    let problems = differences(headings[0], &described.collect(), real);
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn the_pages_are_current() {
    assert_current("docs/reference/lesson.md", &lesson_page());
    assert_current("docs/reference/queries.md", &query_page());
}

#[test]
fn exactly_the_fields_of_a_lesson_are_documented() {
    let page = lesson_page();
    let mut front_matter = list("parse/front_matter", "let known =");
    front_matter.insert("lesson".into());
    assert_lists(&page, &["## Front matter"], 0, &front_matter);
    assert_lists(
        &page,
        &["## Runs"],
        0,
        &list("parse/lint", "const RUN_FIELDS"),
    );
    assert_lists(&page, &TASK_TABLES, 0, &list("parse/task", "const FIELDS"));
    assert_lists(&page, &["## Measurements"], 0, &list("exhibit", ".only("));
    assert_lists(&page, &["## Plots"], 0, &list("plot", ".only("));
}

#[test]
fn exactly_the_names_in_queries_are_documented() {
    let page = query_page();
    assert_lists(&page, &["## Measures"], 0, &functions("query/measures"));
    assert_lists(&page, &["## Functions"], 0, &functions("query/functions"));
    assert_lists(
        &page,
        &["## Events"],
        0,
        &list("query/events", "const TYPES"),
    );
    assert_lists(
        &page,
        &["## Events"],
        1,
        &list("query/events", "const FIELDS"),
    );
}
