//! Injects a fault at the node, link or message that the user picked, and reports what changed.
//!
//! The user either opens a fault's form and clicks a target, or drags the fault onto the stage. A
//! fault whose arguments are complete is injected at once. Otherwise its form opens with the known
//! values filled in. This module also words the announcements of injections, undo and redo.

use super::by_hand;
use crate::action::{Action, UiAction};
use crate::edit::applicable::{self, fits};
use crate::edit::by_hand::{Intervention, has_story};
use crate::edit::forms::{self, FormDraft, node_lists};
use crate::edit::setup::parse_actions;
use crate::state::State;
use crate::ui::Picture;
use quorumscope_engine::fault::{Fault, FaultInjection, actions, brief};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::narrator::Narrator;
use quorumscope_explain::narrator::ms;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use serde_json::Value;
use std::rc::Rc;

/// The maximum number of added or removed script actions that a message names.
const MAX_NAMED: usize = 3;

/// Injects the fault that the user has selected into the first of `hits` that it applies to.
pub(crate) fn apply_fault(state: &mut State, hits: &[Target]) {
    let Some(fault) = state.ui.tools.fault.and_then(actions::find) else {
        return;
    };
    let scenario = Rc::clone(&state.track.scenario);
    if let Some(list) = node_lists::active(fault, state.ui.tools.picking, &scenario) {
        return pick_node(state, fault, list, hits);
    }
    let matching = hits.iter().find(|hit| fits(fault, Some(**hit), &scenario));
    state
        .ui
        .selection
        .select(matching.or(hits.first()).copied());
    if let Some(target) = matching {
        let draft = state.ui.tools.draft.clone();
        let mut draft = draft.unwrap_or_else(|| forms::initial_draft(fault, None, &scenario));
        forms::apply_target(fault, &mut draft, *target, &scenario.membership);
        inject_draft(state, fault, draft);
    }
}

/// Toggles the clicked node in the form's node list. A node that cannot be in the list becomes the
/// fault's target instead.
fn pick_node(state: &mut State, fault: &'static Fault, list: &Parameter, hits: &[Target]) {
    let node = |hit: &Target| match *hit {
        Target::Node(node) | Target::Cell(node, _) => Some(node),
        _ => None,
    };
    let Some(node) = hits.iter().find_map(node) else {
        return;
    };
    let scenario = &state.track.scenario;
    let selected = state.ui.selection.current;
    let draft = state
        .ui
        .tools
        .draft
        .get_or_insert_with(|| forms::initial_draft(fault, selected, scenario));
    if node_lists::candidates(list, scenario).is_some_and(|candidates| candidates.contains(&node)) {
        draft.set(list.name, node_lists::toggled(draft, list.name, node));
    } else if fits(fault, Some(Target::Node(node)), scenario) {
        forms::apply_target(fault, draft, Target::Node(node), &scenario.membership);
    }
}

/// Injects a dragged fault where it was dropped, or opens its form if it needs more arguments.
pub(crate) fn drop_fault(state: &mut State, fault: &'static str, position: Option<(f32, f32)>) {
    let (Some(fault), Some((x, y))) = (actions::find(fault), position) else {
        return;
    };
    let scale = state.ui.viewport.scale;
    let hits = state.pictures.hits(Picture::Stage, x / scale, y / scale);
    let scenario = Rc::clone(&state.track.scenario);
    let mut hits = hits.into_iter();
    let target = hits.find(|hit| fits(fault, Some(*hit), &scenario));
    let offer = applicable::for_target(fault, target, &scenario);
    state.ui.selection.current = target.or(state.ui.selection.current);
    match offer.variants.as_slice() {
        [(_, draft)] => inject_draft(state, fault, draft.clone()),
        // For a link, the first variant is the one that affects both directions.
        [(_, draft), ..] if matches!(target, Some(Target::Link(..))) => {
            inject_draft(state, fault, draft.clone());
        }
        _ => open_form(state, fault, offer.draft),
    }
}

