//! Extracts expected field values from single events.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::Arg;
use quorumscope_engine::trace::{Event, EventKind, Recipients};

/// Returns whether two sends have the same sender, kind, label and unicast recipient.
pub(super) fn is_same_message(one: &Event, other: &Event) -> bool {
    let message_key = |event: &Event| match &event.kind {
        EventKind::Sent {
            kind, label, to, ..
        } => {
            let recipient = match to {
                Recipients::One(to) => Some(*to),
                _ => None,
            };
            Some((event.node, *kind, *label, recipient))
        }
        _ => None,
    };
    message_key(one).is_some() && message_key(one) == message_key(other)
}

/// Returns the expected text of a clock adjustment's `by` or `back` field.
pub(super) fn clock_set(name: &str, claim: &Claim) -> String {
    match claim {
        Claim::SetClock { before, after, .. } if name == "by" => {
            Span(after.abs_diff(*before)).to_string()
        }
        _ => name.into(),
    }
}

/// Returns the expected value of the template field `name`, for a `Claim` that carries no
/// replicated value.
pub(super) fn claim_field(name: &str, claim: &Claim) -> Option<Arg> {
    let one = |node: NodeId| Some(Arg::Nodes(vec![node]));
    let number = |number: u64| Some(Arg::Number(number));
    match (name, claim) {
        ("slot", Claim::RolledBack { to }) => number(*to),
        (
            "round",
            Claim::Entered { round, .. }
            | Claim::RoundChangeRequested { round, .. }
            | Claim::Voted { round, .. },
        ) => number((*round).into()),
        ("leader", Claim::Entered { leader, .. }) => (*leader).and_then(one),
        ("node", Claim::Voted { candidate, .. }) => one(*candidate),
        ("node", Claim::Suspects { node, .. }) => one(*node),
        (_, Claim::SetClock { .. }) => Some(Arg::Text(clock_set(name, claim))),
        _ => None,
    }
}
