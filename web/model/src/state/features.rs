//! The features that work on the run on the stage. Each is one [`Controller`](super::Controller),
//! whose code is downloaded when the page first needs it.
//!
//! A feature owns what it keeps between two updates: one struct with private fields, which the view
//! reads through accessors. The structs lie in the run's `Track`, so they leave the stage with their
//! workspace, and no step finds the chart or the caption of another. Only the compared runs lie
//! beside it: they are large, and are opened anew from the workspace's `Variation`.
//!
//! The player calls the accessors before a feature has loaded, so they must stay trivial. Whatever
//! they call becomes a part of the player's download.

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

/// What the features keep of one run.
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
    /// Forgets what was true only of the previous scenario.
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

    /// Whether background work has results that the view lacks.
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
