//! Adds geographic regions and the world map to the stage.
//!
//! The outline of the land is a separate file, which is downloaded the first time that a run needs
//! it.

use crate::browser::theme::Theme;
use crate::browser::{app, loader, tasks};
use crate::features::Feature;
use js_sys::Uint8Array;
use quorumscope_model::action::External;
use quorumscope_model::state::{Controller, State};
use quorumscope_scene::atlas;
use quorumscope_scene::hooks;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::JsFuture;

/// The file with the outline of the land, which `xtask/src/land.mjs` generates.
const LAND: &str = "land.bin";

thread_local! {
    static IS_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

pub(super) struct Entry;

impl Controller for Entry {
    fn start(&self, _: &mut State) {
        hooks::install_atlas();
    }
}

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Self)
    }

    fn paint(&self, state: &mut State, _: &Rc<Theme>) {
        let mut compared_runs = state.view.compared_runs();
        let needs_land = atlas::needs_land(&state.track.present)
            || compared_runs.any(|run| atlas::needs_land(&run.present));
        if needs_land && !IS_REQUESTED.replace(true) {
            tasks::spawn(async {
                // A failed download is ignored, because the pins show where the regions are even
                // without the land.
                if let Ok(bytes) = JsFuture::from(loader::load_file(LAND)).await {
                    atlas::set_land(&Uint8Array::new(&bytes).to_vec());
                    app::send(External::Repaint);
                }
            });
        }
    }
}
