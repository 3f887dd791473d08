//! The standard terms that are shown for this system's identifiers.

use crate::engine::text::display_names::DisplayNames;
use crate::text;

pub(in crate::systems) const NAMES: DisplayNames = DisplayNames {
    properties: &[
        ("clock-condition", text!("Clock condition")),
        ("vector-exact", text!("Exact causal history")),
    ],
    words: &[
        ("own event", text!("local event")),
        ("next", text!("next event")),
    ],
    ..DisplayNames::NONE
};