/// Injects a form's fault now, or opens the form if arguments are missing.
fn inject_draft(state: &mut State, fault: &'static Fault, draft: FormDraft) {
    let scenario = &state.track.scenario;
    let now = state.track.session.now();
    let entry = forms::entry(fault, &draft, scenario.spec, now).ok();
    let is_valid = |entry: &Value| parse_actions(std::slice::from_ref(entry), scenario).is_ok();
    match entry.filter(is_valid) {
        Some(entry) => by_hand::apply(state, Intervention::Insert(entry)),
        None => open_form(state, fault, draft),
    }
}

fn open_form(state: &mut State, fault: &'static Fault, draft: FormDraft) {
    state.dispatch(Action::Ui(UiAction::FillFault(fault.name, draft)));
}

/// Confirms an injection with an offer to undo it, and disarms the tool.
pub(crate) fn confirm_injection(state: &mut State, before: &Scenario, entries: &[Value]) {
    let text = describe_added_actions(state, &Rc::clone(&state.track.scenario), before);
    state
        .narration
        .announcer
        .queue_user_action(text.unwrap_or_default());
    state.edits.injected_at = state.track.scenario.script.last().map(|action| action.at);
    let is_armed = |entry: &Value| entry["do"].as_str() == state.ui.tools.fault;
    if entries.iter().any(is_armed) {
        (state.ui.tools.fault, state.ui.tools.draft) = (None, None);
    }
}

/// Returns the sentence that describes the end of the script action at `index`.
pub(super) fn describe_end(state: &State, index: usize) -> String {
    let scenario = &state.track.scenario;
    let action = scenario.script.get(index);
    action
        .map(|action| brief(action, scenario, true, None))
        .unwrap_or_default()
}

/// Announces what was undone or redone, and the current time.
pub(crate) fn announce_undo(state: &mut State, previous: &Scenario, is_undo: bool) {
    let current = Rc::clone(&state.track.scenario);
    if *current == *previous {
        return;
    }
    // Do not describe actions while the script is hidden, because an edit may have moved or removed
    // a hidden action.
    let describe = |with_actions, without_actions| {
        if !state.ui.allows(Fact::Script) {
            return None;
        }
        describe_added_actions(state, with_actions, without_actions)
    };
    let removed = describe(previous, &current);
    let added = describe(&current, previous);
    let text = match (is_undo, removed, added) {
        (true, Some(removed), _) => t!("Undone: {gone}", gone = removed),
        (true, None, Some(added)) => t!("Undone. Restored: {came}", came = added),
        (true, None, None) => t!("Undone: the previous settings are restored.").into(),
        (false, _, Some(added)) => t!("Redone: {came}", came = added),
        (false, Some(removed), None) => t!("Removed again: {gone}", gone = removed),
        (false, None, None) => t!("Redone: the changed settings apply again.").into(),
    };
    let now = ms(state.track.session.now());
    state.narration.announcer.queue_user_action(t!(
        "{says} Current time: {now}.",
        says = text,
        now
    ));
}

/// Describes the script actions that `one` has and `other` lacks.
fn describe_added_actions(state: &State, one: &Scenario, other: &Scenario) -> Option<String> {
    let narrator = Narrator {
        scenario: one,
        properties: &[],
        event_log: None,
        no_effect_actions: &state.track.present.no_effect_actions,
        repeats: &[],
    };
    let extra = |action: &&FaultInjection| !other.script.contains(action);
    let mut extra = Vec::from_iter(one.script.iter().filter(extra));
    // Mention only the faults, and not the requests that were added with them.
    if extra.iter().any(|action| has_story(action)) {
        extra.retain(|action| has_story(action));
    }
    let extra = extra.into_iter().take(MAX_NAMED);
    let text: Vec<String> = extra
        .map(|action| narrator.describe_action(action))
        .collect();
    (!text.is_empty()).then(|| text.join(" "))
}
