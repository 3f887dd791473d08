//! Defines effects, which are the requests that the model makes to the browser.
//!
//! The model never calls the browser to change anything. It collects effects while it applies an
//! action, and `update` returns them for the page to perform. This lets tests run the model without
//! a browser.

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
    /// Sets a canvas's mouse cursor. The flag says whether a target is under the pointer.
    Cursor(Picture, bool),
    /// Writes a key and its value to local storage.
    Store(String, &'static str),
    /// Replaces the current history entry.
    ReplaceEntry(HistoryEntry),
    /// Adds a history entry.
    PushEntry(HistoryEntry),
    /// Sets the title of the browser tab. An empty title restores the page's own.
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

    /// Starts loading optional parts of systems, without waiting for them.
    pub(super) fn fetch_in_background(&mut self, missing: Vec<Absent>) {
        if !missing.is_empty() {
            self.emit(Effect::PrefetchSystems(missing));
        }
    }
}
