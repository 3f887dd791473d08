//! Assigns the blocks of a tree to columns and rows.
//!
//! Each column shows one height, and old heights are dropped when there are too few columns. The
//! main chain has row 0. Every side chain keeps to a single row, as near to the main chain as
//! possible.

use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::drawing::illustration::{BranchKind, TreeBlock};

/// Returns the heights to show, in ascending order. The newest heights are preferred, but up to
/// half of the columns go to older blocks that have a marker or a note.
pub(super) fn heights(blocks: &[TreeBlock], columns: usize) -> Vec<u32> {
    let mut pinned_by_height: Vec<(u32, bool)> = Vec::new();
    for block in blocks {
        let is_pinned = !block.markers.is_empty() || !block.note.is_empty();
        match pinned_by_height.binary_search_by_key(&block.height, |entry| entry.0) {
            Ok(index) => pinned_by_height[index].1 |= is_pinned,
            Err(index) => pinned_by_height.insert(index, (block.height, is_pinned)),
        }
    }
    // Keep the newest half of the columns. Of the older heights, drop the oldest unpinned one, or
    // else simply the oldest.
    while pinned_by_height.len() > columns {
        let older = &pinned_by_height[..pinned_by_height.len() - columns.div_ceil(2)];
        pinned_by_height.remove(older.iter().position(|entry| !entry.1).unwrap_or(0));
    }
    pinned_by_height.iter().map(|entry| entry.0).collect()
}

/// Consecutive blocks beside the main chain, which share a row.
struct Chain {
    blocks: Vec<usize>,
    /// The heights of the chain's first and last blocks.
    span: (u32, u32),
    /// The kind of the chain's last block.
    branch: BranchKind,
}

/// Groups the blocks beside the main chain into chains. A block continues a chain if its parent is
/// that chain's last block.
fn chains(blocks: &[TreeBlock]) -> Vec<Chain> {
    let mut chains: Vec<Chain> = Vec::new();
    for (index, block) in blocks
        .iter()
        .enumerate()
        .filter(|entry| entry.1.branch != BranchKind::Main)
    {
        match chains
            .iter_mut()
            .find(|chain| chain.blocks.last() == block.parent.as_ref())
        {
            Some(chain) => {
                chain.blocks.push(index);
                (chain.span.1, chain.branch) = (block.height, block.branch);
            }
            None => chains.push(Chain {
                blocks: vec![index],
                span: (block.height, block.height),
                branch: block.branch,
            }),
        }
    }
    chains
}

/// Returns the row of each block: 0 for the main chain, negative above it and positive below it. A
/// block for which there is no room gets `None`.
pub(super) fn rows(blocks: &[TreeBlock], heights: &[u32], max_rows: i16) -> Vec<Option<i16>> {
    let mut chains = chains(blocks);
    chains.retain(|chain| {
        heights
            .iter()
            .any(|height| (chain.span.0..=chain.span.1).contains(height))
    });
    // Older chains keep their rows, unless that leaves a chain out. In that case, hidden chains and
    // live forks are placed first.
    let mut chain_rows = pack(&chains, max_rows);
    if chain_rows.contains(&None) {
        insertion_sort_by_key(&mut chains, |chain| match chain.branch {
            BranchKind::Hidden => 0,
            BranchKind::Fork => 1,
            _ => 2,
        });
        chain_rows = pack(&chains, max_rows);
    }
    let mut rows = Vec::from_iter(
        blocks
            .iter()
            .map(|block| (block.branch == BranchKind::Main).then_some(0)),
    );
    for (chain, row) in chains.iter().zip(chain_rows) {
        for block in &chain.blocks {
            rows[*block] = row;
        }
    }
    rows
}

/// Gives each chain the free row nearest to the main chain, trying the upper side first.
fn pack(chains: &[Chain], max_rows: i16) -> Vec<Option<i16>> {
    let mut rows = Vec::new();
    let mut top = 0;
    let mut bottom = 0;
    for chain in chains {
        // A free column keeps two chains in one row from looking like one.
        let is_near =
            |other: &Chain| other.span.0 <= chain.span.1 + 1 && chain.span.0 <= other.span.1 + 1;
        let row = (1..max_rows)
            .flat_map(|distance| [-distance, distance])
            .find(|&row| {
                let mut placed = chains.iter().zip(&rows);
                row.max(bottom) - row.min(top) < max_rows
                    && !placed.any(|(other, other_row)| *other_row == Some(row) && is_near(other))
            });
        (top, bottom) = (row.unwrap_or(0).min(top), row.unwrap_or(0).max(bottom));
        rows.push(row);
    }
    rows
}
