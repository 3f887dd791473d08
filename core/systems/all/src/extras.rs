//! Per-system metadata for the page, comparisons and sweeps, available before a system is loaded.

use quorumscope_engine::analysis::comparable::{Comparable, Counterpart};
use quorumscope_engine::analysis::experiment::Experiment;
use quorumscope_engine::analysis::opening::Opening;
use quorumscope_engine::analysis::overview::Overview;
use quorumscope_engine::analysis::sweep::ClosedForm;
use quorumscope_engine::registry::Extras;
use quorumscope_engine::scenario::Scenario;

macro_rules! tables {
    ($($system:ident,)*) => {
        use super::{$($system),*};

        pub(super) const COMPARABLE: &[(&str, Comparable)] =
            &[$(($system::SPEC.name, $system::EXTRAS.comparable)),*];
        pub(super) const COUNTERPARTS: &[(&str, &[Counterpart])] =
            &[$(($system::SPEC.name, $system::EXTRAS.counterparts)),*];
        const OVERVIEWS: &[(&str, Overview)] =
            &[$(($system::SPEC.name, $system::EXTRAS.overview)),*];
        const EXPERIMENTS: &[(&str, &[Experiment])] =
            &[$(($system::SPEC.name, $system::EXTRAS.experiments)),*];
        const CLOSED_FORMS: &[(&str, &[ClosedForm])] =
            &[$(($system::SPEC.name, $system::EXTRAS.closed_forms)),*];
    };
}

crate::for_each_system!(tables);

/// The closed forms of a system's metrics, whether or not it is loaded.
#[must_use]
pub fn closed_forms(system: &str) -> &'static [ClosedForm] {
    let own = CLOSED_FORMS.iter().find(|(name, _)| *name == system);
    own.map_or(&[], |(_, forms)| forms)
}

/// A system's `Overview`, the summary shown on the page's first screen.
#[must_use]
pub fn overview(system: &str) -> Overview {
    let own = OVERVIEWS.iter().find(|(name, _)| *name == system);
    own.map_or(Extras::NONE.overview, |(_, overview)| *overview)
}

/// The initial view of a scenario: its system's, unless it shows another of that system's subjects.
#[must_use]
pub fn opening(scenario: &Scenario) -> Opening {
    service::rpc_opening(scenario).unwrap_or_else(|| Opening::of(scenario.spec.name))
}

/// The one-click experiments of a system.
#[must_use]
pub fn experiments(system: &str) -> &'static [Experiment] {
    let own = EXPERIMENTS.iter().find(|(name, _)| *name == system);
    own.map_or(&[], |(_, experiments)| experiments)
}
