//! The standard terms that are shown for this system's identifiers.

use crate::engine::text::display_names::DisplayNames;
use crate::text;

pub(in crate::systems) const NAMES: DisplayNames = DisplayNames {
    properties: &[
        ("prepared-uniqueness", text!("Unique prepared request")),
        ("committed-local", text!("Committed implies prepared")),
        ("unmoved", text!("No forced view change")),
        ("reads", text!("No stale reads")),
    ],
    words: &[
        ("repeat", text!("retransmission")),
        ("state", text!("state digest")),
        ("view timeout", text!("view-change timeout")),
        ("messages set aside", text!("buffered messages")),
    ],
    ..DisplayNames::NONE
};
