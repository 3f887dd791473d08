//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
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
