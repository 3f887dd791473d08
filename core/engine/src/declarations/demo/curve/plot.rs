//! Plots the results of a slider's runs, as a curve, or as bars if the slider has only two values.

use super::without_added_faults;
use crate::declarations::chart::{
    Axis, Bars, ChartShape, Curve, Curves, Head, Key, Look, Plot, Stroke,
};
use crate::declarations::demo::Slider;
use crate::declarations::metric::Unit;
use crate::model::parameter::ParameterType;
use crate::scenario::{Scenario, top_level};
use crate::text::language::numeral;
use crate::{t, text};

const MEASURED: Key = Key {
    name: text!("measured"),
    style: Look::Main,
};
const PREDICTED: Key = Key {
    name: text!("closed form"),
    style: Look::Second,
};
const PRESENT: Key = Key {
    name: text!("this run"),
    style: Look::Warn,
};

/// The results so far of the runs that `Slider::runs` lists.
struct SliderResults<'a> {
    slider: &'a Slider,
    scenario: &'a Scenario,
    /// The runs of the first seed, of which there is one for each point.
    points: &'a [Scenario],
    /// The gains of the curve's runs, seed after seed.
    gains: &'a [f64],
    has_added_faults: bool,
    /// The gain of the run on the stage, if that run is not itself a point of the curve.
    present: Option<f64>,
}

/// Plots a slider's effect. `gains` holds the results so far, in the same order as `runs`.
pub(super) fn slider_plot(
    slider: &Slider,
    scenario: &Scenario,
    runs: &[Scenario],
    gains: &[f64],
) -> Plot {
    let has_added_faults = without_added_faults(scenario).is_some();
    let curve_runs = runs.len() - usize::from(has_added_faults);
    let points = &runs[..curve_runs / usize::from(slider.seeds)];
    // A run with added faults follows the curve's runs. Any other run needs its own mark only if
    // the points are means of several seeds.
    let present_index = if has_added_faults {
        Some(curve_runs)
    } else {
        let is_present = |run: &Scenario| slider.value(run) == slider.value(scenario);
        let index = points.iter().position(is_present);
        index.filter(|_| slider.seeds > 1)
    };
    let results = SliderResults {
        slider,
        scenario,
        points,
        gains: &gains[..curve_runs.min(gains.len())],
        has_added_faults,
        present: present_index.and_then(|index| gains.get(index).copied()),
    };
    Plot {
        caption: results.caption(),
        shape: if points.len() == 2 {
            ChartShape::Bars(results.bars())
        } else {
            ChartShape::Curves(results.curves())
        },
    }
}

