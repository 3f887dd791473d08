//! Applies a fault or a repair that the visitor has made by hand, and plays its consequences.
//!
//! Appending the action to the script is often not enough to show anything. The workload may
//! already be finished, the time limit may be too near, or a preset may have later faults of its
//! own. Where it is allowed to, this module therefore also adds requests, extends the time limit
//! and removes the preset's later faults. All of this is one undo step.
//!
//! Playback then follows the *story* of the action: the fault, the wait, the detection and the
//! recovery.

use super::{injection, open_chosen, remember_original, show_problem};
use crate::action::Navigation;
use crate::edit::by_hand::{self, Intervention, further_requests, has_story, in_time, time_limit};
use crate::edit::experiments::moment::trial;
use crate::edit::lasting::with_required_effect;
use crate::edit::later_faults::{self, drop_future, keep_restarts};
use crate::edit::setup::{add_message_signature, check, parse_actions, with_traitor_toggled};
use crate::state::follow::{Cue, follow};
use crate::state::{State, editing, panels, speed};
use crate::ui::Notice;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::{Scenario, action_to_value};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_explain::narrator::ms;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_session::target::Target;
use serde_json::{Value, json};
use std::rc::Rc;

/// What happens to a preset's faults and repairs that have not begun when the visitor adds a fault.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Future {
    Kept,
    Dropped,
}

/// Changes the run as the visitor has asked, as one undo step.
pub(crate) fn apply(state: &mut State, intervention: Intervention) {
    state.ui.tools.partitioning = false;
    match intervention {
        Intervention::Inject(entries) => inject(state, &entries, Future::Dropped),
        Intervention::Insert(entry) => inject(state, &[entry], Future::Kept),
        Intervention::OfMessage(entry, transit, at) => change_message(state, entry, transit, at),
        // A lesson's goal counts the actions that were added, so add a `heal` instead of editing
        // the existing actions.
        Intervention::End(_) if state.ui.place.study.is_some() => {
            editing::inject(state, &[json!({ "do": "heal" })]);
        }
        Intervention::End(indices) => end(state, &indices),
        Intervention::Traitor(node, is_traitor) => make_traitor(state, node, is_traitor),
        Intervention::Toggle(node) => toggle(state, node),
    }
}

/// Returns whether the page may add requests to the run. Runs that are shown side by side must not
/// get any, because they are compared by their totals.
pub(super) fn may_add_work(state: &State) -> bool {
    state.ui.is_own_run() && !state.has_comparison()
}

/// Returns the script indices of the faults that are [`later_faults::yet_to_act`] at the instant
/// `at`.
pub(super) fn yet_to_act(state: &State, at: Time) -> Vec<usize> {
    let session = &state.track.session;
    // The session shows only the present, so another instant needs a separate run.
    let replay = (at != session.now()).then(|| trial(&state.track.scenario, at));
    let reader = replay.as_ref().unwrap_or(session).reader();
    reader.with_world(later_faults::yet_to_act)
}

/// Parses the visitor's actions into a form that keeps its meaning after a setting has changed.
///
/// If `names_role` is true, a single action names its node by role. "The leader" stays correct
/// after a change, whereas a node number may not.
fn lasting(state: &State, entries: &[Value], names_role: bool) -> Vec<FaultInjection> {
    state.track.session.reader().with_world(|world| {
        let entries = match entries {
            [entry] if names_role => &[by_hand::by_role(entry, world)],
            _ => entries,
        };
        let actions = parse_actions(entries, &state.track.scenario).unwrap_or_default();
        Vec::from_iter(
            actions
                .into_iter()
                .map(|action| with_required_effect(action, world)),
        )
    })
}

/// Returns whether the page may remove a preset's faults and repairs that have not begun.
///
/// A figure must keep them, because its slider may control one of their numbers, and because it has
/// no *Undo*.
pub(super) fn may_drop_future(state: &State) -> bool {
    may_add_work(state) && state.ui.mode.abilities().has_history
}

