//! What the page offers beside a run: its sliders, experiments, figures and account.
//!
//! They come from the run's demo, or else from its system. No other generic code asks which.

use crate::deferred::{experiments, figures, opening};
use crate::recoveries::RECOVERIES;
use quorumscope_engine::declarations::account::Written;
use quorumscope_engine::declarations::demo::{self, Slider};
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::registry::metrics_of;
use quorumscope_engine::scenario::Scenario;

const MESSAGES: Metric = Metric {
    name: "messages",
    title: "Messages",
    description: "",
    unit: Unit::Count,
    measure: |world| Some(world.stats().total_sent() as f64),
};

/// The controls and captions of one run.
///
/// What only the system declares is read by a method, so that the split page links it only into the
/// parts that ask for it.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Presentation<'a> {
    /// The preset whose title the run keeps while its settings move.
    pub preset: Option<&'static str>,
    /// The main settings that have a curve, the most important first.
    pub sliders: &'static [Slider],
    /// The text that the run processes, if it is in view with the main settings.
    pub text: Option<&'static Parameter>,
    /// The account that tells it during playback. Without one, the narrator names each step.
    pub account: Option<&'static Written>,
    own_experiments: Option<&'static [Experiment]>,
    scenario: &'a Scenario,
}

impl<'a> Presentation<'a> {
    /// That of a run of a loaded system.
    #[must_use]
    pub fn of(scenario: &'a Scenario) -> Self {
        let Some(demo) = demo::of(scenario) else {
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

    /// Whether [`Self::preset`] is there. The stage asks before the system's declarations have arrived.
    #[must_use]
    pub fn has_preset(scenario: &Scenario) -> bool {
        scenario.settings.name(demo::SETTING).is_some()
    }

    /// The name of the run's topic, where its system has several.
    #[must_use]
    pub fn topic(&self) -> Option<&'static str> {
        self.preset
            .filter(|_| demo::all(self.scenario.spec.name).len() > 1)
    }

    /// The names of the main settings, as in `Opening::settings`.
    #[must_use]
    pub fn settings(&self) -> Vec<&'static str> {
        match self.sliders {
            [] => opening(self.scenario).settings.to_vec(),
            sliders => sliders.iter().map(|slider| slider.name).collect(),
        }
    }

    /// Its one-click experiments.
    #[must_use]
    pub fn experiments(&self) -> &'static [Experiment] {
        self.own_experiments
            .unwrap_or_else(|| experiments(self.scenario.spec.name))
    }

    /// The experiments that end a fault. A set that is meant to be compared keeps its places.
    #[must_use]
    pub const fn recoveries(&self) -> &'static [Experiment] {
        match self.own_experiments {
            Some(_) => &[],
            None => RECOVERIES,
        }
    }

    /// The gain and the price that report a move of a setting, if they are figures of whole runs.
    /// A setting without a curve has those of the first slider.
    #[must_use]
    pub fn figures(&self, setting: &str) -> Option<[&'static Metric; 2]> {
        let own = self.sliders.iter().find(|slider| slider.name == setting);
        if let Some(slider) = own.or(self.sliders.first()) {
            return Some(slider.figures);
        }
        let system = self.scenario.spec.name;
        let [gain, price] = figures(system)?.map(|name| {
            let mut all = metrics_of(system).iter().copied().chain([&MESSAGES]);
            all.find(|metric| metric.name == name)
        });
        Some([gain?, price?])
    }

    /// Whether a change plays the whole run, as passages tell it from its start to its conclusion.
    #[must_use]
    pub const fn plays_whole(&self) -> bool {
        self.account.is_some()
    }
}
