//! The properties of Raft, which are checked as a run proceeds.

mod completeness;
mod durability;
mod elections;
mod histories;
mod matching;

use super::settings::{self, Reads};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::{
    AGREEMENT, ANSWER, ATOMIC, EXACTLY_ONCE, ORDER, PROGRESS,
};
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};

/// All properties, in the order in which reports list them.
pub(super) const ALL: &[&Property] = &[
    &elections::ONE_LEADER,
    &elections::ONE_VOTE,
    &elections::MONOTONIC_TERMS,
    &durability::APPENDS_ONLY,
    &matching::MATCHING,
    &completeness::COMPLETENESS,
    &durability::COMMITTED_STAYS,
    &SAFETY,
    &ORDER.source("Raft §5.3"),
    &EXACTLY_ONCE.source("Raft (extended version) §8"),
    &CORRECT_REPLIES,
    &LINEARIZABLE,
    &LIVENESS,
];

/// Withdraws the guarantee if any server is Byzantine.
fn voided_by_byzantine(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    let why = "Raft tolerates only crashes: a single Byzantine server can violate this property.";
    (assumptions.active_byzantine > 0).then(|| Guarantee::NotNow(t(why).into()))
}

/// Safety is guaranteed if any two quorums share a correct server that has kept its state.
fn safety_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let state_lost = "A server has lost persistent state, and the cluster membership has changed.";
    let disjoint =
        "The quorum size is fixed, so quorums of a larger configuration need not intersect.";
    let fixed = assumptions.settings.number("quorum");
    let too_small =
        fixed.is_some_and(|quorum| 2 * quorum <= i64::from(assumptions.membership.servers()));
    let unchanged = voided_by_byzantine(assumptions).unwrap_or_else(|| assumptions.agreement());
    match assumptions.changed {
        true if assumptions.state_loss_count > 0 => Guarantee::NotNow(t(state_lost).into()),
        true if too_small && unchanged.is_guaranteed() => Guarantee::NotNow(t(disjoint).into()),
        _ => unchanged,
    }
}

/// Guaranteed unless a server has lost persistent state.
fn if_state_persists(assumptions: &FaultAssumptions) -> Guarantee {
    let why = "A server has lost persistent state.";
    match assumptions.lost {
        false => Guarantee::Promised,
        true => Guarantee::NotNow(t(why).into()),
    }
}

const SAFETY: Property = AGREEMENT
    .name(text!("state-machine-safety"))
    .description("No two servers apply different entries at the same index.")
    .source("Raft §5.4.3")
    .guarantee(safety_guarantee);

const CORRECT_REPLIES: Property = ANSWER
    .source("Raft (extended version) §8")
    .guarantee(|assumptions| voided_by_byzantine(assumptions).unwrap_or(Guarantee::Promised));

const LINEARIZABLE: Property = ATOMIC
    .name(text!("linearizable"))
    .source("Raft (extended version) §8")
    .guarantee(|assumptions| {
        let settings = settings::read(&assumptions.settings, &assumptions.membership);
        match settings.reads {
            Reads::Local => Guarantee::Never(
                t!(
                    "With local reads, a partitioned leader may not know that it was deposed, \
                     and returns stale values."
                )
                .into(),
            ),
            _ => safety_guarantee(assumptions),
        }
    });

const LIVENESS: Property = PROGRESS.source("Raft §5.6").guarantee(liveness_guarantee);

/// Liveness needs safety, a connected quorum, and elections that terminate.
fn liveness_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let (safe, quorate) = (
        safety_guarantee(assumptions),
        assumptions.liveness_guarantee(),
    );
    if !safe.is_guaranteed() {
        return safe;
    }
    if !assumptions.changed && !quorate.is_guaranteed() {
        return quorate;
    }
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    let (min, max) = settings.election;
    let servers = u32::from(assumptions.membership.servers());
    // After a membership change, any unreachable server may be needed for a quorum.
    let spare = match assumptions.changed {
        true => 0,
        false => assumptions
            .quorums
            .n
            .saturating_sub(assumptions.quorums.quorum),
    };
    let why = if assumptions.largest_connected + spare < servers {
        "Some servers are unavailable, and the current configuration may need them for a quorum."
    } else if assumptions.changed && !settings.check_quorum && !settings.pre_vote {
        "After a membership change, a removed server can keep deposing the leader, unless \
            CheckQuorum or PreVote is on."
    } else if servers > 1 && (min == max || settings.fixed_timeout_of(NodeId(0)).is_some()) {
        "Election timeouts are not randomized, so split votes can repeat indefinitely."
    } else if assumptions
        .max_latency
        .is_some_and(|delay| delay.times(2) >= max)
    {
        "A round trip can take longer than the election timeout, so elections may never finish."
    } else {
        return Guarantee::Promised;
    };
    Guarantee::NotNow(t(why).into())
}
