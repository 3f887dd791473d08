//! Sums up a vote for the caption that appears when playback pauses at the outcome.

use super::Run;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns a sentence that says how many processes decided which value.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let deciders = |value| {
        run.nodes
            .iter()
            .filter(|node| node.decided == Some(value))
            .count() as u64
    };
    let zeros = deciders(false);
    let ones = deciders(true);
    let total = run.nodes.len() as u64;
    let template = match (zeros, ones) {
        (0, 0) => text!("None of the {all} processes has decided"),
        (0, _) | (_, 0) => text!(
            "{count} of {all} processes decided {value}[, and {open:the other one has|the other # have} not decided]"
        ),
        _ => text!(
            "{zeros} of {all} processes decided 0, but {ones} decided 1[, and {open:the other one has|the other # have} not decided]"
        ),
    };
    let mut fields = Fields::new(run.membership())
        .number("count", zeros + ones)
        .number("all", total)
        .number("zeros", zeros)
        .number("ones", ones)
        .number("value", ones > 0);
    if zeros + ones < total {
        fields = fields.number("open", total - zeros - ones);
    }
    Some(say(template, &fields).text)
}
