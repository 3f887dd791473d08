//! The standard terms that are shown for this system's identifiers.

use crate::display::DisplayNames;

pub(in crate::systems) const NAMES: DisplayNames = DisplayNames {
    ..DisplayNames::NONE
};
