//! `export bound-svg` and `export bound-csv`: the map "Which n and f work?".
//!
//! The map shows what happens with the scenario's settings for each cluster size n and number of
//! traitors f.

use super::super::runner::Runner;
use super::super::{Outcome, print};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::Size;
use quorumscope_export::link::query_of;
use quorumscope_model::address::link_view::LinkView;
use quorumscope_model::address::options::options;
use quorumscope_model::bound_map::Survey;
use quorumscope_systems::bound_map::{BoundMap, traitor_bound};
use std::process::ExitCode;

/// A format of the map.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MapFormat {
    Svg,
    Csv,
}

impl MapFormat {
    pub(super) const ALL: [Self; 2] = [Self::Svg, Self::Csv];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Svg => "bound-svg",
            Self::Csv => "bound-csv",
        }
    }

    /// Performs the runs for the whole map, and prints the map. The picture shows the measure that
    /// the link's `cost` parameter selects.
    pub(super) fn write(
        self,
        scenario: &Scenario,
        link: &str,
        view: &LinkView,
        size: Option<Size>,
        runner: Runner,
    ) -> Outcome {
        let system = scenario.spec.name;
        if traitor_bound(scenario).is_none() {
            let name = self.name();
            return Err(format!(
                "the format {name} needs a system with a bound on traitors, and {system} has none"
            ));
        }
        // The format implies the view, so the link does not have to name it.
        let mut query = query_of(link);
        query.retain(|(name, _)| name.eq_ignore_ascii_case("cost"));
        query.push(("view".into(), "bound".into()));
        let mut link_options = options(&query);
        if let Some(error) = link_options.errors.pop() {
            return Err(error);
        }
        let cost = link_options.view.tabs.cost.or(view.tabs.cost);
        if let Some(cost) = cost.filter(|cost| cost.metric(system).is_none()) {
            return Err(format!("{system} does not measure cost={}", cost.name()));
        }
        let work = Survey::of(BoundMap::new(scenario)).completed();
        let survey = match runner.complete(scenario, work) {
            Ok(survey) => survey,
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        let text = match self {
            Self::Svg => survey.svg(cost, size.unwrap_or(Size::Slide)),
            Self::Csv => survey.csv(),
        };
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }
}
