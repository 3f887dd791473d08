//! Chooses what the page offers beside a run: its sliders, experiments, figures and account.
//!
//! A run that belongs to a demo gets these from the demo, and any other run gets them from its
//! system. [`Presentation`] makes that choice once, so that no other generic code has to.

use crate::recoveries::RECOVERIES;
use quorumscope_engine::declarations::account::WrittenAccount;
use quorumscope_engine::declarations::demo::curve;
use quorumscope_engine::declarations::demo::{self, Slider};
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;

/// The metric that a system can name in its `figures` without listing it among its metrics.
const MESSAGES: Metric = Metric {
    name: "messages",
    title: "Messages",
    description: "",
    unit: Unit::Count,
    measure: |world| Some(world.stats().total_sent() as f64),
};

/// The controls and captions of one run.
///
/// Whatever comes from the system is read by a method and not stored in a field, so that the split
/// page links it only into the parts that ask for it.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Presentation<'a> {
    /// The preset whose title the run keeps while its settings move.
    pub preset: Option<&'static str>,
    /// The main settings that have a curve, the most important first.
    pub sliders: &'static [Slider],
    /// The text that the run processes, if it is in view with the main settings.
    pub text: Option<&'static Parameter>,
    /// The account that tells the run during playback. Without one, the narrator names each step.
    pub account: Option<&'static WrittenAccount>,
    own_experiments: Option<&'static [Experiment]>,
    scenario: &'a Scenario,
}

impl<'a> Presentation<'a> {
    /// Returns the presentation of a scenario, whose system must be loaded.
    #[must_use]
    pub fn of(scenario: &'a Scenario) -> Self {
        let Some(demo) = demo::find_demo(scenario) else {
            return Self {
                preset: None,
                sliders: &[],
                text: None,
                account: None,
                own_experiments: None,
                scenario,
            };
        };
        let mut parameters = scenario.spec.parameters.iter();
        Self {
            preset: Some(demo.name),
            sliders: demo.sliders,
            text: parameters.find(|parameter| parameter.value_type == ParameterType::TEXT),
            account: Some(&demo.account),
            own_experiments: Some(demo.experiments),
            scenario,
        }
    }

    /// Returns whether the presentation of a scenario has a [`Self::preset`]. This function reads
    /// no `deferred` field, because the stage calls it before those have arrived.
    #[must_use]
    pub fn has_preset(scenario: &Scenario) -> bool {
        scenario.settings.name(demo::SETTING).is_some()
    }

    /// Returns the name of the run's demo, if its system has several demos.
    #[must_use]
    pub fn topic(&self) -> Option<&'static str> {
        self.preset
            .filter(|_| registry::system(self.scenario.spec.name).demos().len() > 1)
    }

    /// Returns the names of the main settings, as in `Opening::settings`.
    #[must_use]
    pub fn settings(&self) -> Vec<&'static str> {
        match self.sliders {
            [] => opening(self.scenario).settings.to_vec(),
            sliders => sliders.iter().map(|slider| slider.name).collect(),
        }
    }

    /// Returns the run's one-click experiments.
    #[must_use]
    pub fn experiments(&self) -> &'static [Experiment] {
        self.own_experiments
            .unwrap_or_else(|| registry::system(self.scenario.spec.name).experiments())
    }

    /// Returns the experiments that end a fault. A demo has none, because its experiments are meant
    /// to be compared with each other and so must keep their places.
    #[must_use]
    pub const fn recoveries(&self) -> &'static [Experiment] {
        match self.own_experiments {
            Some(_) => &[],
            None => RECOVERIES,
        }
    }

    /// Returns the two metrics that report a move of a setting, its gain and its price, if they are
    /// measured over whole runs. A setting without a curve has those of the first slider.
    #[must_use]
    pub fn figures(&self, setting: &str) -> Option<[&'static Metric; 2]> {
        let own_slider = self.sliders.iter().find(|slider| slider.name == setting);
        if let Some(slider) = own_slider.or(self.sliders.first()) {
            return Some(slider.figures);
        }
        let system = registry::system(self.scenario.spec.name);
        let [gain, price] = system.figures()?.map(|name| {
            let mut metrics = system.metrics().iter().copied().chain([&MESSAGES]);
            metrics.find(|metric| metric.name == name)
        });
        Some([gain?, price?])
    }

    /// Returns whether a change replays the whole run. A demo's account needs that, because it
    /// tells the run from its start to its conclusion.
    #[must_use]
    pub const fn plays_whole(&self) -> bool {
        self.account.is_some()
    }
}

/// Returns the view with which the page opens a scenario. This is the view of the scenario's system,
/// unless the scenario shows another of that system's subjects, or is a demo with a curve.
#[must_use]
pub fn opening(scenario: &Scenario) -> Opening {
    let system = registry::system(scenario.spec.name);
    let mut opening = system.scenario_opening()(scenario).unwrap_or_else(|| system.opening());
    if !Presentation::of(scenario).sliders.is_empty() {
        let chart = system
            .charts()
            .iter()
            .position(|chart| chart.name == curve::NAME);
        opening.panel = chart.map_or(opening.panel, |index| OpeningPanel::Chart(index as u8));
    }
    opening
}

/// Returns the condition on a scenario's settings that its algorithm needs, such as n ≥ 3f + 1.
#[must_use]
pub fn bound(scenario: &Scenario) -> Option<Bound> {
    registry::system(scenario.spec.name).bound()(scenario)
}
