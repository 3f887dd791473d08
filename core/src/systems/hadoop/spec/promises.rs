//! What the team promises.

mod copies;
mod counts;
mod one_master;
mod progress;

use super::super::WORKERS;
use super::settings;
use crate::outlook::Outlook;
use crate::promise::{Given, Promise};
use crate::protocol::NodeId;
use crate::t;

/// What holds among machines that believe each other.
fn believed(outlook: &Outlook) -> Given {
    if settings::read(&outlook.settings, &outlook.cast).standby == settings::Standby::Pair {
        return Given::Never(
            t!(
                "The standby takes over on a timeout alone, without fencing: a link failure between the \
                    NameNodes makes both active."
            )
            .into(),
        );
    }
    let lost = |node: &NodeId| outlook.cast.role_index(*node) != WORKERS;
    if outlook.forgot.iter().any(lost) {
        return Given::NotNow(t!("A NameNode has restarted without its latest edits.").into());
    }
    match outlook.liars {
        0 => Given::Promised,
        _ => Given::NotNow(
            t!("Hadoop nodes trust each other: Byzantine faults are not tolerated.").into(),
        ),
    }
}

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[
    &copies::DURABLE,
    &copies::READABLE,
    &counts::COUNTS,
    &counts::COUNTED_ONCE,
    &one_master::ONE_MASTER,
    &progress::PROGRESS,
];
