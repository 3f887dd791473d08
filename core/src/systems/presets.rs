//! Lookup of the presets of all loaded systems.

use super::registry;
use crate::analysis::preset::Preset;

/// The loaded presets, by system and in gallery order.
#[must_use]
pub fn known() -> Vec<&'static Preset> {
    registry::presets()
}

/// The preset of this name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Preset> {
    known().into_iter().find(|preset| preset.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::scenario::Scenario;

    #[test]
    fn every_preset_is_a_scenario_under_a_name_of_its_own() {
        let all = known();
        for (index, preset) in all.iter().enumerate() {
            if let Err(problem) = Scenario::parse(preset.document) {
                panic!("{}: {problem}", preset.name);
            }
            let first = all.iter().position(|other| other.name == preset.name);
            assert_eq!(first, Some(index), "{}", preset.name);
        }
    }
}
