//! Keeps a run's time limit in step with the sliders.
//!
//! A slower network or a larger cluster may need more time, and the limit should not decide the
//! result. Unless somebody chose the limit, it is therefore doubled until the run finishes.

use crate::edit::setup::{check, opening_run};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::time_limit::doubled;
use std::rc::Rc;

/// A time limit, with the data needed to tell whether somebody chose it.
#[derive(Clone)]
pub(crate) struct Limit {
    /// The limit in force. During a search, this is still the limit of the previous run.
    pub(crate) until: Time,
    /// The limit that the run has if nobody chooses one.
    usual: Time,
    /// The run before any slider moved.
    first: Rc<Scenario>,
}

impl Limit {
    pub(super) fn of(run: &Scenario, usual: Time) -> Self {
        Self {
            until: run.until,
            usual,
            first: Rc::new(run.clone()),
        }
    }

    /// Updates the limit for `run`, the scenario after a move. Returns the search for a new limit,
    /// or `None` if an earlier limit applies again.
    pub(super) fn follow(
        &mut self,
        run: &Scenario,
        before: &Scenario,
    ) -> Option<Sliced<'static, Time>> {
        // Moving back restores a run exactly, even one that its limit cut short.
        for earlier in [before, &self.first] {
            if with_limit(run, earlier.until).canonical() == earlier.canonical() {
                self.until = earlier.until;
                return None;
            }
        }
        let previous = self.clone();
        let run = with_limit(run, self.usual);
        Some(Box::pin(async move {
            if check(&run).is_err() || previous.is_chosen().await {
                return previous.first.until;
            }
            sufficient(run).await
        }))
    }

    /// Returns whether somebody chose the first run's limit. A link does not say who wrote its
    /// `until`, so the limit counts as automatic if the page's own search would find it.
    async fn is_chosen(&self) -> bool {
        // The search never shortens the usual limit, so a shorter limit must have been chosen.
        if self.first.until <= self.usual {
            return self.first.until < self.usual;
        }
        let with_usual_limit = with_limit(&self.first, self.usual);
        check(&with_usual_limit).is_err() || sufficient(with_usual_limit).await != self.first.until
    }
}

/// Returns the least doubling of a run's limit within which the run finishes, or the run's own
/// limit if none is found.
pub(crate) async fn sufficient(run: Scenario) -> Time {
    let found = doubled(&run, &opening_run(run.spec)).await;
    found.unwrap_or(run.until)
}

/// Returns the same run with another time limit.
pub(crate) fn with_limit(run: &Scenario, until: Time) -> Scenario {
    Scenario {
        until,
        ..run.clone()
    }
}
