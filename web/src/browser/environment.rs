//! Implements the model's `Environment` for the browser. The model reads the clock, the address,
//! the storage and the user's preferences only through this trait.

use super::{theme, window};
use quorumscope_model::state::Environment;
use quorumscope_scene::theme::Theme;

/// The page's window.
pub(crate) struct Window;

impl Environment for Window {
    fn now_ms(&self) -> f64 {
        window::now_ms()
    }

    fn address(&self) -> String {
        window::address()
    }

    fn entry_state(&self) -> Option<String> {
        window::entry_state()
    }

    fn is_loaded_from_history(&self) -> bool {
        window::navigation_type().is_some_and(|kind| kind == "back_forward")
    }

    fn stored(&self, key: &str) -> Option<String> {
        window::stored(key)
    }

    fn is_framed(&self) -> bool {
        window::parent().is_some()
    }

    fn device_memory(&self) -> Option<f64> {
        window::device_memory()
    }

    fn prefers_reduced_motion(&self) -> bool {
        theme::matches_media("(prefers-reduced-motion: reduce)")
    }

    fn theme(&self) -> Theme {
        theme::current()
    }
}
