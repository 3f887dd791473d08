//! What caches promise.

mod bounded;
mod changes;
mod converges;
mod one_fetch;

use super::super::{EDGES, ORIGIN};
use super::settings::{self, Coherence};
use crate::outlook::Outlook;
use crate::promise::{Given, Promise};
use crate::promises::{self, Fresh};
use crate::t;

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[
    &bounded::BOUNDED,
    &FRESH,
    &converges::CONVERGES,
    &one_fetch::ONE_FETCH,
];

/// Nobody is given what had been replaced before he asked: with leases, or without caches.
const FRESH: Promise = Promise {
    source: "Gray & Cheriton, Leases, SOSP 1989",
    given: |outlook| {
        let settings = settings::read(&outlook.settings, &outlook.cast);
        let alone = outlook.cast.count(EDGES) == 0;
        match alone || settings.coherence == Coherence::Lease {
            true => believed(outlook),
            false => Given::Never(
                t!("Without leases, a PUT is acknowledged while edge caches may still serve older versions.").into(),
            ),
        }
    },
    judge: |scenario| {
        // Each edge may be silent in turn.
        let settings = settings::read(&scenario.settings, &scenario.cast);
        Fresh::judge(settings.timeout.times(u64::from(scenario.servers()) + 1))
    },
    ..promises::FRESH
};

/// What holds among machines that believe each other, and each its own clock.
fn believed(outlook: &Outlook) -> Given {
    let why = if outlook.liars > 0 {
        "Edge caches and the origin trust each other: Byzantine faults are not tolerated."
    } else if outlook.forgot.contains(&ORIGIN) {
        "The origin has lost writes."
    } else if outlook.adrift > 0 {
        "A clock is wrong, so cache entries expire too early or too late."
    } else {
        return Given::Promised;
    };
    Given::NotNow(t(why).into())
}
