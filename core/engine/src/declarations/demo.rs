//! Demos: presets that open on one problem, which their first slider cures.
//!
//! A scenario names its demo in the setting `demo`. It so keeps the demo's sliders, experiments and
//! captions through every edit and in every link. No node reads that setting, and the page reads a
//! demo only through the `Presentation` that every run has.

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

/// The name of the setting.
pub const SETTING: &str = crate::scenario::DEMO;

/// That setting, for a system whose demos have these names.
#[must_use]
pub const fn setting(names: &'static [&'static str]) -> Parameter {
    Parameter::optional(
        SETTING,
        ParameterType::Choice(names),
        "The demo whose sliders, experiments and captions the page shows. No node reads it.",
    )
    .titled("Demo")
}

/// One reason to distribute a system.
#[derive(Clone, Copy, Debug)]
pub struct Demo {
    /// The name of its preset, and the value of the setting.
    pub name: &'static str,
    /// Its main settings, the cure first: three, and then the latency unless a map sets it.
    pub sliders: &'static [Slider],
    /// Whether a fault is the problem that the demo is about. Its curves have no other fault.
    pub is_premise: fn(&Scenario, &FaultInjection) -> bool,
    /// They replace the system's.
    pub experiments: &'static [Experiment],
    /// Its passages are the captions during playback, and its ending is the closing caption.
    pub account: WrittenAccount,
}

/// A main setting of a demo.
#[derive(Clone, Copy, Debug)]
pub struct Slider {
    /// A parameter of the system or of its workload, the plural of a role, or [`Self::LATENCY`].
    pub name: &'static str,
    /// The points of its curve in ascending order, in the unit of its field. They are also its range.
    pub values: &'static [u16],
    /// What a move gains, which the curve shows, and its price.
    pub figures: [&'static Metric; 2],
    /// The prediction of the gain, if there is one.
    pub closed_form: Option<&'static ClosedForm>,
    /// A point of its curve is the mean of this many runs.
    pub seeds: u8,
}

impl Slider {
    /// The name of the slider of the mean latency.
    pub const LATENCY: &str = "latency";

    /// A slider without a prediction.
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

    /// The slider of the mean latency.
    #[must_use]
    pub const fn latency(figures: [&'static Metric; 2]) -> Self {
        Self::new(Self::LATENCY, &[10, 20, 30, 50, 70, 90], figures)
    }

    /// Averages each point over some seeds, for a gain that depends on chance.
    #[must_use]
    pub const fn averaged(self, seeds: u8) -> Self {
        Self { seeds, ..self }
    }
}

/// Whether a node applies the rule with this name.
#[must_use]
pub fn applies_rule(event: &Event, name: &str) -> bool {
    matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == name)
}

/// The demo that a scenario names.
#[must_use]
pub fn find_demo(scenario: &Scenario) -> Option<&'static Demo> {
    let name = scenario.settings.name(SETTING)?;
    registry::system(scenario.spec.name)
        .demos()
        .iter()
        .find(|demo| demo.name == name)
}
