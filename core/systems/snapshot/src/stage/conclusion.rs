//! Sums up a run with snapshots for the caption that appears when playback pauses at the outcome.

use super::Run;
use crate::spec::money;
use crate::spec::properties::Conservation;
use quorumscope_engine::t;

/// Returns a sentence that says what the last snapshot recorded, or how far it got.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let observer = run.world.checker::<Conservation>()?;
    let Some(snapshot) = observer.latest.and_then(|id| observer.snapshots.get(&id)) else {
        return Some(t!("No snapshot was taken").into());
    };
    Some(match snapshot.ended {
        None => t!(
            "{count} of {all} nodes completed the last snapshot",
            count = snapshot.complete.count(),
            all = run.nodes.len()
        ),
        Some(_) => t!(
            "The last snapshot recorded {sum} of {total}, with {amount} in channels",
            sum = money(snapshot.in_balances + snapshot.in_channels),
            total = money(observer.total),
            amount = money(snapshot.in_channels)
        ),
    })
}
