//! Applies edits of form fields: typing in one field is one undo step, and keeps the current instant.

use crate::action::{Action, Edit};
use crate::edit::setup::{ScriptLoss, byzantine_nodes, script_losses};
use crate::narration::narrator::Narrator;
use crate::state::SMALL_CLUSTER;
use crate::state::follow::Cue;
use crate::state::{State, settings};
use crate::ui::{Notice, Target};
use crate::visibility::Fact;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::network::latency::Latency;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;
use std::mem::discriminant;

/// How many dropped script actions a notice names.
const MAX_NAMED: usize = 3;

impl State {
    /// Applies a form edit to the scenario as it was when the field got the focus.
    pub(crate) fn edit(&mut self, edit: &Edit) {
        let ongoing = self
            .edits
            .field
            .take()
            .filter(|(field, _)| Some(field) == edit.field.as_ref());
        if ongoing.is_none() {
            settings::finish_search(self);
        }
        let before = ongoing
            .as_ref()
            .and_then(|_| self.track.session.previous_scenario());
        let amends = before.is_some();
        let before = before.unwrap_or_else(|| self.track.session.scenario());
        let now = self.track.session.now();
        let started_at = ongoing.map_or(now, |(_, started_at)| started_at);
        let (changed, is_main) = match settings::edit(self, edit, &before) {
            Ok(edited) => edited,
            Err(problem) => {
                // A setting may need a part of the system that has not been loaded yet.
                return match problem.absent {
                    Some(absent) => self.load_then(absent, Action::Edit(edit.clone())),
                    None => self.show_problem(&problem),
                };
            }
        };
        let editing = edit.field.clone().map(|field| (field, started_at));
        if changed == *self.track.scenario {
            if amends {
                self.edits.field = editing;
            }
            return;
        }
        let mut seek_to = self.time_after_edit(&before, &changed, now, started_at);
        let is_main = is_main || self.ui.mode.has_sliders;
        if is_main && self.replays_settings() {
            seek_to = None;
        }
        if self.ui.mode.has_sliders {
            self.ui
                .side
                .original
                .get_or_insert_with(|| self.track.scenario.clone());
        }
        self.remember_latency(&before.latency, &changed.latency);
        if amends {
            self.track.session.amend(&changed);
        } else {
            self.track.session.propose(&changed);
        }
        if changed != before && changed.unannotated() == before.unannotated() {
            self.track.session.mark_unrelated();
        }
        // Edits that cancel out leave no undo step for the next one to amend.
        if changed != before {
            self.edits.field = editing;
        }
        self.notice = self.dropped_actions_notice(&before, &changed);
        self.keep_selection(seek_to.is_some());
        if let Some(at) = seek_to {
            self.track.session.seek(at);
            self.continue_seek();
        }
        // A small run is simulated ahead at once, so that its timeline and diagram do not jump.
        self.paints_first = changed.servers() > SMALL_CLUSTER;
        self.on_run_changed();
        if is_main {
            self.follow(Cue::Setting);
        }
    }

    /// The playback time after an edit; it is kept if the nodes and the traitors are the same.
    fn time_after_edit(
        &self,
        before: &Scenario,
        changed: &Scenario,
        now: Time,
        started_at: Time,
    ) -> Option<Time> {
        let is_alike = |it: &Scenario| {
            it.spec == changed.spec
                && it.cast.has_sizes_of(&changed.cast)
                && byzantine_nodes(it) == byzantine_nodes(changed)
        };
        if is_alike(&self.track.scenario) {
            return Some(now);
        }
        is_alike(before).then_some(started_at)
    }

    /// Keeps a selected node or link if the nodes are the same. Message and event numbers do not
    /// survive an edit.
    fn keep_selection(&mut self, same_nodes: bool) {
        let survives =
            |target: &Target| same_nodes && matches!(target, Target::Node(_) | Target::Link(..));
        self.ui.selection.current = self.ui.selection.current.filter(survives);
        if !same_nodes {
            self.ui.selection.viewpoint = None;
        }
    }

    /// Saves a latency model's values, to restore them when the user switches back.
    fn remember_latency(&mut self, before: &Latency, changed: &Latency) {
        let model = discriminant(before);
        if model != discriminant(changed) {
            let saved = &mut self.ui.side.latencies;
            saved.retain(|latency| discriminant(latency) != model);
            saved.push(before.clone());
        }
    }

    /// The notice about script actions that an edit made invalid and dropped.
    fn dropped_actions_notice(&self, before: &Scenario, changed: &Scenario) -> Option<Notice> {
        let lost = script_losses(before, changed.cast);
        if lost.is_empty() || before.spec != changed.spec || !self.ui.allows(Fact::Script) {
            return None;
        }
        let narrator = Narrator {
            scenario: before,
            properties: &[],
            event_log: None,
            no_effect_actions: &self.track.present.no_effect_actions,
            repeats: &[],
        };
        let describe = |loss: &ScriptLoss| match *loss {
            ScriptLoss::Dropped(index) => narrator.describe_action(&before.script[index]),
            ScriptLoss::Reduced(index) => t!(
                "Part of: {fault}",
                fault = narrator.describe_action(&before.script[index])
            ),
        };
        let mut names: Vec<String> = lost.iter().take(MAX_NAMED).map(describe).collect();
        if lost.len() > MAX_NAMED {
            names.push(t!("And {count} more.", count = lost.len() - MAX_NAMED));
        }
        Some(Notice::info(t!(
            "Faults on nodes that no longer exist were removed: {faults} Undo restores them.",
            faults = names.join(" ")
        )))
    }
}
