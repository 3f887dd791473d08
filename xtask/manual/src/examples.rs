//! Turns the examples on a page of the manual into links that open them in the simulator.
//!
//! A code span that is a complete query becomes a link. A fenced block gets a link below it, if the
//! command line can pack the block as a scenario or a lesson, or if the block contains the page's
//! address.

use crate::markdown::{edited, events};
use anyhow::Result;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use std::path::Path;
use xshell::{Shell, cmd};

/// The address that the manual uses as a stand-in for that of the page.
const PLACEHOLDER: &str = "https://quorumscope.example/";
/// The title of the generated links, by which the style sheet recognises them.
const TITLE: &str = "Open in the page";

/// Returns `text` with a link for each code span that is a query, and for each block that is a
/// scenario, a lesson or a frame.
///
/// `program` is the command line, and `site` is the address of the page.
pub(crate) fn link(shell: &Shell, program: &Path, site: &str, text: &str) -> Result<String> {
    let mut edits = Vec::new();
    let mut in_link = false;
    let mut events = events(text);
    while let Some((event, range)) = events.next() {
        match event {
            Event::Start(Tag::Link { .. }) => in_link = true,
            Event::End(TagEnd::Link) => in_link = false,
            Event::Code(code) if !in_link && is_query(&code) => {
                let replacement = format!("[{}](<{site}{code}> \"{TITLE}\")", &text[range.clone()]);
                edits.push((range, replacement));
            }
            // A block in a list or a quotation is indented, and gets no link.
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language)))
                if text[..range.start].ends_with('\n') =>
            {
                // Consume the block's text, up to the event that ends the block.
                let parts = events.by_ref().map_while(|(event, _)| match event {
                    Event::Text(part) => Some(part.to_string()),
                    _ => None,
                });
                let body: String = parts.collect();
                for (what, address) in addresses(shell, program, &language, &body)? {
                    let replacement = format!("\n\n[Open {what}](<{site}{address}> \"{TITLE}\")\n");
                    edits.push((range.end..range.end, replacement));
                }
            }
            _ => {}
        }
    }
    Ok(edited(text, edits))
}

/// Returns whether a code span is a complete query, without a gap or a placeholder such as `NAME`.
fn is_query(code: &str) -> bool {
    let is_placeholder = |value: &str| {
        value.is_empty() || (value.len() > 2 && value.bytes().all(|byte| byte.is_ascii_uppercase()))
    };
    let mut values = code
        .split('&')
        .filter_map(|pair| Some(pair.split_once('=')?.1));
    code.starts_with('?')
        && code.contains('=')
        && !code.contains([' ', '…', '<'])
        && !values.any(is_placeholder)
}

/// Returns the links for a block. Each is a phrase for what the block shows, and an address that
/// starts at its `?` or `#`.
fn addresses(
    shell: &Shell,
    program: &Path,
    language: &str,
    body: &str,
) -> Result<Vec<(&'static str, String)>> {
    let (what, command) = match language {
        "json" | "yaml" => ("this scenario", cmd!(shell, "{program} link -")),
        "markdown" if body.starts_with("---") => {
            ("this lesson", cmd!(shell, "{program} lesson link -"))
        }
        _ => {
            return Ok(queries(body)
                .map(|query| ("this run", query.into()))
                .collect());
        }
    };
    // A block that the command refuses is a fragment, or another kind of document.
    let output = command.stdin(body).quiet().ignore_status().output()?;
    let address = String::from_utf8(output.stdout)?;
    let address = address
        .find('#')
        .filter(|_| output.status.success())
        .map(|at| address[at..].trim());
    Ok(address
        .map(|fragment| (what, fragment.into()))
        .into_iter()
        .collect())
}

/// Returns the query of each address of the page that appears in a block.
fn queries(body: &str) -> impl Iterator<Item = &str> {
    let rests = body.split(PLACEHOLDER).skip(1);
    let paths = rests.filter_map(|rest| rest.split(['"', ' ', '\n', '}', ')']).next());
    paths.filter(|path| is_query(path))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn linked(text: &str) -> String {
        let shell = Shell::new().expect("a shell");
        link(&shell, Path::new("unused"), "../", text).expect("a page")
    }

    #[test]
    fn only_a_whole_query_becomes_a_link() {
        assert_eq!(
            linked("Try `?n=7&f=2`."),
            "Try [`?n=7&f=2`](<../?n=7&f=2> \"Open in the page\")."
        );
        let kept = "`?` `n=7` `?preset=NAME` `?lesson=…` `?vary=` [`?n=7`](a.md)";
        assert_eq!(linked(kept), kept);
    }

    #[test]
    fn a_frame_is_followed_by_a_link_to_its_run() {
        let block = "\n```html\n<iframe src=\"https://quorumscope.example/?embed=1&n=7\">\n```";
        assert_eq!(
            linked(block),
            format!("{block}\n\n[Open this run](<../?embed=1&n=7> \"Open in the page\")\n")
        );
    }
}
