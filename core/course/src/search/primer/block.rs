//! Reads the primer's Markdown, which is a small subset in which each line is one block.
//!
//! `xtask` includes this file by its path, so the file uses only the standard library.

/// A line of the primer. The texts are Markdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrimerLine<'a> {
    /// The primer's title, written as `# Title`.
    Title(&'a str),
    /// The heading of a part, written as `## Part`.
    Part(&'a str),
    /// The heading of a section about one idea, written as `### Heading {#anchor}`.
    Idea {
        /// The heading's text.
        heading: &'a str,
        /// The heading's identifier in the page.
        anchor: &'a str,
    },
    /// A part in the table of contents, written as `- Part`.
    ListedPart(&'a str),
    /// An idea in the table of contents, written as an indented `- [Name](#anchor)`.
    ListedIdea {
        /// The idea's short title.
        name: &'a str,
        /// The identifier of the idea's heading.
        anchor: &'a str,
    },
    /// An embedded simulation, written as `![](../?preset=NAME&figure=SETTING)`.
    Figure {
        /// The address of the figure's run.
        link: &'a str,
    },
    /// A line that is nothing but a link, to a step of the course.
    Step {
        /// The link's text.
        label: &'a str,
        /// The address of the step.
        link: &'a str,
    },
    /// Any other line.
    Paragraph(&'a str),
}

/// Parses each line that is not blank. Yields the line's number, with its block or a description of
/// its mistake.
pub(super) fn read(
    source: &str,
) -> impl Iterator<Item = (usize, Result<PrimerLine<'_>, &'static str>)> {
    let lines = source.trim_start_matches('\u{feff}').lines();
    (1..)
        .zip(lines.map(str::trim_end))
        .filter(|(_, line)| !line.is_empty())
        .map(|(number, line)| (number, block(line)))
}

fn block(line: &str) -> Result<PrimerLine<'_>, &'static str> {
    Ok(if let Some(title) = line.strip_prefix("# ") {
        PrimerLine::Title(title)
    } else if let Some(part) = line.strip_prefix("## ") {
        PrimerLine::Part(part)
    } else if let Some(idea) = line.strip_prefix("### ") {
        let parts = idea
            .strip_suffix('}')
            .and_then(|idea| idea.rsplit_once(" {#"));
        let (heading, anchor) = parts.ok_or("a heading ends in {#anchor}")?;
        PrimerLine::Idea { heading, anchor }
    } else if let Some(part) = line.strip_prefix("- ") {
        PrimerLine::ListedPart(part)
    } else if let Some(item) = line.strip_prefix("  - ") {
        let parts = whole_link(item).and_then(|(name, link)| Some((name, link.strip_prefix('#')?)));
        let (name, anchor) = parts.ok_or("an entry of the contents is [Name](#anchor)")?;
        PrimerLine::ListedIdea { name, anchor }
    } else if let Some(image) = line.strip_prefix('!') {
        match whole_link(image) {
            Some(("", link)) if link.starts_with("../?") => PrimerLine::Figure { link },
            _ => return Err("a figure is ![](../?QUERY)"),
        }
    } else if let Some((label, link)) = whole_link(line) {
        PrimerLine::Step { label, link }
    } else {
        PrimerLine::Paragraph(line)
    })
}

/// Returns the label and the target of a text that consists of exactly one link.
fn whole_link(text: &str) -> Option<(&str, &str)> {
    let inside = text.strip_prefix('[')?.strip_suffix(')')?;
    let (label, target) = inside.split_once("](")?;
    (!target.contains(')')).then_some((label, target))
}
