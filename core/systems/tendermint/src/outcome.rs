//! Explains why a run of Tendermint ended as it did.
//!
//! The shared explanation code calls the hooks in `EXPLAINER`. `fork` explains a violation of
//! agreement, and `defences` explains which rule stopped an attack. This file recognises changes of
//! proposer in the trace and, for a run that is stuck, finds what the validators are waiting for.

mod defences;
mod fork;

use crate::spec::metrics::highest_round;
use crate::spec::settings;
use crate::stage::VALUES;
use crate::validator::{Step, Validator, proposer};
use crate::{Node, rules};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::outcome::explainer::{Explainer, Leadership, Slots, fields};
use quorumscope_engine::outcome::timeouts::Timeout;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(crate) const EXPLAINER: Explainer = Explainer {
    timeouts: TIMEOUTS,
    first_round: Some(0),
    slots: Some(Slots {
        of: |event| match event.kind {
            EventKind::RuleApplied(_, label) => label.sequence,
            _ => 0,
        },
        highest_round,
    }),
    leadership,
    violated: |world, property, witness| Box::pin(fork::explain(world, property, witness)),
    held: |world| Box::pin(defences::explain(world)),
    awaited,
    ..Explainer::PLAIN
};

/// The timeouts, each with the number of message delays that it must cover. The propose timer runs
/// from the request to the proposal, a vote timer from one vote to another, and a client's timer
/// over all five phases.
pub(crate) const TIMEOUTS: &[Timeout] = &[
    Timeout::new(settings::PROPOSE_TIMEOUT_MS.name, 2).after_first(),
    Timeout::new(settings::VOTE_TIMEOUT_MS.name, 1).after_first(),
    Timeout::new(settings::CLIENT_TIMEOUT_MS.name, 5),
    Timeout::new(settings::GOSSIP_MS.name, 0),
];

/// Returns a digest's rank among conflicting values, and the name that the stage gives to it. The
/// run must have recorded its events.
fn named(recorded: &dyn World, digest: u64) -> (u64, String) {
    let (rank, name) = (VALUES.name)(recorded, digest);
    (rank, name.full)
}

fn validators(world: &dyn World) -> impl Iterator<Item = &Validator> + Clone {
    let nodes = world.node_states::<Node>().unwrap_or_default();
    nodes.iter().filter_map(Node::replica)
}

/// Returns what an event means for the choice of proposer: a timeout, the start of a new proposer's
/// round, or nothing.
///
/// Each of the three timeouts is a step towards the next round. A proposer counts as replaced only
/// once a quorum has left its round, because a validator that has missed the decision moves on
/// alone.
fn leadership(past: &dyn World, event: &Event) -> Option<Leadership> {
    const TIMED_OUT: [&str; 3] = [
        rules::PROPOSE_TIMEOUT.name,
        rules::PREVOTE_TIMEOUT.name,
        rules::PRECOMMIT_TIMEOUT.name,
    ];
    let EventKind::RuleApplied(rule, label) = event.kind else {
        return None;
    };
    if rule.name == rules::START_ROUND.name {
        let proposer = proposer(label.sequence, label.view, past.scenario().servers().into());
        // A traitor can vote in any round, so it always counts towards the quorum.
        let in_round = validators(past).filter(|validator| {
            validator.height == label.sequence && validator.round >= label.view
                || !past.node_status(validator.context.id()).honest
        });
        let has_begun =
            label.view == 0 || in_round.count() >= past.scenario().votes().quorum as usize;
        return has_begun.then_some(Leadership::Entered(label.view, proposer));
    }
    TIMED_OUT
        .contains(&rule.name)
        .then(|| Leadership::TimedOut(label.view + 1))
}

/// Returns a sentence about what the most advanced correct validator is waiting for. Returns `None`
/// if nothing is unusual: the locks agree, and the validator is in round 0 with a working proposer.
fn awaited(world: &dyn World) -> Option<String> {
    let busy = validators(world).filter(|validator| {
        NodeCondition::of(world, validator.context.id()).is_correct()
            && validator.step != Step::Idle
    });
    let most_advanced = busy
        .clone()
        .max_by_key(|validator| (validator.height, validator.round))?;
    let peers = busy.filter(|validator| validator.height == most_advanced.height);
    let mut locks = peers.filter_map(|peer| Some(peer.locked.as_ref()?.value.digest));
    let have_different_locks = locks
        .next()
        .is_some_and(|first| locks.any(|lock| lock != first));
    let status = world.node_status(most_advanced.proposer());
    let step = most_advanced.context.settings.timeout_step;
    let template = if have_different_locks {
        "The validators are locked on different values, and up to round {round} no proposal has \
            united a quorum."
    } else if !status.honest {
        "The validators wait in round {round}, whose proposer, {who}, is a traitor."
    } else if !status.up {
        "The validators wait in round {round}, whose proposer, {who}, is down."
    } else if most_advanced.round == 0 {
        return None;
    } else if step == Span::ZERO {
        "The validators have reached round {round}, and their timeouts do not grow."
    } else {
        "The validators have reached round {round}; each failed round adds {time} to their timeouts."
    };
    let fields = (fields(world).node("who", most_advanced.proposer()))
        .number("round", most_advanced.round)
        .text("time", duration(step));
    Some(say(template, &fields).text)
}
