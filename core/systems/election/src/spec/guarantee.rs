//! The assumptions under which each algorithm elects exactly one leader.
//!
//! A guarantee can fail for two reasons: the settings do not suit the network, or the run has a
//! fault that the algorithm does not tolerate. The report names one reason, and prefers the setting
//! unless messages may be lost.

use super::properties::Agreement;
use crate::spec::settings::{Algorithm, Settings};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::shared::timeouts::suffices;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// Counts a crash while a list is on its way around the ring as a change of membership.
pub(super) fn note_crash_during_election(world: &dyn World, faults: &mut FaultAssumptions) {
    faults.changed |= world
        .checker::<Agreement>()
        .is_some_and(|agreement| agreement.has_crash_during_lap);
}

/// Returns whether the election's properties are guaranteed, and otherwise why not.
pub(super) fn guarantee(faults: &FaultAssumptions) -> Guarantee {
    let settings = Settings::read(&faults.settings, &faults.membership);
    let fault = untolerated_fault(settings.algorithm, faults);
    match (unsuitable_setting(&settings, faults), fault) {
        // No setting makes up for lost messages, so name the loss as the reason.
        (Some(_), Some(why)) if faults.may_have(FaultEffect::Loss) => Guarantee::Never(why.into()),
        (Some(why), _) => Guarantee::Never(why.into()),
        (None, Some(why)) => Guarantee::NotNow(why.into()),
        (None, None) => Guarantee::Promised,
    }
}

/// Explains why the channels or the timeouts do not suit the algorithm, if they do not.
fn unsuitable_setting(settings: &Settings, faults: &FaultAssumptions) -> Option<&'static str> {
    if settings.algorithm == Algorithm::ChangRoberts {
        return (!faults.is_fifo).then(|| t!("Chang-Roberts assumes FIFO channels."));
    }
    let covers_round_trip = |timeout, nested_timeouts| {
        let suffices = |delay| suffices(timeout, nested_timeouts, 2, delay);
        faults.max_latency.is_some_and(suffices)
    };
    if !covers_round_trip(settings.timeout, Span::ZERO) {
        return Some(t!(
            "The reply timeout must be at least the longest round trip: otherwise a live node can appear to have crashed."
        ));
    }
    (settings.algorithm == Algorithm::Bully && !covers_round_trip(settings.wait, settings.timeout)).then(
        || t!("The coordinator timeout must be at least the reply timeout plus the longest round trip."),
    )
}

/// Explains which assumption of the algorithm the run's faults break, if any.
fn untolerated_fault(algorithm: Algorithm, faults: &FaultAssumptions) -> Option<&'static str> {
    if faults.may_have(FaultEffect::Loss) {
        Some(t!(
            "The algorithm assumes that no message is lost, and that the network is never partitioned."
        ))
    } else if faults.may_have(FaultEffect::Restart) {
        Some(t!(
            "A restarted node can win while another node still leads."
        ))
    } else if algorithm == Algorithm::ChangRoberts {
        faults
            .may_have_crashed(|_| true)
            .then(|| t!("The algorithm assumes that no node crashes."))
    } else if faults.may_have(FaultEffect::Delay) {
        Some(t!(
            "The algorithm assumes a synchronous system: a late reply looks like a crash."
        ))
    } else if faults.may_have(FaultEffect::Duplication) {
        Some(t!(
            "The algorithm assumes that channels do not duplicate messages."
        ))
    } else {
        faults
            .changed
            .then(|| t!("The algorithm assumes that no node crashes during an election."))
    }
}
