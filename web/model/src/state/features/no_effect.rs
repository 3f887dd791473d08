//! Finds the warning to show when a script action has no effect on the run.

use crate::state::State;
use quorumscope_engine::analysis::no_effect::warning;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::sentence;
use quorumscope_engine::t;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;

/// Returns the warning about an action that begins now, or that the caption reports.
///
/// An action that never begins gets its warning at the start and at the end of the run. An action
/// that waits in vain for a leader gets its warning at the end.
pub(crate) fn script_warning(state: &State) -> Option<Rc<str>> {
    if state.track.preset.is_some() || !state.ui.allows(Fact::Outcome) {
        return None;
    }
    let track = &state.track;
    let now = track.session.now();
    let reported_at = track.features.captions.action_time();
    let is_over = track.present.ended || track.steady_since().is_some_and(|since| now >= since);
    let is_at_start_or_end = now == Time::ZERO || is_over;
    let text = track.session.reader().with_world(|world| {
        let scenario = world.scenario();
        let script = || (0..).zip(&scenario.script);
        let current_actions = script()
            .filter(|(_, injection)| injection.at == now || Some(injection.at) == reported_at);
        let never_begun = script().filter(|(_, injection)| {
            is_at_start_or_end && injection.at > scenario.until
                || is_over && injection.must_act && !injection.is_resolved()
        });
        current_actions
            .chain(never_begun)
            .find_map(|(index, injection)| {
                let at = injection.at;
                let warning = warning(world, index)?;
                // The caption already describes this action, so the warning need not repeat it.
                if Some(at) == reported_at
                    && script().filter(|action| action.1.at == at).count() == 1
                {
                    return Some(warning);
                }
                let action = sentence(injection, scenario, None, false).text;
                Some(t!(
                    "Action at {at}: {action} {warning}",
                    at,
                    action,
                    warning
                ))
            })
    })?;
    Some(text.into())
}
