//! Finds a preset whose system may not be loaded yet.

use crate::browser::{parts, window};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::ui::Notice;
use quorumscope_systems::{self as systems, presets};
use yew::Callback;

/// Returns the preset with this name, after downloading its system if necessary. If the download
/// fails, this shows a notice and returns `None`.
pub(crate) async fn load(act: &Callback<Action>, name: &str) -> Option<&'static Preset> {
    let system = systems::LISTED
        .iter()
        .find(|system| system.presets.contains(&name));
    if let Some(absent) = system.and_then(|system| registry::system(system.name).missing_to_show())
    {
        parts::fetch(absent).await;
    }
    let preset = presets::find(name);
    if preset.is_none() {
        let notice = Notice::error(window::with_cause(t!(
            "The example could not be loaded. The run below is unchanged."
        )));
        act.emit(UiAction::Notify(Some(notice)).into());
    }
    preset
}
