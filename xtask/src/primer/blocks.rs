//! Parses and checks the primer's blocks, each of which is one text to translate.

#[path = "../../../core/course/src/search/primer/block.rs"]
#[expect(unreachable_pub, reason = "the core exports these items")]
mod block;

pub(super) use block::PrimerLine;

use anyhow::{Result, anyhow, ensure};

/// The beginning of the line below a table's head.
const TABLE_RULE: &str = "|-";

impl<'a> PrimerLine<'a> {
    /// Returns whether the block is a row of a table. Each row is one text.
    pub(super) fn is_in_table(self) -> bool {
        matches!(self, Self::Paragraph(text) if text.starts_with('|'))
    }

    /// Returns the text of the block that needs a translation, if any.
    pub(super) fn text(self) -> Option<&'a str> {
        match self {
            Self::Paragraph(text) if text.starts_with(TABLE_RULE) => None,
            Self::Title(text)
            | Self::Part(text)
            | Self::Idea { heading: text, .. }
            | Self::ListedPart(text)
            | Self::ListedIdea { name: text, .. }
            | Self::Step { label: text, .. }
            | Self::Paragraph(text) => Some(text),
            Self::Figure { .. } => None,
        }
    }
}

/// Parses the primer into blocks. Fails if a paragraph spans several lines, or if the table of
/// contents does not list the ideas in their order.
pub(super) fn parse(source: &str) -> Result<Vec<PrimerLine<'_>>> {
    let mut blocks = Vec::new();
    let mut last_paragraph = None;
    for (number, block) in block::read(source) {
        let block = block.map_err(|mistake| anyhow!("line {number}: {mistake}"))?;
        if matches!(block, PrimerLine::Paragraph(_)) && !block.is_in_table() {
            ensure!(
                last_paragraph != Some(number - 1),
                "line {number}: write a paragraph on one line"
            );
            last_paragraph = Some(number);
        }
        blocks.push(block);
    }
    check_contents(&blocks)?;
    Ok(blocks)
}

fn check_contents(blocks: &[PrimerLine<'_>]) -> Result<()> {
    let mut listed = Vec::new();
    let mut present = Vec::new();
    for block in blocks {
        match *block {
            PrimerLine::ListedIdea { anchor, .. } => listed.push(anchor),
            PrimerLine::Idea { anchor, .. } => {
                ensure!(
                    !present.contains(&anchor),
                    "two ideas have the anchor {anchor}"
                );
                present.push(anchor);
            }
            _ => {}
        }
    }
    ensure!(
        listed == present,
        "the contents list {listed:?}, but the ideas are {present:?}"
    );
    Ok(())
}
