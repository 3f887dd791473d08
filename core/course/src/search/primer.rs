//! The sections of `primer/index.md`.

mod block;

pub use block::PrimerLine;

const SOURCE: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), env!("PRIMER_PATH")));

/// A section of the primer, or its opening. Its texts are English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PrimerSection {
    /// Its heading. That of the opening is the primer's title.
    pub heading: &'static str,
    /// The identifier of its heading in the page; empty for the opening.
    pub anchor: &'static str,
    /// The index of its first block after the heading.
    start: usize,
}

impl PrimerSection {
    /// What stands below its heading.
    pub fn blocks(self) -> impl Iterator<Item = PrimerLine<'static>> {
        let below = blocks().skip(self.start);
        below.take_while(|block| !matches!(block, PrimerLine::Part(_) | PrimerLine::Idea { .. }))
    }

    /// The links of its figures.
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

    /// The sentences of its paragraphs, without the addresses of links.
    pub(super) fn sentences(self) -> impl Iterator<Item = &'static str> {
        self.paragraphs()
            .flat_map(|paragraph| paragraph.split_inclusive(". "))
            .flat_map(without_addresses)
    }

    /// Its short title in the primer's contents.
    pub(super) fn label(self) -> Option<&'static str> {
        opening().blocks().find_map(|block| match block {
            PrimerLine::ListedIdea { name, anchor } if anchor == self.anchor => Some(name),
            _ => None,
        })
    }

    /// The terms that it introduces, which are bold.
    pub(super) fn terms(self) -> impl Iterator<Item = &'static str> {
        self.paragraphs()
            .flat_map(|paragraph| paragraph.split("**").skip(1).step_by(2))
    }

    /// The preset of its figure.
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

/// The blocks of the whole primer. A line with a mistake fails the build of the primer's page.
fn blocks() -> impl Iterator<Item = PrimerLine<'static>> {
    block::read(SOURCE).filter_map(|(_, block)| block.ok())
}

/// The opening, which stands for the whole primer.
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

/// The sections, in order.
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
