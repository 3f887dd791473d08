//! Opens panels, and saves the user's choice for the next visit. An embedded page neither reads nor
//! writes it.

use super::{Effect, State};
use crate::address::link_view::{BOTTOM_PANELS, SIDE_PANELS};
use crate::ui::{BottomPanel, Panel, Part};
use crate::view::ReasonMode;
use crate::visibility::Fact;

const SIDE_KEY: &str = "quorumscope-panel";

impl State {
    fn bottom_key(&self) -> String {
        format!("quorumscope-view-{}", self.track.scenario.spec.name)
    }

    /// Whether the layout is the user's own, and not that of a host page, a lesson or the address.
    fn is_user_layout(&self) -> bool {
        let ui = &self.ui;
        !self.is_framed() && !ui.mode.embed && ui.mode.hidden.is_empty() && ui.place.study.is_none()
    }

    fn save_panel<T: Copy + PartialEq>(
        &mut self,
        key: String,
        names: &[(&'static str, T)],
        panel: T,
    ) {
        if self.is_user_layout() {
            let found = names.iter().find(|(_, it)| *it == panel);
            self.emit(Effect::Store(key, found.map_or("", |(name, _)| name)));
        }
    }

    fn saved_panel<T: Copy>(&self, key: &str, names: &[(&str, T)]) -> Option<T> {
        if !self.is_user_layout() {
            return None;
        }
        let saved = self.stored(key)?;
        Some(names.iter().find(|(name, _)| *name == saved)?.1)
    }

    /// Shows a side panel without saving the choice.
    pub(super) fn show_panel(&mut self, panel: Panel) {
        let ui = &mut self.ui;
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
    pub(super) fn leave_empty_inspector(&mut self) {
        let (side, selected) = (&self.ui.side, self.ui.selection.current);
        if side.returns_to_overview && side.panel == Panel::Inspect && selected.is_none() {
            self.open_panel(Panel::Overview);
        }
    }

    pub(super) fn open_panel(&mut self, panel: Panel) {
        self.show_panel(panel);
        self.save_panel(SIDE_KEY.into(), &SIDE_PANELS, panel);
    }

    pub(super) fn open_bottom_panel(&mut self, panel: BottomPanel) {
        self.ui.bottom.show(panel);
        self.ui.bottom.reason = ReasonMode::Dismissed;
        self.save_panel(self.bottom_key(), &BOTTOM_PANELS, panel);
    }

    pub(super) fn restore_side_panel(&mut self) {
        if let Some(panel) = self.saved_panel(SIDE_KEY, &SIDE_PANELS) {
            self.ui.side.panel = panel;
        }
    }

    pub(super) fn restore_bottom_panel(&mut self) {
        if let Some(panel) = self.saved_panel(&self.bottom_key(), &BOTTOM_PANELS) {
            self.ui.bottom.show(panel);
        }
    }

    /// Opens the system's default bottom panel, unless the panel is closed.
    pub(super) fn show_default_bottom_panel(&mut self) {
        if self.ui.bottom.panel != BottomPanel::Hidden {
            self.ui.bottom.panel = BottomPanel::default_visible(
                &self.track.scenario,
                &self.ui.mode.hidden,
                !self.ui.allows(Fact::Faults),
            );
            self.ui.bottom.cursor = None;
        }
    }

    /// Opens a view below the stage, unless the address hides it.
    pub(crate) fn show_bottom_panel(&mut self, panel: BottomPanel) {
        let part = match panel {
            BottomPanel::Chart(_) => Some(Part::Charts),
            BottomPanel::Table => Some(Part::Table),
            BottomPanel::Path => Some(Part::Path),
            BottomPanel::SpaceTime | BottomPanel::Both => Some(Part::SpaceTime),
            BottomPanel::Hidden => None,
        };
        if part.is_none_or(|it| !self.ui.mode.hidden.contains(&it)) {
            (self.ui.bottom.panel, self.ui.bottom.cursor) = (panel, None);
        }
    }
}
