//! Opens panels, and saves the user's choice for the next visit. An embedded page neither reads nor
//! writes it.

use super::{Effect, State};
use crate::address::link_view::{BOTTOM_PANELS, SIDE_PANELS};
use crate::ui::{BottomPanel, Panel, Part, TableKind};
use crate::view::ReasonMode;
use crate::visibility::Fact;

const SIDE_KEY: &str = "quorumscope-panel";

fn bottom_key(state: &State) -> String {
    format!("quorumscope-view-{}", state.track.scenario.spec.name)
}

/// Whether the layout is the user's own, and not that of a host page, a lesson or the address.
fn is_user_layout(state: &State) -> bool {
    let ui = &state.ui;
    !state.is_framed()
        && ui.mode.abilities().fills_window
        && ui.mode.hidden.is_empty()
        && ui.place.study.is_none()
}

fn save_panel<T: Copy + PartialEq>(
    state: &mut State,
    key: String,
    names: &[(&'static str, T)],
    panel: T,
) {
    if is_user_layout(state) {
        let found = names.iter().find(|(_, it)| *it == panel);
        state.emit(Effect::Store(key, found.map_or("", |(name, _)| name)));
    }
}

fn saved_panel<T: Copy>(state: &State, key: &str, names: &[(&str, T)]) -> Option<T> {
    if !is_user_layout(state) {
        return None;
    }
    let saved = state.stored(key)?;
    Some(names.iter().find(|(name, _)| *name == saved)?.1)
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

pub(super) fn open_panel(state: &mut State, panel: Panel) {
    show_panel(state, panel);
    save_panel(state, SIDE_KEY.into(), &SIDE_PANELS, panel);
}

pub(super) fn open_bottom_panel(state: &mut State, panel: BottomPanel) {
    state.ui.bottom.show(panel);
    state.ui.bottom.reason = ReasonMode::Dismissed;
    // Such a panel would take the stage's room, and its runs the processor, at the start of every visit.
    if !panel.has_own_runs() {
        save_panel(state, bottom_key(state), &BOTTOM_PANELS, panel);
    }
}

pub(super) fn restore_side_panel(state: &mut State) {
    if let Some(panel) = saved_panel(state, SIDE_KEY, &SIDE_PANELS) {
        state.ui.side.panel = panel;
    }
}

pub(super) fn restore_bottom_panel(state: &mut State) {
    let saved = saved_panel(state, &bottom_key(state), &BOTTOM_PANELS);
    if let Some(panel) = saved.filter(|_| !state.ui.bottom.panel.has_own_runs()) {
        state.ui.bottom.show(panel);
    }
}

/// Whether the open panel stays after a change of the system. A table is about whichever system is
/// on the stage, provided that this system has it.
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
    let part = match panel {
        BottomPanel::Chart(_) => Some(Part::Charts),
        BottomPanel::Table => Some(Part::Table),
        BottomPanel::Path => Some(Part::Path),
        BottomPanel::Failures => Some(Part::Failures),
        BottomPanel::Bound => Some(Part::Bound),
        BottomPanel::SpaceTime | BottomPanel::Both => Some(Part::SpaceTime),
        BottomPanel::Hidden | BottomPanel::Audit => None,
    };
    if part.is_none_or(|it| !state.ui.mode.hidden.contains(&it)) {
        (state.ui.bottom.panel, state.ui.bottom.cursor) = (panel, None);
    }
}

/// The key in local storage that says that the visitor has broken a node.
const HAS_BROKEN: &str = "quorumscope-has-broken";

/// Ends the hint that nodes can be broken, for good.
pub(super) fn note_first_fault(state: &mut State) {
    if !std::mem::replace(&mut state.ui.preferences.has_broken, true) {
        state.emit(Effect::Store(HAS_BROKEN.into(), "1"));
    }
}

pub(super) fn restore_hint(state: &mut State) {
    state.ui.preferences.has_broken = state.stored(HAS_BROKEN).is_some();
}
