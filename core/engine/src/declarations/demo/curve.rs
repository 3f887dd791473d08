//! The chart of a slider's gain, with one whole run for each of its values.

use super::Slider;
use crate::base::time::Span;
use crate::declarations::chart::sweep::{Sweep, valid};
use crate::declarations::chart::{
    Axis, Chart, Curve, Curves, Key, Look, Plot, Shape, Source, Stroke,
};
use crate::declarations::metric::Unit;
use crate::model::knob::{self, Parameter, ParameterType, Value};
use crate::scenario::Scenario;
use crate::scenario::resize::resized;
use crate::text::language::numeral;
use crate::{t, text};

/// The name of the chart.
pub const NAME: &str = "gain";

/// The chart. The page draws it for the slider that has moved last.
pub const CHART: Chart = Chart {
    name: NAME,
    title: "Gain by setting",
    asks: "What does this setting change?",
    plot: Source::Sweep(SWEEPS[0]),
};

/// The sweep of each of the three sliders.
pub const SWEEPS: [Sweep; 3] = [sweep::<0>(), sweep::<1>(), sweep::<2>()];

const fn sweep<const INDEX: usize>() -> Sweep {
    Sweep {
        turn: None,
        runs: |scenario| slider(scenario, INDEX).runs(scenario),
        enough: |_| false,
        measure: |world| {
            (slider(world.scenario(), INDEX).figures[0].measure)(world).unwrap_or(f64::NAN)
        },
        plot: |scenario, runs, gains| slider(scenario, INDEX).plot(scenario, runs, gains),
    }
}

/// A slider of a scenario's demo, or else of its system's first.
///
/// # Panics
/// If the system has no demo. Such a system does not list the chart.
#[must_use]
pub fn slider(scenario: &Scenario, index: usize) -> &'static Slider {
    &super::of(scenario)
        .unwrap_or_else(|| &super::all(scenario.spec.name)[0])
        .sliders[index]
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
        let mut all = scenario.spec.knobs.iter().chain(scenario.spec.workload);
        all.find(|parameter| parameter.name == self.name)
    }

    /// A field shows thousandths as percent.
    fn scale(&self) -> u16 {
        if self.name.ends_with("per_mille") {
            10
        } else {
            1
        }
    }

    /// Its value in a scenario.
    #[must_use]
    pub fn value(&self, scenario: &Scenario) -> Option<f64> {
        if let Some(role) = self.role(scenario) {
            return Some(scenario.cast.count(role).into());
        }
        let given = (scenario.settings.0.get(self.name)).or(scenario.workload.0.get(self.name));
        let usual = || (scenario.spec.meant)(self.name, &scenario.settings, &scenario.cast);
        match given.cloned().or_else(usual)? {
            Value::Number(number) => Some(number as f64 / f64::from(self.scale())),
            Value::Span(span) => Some(span.ms()),
            Value::Flag(is_on) => Some(is_on.into()),
            _ => None,
        }
    }

    /// The scenario with another value.
    #[must_use]
    pub fn with(&self, scenario: &Scenario, value: u16) -> Scenario {
        if let Some(role) = self.role(scenario) {
            return resized(scenario, scenario.cast.with(role, value), &[]).0;
        }
        let value = self
            .parameter(scenario)
            .map(|parameter| match parameter.takes {
                ParameterType::Span | ParameterType::Period => {
                    Value::Span(Span::from_ms(value.into()))
                }
                ParameterType::Flag => Value::Flag(value > 0),
                _ => Value::Number((value * self.scale()).into()),
            });
        let (spec, mut changed) = (scenario.spec, scenario.clone());
        if spec
            .workload
            .iter()
            .any(|parameter| parameter.name == self.name)
        {
            changed.workload = knob::with(spec.workload, &scenario.workload, self.name, value);
        } else {
            changed.settings = spec.with(&scenario.settings, self.name, value);
        }
        changed
    }

    /// A run for each valid value, and for the present one.
    fn runs(&self, scenario: &Scenario) -> Vec<Scenario> {
        let mut runs = Vec::from_iter(valid(
            self.values.iter().map(|value| self.with(scenario, *value)),
        ));
        let present = self.value(scenario);
        if present.is_some() && runs.iter().all(|run| self.value(run) != present) {
            let place = runs.partition_point(|run| self.value(run) < present);
            runs.insert(place, scenario.clone());
        }
        runs
    }

    fn plot(&self, scenario: &Scenario, runs: &[Scenario], gains: &[f64]) -> Plot {
        let curve = |stroke, name, look, value: &dyn Fn(usize) -> Option<f64>| Curve {
            key: Key { name, look },
            stroke,
            points: Vec::from_iter(
                (0..runs.len()).filter_map(|index| self.value(&runs[index]).zip(value(index))),
            ),
        };
        let measured = |index: usize| gains.get(index).copied().filter(|gain| gain.is_finite());
        let predicted = |index: usize| self.closed_form?.value(&runs[index]);
        let mut curves = vec![curve(
            Stroke::Joined,
            text!("measured"),
            Look::Main,
            &measured,
        )];
        let theory = curve(
            Stroke::Theory,
            text!("closed form"),
            Look::Second,
            &predicted,
        );
        curves.extend(Some(theory).filter(|curve| !curve.points.is_empty()));
        let parameter = self.parameter(scenario);
        let role = self
            .role(scenario)
            .map(|role| scenario.spec.roles[role].title);
        let title = role.or(parameter.map(|it| it.title)).unwrap_or_default();
        let (unit, gain) = (
            if self.name.ends_with("_ms") {
                Unit::Ms
            } else {
                Unit::Count
            },
            self.figures[0],
        );
        let mark = |value: f64| {
            let number = numeral(&Unit::Count.shown(value));
            let shown = match parameter.map(|it| it.takes) {
                Some(ParameterType::Flag) => if value > 0.0 { t!("Yes") } else { t!("No") }.into(),
                _ if self.scale() > 1 => format!("{number} %"),
                _ => format!("{number} {}", unit.sign()),
            };
            (value, format!("{}: {}", t(title), shown.trim_end()))
        };
        Plot {
            says: t!(
                "“{metric}” against “{title}”, with one whole run for each point.",
                metric = t(gain.title),
                title = t(title)
            ),
            shape: Shape::Curves(Curves {
                x: Axis { title, unit },
                y: Axis {
                    title: gain.title,
                    unit: gain.unit,
                },
                tenfold: false,
                curves,
                marks: Vec::from_iter(self.value(scenario).map(mark)),
            }),
        }
    }
}
