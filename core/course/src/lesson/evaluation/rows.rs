//! Finds the rows of the event log that describe the same action.
//!
//! A node's action can have two rows in the log: the rule that applied, and its effect, such as a
//! sent message. When a task asks the learner to select an event, either row counts as right.

use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventId, EventKind};

/// Returns whether the event is an effect of a node's code, as opposed to the naming of a rule or
/// an input.
const fn is_effect(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Sent { .. }
            | EventKind::Claimed(_)
            | EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. }
            | EventKind::WorkBegun { .. }
    )
}

/// Returns the events that are equivalent to event `id`. For a rule, these are its effects. For an
/// effect, this is the last rule that was named before it in the same step of the node.
pub(super) fn equivalents(log: &EventLog, id: EventId) -> Vec<EventId> {
    let Some(event) = log.event(id) else {
        return Vec::new();
    };
    let in_step = |id| {
        log.event(id)
            .filter(|other| (other.at, other.node) == (event.at, event.node))
    };
    let is_rule = |event: &&Event| matches!(event.kind, EventKind::RuleApplied(..));
    if is_rule(&event) {
        let effects = (id + 1..)
            .map_while(in_step)
            .take_while(|other| is_effect(other));
        return effects.map(|effect| effect.id).collect();
    }
    // Walk back over the effects to the event that precedes them.
    let preceding = (0..=id)
        .rev()
        .map_while(in_step)
        .find(|other| !is_effect(other));
    preceding
        .filter(is_rule)
        .map(|rule| rule.id)
        .into_iter()
        .collect()
}
