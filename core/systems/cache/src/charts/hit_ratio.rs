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
    let gets = issued_requests(world).filter(|asked| asked.op.read);
    let end = |one: &RequestRecord| match (one.response, one.failed) {
        (Some((at, result)), _) => Some((at, Some(result))),
        (None, Some((at, _))) => Some((at, None)),
        (None, None) => None,
    };
    gets.filter_map(end).filter(move |(at, _)| *at <= now)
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
    let length = step(now.0, MAX_POINTS);
    // Cumulative counts per time step.
    let cumulative = |instants: &mut dyn Iterator<Item = Time>| {
        let mut counts = vec![0_u32; (now.0.max(1).div_ceil(length) + 1) as usize];
        instants.for_each(|at| counts[at.0.max(1).div_ceil(length) as usize] += 1);
        for place in 1..counts.len() {
            counts[place] += counts[place - 1];
        }
        counts
    };
    let all = cumulative(&mut completed_gets(world).map(|(at, _)| at));
    let curve = |name, look, instants: &mut dyn Iterator<Item = Time>| {
        let some = cumulative(instants);
        let point = |end: usize| {
            let enough = all[..end].partition_point(|count| count + MIN_SAMPLE <= all[end]);
            let start = enough.saturating_sub(1);
            let share = f64::from(some[end] - some[start]) / f64::from(all[end] - all[start]);
            (Time(end as u64 * length).min(now).ms(), share)
        };
        let ends = (1..all.len()).filter(|end| all[*end] > 0);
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
    let none = completed_gets(world).filter(|(_, answer)| answer.is_none());
    curves.push(curve(
        "no response",
        Look::Faint,
        &mut none.map(|(at, _)| at),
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
/// the failed GETs. The shares are of answered GETs only, as in the metrics. `theory` says whether
/// predictions are drawn.
fn caption(world: &dyn World, stale_reads: usize, theory: bool) -> String {
    let count =
        |of: &dyn Fn(Option<u64>) -> bool| completed_gets(world).filter(|one| of(one.1)).count();
    let all = count(&|result| result.is_some());
    let failed = count(&|result| result.is_none());
    if all == 0 {
        return t!("No response yet.").into();
    }
    let [hits, expired] =
        [How::Hit, How::Expired].map(|how| count(&|result| has_outcome(how, result)));
    let share = |part| percentage(part, all);
    let sentences = [
        Some(t!(
            "The hit ratio is {share} of {all:# answered GET|# answered GETs}.",
            share = share(hits),
            all
        )),
        (expired > 0).then(|| {
            t!(
                "{share} were served an expired entry.",
                share = share(expired)
            )
        }),
        (stale_reads > 0).then(|| t!("{share} were stale.", share = share(stale_reads))),
        (failed > 0).then(|| t!("{failed:# GET|# GETs} got no response.", failed)),
        theory.then(|| t!("Dashed lines: theoretical prediction.").into()),
    ];
    Vec::from_iter(sentences.into_iter().flatten()).join(" ")
}
