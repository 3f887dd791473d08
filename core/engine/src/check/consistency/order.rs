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
    for (earlier, later) in program_order(history, indices) {
        let (Some(from), Some(to)) = (
            blocks.index_of(history[earlier].value),
            blocks.index_of(history[later].value),
        ) else {
            continue;
        };
        if from == to {
            if history[later].writes && !history[earlier].writes {
                // A client read a value before writing it.
                return Some(vec![earlier, later]);
            }
        } else if history[later].value == 0 {
            // A client read the initial value after another value, but the initial value precedes
            // all others.
            return Some(vec![earlier, later]);
        } else {
            edges[from].push((to, (earlier, later)));
        }
    }
    shortest(&edges, &unsorted_blocks(&edges))
}

/// Returns the program order: the pairs of operations where a client completed the first before
/// invoking the second. Pairs that follow by transitivity are omitted.
fn program_order(history: &[Operation], indices: &[usize]) -> Vec<(usize, usize)> {
    let mut clients: Vec<(NodeId, Vec<usize>)> = Vec::new();
    let mut pairs = Vec::new();
    for &index in indices {
        let operation = &history[index];
        // A pending read constrains nothing.
        if !operation.writes && operation.returned.is_none() {
            continue;
        }
        let client_index = clients
            .iter()
            .position(|(client, _)| *client == operation.client);
        let client_index = client_index.unwrap_or_else(|| {
            clients.push((operation.client, Vec::new()));
            clients.len() - 1
        });
        let earlier_operations = &mut clients[client_index].1;
        let mut latest_paired_call = None;
        for &earlier in earlier_operations.iter().rev().take(MAX_CONCURRENT) {
            let ended = history[earlier]
                .returned
                .filter(|ended| *ended <= operation.called);
            let Some(ended) = ended else { continue };
            // An operation that completed before an already paired one began is ordered by
            // transitivity.
            if latest_paired_call.is_none_or(|latest_paired_call| ended > latest_paired_call) {
                pairs.push((earlier, index));
                latest_paired_call = latest_paired_call.max(Some(history[earlier].called));
            }
        }
        earlier_operations.push(index);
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
    let mut ready: Vec<usize> = (0..edges.len())
        .filter(|block| in_degree[*block] == 0)
        .collect();
    let mut is_left_over = vec![true; edges.len()];
    while let Some(block) = ready.pop() {
        is_left_over[block] = false;
        for (to, _) in &edges[block] {
            in_degree[*to] -= 1;
            if in_degree[*to] == 0 {
                ready.push(*to);
            }
        }
    }
    is_left_over
}

/// Returns the operations along a short cycle among the leftover blocks, if there are any.
fn shortest(edges: &[Vec<Edge>], is_left_over: &[bool]) -> Option<Vec<usize>> {
    // Each leftover block has a leftover predecessor, so following predecessors leads into a cycle.
    let mut predecessors: Vec<Option<usize>> = vec![None; edges.len()];
    for (from, (to, _)) in (0..)
        .zip(edges)
        .flat_map(|(from, to)| to.iter().map(move |to| (from, to)))
    {
        if is_left_over[from] && is_left_over[*to] {
            predecessors[*to] = Some(from);
        }
    }
    let mut block = is_left_over.iter().position(|is_left_over| *is_left_over)?;
    // After as many steps as there are blocks, the walk must be on the cycle.
    for _ in 0..edges.len() {
        block = predecessors[block]?;
    }
    let cycle_blocks = std::iter::successors(Some(block), |block| predecessors[*block]);
    let cycles = cycle_blocks
        .take(MAX_CYCLE_STARTS)
        .filter_map(|start| shortest_cycle_through(edges, is_left_over, start));
    cycles.min_by_key(Vec::len)
}

/// Returns the operations along the shortest cycle through `start`, found by breadth-first search.
fn shortest_cycle_through(
    edges: &[Vec<Edge>],
    is_left_over: &[bool],
    start: usize,
) -> Option<Vec<usize>> {
    let mut parents: Vec<Option<(usize, (usize, usize))>> = vec![None; edges.len()];
    let mut queue = std::collections::VecDeque::from([start]);
    while let Some(block) = queue.pop_front() {
        for &(to, evidence) in edges[block].iter().filter(|(to, _)| is_left_over[*to]) {
            if parents[to].is_some() {
                continue;
            }
            parents[to] = Some((block, evidence));
            if to == start {
                return Some(operations(&parents, start));
            }
            queue.push_back(to);
        }
    }
    None
}

/// Collects the operations along a cycle, by following `parents` back to `start`.
fn operations(parents: &[Option<(usize, (usize, usize))>], start: usize) -> Vec<usize> {
    let mut evidence = Vec::new();
    let mut block = start;
    while let Some((from, (one, other))) = parents[block] {
        evidence.extend([one, other]);
        block = from;
        if block == start {
            break;
        }
    }
    evidence
}
