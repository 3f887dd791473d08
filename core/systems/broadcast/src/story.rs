//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};
use quorumscope_engine::text;

pub(crate) const CUES: &[Cue] = &[Cue::recovery(
    Sign::Rule("relay"),
    "{Who} {who:relays|relay} the message to all others.",
)
.means(text!("relayed"))];
