//! Describes the present instant of a run: whether its work is blocked, and which violation matters
//! most.
//!
//! None of these facts needs a replay. Every view reads them from here, together with each node's
//! [`Condition`](crate::check::condition::NodeCondition) and the count of [`Requests`].

use super::requests::{self, Requests};
use super::voters::is_advancing;
use crate::check::common_properties::PROGRESS;
use crate::check::property::{Property, PropertyStatus, Witness};
use crate::drawing::stage::Text;
use crate::scenario::Scenario;
use crate::world::World;

/// Returns the reason why the run's work is blocked, or `None` if it is not blocked.
#[must_use]
pub fn obstacle(world: &dyn World) -> Option<Text> {
    confirmed(world, world.visuals().headline().alert)
}

/// Returns `alert` if it really blocks the run. This is [`obstacle`] for a caller that already has
/// the alert from the system's headline.
///
/// An alert says only that new work could not be done. It blocks nothing while a request is still
/// being completed, or once all requests have been answered.
#[must_use]
pub fn confirmed(world: &dyn World, alert: Option<Text>) -> Option<Text> {
    let is_done = || {
        let Requests {
            asked, answered, ..
        } = Requests::of(world);
        asked > 0 && answered == asked
    };
    alert.filter(|_| !is_advancing(world) && (requests::are_more_planned(world) || !is_done()))
}

/// The first violation of one property.
#[derive(Clone, Copy, Debug)]
pub struct FirstViolation<'a> {
    /// The index of the property among the run's properties.
    pub index: usize,
    /// The violated property.
    pub property: &'static Property,
    /// The evidence of the violation.
    pub witness: &'a Witness,
}

impl<'a> FirstViolation<'a> {
    /// Returns the most severe violation that `counts` accepts. In a tie, the property listed first
    /// wins.
    #[must_use]
    pub fn gravest(
        properties: &'a [PropertyStatus],
        counts: &dyn Fn(&Self) -> bool,
    ) -> Option<Self> {
        // On a tie, `max_by_key` returns the last item, so the order is reversed.
        let violations = properties
            .iter()
            .enumerate()
            .rev()
            .filter_map(|(index, status)| {
                Some(Self {
                    index,
                    property: status.promise,
                    witness: status.witnesses.first()?,
                })
            });
        violations
            .filter(counts)
            .max_by_key(|violation| violation.property.severity)
    }

    /// Returns the most severe violation that [may lead](Self::may_lead) the run's outcome.
    #[must_use]
    pub fn leading(world: &'a dyn World) -> Option<Self> {
        Self::gravest(world.properties(), &|violation| {
            violation.may_lead(world.scenario())
        })
    }

    /// Returns whether this violation can be the main subject of the run's outcome.
    ///
    /// Two kinds cannot. A violation of `progress` is reported as unfinished work, and a violation
    /// of the [`trade_off`] is reported as the price of the chosen settings.
    #[must_use]
    pub fn may_lead(&self, scenario: &Scenario) -> bool {
        !self.is_of_progress() && trade_off(scenario) != Some(self.property.name)
    }

    /// Returns whether the violated property is `progress`.
    #[must_use]
    pub fn is_of_progress(&self) -> bool {
        self.property.name == PROGRESS.name
    }
}

/// Returns the name of the property that the scenario's settings deliberately give up, if any. A
/// protocol from which a rule has been removed has no trade-off.
#[must_use]
pub fn trade_off(scenario: &Scenario) -> Option<&'static str> {
    let is_intact = crate::model::removable::removed(&scenario.settings).is_none();
    (scenario.spec.trade_off)(scenario).filter(|_| is_intact)
}
