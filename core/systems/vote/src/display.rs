//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::{DisplayNames, RoleName};

pub(crate) const NAMES: DisplayNames = DisplayNames {
    roles: &[RoleName::new(
        &super::SPEC.roles[0],
        text!("process"),
        text!("processes"),
        "P",
    )],
    words: &[
        ("begins for 0", text!("initial value 0")),
        ("begins for 1", text!("initial value 1")),
    ],
    ..DisplayNames::NONE
};
