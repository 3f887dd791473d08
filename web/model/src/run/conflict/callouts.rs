//! Which violation the stage marks. A figure has one sentence, so it marks no other than that tells.

use crate::run::present::Present;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::Presentation;

/// The violation whose facts stand at their nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Callouts {
    /// The one that has just happened, or else the gravest, but not the trade-off of a demo.
    #[default]
    Any,
    /// The first one of the property with this index.
    First(usize),
    Off,
}

impl Callouts {
    /// The instant without the other violations; `None` if there is nothing to leave out.
    pub(super) fn narrowed(self, present: &Present, scenario: &Scenario) -> Option<Present> {
        if present.properties.iter().all(PropertyStatus::holds) {
            return None;
        }
        // A demo has introduced no property, so no caption of it tells the one that it gives up.
        let untold = present
            .trade_off
            .filter(|_| Presentation::has_preset(scenario));
        if self == Self::Any && untold.is_none() {
            return None;
        }
        let mut statuses = present.properties.to_vec();
        for (index, status) in statuses.iter_mut().enumerate() {
            if self != Self::Any || untold == Some(status.promise.name) {
                let is_marked = self == Self::First(index);
                status.witnesses.truncate(usize::from(is_marked));
            }
        }
        Some(Present {
            properties: statuses.into(),
            ..present.clone()
        })
    }
}
