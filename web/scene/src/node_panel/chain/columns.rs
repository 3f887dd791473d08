//! Chooses the views of a chain that fit, and their places.

use crate::geometry::Rect;
use quorumscope_engine::model::illustration::{Annotation, Chain, ChainBlock};
use std::ops::Range;

/// The diameter of a certificate.
pub(super) const CERTIFICATE: f32 = 21.0;

/// The widths of the parts of a column.
#[derive(Clone, Copy)]
pub(super) struct Sizes {
    /// The box of a block.
    pub(super) block: f32,
    /// The arrow between two columns.
    pub(super) link: f32,
    /// Each certificate that has a title, which stands below it if it fits.
    pub(super) certificate: f32,
}

impl Sizes {
    /// The sizes in which a long caption has no room.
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

    /// The distance from a block's box to the middle of one of its certificates.
    pub(super) fn offset(self, block: &ChainBlock, index: usize) -> f32 {
        if block.certificates[index].title.is_empty() {
            CERTIFICATE / 2.0 - 2.0
        } else {
            self.certificate * (index as f32 + 0.5)
        }
    }

    /// The width of a block with its certificates and their titles.
    fn outer_width(self, block: &ChainBlock) -> f32 {
        let has_title = block
            .certificates
            .iter()
            .any(|certificate| !certificate.title.is_empty());
        self.width(block) + f32::from(has_title) * (self.certificate - CERTIFICATE) / 2.0
    }

    /// The width of a block with its certificates.
    pub(super) fn width(self, block: &ChainBlock) -> f32 {
        let last = block.certificates.len().checked_sub(1);
        self.block + last.map_or(0.0, |it| self.offset(block, it) + CERTIFICATE / 2.0)
    }
}

/// One view, or several in a row that have no block.
pub(super) struct Column {
    /// The first and the last view.
    pub(super) views: [u64; 2],
    /// The indices of its blocks.
    pub(super) blocks: Range<usize>,
    /// Its left edge.
    pub(super) x: f32,
    /// Its width, without the gap to the next.
    pub(super) w: f32,
}

/// The columns from the oldest block to the current view.
fn all(chain: &Chain) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    let mut add = |view: u64, blocks: Range<usize>| {
        let column = |views, blocks| Column {
            views,
            blocks,
            x: 0.0,
            w: 0.0,
        };
        let next = columns.last().map_or(view, |column| column.views[1] + 1);
        if next < view {
            columns.push(column([next, view - 1], 0..0));
        }
        if next <= view {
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

/// The sizes, and the columns that fit: the newest, unless the annotation needs older ones.
pub(super) fn fit(chain: &Chain, area: Rect) -> (Sizes, Vec<Column>) {
    const WIDE_STAGE: f32 = 560.0;
    const TITLED: f32 = 62.0;
    let mut columns = all(chain);
    let newest = chain.blocks.len().saturating_sub(1);
    let [oldest, newest] = match chain.annotation {
        Some(Annotation::Bracket(ends, _) | Annotation::Arrow(ends, _)) => ends,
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
    // Titles need room for two blocks with them, or for all while there is only the first.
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
    // A block that forks off the annotated ones is worth tighter columns.
    let last = columns.iter().rposition(|column| !column.blocks.is_empty());
    let wanted = &columns[oldest..=last.unwrap_or(0).max(oldest)];
    let has_fork = chain.blocks.iter().any(|block| block.is_aside);
    if has_fork && !fits(sizes, wanted) && fits(Sizes::TIGHT, wanted) {
        sizes = Sizes::TIGHT;
    }
    while columns.len() > newest + 1 && !fits(sizes, &columns[oldest..]) {
        columns.pop();
    }
    let first = (0..columns.len()).find(|it| fits(sizes, &columns[*it..]));
    columns.drain(..first.unwrap_or(0));
    let mut x = area.x;
    for column in &mut columns {
        (column.x, column.w) = (x, width(sizes, column) - sizes.link);
        x += column.w + sizes.link;
    }
    (sizes, columns)
}
