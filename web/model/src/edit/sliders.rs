//! Turns the move of a slider into the next scenario.
//!
//! The sliders show a run's main settings, such as n, f and the latency. A [`Move`] does not edit
//! the scenario directly. It sets one field of the run's `Setup`, from which the scenario is built
//! afresh, so the result does not depend on earlier moves. The new run may also need a later time
//! limit, which is searched for afterwards.

mod limit;
mod setup;

pub(crate) use limit::{sufficient, with_limit};
pub(crate) use setup::Setup;

use super::lasting::with_work_for_faults;
use super::setup::{Field, check};
use super::typed_link::Traitors;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_engine::scenario::{Scenario, tolerance};

/// A new value of a main setting.
#[derive(Clone, Debug)]
pub enum Move {
    /// The size of the main role, n.
    Size(u16),
    /// The number of traitors, f.
    Traitors(usize),
    /// The traitors' behaviour.
    Behaviour(String),
    /// The mean latency.
    Latency(Span),
    /// The probability of message loss, per mille.
    Loss(u16),
    /// Any other setting, as the scenario that has its new value.
    Other(Box<Scenario>),
}

impl Move {
    /// Returns whether the moved field is among the main settings of this run.
    fn is_main(&self, run: &Scenario) -> bool {
        Field::main(run).contains(&match self {
            Self::Size(_) => Field::Count(run.spec.main_role()),
            Self::Traitors(_) | Self::Behaviour(_) => Field::Byzantine,
            Self::Latency(_) => Field::Latency,
            Self::Loss(_) => Field::Loss,
            Self::Other(_) => return true,
        })
    }
}

/// The result of editing a field.
pub(crate) struct Edited {
    pub(crate) scenario: Scenario,
    /// Whether the field is a main setting of the run.
    pub(crate) is_main: bool,
    /// The setup from which the scenario was built, if the edit was a move.
    pub(crate) setup: Option<Setup>,
    /// The search for the time limit, not yet begun, if the scenario's limit is provisional.
    pub(crate) search: Option<Sliced<'static, Time>>,
}

impl Edited {
    /// Returns the result of an edit that is not the move of a slider.
    pub(crate) fn plain(before: &Scenario, changed: Scenario) -> Self {
        Self {
            scenario: changed.with_timeouts_following(before),
            is_main: false,
            setup: None,
            search: None,
        }
    }
}

/// What the workspace knows when a slider moves.
#[derive(Default)]
pub(crate) struct Sliders<'a> {
    /// The setup of the run on the stage. If this is `None`, the setup is guessed.
    pub(crate) setup: Option<&'a Setup>,
    /// The preset that a guess tries first.
    pub(crate) preset: Option<&'a str>,
    /// The kind of traitors for a run that has none yet.
    pub(crate) next_traitors: Option<&'a Traitors>,
    /// Whether a lesson fixes the time limit.
    pub(crate) keeps_limit: bool,
}

impl Sliders<'_> {
    /// Applies a move. `before` is the run from before this slider began to move.
    pub(crate) fn moved(&self, before: &Scenario, change: &Move) -> Result<Edited, Problem> {
        let guess = || Setup::guess(before, self.preset);
        let mut setup = self.setup.cloned().unwrap_or_else(guess);
        match change {
            Move::Size(count) => setup.size = *count,
            Move::Traitors(count) => setup.set_traitor_count(*count, self.next_traitors),
            Move::Behaviour(name) => setup.set_behaviour(name),
            Move::Latency(mean) => setup.latency = *mean,
            Move::Loss(per_mille) => setup.loss = *per_mille,
            Move::Other(changed) => {
                let wanted = changed.clone().with_timeouts_following(before);
                let wanted = tolerance::following(before, wanted);
                check(&wanted)?;
                setup.set_others(&wanted, self.preset)?;
            }
        }
        let run = with_work_for_faults(setup.scenario()?);
        let search = if self.keeps_limit {
            None
        } else {
            setup.limit.follow(&run, before)
        };
        Ok(Edited {
            scenario: with_limit(&run, setup.limit.until),
            is_main: change.is_main(before),
            setup: Some(setup),
            search,
        })
    }
}
