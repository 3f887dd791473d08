//! Lookup of the presets of all loaded systems.

use crate::declarations::preset::Preset;
use crate::scenario::Scenario;
use std::cell::RefCell;

thread_local! {
    /// The presets that have been parsed so far.
    static PARSED: RefCell<Vec<(&'static Preset, Scenario)>> = const { RefCell::new(Vec::new()) };
}

/// The loaded presets, by system and in gallery order.
#[must_use]
pub fn known() -> Vec<&'static Preset> {
    let mut known = Vec::new();
    super::each(|system| known.extend(system.presets));
    known
}

/// The preset of this name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Preset> {
    known().into_iter().find(|preset| preset.name == name)
}

/// The loaded preset that equals a scenario, ignoring commentary and node names.
#[must_use]
pub fn of(scenario: &Scenario) -> Option<&'static Preset> {
    let scenario = scenario.unannotated();
    PARSED.with_borrow_mut(|parsed| {
        for preset in super::presets_of(scenario.spec.name) {
            if !parsed.iter().any(|(known, _)| known.name == preset.name) {
                parsed.push((preset, preset.scenario().unannotated()));
            }
        }
        let found = parsed.iter().find(|(_, known)| *known == scenario);
        found.map(|(preset, _)| *preset)
    })
}
