//! The assumptions under which each algorithm guarantees each property.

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

/// Makes the guarantees see the longest stay of the scenario as the hold time.
pub(super) fn include_scripted_stays(world: &dyn World, faults: &mut FaultAssumptions) {
    let longest = Value::Span(longest_stay(world.scenario()));
    faults.settings.0.insert(settings::HOLD_MS.name, longest);
}

fn role(faults: &FaultAssumptions, node: NodeId) -> Role {
    Algorithm::of(&faults.settings).role(node, faults.membership.total())
}

/// What both safety and progress need of channels and disks.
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

pub(super) fn mutual_exclusion(faults: &FaultAssumptions) -> Guarantee {
    if Algorithm::of(&faults.settings) == Algorithm::Lease {
        let [stay, lease] = [settings::HOLD_MS.name, settings::LEASE_MS.name]
            .map(|it| faults.settings.span(it).unwrap_or_default());
        // An exit at the instant of expiry comes first, unless the entry is in that instant too.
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

pub(super) fn progress(faults: &FaultAssumptions) -> Guarantee {
    let has_leases = Algorithm::of(&faults.settings) == Algorithm::Lease;
    match channels_and_disks(faults) {
        Promised if faults.may_have_crashed(|it| role(faults, it) == Role::Server) => {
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
        .any(|it| role(faults, *it) == Role::Storage)
    {
        NotNow(t(STATE_LOSS).into())
    } else {
        Promised
    }
}
