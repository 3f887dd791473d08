//! Supports the export of exercises (`reveal=0`), which show what the nodes do but not what is
//! wrong with them.
//!
//! A format that can hide faults has a variant that leaves out the faults, the violations and the
//! author's commentary.

use crate::Format;
use crate::formats::{events_csv, events_jsonl, mermaid, shiviz, space_time};
use crate::link::query_of;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::trace::{Event, EventKind};

/// The formats that can hide faults, each with the name of the variant that does.
pub(crate) const NAMES: [(&str, &str); 7] = [
    ("svg", "svg-exercise"),
    ("svg-stamps", "svg-stamps-exercise"),
    ("tikz", "tikz-exercise"),
    ("mermaid", "mermaid-exercise"),
    ("shiviz", "shiviz-exercise"),
    ("events-csv", "events-csv-exercise"),
    ("events-jsonl", "events-jsonl-exercise"),
];

/// The variants that hide faults, in the order of [`NAMES`].
pub(crate) const FORMATS: [&Format; NAMES.len()] = [
    &space_time::SVG_EXERCISE,
    &space_time::STAMPS_EXERCISE,
    &space_time::TIKZ_EXERCISE,
    &mermaid::EXERCISE,
    &shiviz::EXERCISE,
    &events_csv::EXERCISE,
    &events_jsonl::EXERCISE,
];

/// Returns the name of a format's variant without faults, violations and commentary, if it has one.
#[must_use]
pub fn variant_of(format: &str) -> Option<&'static str> {
    NAMES
        .iter()
        .find(|name| name.0 == format)
        .map(|name| name.1)
}

/// Returns whether a value of the parameter `reveal` hides the faults. A mistyped value hides them
/// too.
#[must_use]
pub fn is_hiding(reveal: &str) -> bool {
    !["", "1", "true", "yes", "on"].contains(&&*reveal.to_ascii_lowercase())
}

/// Whether a link asks for an exercise.
#[must_use]
pub fn is_requested(link: &str) -> bool {
    let mut query = query_of(link).into_iter();
    let reveal = query.rfind(|(name, _)| name.eq_ignore_ascii_case("reveal"));
    reveal.is_some_and(|(_, value)| is_hiding(&value))
}

/// Whether an event would reveal a fault or a violation.
#[must_use]
pub const fn reveals_fault(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Dropped(..)
            | EventKind::ActionStarted(_)
            | EventKind::ActionEnded(_)
            | EventKind::Violated { .. }
            | EventKind::RandomCrash
            | EventKind::Repaired
            | EventKind::Claimed(Claim::RolledBack { .. })
    )
}

impl Format {
    /// Returns whether this format is a variant that hides faults.
    #[must_use]
    pub fn is_exercise(&self) -> bool {
        NAMES.iter().any(|name| name.1 == self.name)
    }
}