/// Appends actions to the script, with enough work after them to show their effect.
fn inject(state: &mut State, entries: &[Value], future: Future) {
    let actions = match parse_actions(entries, &state.track.scenario) {
        Ok(actions) if state.ui.is_own_run() && actions.iter().all(has_story) => actions,
        // Other actions are added unchanged. If they are invalid, the error is shown.
        _ => return editing::inject(state, entries),
    };
    let now = by_hand::next_instant(state.track.session.now());
    let names_role = future == Future::Dropped && now > Time::ZERO;
    // Without added work, the actions simply join the script now.
    if !may_add_work(state) {
        let actions = lasting(state, entries, names_role);
        return editing::inject(state, &Vec::from_iter(actions.iter().map(action_to_value)));
    }
    // Choose the instant, and prepare the scenario: add requests, and remove the preset's later
    // faults.
    let earlier = earlier_instant(state, &actions, now);
    let at = earlier.unwrap_or(now);
    let cutoff = state.track.session.now().min(at);
    let mut scenario = with_work(state, at);
    let has_dropped = future == Future::Dropped
        && may_drop_future(state)
        && drop_future(&mut scenario, cutoff, &yet_to_act(state, cutoff));
    // The current world knows the nodes' roles only for an action that begins now.
    let actions = lasting(state, entries, names_role && earlier.is_none());
    let index = scenario.script.len();
    let without_actions = scenario.clone();
    for action in actions {
        // The action's end was counted from now, so keep its duration when it starts earlier.
        let until = action.until.map(|end| at + end.since(now).max(Span(1)));
        scenario.script.push(FaultInjection {
            at,
            until,
            ..action
        });
    }
    keep_restarts(&mut scenario);
    scenario.until = by_hand::needed_limit(&scenario);
    if !continue_with(state, &scenario, at) {
        return;
    }
    if earlier.is_some() {
        state.notice = Some(Notice::info(t!(
            "This system runs once, so the run is replayed with the fault at {time}.",
            time = ms(at)
        )));
    }
    injection::confirm_injection(state, &without_actions, entries);
    follow_story(state, index, has_dropped);
}

/// Adds an action that affects one message, and continues playing from the instant `at`. The rest
/// of the script is kept.
fn change_message(state: &mut State, mut entry: Value, transit: Transit, at: Time) {
    add_message_signature(&mut entry, [transit], state.track.present.kinds);
    let entries = [entry];
    let before = Rc::clone(&state.track.scenario);
    let actions = match parse_actions(&entries, &before) {
        Ok(actions) if state.ui.is_own_run() => actions,
        _ => return editing::inject(state, &entries),
    };
    let mut scenario = (*before).clone();
    let timed = |action| FaultInjection { at, ..action };
    scenario.script.extend(actions.into_iter().map(timed));
    if may_add_work(state) {
        scenario.until = by_hand::needed_limit(&scenario);
    }
    if continue_with(state, &scenario, at) {
        // The messages of the new run are numbered differently, so the selection is no longer
        // valid.
        state.ui.selection.select(None);
        panels::leave_empty_inspector(state);
        injection::confirm_injection(state, &before, &entries);
        follow_story(state, before.script.len(), false);
    }
}

/// Returns the earlier instant at which `actions` must begin in order to have an effect. This
/// applies only to a system that runs once and is already past that instant.
fn earlier_instant(state: &State, actions: &[FaultInjection], now: Time) -> Option<Time> {
    let session = &state.track.session;
    let reader = session.reader();
    let is_repair =
        |action: &FaultInjection| matches!(action.fault.name, names::RESTART | names::HEAL);
    let last_event = reader.event_log(|log| log.events.last().map_or(Time::ZERO, |event| event.at));
    // A system that keeps running is ended only by the time limit, so it still has events in the
    // last quarter of the run.
    let last_quarter = Time(state.track.scenario.until.0 / 4 * 3);
    let is_endless = !session.is_end_known() || last_event >= last_quarter;
    if is_endless || actions.iter().all(is_repair) {
        return None;
    }
    let nodes = Vec::from_iter(actions.iter().flat_map(FaultInjection::subjects));
    reader.with_world(|world| in_time(world, &nodes, now))
}

/// Extends the notice to say that the preset's later faults were removed.
pub(super) fn report_dropped(state: &mut State) {
    let sentence =
        t!("The later faults and repairs of the preset were removed. Undo restores them.");
    let existing_text = state
        .notice
        .take()
        .map(|notice| format!("{} ", notice.text));
    state.notice = Some(Notice::info(existing_text.unwrap_or_default() + sentence));
}

