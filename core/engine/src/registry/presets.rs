//! Lookup of the presets of all loaded systems.

use crate::declarations::preset::Preset;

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
