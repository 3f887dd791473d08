//! Introductory explanations of why the failure detectors send their messages.

use super::spec::{self, Mode};
use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::t;

/// The explanations, in the order in which the protocol sends the messages.
pub(super) const REASONS: &[Reason] = &[Reason::new("beat", |scenario| {
    let settings = spec::settings(&scenario.settings);
    match settings.mode {
        Mode::Swim => t!(
            "In SWIM each node pings one other node per protocol period, so its load does not \
             grow with the cluster size."
        )
        .into(),
        _ => t!(
            "A crashed node cannot report its crash. So every node sends a heartbeat every \
             {beat}. A missing heartbeat may mean a crash, a lost message or only a delay.",
            beat = settings.heartbeat_interval
        ),
    }
})];
