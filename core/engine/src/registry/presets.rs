//! Finds a preset among those of all loaded systems, by its name or by its scenario.

use crate::declarations::preset::Preset;
use crate::scenario::Scenario;
use std::cell::RefCell;

thread_local! {
    /// The presets that [`matching`] has parsed so far. The page asks after every change of the
    /// scenario, and parsing all presets of a system each time would be slow.
    static PARSED: RefCell<Vec<(&'static Preset, Scenario)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the loaded presets, by system and in gallery order.
#[must_use]
pub fn known() -> Vec<&'static Preset> {
    let mut known = Vec::new();
    super::loading::for_each_registration(|system| known.extend(system.presets));
    known
}

/// Returns the loaded preset with this name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Preset> {
    known().into_iter().find(|preset| preset.name == name)
}

/// Returns the loaded preset that equals a scenario, ignoring commentary and node names.
#[must_use]
pub fn matching(scenario: &Scenario) -> Option<&'static Preset> {
    let scenario = scenario.unannotated();
    PARSED.with_borrow_mut(|parsed| {
        for preset in super::system(scenario.spec.name).presets() {
            if !parsed.iter().any(|(known, _)| known.name == preset.name) {
                parsed.push((preset, preset.scenario().unannotated()));
            }
        }
        let found = parsed.iter().find(|(_, known)| *known == scenario);
        found.map(|(preset, _)| *preset)
    })
}
