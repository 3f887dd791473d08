//! The sections of the primer, `primer/index.md`, for the search and the glossary.
//!
//! The primer's Markdown is compiled into the program, and is read again on each call. A
//! [`PrimerSection`] holds only its heading and the place where its content starts.

mod block;

pub use block::PrimerLine;

const SOURCE: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), env!("PRIMER_PATH")));

/// A section of the primer, or the primer's opening. The texts are in English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PrimerSection {
    /// The section's heading. For the opening, this is the primer's title.
    pub heading: &'static str,
    /// The identifier of the heading in the primer's page. Empty for the opening.
    pub anchor: &'static str,
    /// The index of the first block after the heading.
    start: usize,
}

impl PrimerSection {
    /// Returns the blocks below the section's heading.
    pub fn blocks(self) -> impl Iterator<Item = PrimerLine<'static>> {
        let below = blocks().skip(self.start);
        below.take_while(|block| !matches!(block, PrimerLine::Part(_) | PrimerLine::Idea { .. }))
    }

    /// Returns the links of the section's figures.
    pub fn figures(self) -> impl Iterator<Item = &'static str> {
        self.blocks().filter_map(|block| match block {
            PrimerLine::Figure { link } => Some(link),
            _ => None,
        })
    }

    fn paragraphs(self) -> impl Iterator<Item = &'static str> {
        self.blocks().filter_map(|block| match block {
            PrimerLine::Paragraph(text) => Some(text),
            _ => None,
        })
    }

    /// Returns the sentences of the section's paragraphs, without the addresses of links.
    pub(super) fn sentences(self) -> impl Iterator<Item = &'static str> {
        self.paragraphs()
            .flat_map(|paragraph| paragraph.split_inclusive(". "))
            .flat_map(without_addresses)
    }

    /// Returns the section's short title in the primer's table of contents.
    pub(super) fn label(self) -> Option<&'static str> {
        opening().blocks().find_map(|block| match block {
            PrimerLine::ListedIdea { name, anchor } if anchor == self.anchor => Some(name),
            _ => None,
        })
    }

    /// Returns the terms that the section introduces, which are set in bold.
    pub(super) fn terms(self) -> impl Iterator<Item = &'static str> {
        // Splitting at `**` puts the bold texts at the odd positions.
        self.paragraphs()
            .flat_map(|paragraph| paragraph.split("**").skip(1).step_by(2))
    }

    /// Returns the preset of the section's first figure.
    pub(super) fn preset(self) -> Option<&'static str> {
        let (_, rest) = self.figures().next()?.split_once("preset=")?;
        rest.split('&').next()
    }
}

fn without_addresses(text: &str) -> impl Iterator<Item = &str> {
    let mut pieces = text.split("](");
    let first = pieces.next();
    let after_links = pieces.filter_map(|piece| Some(piece.split_once(')')?.1));
    first.into_iter().chain(after_links)
}

/// Returns the blocks of the whole primer. A line with a mistake is skipped here, since it already
/// fails the build of the primer's page.
fn blocks() -> impl Iterator<Item = PrimerLine<'static>> {
    block::read(SOURCE).filter_map(|(_, block)| block.ok())
}

/// Returns the opening, which stands for the whole primer.
#[must_use]
pub fn opening() -> PrimerSection {
    PrimerSection {
        heading: match blocks().next() {
            Some(PrimerLine::Title(title)) => title,
            _ => "",
        },
        anchor: "",
        start: 1,
    }
}

/// Returns the sections in order, without the opening.
pub fn sections() -> impl Iterator<Item = PrimerSection> {
    (1..)
        .zip(blocks())
        .filter_map(|(start, block)| match block {
            PrimerLine::Idea { heading, anchor } => Some(PrimerSection {
                heading,
                anchor,
                start,
            }),
            _ => None,
        })
}
