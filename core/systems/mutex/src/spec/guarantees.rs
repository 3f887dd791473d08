//! Decides whether an algorithm guarantees a property under a run's faults.
//!
//! Each function returns `Promised`, `NotNow` if a fault breaks one of the algorithm's assumptions,
//! or `Never` if the configuration cannot offer the property at all. The last two carry the reason
//! that the user sees.

use crate::spec::settings::{self, Algorithm, Role, longest_stay};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::assumptions::FaultEffect::{Delay, Duplication, Loss, Restart};
use quorumscope_engine::check::property::Guarantee::{self, Never, NotNow, Promised};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const NOT_FAIR: &str =
    text!("Only Lamport's algorithm and Ricart-Agrawala admit nodes in timestamp order.");
pub(super) const NO_STORAGE: &str = text!("Only the lease algorithm has fencing tokens.");
const STATE_LOSS: &str = text!("A node has lost its stable storage.");
const LOSS: &str =
    text!("The algorithm assumes reliable links: it never retransmits a lost message.");

/// Replaces the hold time in `faults` by the scenario's longest stay, so that the guarantees also
/// cover scripted requests.
pub(super) fn include_scripted_stays(world: &dyn World, faults: &mut FaultAssumptions) {
    let longest = Value::Span(longest_stay(world.scenario()));
    faults.settings.0.insert(settings::HOLD_MS.name, longest);
}

fn role(faults: &FaultAssumptions, node: NodeId) -> Role {
    Algorithm::of(&faults.settings).role(node, faults.membership.total())
}

/// Checks the assumptions about channels and disks that both safety and progress rely on.
fn channels_and_disks(faults: &FaultAssumptions) -> Guarantee {
    let needs_fifo = Algorithm::of(&faults.settings).needs_fifo();
    if needs_fifo && !faults.is_fifo {
        Never(t!("The algorithm needs FIFO channels.").into())
    } else if faults.lost {
        NotNow(t(STATE_LOSS).into())
    } else if faults.may_have(Duplication) {
        NotNow(t!("The algorithm assumes that channels do not duplicate messages.").into())
    } else if needs_fifo && (faults.may_have(Loss) || faults.may_have(Restart)) {
        NotNow(t(LOSS).into())
    } else {
        Promised
    }
}

/// Decides whether mutual exclusion is guaranteed. A lease must also outlast the longest stay plus
/// the latency of the grant.
pub(super) fn mutual_exclusion(faults: &FaultAssumptions) -> Guarantee {
    if Algorithm::of(&faults.settings) == Algorithm::Lease {
        let [stay, lease] = [settings::HOLD_MS.name, settings::LEASE_MS.name]
            .map(|setting| faults.settings.span(setting).unwrap_or_default());
        // An exit at the instant of expiry precedes the expiry, unless the entry falls in that
        // instant too. A stay therefore counts as at least 1 µs.
        let stay = stay.max(Span(1));
        if faults
            .max_latency
            .is_none_or(|latency| stay + latency > lease)
        {
            return Never(t!("A lease can expire while its holder is inside, unless it lasts at least the longest stay plus the latency.").into());
        } else if faults.may_have(Delay) || faults.may_have(Restart) || faults.faulty_clocks > 0 {
            return NotNow(t!("After a late grant or a clock fault, a lease can expire while its holder is inside.").into());
        }
    }
    channels_and_disks(faults)
}

/// Decides whether every request is guaranteed to succeed. Only leases tolerate a crash, and not
/// that of the server.
pub(super) fn progress(faults: &FaultAssumptions) -> Guarantee {
    let has_leases = Algorithm::of(&faults.settings) == Algorithm::Lease;
    match channels_and_disks(faults) {
        Promised if faults.may_have_crashed(|node| role(faults, node) == Role::Server) => {
            NotNow(t!("The lock server is a single point of failure.").into())
        }
        Promised if !has_leases && faults.may_have_crashed(|_| true) => {
            NotNow(t!("The algorithm assumes that no node crashes.").into())
        }
        Promised if faults.may_have(Loss) || faults.may_have(Restart) => NotNow(t(LOSS).into()),
        other => other,
    }
}

pub(super) fn fairness(faults: &FaultAssumptions) -> Guarantee {
    if !Algorithm::of(&faults.settings).is_fair() {
        return Never(t(NOT_FAIR).into());
    }
    channels_and_disks(faults)
}

pub(super) fn fenced_writes(faults: &FaultAssumptions) -> Guarantee {
    if Algorithm::of(&faults.settings) != Algorithm::Lease {
        Never(t(NO_STORAGE).into())
    } else if faults
        .state_loss_nodes
        .iter()
        .any(|node| role(faults, *node) == Role::Storage)
    {
        NotNow(t(STATE_LOSS).into())
    } else {
        Promised
    }
}
