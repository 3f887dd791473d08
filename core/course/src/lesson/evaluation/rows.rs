//! One deed of a node can have two rows in the log: the rule that applies, and its effect.

use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventId, EventKind};

/// Whether a node's code has emitted an event, other than by naming a rule.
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

/// For an effect, the rule that was named last before it in its step. For a rule, its effects.
pub(super) fn equivalents(log: &EventLog, id: EventId) -> Vec<EventId> {
    let Some(event) = log.event(id) else {
        return Vec::new();
    };
    let in_step = |id| {
        log.event(id)
            .filter(|it| (it.at, it.node) == (event.at, event.node))
    };
    let is_rule = |event: &&Event| matches!(event.kind, EventKind::RuleApplied(..));
    if is_rule(&event) {
        let later = (id + 1..).map_while(in_step).take_while(|it| is_effect(it));
        return later.map(|it| it.id).collect();
    }
    let source = (0..=id).rev().map_while(in_step).find(|it| !is_effect(it));
    source.filter(is_rule).map(|it| it.id).into_iter().collect()
}
