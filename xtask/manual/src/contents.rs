//! Builds the manual's table of contents from the tables in `docs/README.md`, so that only one list
//! of pages is maintained.

use crate::links::{place, resolve};
use crate::markdown::{events, label};
use anyhow::{Context, Result, ensure};
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};
use relative_path::{RelativePath, RelativePathBuf};
use std::fmt::Write;
use xshell::Shell;

const INDEX: &str = "docs/README.md";

/// Returns the text of mdBook's `SUMMARY.md`. Fails if a page among `files` is not listed.
pub(crate) fn summary(shell: &Shell, files: &[RelativePathBuf]) -> Result<String> {
    let mut contents = Contents {
        summary: "# Summary\n\n[Start here](index.md)\n".into(),
        unlisted: files.to_vec(),
    };
    let is_page = |file: &RelativePathBuf| file.extension() == Some("md") && file != INDEX;
    contents.unlisted.retain(is_page);
    contents.add_index(shell, RelativePath::new(INDEX), 0)?;
    let Contents { summary, unlisted } = contents;
    ensure!(unlisted.is_empty(), "{INDEX} does not list {unlisted:?}");
    Ok(summary)
}

/// A table of contents in the making, with the pages that have not been listed yet.
struct Contents {
    summary: String,
    unlisted: Vec<RelativePathBuf>,
}

impl Contents {
    /// Adds the pages that the tables of an index link to. The first link of a row is an entry. In
    /// a folder's own index, the other links of the row are listed below it.
    fn add_index(&mut self, shell: &Shell, index: &RelativePath, depth: usize) -> Result<()> {
        let text = shell.read_file(index.as_str())?;
        let mut links_in_row = None;
        for (event, range) in events(&text) {
            match event {
                Event::Start(Tag::Heading {
                    level: HeadingLevel::H2,
                    ..
                }) if depth == 0 => {
                    let title = text[range].trim_start_matches('#').trim();
                    write!(self.summary, "\n# {title}\n\n")?;
                }
                Event::Start(Tag::TableRow) => links_in_row = Some(0),
                Event::End(TagEnd::TableRow) => links_in_row = None,
                Event::Start(Tag::Link { dest_url, .. }) => {
                    let Some(earlier_links) = links_in_row else {
                        continue;
                    };
                    links_in_row = Some(earlier_links + 1);
                    let page = resolve(index, &dest_url);
                    match earlier_links {
                        0 => self.add(shell, label(&text[range]), &page, depth)?,
                        _ if depth > 0 => self.add(shell, label(&text[range]), &page, depth + 1)?,
                        _ => {}
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Lists a page. If the page is a folder's index, the pages that it links to are listed below
    /// it.
    fn add(&mut self, shell: &Shell, title: &str, page: &RelativePath, depth: usize) -> Result<()> {
        let position = self.unlisted.iter().position(|unlisted| unlisted == page);
        let position =
            position.with_context(|| format!("{page} is listed twice, or is no page"))?;
        let place = place(&self.unlisted.remove(position)).context("a page has no place")?;
        writeln!(self.summary, "{}- [{title}]({place})", "  ".repeat(depth))?;
        match page.file_name() {
            Some("README.md") => self.add_index(shell, page, depth + 1),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_contents_list_every_page_and_nest_the_systems() {
        let shell = crate::repository().unwrap();
        let mut files = crate::files(&shell).unwrap();
        let text = summary(&shell, &files).unwrap();
        let nested = "\n  - [Paxos](systems/paxos.md)\n    - [";
        assert!(text.contains(nested), "{text}");
        files.push("docs/guides/forgotten.md".into());
        let error = summary(&shell, &files).unwrap_err().to_string();
        assert!(error.contains("forgotten.md"), "{error}");
    }
}
