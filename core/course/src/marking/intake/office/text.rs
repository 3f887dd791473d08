//! Extracts the text that a reader of an office document sees, and the links that hold a code.

use super::xml::attribute;
use crate::intake::{MAX_TEXT_MB, too_large};
use roxmltree::Node;
use std::collections::BTreeMap;

/// Link targets by Office Open XML relationship id.
pub(super) type Links = BTreeMap<String, String>;

/// The elements whose text is skipped: phonetic guides, deleted text, formulas, comments and
/// paragraph properties.
const HIDDEN: [&str; 6] = ["rPh", "del", "tracked-changes", "f", "annotation", "pPr"];

/// Returns the text below a node, with a line for each paragraph or table row, and tabs between
/// cells.
pub(super) fn text(node: Node<'_, '_>, links: &Links) -> Result<String, String> {
    let mut text = String::new();
    append(&mut text, node, links, false)?;
    // Office Open XML escapes a carriage return as `_x000D_`, and an underscore as `_x005F_`.
    Ok(text.replace("_x000D_", "").replace("_x005F_", "_"))
}

/// Appends the text of a node and its descendants to `out`. Inside a table row, a line break
/// becomes a space.
fn append(out: &mut String, node: Node<'_, '_>, links: &Links, in_row: bool) -> Result<(), String> {
    let name = node.tag_name().name();
    let is_row = matches!(name, "tr" | "table-row");
    let is_break = is_row || matches!(name, "p" | "h" | "br" | "line-break");
    match name {
        _ if out.len() > MAX_TEXT_MB << 20 => return Err(too_large()),
        _ if HIDDEN.contains(&name) => return Ok(()),
        _ if node.is_text() => *out += node.text().unwrap_or_default(),
        _ if is_break && !out.is_empty() => out.push(if in_row { ' ' } else { '\n' }),
        "tab" | "s" => out.push(' '),
        _ => {}
    }
    for child in node.children() {
        append(out, child, links, in_row || is_row)?;
    }
    *out += &link(node, links);
    if in_row && matches!(name, "tc" | "table-cell") {
        out.push('\t');
    }
    Ok(())
}

/// Returns whether a link's target holds a result code or a scenario.
pub(super) fn has_code(target: &str) -> bool {
    target.starts_with("r=")
        || ["#r=", "#s=", "%23r"]
            .iter()
            .any(|marker| target.contains(marker))
}

/// Returns the target of a link or of a `HYPERLINK` formula, in parentheses. The result is empty
/// unless the target holds a code.
pub(super) fn link(node: Node<'_, '_>, links: &Links) -> String {
    let target = match node.tag_name().name() {
        "a" => attribute(node, "href"),
        "fldSimple" => attribute(node, "instr"),
        "table-cell" => attribute(node, "formula"),
        "f" => node.text(),
        // Excel and Word may store the fragment apart from the address.
        "hyperlink" => attribute(node, "location")
            .or_else(|| attribute(node, "anchor"))
            .or_else(|| Some(links.get(attribute(node, "id")?)?.as_str())),
        _ => None,
    };
    let quoted = target
        .unwrap_or_default()
        .split('"')
        .find(|part| has_code(part));
    quoted
        .map(|target| format!(" ({target}) "))
        .unwrap_or_default()
}
