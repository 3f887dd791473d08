//! Opens the side panel and the panel below the stage, and remembers the user's choice for the next
//! visit.
//!
//! The `open_` functions act on the user's own choice, and save it in local storage. The `show_`
//! functions are for the page's own decisions, and save nothing. An embedded page neither reads nor
//! writes the saved choice.

use super::{Effect, State};
use crate::ui::{BottomPanel, Panel, TableKind};
use crate::view::ReasonMode;
use quorumscope_session::visibility::Fact;

const SIDE_KEY: &str = "quorumscope-panel";

fn bottom_key(state: &State) -> String {
    format!("quorumscope-view-{}", state.track.scenario.spec.name)
}

/// Returns whether the layout is the user's own, rather than set by a host page, a lesson or the
/// address.
fn is_user_layout(state: &State) -> bool {
    let ui = &state.ui;
    !state.is_framed()
        && ui.mode.abilities().fills_window
        && ui.mode.hidden.is_empty()
        && ui.place.study.is_none()
}

/// Saves a panel's code. A panel without a code erases the saved choice.
fn save_panel(state: &mut State, key: String, code: Option<&'static str>) {
    if is_user_layout(state) {
        state.emit(Effect::Store(key, code.unwrap_or_default()));
    }
}

fn saved_code(state: &State, key: &str) -> Option<String> {
    if !is_user_layout(state) {
        return None;
    }
    state.stored(key)
}

/// Shows a side panel without saving the choice.
pub(super) fn show_panel(state: &mut State, panel: Panel) {
    let ui = &mut state.ui;
    if ui.side.panel != panel {
        ui.side.returns_to_overview = panel == Panel::Inspect
            && ui.selection.current.is_some()
            && ui.shown_panel() == Some(Panel::Overview);
        if ui.side.returns_to_overview {
            ui.selection.history.clear();
        }
    }
    ui.side.panel = panel;
}

/// Returns to the overview if the inspector has replaced it for a selection that is now gone.
pub(super) fn leave_empty_inspector(state: &mut State) {
    let side = &state.ui.side;
    let selected = state.ui.selection.current;
    if side.returns_to_overview && side.panel == Panel::Inspect && selected.is_none() {
        open_panel(state, Panel::Overview);
    }
}

/// Opens a side panel at the user's request, and saves the choice.
pub(super) fn open_panel(state: &mut State, panel: Panel) {
    show_panel(state, panel);
    // Only a tab is saved, because the next visit has no comparison to return to.
    let code = panel.code().filter(|_| panel.is_tab());
    save_panel(state, SIDE_KEY.into(), code);
}

/// Opens a panel below the stage at the user's request, and saves the choice for this system.
pub(super) fn open_bottom_panel(state: &mut State, panel: BottomPanel) {
    state.ui.bottom.show(panel);
    state.ui.bottom.reason = ReasonMode::Dismissed;
    // Do not save a panel with runs of its own. At the start of every visit, it would take the
    // stage's room and occupy the processor.
    if !panel.has_own_runs() {
        save_panel(state, bottom_key(state), panel.code());
    }
}

pub(super) fn restore_side_panel(state: &mut State) {
    if let Some(panel) = saved_code(state, SIDE_KEY).and_then(|code| Panel::from_code(&code)) {
        state.ui.side.panel = panel;
    }
}

pub(super) fn restore_bottom_panel(state: &mut State) {
    let saved =
        saved_code(state, &bottom_key(state)).and_then(|code| BottomPanel::from_code(&code));
    if let Some(panel) = saved
        && !state.ui.bottom.panel.has_own_runs()
    {
        state.ui.bottom.show(panel);
    }
}

/// Returns whether the open bottom panel stays after a change of the system. A table stays if the
/// new system has that table too.
pub(super) fn keeps_bottom_panel(state: &State) -> bool {
    let table = TableKind::of(state.ui.bottom.panel);
    table.is_some_and(|kind| kind.refusal(&state.track.scenario).is_none())
}

/// Opens the system's default bottom panel, unless the panel is closed.
pub(super) fn show_default_bottom_panel(state: &mut State) {
    if state.ui.bottom.panel != BottomPanel::Hidden {
        state.ui.bottom.panel = BottomPanel::default_visible(
            &state.track.scenario,
            &state.ui.mode.hidden,
            !state.ui.allows(Fact::Faults),
        );
        state.ui.bottom.cursor = None;
    }
}

/// Opens a view below the stage, unless the address hides it.
pub(crate) fn show_bottom_panel(state: &mut State, panel: BottomPanel) {
    if !panel.is_hidden_by(&state.ui.mode.hidden) {
        (state.ui.bottom.panel, state.ui.bottom.cursor) = (panel, None);
    }
}

/// The key in local storage that records that the visitor has broken a node.
const HAS_BROKEN: &str = "quorumscope-has-broken";

/// Permanently ends the hint that nodes can be broken.
pub(super) fn note_first_fault(state: &mut State) {
    if !std::mem::replace(&mut state.ui.preferences.has_broken, true) {
        state.emit(Effect::Store(HAS_BROKEN.into(), "1"));
    }
}

pub(super) fn restore_hint(state: &mut State) {
    state.ui.preferences.has_broken = state.stored(HAS_BROKEN).is_some();
}
