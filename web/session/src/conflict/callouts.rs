//! Limits the violations that the stage marks. A figure has only one sentence, so it marks only the
//! violation that this sentence describes.

use crate::present::Present;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::Presentation;

/// Returns a copy of `present` without the violations that must not be marked, or `None` if there
/// is nothing to leave out.
pub(super) fn narrowed(
    callouts: Callouts,
    present: &Present,
    scenario: &Scenario,
) -> Option<Present> {
    if present.properties.iter().all(PropertyStatus::holds) {
        return None;
    }
    // A demo has not introduced any property, so its captions never mention the property that the
    // system gives up as a trade-off.
    let unmentioned = present
        .trade_off
        .filter(|_| Presentation::has_preset(scenario));
    if callouts == Callouts::Any && unmentioned.is_none() {
        return None;
    }
    let mut statuses = present.properties.to_vec();
    for (index, status) in statuses.iter_mut().enumerate() {
        if callouts != Callouts::Any || unmentioned == Some(status.promise.name) {
            let is_marked = callouts == Callouts::First(index);
            status.witnesses.truncate(usize::from(is_marked));
        }
    }
    Some(Present {
        properties: statuses.into(),
        ..present.clone()
    })
}
