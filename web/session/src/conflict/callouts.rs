//! Which violation the stage marks. A figure has one sentence, so it marks no other than that tells.

use crate::present::Present;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::Presentation;

/// The instant without the other violations; `None` if there is nothing to leave out.
pub(super) fn narrowed(
    callouts: Callouts,
    present: &Present,
    scenario: &Scenario,
) -> Option<Present> {
    if present.properties.iter().all(PropertyStatus::holds) {
        return None;
    }
    // A demo has introduced no property, so no caption of it tells the one that it gives up.
    let untold = present
        .trade_off
        .filter(|_| Presentation::has_preset(scenario));
    if callouts == Callouts::Any && untold.is_none() {
        return None;
    }
    let mut statuses = present.properties.to_vec();
    for (index, status) in statuses.iter_mut().enumerate() {
        if callouts != Callouts::Any || untold == Some(status.promise.name) {
            let is_marked = callouts == Callouts::First(index);
            status.witnesses.truncate(usize::from(is_marked));
        }
    }
    Some(Present {
        properties: statuses.into(),
        ..present.clone()
    })
}
