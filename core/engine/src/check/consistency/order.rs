//! Sequential consistency check: cycle detection over the clients' program orders.

use super::Operation;
use super::blocks::Blocks;
use crate::model::protocol::NodeId;

/// How many earlier operations of a client are examined; bounds the concurrency considered.
const AT_ONCE: usize = 64;
/// How many blocks are tried as the start of a short cycle.
const TRIED: usize = 64;

/// A precedence edge: the target block, and the pair of operations that implies it.
type Edge = (usize, (usize, usize));

/// The operations along a cycle in the precedence graph of the blocks, if there is one.
pub(super) fn circle(
    history: &[Operation],
    places: &[usize],
    blocks: &Blocks,
) -> Option<Vec<usize>> {
    let mut edges: Vec<Vec<Edge>> = vec![Vec::new(); blocks.all().len()];
    for (one, other) in follows(history, places) {
        let (Some(from), Some(to)) = (
            blocks.place(history[one].value),
            blocks.place(history[other].value),
        ) else {
            continue;
        };
        match from == to {
            // A client read a value before writing it.
            true if history[other].writes && !history[one].writes => return Some(vec![one, other]),
            true => {}
            // The initial value precedes all others.
            false if history[other].value == 0 => return Some(vec![one, other]),
            false => edges[from].push((to, (one, other))),
        }
    }
    shortest(&edges, &waiting(&edges))
}

/// Program order: pairs of which a client completed the first before invoking the second. Pairs
/// implied by transitivity are omitted.
fn follows(history: &[Operation], places: &[usize]) -> Vec<(usize, usize)> {
    let mut clients: Vec<(NodeId, Vec<usize>)> = Vec::new();
    let mut pairs = Vec::new();
    for &place in places {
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
        for &before in past.iter().rev().take(AT_ONCE) {
            let ended = history[before]
                .returned
                .filter(|ended| *ended <= one.called);
            let Some(ended) = ended else { continue };
            // Whatever completed before this one began precedes it by transitivity.
            if latest.is_none_or(|latest| ended > latest) {
                pairs.push((before, place));
                latest = latest.max(Some(history[before].called));
            }
        }
        past.push(place);
    }
    pairs
}

/// The blocks that a topological sort leaves over: each is on a cycle or reachable from one.
fn waiting(edges: &[Vec<Edge>]) -> Vec<bool> {
    let mut waits = vec![0u32; edges.len()];
    for (to, _) in edges.iter().flatten() {
        waits[*to] += 1;
    }
    let mut free: Vec<usize> = (0..edges.len())
        .filter(|block| waits[*block] == 0)
        .collect();
    let mut left = vec![true; edges.len()];
    while let Some(block) = free.pop() {
        left[block] = false;
        for (to, _) in &edges[block] {
            waits[*to] -= 1;
            if waits[*to] == 0 {
                free.push(*to);
            }
        }
    }
    left
}

/// A short cycle among the blocks left over, if there are any.
fn shortest(edges: &[Vec<Edge>], left: &[bool]) -> Option<Vec<usize>> {
    // Each has a predecessor among them, so following predecessors leads into a cycle.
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
    let circles = round
        .take(TRIED)
        .filter_map(|start| back_to(edges, left, start));
    circles.min_by_key(Vec::len)
}

/// The shortest cycle through a block, by breadth-first search.
fn back_to(edges: &[Vec<Edge>], left: &[bool], start: usize) -> Option<Vec<usize>> {
    let mut came: Vec<Option<(usize, (usize, usize))>> = vec![None; edges.len()];
    let mut next = std::collections::VecDeque::from([start]);
    while let Some(block) = next.pop_front() {
        for &(to, shown) in edges[block].iter().filter(|(to, _)| left[*to]) {
            if came[to].is_some() {
                continue;
            }
            came[to] = Some((block, shown));
            if to == start {
                return Some(operations(&came, start));
            }
            next.push_back(to);
        }
    }
    None
}

/// The operations along a cycle.
fn operations(came: &[Option<(usize, (usize, usize))>], start: usize) -> Vec<usize> {
    let (mut shown, mut block) = (Vec::new(), start);
    while let Some((from, (one, other))) = came[block] {
        shown.extend([one, other]);
        block = from;
        if block == start {
            break;
        }
    }
    shown
}
