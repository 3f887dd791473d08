//! Injects a fault at the node, link or message that the user picked, and reports what changed.

use crate::action::{Action, UiAction};
use crate::edit::applicable::{self, fits};
use crate::edit::forms::{self, Draft, node_lists};
use crate::edit::setup::parse_actions;
use crate::narration::narrator::Narrator;
use crate::state::State;
use crate::text::ms;
use crate::ui::{Picture, Target};
use crate::visibility::Fact;
use quorumscope_core::engine::fault::{Fault, FaultInjection, actions};
use quorumscope_core::engine::model::knob::Parameter;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;
use serde_json::Value;
use std::rc::Rc;

/// How many added or removed script actions a message names.
const MAX_NAMED: usize = 3;

impl State {
    /// Injects the fault that the user has selected into the first of `hits` that it applies to.
    pub(crate) fn apply_fault(&mut self, hits: &[Target]) {
        let Some(fault) = self.ui.tools.fault.and_then(actions::find) else {
            return;
        };
        let scenario = Rc::clone(&self.track.scenario);
        if let Some(list) = node_lists::active(fault, self.ui.tools.picking, &scenario) {
            return self.pick_node(fault, list, hits);
        }
        let matching = hits.iter().find(|hit| fits(fault, Some(**hit), &scenario));
        self.ui.selection.select(matching.or(hits.first()).copied());
        if let Some(target) = matching {
            let draft = self.ui.tools.draft.clone();
            let mut draft = draft.unwrap_or_else(|| forms::initial_draft(fault, None, &scenario));
            forms::apply_target(fault, &mut draft, *target, &scenario.cast);
            self.inject_draft(fault, draft);
        }
    }

    /// Toggles the clicked node in the form's node list, or else makes it the fault's target.
    fn pick_node(&mut self, fault: &'static Fault, list: &Parameter, hits: &[Target]) {
        let node = |hit: &Target| match *hit {
            Target::Node(node) | Target::Cell(node, _) => Some(node),
            _ => None,
        };
        let Some(node) = hits.iter().find_map(node) else {
            return;
        };
        let (scenario, selected) = (&self.track.scenario, self.ui.selection.current);
        let draft = self
            .ui
            .tools
            .draft
            .get_or_insert_with(|| forms::initial_draft(fault, selected, scenario));
        if node_lists::candidates(list, scenario).is_some_and(|all| all.contains(&node)) {
            draft.set(list.name, node_lists::toggled(draft, list.name, node));
        } else if fits(fault, Some(Target::Node(node)), scenario) {
            forms::apply_target(fault, draft, Target::Node(node), &scenario.cast);
        }
    }

    /// Injects a dragged fault where it was dropped, or opens its form if it needs more arguments.
    pub(crate) fn drop_fault(&mut self, fault: &'static str, position: Option<(f32, f32)>) {
        let (Some(fault), Some((x, y))) = (actions::find(fault), position) else {
            return;
        };
        let scale = self.ui.viewport.scale;
        let hits = self.pictures.hits(Picture::Stage, x / scale, y / scale);
        let scenario = Rc::clone(&self.track.scenario);
        let mut hits = hits.into_iter();
        let target = hits.find(|hit| fits(fault, Some(*hit), &scenario));
        let offer = applicable::for_target(fault, target, &scenario);
        self.ui.selection.current = target.or(self.ui.selection.current);
        match offer.variants.as_slice() {
            [(_, draft)] => self.inject_draft(fault, draft.clone()),
            // For a link, the first variant is the one that affects both directions.
            [(_, draft), ..] if matches!(target, Some(Target::Link(..))) => {
                self.inject_draft(fault, draft.clone());
            }
            _ => self.open_form(fault, offer.draft),
        }
    }

    /// Injects a form's fault now, or opens the form if arguments are missing.
    fn inject_draft(&mut self, fault: &'static Fault, draft: Draft) {
        let (scenario, now) = (&self.track.scenario, self.track.session.now());
        let entry = forms::entry(fault, &draft, scenario.spec, now).ok();
        let is_valid = |entry: &Value| parse_actions(std::slice::from_ref(entry), scenario).is_ok();
        match entry.filter(is_valid) {
            Some(entry) => self.inject(&[entry]),
            None => self.open_form(fault, draft),
        }
    }

    fn open_form(&mut self, fault: &'static Fault, draft: Draft) {
        self.dispatch(Action::Ui(UiAction::FillFault(fault.name, draft)));
    }

    /// Confirms an injection with an offer to undo it, and disarms the tool.
    pub(crate) fn confirm_injection(&mut self, before: &Scenario, entries: &[Value]) {
        let text = self.describe_added_actions(&Rc::clone(&self.track.scenario), before);
        let mut text = text.unwrap_or_default();
        if let Some(effect) = self.explain_no_effect() {
            text = format!("{text} {effect}");
        }
        self.narration.announcer.queue_user_action(text);
        self.edits.injected_at = self.track.scenario.script.last().map(|action| action.at);
        let is_armed = |entry: &Value| entry["do"].as_str() == self.ui.tools.fault;
        if entries.iter().any(is_armed) {
            (self.ui.tools.fault, self.ui.tools.draft) = (None, None);
        }
    }

    /// Announces what was undone or redone, and the current time.
    pub(crate) fn announce_undo(&mut self, previous: &Scenario, is_undo: bool) {
        let current = Rc::clone(&self.track.scenario);
        if *current == *previous {
            return;
        }
        // An edit may have moved or removed a hidden action.
        let describe = |one, other| {
            if !self.ui.allows(Fact::Script) {
                return None;
            }
            self.describe_added_actions(one, other)
        };
        let (removed, added) = (describe(previous, &current), describe(&current, previous));
        let text = match (is_undo, removed, added) {
            (true, Some(removed), _) => t!("Undone: {gone}", gone = removed),
            (true, None, Some(added)) => t!("Undone. Restored: {came}", came = added),
            (true, None, None) => t!("Undone: the previous settings are restored.").into(),
            (false, _, Some(added)) => t!("Redone: {came}", came = added),
            (false, Some(removed), None) => t!("Removed again: {gone}", gone = removed),
            (false, None, None) => t!("Redone: the changed settings apply again.").into(),
        };
        let now = ms(self.track.session.now());
        self.narration.announcer.queue_user_action(t!(
            "{says} Current time: {now}.",
            says = text,
            now
        ));
    }

    /// Describes the script actions that `one` has and `other` lacks.
    fn describe_added_actions(&self, one: &Scenario, other: &Scenario) -> Option<String> {
        let narrator = Narrator {
            scenario: one,
            properties: &[],
            event_log: None,
            no_effect_actions: &self.track.present.no_effect_actions,
            repeats: &[],
        };
        let extra = |action: &&FaultInjection| !other.script.contains(action);
        let extra = one.script.iter().filter(extra).take(MAX_NAMED);
        let text: Vec<String> = extra
            .map(|action| narrator.describe_action(action))
            .collect();
        (!text.is_empty()).then(|| text.join(" "))
    }
}
