//! Writes and reads the little Markdown that the reference pages use.

use super::UPDATE;
use quorumscope_tests::files::read;
use std::collections::BTreeSet;
use std::fmt::Display;

/// Returns the comment that opens a generated page. `what` names the generated part and its source.
pub(super) fn banner(what: &str) -> String {
    format!("<!-- {what}. Do not edit it here; run {UPDATE} -->\n\n")
}

pub(super) fn code(text: impl Display) -> String {
    format!("`{text}`")
}

pub(super) fn commas(items: impl IntoIterator<Item = String>) -> String {
    items.into_iter().collect::<Vec<_>>().join(", ")
}

/// Formats identifiers as a list: `` `a`, `b` ``.
pub(super) fn codes(names: impl IntoIterator<Item = impl Display>) -> String {
    commas(names.into_iter().map(code))
}

/// Escapes the characters of a plain text that Markdown would interpret.
pub(super) fn plain(text: &str) -> String {
    text.replace('*', "\\*").replace('<', "\\<")
}

/// Returns a table followed by a blank line, or nothing if the table has no rows.
pub(super) fn table<const N: usize>(
    head: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    let line = |cells: [String; N]| {
        let cells = cells.map(|cell| cell.replace('|', "\\|").replace('\n', " "));
        format!("| {} |\n", cells.join(" | "))
    };
    let body: String = rows.into_iter().map(line).collect();
    if body.is_empty() {
        return body;
    }
    let head = line(head.map(String::from));
    let rule = "---|".repeat(N);
    format!("{head}|{rule}\n{body}\n")
}

/// Returns a second-level section, or nothing if its body is empty.
pub(super) fn section(title: &str, introduction: &str, body: &str) -> String {
    match (introduction, body) {
        (_, "") => String::new(),
        ("", _) => format!("## {title}\n\n{body}"),
        _ => format!("## {title}\n\n{introduction}\n\n{body}"),
    }
}

/// Replaces each `{{name}}` in a template.
pub(super) fn fill(template: &str, parts: &[(&str, String)]) -> String {
    let mut page = template.to_owned();
    for (name, part) in parts {
        let placeholder = format!("{{{{{name}}}}}");
        assert!(page.contains(&placeholder), "no {placeholder}");
        page = page.replace(&placeholder, part.trim_end());
    }
    assert!(!page.contains("{{"), "a placeholder was not filled in");
    page
}

/// Returns the page that is made from the template `NAME.md.in`.
pub(super) fn from_template(name: &str, parts: &[(&str, String)]) -> String {
    let file = format!("tests/tests/it/reference/{name}.md.in");
    banner(&format!("This page is generated from {file}")) + &fill(&read(&file), parts)
}

/// Returns the bodies of the fenced blocks in a language.
pub(super) fn blocks<'a>(page: &'a str, language: &'a str) -> impl Iterator<Item = &'a str> {
    let fenced = page.split("```").skip(1).step_by(2);
    fenced.filter_map(move |block| block.strip_prefix(language)?.strip_prefix('\n'))
}

/// Returns the code spans outside fenced blocks.
pub(super) fn spans(page: &str) -> impl Iterator<Item = &str> {
    let prose = page.split("```").step_by(2);
    prose.flat_map(|part| part.split('`').skip(1).step_by(2))
}

/// Returns the cells of each row of the first table after a heading.
pub(super) fn rows_under<'a>(page: &'a str, heading: &str) -> Vec<Vec<&'a str>> {
    let lines = page.lines().skip_while(|line| *line != heading);
    let table = lines.skip_while(|line| !line.starts_with('|')).skip(2);
    let rows = table.map_while(|line| line.strip_prefix("| ")?.strip_suffix(" |"));
    let rows: Vec<Vec<&str>> = rows.map(|row| row.split(" | ").collect()).collect();
    assert!(!rows.is_empty(), "no table under {heading}");
    rows
}

/// Returns the names in one column of the first table after a heading, without values and
/// arguments.
pub(super) fn names_under(page: &str, heading: &str, column: usize) -> BTreeSet<String> {
    let rows = rows_under(page, heading);
    let cells = rows.iter().filter_map(|row| row.get(column).copied());
    let names = cells
        .flat_map(spans)
        .filter_map(|span| span.split([':', '(']).next());
    names.map(String::from).collect()
}

#[test]
fn a_cell_cannot_break_its_table() {
    let text = table(["a", "b"], [["1|2".into(), plain("x\n<y> *z*")]]);
    assert_eq!(
        text,
        "| a | b |\n|---|---|\n| 1\\|2 | x \\<y> \\*z\\* |\n\n"
    );
}
