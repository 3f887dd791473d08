//! The properties of the key-value store, which are checked as a run proceeds.
//!
//! Each property has a submodule with its checker and its `guarantee` function, which says whether
//! the settings and faults promise the property. This module holds the reasons for withdrawing a
//! guarantee that several properties share.

mod atomic;
mod available;
mod contents;
mod converges;
mod durability;
mod fresh;

use super::settings::{self, Settings, Versioning};
pub(crate) use converges::stores;
use quorumscope_engine::check::assumptions::FaultAssumptions;
pub(super) use quorumscope_engine::check::common_properties::{Write, describe_write, times};
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::{declare, t};

declare!(
    /// The properties, in report order.
    pub(crate) const ALL: &[&Property];

    pub(crate) const FRESH: &Property = fresh::FRESH;

    pub(crate) const ATOMIC: &Property = atomic::ATOMIC;

    pub(crate) const KEPT: &Property = durability::KEPT;

    pub(crate) const CONVERGES: &Property = converges::CONVERGES;

    pub(crate) const AVAILABLE: &Property = available::AVAILABLE;
);

/// Withdraws the guarantee if a replica is Byzantine, because its contents cannot be checked.
fn why_unobservable(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    let why = "The contents of a Byzantine replica cannot be checked.";
    (assumptions.byzantine > 0).then(|| Guarantee::NotNow(t(why).into()))
}

/// Returns the reason why a read could miss an acknowledged write, or `None` if it cannot.
fn why_stale(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    let never = |why: String| Some(Guarantee::Never(why));
    let Settings {
        replicas: homes,
        r,
        w,
        ..
    } = *settings;
    if assumptions.active_byzantine > 0 {
        return why_unobservable(assumptions);
    }
    if assumptions.state_loss_count > 0 {
        let why = "A replica has lost writes that it had acknowledged.";
        return Some(Guarantee::NotNow(t(why).into()));
    }
    if settings.primary {
        let why = "After a failover, a partitioned old primary may still serve reads.";
        return settings.failover.and_then(|_| never(t(why).into()));
    }
    if r + w <= homes {
        return never(t!(
            "Read and write quorums need not overlap: R + W = {r} + {w} does not exceed N = {homes}.",
            r,
            w,
            homes
        ));
    }
    if settings.fallbacks > 0 {
        return never(
            t!(
                "In a sloppy quorum, a fallback replica counts towards W, but reads never query it."
            )
            .into(),
        );
    }
    why_misordered(assumptions)
}

/// Returns the reason why a later write could get a lower version than an earlier one, or `None` if
/// it cannot.
fn why_misordered(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    let quorum_overlap = (settings.r + settings.w).saturating_sub(settings.replicas);
    let why = match settings.versioning {
        Versioning::Timestamp => {
            t!(
                "Versions are timestamps, so a later write may get a lower one if clocks differ or are set back."
            )
        }
        Versioning::Vector => return None,
        Versioning::Counter if settings.primary || assumptions.membership.clients() <= 1 => {
            return None;
        }
        Versioning::Counter if !settings.read_first => {
            t!(
                "Each client uses its own version counter, so a later write may get a lower version."
            )
        }
        Versioning::Counter if quorum_overlap == 0 => {
            t!(
                "R + W does not exceed N, so a write may miss the latest version and get a lower one."
            )
        }
        Versioning::Counter => {
            let why = t!(
                "A replica has lost its disk, so a write may miss the latest version and get a lower one."
            );
            return (assumptions.state_loss_count >= quorum_overlap.into())
                .then(|| Guarantee::NotNow(why.into()));
        }
    };
    Some(Guarantee::Never(why.into()))
}
