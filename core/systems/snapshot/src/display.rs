//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
    properties: &[
        ("consistent-cut", text!("Consistent cut")),
        ("conservation", text!("Conservation of money")),
    ],
    choices: &[
        ("algorithm", "chandy-lamport", "Chandy-Lamport"),
        ("algorithm", "naive", text!("Naive snapshot")),
        ("topology", "complete", text!("Complete graph")),
        ("topology", "ring", text!("Ring")),
    ],
    ..DisplayNames::NONE
};