/// Collapses the details of the selection, and plays the story of the script action at `index`.
fn follow_story(state: &mut State, index: usize, has_dropped: bool) {
    if has_dropped {
        report_dropped(state);
    }
    let selection = &mut state.ui.selection;
    selection.collapsed = selection.current.or(selection.hovered);
    state.update_focus();
    follow(state, Cue::Hand(index));
}

/// Ends the script actions at these indices at the current instant.
fn end(state: &mut State, indices: &[usize]) {
    let at = state.track.session.now() + Span(1);
    let mut scenario = if may_add_work(state) {
        with_work(state, at)
    } else {
        (*state.track.scenario).clone()
    };
    for index in indices {
        if let Some(action) = scenario.script.get_mut(*index) {
            action.until = Some(at);
        }
    }
    // Dropping later actions shifts the indices, so the first ended action is found again by its
    // value.
    let first_ended = indices
        .first()
        .and_then(|index| scenario.script.get(*index))
        .cloned();
    let has_dropped = may_drop_future(state) && drop_future(&mut scenario, at, &[]);
    if may_add_work(state) {
        scenario.until = by_hand::needed_limit(&scenario);
    }
    let is_first = |action: &FaultInjection| Some(action) == first_ended.as_ref();
    if let Some(index) = scenario.script.iter().position(is_first)
        && continue_with(state, &scenario, at)
    {
        state.edits.injected_at = Some(at);
        let announcement = injection::describe_end(state, index);
        state.narration.announcer.queue_user_action(announcement);
        follow_story(state, index, has_dropped);
    }
}

/// Returns the open scenario, extended with the requests and the time that a change at the instant
/// `at` needs.
fn with_work(state: &State, at: Time) -> Scenario {
    let mut scenario = (*state.track.scenario).clone();
    let reader = state.track.session.reader();
    let requests = reader.with_world(|world| further_requests(world, at));
    scenario.script.extend(requests);
    scenario.until = time_limit(&scenario, at);
    scenario
}

/// Continues the run at the instant `at` with `scenario`, which must be the same as the open run
/// until then. Returns false, and shows the problem, if the scenario cannot be run.
fn continue_with(state: &mut State, scenario: &Scenario, at: Time) -> bool {
    if let Err(problem) = check(scenario) {
        show_problem(state, &problem);
        return false;
    }
    panels::note_first_fault(state);
    remember_original(state);
    state.track.session.continue_with(scenario, at);
    state.edits.action_error = None;
    state.notice = None;
    state
        .playback
        .apply(PlaybackCommand::Moved { is_step: false });
    state.continue_seek();
    state.on_run_changed();
    true
}

/// Makes a node a traitor or honest again, by changing the main setting for traitors.
///
/// Such a traitor lies from the start, so the run is replayed. The change may also need another
/// client.
fn make_traitor(state: &mut State, node: NodeId, is_traitor: bool) {
    let before = Rc::clone(&state.track.scenario);
    let baseline = state.track.baseline;
    let has_begun = state.track.session.now() > Time::ZERO;
    panels::note_first_fault(state);
    remember_original(state);
    // To the visitor this is still the same run, so keep its original scenario and its speed.
    let original = state.ui.side.original.take();
    open_chosen(
        state,
        &with_traitor_toggled(&before.without_commentary(), node),
    );
    state.ui.side.original = original;
    speed::set_baseline(state, baseline);
    if has_begun && is_traitor && state.notice.is_none() {
        let text = t!("A traitor lies from the start, so the run is replayed.");
        state.notice = Some(Notice::info(text.into()));
    }
    state.navigate(&Navigation::Seek(Time::ZERO));
    follow(state, Cue::Run);
}

/// Applies the first fault or repair that a node offers. `None` means the selected node.
fn toggle(state: &mut State, node: Option<NodeId>) {
    let node = match (node, state.ui.selection.current) {
        (Some(node), _) | (None, Some(Target::Node(node))) if state.ui.can_break() => node,
        _ => return,
    };
    let reader = state.track.session.reader();
    let scenario = &state.track.scenario;
    let offers = reader.with_world(|world| by_hand::offers(node, scenario, Some(world)));
    if let Some(offer) = offers.into_iter().next() {
        apply(state, offer.intervention);
    }
}
