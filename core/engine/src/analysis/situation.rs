//! What is so at one instant of a run, without any replay: whether its work goes on, and which
//! violation leads. Every view reads these facts here, beside a node's
//! [`Condition`](crate::check::condition::NodeCondition) and the count of [`Requests`].

use super::requests::{self, Requests};
use super::voters::is_advancing;
use crate::check::common_properties::PROGRESS;
use crate::check::property::{Property, PropertyStatus, Witness};
use crate::drawing::stage::Text;
use crate::scenario::Scenario;
use crate::world::World;

/// Why the work is blocked, if it is.
#[must_use]
pub fn obstacle(world: &dyn World) -> Option<Text> {
    confirmed(world, world.visuals().headline().alert)
}

/// [`obstacle`], given the alert of the system's headline. An alert says that new work could not be
/// done. It blocks nothing while a request is being completed, or once all are answered.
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
    /// The property's place among those of the run.
    pub index: usize,
    /// The violated property.
    pub property: &'static Property,
    /// The evidence of the violation.
    pub witness: &'a Witness,
}

impl<'a> FirstViolation<'a> {
    /// The most severe of those that pass a test; of equally severe ones, that listed first.
    #[must_use]
    pub fn gravest(all: &'a [PropertyStatus], counts: &dyn Fn(&Self) -> bool) -> Option<Self> {
        let violations = all.iter().enumerate().rev().filter_map(|(index, status)| {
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

    /// The gravest that [may lead](Self::may_lead).
    #[must_use]
    pub fn leading(world: &'a dyn World) -> Option<Self> {
        Self::gravest(world.properties(), &|it| it.may_lead(world.scenario()))
    }

    /// Whether it can be the subject of a run's outcome. One of `progress` is told as work that is
    /// left, and a trade-off as the price of the settings.
    #[must_use]
    pub fn may_lead(&self, scenario: &Scenario) -> bool {
        !self.is_of_progress() && trade_off(scenario) != Some(self.property.name)
    }

    /// Whether the violated property is progress.
    #[must_use]
    pub fn is_of_progress(&self) -> bool {
        self.property.name == PROGRESS.name
    }
}

/// The property that a scenario gives up for the sake of its subject, if any.
#[must_use]
pub fn trade_off(scenario: &Scenario) -> Option<&'static str> {
    let is_intact = crate::model::removable::removed(&scenario.settings).is_none();
    (scenario.spec.trade_off)(scenario).filter(|_| is_intact)
}
