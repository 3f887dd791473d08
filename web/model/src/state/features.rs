//! Holds the features that work on the run on the stage. Each feature is one
//! [`Controller`](super::Controller), whose code is downloaded when the page first needs it.
//!
//! A feature keeps its state between updates in one struct with private fields, which the view
//! reads through accessors. These structs are stored in the run's `Track`, so they leave the stage
//! with their workspace, and a lesson's step never finds the chart or the caption of another step.
//! Only the compared runs are stored outside the `Track`. They are large, and are reopened from the
//! workspace's `Variation`.
//!
//! The player calls the accessors before a feature has loaded, so the accessors must stay trivial.
//! Any code that they call becomes part of the player's download.

pub(super) mod accounts;
pub mod adversary;
pub mod audit;
pub mod captions;
pub mod charts;
pub mod clicker;
mod closing;
pub mod comparison;
pub mod conflicts;
pub mod critical_path;
pub mod diagram;
pub mod figure;
pub(crate) mod figure_stage;
pub mod inspector;
pub mod links;
mod no_effect;
pub mod outcome;
pub mod stories;
pub mod tally;
pub mod twin;

pub use figure::{Replaying, Tabulating, positions};

/// The state that each feature keeps for one run.
#[derive(Default)]
pub(crate) struct Features {
    pub(super) account: accounts::Proof,
    pub(super) adversary: adversary::ChoiceSearch,
    pub(super) captions: captions::Captioner,
    pub(super) chart: charts::OpenChart,
    pub(super) clicker: clicker::Clicker,
    pub(super) figure: figure::FigureState,
    pub(super) inspector: inspector::SelectedMessage,
    pub(super) link: links::RunLink,
    pub(super) outcomes: outcome::Outcomes,
    pub(super) path: critical_path::PathState,
    pub(super) stories: stories::Stories,
    pub(super) twin: twin::Pairing,
}

impl Features {
    /// Discards the results that were valid only for the previous scenario.
    pub(super) fn on_run_changed(&mut self) {
        self.account = Default::default();
        self.adversary = Default::default();
        self.captions = Default::default();
        self.chart.on_run_changed();
        self.clicker = Default::default();
        self.link.on_run_changed();
        self.outcomes.forget_search();
        self.stories = Default::default();
    }

    /// Returns whether background work has results that the view does not show yet.
    pub(super) fn has_news(&self) -> bool {
        self.chart.is_sweeping()
            || self.chart.lacks_axes()
            || self.adversary.is_searching()
            || self.figure.has_news()
            || self.path.is_measuring()
            || self.outcomes.has_news()
            || self.stories.has_news()
    }
}
