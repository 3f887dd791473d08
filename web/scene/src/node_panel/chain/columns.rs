//! Chooses which views of a chain fit in its panel, and where their columns go.
//!
//! The newest views are preferred, but the blocks that the annotation points at stay visible.
//! Columns become wider or tighter with the room, and consecutive views without a block share one
//! column.

use crate::geometry::Rect;
use quorumscope_engine::drawing::illustration::{BlockRemark, ChainBlock, ChainDiagram};
use std::ops::Range;

/// The diameter of a certificate.
pub(super) const CERTIFICATE: f32 = 21.0;

/// The widths of the parts of a column.
#[derive(Clone, Copy)]
pub(super) struct Sizes {
    /// The width of a block's box.
    pub(super) block: f32,
    /// The width of the arrow between two columns.
    pub(super) link: f32,
    /// The width of each certificate that has a title. The title stands below the certificate if it
    /// fits.
    pub(super) certificate: f32,
}

impl Sizes {
    /// The tightest sizes, in which a long caption has no room.
    const TIGHT: Self = Self {
        block: 52.0,
        link: 8.0,
        ..Self::NARROW
    };

    /// The narrowest sizes with room for every caption.
    pub(super) const NARROW: Self = Self {
        block: 60.0,
        link: 11.0,
        certificate: CERTIFICATE + 1.0,
    };

    /// Returns the distance from a block's box to the middle of one of its certificates.
    pub(super) fn offset(self, block: &ChainBlock, index: usize) -> f32 {
        if block.certificates[index].title.is_empty() {
            CERTIFICATE / 2.0 - 2.0
        } else {
            self.certificate * (index as f32 + 0.5)
        }
    }

    /// Returns the width of a block with its certificates and their titles.
    fn outer_width(self, block: &ChainBlock) -> f32 {
        let has_title = block
            .certificates
            .iter()
            .any(|certificate| !certificate.title.is_empty());
        self.width(block) + f32::from(has_title) * (self.certificate - CERTIFICATE) / 2.0
    }

    /// Returns the width of a block with its certificates.
    pub(super) fn width(self, block: &ChainBlock) -> f32 {
        let last = block.certificates.len().checked_sub(1);
        self.block + last.map_or(0.0, |index| self.offset(block, index) + CERTIFICATE / 2.0)
    }
}

/// The column of one view, or of several consecutive views that have no block.
pub(super) struct Column {
    /// The first and the last view.
    pub(super) views: [u64; 2],
    /// The indices of the column's blocks.
    pub(super) blocks: Range<usize>,
    /// The left edge of the column.
    pub(super) x: f32,
    /// The width of the column, without the gap to the next.
    pub(super) w: f32,
}

/// Returns the columns from the oldest block to the current view, not yet positioned.
fn all(chain: &ChainDiagram) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    let mut add = |view: u64, blocks: Range<usize>| {
        let column = |views, blocks| Column {
            views,
            blocks,
            x: 0.0,
            w: 0.0,
        };
        // Views that were skipped share one empty column. A view that already has a column gets no
        // second one.
        let next_view = columns.last().map_or(view, |column| column.views[1] + 1);
        if next_view < view {
            columns.push(column([next_view, view - 1], 0..0));
        }
        if next_view <= view {
            columns.push(column([view, view], blocks));
        }
    };
    let mut start = 0;
    for blocks in chain.blocks.chunk_by(|a, b| a.view == b.view) {
        add(blocks[0].view, start..start + blocks.len());
        start += blocks.len();
    }
    add(chain.view, 0..0);
    columns
}

/// Returns the sizes to use, and the positioned columns that fit in `area`. These are the newest
/// columns, unless the annotation needs older ones.
pub(super) fn fit(chain: &ChainDiagram, area: Rect) -> (Sizes, Vec<Column>) {
    const WIDE_STAGE: f32 = 560.0;
    const TITLED: f32 = 62.0;
    let mut columns = all(chain);
    let newest = chain.blocks.len().saturating_sub(1);
    // The two blocks that must stay visible. Without an annotation, both are the newest block.
    let [oldest, newest] = match chain.annotation {
        Some(BlockRemark::Bracket(ends, _) | BlockRemark::Arrow(ends, _)) => ends,
        _ => [newest; 2],
    };
    let find = |block| {
        columns
            .iter()
            .position(|column| column.blocks.contains(&block))
    };
    let oldest = find(oldest).unwrap_or(0);
    let newest = find(newest).unwrap_or(0);
    let width = |sizes: Sizes, column: &Column| {
        let widths = chain.blocks[column.blocks.clone()]
            .iter()
            .map(|block| sizes.outer_width(block));
        widths.fold(sizes.block, f32::max) + sizes.link
    };
    let fits = |sizes: Sizes, columns: &[Column]| {
        columns
            .iter()
            .map(|column| width(sizes, column))
            .sum::<f32>()
            - sizes.link
            <= area.w
    };
    let mut sizes = Sizes::NARROW;
    if area.w >= WIDE_STAGE {
        (sizes.block, sizes.link) = (68.0, 18.0);
    }
    // Make room for the titles of certificates if the annotated blocks, and at least two, still
    // fit. While there is only the first block, that one must fit.
    let titled = Sizes {
        certificate: TITLED,
        ..sizes
    };
    if fits(
        titled,
        &columns[oldest.min(newest.saturating_sub(1))..=newest],
    ) {
        sizes = titled;
    }
    // Tighten the columns if that brings a fork into view along with the annotated blocks.
    let last_with_block = columns.iter().rposition(|column| !column.blocks.is_empty());
    let wanted = &columns[oldest..=last_with_block.unwrap_or(0).max(oldest)];
    let has_fork = chain.blocks.iter().any(|block| block.is_aside);
    if has_fork && !fits(sizes, wanted) && fits(Sizes::TIGHT, wanted) {
        sizes = Sizes::TIGHT;
    }
    // Drop newer columns until the annotated blocks fit, and then drop the oldest until the rest
    // fit.
    while columns.len() > newest + 1 && !fits(sizes, &columns[oldest..]) {
        columns.pop();
    }
    let first_shown = (0..columns.len()).find(|start| fits(sizes, &columns[*start..]));
    columns.drain(..first_shown.unwrap_or(0));
    let mut x = area.x;
    for column in &mut columns {
        (column.x, column.w) = (x, width(sizes, column) - sizes.link);
        x += column.w + sizes.link;
    }
    (sizes, columns)
}
