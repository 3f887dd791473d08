//! Introductory explanations of why the Byzantine generals send their messages.

use super::spec::{self, Algorithm};
use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::t;

/// The explanations, in the order in which the protocol sends the messages.
pub(super) const REASONS: &[Reason] =
    &[Reason::new("attack", |scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        match settings.algorithm {
        Algorithm::Om => t!(
            "A traitorous commander can send conflicting orders. So each lieutenant relays what \
             he received to the others, round by round, and takes the majority."
        )
        .into(),
        Algorithm::Sm => t!(
            "A loyal general's signature cannot be forged. Two different orders signed by the \
             commander prove that he is a traitor."
        )
        .into(),
        _ => t!(
            "A general with a strong majority, such as {some} matching values, keeps his value. \
             The others adopt the king's. Among {kings:# king|# kings}, at least one must be \
             loyal.",
            some = scenario.membership.total().saturating_sub(settings.m as u16),
            kings = settings.m + 1
        ),
    }
    })];
