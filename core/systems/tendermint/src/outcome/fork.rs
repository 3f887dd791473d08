//! Explains a fork, in which two correct validators decided different values at one height.
//!
//! Each validator keeps the quorum of votes behind its decision. `explain` replays the run up to
//! the violation and reads both quorums. The result is a table of the two side by side, which shows
//! the voters that they have in common.

use super::{named, validators};
use crate::kinds;
use crate::log::Decided;
use crate::message::VoteKind;
use quorumscope_bft::outcome::{Side, fork};
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

/// Explains a violation of agreement. Returns `None` for any other property.
pub(super) async fn explain(
    world: &dyn World,
    property: &Property,
    witness: &Witness,
) -> Option<Reason> {
    if property.name != AGREEMENT.name {
        return None;
    }
    let slot = witness.sequence;
    // Collect the decisions during the replay. A validator that loses its disk decides again, so
    // the final state may lack a decision.
    let mut decisions: Vec<(NodeId, Decided)> = Vec::new();
    let replayed = replay(world, &mut |replayed, events| {
        for event in events.iter().filter(|event| witness.nodes.contains(&event.node)) {
            if matches!(event.kind, EventKind::Claimed(Claim::Applied { label, .. }) if label.sequence == slot)
            {
                let holder = validators(replayed).nth(event.node.index());
                let decided = holder.and_then(|holder| holder.decisions.get(slot as usize - 1));
                decisions.extend(decided.map(|decided| (event.node, decided.clone())));
            }
        }
        until(
            replayed.properties()
                .iter()
                .any(|status| status.promise.name == property.name && !status.holds()),
        )
    }).await;
    let digest = |decision: &(NodeId, Decided)| decision.1.proposal.body().value.digest;
    // Take the decision that broke agreement, and the latest one that conflicts with it.
    let second = decisions.last()?;
    let first = decisions
        .iter()
        .rfind(|decision| digest(decision) != digest(second))?;
    let kind = if [first.1.kind, second.1.kind].contains(&VoteKind::Prevote) {
        kinds::PREVOTE.title
    } else {
        kinds::PRECOMMIT.title
    };
    // Build the two sides of the table, in the order of the values' ranks.
    let mut sides = [first, second].map(|decision| {
        let (rank, name) = named(replayed.as_ref(), digest(decision));
        let voters = decision.1.voters.iter().collect();
        (decision.0, Side { rank, name, voters })
    });
    if sides[1].1.rank < sides[0].1.rank {
        sides.swap(0, 1);
    }
    let [(who, first), (peer, second)] = &sides;
    let fields = (fields(world).node("who", *who))
        .node("peer", *peer)
        .number("slot", slot)
        .text("first", &first.name)
        .text("second", &second.name);
    let fact = say(
        "{Who} decided {first} at height {slot}, and {peer} decided {second}.",
        &fields,
    );
    let heading = t!("{kind} at height {slot}, from", kind, slot);
    let table = fork::table(replayed.as_ref(), heading, &sides, &|count, name| {
        t!("{count:# vote|# votes}: decides {name}", count, name)
    });
    Some(Reason::two_quorums(world, fact.text, table))
}
