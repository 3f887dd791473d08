//! The named rules, as traces and narration cite them.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(crate) const GRAY: &str = "Gray, Notes on Data Base Operating Systems, 1978";

declare!(
    /// All rules, in the order in which a run meets them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const ACKNOWLEDGE: &Rule = Rule::new(text!("acknowledge"), Number)
        .description("{Who} {who:acknowledges|acknowledge} message {slot}.")
        .source(GRAY)
        .term("Acknowledgement");

    pub(crate) const DOUBT: &Rule = Rule::new(text!("doubt"), Number)
        .description("{Who} {who:has|have} not received message {slot} by dawn.")
        .source(GRAY)
        .narrated(true)
        .term("Missing message")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for a messenger.",
            "Timeout. At dawn, {who} still {who:lacks|lack} a message.",
        ));
);
