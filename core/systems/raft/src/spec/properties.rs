//! The properties of Raft, which are checked as a run proceeds.

mod completeness;
mod elections;
mod histories;
mod matching;
mod stays;

use super::settings::{self, Reads};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::{
    AGREEMENT, ANSWER, ATOMIC, EXACTLY_ONCE, ORDER, PROGRESS, from,
};
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};

/// In the order of reports.
pub(super) const ALL: &[&Property] = &[
    &elections::ONE_LEADER,
    &elections::ONE_VOTE,
    &elections::FORWARD,
    &stays::APPENDS_ONLY,
    &matching::MATCHING,
    &completeness::COMPLETENESS,
    &stays::COMMITTED_STAYS,
    &SAFETY,
    &from(ORDER, "Raft §5.3"),
    &from(EXACTLY_ONCE, "Raft (extended version) §8"),
    &BELIEVED,
    &LINEARIZABLE,
    &IN_TIME,
];

/// Why servers that believe each other promise nothing, if one of them lies.
fn lied_to(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    let why = "Raft tolerates only crashes: a single Byzantine server can violate this property.";
    (assumptions.liars > 0).then(|| Guarantee::NotNow(t(why).into()))
}

/// Whether theory gives what rests on majorities that share an honest server with its memory.
fn safe(assumptions: &FaultAssumptions) -> Guarantee {
    let forgot = "A server has lost persistent state, and the cluster membership has changed.";
    let apart =
        "The quorum size is fixed, so quorums of a larger configuration need not intersect.";
    let fixed = assumptions.settings.number("quorum");
    let too_small = fixed.is_some_and(|quorum| 2 * quorum <= i64::from(assumptions.cast.servers()));
    let unchanged = lied_to(assumptions).unwrap_or_else(|| assumptions.agreement());
    match assumptions.changed {
        true if assumptions.forgetful > 0 => Guarantee::NotNow(t(forgot).into()),
        true if too_small && unchanged.promised() => Guarantee::NotNow(t(apart).into()),
        _ => unchanged,
    }
}

/// Whether all servers have the memory that a rule rests on.
fn remembers(assumptions: &FaultAssumptions) -> Guarantee {
    let why = "A server has lost persistent state.";
    match assumptions.lost {
        false => Guarantee::Promised,
        true => Guarantee::NotNow(t(why).into()),
    }
}

const SAFETY: Property = Property {
    name: text!("state-machine-safety"),
    says: "No two servers apply different entries at the same index.",
    source: "Raft §5.4.3",
    given: safe,
    ..AGREEMENT
};

const BELIEVED: Property = Property {
    source: "Raft (extended version) §8",
    given: |assumptions| lied_to(assumptions).unwrap_or(Guarantee::Promised),
    ..ANSWER
};

const LINEARIZABLE: Property = Property {
    name: text!("linearizable"),
    source: "Raft (extended version) §8",
    given: |assumptions| {
        let settings = settings::read(&assumptions.settings, &assumptions.cast);
        match settings.reads {
            Reads::Local => Guarantee::Never(
                t!("With local reads, a partitioned leader may not know that it was deposed, and returns stale values.").into(),
            ),
            _ => safe(assumptions),
        }
    },
    ..ATOMIC
};

const IN_TIME: Property = Property {
    source: "Raft §5.6",
    given: live,
    ..PROGRESS
};

/// Whether theory gives progress: it takes safety, a quorum of the members, and elections that end.
fn live(assumptions: &FaultAssumptions) -> Guarantee {
    let (safe, quorate) = (safe(assumptions), assumptions.progress_given());
    if !safe.promised() {
        return safe;
    }
    if !assumptions.changed && !quorate.promised() {
        return quorate;
    }
    let settings = settings::read(&assumptions.settings, &assumptions.cast);
    let (least, most) = settings.election;
    let servers = u32::from(assumptions.cast.servers());
    // Those that cannot be reached may all be members.
    let spare = match assumptions.changed {
        true => 0,
        false => assumptions
            .quorums
            .n
            .saturating_sub(assumptions.quorums.quorum),
    };
    let why = if assumptions.together + spare < servers {
        "Some servers are unavailable, and the current configuration may need them for a quorum."
    } else if assumptions.changed && !settings.check_quorum && !settings.pre_vote {
        "After a membership change, a removed server can keep deposing the leader, unless \
            CheckQuorum or PreVote is on."
    } else if servers > 1 && (least == most || settings.patience_of(NodeId(0)).is_some()) {
        "Election timeouts are not randomized, so split votes can repeat indefinitely."
    } else if assumptions.slowest.is_some_and(|way| way.times(2) >= most) {
        "A round trip can take longer than the election timeout, so elections may never finish."
    } else {
        return Guarantee::Promised;
    };
    Guarantee::NotNow(t(why).into())
}
