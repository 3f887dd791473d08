//! Routes each action to the code that handles it.
//!
//! Navigation, form edits, pointer input and changes of the view are handled directly. Other
//! changes of the run, and messages from the host page, are delegated to a controller, whose code
//! may still have to be downloaded.
//!
//! This module also has `State::on_run_changed`, which brings the rest of the state up to date
//! after the run has changed.

use super::editing::form;
use super::editing::switch_system;
use super::features::clicker;
use super::follow::{Cue, follow};
use super::narration::notes;
use super::panels;
use super::pointer;
use super::speed;
use super::{Effect, LOOK_AHEAD_MS, SLICE_MS, Signal, State, settings};
use crate::action::{Action, External, History, Navigation, Pointer, UiAction};
use crate::edit::forms::FormDraft;
use crate::study::Shared;
use crate::ui::{BottomPanel, Dialog, Panel};
use crate::view::ReasonMode;
use crate::view::interface::MenuCause;
use quorumscope_scene::geometry::at;
use quorumscope_scene::spacetime::Window;
use quorumscope_scene::theme::Theme;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use quorumscope_session::target::Target;
use std::rc::Rc;

impl State {
    /// Applies an action, and returns whether the DOM needs an update.
    pub fn dispatch(&mut self, action: Action) -> bool {
        match action {
            Action::Navigation(navigation) => self.navigate(&navigation),
            Action::Pacing(pacing) => self.playback.apply(PlaybackCommand::Choose(pacing)),
            Action::Edit(edit) => {
                form::edit(self, &edit);
                pointer::set_menu(self, None);
            }
            Action::History(step) => self.move_in_history(step),
            Action::Change(_) => self.delegate(action),
            Action::Ui(action) => self.update_ui(action),
            Action::Pointer(pointer) => return self.handle_pointer(pointer),
            Action::External(input) => return self.handle_external(input),
        }
        true
    }

    /// Handles pointer input, and returns whether the DOM needs an update.
    fn handle_pointer(&mut self, pointer: Pointer) -> bool {
        match pointer {
            Pointer::Contact(contact) => return pointer::on_pointer(self, contact),
            Pointer::Pan(fraction) => {
                pointer::pan(self, fraction);
                return false;
            }
            Pointer::Zoom(factor, around) => {
                pointer::zoom(self, factor, around);
                return false;
            }
            Pointer::Over(picture, position) => return pointer::hover(self, picture, position),
            Pointer::Press(node) => pointer::press(self, node),
            Pointer::ContextMenu(picture, x, y) => pointer::open_context_menu(self, picture, x, y),
            Pointer::Hover(hovered) => {
                self.ui.timeline.hovered = hovered;
                return !self.playback.is_playing();
            }
        }
        true
    }

    /// Handles input from the browser or the host page, and returns whether the DOM needs an
    /// update.
    fn handle_external(&mut self, input: External) -> bool {
        match input {
            External::Frame(wall) => return self.frame(wall),
            External::Resized {
                size,
                text_scale,
                narrow,
            } => pointer::on_resize(self, size, text_scale, narrow),
            External::HostMessage(..) | External::Address | External::Transfer => {
                self.delegate(input.into());
            }
            External::SystemLoaded => self.signal(Signal::SystemLoaded),
            External::FeaturesChanged => self.retry_queued(),
            External::Repaint => {
                self.pictures.version += 1;
                self.emit(Effect::Paint);
            }
            External::ThemeChanged(theme) => {
                self.ui.preferences.theme = theme;
                self.emit(Effect::Paint);
            }
        }
        true
    }

