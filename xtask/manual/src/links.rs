//! Decides where each file goes in the published manual, and rewrites the links between the files.
//!
//! The Markdown sources link to each other by their paths in the repository. The manual has a
//! different layout and lacks most of the repository's files, so each relative link must be
//! adapted.

use crate::markdown::{edited, events, label};
use anyhow::{Context, Result};
use pulldown_cmark::{Event, Tag};
use relative_path::{RelativePath, RelativePathBuf};
use xshell::Shell;

/// The pages that are not in `docs/`, each with its path in the manual.
pub(crate) const OUTSIDE_DOCS: [(&str, &str); 3] = [
    ("CHANGELOG.md", "guides/changelog.md"),
    ("ARCHITECTURE.md", "maintainers/architecture.md"),
    ("CONTRIBUTING.md", "maintainers/contributing.md"),
];

/// Returns the path of a repository file in the manual, or `None` if the file is not part of the
/// manual.
pub(crate) fn place(file: &RelativePath) -> Option<RelativePathBuf> {
    if let Some((_, place)) = OUTSIDE_DOCS.iter().find(|(outside, _)| file == *outside) {
        return Some(place.into());
    }
    let place = file.strip_prefix("docs").ok()?;
    Some(match place.file_name() {
        Some("README.md") => place.with_file_name("index.md"),
        _ => place.into(),
    })
}

/// Returns the address of the simulator's page, relative to a path in the manual.
pub(crate) fn site(place: &RelativePath) -> String {
    "../".repeat(place.components().count())
}

/// Returns the file that a link to `target` in the file `from` leads to.
pub(crate) fn resolve(from: &RelativePath, target: &str) -> RelativePathBuf {
    from.with_file_name(target).normalize()
}

/// Adapts the links and pictures of a page. A link to a chapter or to the primer opens it on the
/// site. A link to any other file outside the manual becomes plain text.
pub(crate) fn adapt(shell: &Shell, file: &RelativePath, text: &str) -> Result<String> {
    let page_place = place(file).context("not a page of the manual")?;
    let folder = page_place.parent().unwrap_or(&page_place);
    let mut edits = Vec::new();
    for (event, range) in events(text) {
        let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event else {
            continue;
        };
        let (path, anchor) = dest_url.split_at(dest_url.find('#').unwrap_or(dest_url.len()));
        // Leave links within the page and absolute addresses as they are.
        if path.is_empty() || path.contains(':') {
            continue;
        }
        let target = resolve(file, path);
        let source = &text[range.clone()];
        let address = match place(&target) {
            Some(target_place) => Some(format!("{}{anchor}", folder.relative(target_place))),
            None if target == "primer/index.md" => {
                Some(format!("{}primer/{anchor}", site(&page_place)))
            }
            None => course_query(shell, &target)?.map(|query| site(&page_place) + &query),
        };
        let replacement = match address {
            Some(address) => source.replace(&format!("]({dest_url}"), &format!("]({address}")),
            None => label(source).into(),
        };
        edits.push((range, replacement));
    }
    Ok(edited(text, edits))
}

/// Returns the query that opens a file of the course in the page, or `None` for any other file.
fn course_query(shell: &Shell, file: &RelativePath) -> Result<Option<String>> {
    if file == "course/index.md" {
        return Ok(Some("?course=1".into()));
    }
    if file == "course/tour.md" {
        return Ok(Some("?tour".into()));
    }
    if !file.starts_with("course") || file.extension() != Some("md") {
        return Ok(None);
    }
    let text = shell.read_file(file.as_str())?;
    let id = text.lines().find_map(|line| line.strip_prefix("id: "));
    let is_lesson = text.lines().any(|line| line.starts_with("lesson: "));
    Ok(id.filter(|_| is_lesson).map(|id| format!("?chapter={id}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn adapted(file: &str, text: &str) -> String {
        let shell = crate::repository().expect("a shell");
        adapt(&shell, RelativePath::new(file), text).expect("a page")
    }

    #[test]
    fn links_follow_the_pages_to_their_places() {
        assert_eq!(
            adapted(
                "docs/guides/a.md",
                "[a](../systems/README.md#b) [c](../../CONTRIBUTING.md)"
            ),
            "[a](../systems/index.md#b) [c](../maintainers/contributing.md)"
        );
        assert_eq!(
            adapted("ARCHITECTURE.md", "![a](docs/pictures/b.webp)"),
            "![a](../pictures/b.webp)"
        );
        let kept = "[a](#b) [c](https://example.org/d.md) `[e](README.md)`";
        assert_eq!(adapted("docs/README.md", kept), kept);
    }

    #[test]
    fn a_chapter_opens_in_the_page_and_source_code_is_not_linked() {
        assert_eq!(
            adapted(
                "docs/guides/a.md",
                "[a](../../course/hadoop.md) [`b`](../../core/src/lib.rs)"
            ),
            "[a](../../?chapter=a-team) `b`"
        );
    }
}
