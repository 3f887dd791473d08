//! Tests that a quantity has one value in the headline, in the captions of charts and as a metric.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::drawing::stage::HeadlineMetric;

use quorumscope_engine::registry;
use quorumscope_engine::world::{World, open};
use quorumscope_systems::presets;
use std::collections::BTreeSet;

/// The instants that are compared, in milliseconds. Few are round, so most lie between events.
const INSTANTS: [u64; 6] = [37, 385, 480, 1234, 2711, 6003];
/// A run is not followed beyond this many steps at a time.
const MAX_STEPS: u64 = 3000;

/// A number as it is written, with durations in milliseconds.
#[derive(Clone, Copy, Debug)]
struct Written {
    value: f64,
    /// The place value of the number's last digit.
    precision: f64,
    unit: Unit,
}

impl Written {
    /// Reads the number at the start of a text.
    fn read(text: &str) -> Option<Self> {
        let mut words = text
            .split(' ')
            .map(|part| part.trim_end_matches([',', '.']));
        let number = words.next()?;
        let unit = words.next().unwrap_or_default();
        let (scale, unit) = match unit {
            "ms" => (1.0, Unit::Ms),
            "s" => (1e3, Unit::Ms),
            "min" => (6e4, Unit::Ms),
            "%" => (1.0, Unit::Share),
            "/s" => (1.0, Unit::PerSecond),
            _ => (1.0, Unit::Count),
        };
        let decimals = number.split_once('.').map_or(0, |parts| parts.1.len());
        Some(Self {
            value: number.parse::<f64>().ok()? * scale,
            precision: scale / 10_f64.powi(decimals as i32),
            unit,
        })
    }

    /// Returns whether two numbers agree. Equally precise numbers must be equal. Otherwise, one
    /// must be a rounding of the other.
    fn agrees(self, other: Self) -> bool {
        let is_finer = self.precision != other.precision;
        let slack = if is_finer {
            self.precision.max(other.precision) / 2.0
        } else {
            0.0
        };
        (self.value - other.value).abs() <= slack + 1e-9
    }
}

/// Returns the label of a headline's metric, without the words that only say what period it covers.
fn quantity(figure: &HeadlineMetric) -> &str {
    let label = figure.label.trim_end_matches(" so far");
    label.trim_start_matches("overall ")
}

/// Returns the value on the tile of the metric that has this name and the unit of `shown`.
fn on_tile(world: &dyn World, name: &str, shown: Written) -> Option<Written> {
    let is_same = |metric: &&&Metric| {
        let is_named =
            metric.title.eq_ignore_ascii_case(name) || metric.name.replace('_', " ") == name;
        is_named && metric.unit == shown.unit
    };
    let metric = registry::system(world.scenario().spec.name)
        .metrics()
        .iter()
        .find(is_same)?;
    Written::read(&metric.unit.shown((metric.measure)(world)?))
}

/// Returns the number in this unit that follows a name in a caption, as in `the skew is 5 ms`.
fn in_caption(caption: &str, name: &str, unit: Unit) -> Option<Written> {
    let name = name
        .strip_prefix("mean ")
        .filter(|_| caption.starts_with("Mean"))
        .unwrap_or(name);
    let (_, rest) = caption.split_once(&format!(" {name} "))?;
    let found = Written::read(rest.trim_start_matches("is "))?;
    let is_rate = caption.contains("per second");
    (unit == if is_rate { Unit::PerSecond } else { found.unit }).then_some(found)
}

#[test]
fn a_figure_equals_its_metric_and_the_captions_that_name_it() {
    let mut differences = BTreeSet::new();
    let mut compared = BTreeSet::new();
    for preset in presets::known() {
        let mut world = open(&preset.scenario());
        let system = world.scenario().spec.name;
        for ms in INSTANTS {
            let goes_on = world.run_until(Time(ms * 1000), MAX_STEPS) && !world.ended();
            let captions = Vec::from_iter(registry::system(system).charts().iter().filter_map(
                |chart| match chart.plot {
                    ChartSource::Run(plot) => Some((chart.name, plot(&*world).caption)),
                    _ => None,
                },
            ));
            for figure in world.visuals().headline().figures {
                let (name, Some(shown)) = (quantity(&figure), Written::read(&figure.value.full))
                else {
                    continue;
                };
                let others = captions
                    .iter()
                    .map(|caption| (caption.0, in_caption(&caption.1, name, shown.unit)));
                for (place, other) in others.chain([("tile", on_tile(&*world, name, shown))]) {
                    compared.extend(other.map(|_| (system, format!("{name}, {place}"))));
                    if let Some(other) = other.filter(|other| !other.agrees(shown)) {
                        let preset = preset.name;
                        let shown = shown.value;
                        let other = other.value;
                        differences.insert(format!(
                            "{preset} at {ms} ms: {name} {shown}, {place} {other}"
                        ));
                    }
                }
            }
            if !goes_on {
                break;
            }
        }
    }
    assert!(differences.is_empty(), "{differences:#?}");
    // Check that these comparisons took place, so that rewording a label cannot silently disable
    // one.
    for expected in [
        "offered, rates",
        "goodput, rates",
        "hit ratio, shares",
        "hit ratio, tile",
        "largest skew, offsets",
        "messages per entry, tile",
    ] {
        assert!(
            compared.iter().any(|comparison| comparison.1 == expected),
            "{expected}: {compared:#?}"
        );
    }
    assert!(compared.len() >= 30, "{compared:#?}");
}