    /// Applies a change of what is selected or shown.
    fn update_ui(&mut self, action: UiAction) {
        match action {
            UiAction::Select(target) => self.select(target),
            UiAction::Hover(target) => {
                self.ui.selection.hovered = target;
                self.update_focus();
            }
            UiAction::Back => self.ui.selection.current = self.ui.selection.history.pop(),
            UiAction::OpenPanel(panel) => panels::open_panel(self, panel),
            UiAction::ChooseFault(fault) => self.choose_fault(fault, None),
            UiAction::FillFault(fault, draft) => {
                pointer::set_menu(self, None);
                self.ui.side.panel = Panel::Faults;
                self.choose_fault(Some(fault), Some(draft));
            }
            UiAction::Row(row) => self.ui.bottom.first_row = row,
            UiAction::SortByLag(on) => self.ui.bottom.sort_by_lag = on,
            UiAction::EditFault(draft) => self.choose_fault(self.ui.tools.fault, Some(draft)),
            UiAction::Column(last_column) => self.ui.bottom.last_column = last_column,
            UiAction::StepBy(unit) => self.ui.timeline.step_unit = unit,
            UiAction::DragFault(dragged) => {
                self.ui.tools.dragged = dragged.map(|(fault, x, y)| (fault, at(x, y)));
            }
            UiAction::ShowBottomPanel(panel) => panels::open_bottom_panel(self, panel),
            UiAction::SuggestBottomPanel(panel) => panels::show_bottom_panel(self, panel),
            UiAction::ShowTerm(term, handover) => self.ui.side.term = Some((term, handover)),
            UiAction::ShowReason(true) => self.ui.bottom.reason = ReasonMode::Asked,
            UiAction::ShowReason(false) => self.ui.bottom.reason = ReasonMode::Dismissed,
            UiAction::Expand(name, open) => self.ui.expand(name, open),
            UiAction::ChartCursor(position) => self.ui.bottom.cursor = position,
            UiAction::Reveal(on) => self.ui.bottom.revealed = on,
            UiAction::ShowPathOf(request) => self.ui.bottom.request = Some(request),
            UiAction::FailNode(node) => self.ui.bottom.failing = Some(node),
            UiAction::ShowCost(cost) => self.ui.bottom.cost = cost,
            UiAction::Timestamps(on) => self.ui.bottom.timestamps = Some(on),
            UiAction::ScrollTo(position) => self.emit(Effect::ScrollTo(position)),
            UiAction::ShowDialog(dialog) => self.show_dialog(dialog),
            UiAction::Define(term) => self.define(term),
            UiAction::Sweep(request) => self.ui.dialogs.sweep = request,
            UiAction::SetLevel(level) => self.ui.set_level(level),
            UiAction::SetTheme(theme) => self.set_theme(theme),
            UiAction::Shortcuts(on) => {
                self.ui.preferences.shortcuts = on;
                self.emit(Effect::Shortcuts(on));
            }
            UiAction::Align(on) => self.ui.bottom.aligned = Some(on),
            UiAction::Compare(variation) => self.ui.comparison = variation,
            UiAction::Viewpoint(node) => self.ui.selection.viewpoint = node,
            UiAction::Witnesses(witnesses) => self.ui.selection.pool(witnesses),
            UiAction::Accuse(nodes) => self.ui.selection.accused = nodes,
            UiAction::Case(number) => self.ui.place.case = number,
            UiAction::Follow(follow) => {
                let window = pointer::window(self);
                self.ui.bottom.window = Window { follow, ..window };
            }
            UiAction::PartitionTool(on) => pointer::set_partition_tool(self, on),
            UiAction::Loop(mark) => self.ui.timeline.mark(mark, self.track.session.now()),
            UiAction::Projector(on) => self.set_projector(on),
            UiAction::LeaveField => self.edits.field = None,
            UiAction::Menu(position) => pointer::set_menu(self, position.map(|(x, y)| at(x, y))),
            UiAction::MenuHere(node) => pointer::open_menu_at_node(self, node),
            UiAction::Notify(notice) => self.notice = notice,
            UiAction::SaveDraft(text) => self.ui.dialogs.draft = text,
            UiAction::ShowGhost(shown) => self.track.session.show_ghost(shown),
            UiAction::SetLanguage(code) => self.emit(Effect::SwitchLanguage(code)),
            UiAction::PickInto(list) => self.ui.tools.picking = Some(list),
            UiAction::ShowStep(choice) => self.signal(Signal::StepChosen(choice)),
            UiAction::Clicker(direction) => clicker::dispatch(self, direction),
            UiAction::ChooseContents(contents) => self.ui.tools.chosen_contents = Some(contents),
        }
    }

    /// Selects `target`, or clears the selection. If the visitor has opened a menu explicitly,
    /// clearing only closes that menu.
    fn select(&mut self, target: Option<Target>) {
        self.ui.tools.partitioning &= target.is_some();
        (self.ui.tools.stroke, self.ui.selection.sign) = (None, None);
        // A menu that was opened by a selection closes when the selection changes.
        let has_explicit_menu =
            self.ui.tools.menu.is_some() && self.ui.tools.menu_cause == MenuCause::Asked;
        if target.is_none() || !has_explicit_menu {
            pointer::set_menu(self, None);
        }
        if target.is_some() || !has_explicit_menu {
            self.ui.selection.select(target);
        }
        panels::leave_empty_inspector(self);
    }

    /// Opens a dialog if the page offers it. `None` closes the open dialog.
    pub(super) fn show_dialog(&mut self, dialog: Option<Dialog>) {
        let dialog = dialog.filter(|dialog| self.ui.may_open(*dialog));
        (self.ui.place.dialog, self.ui.dialogs.term) = (dialog, None);
        // Pause playback for the dialogs that execute runs of their own, because it would slow them
        // down.
        let runs_simulations = matches!(
            dialog,
            Some(
                Dialog::Sweep
                    | Dialog::Presentation
                    | Dialog::Game
                    | Dialog::Checker
                    | Dialog::Counterexample { .. }
            )
        );
        if runs_simulations && self.playback.is_playing() {
            self.navigate(&Navigation::Toggle);
            self.playback.apply(PlaybackCommand::Pause(Pause::Moment));
        }
    }

