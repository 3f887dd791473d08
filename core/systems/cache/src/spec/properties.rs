//! The properties of the caching system, which are checked as a run proceeds.

mod bounded;
mod converges;
mod one_fetch;
mod version_history;

use super::super::{EDGES, ORIGIN};
use super::settings::{self, Coherence};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::{self, Fresh};
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::{declare, t, text};

declare!(
    /// All properties, in the order in which reports list them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const BOUNDED: &Property = bounded::BOUNDED;

    /// No stale reads: guaranteed with leases, or without caches.
    pub(crate) const FRESH: &Property = common_properties::FRESH
        .source("Gray & Cheriton, Leases, SOSP 1989")
        .guarantee(|assumptions| {
            let settings = settings::read(&assumptions.settings, &assumptions.membership);
            let no_caches = assumptions.membership.count(EDGES) == 0;
            if no_caches || settings.coherence == Coherence::Lease {
                base_guarantee(assumptions)
            } else {
                Guarantee::Never(
                    t!(
                        "Without leases, a PUT is acknowledged while edge caches may still serve \
                         older versions."
                    )
                    .into(),
                )
            }
        })
        .checker(|scenario| {
            // A GET may time out on every edge cache in turn.
            let settings = settings::read(&scenario.settings, &scenario.membership);
            Fresh::checker(settings.timeout.times(u64::from(scenario.servers()) + 1))
        })
        .violation(text!("Stale read"));

    pub(crate) const CONVERGES: &Property = converges::CONVERGES;

    pub(crate) const ONE_FETCH: &Property = one_fetch::ONE_FETCH;
);

/// Returns the guarantee that several properties share: they are promised unless a node is
/// Byzantine, the origin has lost writes or a clock is wrong.
fn base_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let why = if assumptions.active_byzantine > 0 {
        "Edge caches and the origin trust each other: Byzantine faults are not tolerated."
    } else if assumptions.state_loss_nodes.contains(&ORIGIN) {
        "The origin has lost writes."
    } else if assumptions.faulty_clocks > 0 {
        "A clock is wrong, so cache entries expire too early or too late."
    } else {
        return Guarantee::Promised;
    };
    Guarantee::NotNow(t(why).into())
}
