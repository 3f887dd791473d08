//! The hit ratio chart: how GETs were served over time, beside the theoretical prediction.

use super::key;
use super::theory::{self, Theory};
use crate::How;
use quorumscope_engine::analysis::chart::{
    Axis, Chart, Curve, Curves, Look, Plot, Shape, Source, Stroke, step,
};
use quorumscope_engine::analysis::metric::{Unit, asked};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::consistency::{of_run, stale};
use quorumscope_engine::text::template::{filled, list};
use quorumscope_engine::trace::event_log::Asked;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use std::iter;

pub(super) const SHARES: Chart = Chart {
    name: "shares",
    title: "Hit ratio",
    asks: "What share of GETs are cache hits?",
    plot: Source::Run(plot),
};

/// So many steps at most.
const STEPS: u64 = 40;
/// A share of fewer GETs than this shows chance, so a point reaches back until it has so many.
const SAMPLE: u32 = 30;

/// The ways that have a line of their own.
const WAYS: [(How, &str, Look); 4] = [
    (How::Hit, text!("hit"), Look::Main),
    (How::Waited, text!("coalesced"), Look::Second),
    (How::Miss, text!("miss"), Look::Warn),
    (How::Old, "expired entry", Look::Good),
];

/// When gets ended, and with what answer, if any.
fn ended(world: &dyn World) -> impl Iterator<Item = (Time, Option<u64>)> {
    let (now, gets) = (world.now(), asked(world).filter(|asked| asked.op.read));
    let end = |one: &Asked| match (one.answered, one.failed) {
        (Some((at, result)), _) => Some((at, Some(result))),
        (None, Some((at, _))) => Some((at, None)),
        (None, None) => None,
    };
    gets.filter_map(end).filter(move |(at, _)| *at <= now)
}

/// Whether an answer came about in this way.
fn made(how: How, answer: Option<u64>) -> bool {
    answer.is_some_and(|result| how.made(result))
}

fn plot(world: &dyn World) -> Plot {
    let history = of_run(world);
    let old = stale(&history);
    let old: Vec<Time> = old
        .iter()
        .filter_map(|read| history[*read].returned)
        .collect();
    let expected = theory::of(world.scenario());
    let mut curves = counted(world, &old);
    curves.extend(
        expected
            .into_iter()
            .flat_map(|theory| dashed(theory, world.now())),
    );
    Plot {
        says: says(world, old.len(), expected.is_some()),
        shape: Shape::Curves(Curves {
            tenfold: false,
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

/// The share of each way over time, and of old answers: a moving average over `SAMPLE` GETs or more.
fn counted(world: &dyn World, old: &[Time]) -> Vec<Curve> {
    let now = world.now();
    let length = step(now.0, STEPS);
    // How many there were before each step, and in all.
    let before = |instants: &mut dyn Iterator<Item = Time>| {
        let mut counts = vec![0_u32; (now.0.max(1).div_ceil(length) + 1) as usize];
        instants.for_each(|at| counts[at.0.max(1).div_ceil(length) as usize] += 1);
        for place in 1..counts.len() {
            counts[place] += counts[place - 1];
        }
        counts
    };
    let all = before(&mut ended(world).map(|(at, _)| at));
    let curve = |name, look, instants: &mut dyn Iterator<Item = Time>| {
        let some = before(instants);
        let point = |end: usize| {
            let enough = all[..end].partition_point(|count| count + SAMPLE <= all[end]);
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
    for (how, name, look) in WAYS {
        let such = ended(world).filter(|(_, answer)| made(how, *answer));
        curves.push(curve(name, look, &mut such.map(|(at, _)| at)));
    }
    let none = ended(world).filter(|(_, answer)| answer.is_none());
    curves.push(curve(
        "no response",
        Look::Faint,
        &mut none.map(|(at, _)| at),
    ));
    // The others are drawn only where they occur.
    curves.retain(|one| matches!(one.key.name, "hit" | "miss") || seen(one));
    curves.push(curve(text!("stale"), Look::Bad, &mut old.iter().copied()));
    curves
}

/// Whether a curve is ever above nothing.
fn seen(curve: &Curve) -> bool {
    curve.points.iter().any(|(_, share)| *share > 0.0)
}

/// What theory says, the same all the time.
fn dashed(theory: Theory, now: Time) -> impl Iterator<Item = Curve> {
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

fn says(world: &dyn World, old: usize, theory: bool) -> String {
    let count = |of: &dyn Fn(Option<u64>) -> bool| ended(world).filter(|one| of(one.1)).count();
    let all = count(&|_| true);
    let share = |part: usize| format!("{:.0} %", 100.0 * part as f64 / all as f64);
    let hits = share(count(&|answer| made(How::Hit, answer)));
    let rest = [
        (
            count(&|answer| made(How::Old, answer)),
            "{share} were served an expired entry",
        ),
        (count(&|answer| answer.is_none()), "{share} got no response"),
        (old, "{share} were stale reads"),
    ];
    let rest = rest.iter().filter(|(count, _)| *count > 0);
    let rest = rest.map(|(count, says)| filled(says, &[("share", &share(*count))]));
    let parts: Vec<String> = iter::once(t!("{share} were cache hits", share = hits))
        .chain(rest)
        .collect();
    let parts = list(&parts);
    match (all, theory) {
        (0, _) => t!("No response yet.").into(),
        (_, true) => t!(
            "Of {all} GETs, {parts}. Dashed lines: theoretical prediction.",
            all,
            parts
        ),
        (_, false) => t!("Of {all} GETs, {parts}.", all, parts),
    }
}
