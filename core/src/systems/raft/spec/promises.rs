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
    &from(EXACTLY_ONCE, "Raft §8"),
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
    match outlook.changed && outlook.forgetful > 0 {
        true => Given::NotNow(t(forgot).into()),
        false => lied_to(outlook).unwrap_or_else(|| outlook.agreement()),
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
    source: "Raft §8",
    given: |outlook| lied_to(outlook).unwrap_or(Given::Promised),
    ..ANSWER
};

const LINEARIZABLE: Promise = Promise {
    name: text!("linearizable"),
    source: "Raft §8",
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
    given: |outlook| {
        let changed =
            "The cluster membership has changed, and with it the set of crashes that it tolerates.";
        match outlook.changed {
            true => Given::NotNow(t(changed).into()),
            false => lied_to(outlook).unwrap_or_else(|| outlook.progress_given()),
        }
    },
    ..PROGRESS
};
