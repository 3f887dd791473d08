//! The standard terms that are shown for this system's identifiers.

use quorumscope_engine::text;
use quorumscope_engine::text::display_names::DisplayNames;

pub(crate) const NAMES: DisplayNames = DisplayNames {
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
