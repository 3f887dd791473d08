//! Demos: presets that open on one problem, which their first slider cures.
//!
//! A scenario names its demo in the setting `demo`, and thereby keeps the demo's sliders,
//! experiments and captions through every edit and in every link. No node reads that setting. The
//! page reads a demo only through the `Presentation` that every run has.

pub mod curve;

use crate::declarations::account::WrittenAccount;
use crate::declarations::closed_form::ClosedForm;
use crate::declarations::experiment::Experiment;
use crate::declarations::metric::Metric;
use crate::fault::FaultInjection;
use crate::model::parameter::{Parameter, ParameterType};
use crate::registry;
use crate::scenario::Scenario;
use crate::trace::{Event, EventKind};

/// The name of the setting that selects a demo.
pub const SETTING: &str = crate::scenario::DEMO;

/// Returns the `demo` setting for a system whose demos have the given names.
#[must_use]
pub const fn setting(names: &'static [&'static str]) -> Parameter {
    Parameter::optional(
        SETTING,
        ParameterType::Choice(names),
        "The demo whose sliders, experiments and captions the page shows. No node reads it.",
    )
    .titled("Demo")
}

/// A demonstration of one reason to distribute a system.
#[derive(Clone, Copy, Debug)]
pub struct Demo {
    /// The name of the demo's preset, which is also the value of the `demo` setting.
    pub name: &'static str,
    /// The demo's main settings, starting with the one that cures the problem. There are three,
    /// followed by the latency unless a map sets that.
    pub sliders: &'static [Slider],
    /// Returns whether a fault is the problem that the demo is about. The runs behind the demo's
    /// curves have no other faults.
    pub is_premise: fn(&Scenario, &FaultInjection) -> bool,
    /// The experiments to offer in place of the system's own.
    pub experiments: &'static [Experiment],
    /// The demo's captions. The account's passages are shown during playback, and its ending is the
    /// closing caption.
    pub account: WrittenAccount,
}

/// A main setting of a demo, with the curve that shows its effect.
#[derive(Clone, Copy, Debug)]
pub struct Slider {
    /// What the slider sets: the name of a setting or workload parameter, the plural of a role, or
    /// [`Self::LATENCY`].
    pub name: &'static str,
    /// The values at which the curve has points, in ascending order and in the unit of the form
    /// field. These also define the slider's range.
    pub values: &'static [u16],
    /// Two metrics: the *gain* from moving the slider, which the curve shows, and the price of that
    /// gain.
    pub figures: [&'static Metric; 2],
    /// The theoretical prediction of the gain, if there is one.
    pub closed_form: Option<&'static ClosedForm>,
    /// The number of runs, each with another seed, that are averaged for one point of the curve.
    pub seeds: u8,
}

impl Slider {
    /// The name of the slider that sets the mean latency.
    pub const LATENCY: &str = "latency";

    /// Creates a slider without a prediction.
    #[must_use]
    pub const fn new(
        name: &'static str,
        values: &'static [u16],
        figures: [&'static Metric; 2],
    ) -> Self {
        Self {
            name,
            values,
            figures,
            closed_form: None,
            seeds: 1,
        }
    }

    /// Creates the slider that sets the mean latency.
    #[must_use]
    pub const fn latency(figures: [&'static Metric; 2]) -> Self {
        Self::new(Self::LATENCY, &[10, 20, 30, 50, 70, 90], figures)
    }

    /// Averages each point over several seeds, for a gain that depends on chance.
    #[must_use]
    pub const fn averaged(self, seeds: u8) -> Self {
        Self { seeds, ..self }
    }
}

/// Returns whether `event` is a node applying the named rule.
#[must_use]
pub fn applies_rule(event: &Event, name: &str) -> bool {
    matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == name)
}

/// Returns the demo that a scenario names, if any.
#[must_use]
pub fn find_demo(scenario: &Scenario) -> Option<&'static Demo> {
    let name = scenario.settings.name(SETTING)?;
    registry::system(scenario.spec.name)
        .demos()
        .iter()
        .find(|demo| demo.name == name)
}
