//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
    properties: &[
        ("IC1", text!("Agreement (IC1)")),
        ("IC2", text!("Validity (IC2)")),
        ("unanimity", text!("Unanimity")),
    ],
    choices: &[
        ("algorithm", "om", text!("Oral messages (OM)")),
        ("algorithm", "sm", text!("Signed messages (SM)")),
        ("algorithm", "king3", text!("Phase king, 3 rounds")),
        ("algorithm", "king2", text!("Phase king, 2 rounds")),
        ("order", "attack", text!("ATTACK")),
        ("order", "retreat", text!("RETREAT")),
        ("order", "hold", text!("HOLD")),
        ("tie", "retreat", text!("RETREAT")),
        ("tie", "own", text!("Order received directly")),
        ("commanders", "first", text!("General 0")),
        ("commanders", "each", text!("Each general in turn")),
    ],
    words: &[
        ("close", text!("end-of-round")),
        ("weigh", text!("majority vote")),
        ("out", text!("not participating")),
    ],
    ..DisplayNames::NONE
};
