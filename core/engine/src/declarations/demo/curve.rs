//! The chart that shows what a demo's slider gains.
//!
//! The chart runs the scenario once for each of the slider's values, and plots the slider's first
//! metric, its *gain*. Faults that the user has added are left out of those runs, so the curve
//! stays put while the present run is marked beside it.

mod plot;

use super::{Demo, Slider};
use crate::analysis::requests::Requests;
use crate::base::time::Span;
use crate::declarations::chart::sweep::{Sweep, valid};
use crate::declarations::chart::{Chart, ChartSource};
use crate::model::parameter::{self, Parameter, ParameterType, Value};
use crate::network::latency::scale;
use crate::registry;
use crate::scenario::Scenario;
use crate::scenario::resize::resized;
use crate::world::World;

/// The name of the chart.
pub const NAME: &str = "gain";

/// The chart of a slider's gain. The page draws it for the slider that was moved last.
pub const CHART: Chart = Chart {
    name: NAME,
    title: "Effect of a setting",
    question: "What does this setting change?",
    plot: ChartSource::Sweep(SWEEPS[0]),
};

/// The sweep for each slider, by the slider's index.
pub const SWEEPS: [Sweep; 4] = [sweep::<0>(), sweep::<1>(), sweep::<2>(), sweep::<3>()];

const fn sweep<const INDEX: usize>() -> Sweep {
    Sweep {
        adjustable: None,
        runs: |scenario| slider(scenario, INDEX).runs(scenario),
        can_stop: |_| false,
        measure: |world| slider(world.scenario(), INDEX).gain(world),
        plot: |scenario, runs, gains| {
            plot::slider_plot(slider(scenario, INDEX), scenario, runs, gains)
        },
    }
}

/// Returns the scenario's demo, or else its system's first. A system without demos does not offer
/// this chart.
fn demo(scenario: &Scenario) -> &'static Demo {
    super::find_demo(scenario).unwrap_or_else(|| &registry::system(scenario.spec.name).demos()[0])
}

/// Returns the demo's slider at `index`, or the first slider if there is none at that index.
///
/// # Panics
/// Panics if the system has no demo.
#[must_use]
pub fn slider(scenario: &Scenario, index: usize) -> &'static Slider {
    let sliders = demo(scenario).sliders;
    sliders.get(index).unwrap_or(&sliders[0])
}

/// Returns the scenario with only the faults that its demo is about, or `None` if it has no other
/// faults.
fn without_added_faults(scenario: &Scenario) -> Option<Scenario> {
    let is_premise = demo(scenario).is_premise;
    let mut premise_only = scenario.clone();
    premise_only
        .script
        .retain(|action| action.is_in_baseline() || is_premise(scenario, action));
    (premise_only.script.len() < scenario.script.len()).then(|| premise_only.unannotated())
}

impl Slider {
    fn role(&self, scenario: &Scenario) -> Option<usize> {
        scenario
            .spec
            .roles
            .iter()
            .position(|role| role.plural == self.name)
    }

    fn parameter(&self, scenario: &Scenario) -> Option<&'static Parameter> {
        let mut parameters = scenario
            .spec
            .parameters
            .iter()
            .chain(scenario.spec.workload);
        parameters.find(|parameter| parameter.name == self.name)
    }

    /// Returns the factor from the slider's unit to the stored value. A form field shows
    /// thousandths as a percentage.
    fn scale(&self) -> u16 {
        if self.name.ends_with("per_mille") {
            10
        } else {
            1
        }
    }

    /// Returns the slider's value in a scenario.
    #[must_use]
    pub fn value(&self, scenario: &Scenario) -> Option<f64> {
        if let Some(role) = self.role(scenario) {
            return Some(scenario.membership.count(role).into());
        }
        if self.name == Self::LATENCY {
            return Some(scale::mean(&scenario.latency).ms());
        }
        // Any other slider is a setting or a workload parameter, which may have a default that
        // depends on the scenario.
        let explicit = (scenario.settings.0.get(self.name)).or(scenario.workload.0.get(self.name));
        let usual =
            || (scenario.spec.derived_default)(self.name, &scenario.settings, &scenario.membership);
        match explicit.cloned().or_else(usual)? {
            Value::Number(number) => Some(number as f64 / f64::from(self.scale())),
            Value::Span(span) => Some(span.ms()),
            Value::Flag(is_on) => Some(is_on.into()),
            _ => None,
        }
    }

    /// Returns the scenario with the slider set to `value`.
    #[must_use]
    pub fn with(&self, scenario: &Scenario, value: u16) -> Scenario {
        if let Some(role) = self.role(scenario) {
            return resized(scenario, scenario.membership.with(role, value), &[]).0;
        }
        let spec = scenario.spec;
        let mut changed = scenario.clone();
        if self.name == Self::LATENCY {
            changed.latency = scale::with_mean(&scenario.latency, Span::from_ms(value.into()));
            return changed.with_timeouts_following(scenario);
        }
        // Convert the slider's value to the parameter's type, and store it in the workload or in
        // the settings.
        let value = self
            .parameter(scenario)
            .map(|parameter| match parameter.value_type {
                ParameterType::Span | ParameterType::Period => {
                    Value::Span(Span::from_ms(value.into()))
                }
                ParameterType::Flag => Value::Flag(value > 0),
                _ => Value::Number((value * self.scale()).into()),
            });
        if spec
            .workload
            .iter()
            .any(|parameter| parameter.name == self.name)
        {
            changed.workload = parameter::with(spec.workload, &scenario.workload, self.name, value);
        } else {
            changed.settings = spec.with(&scenario.settings, self.name, value);
        }
        changed
    }

    /// Returns the runs behind the slider's curve.
    ///
    /// For each seed, there is a run for each valid value and for the present value. The curve is
    /// therefore complete after the first seed. If the present run has added faults, it comes last,
    /// so that adding a fault leaves the other runs as they were.
    fn runs(&self, scenario: &Scenario) -> Vec<Scenario> {
        let premise_only = without_added_faults(scenario);
        let base = premise_only.as_ref().unwrap_or(scenario);
        let listed = self.values.iter().map(|value| self.with(base, *value));
        let mut points = Vec::from_iter(valid(listed));
        // Add the present value as a point, unless it is one of the listed values.
        let present_value = self.value(base);
        if present_value.is_some() && points.iter().all(|run| self.value(run) != present_value) {
            let place = points.partition_point(|run| self.value(run) < present_value);
            points.insert(place, base.clone());
        }
        let mut runs = Vec::new();
        for offset in 0..self.seeds {
            runs.extend(points.iter().map(|point| Scenario {
                seed: point.seed.wrapping_add(offset.into()),
                ..point.clone()
            }));
        }
        runs.extend(premise_only.is_some().then(|| scenario.clone()));
        runs
    }

    /// Measures the gain of a run, or returns NaN if it has none.
    ///
    /// If an added fault leaves requests unanswered, a metric that counts only the responses would
    /// flatter the run. The gain is then infinite.
    fn gain(&self, world: &dyn World) -> f64 {
        let metric = self.figures[0];
        if metric.omits_failures() && without_added_faults(world.scenario()).is_some() {
            let requests = Requests::of(world);
            if requests.answered < requests.asked {
                return f64::INFINITY;
            }
        }
        (metric.measure)(world).unwrap_or(f64::NAN)
    }
}
