//! What Raft promises, each judged as a run goes.

mod completeness;
mod elections;
mod histories;
mod matching;
mod stays;

use super::settings::{self, Reads};
use crate::outlook::Outlook;
use crate::promise::{Given, Promise};
use crate::promises::{AGREEMENT, ANSWER, ATOMIC, EXACTLY_ONCE, ORDER, PROGRESS, from};
use crate::protocol::NodeId;
use crate::{t, text};

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[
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
fn lied_to(outlook: &Outlook) -> Option<Given> {
    let why = "Raft tolerates only crashes: a single Byzantine server can violate this property.";
    (outlook.liars > 0).then(|| Given::NotNow(t(why).into()))
}

/// Whether theory gives what rests on majorities that share an honest server with its memory.
fn safe(outlook: &Outlook) -> Given {
    let forgot = "A server has lost persistent state, and the cluster membership has changed.";
    let apart =
        "The quorum size is fixed, so quorums of a larger configuration need not intersect.";
    let fixed = outlook.settings.number("quorum");
    let too_small = fixed.is_some_and(|quorum| 2 * quorum <= i64::from(outlook.cast.servers()));
    let unchanged = lied_to(outlook).unwrap_or_else(|| outlook.agreement());
    match outlook.changed {
        true if outlook.forgetful > 0 => Given::NotNow(t(forgot).into()),
        true if too_small && unchanged.promised() => Given::NotNow(t(apart).into()),
        _ => unchanged,
    }
}

/// Whether all servers have the memory that a rule rests on.
fn remembers(outlook: &Outlook) -> Given {
    let why = "A server has lost persistent state.";
    match outlook.lost {
        false => Given::Promised,
        true => Given::NotNow(t(why).into()),
    }
}

const SAFETY: Promise = Promise {
    name: text!("state-machine-safety"),
    says: "No two servers apply different entries at the same index.",
    source: "Raft §5.4.3",
    given: safe,
    ..AGREEMENT
};

const BELIEVED: Promise = Promise {
    source: "Raft (extended version) §8",
    given: |outlook| lied_to(outlook).unwrap_or(Given::Promised),
    ..ANSWER
};

const LINEARIZABLE: Promise = Promise {
    name: text!("linearizable"),
    source: "Raft (extended version) §8",
    given: |outlook| {
        let settings = settings::read(&outlook.settings, &outlook.cast);
        match settings.reads {
            Reads::Local => Given::Never(
                t!("With local reads, a partitioned leader may not know that it was deposed, and returns stale values.").into(),
            ),
            _ => safe(outlook),
        }
    },
    ..ATOMIC
};

const IN_TIME: Promise = Promise {
    source: "Raft §5.6",
    given: live,
    ..PROGRESS
};

/// Whether theory gives progress: it takes safety, a quorum of the members, and elections that end.
fn live(outlook: &Outlook) -> Given {
    let (safe, quorate) = (safe(outlook), outlook.progress_given());
    if !safe.promised() {
        return safe;
    }
    if !outlook.changed && !quorate.promised() {
        return quorate;
    }
    let settings = settings::read(&outlook.settings, &outlook.cast);
    let (least, most) = settings.election;
    let servers = u32::from(outlook.cast.servers());
    // Those that cannot be reached may all be members.
    let spare = match outlook.changed {
        true => 0,
        false => outlook.quorums.n.saturating_sub(outlook.quorums.quorum),
    };
    let why = if outlook.together + spare < servers {
        "Some servers are unavailable, and the current configuration may need them for a quorum."
    } else if outlook.changed && !settings.check_quorum && !settings.pre_vote {
        "After a membership change, a removed server can keep deposing the leader, unless \
            CheckQuorum or PreVote is on."
    } else if servers > 1 && (least == most || settings.patience_of(NodeId(0)).is_some()) {
        "Election timeouts are not randomized, so split votes can repeat indefinitely."
    } else if outlook.slowest.is_some_and(|way| way.times(2) >= most) {
        "A round trip can take longer than the election timeout, so elections may never finish."
    } else {
        return Given::Promised;
    };
    Given::NotNow(t(why).into())
}
