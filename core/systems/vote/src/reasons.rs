//! Introductory explanations of why the FLP vote sends each kind of message.

use super::spec;
use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::t;

/// The explanations, in the order in which the protocol sends the messages.
pub(super) const REASONS: &[Reason] = &[Reason::new("propose-1", |scenario| {
    let settings = spec::settings(&scenario.settings, &scenario.membership);
    let n = u32::from(scenario.membership.total());
    t!(
        "Each process waits for only {some} of {all} reports, because the rest may have crashed. \
         Processes can therefore see different reports, so a second phase asks whether any saw a \
         majority.",
        some = n - settings.f,
        all = n
    )
})];
