//! Checks the operations on one key for sequential consistency.
//!
//! The check builds a graph whose vertices are blocks, each made of a write and the reads of its
//! value. An edge leads from one block to another if a client performed an operation of the first
//! before an operation of the second. A cycle in this graph is a violation, and a short cycle
//! serves as the counterexample.

use super::Operation;
use super::blocks::Blocks;
use crate::model::protocol::NodeId;

/// How many of a client's earlier operations are examined. This limits the concurrency that the
/// check considers.
const MAX_CONCURRENT: usize = 64;
/// How many graph vertices are tried as the start of a short cycle. Each vertex groups a write with
/// the reads that returned its value.
const MAX_CYCLE_STARTS: usize = 64;

/// A precedence edge: the target block, and the pair of operations that implies it.
type Edge = (usize, (usize, usize));

/// Returns the operations along a cycle in the precedence graph of the blocks, if there is a cycle.
pub(super) fn find_cycle(
    history: &[Operation],
    indices: &[usize],
    blocks: &Blocks,
) -> Option<Vec<usize>> {
    let mut edges: Vec<Vec<Edge>> = vec![Vec::new(); blocks.all().len()];
    for (one, other) in program_order(history, indices) {
        let (Some(from), Some(to)) = (
            blocks.index_of(history[one].value),
            blocks.index_of(history[other].value),
        ) else {
            continue;
        };
        if from == to {
            if history[other].writes && !history[one].writes {
                // A client read a value before writing it.
                return Some(vec![one, other]);
            }
        } else if history[other].value == 0 {
            // A client read the initial value after another value, but the initial value precedes
            // all others.
            return Some(vec![one, other]);
        } else {
            edges[from].push((to, (one, other)));
        }
    }
    shortest(&edges, &unsorted_blocks(&edges))
}

/// Returns the program order: the pairs of operations where a client completed the first before
/// invoking the second. Pairs that follow by transitivity are omitted.
fn program_order(history: &[Operation], indices: &[usize]) -> Vec<(usize, usize)> {
    let mut clients: Vec<(NodeId, Vec<usize>)> = Vec::new();
    let mut pairs = Vec::new();
    for &place in indices {
        let one = &history[place];
        if !one.writes && one.returned.is_none() {
            continue;
        }
        let known = clients.iter().position(|(client, _)| *client == one.client);
        let known = known.unwrap_or_else(|| {
            clients.push((one.client, Vec::new()));
            clients.len() - 1
        });
        let past = &mut clients[known].1;
        let mut latest = None;
        for &before in past.iter().rev().take(MAX_CONCURRENT) {
            let ended = history[before]
                .returned
                .filter(|ended| *ended <= one.called);
            let Some(ended) = ended else { continue };
            // An operation that completed before an already paired one began is ordered by
            // transitivity.
            if latest.is_none_or(|latest| ended > latest) {
                pairs.push((before, place));
                latest = latest.max(Some(history[before].called));
            }
        }
        past.push(place);
    }
    pairs
}

/// Sorts the blocks topologically, and returns for each whether it is left over. A leftover block
/// is on a cycle or reachable from one.
fn unsorted_blocks(edges: &[Vec<Edge>]) -> Vec<bool> {
    let mut in_degree = vec![0u32; edges.len()];
    for (to, _) in edges.iter().flatten() {
        in_degree[*to] += 1;
    }
    let mut free: Vec<usize> = (0..edges.len())
        .filter(|block| in_degree[*block] == 0)
        .collect();
    let mut left = vec![true; edges.len()];
    while let Some(block) = free.pop() {
        left[block] = false;
        for (to, _) in &edges[block] {
            in_degree[*to] -= 1;
            if in_degree[*to] == 0 {
                free.push(*to);
            }
        }
    }
    left
}

/// Returns the operations along a short cycle among the leftover blocks, if there are any.
fn shortest(edges: &[Vec<Edge>], left: &[bool]) -> Option<Vec<usize>> {
    // Each leftover block has a leftover predecessor, so following predecessors leads into a cycle.
    let mut before: Vec<Option<usize>> = vec![None; edges.len()];
    for (from, (to, _)) in (0..)
        .zip(edges)
        .flat_map(|(from, to)| to.iter().map(move |to| (from, to)))
    {
        if left[from] && left[*to] {
            before[*to] = Some(from);
        }
    }
    let mut block = left.iter().position(|left| *left)?;
    for _ in 0..edges.len() {
        block = before[block]?;
    }
    let round = std::iter::successors(Some(block), |block| before[*block]);
    let cycles = round
        .take(MAX_CYCLE_STARTS)
        .filter_map(|start| shortest_cycle_through(edges, left, start));
    cycles.min_by_key(Vec::len)
}

/// Returns the operations along the shortest cycle through `start`, found by breadth-first search.
fn shortest_cycle_through(edges: &[Vec<Edge>], left: &[bool], start: usize) -> Option<Vec<usize>> {
    let mut parents: Vec<Option<(usize, (usize, usize))>> = vec![None; edges.len()];
    let mut next = std::collections::VecDeque::from([start]);
    while let Some(block) = next.pop_front() {
        for &(to, shown) in edges[block].iter().filter(|(to, _)| left[*to]) {
            if parents[to].is_some() {
                continue;
            }
            parents[to] = Some((block, shown));
            if to == start {
                return Some(operations(&parents, start));
            }
            next.push_back(to);
        }
    }
    None
}

/// Collects the operations along a cycle, by following `parents` back to `start`.
fn operations(parents: &[Option<(usize, (usize, usize))>], start: usize) -> Vec<usize> {
    let mut shown = Vec::new();
    let mut block = start;
    while let Some((from, (one, other))) = parents[block] {
        shown.extend([one, other]);
        block = from;
        if block == start {
            break;
        }
    }
    shown
}
