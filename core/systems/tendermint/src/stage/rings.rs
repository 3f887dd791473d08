//! Computes the rings of votes that the stage draws around Tendermint's nodes.
//!
//! A ring fills as matching votes arrive, and closes at a quorum. A validator has two rings, for
//! the prevotes and precommits of its current round or, while it is idle, of its last decision. A
//! client's ring counts replies.

use super::{Run, cards, digest_name_and_hue, why_nil};
use crate::log::{Round, Tally};
use crate::message::{NIL, VoteKind, label};
use crate::validator::{Step, Validator};
use crate::{Node, kinds};
use quorumscope_bft::stage::rings::{having_executed, of_client, with_cells, working_on};
use quorumscope_engine::drawing::stage::{MainValue, Ring, RingSource, Rings, Text};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::t;

pub(crate) const RINGS: RingSource<Node> = RingSource {
    kinds: &[
        kinds::PREVOTE.name,
        kinds::PRECOMMIT.name,
        kinds::REPLY.name,
    ],
    of_node,
};

/// Returns the rings of a node. `slot` selects an earlier height to show instead of the current
/// height.
fn of_node(run: &Run<'_>, node: NodeId, slot: Option<u64>) -> Rings {
    match run.node(node) {
        Node::Replica(validator) => {
            let earlier = slot.filter(|height| *height < validator.height);
            let rings = match earlier {
                Some(height) => of_decision(run, validator, height),
                None if validator.step == Step::Idle => {
                    of_decision(run, validator, validator.height - 1)
                }
                None => of_round(run, validator),
            };
            let log = || Some(cards::values(run, validator, Rings::LOG_ENTRIES));
            with_cells(run, node, rings.unwrap_or_default(), &log)
        }
        Node::Client(identities) => {
            let needed = run.world.scenario().votes().weak();
            let session = identities.oldest().session();
            let rings = of_client(run.world, session, &kinds::REPLY, needed);
            with_cells(run, node, rings, &|| None)
        }
    }
}

/// Returns the rings of a height that the validator has decided.
///
/// Votes are shown only for the last decided height, because the validator keeps no older votes. A
/// decision that a peer has supplied has no votes to show either.
fn of_decision(run: &Run<'_>, validator: &Validator, height: u64) -> Option<Rings> {
    let decided = validator.decisions.get((height as usize).checked_sub(1)?)?;
    let proposal = decided.proposal.body();
    let mut rings = having_executed(run.world, height, &proposal.value.batch);
    let previous = validator.previous.as_ref();
    let previous = previous.filter(|previous| previous.has_own_votes);
    if let Some(previous) = previous.filter(|_| height + 1 == validator.height)
        && let Some(round) = previous.log.get(proposal.round)
    {
        rings.rounds = rounds(validator, round, [proposal.label(); 2]);
    }
    Some(rings)
}

/// Returns the rings of the current round, or `None` while the validator waits for the proposal.
fn of_round(run: &Run<'_>, validator: &Validator) -> Option<Rings> {
    let round = validator.current()?;
    let prevoted = counted_value(validator, &round.prevotes)?;
    let precommitted = counted_value(validator, &round.precommits).unwrap_or(prevoted);
    let labels = [prevoted, precommitted].map(|id| label(validator.height, validator.round, id));
    let mut rounds = rounds(validator, round, labels);
    if prevoted != precommitted {
        rounds[0].hue = Some(digest_name_and_hue(run.world, prevoted).1);
    }
    let mut proposals = round.proposals();
    let rings = match proposals.find(|proposal| proposal.value.digest == precommitted) {
        Some(proposal) => working_on(run.world, validator.height, &proposal.value.batch, false),
        None => {
            let (name, hue) = digest_name_and_hue(run.world, precommitted);
            Rings {
                slot: validator.height,
                value: MainValue::new(name, hue, 0.0),
                ..Rings::default()
            }
        }
    };
    let has_nil_quorum = |ring: &Ring| ring.is_closed && ring.label.digest == NIL;
    let note = if rounds.iter().any(has_nil_quorum) {
        Text::from(t!("Quorum for nil")).or("nil")
    } else if let Some(why) = round.why_nil.as_ref()
        && precommitted == NIL
    {
        Text::from(format!("nil · {}", why_nil(run.world, why).short)).or("nil")
    } else {
        Text::default()
    };
    Some(Rings {
        rounds,
        note,
        ..rings
    })
}

/// Returns the digest whose votes a ring shows: a digest that has a quorum, or else the digest that
/// the validator itself voted for.
fn counted_value(validator: &Validator, votes: &Tally) -> Option<u64> {
    let mut values = votes.iter();
    let with_quorum = values.find(|(_, voters)| voters.count() >= validator.quorum());
    let mut values = votes.iter();
    let own_vote = values.find(|(_, voters)| voters.contains(validator.context.id()));
    with_quorum.or(own_vote).map(|(digest, _)| digest)
}

/// Returns the rings of prevotes and precommits for the two labels. A quorum that was restored from
/// disk does not close its ring.
fn rounds(validator: &Validator, round: &Round, labels: [Label; 2]) -> Vec<Ring> {
    let steps = [
        (VoteKind::Prevote, &kinds::PREVOTE),
        (VoteKind::Precommit, &kinds::PRECOMMIT),
    ];
    let rings = steps.into_iter().zip(labels).map(|((step, kind), label)| {
        let held = round.votes(step).count(label.digest);
        let is_from_disk = validator.quorums_on_disk.contains(&(step, label));
        let is_closed = held >= validator.quorum() && !is_from_disk;
        Ring::new(kind, label, validator.quorum()).with_votes(held, is_closed)
    });
    rings.collect()
}
