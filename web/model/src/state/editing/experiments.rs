//! Runs a one-click experiment, such as *Crash the primary*.
//!
//! An experiment is of one of two kinds. A script action is added to the run on the screen, which
//! keeps all its faults and settings. A change of the setup starts the run again, and a notice then
//! says what has changed.

use super::{by_hand, injection, open_chosen, remember_original};
use crate::action::Navigation;
use crate::edit::experiments::changes;
use crate::edit::experiments::moment::{Addition, trial};
use crate::edit::later_faults::{drop_future, keep_restarts};
use crate::state::State;
use crate::state::features::stories;
use crate::state::follow::{Cue, follow};
use crate::state::speed;
use crate::ui::Notice;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::experiment::{Experiment, Plan};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_systems::Presentation;
use serde_json::Value;
use std::rc::Rc;

/// Applies an experiment, and plays the run up to its deciding event.
pub(crate) fn run_experiment(state: &mut State, experiment: &Experiment) {
    remember_original(state);
    match experiment.plan(&state.track.scenario) {
        Some(Plan::Rerun(scenario)) => {
            // A remedy may lower another setting, so the chart follows the slider whose value was
            // raised.
            let before = &state.track.scenario;
            let mut sliders = Presentation::of(&scenario).sliders.iter();
            let raised_slider =
                sliders.position(|slider| slider.value(&scenario) > slider.value(before));
            start_over(state, &scenario, experiment);
            state.edits.last_slider = raised_slider.unwrap_or(state.edits.last_slider);
            let plays_whole = Presentation::of(&scenario).plays_whole();
            follow(state, if plays_whole { Cue::Story } else { Cue::Run });
        }
        Some(Plan::Inject(entry)) => inject(state, experiment, &entry),
        None => report_miss(state),
    }
}

/// Opens the run with another setup, and shows a notice that says what has changed.
fn start_over(state: &mut State, scenario: &Scenario, experiment: &Experiment) {
    let before = Rc::clone(&state.track.scenario);
    let baseline = state.track.baseline;
    // Keep the original scenario, so that a frame's *Reset* still leads to the author's run.
    let original = state.ui.side.original.take();
    open_chosen(state, scenario);
    state.ui.side.original = original;
    // If the runs are alike, keep the speed, so that the visitor sees what the experiment has
    // changed.
    let is_alike = before.until == scenario.until
        && (before.latency == scenario.latency || before.membership != scenario.membership);
    if is_alike {
        speed::set_baseline(state, baseline);
    }
    let line = changes::line(&before, scenario, experiment.title);
    state.notice.get_or_insert(notice(line));
}

fn notice(line: String) -> Notice {
    Notice {
        is_of_experiment: true,
        ..Notice::info(line)
    }
}

/// Tells the visitor that the experiment has nothing to act on.
fn report_miss(state: &mut State) {
    let line = t!("Nothing is left for that to act on.");
    state.notice = Some(notice(line.into()));
}

/// Returns the open preset without its faults and repairs that have not begun, because their
/// stories would overlap with the story of the new fault `action`.
///
/// Returns `None` if nothing is removed. The visitor's own faults are never removed, and neither is
/// the premise of a demo.
fn without_later_faults(state: &State, action: &FaultInjection) -> Option<Scenario> {
    let mut scenario = (*state.track.scenario).clone();
    let now = state.track.session.destination();
    // Keep the later actions if they are all restarts. A restart has no story of its own, and
    // without it the new fault would be a second simultaneous one.
    let mut later_actions = scenario.script.iter().filter(|scripted| scripted.at > now);
    let has_only_restarts = later_actions.clone().next().is_some()
        && later_actions.all(|scripted| scripted.fault.name == names::RESTART);
    let may_drop = state.track.preset.is_some()
        && !has_only_restarts
        && !Presentation::has_preset(&scenario)
        && action.is_failure()
        && action.fault.name != names::RESTART
        && by_hand::may_drop_future(state);
    let idle = by_hand::yet_to_act(state, now);
    (may_drop && drop_future(&mut scenario, now, &idle)).then_some(scenario)
}

/// Returns the earliest time for an experiment that repairs a fault which has not begun yet, or
/// `None` for any other experiment.
///
/// That time is the end of the fault's story. An earlier repair would come before any node had
/// noticed the fault.
fn end_of_awaited_fault(state: &State, experiment: &Experiment) -> Option<Time> {
    let scenario = &state.track.scenario;
    let mut recoveries = Presentation::of(scenario).recoveries().iter();
    let is_recovery = recoveries.any(|recovery| recovery.title == experiment.title);
    let is_awaited = scenario.script.last()?.at > state.track.session.destination();
    let story = stories::shown_stories(state).last()?;
    (is_recovery && is_awaited).then(|| story.end())
}

/// Adds the experiment's script action to the run at an instant when it has an effect, and plays
/// its story.
fn inject(state: &mut State, experiment: &Experiment, entry: &Value) {
    let starting_scenario = experiment.start(&state.track.scenario);
    let Ok(action) = action_from_value(entry, &starting_scenario, "") else {
        return report_miss(state);
    };
    let starts_over = starting_scenario != *state.track.scenario;
    state.notice = None;
    // Some experiments need another setup first, which starts the run over.
    if starts_over {
        start_over(state, &starting_scenario, experiment);
    }
    // Find the instant for the action, and continue the run with the extended script.
    let now = state.track.session.destination();
    let shortened = without_later_faults(state, &action).map(|run| trial(&run, now));
    let addition = Addition {
        experiment,
        action,
        may_add_work: by_hand::may_add_work(state),
        must_act: state.ui.is_own_run(),
        earliest: end_of_awaited_fault(state, experiment).unwrap_or(Time::ZERO),
    };
    let Some(mut scenario) = addition.to(shortened.as_ref().unwrap_or(&state.track.session)) else {
        return report_miss(state);
    };
    keep_restarts(&mut scenario);
    let index = scenario.script.len() - 1;
    let at = scenario.script[index].at;
    state.track.session.continue_with(&scenario, at);
    state.edits.action_error = None;
    state.continue_seek();
    state.on_run_changed();
    injection::confirm_injection(state, &starting_scenario, &[]);
    if starts_over {
        state.track.session.join_changes();
    }
    // Playback normally skips to the action. It must not if the visitor would miss another fault,
    // or if the run is meant to be played whole.
    let is_skipped = |other: &FaultInjection| other.is_failure() && now < other.at && other.at < at;
    if at < now {
        let line = t!(
            "It is too late for that, so the run goes back to {time}.",
            time = ms(at)
        );
        state.notice = Some(notice(line));
    } else if scenario.script.iter().any(is_skipped)
        || Presentation::of(&starting_scenario).plays_whole()
    {
        state.navigate(&Navigation::Seek(now));
    }
    if shortened.is_some() {
        by_hand::report_dropped(state);
    }
    follow(state, Cue::Action(index));
}