impl SliderResults<'_> {
    /// Returns the setting's value at a point, and the mean of the point's finite gains.
    fn point(&self, index: usize) -> Option<(f64, f64)> {
        let seed_gains = self.gains.iter().skip(index).step_by(self.points.len());
        let finite = seed_gains.filter(|gain| gain.is_finite());
        let count = finite.clone().count();
        let mean = (count > 0).then(|| finite.sum::<f64>() / count as f64);
        self.slider.value(&self.points[index]).zip(mean)
    }

    fn measured(&self) -> Vec<(f64, f64)> {
        Vec::from_iter((0..self.points.len()).filter_map(|index| self.point(index)))
    }

    /// Returns the axis for the slider's setting.
    fn setting(&self) -> Axis {
        let Self {
            slider, scenario, ..
        } = self;
        let role = slider.role(scenario);
        // The slider sets a role's count, a parameter or a top-level field of the scenario.
        let title = role
            .map(|role| scenario.spec.roles[role].title)
            .or_else(|| Some(slider.parameter(scenario)?.title))
            .or_else(|| Some(top_level::find(slider.name)?.title));
        let is_time = slider.name.ends_with("_ms") || slider.name == Slider::LATENCY;
        Axis {
            title: title.unwrap_or_default(),
            unit: if is_time { Unit::Ms } else { Unit::Count },
        }
    }

    /// Returns the axis for the slider's gain.
    fn gain(&self) -> Axis {
        let metric = self.slider.figures[0];
        Axis {
            title: metric.title,
            unit: metric.unit,
        }
    }

    /// Formats a value of the setting, preceded by the setting's title.
    fn label(&self, value: f64) -> String {
        let setting = self.setting();
        let number = numeral(&Unit::Count.shown(value));
        let parameter = self.slider.parameter(self.scenario);
        let shown = match parameter.map(|parameter| parameter.value_type) {
            Some(ParameterType::Flag) => if value > 0.0 { t!("Yes") } else { t!("No") }.into(),
            _ if self.slider.scale() > 1 => format!("{number} %"),
            _ => format!("{number} {}", setting.unit.sign()),
        };
        format!("{}: {}", t(setting.title), shown.trim_end())
    }

    fn caption(&self) -> String {
        let metric = t(self.gain().title);
        let title = t(self.setting().title);
        match self.slider.seeds {
            1 => t!(
                "“{metric}” against “{title}”, with one whole run for each point.",
                metric,
                title
            ),
            seeds => t!(
                "“{metric}” against “{title}”. Each point is the mean of {seeds} runs.",
                metric,
                title,
                seeds
            ),
        }
    }

    /// Returns the name of a curve that leaves out the added faults. The plural matters, because the
    /// line above the caption says "without the fault" for a run that lacks only the latest one.
    fn name_without_faults(&self) -> &'static str {
        let failures = |run: &Scenario| {
            let script = run.script.iter();
            script.filter(|action| action.is_failure()).count()
        };
        let kept = without_added_faults(self.scenario).map_or(0, |run| failures(&run));
        if failures(self.scenario) > kept + 1 {
            text!("without the faults")
        } else {
            text!("without the fault")
        }
    }

    /// Builds the measured curve, the prediction if there is one, and a mark for the present run.
    fn curves(&self) -> Curves {
        let value = self.slider.value(self.scenario);
        let predicted = self.points.iter().filter_map(|run| {
            let gain = self.slider.closed_form?.value(run);
            self.slider.value(run).zip(gain)
        });
        let present = value.zip(self.present.filter(|gain| gain.is_finite()));
        let curve = |key, stroke, points| Curve {
            key,
            stroke,
            points,
        };
        let theory = curve(PREDICTED, Stroke::Theory, predicted.collect());
        let key = if self.has_added_faults {
            Key {
                name: self.name_without_faults(),
                ..MEASURED
            }
        } else {
            MEASURED
        };
        let mut curves = vec![curve(key, Stroke::Joined, self.measured())];
        curves.extend(Some(theory).filter(|theory| !theory.points.is_empty()));
        // Add this curve even without a point, because it shows that the run on the stage is not
        // part of the measured curve.
        if self.has_added_faults || present.is_some() {
            curves.push(curve(PRESENT, Stroke::Joined, Vec::from_iter(present)));
        }
        let mark = |value: f64| {
            let label = self.label(value);
            if self.present.is_some_and(f64::is_infinite) {
                return (value, t!("{label} (this run fails)", label));
            }
            (value, label)
        };
        Curves {
            x: self.setting(),
            y: self.gain(),
            logarithmic: false,
            curves,
            marks: Vec::from_iter(value.map(mark)),
        }
    }

    /// Builds a bar for each of the two values. The run on the stage gets a third bar if it has
    /// added faults, or if the first two bars are means of several runs.
    fn bars(&self) -> Bars {
        let present_value = self.slider.value(self.scenario);
        let bar = |name: String, gain: f64| {
            // Write the value as a note too, because a bar of length zero would show nothing.
            let head = Head {
                name,
                note: numeral(&self.gain().unit.shown(gain)),
                ..Head::default()
            };
            (head, vec![gain])
        };
        let has_own_bar = self.has_added_faults || self.slider.seeds > 1;
        let mut rows = Vec::from_iter(self.measured().into_iter().map(|(value, gain)| {
            let label = self.label(value);
            if Some(value) == present_value && !has_own_bar {
                return bar(t!("{label} (this run)", label), gain);
            }
            bar(label, gain)
        }));
        if let Some(gain) = self.present.filter(|gain| gain.is_finite()) {
            if self.has_added_faults {
                rows.push(bar(t!("With the fault (this run)").into(), gain));
            } else if let Some(value) = present_value {
                let label = self.label(value);
                rows.push(bar(t!("{label} (this run)", label), gain));
            }
        }
        Bars {
            axis: self.gain(),
            keys: vec![Key {
                name: self.gain().title,
                ..MEASURED
            }],
            stacked: false,
            rows,
        }
    }
}
