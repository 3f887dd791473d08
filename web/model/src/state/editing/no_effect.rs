//! Explains why the last injected fault, or an action of the script, had no effect.

use crate::narration::comparison::effect::explain_harmless;
use crate::state::State;
use crate::view::Harmless;
use crate::visibility::Fact;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::check::no_effect::warning;
use quorumscope_core::engine::fault::sentence;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;
use std::rc::Rc;

/// The explanation of a harmless fault.
pub(crate) struct NoEffectReason {
    text: Rc<str>,
    /// The scenario whose last script action it explains.
    scenario: Rc<Scenario>,
}

/// Explains why the fault that was just injected is harmless, if it is.
pub(crate) fn explain_no_effect(state: &mut State) -> Option<Rc<str>> {
    state.edits.no_effect = None;
    let session = &state.track.session;
    if session.busy() || !state.ui.allows(Fact::Outcome) {
        return None;
    }
    let (without, with) = (session.ghost()?, session.reader());
    let until = session.common_horizon();
    let text = without
        .with_world(|without| with.with_world(|with| explain_harmless(without, with, until)));
    let text: Rc<str> = text?.into();
    state.edits.no_effect = Some(NoEffectReason {
        text: Rc::clone(&text),
        scenario: Rc::clone(&state.track.scenario),
    });
    Some(text)
}

/// What the caption says about a fault without effect.
pub(crate) fn no_effect_caption(state: &State) -> Option<Harmless> {
    explanation(state).or_else(|| script_warning(state))
}

/// The warning about an action that begins now or that the caption reports.
///
/// An action that never begins has its warning at the start and at the end of the run.
fn script_warning(state: &State) -> Option<Harmless> {
    if state.track.preset.is_some() || !state.ui.allows(Fact::Outcome) {
        return None;
    }
    let track = &state.track;
    let (now, reported) = (track.session.now(), track.features.captions.action_time());
    let over = track.present.ended || track.steady_since().is_some_and(|since| now >= since);
    let start_or_end = now == Time::ZERO || over;
    let text = track.session.reader().with_world(|world| {
        let scenario = world.scenario();
        let script = || (0..).zip(&scenario.script);
        let current =
            script().filter(|(_, injection)| injection.at == now || Some(injection.at) == reported);
        let never = script().filter(|(_, injection)| start_or_end && injection.at > scenario.until);
        current.chain(never).find_map(|(index, injection)| {
            let (at, warning) = (injection.at, warning(world, index)?);
            // The caption already states this action.
            if Some(at) == reported && script().filter(|it| it.1.at == at).count() == 1 {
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
    Some(Harmless {
        explanation: text.into(),
        recent: true,
        of_last_change: false,
    })
}

/// The stored explanation, as long as its scenario is the open one.
fn explanation(state: &State) -> Option<Harmless> {
    let finding = state.edits.no_effect.as_ref()?;
    let scenario = &state.track.scenario;
    if finding.scenario != *scenario || !state.ui.allows(Fact::Outcome) {
        return None;
    }
    let now = state.track.session.now();
    let begins = scenario.script.last()?.at;
    let recent = now == begins || state.track.features.captions.action_time() == Some(begins);
    Some(Harmless {
        explanation: Rc::clone(&finding.text),
        recent: recent && now >= begins,
        of_last_change: true,
    })
}
