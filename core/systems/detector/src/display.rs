//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::{DisplayNames, RoleName};

pub(crate) const NAMES: DisplayNames = DisplayNames {
    roles: &[RoleName::new(
        &super::SPEC.roles[0],
        text!("node"),
        text!("nodes"),
        "N",
    )],
    properties: &[
        ("completeness", text!("Strong completeness")),
        ("accuracy", text!("Strong accuracy")),
        ("eventual-accuracy", text!("Eventual strong accuracy")),
    ],
    choices: &[
        ("mode", "fixed", text!("Fixed timeout")),
        ("mode", "adaptive", text!("Adaptive timeout")),
        ("mode", "phi", text!("Phi accrual")),
        ("mode", "swim", text!("SWIM")),
    ],
    words: &[
        ("beat", text!("heartbeat")),
        ("beats", text!("heartbeats")),
        ("silence", text!("suspicion")),
    ],
};
