//! The message complexity chart, which compares how many messages a decision takes as the cluster
//! grows.
//!
//! For each loaded system and cluster size, the chart makes one run with a decision and one
//! without. The difference in their message counts is drawn beside the theoretical prediction.

use crate::declarations::chart::sweep::Sweep;
use crate::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke,
};
use crate::declarations::comparable::family;
use crate::declarations::metric::Unit;
use crate::model::spec::Spec;
use crate::registry;
use crate::scenario::Scenario;
use crate::{t, text};

/// The message complexity chart, for systems that define a decision.
pub const COST: Chart = Chart {
    name: "cost",
    title: "Message complexity",
    question: "How many messages does one decision take as the cluster grows?",
    plot: ChartSource::Sweep(Sweep {
        adjustable: None,
        runs,
        can_stop: |_| false,
        measure: |world| world.stats().total_sent() as f64,
        plot,
    }),
};

/// The cluster sizes to measure.
const SIZES: [u16; 7] = [4, 7, 10, 13, 19, 25, 31];
const STYLES: [Look; 6] = [
    Look::Main,
    Look::Bad,
    Look::Second,
    Look::Warn,
    Look::Good,
    Look::Faint,
];

/// Returns the scenario's system and the other loaded systems that define a decision, each with its
/// style.
///
/// A system that belongs to a family is compared only with that family. In the chart of any other
/// system, the members of a family share one style.
fn compared_systems(scenario: &Scenario) -> Vec<(&'static Spec, Look)> {
    let own_family = family(scenario.spec.name);
    let mut styles = STYLES.into_iter().skip(1);
    let mut systems = vec![(scenario.spec, STYLES[0])];
    for spec in registry::known() {
        let is_wanted = own_family.is_empty() || own_family.contains(&spec.name);
        if !is_wanted || spec.decision.is_none() || spec.name == scenario.spec.name {
            continue;
        }
        // Reuse the style of a relative that is already listed, or else take the next style. A
        // system is left out if no style remains.
        let relatives = family(spec.name);
        let mut earlier = systems.iter().filter(|_| own_family.is_empty());
        let listed_relative = earlier.find(|(other, _)| relatives.contains(&other.name));
        let look = listed_relative
            .map(|(_, look)| *look)
            .or_else(|| styles.next());
        systems.extend(look.map(|look| (spec, look)));
    }
    systems
}

/// Returns two runs for each system and size: one with a decision, and a baseline without.
fn runs(scenario: &Scenario) -> Vec<Scenario> {
    let of = |(spec, _): (&'static Spec, Look)| {
        let runs = |nodes| spec.decision?.runs(nodes);
        SIZES.into_iter().filter_map(runs).flatten()
    };
    compared_systems(scenario)
        .into_iter()
        .flat_map(of)
        .collect()
}

/// Plots a measured and a theoretical curve for each system, from the measurements made so far.
fn plot(scenario: &Scenario, runs: &[Scenario], measurements: &[f64]) -> Plot {
    let mut curves: Vec<Curve> = Vec::new();
    let mut formulas = Vec::new();
    for (spec, style) in compared_systems(scenario) {
        let Some(decision) = spec.decision else {
            continue;
        };
        // The runs come in pairs. Subtracting the baseline leaves the messages of one decision.
        let pairs = runs.chunks(2).zip(measurements.chunks(2));
        let system_pairs =
            pairs.filter(|(runs, measurements)| runs[0].spec == spec && measurements.len() == 2);
        let nodes = |run: &Scenario| run.membership.peers().len() as u16;
        let measured = system_pairs.map(|(runs, measurements)| {
            (nodes(&runs[0]).into(), measurements[0] - measurements[1])
        });
        let theory = runs.iter().filter(|run| run.spec == spec).step_by(2);
        let theory = theory.map(|run| (nodes(run).into(), (decision.messages)(nodes(run))));
        let curve = |stroke, points| Curve {
            key: Key {
                name: spec.name,
                style,
            },
            stroke,
            points,
        };
        // A longer caption leaves less room for the chart, so list only one formula for each style.
        if curves.iter().all(|curve| curve.key.style != style) {
            formulas.push(format!("{}: {}", spec.name, t(decision.formula)));
        }
        curves.push(curve(Stroke::Joined, measured.collect()));
        curves.push(curve(Stroke::Theory, theory.collect()));
    }
    Plot {
        caption: if measurements.len() == runs.len() {
            t!(
                "Messages per decision with n nodes. {formulas}.",
                formulas = formulas.join(". ")
            )
        } else {
            t!("Counting the messages of fault-free runs with one decision.").into()
        },
        shape: ChartShape::Curves(Curves {
            // A linear scale shows the difference between linear and quadratic growth within a
            // family, but has no room for a wider range.
            logarithmic: family(scenario.spec.name).is_empty(),
            x: Axis {
                title: "n",
                unit: Unit::Count,
            },
            y: Axis {
                title: text!("messages"),
                unit: Unit::Count,
            },
            curves,
            marks: vec![(
                scenario.membership.peers().len() as f64,
                t!("this run").into(),
            )],
        }),
    }
}
