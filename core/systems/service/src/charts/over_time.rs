//! The charts of the latency and of the number of rented servers, as they change during a run.

use crate::spec::RENTED;
use crate::{SERVERS, Service};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke, step,
};
use quorumscope_engine::declarations::metric::{Unit, issued_requests};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const LATENCY: Chart = Chart::new("latency-over-time", ChartSource::Run(latency))
    .title(text!("Latency over time"))
    .question(text!("When are responses slow?"));

pub(super) const RENTED_SERVERS: Chart = Chart::new("rented", ChartSource::Run(rented))
    .title(text!("Rented servers"))
    .question(text!("How many servers are billed?"));

/// The most points in the latency curve.
const MAX_POINTS: u64 = 200;

/// Returns a chart shape with a single curve over the time of the run.
fn curve(name: &'static str, y: Axis, stroke: Stroke, points: Vec<(f64, f64)>) -> ChartShape {
    let style = Look::Main;
    let key = Key { name, style };
    ChartShape::Curves(Curves {
        x: Axis {
            title: text!("time"),
            unit: Unit::Ms,
        },
        y,
        logarithmic: false,
        curves: vec![Curve {
            key,
            stroke,
            points,
        }],
        marks: Vec::new(),
    })
}

/// Plots the slowest response of each interval, at the time of its arrival.
fn latency(world: &dyn World) -> Plot {
    let now = world.now();
    let interval = step(now.0.max(1), MAX_POINTS);
    let mut slowest: Vec<Option<(Span, Time)>> = vec![None; (now.0 / interval + 1) as usize];
    for request in issued_requests(world) {
        if let Some((at, _)) = request.response.filter(|(at, _)| *at <= now) {
            let slot = &mut slowest[(at.0 / interval) as usize];
            *slot = (*slot).max(Some((at.since(request.at), at)));
        }
    }
    let responses = || slowest.iter().flatten();
    let caption = match responses().max() {
        Some((latency, at)) => t!(
            "The slowest response takes {latency}, and arrives at {time}.",
            latency = duration(*latency),
            time = duration(at.since(Time::ZERO))
        ),
        None => t!("No response has arrived yet.").into(),
    };
    let title = text!("milliseconds");
    let unit = Unit::Ms;
    let points = responses().map(|(latency, at)| (at.ms(), latency.ms()));
    let shape = curve(
        text!("slowest"),
        Axis { title, unit },
        Stroke::Joined,
        points.collect(),
    );
    Plot { caption, shape }
}

/// Plots the servers that the first load balancer pays for; the area below the curve is the bill.
fn rented(world: &dyn World) -> Plot {
    let mut sizes = match world
        .node_states::<Service>()
        .and_then(|nodes| nodes.first())
    {
        Some(Service::Balancer(balancer)) => balancer.rented_sizes().to_vec(),
        _ => Vec::new(),
    };
    if sizes.is_empty() {
        sizes.push((Span::ZERO, world.scenario().membership.count(SERVERS)));
    }
    let now = world.now().since(Time::ZERO);
    // Extend the last step to the present instant.
    sizes.extend(sizes.last().map(|(_, size)| (now, *size)));
    let points = sizes
        .iter()
        .map(|(at, size)| (now.min(*at).ms(), f64::from(*size)));
    let title = text!("servers");
    let unit = Unit::Count;
    let billed = (RENTED.measure)(world).unwrap_or_default();
    Plot {
        caption: t!(
            "The area below the curve is the bill: {count:# server-second|# server-seconds}.",
            count = (billed / 1000.0 + 0.5) as u64
        ),
        shape: curve(
            text!("rented"),
            Axis { title, unit },
            Stroke::Steps,
            points.collect(),
        ),
    }
}
