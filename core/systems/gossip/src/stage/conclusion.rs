//! Sums up a gossip run for the caption that appears when playback pauses at the outcome.

use super::Run;
use crate::spec::delivery::Delivery;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns a sentence that says how many live nodes have seen every update.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let delivery = run.world.checker::<Delivery>()?;
    let live = delivery.live_states().count();
    let up_to_date = delivery
        .live_states()
        .filter(|state| state.seen.len() >= delivery.updates);
    let mut fields = Fields::new(run.membership())
        .number("count", up_to_date.count() as u64)
        .number("all", live as u64);
    if let Some(round) = delivery.rounds() {
        fields = fields.number("round", round);
    }
    let template = match delivery.updates {
        0 => text!("No node has made an update"),
        _ if live < run.nodes.len() => {
            text!("{count} of {all:# live node|# live nodes} {count:has|have} seen every update")
        }
        _ => text!("{count} of {all} nodes {count:has|have} seen every update[ by round {round}]"),
    };
    Some(say(template, &fields).text)
}
