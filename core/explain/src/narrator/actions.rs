//! Describes the actions of a scenario's script in sentences, and explains why an action had no
//! effect.

use super::Narrator;
use quorumscope_engine::fault::{FaultInjection, Sending, sentence};
use quorumscope_engine::text::template::Rendered;
use quorumscope_engine::trace::event_log::ActionWarning;
use quorumscope_engine::trace::{Event, EventKind};

impl Narrator<'_> {
    pub(super) fn narrate_action(&self, index: u32, ended: bool) -> Option<Rendered> {
        let action = self.scenario.script.get(index as usize)?;
        Some(self.phrase(action, ended))
    }

    /// Returns why the action at `index` had no effect, or `None` if it did have one.
    #[must_use]
    pub fn no_effect_reason(&self, index: u32) -> Option<String> {
        let unresolved = || {
            let warning = self.event_log?.warnings.get(&index)?;
            (*warning != ActionWarning::NoMessage).then(|| warning.why())
        };
        // Prefer the recorded reason, and fall back on the action's warning.
        let idle = self.no_effect_actions.get(&index).map(|idle| idle.why());
        idle.or_else(unresolved).map(String::from)
    }

    /// Describes a script action in a sentence.
    #[must_use]
    pub fn describe_action(&self, action: &FaultInjection) -> String {
        self.phrase(action, false).text
    }

    fn phrase(&self, action: &FaultInjection, ended: bool) -> Rendered {
        let number = action.args.number("message");
        let sending = number.and_then(|number| find_send(self.events(), number.unsigned_abs()));
        sentence(action, self.scenario, sending, ended)
    }
}

/// Finds a message's send event by binary search: ids increase in send order.
fn find_send(events: &[Event], number: u64) -> Option<Sending> {
    let mut low = 0;
    let mut high = events.len();
    while low < high {
        let middle = low + (high - low) / 2;
        // Not every event is a send, so compare with the nearest send at or before the middle.
        let mut earlier_sends = (low..=middle).rev().filter_map(|index| {
            let event = &events[index];
            match event.kind {
                EventKind::Sent {
                    message,
                    kind,
                    label,
                    ..
                } => {
                    let from = event.node;
                    Some((index, message.0, Sending { from, kind, label }))
                }
                _ => None,
            }
        });
        match earlier_sends.next() {
            Some((_, send_number, sending)) if send_number == number => return Some(sending),
            Some((index, send_number, _)) if send_number > number => high = index,
            _ => low = middle + 1,
        }
    }
    None
}
