//! The standard terms that are shown for this system's identifiers.

use crate::engine::text::display_names::{DisplayNames, RoleName};
use crate::text;

pub(in crate::systems) const NAMES: DisplayNames = DisplayNames {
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
