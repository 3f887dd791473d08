//! Effects: what the model asks the browser to do.

use super::{HistoryEntry, State};
use crate::action::Action;
use crate::ui::{PageRegion, Picture};
use quorumscope_scene::theme::Theme;
use quorumscope_systems::Absent;

/// A request to the browser.
#[derive(Debug)]
pub enum Effect {
    /// Updates the DOM from the view.
    Render,
    /// Paints the canvases.
    Paint,
    /// Scrolls to a part of the page after the next render.
    ScrollTo(PageRegion),
    /// Sets a canvas's cursor by whether a target is under it.
    Cursor(Picture, bool),
    /// Writes a key and its value to local storage.
    Store(String, &'static str),
    /// Replaces the current history entry.
    ReplaceEntry(HistoryEntry),
    /// Adds a history entry.
    PushEntry(HistoryEntry),
    /// Names the tab; an empty title restores the page's own.
    SetTitle(String),
    /// Applies and saves a colour theme.
    SetTheme(Theme),
    /// Sets projector mode.
    Projector(bool),
    /// Enables single-key shortcuts.
    Shortcuts(bool),
    /// Reloads the page in the language with this code.
    SwitchLanguage(&'static str),
    /// Reloads the page.
    Reload,
    /// Loads a part of a system, and then dispatches the action or reports the failure.
    LoadSystem(Absent, Action),
    /// Loads optional parts of systems, and ignores failures.
    PrefetchSystems(Vec<Absent>),
}

impl State {
    pub(super) fn emit(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Loads the missing part of a system, then dispatches `then`.
    pub(crate) fn load_then(&mut self, absent: Absent, then: Action) {
        self.emit(Effect::LoadSystem(absent, then));
    }

    pub(super) fn fetch_in_background(&mut self, missing: Vec<Absent>) {
        if !missing.is_empty() {
            self.emit(Effect::PrefetchSystems(missing));
        }
    }
}
