//! Declares the properties of Raft, and the conditions under which each is guaranteed.
//!
//! The list includes the five properties of the paper's Figure 3, such as Election Safety and
//! Leader Completeness, together with properties that clients can observe. Checkers, most of them
//! in the submodules, test these properties as a run proceeds.
//!
//! A property's *guarantee* says whether Raft promises it under the scenario's faults and settings.
//! A violation outside the guarantee, for example with a Byzantine server, is no bug in the
//! protocol.

mod completeness;
mod durability;
mod elections;
mod histories;
mod matching;

use super::settings::{self, Reads};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties;
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All properties, in the order in which reports list them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const ONE_LEADER: &Property = elections::ONE_LEADER;

    pub(crate) const ONE_VOTE: &Property = elections::ONE_VOTE;

    pub(crate) const MONOTONIC_TERMS: &Property = elections::MONOTONIC_TERMS;

    pub(crate) const APPENDS_ONLY: &Property = durability::APPENDS_ONLY;

    pub(crate) const MATCHING: &Property = matching::MATCHING;

    pub(crate) const COMPLETENESS: &Property = completeness::COMPLETENESS;

    pub(crate) const COMMITTED_STAYS: &Property = durability::COMMITTED_STAYS;

    pub(crate) const SAFETY: &Property = common_properties::AGREEMENT
        .name(text!("state-machine-safety"))
        .title(text!("State Machine Safety"))
        .description("No two servers apply different entries at the same index.")
        .source("Raft §5.4.3")
        .guarantee(safety_guarantee);

    pub(crate) const ORDER: &Property = common_properties::ORDER.source("Raft §5.3");

    pub(crate) const EXACTLY_ONCE: &Property = common_properties::EXACTLY_ONCE
        .source("Raft (extended version) §8")
        .violation(text!("Duplicate execution"));

    pub(crate) const CORRECT_REPLIES: &Property = common_properties::ANSWER
        .source("Raft (extended version) §8")
        .guarantee(|assumptions| voided_by_byzantine(assumptions).unwrap_or(Guarantee::Promised))
        .violation(text!("Wrong reply"));

    pub(crate) const LINEARIZABLE: &Property = common_properties::ATOMIC
        .name(text!("linearizable"))
        .title(text!("Linearizability"))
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

    pub(crate) const LIVENESS: &Property = common_properties::PROGRESS
        .source("Raft §5.6")
        .guarantee(liveness_guarantee);
);

/// Returns a withdrawn guarantee if any server is Byzantine, and `None` otherwise.
fn voided_by_byzantine(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    let why = "Raft tolerates only crashes: a single Byzantine server can violate this property.";
    (assumptions.active_byzantine > 0).then(|| Guarantee::NotNow(t(why).into()))
}

/// Returns whether safety is guaranteed, which requires that any two quorums share a correct server
/// that has kept its state.
fn safety_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let state_lost = "A server has lost persistent state, and the cluster membership has changed.";
    let disjoint =
        "The quorum size is fixed, so quorums of a larger configuration need not intersect.";
    let fixed_quorum = assumptions.settings.number(settings::QUORUM.name);
    let too_small = fixed_quorum
        .is_some_and(|quorum| 2 * quorum <= i64::from(assumptions.membership.servers()));
    let base_guarantee =
        voided_by_byzantine(assumptions).unwrap_or_else(|| assumptions.agreement());
    if assumptions.changed && assumptions.state_loss_count > 0 {
        Guarantee::NotNow(t(state_lost).into())
    } else if assumptions.changed && too_small && base_guarantee.is_guaranteed() {
        Guarantee::NotNow(t(disjoint).into())
    } else {
        base_guarantee
    }
}

/// Guarantees a property unless a server has lost persistent state.
fn if_state_persists(assumptions: &FaultAssumptions) -> Guarantee {
    let why = "A server has lost persistent state.";
    if assumptions.lost {
        Guarantee::NotNow(t(why).into())
    } else {
        Guarantee::Promised
    }
}

/// Returns whether liveness is guaranteed, which requires safety, a connected quorum, and elections
/// that terminate.
fn liveness_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let safety = safety_guarantee(assumptions);
    let quorum_guarantee = assumptions.liveness_guarantee();
    if !safety.is_guaranteed() {
        return safety;
    }
    if !assumptions.changed && !quorum_guarantee.is_guaranteed() {
        return quorum_guarantee;
    }
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    let (min, max) = settings.election;
    let servers = u32::from(assumptions.membership.servers());
    // After a membership change, any unreachable server may be needed for a quorum.
    let dispensable = if assumptions.changed {
        0
    } else {
        assumptions
            .quorums
            .n
            .saturating_sub(assumptions.quorums.quorum)
    };
    let why = if assumptions.largest_connected + dispensable < servers {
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
