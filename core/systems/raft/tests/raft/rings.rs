//! Tests that Raft's rings count what the trace shows, and that its grid holds the servers' logs.

use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::drawing::stage::Rings;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_raft::SPEC;
use quorumscope_testkit::replicas;
use quorumscope_testkit::stage::{at, watch};
use std::collections::BTreeSet;

/// Returns the kind, the votes and the quorum of each ring, and whether the ring is closed.
fn counts(rings: &Rings) -> Vec<(&'static str, u32, u32, bool)> {
    let rounds = rings.rounds.iter();
    Vec::from_iter(rounds.map(|ring| (ring.kind.name, ring.held, ring.needed, ring.is_closed)))
}

fn rings_at(preset: &str, ms: u64, node: u16) -> Rings {
    at(preset, ms).visuals().rings(NodeId(node), None)
}

/// What the trace has shown of one server in its current term.
#[derive(Clone, Default)]
struct Term {
    number: u32,
    /// The index of the newest entry of this term in the server's log.
    newest: u64,
    /// The servers that have voted for this server, or have acknowledged its newest entry.
    supporters: BTreeSet<NodeId>,
}

/// Updates `terms` with the events from index `first` on, and returns the servers that have acted.
fn follow(world: &dyn World, first: usize, terms: &mut [Term]) -> BTreeSet<NodeId> {
    let mut active = BTreeSet::new();
    for event in &world.event_log().events[first..] {
        let Some(term) = terms.get_mut(event.node.index()) else {
            continue;
        };
        active.insert(event.node);
        match &event.kind {
            EventKind::Claimed(Claim::RoundChangeRequested { round, .. }) => {
                *term = Term {
                    number: *round,
                    newest: 0,
                    supporters: BTreeSet::from([event.node]),
                };
            }
            EventKind::Claimed(Claim::Reached { label, .. }) if label.view == term.number => {
                term.newest = label.sequence;
                term.supporters = BTreeSet::from([event.node]);
            }
            EventKind::Delivered(reply) if reply.label.view == term.number => {
                let counts = match world.kinds()[usize::from(reply.kind)].name {
                    "appended" => term.newest > 0 && reply.label.sequence == term.newest,
                    "vote" => {
                        term.newest == 0 && has_voted_for(world, reply.from, event.node, term)
                    }
                    _ => false,
                };
                term.supporters.extend(counts.then_some(reply.from));
            }
            _ => {}
        }
    }
    active
}

fn has_voted_for(world: &dyn World, voter: NodeId, own: NodeId, term: &Term) -> bool {
    world.event_log().events.iter().any(|event| {
        matches!(event.kind, EventKind::Claimed(Claim::Voted { round, candidate })
            if event.node == voter && candidate == own && round == term.number)
    })
}

#[test]
fn an_open_ring_holds_the_votes_or_the_copies_that_have_arrived() {
    let mut seen = BTreeSet::new();
    for preset in [
        "raft-failover",
        "leaders-of-two-terms",
        "every-fifth-is-lost",
        "election-restriction",
        "a-little-chance",
        "figure-8-committed",
    ] {
        let mut world = at(preset, 0);
        world.record(true);
        let mut terms = vec![Term::default(); world.scenario().servers().into()];
        for _ in 0..800 {
            let first = world.event_log().events.len();
            if !world.step() {
                break;
            }
            for node in follow(&*world, first, &mut terms) {
                let rings = world.visuals().rings(node, None);
                let Some(ring) = rings.rounds.last() else {
                    continue;
                };
                let term = &terms[node.index()];
                let supporters = term.supporters.len() as u32;
                let case = format!("{preset}, node {node} at {}", world.now());
                assert_eq!(ring.label.sequence, term.newest, "{case}");
                assert_eq!(ring.held, supporters.min(ring.needed), "{case}");
                assert_eq!(ring.is_closed, supporters >= ring.needed, "{case}");
                seen.insert((ring.kind.name, ring.held));
            }
        }
    }
    for kind in ["vote", "appended"] {
        assert!((1..=3).all(|held| seen.contains(&(kind, held))), "{seen:?}");
    }
}

#[test]
fn the_ring_of_votes_stays_closed_until_the_leader_appends_a_command() {
    let mut stages = Vec::new();
    let mut world = at("raft-failover", 0);
    while stages.len() < 4 && world.step() {
        let own = counts(&world.visuals().rings(NodeId(0), None));
        if !own.is_empty() && stages.last() != Some(&own) {
            stages.push(own);
        }
    }
    let elected = ("vote", 3, 3, true);
    assert_eq!(stages[0], [("vote", 1, 3, false)]);
    assert_eq!(stages[1], [("vote", 2, 3, false)]);
    assert_eq!(stages[2], [elected, ("appended", 1, 3, false)]);
    assert_eq!(stages[3], [("appended", 1, 3, false)]);
}

#[test]
fn copies_of_an_entry_from_an_earlier_term_fill_no_ring() {
    let rings = rings_at("figure-8-overwritten", 680, 0);
    assert_eq!(counts(&rings), [("vote", 3, 3, true)]);
    assert!(rings.value.level < 1.0);
}

#[test]
fn joint_consensus_has_a_ring_for_the_old_members_and_one_for_the_new() {
    let rings = rings_at("three-become-five", 2575, 0);
    let expected = [("appended", 2, 2, true), ("appended", 2, 3, false)];
    assert_eq!(counts(&rings), expected);
    assert_eq!(rings.note.full, "2/2 old, 2/3 new");
    assert_eq!(rings.awaited_senders[1], [1, 3, 4].map(NodeId));
}

#[test]
fn the_grid_holds_the_end_of_each_log() {
    let Some(NodePanel::Logs(grid)) = SPEC.node_panel else {
        panic!("a grid of logs");
    };
    let mut compared = 0;
    let mut has_snapshot = false;
    for preset in ["figure-7", "too-late-for-the-log"] {
        watch(preset, |world| {
            let grid = grid(world, &Vec::from_iter(replicas(world)));
            for row in &grid.rows {
                let details = world.details(row.node);
                assert_eq!(row.round, details.summary.round);
                let stored = details.log.iter().filter(|entry| entry.slot >= grid.first);
                let done = details.summary.done;
                let stored = stored.map(|entry| (entry.slot, entry.round, entry.slot <= done));
                let shown = (grid.first..).zip(&row.log.records);
                let shown = shown.filter_map(|(index, record)| {
                    let record = record.as_ref()?;
                    Some((index, record.round, record.committed))
                });
                let shown = Vec::from_iter(shown);
                assert_eq!(shown, Vec::from_iter(stored));
                compared += shown.len();
                has_snapshot |= row.log.snapshot_index > 0;
            }
        });
    }
    assert!(compared > 1000 && has_snapshot);
}