    /// Opens Search at the definition of a glossary term.
    pub(super) fn define(&mut self, term: String) {
        self.show_dialog(Some(Dialog::Search));
        self.ui.dialogs.term = Some(Shared::new(term));
    }

    fn set_projector(&mut self, on: bool) {
        self.ui.preferences.projector = on;
        self.emit(Effect::Projector(on));
    }

    fn set_theme(&mut self, chosen: Theme) {
        self.ui.preferences.theme = chosen;
        self.emit(Effect::SetTheme(chosen));
    }

    /// Opens or closes a fault's form.
    fn choose_fault(&mut self, fault: Option<&'static str>, draft: Option<FormDraft>) {
        if self.ui.tools.fault != fault {
            self.ui.tools.picking = None;
            // The partition tool stops the stage from scrolling, so that a finger can draw the
            // line.
            self.ui.tools.partitioning = fault == Some("partition");
        }
        self.ui.tools.fault = fault;
        self.ui.tools.draft = draft;
        self.edits.action_error = None;
    }

    /// Undoes, redoes or flips the last change, and restores the state that belongs to the
    /// resulting run.
    fn move_in_history(&mut self, step: History) {
        settings::finish_search(self);
        self.playback
            .apply(PlaybackCommand::Moved { is_step: false });
        self.edits.field = None;
        let previous_scenario = Rc::clone(&self.track.scenario);
        let before = self.track.session.last_change();
        match step {
            History::Undo => self.track.session.undo(),
            History::Redo => self.track.session.redo(),
            History::Flip => self.track.session.flip(),
        }
        // Undoing an edit keeps the comparison and the speed. An unrelated run has its own, which
        // are restored.
        let after = self.track.session.last_change();
        // The deeper of the two entries is the change that was undone or redone.
        let crossed_change = if before.depth > after.depth {
            before
        } else {
            after
        };
        let mut baseline = None;
        let kept = self.track.kept.get(after.depth);
        if let Some(kept) = kept {
            self.track.annotated = Rc::clone(&kept.annotated);
        }
        if crossed_change.is_unrelated {
            self.ui.comparison = kept.and_then(|kept| kept.comparison.clone());
            baseline = kept.map(|kept| kept.baseline);
            self.ui.side.term = None;
        }
        self.address.keeps_entry = true;
        self.continue_seek();
        self.on_run_changed();
        if let Some(baseline) = baseline {
            speed::set_baseline(self, baseline);
        }
        self.signal(Signal::HistoryMoved(
            &previous_scenario,
            matches!(step, History::Undo),
        ));
    }

    /// Brings the state up to date after the run has changed: simulates ahead, adopts the new
    /// scenario, and tells the controllers.
    pub(crate) fn on_run_changed(&mut self) {
        let old_latency = self.track.scenario.latency.sampled_mean();
        let deadline = if self.paints_first {
            self.background_deadline()
        } else {
            self.deadline(LOOK_AHEAD_MS)
        };
        let old_system = self.track.scenario.spec.name;
        let old_default_panel = BottomPanel::default_for(&self.track.scenario);
        self.track.on_run_changed(&mut || !deadline.passed());
        // Adapt the bottom panel, the diagram's range and the speed to the new run.
        let is_other_system = self.track.scenario.spec.name != old_system;
        if (is_other_system || BottomPanel::default_for(&self.track.scenario) != old_default_panel)
            && !panels::keeps_bottom_panel(self)
        {
            panels::show_default_bottom_panel(self);
        }
        if is_other_system {
            self.ui.side.term = None;
            switch_system::on_system_changed(self);
        }
        let latency = self.track.scenario.latency.sampled_mean();
        if is_other_system {
            self.ui.bottom.window = Window::initial(&self.track.scenario, latency);
        } else if latency != old_latency {
            speed::set_baseline(self, self.track.baseline);
        }
        // Reset what belonged to the previous run.
        (self.edits.injected_at, self.ui.selection.sign) = (None, None);
        self.ui.bottom.reason = ReasonMode::Automatic;
        notes::load_notes(self);
        self.ui.viewport.fit(&self.track.scenario.membership);
        follow(self, Cue::Unasked);
        self.signal(Signal::RunChanged);
    }

    /// Works on a pending seek for up to two time slices.
    pub(crate) fn continue_seek(&mut self) {
        let deadline = self.deadline(SLICE_MS * 2.0);
        self.track.session.continue_move(&mut || !deadline.passed());
    }
}
