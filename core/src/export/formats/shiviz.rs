//! ShiViz export: a log with vector clocks, whose first line is the regex that parses it.
//!
//! Vector clocks count from the start of the time range, so a message sent before it carries no
//! clock. A system with scripted events has one entry per event.

use super::logical;
use crate::analysis::logical_time::timeline::Timeline;
use crate::analysis::space_time;
use crate::engine::base::problem::Problem;
use crate::engine::model::protocol::{Claim, Kind, NodeId};
use crate::engine::trace::{Event, EventKind, MessageId, Recipients};
use crate::engine::world::World;
use crate::export::writing::{arrows, names};
use crate::export::{Format, Stretch, Way, at_most};
use crate::t;
use std::collections::BTreeMap;
use std::fmt::Write;

pub(crate) const SHIVIZ: Format = Format {
    name: "shiviz",
    title: "Log with vector clocks (ShiViz)",
    says: "For ShiViz and other tools that derive the happened-before relation from logs.",
    mime: "text/plain",
    extension: "log",
    write: Way::Whole(write),
};

/// The parsing regex; the empty line after it declares a single execution.
const HEAD: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";
/// The maximum number of components in all vector clocks together.
const MOST: usize = 1_000_000;

type Clock = BTreeMap<NodeId, u64>;

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    if let Some(timeline) = Timeline::of(world)? {
        return write_own_events(world, &timeline, stretch);
    }
    let events = arrows::events(world, stretch);
    let told: Vec<(&Event, String)> = events
        .iter()
        .filter_map(|event| Some((event, tell(world, event)?)))
        .collect();
    let instants: Vec<_> = told.iter().map(|(event, _)| event.at).collect();
    at_most(MOST / world.nodes().max(1), "entries", &instants, stretch)?;
    let mut clocks = vec![Clock::new(); world.nodes()];
    let mut carried: BTreeMap<MessageId, Clock> = BTreeMap::new();
    let mut text = String::from(HEAD);
    for (event, says) in told {
        let clock = &mut clocks[event.node.index()];
        *clock.entry(event.node).or_default() += 1;
        match &event.what {
            EventKind::Sent { message, .. } => {
                carried.insert(*message, clock.clone());
            }
            EventKind::Delivered(transit) => {
                for (node, count) in carried.get(&transit.message).into_iter().flatten() {
                    let known = clock.entry(*node).or_default();
                    *known = (*known).max(*count);
                }
            }
            _ => {}
        }
        let host = names::short(world, event.node);
        let _ = writeln!(text, "{host} {}\n{says}", json(world, clock));
    }
    Ok(text)
}

/// ShiViz requires clocks that start at 1, so the timestamps of the whole run go in the entry text.
fn write_own_events(
    world: &dyn World,
    timeline: &Timeline,
    stretch: Stretch,
) -> Result<String, Problem> {
    let mut before = vec![0; world.nodes()];
    let all = timeline.events.iter();
    for event in all.clone().take_while(|event| event.at < stretch.from) {
        before[event.node.index()] += 1;
    }
    let events = all.filter(|event| stretch.holds(event.at));
    let instants: Vec<_> = events.clone().map(|event| event.at).collect();
    at_most(MOST / world.nodes().max(1), "entries", &instants, stretch)?;
    let mut text = String::from(HEAD);
    for event in events {
        let counts = event.vector.iter().zip(&before);
        let counts = counts.map(|(count, before)| count.saturating_sub(*before) as u64);
        let clock = (0..).map(NodeId).zip(counts);
        let _ = writeln!(
            text,
            "{} {}\n{} at {} ms, {}",
            names::short(world, event.node),
            json(world, &clock.filter(|(_, count)| *count > 0).collect()),
            logical::words(world, event, str::to_owned),
            event.at.ms(),
            logical::stamps(event)
        );
    }
    Ok(text)
}

fn json(world: &dyn World, clock: &Clock) -> String {
    let entry =
        |(node, count): (&NodeId, &u64)| format!("\"{}\":{count}", names::short(world, *node));
    let entries: Vec<String> = clock.iter().map(entry).collect();
    format!("{{{}}}", entries.join(","))
}

/// Describes an event, if it occurred at a node.
fn tell(world: &dyn World, event: &Event) -> Option<String> {
    let name = |kind: u8| -> &Kind { &world.kinds()[usize::from(kind)] };
    let what = match &event.what {
        EventKind::Sent {
            kind, label, to, ..
        } => {
            let to = match to {
                Recipients::One(node) => names::short(world, *node),
                all => format!("all {}", all.plural(&world.scenario().cast)),
            };
            format!("sends {} {} to {to}", name(*kind).name, label.sequence)
        }
        EventKind::Delivered(transit) => {
            let from = names::short(world, transit.from);
            let kind = name(transit.kind).name;
            format!("receives {kind} {} from {from}", transit.label.sequence)
        }
        EventKind::Broken { .. } | EventKind::Lifted(_) => return None,
        // The log is data: stages, timers and operations keep their identifiers.
        EventKind::Claimed(Claim::Reached { stage, label, .. }) => {
            let stage = world.scenario().spec.stages.get(usize::from(*stage))?;
            format!("{} {}", t(stage.name), label.sequence)
        }
        EventKind::TimerFired { timer } => t!("{timer} timer ran out", timer),
        _ => {
            space_time::Sign::of(event, world.scenario())?.node?;
            space_time::words(event, world.scenario(), world.properties())?.1
        }
    };
    Some(format!("{what} at {} ms", event.at.ms()))
}
