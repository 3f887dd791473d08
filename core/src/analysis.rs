//! Analysis: what can be measured, plotted or searched in a run of any system.
//!
//! It reads a [`World`](crate::engine::world::World) and never changes a trace. Systems build their
//! metrics, charts and presets from the types here.

#[doc(hidden)]
pub use quorumscope_engine::analysis::load;
#[doc(inline)]
pub use quorumscope_engine::analysis::{
    budget, causality, cuts, forecast, logical_time, operations, space_time, stays,
};
#[doc(hidden)]
pub use quorumscope_engine::declarations::{
    account, attack, case, cue, demo, experiment, facts, failover, log_format, overview, point,
};
#[doc(inline)]
pub use quorumscope_engine::declarations::{
    common_charts, comparable, lesson, metric, opening, preset,
};
#[doc(inline)]
pub use quorumscope_explain::outcome;
#[doc(inline)]
pub use quorumscope_exploration::{adversary, search, sweep, task};

/// Charts as data: systems define them, and the page and the exports render them.
///
/// A [`Chart`](chart::Chart) computes a [`Plot`](chart::Plot) of the run so far, whose
/// [`Table`](chart::Table) gives the same data as text.
pub mod chart {
    #[doc(inline)]
    pub use quorumscope_engine::declarations::chart::*;

    /// Charts that are computed from variants of a scenario, such as other seeds or sizes.
    pub mod sweep {
        #[doc(inline)]
        pub use quorumscope_engine::declarations::chart::sweep::*;
        #[doc(inline)]
        pub use quorumscope_exploration::chart::Sweeping;
    }
}
#[doc(hidden)]
pub use quorumscope_engine::analysis::{requests, situation, staleness, voters};
