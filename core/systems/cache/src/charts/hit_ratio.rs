//! The hit ratio chart: how GETs were served over time, beside the theoretical prediction.

use super::key;
use super::theory::{self, Prediction};
use crate::How;
use crate::spec::metrics::percentage;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::consistency::{of_run, stale};
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Look, Plot, Stroke, step,
};
use quorumscope_engine::declarations::metric::{Unit, issued_requests};

use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const HIT_RATIO: Chart = Chart::new("shares", ChartSource::Run(plot))
    .title("Hit ratio")
    .question("What share of GETs are cache hits?");

const MAX_POINTS: u64 = 40;
/// Each point averages over at least this many GETs, to limit noise.
const MIN_SAMPLE: u32 = 30;

/// The outcomes that get a curve.
const OUTCOMES: [(How, &str, Look); 4] = [
    (How::Hit, text!("hit"), Look::Main),
    (How::Coalesced, text!("coalesced"), Look::Second),
    (How::Miss, text!("miss"), Look::Warn),
    (How::Expired, "expired entry", Look::Good),
];

/// Returns the completion time and the result of each GET that has ended. The result is `None` if
/// the GET failed.
fn completed_gets(world: &dyn World) -> impl Iterator<Item = (Time, Option<u64>)> {
    let now = world.now();
    let gets = issued_requests(world).filter(|request| request.op.read);
    let ending = |one: &RequestRecord| match (one.response, one.failed) {
        (Some((at, result)), _) => Some((at, Some(result))),
        (None, Some((at, _))) => Some((at, None)),
        (None, None) => None,
    };
    gets.filter_map(ending).filter(move |(at, _)| *at <= now)
}

fn has_outcome(how: How, answer: Option<u64>) -> bool {
    answer.is_some_and(|result| how.is_outcome_of(result))
}

fn plot(world: &dyn World) -> Plot {
    let history = of_run(world);
    let stale_reads = stale(&history);
    let stale_reads: Vec<Time> = stale_reads
        .iter()
        .filter_map(|read| history[*read].returned)
        .collect();
    let expected = theory::predict(world.scenario());
    let mut curves = measured_curves(world, &stale_reads);
    curves.extend(
        expected
            .into_iter()
            .flat_map(|theory| predicted_curves(theory, world.now())),
    );
    Plot {
        caption: caption(world, stale_reads.len(), expected.is_some()),
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: text!("time"),
                unit: Unit::Ms,
            },
            y: Axis {
                title: "of recent GETs",
                unit: Unit::Share,
            },
            curves,
            marks: Vec::new(),
        }),
    }
}

/// Returns curves for the share of each outcome and of stale reads, as moving averages over at
/// least `MIN_SAMPLE` GETs.
fn measured_curves(world: &dyn World, stale_reads: &[Time]) -> Vec<Curve> {
    let now = world.now();
    let step_length = step(now.0, MAX_POINTS);
    // This closure counts, for each time step, the instants up to the end of that step.
    let cumulative = |instants: &mut dyn Iterator<Item = Time>| {
        let mut counts = vec![0_u32; (now.0.max(1).div_ceil(step_length) + 1) as usize];
        instants.for_each(|at| counts[at.0.max(1).div_ceil(step_length) as usize] += 1);
        for place in 1..counts.len() {
            counts[place] += counts[place - 1];
        }
        counts
    };
    let completed = cumulative(&mut completed_gets(world).map(|(at, _)| at));
    let curve = |name, look, instants: &mut dyn Iterator<Item = Time>| {
        let matching_counts = cumulative(instants);
        let point = |end: usize| {
            // The window starts at the latest step that leaves `MIN_SAMPLE` GETs in it, or else at
            // time zero.
            let valid_starts =
                completed[..end].partition_point(|count| count + MIN_SAMPLE <= completed[end]);
            let start = valid_starts.saturating_sub(1);
            let share = f64::from(matching_counts[end] - matching_counts[start])
                / f64::from(completed[end] - completed[start]);
            (Time(end as u64 * step_length).min(now).ms(), share)
        };
        let ends = (1..completed.len()).filter(|end| completed[*end] > 0);
        Curve {
            key: key(name, look),
            stroke: Stroke::Joined,
            points: ends.map(point).collect(),
        }
    };
    let mut curves: Vec<Curve> = Vec::new();
    for (how, name, look) in OUTCOMES {
        let matching = completed_gets(world).filter(|(_, answer)| has_outcome(how, *answer));
        curves.push(curve(name, look, &mut matching.map(|(at, _)| at)));
    }
    let failed = completed_gets(world).filter(|(_, answer)| answer.is_none());
    curves.push(curve(
        "no response",
        Look::Faint,
        &mut failed.map(|(at, _)| at),
    ));
    // Curves other than hit and miss are drawn only if they are ever nonzero.
    curves.retain(|one| matches!(one.key.name, "hit" | "miss") || is_nonzero(one));
    curves.push(curve(
        text!("stale"),
        Look::Bad,
        &mut stale_reads.iter().copied(),
    ));
    curves
}

fn is_nonzero(curve: &Curve) -> bool {
    curve.points.iter().any(|(_, share)| *share > 0.0)
}

/// Returns the steady-state predictions as horizontal lines.
fn predicted_curves(theory: Prediction, now: Time) -> impl Iterator<Item = Curve> {
    let lines = [
        (theory.hit, "hit, predicted", Look::Main),
        (theory.stale, "stale, predicted", Look::Bad),
    ];
    lines.into_iter().filter_map(move |(share, name, look)| {
        Some(Curve {
            key: key(name, look),
            stroke: Stroke::Theory,
            points: vec![(0.0, share?), (now.ms(), share?)],
        })
    })
}

/// Returns the caption, which gives the shares of hits, expired entries and stale reads, and counts
/// the failed GETs. The shares are of answered GETs only, as in the metrics.
fn caption(world: &dyn World, stale_reads: usize, has_prediction: bool) -> String {
    let count =
        |of: &dyn Fn(Option<u64>) -> bool| completed_gets(world).filter(|get| of(get.1)).count();
    let answered = count(&|result| result.is_some());
    let failed = count(&|result| result.is_none());
    if answered == 0 {
        return t!("No response yet.").into();
    }
    let [hits, expired] =
        [How::Hit, How::Expired].map(|how| count(&|result| has_outcome(how, result)));
    let share = |part| percentage(part, answered);
    let sentences = [
        Some(t!(
            "The hit ratio is {share} of {all:# answered GET|# answered GETs}.",
            share = share(hits),
            all = answered
        )),
        (expired > 0).then(|| {
            t!(
                "{share} were served an expired entry.",
                share = share(expired)
            )
        }),
        (stale_reads > 0).then(|| t!("{share} were stale.", share = share(stale_reads))),
        (failed > 0).then(|| t!("{failed:# GET|# GETs} got no response.", failed)),
        has_prediction.then(|| t!("Dashed lines: theoretical prediction.").into()),
    ];
    Vec::from_iter(sentences.into_iter().flatten()).join(" ")
}
