//! What an author wrote about the run of a screenplay: its preset's point, or an account that it proves.

use super::Screenplay;
use crate::narration::account;
use crate::run::session::point::{self, Point};
use crate::state::features::links::preset_of;
use crate::visibility::Fact;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::Account;
use quorumscope_engine::declarations::point::PresetPoint;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{Presentation, point_of};

impl Screenplay {
    /// The account of a figure. It has one sentence at rest, so a preset's own point comes first.
    pub(super) async fn written_for_figure(&self) -> Option<Account> {
        match of_preset(&self.state.view.scenario).await {
            Some(stated) => Some(stated),
            None => self.written().await,
        }
    }

    /// The account that fits the run, unless an exercise hides what it tells. The page must be at
    /// its rest.
    pub(super) async fn written(&self) -> Option<Account> {
        let (scenario, reader) = (&self.state.view.scenario, &self.state.view.reader);
        if !self.state.ui.allows(Fact::Outcome) {
            return None;
        }
        if Presentation::of(scenario).plays_whole() {
            return reader.with_world(account::fitting);
        }
        let mut candidates = account::candidates(scenario).iter();
        if candidates.all(|written| written.endings.is_empty()) {
            return None;
        }
        let mut world = Point::End.replay(scenario).await?;
        // Only a short run is worth a second replay, for an account that reads its events.
        if world.events() <= account::MAX_EVENTS {
            world = point::recorded(scenario);
        }
        account::fitting(&*world)
    }
}

/// An account as far as it is told by a moment, whose step is then the point.
pub(super) fn until(account: Account, moment: Time) -> Option<Account> {
    if moment > account.point.at && !account.concludes {
        return None;
    }
    let mut steps = account.lead;
    steps.push(account.point);
    steps.retain(|step| step.at <= moment);
    steps.last_mut()?.at = moment;
    Account::of(steps)
}

/// The point of a run that is a preset.
pub(super) fn preset_point(scenario: &Scenario) -> Option<&'static PresetPoint> {
    // Its sentence has the preset's own names for nodes and requests.
    let preset =
        preset_of(scenario).filter(|preset| preset.scenario().membership == scenario.membership)?;
    point_of(scenario.spec.name, preset.name)
}

/// The account of a preset that states its point.
async fn of_preset(scenario: &Scenario) -> Option<Account> {
    let point = preset_point(scenario)?;
    let world = Point::Instant(point.statement?.at).replay(scenario).await?;
    Account::of(vec![point.step(&*world)?])
}
