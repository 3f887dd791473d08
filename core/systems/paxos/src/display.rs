//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
    properties: &[("learned-chosen", text!("Only chosen values are learned"))],
    choices: &[
        ("learn", "proposer", text!("From the proposer")),
        ("learn", "all", text!("From all acceptors")),
    ],
    ..DisplayNames::NONE
};
