//! Parses and searches the XML of office documents in linear time.
//!
//! A document may come from a student, so a quick scan checks its nesting and its number of
//! attributes before the parser sees it.

use super::damaged;
use roxmltree::{Document, Node};

/// The maximum nesting of elements, which bounds every recursion over a document.
const MAX_DEPTH: usize = 128;
/// The maximum number of attributes of an element and its ancestors. The parser compares attributes
/// and namespaces pairwise.
const MAX_ATTRIBUTES: usize = 400;

/// Parses a document. A document that is invalid or exceeds a limit is reported as damaged.
pub(super) fn parse(xml: &str) -> Result<Document<'_>, String> {
    check_limits(xml).ok_or_else(damaged)?;
    Document::parse(xml).map_err(|_| damaged())
}

/// Scans a document's tags, and returns `None` if it exceeds a limit or ends inside a tag.
fn check_limits(mut rest: &str) -> Option<()> {
    const SKIPPED: [(&str, &str); 3] = [("!--", "-->"), ("![CDATA[", "]]>"), ("?", "?>")];
    // For each open element, the attribute count of that element and its ancestors.
    let mut open_elements: Vec<usize> = Vec::new();
    while let Some((_, tag)) = rest.split_once('<') {
        rest = tag;
        if let Some((start, end)) = SKIPPED
            .iter()
            .find(|delimiters| tag.starts_with(delimiters.0))
        {
            rest = tag[start.len()..].split_once(end)?.1;
            continue;
        }
        // Count the attributes by skipping each quoted value, up to the `>` that ends the tag.
        let mut attributes = open_elements.last().copied().unwrap_or(0);
        let mut at = rest.find(['"', '\'', '>'])?;
        while &rest[at..=at] != ">" {
            attributes += 1;
            rest = rest[at + 1..].split_once(&rest[at..=at])?.1;
            at = rest.find(['"', '\'', '>'])?;
        }
        if tag.starts_with('/') {
            open_elements.pop();
        } else if !rest[..at].ends_with('/') {
            open_elements.push(attributes);
        }
        if open_elements.len() > MAX_DEPTH || attributes > MAX_ATTRIBUTES {
            return None;
        }
        rest = &rest[at..];
    }
    Some(())
}

/// Returns the outermost elements with this name below a node, in any namespace.
pub(super) fn elements<'a, 'x>(node: Node<'a, 'x>, name: &str) -> Vec<Node<'a, 'x>> {
    let mut found = Vec::new();
    let mut pending = vec![node];
    while let Some(node) = pending.pop() {
        if node.tag_name().name() == name {
            found.push(node);
        } else {
            pending.extend(node.children().rev());
        }
    }
    found
}

/// Returns the value of the attribute with this name, in any namespace.
pub(super) fn attribute<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let found = node.attributes().find(|attribute| attribute.name() == name);
    found.map(|attribute| attribute.value())
}
