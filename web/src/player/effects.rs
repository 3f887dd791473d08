//! Performs the model's effects.
//!
//! The model never touches the browser. Its `update` returns each change that it wants as an
//! `Effect`, such as painting the stage or writing the address, and this module carries the change
//! out.

use super::App;
use super::loading::load_error;
use crate::browser::theme::{self, Theme};
use crate::browser::{app, language, parts, sandbox, surface, tasks, window};
use crate::features::loader;
use quorumscope_engine::t;
use quorumscope_model::action::{External, UiAction};
use quorumscope_model::state::Effect;
use quorumscope_model::ui::Notice;
use quorumscope_systems::Absent;
use std::rc::Rc;

impl App {
    pub(super) fn perform(&mut self, effect: Effect) {
        match effect {
            Effect::Render => self.is_rendering = true,
            Effect::Paint => self.paint(),
            Effect::ScrollTo(region) => self.scroll_to = Some(region),
            Effect::Cursor(picture, is_over) => {
                if let Some(canvas) = window::canvas(picture) {
                    canvas.set_class_name(if is_over { "over" } else { "" });
                }
            }
            Effect::Store(key, value) => window::store(&key, value),
            Effect::ReplaceEntry(entry) => self.browser.history.replace(entry),
            Effect::PushEntry(entry) => self.browser.history.push(entry),
            Effect::SetTitle(title) => self.browser.history.set_title(title),
            Effect::SetTheme(chosen) => {
                theme::apply(chosen);
                self.theme = None;
            }
            Effect::Projector(on) => {
                theme::set_projector_mode(on);
                self.theme = None;
            }
            Effect::Shortcuts(on) => self.browser.enable_shortcuts(on),
            Effect::SwitchLanguage(code) => {
                self.browser.history.flush();
                language::switch_to(code);
            }
            Effect::Reload => window::reload(),
            Effect::LoadSystem(absent, then) => tasks::spawn(async move {
                if parts::fetch(absent).await {
                    app::send(then);
                } else {
                    app::send(UiAction::Notify(Some(system_load_error(absent))));
                }
            }),
            Effect::PrefetchSystems(missing) => tasks::spawn(async move {
                if parts::fetch_all(missing).await {
                    app::send(External::SystemLoaded);
                }
            }),
        }
    }

    /// Paints the stage, and the canvases of the features.
    pub(super) fn paint(&mut self) {
        if self.theme.is_none() {
            self.theme = Theme::read().map(Rc::new);
        }
        let (Some(theme), state) = (&self.theme, &mut self.state) else {
            return;
        };
        surface::set_playing(state.playback.is_advancing());
        let version = state.pictures.version;
        let view = state.stage_view();
        if let Some(scene) = self
            .stage
            .paint(version, &state.track.present, &view, theme)
        {
            state.pictures.stage = scene;
        }
        for (_, feature) in loader::loaded() {
            feature.paint(state, theme);
        }
    }
}

/// Returns the notice for a system that has failed to load.
fn system_load_error(absent: Absent) -> Notice {
    let (Absent::System(system) | Absent::Whole(system)) = absent;
    if let Some(reason) = sandbox::unavailable()
        && system == sandbox::SYSTEM
    {
        return load_error(&t!("Labs are not available: {reason}.", reason));
    }
    if system == quorumscope_systems::polyfills::NAME {
        return load_error(t!(
            "The modules of Node.js that the program uses could not be loaded."
        ));
    }
    load_error(&t!(
        "The system {system} could not be loaded. The run below is unchanged.",
        system
    ))
}
