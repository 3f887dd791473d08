//! Applies edits of form fields to the scenario.
//!
//! Consecutive edits of one field form a single undo step. Each of them is applied to the scenario
//! as it was before the first, so an intermediate value that the user types leaves no trace. An
//! edit keeps the playback position where possible.

use super::remember_original;
use crate::action::{Action, Edit};
use crate::edit::setup::{ScriptLoss, byzantine_nodes, script_losses};
use crate::state::SMALL_CLUSTER;
use crate::state::editing;
use crate::state::follow::{self, Cue, follow};
use crate::state::{State, settings};
use crate::ui::Notice;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::narrator::Narrator;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;
use std::mem::discriminant;

/// The maximum number of dropped script actions that a notice names.
const MAX_NAMED: usize = 3;

/// Applies a form edit to the scenario as it was when the field got the focus.
pub(crate) fn edit(state: &mut State, edit: &Edit) {
    let ongoing_edit = state
        .edits
        .field
        .take()
        .filter(|(field, _)| Some(field) == edit.field.as_ref());
    if ongoing_edit.is_none() {
        settings::finish_search(state);
    }
    // A further edit of the same field amends the last undo step, and starts from the scenario
    // before that step.
    let before = ongoing_edit
        .as_ref()
        .and_then(|_| state.track.session.previous_scenario());
    let amends = before.is_some();
    let before = before.unwrap_or_else(|| state.track.session.scenario());
    let now = state.track.session.now();
    let started_at = ongoing_edit.map_or(now, |(_, started_at)| started_at);
    let (changed, is_main_setting) = match settings::edit(state, edit, &before) {
        Ok(edited) => edited,
        Err(problem) => {
            // A setting may need a part of the system that has not been loaded yet. Load that part,
            // and then retry the edit.
            return match problem.absent {
                Some(absent) => state.load_then(absent, Action::Edit(edit.clone())),
                None => editing::show_problem(state, &problem),
            };
        }
    };
    let editing = edit.field.clone().map(|field| (field, started_at));
    if changed == *state.track.scenario {
        if amends {
            state.edits.field = editing;
        }
        return;
    }
    // Decide where playback stands after the edit. `None` starts the run over.
    let mut seek_to = time_after_edit(state, &before, &changed, now, started_at);
    let is_main_setting = is_main_setting || state.ui.mode.has_sliders;
    if is_main_setting && follow::replays_settings(state) {
        seek_to = None;
    }
    // If only the notes changed, the run has the same events, so the position within the instant is
    // still valid.
    let is_same_run = changed.unannotated() == state.track.scenario.unannotated();
    let within = state.track.session.position_within();
    remember_original(state);
    remember_slider(state, &before, &changed);
    remember_latency(state, &before.latency, &changed.latency);
    if amends {
        state.track.session.amend(&changed);
    } else {
        state.track.session.propose(&changed);
    }
    if changed != before && changed.unannotated() == before.unannotated() {
        state.track.session.mark_unrelated();
    }
    // Edits that cancel out leave no undo step for the next edit to amend.
    if changed != before {
        state.edits.field = editing;
    }
    state.notice = dropped_actions_notice(state, &before, &changed);
    keep_selection(state, seek_to.is_some());
    if let Some(at) = seek_to {
        (state.track.session).seek_to(at, within.filter(|_| is_same_run));
        state.continue_seek();
    }
    // A large run is painted first. A small run is simulated ahead at once, so that its timeline
    // and diagram do not jump.
    state.paints_first = changed.servers() > SMALL_CLUSTER;
    state.on_run_changed();
    if is_main_setting {
        follow(state, Cue::Setting);
    }
}

/// Records which slider has moved, so that the chart can show the curve of that slider.
fn remember_slider(state: &mut State, before: &Scenario, changed: &Scenario) {
    let mut sliders = Presentation::of(changed).sliders.iter();
    if let Some(index) = sliders.position(|slider| slider.value(before) != slider.value(changed)) {
        state.edits.last_slider = index;
    }
}

/// Returns the playback position after an edit, or `None` if the run must start over.
///
/// The position is kept if the nodes and the traitors are the same. If the edit restores the nodes
/// and traitors from `before`, the position returns to `started_at`.
fn time_after_edit(
    state: &State,
    before: &Scenario,
    changed: &Scenario,
    now: Time,
    started_at: Time,
) -> Option<Time> {
    let is_alike = |scenario: &Scenario| {
        scenario.spec == changed.spec
            && scenario.membership.has_sizes_of(&changed.membership)
            && byzantine_nodes(scenario) == byzantine_nodes(changed)
    };
    if is_alike(&state.track.scenario) {
        return Some(now);
    }
    is_alike(before).then_some(started_at)
}

/// Keeps a selected node or link if the nodes are the same. Message and event numbers do not
/// survive an edit.
fn keep_selection(state: &mut State, same_nodes: bool) {
    let survives =
        |target: &Target| same_nodes && matches!(target, Target::Node(_) | Target::Link(..));
    state.ui.selection.current = state.ui.selection.current.filter(survives);
    if !same_nodes {
        state.ui.selection.viewpoint = None;
    }
}

/// Saves a latency model's values, to restore them when the user switches back.
fn remember_latency(state: &mut State, before: &Latency, changed: &Latency) {
    let model = discriminant(before);
    if model != discriminant(changed) {
        let saved = &mut state.ui.side.latencies;
        saved.retain(|latency| discriminant(latency) != model);
        saved.push(before.clone());
    }
}

/// Returns a notice about the script actions that an edit has made invalid and dropped, if there
/// are any.
fn dropped_actions_notice(state: &State, before: &Scenario, changed: &Scenario) -> Option<Notice> {
    let lost = script_losses(before, changed.membership);
    if lost.is_empty() || before.spec != changed.spec || !state.ui.allows(Fact::Script) {
        return None;
    }
    // A figure has no Undo, and the list would cover its picture.
    if !state.ui.mode.abilities().has_history {
        return Some(Notice::info(
            t!("Actions of removed nodes are left out.").into(),
        ));
    }
    let narrator = Narrator {
        scenario: before,
        properties: &[],
        event_log: None,
        no_effect_actions: &state.track.present.no_effect_actions,
        repeats: &[],
    };
    let describe = |loss: &ScriptLoss| match *loss {
        ScriptLoss::Dropped(index) => narrator.describe_action(&before.script[index]),
        ScriptLoss::Reduced(index) => t!(
            "Part of: {fault}",
            fault = narrator.describe_action(&before.script[index])
        ),
    };
    let mut descriptions: Vec<String> = lost.iter().take(MAX_NAMED).map(describe).collect();
    if lost.len() > MAX_NAMED {
        descriptions.push(t!("And {count} more.", count = lost.len() - MAX_NAMED));
    }
    Some(Notice::info(t!(
        "Faults on nodes that no longer exist were removed: {faults} Undo restores them.",
        faults = descriptions.join(" ")
    )))
}
