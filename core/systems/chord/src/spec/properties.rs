//! The properties of Chord, and the assumptions under which they are guaranteed.

use super::connected::Connected;
use super::ideal::IdealRing;
use super::lookups::Lookups;
use crate::rules::{PAPER, ZAVE};
use crate::spec::settings;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, t, text};

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const CONNECTED: &Property = Property::builder("connected")
        .title(text!("Connected ring"))
        .description(
            "Each live member lists a live member, and first live successors form one ring in \
             identifier order, which all members reach.",
        )
        .source(ZAVE)
        .severity(9)
        .guarantee(ring_guarantee)
        .checker(|scenario| Box::new(Connected::new(scenario)))
        .violation(text!("Broken ring"));

    pub(crate) const IDEAL_RING: &Property = Property::builder("ideal-ring")
        .title(text!("Ideal ring"))
        .description("At the end of the run, all successor lists and predecessors are exact.")
        .source(ZAVE)
        .severity(1)
        .guarantee(ring_guarantee)
        .checker(|scenario| Box::new(IdealRing::new(scenario)))
        .violation(text!("Ring not repaired"));

    pub(crate) const CORRECT_LOOKUP: &Property = Property::builder("correct-lookup")
        .title(text!("Correct lookups"))
        .description("The answer to a lookup names the key's owner among the live members.")
        .source(PAPER)
        .severity(8)
        .guarantee(|faults| match ring_guarantee(faults) {
            Guarantee::Promised if faults.may_have(FaultEffect::ConcurrentJoin) => {
                Guarantee::NotNow(
                    t!(
                        "A lookup ran during a join: until its predecessor stabilizes, lookups \
                         miss the new member."
                    )
                    .into(),
                )
            }
            other => other,
        })
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(Lookups::new(scenario)))
        .violation(text!("Wrong owner"));
);

/// Adds the faults that only Chord's checkers can detect: a departure, the loss of a whole
/// successor list, and a lookup during a join. Also counts silent nodes as crashed.
pub(crate) fn amend_assumptions(world: &dyn World, faults: &mut FaultAssumptions) {
    faults.count_silence_as_crash(world);
    let lost_list = world
        .checker::<Connected>()
        .is_some_and(|connected| connected.has_lost_list);
    let overlapped = world
        .checker::<Lookups>()
        .is_some_and(|lookups| lookups.overlapped_join);
    if world
        .checker::<Connected>()
        .is_some_and(|connected| connected.has_departure)
    {
        faults.add_effect(FaultEffect::Departure);
    }
    if lost_list {
        faults.add_effect(FaultEffect::LossOfSuccessors);
    }
    if overlapped {
        faults.add_effect(FaultEffect::ConcurrentJoin);
    }
}

/// Returns whether the ring is guaranteed to stay connected and to be repaired.
///
/// The guarantee needs timeouts that never mistake a live node for a dead one, no departures, a
/// live entry in every successor list, and r + 1 initial members that never crash.
fn ring_guarantee(faults: &FaultAssumptions) -> Guarantee {
    let args = &faults.settings;
    let nodes = faults.membership.total();
    let timeout = args.span(settings::TIMEOUT_MS.name).unwrap_or(Span::ZERO);
    if faults
        .max_latency
        .is_none_or(|delay| timeout < delay.times(2))
    {
        return Guarantee::Never(t!("A round trip may take longer than the timeout, so a live node may be treated as dead.").into());
    }
    // Count the initial members that cannot have crashed.
    let initial = (0..nodes)
        .map(NodeId)
        .filter(|node| !args.nodes("outside").contains(node));
    let crashed = initial
        .filter(|node| faults.may_have_crashed(|crashed| crashed == *node))
        .count();
    let never_crashed = settings::initial_members(args, nodes)
        .saturating_sub(crashed.min(faults.ever_crashed() as usize));
    let needed = settings::successors(args, nodes) + 1;
    if settings::initial_members(args, nodes) < needed {
        return Guarantee::Never(t!(
            "Chord needs r + 1 = {count} initial members that never crash.",
            count = needed
        ));
    }
    // On a FIFO channel, a late duplicate holds up the messages behind it.
    let is_held_up = faults.may_have(FaultEffect::Duplication) && faults.is_fifo;
    Guarantee::NotNow(
        if faults.may_have(FaultEffect::Loss) || faults.may_have(FaultEffect::Delay) || is_held_up {
            t!("A node that is paused, or whose messages are lost or late, may be treated as dead although it is alive.").into()
        } else if faults.may_have(FaultEffect::Departure) {
            t!("A member has left, and the proof covers only joins and crashes.").into()
        } else if faults.may_have(FaultEffect::LossOfSuccessors) {
            t!("All nodes in a member's successor list have crashed.").into()
        } else if never_crashed < needed {
            t!(
                "Chord needs r + 1 = {count} initial members that never crash.",
                count = needed
            )
        } else {
            return Guarantee::Promised;
        },
    )
}
