//! Tests that the vote table agrees with the state of the run.

use super::{preset, recorded};
use quorumscope_engine::drawing::illustration::{NodePanel, VoteTable, VoteTally};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_tendermint::{SPEC, SYSTEM};
use quorumscope_testkit::short_runs::{self, at};

fn table(world: &dyn World, candidates: &[u16]) -> VoteTable {
    let Some(NodePanel::Votes(build)) = SPEC.node_panel else {
        panic!("no vote table");
    };
    let candidates = Vec::from_iter(candidates.iter().copied().map(NodeId));
    build(world, &candidates).expect("a validator")
}

/// Returns a column of the table as text, such as `m1 023, nil 1`.
fn column(tally: &VoteTally) -> String {
    let each = tally.votes.iter().map(|(value, voters)| {
        let voters = String::from_iter(voters.iter().map(ToString::to_string));
        format!(
            "{} {voters}",
            value.as_ref().map_or("nil", |named| &named.name)
        )
    });
    Vec::from_iter(each).join(", ")
}

#[test]
fn a_polka_is_framed_and_the_decided_height_stays_at_rest() {
    let normal = preset("normal");
    let early = table(&*at(&normal, 25), &[1]);
    let prevotes = &early.rounds[0].tallies[0];
    assert_eq!(
        (column(prevotes).as_str(), prevotes.is_framed),
        ("m1 01", false)
    );
    assert!(early.lock.is_none() && early.locks.is_empty());
    let locked = table(&*at(&normal, 35), &[1]);
    let [prevotes, precommits] = &locked.rounds[0].tallies[..] else {
        panic!("two kinds of vote");
    };
    assert!(prevotes.is_framed && precommits.has_lock && !precommits.is_framed);
    assert_eq!(
        (column(precommits).as_str(), locked.locks.len()),
        ("m1 1", 4)
    );
    let rest = table(&*recorded(&normal), &[1]);
    let titles = Vec::from_iter(
        rest.rounds
            .iter()
            .map(|round| (&*round.title.full, round.is_pinned)),
    );
    assert_eq!(
        titles,
        [("height 1, round 0", true), ("height 2, round 0", false)]
    );
    assert_eq!(column(&rest.rounds[0].tallies[1]), "m1 0123");
    assert!(rest.lock.is_none() && rest.note.full.contains("decided m1"));
}

#[test]
fn a_refusal_chooses_the_validator_and_keeps_the_round_of_its_lock() {
    let refused = table(&*at(&preset("lock"), 735), &[0, 1, 2, 3]);
    assert_eq!(refused.node, NodeId(2));
    assert!(refused.rounds.iter().all(|round| round.is_pinned));
    assert!(refused.rounds[0].tallies[1].has_lock);
    assert_eq!(column(&refused.rounds[1].tallies[0]), "nil 23, m2 1");
    let spoken = refused.description.join(" ");
    for part in [
        "that validator 2 holds",
        "polka for m1: validators 0, 2 and 3",
        "V1 proposes m2",
        "lock on m1 forbids m2",
    ] {
        assert!(spoken.contains(part), "{spoken}");
    }
}

#[test]
fn every_table_agrees_with_the_state_of_its_validator() {
    let mut locks = 0;
    let mut framed = 0;
    for preset in SYSTEM.presets {
        let document = short_runs::preset(preset.name);
        for ms in [25, 35, 45, 420, 735, 1200, 2500] {
            let world = at(&document, ms);
            for node in 0..4 {
                let table = table(&*world, &[node]);
                let state = world.visuals().state(NodeId(node));
                let case = format!("{} at {ms}: {node}", preset.name);
                let since = format!("since round {}", state["locked_round"]);
                let lock = table
                    .lock
                    .as_ref()
                    .map(|lock| lock.1.full.ends_with(&since));
                assert_eq!(lock, state["locked_value"].as_str().map(|_| true), "{case}");
                assert_eq!(
                    table.locks.iter().any(|holder| holder.0.0 == node),
                    lock.is_some()
                );
                let current = format!("height {}, round {}", state["height"], state["round"]);
                let is_shown = table
                    .rounds
                    .iter()
                    .any(|round| round.is_pinned && round.title.full == current);
                assert!(is_shown || state["step"] == "idle", "{case}");
                assert!(table.rounds.len() <= VoteTable::ROUNDS, "{case}");
                for tally in table.rounds.iter().flat_map(|round| &round.tallies) {
                    let mut values = tally.votes.iter().filter(|vote| vote.0.is_some());
                    let has_quorum = values.any(|value| value.1.len() >= table.quorum as usize);
                    assert_eq!(tally.is_framed, has_quorum, "{case}");
                    framed += usize::from(has_quorum);
                }
                locks += usize::from(lock.is_some());
            }
        }
    }
    assert!(locks > 20 && framed > 20, "{locks} {framed}");
}
