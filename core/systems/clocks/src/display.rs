//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::{DisplayNames, RoleName};

pub(crate) const NAMES: DisplayNames = DisplayNames {
    roles: &[RoleName::new(
        &super::SPEC.roles[0],
        text!("time server"),
        text!("time servers"),
        "S",
    )],
    properties: &[
        ("bound", text!("Error bound")),
        ("monotonic", text!("Monotonicity")),
        ("close", text!("Bounded clock skew")),
    ],
    choices: &[
        ("mode", "none", text!("No sync")),
        ("mode", "cristian", text!("Cristian's algorithm")),
        ("mode", "ntp", text!("NTP")),
        ("mode", "berkeley", text!("Berkeley algorithm")),
    ],
    words: &[
        ("period", text!("synchronization")),
        ("slew", text!("slewing")),
        ("answer", text!("reply")),
        ("close", text!("poll deadline")),
        ("set", text!("adjustments")),
        ("added to its clock, µs", text!("clock correction, µs")),
        ("off at most, µs", text!("error bound, µs")),
    ],
};
