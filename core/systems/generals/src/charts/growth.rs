//! The chart of message complexity against the number of traitors tolerated. For each algorithm, it
//! shows the messages counted in real runs beside the formula's prediction.

use super::key;
use crate::spec::{self, Algorithm, messages, settings};
use quorumscope_engine::declarations::chart::sweep::{Sweep, valid};
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Look, Plot, Stroke,
};
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};

pub(super) const GROWTH: Chart = Chart::new(
    "growth",
    ChartSource::Sweep(Sweep {
        adjustable: None,
        runs,
        can_stop: |_| false,
        measure: |world| world.stats().total_sent() as f64,
        plot,
    }),
)
.title("Message complexity")
.question("How many messages does each additional traitor cost?");

/// The largest m in the chart. With more traitors, OM(m) would take over 100,000 messages.
const MAX_TRAITORS: u16 = 3;
const ALGORITHMS: [(Algorithm, &str, &str, Look); 3] = [
    (Algorithm::Om, "om", "OM", Look::Bad),
    (Algorithm::Sm, "sm", "SM", Look::Main),
    (Algorithm::King3, "king3", text!("phase king"), Look::Second),
];

/// Returns the scenarios to measure: for each algorithm and each m, a run of 3m + 1 loyal generals.
fn runs(scenario: &Scenario) -> Vec<Scenario> {
    let run = |name: &'static str, m: u16| {
        let spec: &Spec = scenario.spec;
        let settings = spec.with(&spec.defaults(), "algorithm", Some(Value::Name(name)));
        Scenario {
            membership: scenario.membership.with(0, 3 * m + 1),
            settings: spec.with(&settings, settings::M.name, Some(Value::Number(m.into()))),
            script: Vec::new(),
            ..scenario.clone()
        }
    };
    let scenarios = ALGORITHMS
        .iter()
        .flat_map(|(_, name, ..)| (1..=MAX_TRAITORS).map(move |m| run(name, m)));
    valid(scenarios).collect()
}

/// Draws a measured and a predicted curve for each algorithm. `measured` holds the messages sent in
/// each of the `runs`.
fn plot(_: &Scenario, runs: &[Scenario], measured: &[f64]) -> Plot {
    let mut curves = Vec::new();
    for (algorithm, _, name, look) in ALGORITHMS {
        let settings = |run: &Scenario| spec::settings(&run.settings, &run.membership);
        let of = |run: &&Scenario| settings(run).algorithm == algorithm;
        let traitors = |run: &Scenario| f64::from(settings(run).m);
        let formula = runs.iter().filter(of).map(|run| {
            let predicted = messages(algorithm, run.membership.total(), settings(run).m);
            (traitors(run), predicted as f64)
        });
        let counted = runs.iter().zip(measured).filter(|(run, _)| of(run));
        let counted = counted.map(|(run, sent)| (traitors(run), *sent));
        let curve = |stroke, points| Curve {
            key: key(name, look),
            stroke,
            points,
        };
        curves.push(curve(Stroke::Joined, counted.collect::<Vec<_>>()));
        curves.push(curve(Stroke::Theory, formula.collect()));
    }
    // The runs are grouped by algorithm, and the last run of each group has the most traitors.
    let last = |algorithm_index: usize| {
        measured.get(algorithm_index * usize::from(MAX_TRAITORS) + usize::from(MAX_TRAITORS) - 1)
    };
    Plot {
        caption: match (last(0), last(1), last(2)) {
            (Some(oral), Some(signed), Some(phase_king)) => t!(
                "Tolerating {traitors} traitors takes {mouth} oral messages (OM), {kings} messages with \
                    phase king and {seals} signed messages (SM), as the formulas predict.",
                traitors = MAX_TRAITORS,
                mouth = oral,
                kings = phase_king,
                seals = signed
            ),
            _ => t!("Counting messages in runs without traitors.").into(),
        },
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: "traitors tolerated",
                unit: Unit::Count,
            },
            y: Axis {
                title: text!("messages"),
                unit: Unit::Count,
            },
            curves,
            marks: Vec::new(),
        }),
    }
}
