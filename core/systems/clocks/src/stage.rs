//! Describes how the stage shows clock synchronization.
//!
//! The sources of time stand in the top row, with the nodes that follow them below. The headline
//! gives the skew and the offset of the clocks, and warns when nodes cannot synchronize. Messages
//! are labelled with the timestamps that they carry.
//!
//! This file also has the helpers that the cards, the conclusion and the reported state share.

mod card;
pub(crate) mod conclusion;
mod state;

use super::polling::SyncFailure;
use super::spec::{Mode, SERVERS, SPEC, skew_and_offset};
use super::{ClockNode, Config, Msg};
use crate::spec::settings::{MODE, PERIOD_MS, SLEW, SPREAD_MS};
pub(super) use card::main_value;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, Link, MessageLabel, Observer, Staging,
    Text, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use std::ops::Range;

pub(super) const STAGING: Staging<ClockNode> = Staging {
    arrangement,
    headline,
    card: card::card,
    label,
    state: state::state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("drift-and-resync"),
    speed: Some(35.0),
    thumbnail_ms: 70,
    panel: OpeningPanel::Chart(1),
    settings: &[
        MODE.name,
        PERIOD_MS.name,
        "latency",
        SPREAD_MS.name,
        SLEW.name,
        "nodes",
    ],
};

type Run<'a> = Observer<'a, ClockNode>;

fn settings<'a>(run: &Run<'a>) -> &'a Config {
    &run.node(NodeId(0)).context.settings
}

/// Returns the sources of time: the nodes from which the others set their clocks.
fn sources(run: &Run<'_>) -> Range<u16> {
    match settings(run).mode {
        Mode::None => 0..0,
        Mode::Ntp => run.membership().nodes_of(SERVERS),
        Mode::Cristian | Mode::Berkeley => 0..1,
    }
}

/// Returns the nodes that synchronize to a source of time, which are drawn below the sources.
fn followers(run: &Run<'_>) -> Range<u16> {
    match settings(run).mode {
        Mode::Berkeley => 1..run.membership().total(),
        _ => run.membership().count(SERVERS)..run.membership().total(),
    }
}

/// Returns how far a node's clock is ahead of true time, in microseconds.
fn offset(run: &Run<'_>, node: NodeId) -> i64 {
    run.world.node_status(node).ahead + run.node(node).offset
}

/// Returns the largest error that a node believes its clock to have, including what it has yet to
/// slew away.
fn error_bound(node: &ClockNode) -> Option<Span> {
    Some(node.error_bound? + Span(node.slew_remaining.unsigned_abs()))
}

/// Returns whether a clock is further from true time than its node believes. Always false for the
/// Berkeley algorithm, which does not aim at true time.
fn out_of_bounds(run: &Run<'_>, node: NodeId) -> bool {
    let bound = error_bound(run.node(node)).unwrap_or_default();
    settings(run).mode != Mode::Berkeley && offset(run, node).unsigned_abs() > bound.0
}

/// Formats a difference between clocks with its sign, such as `+240 ms`.
fn signed(micros: i64) -> String {
    let sign = match micros {
        ..0 => "−",
        0 => "",
        1.. => "+",
    };
    format!("{sign}{}", duration(Span(micros.unsigned_abs())))
}

/// Returns the reading of a node's monotonic clock, in microseconds.
fn steady(run: &Run<'_>, node: NodeId) -> i64 {
    let status = run.world.node_status(node);
    run.now().0 as i64 + status.ahead - status.set_ahead
}

/// Returns why a node cannot synchronize, or `None` if the node is down or no failure is known.
fn sync_failure(run: &Run<'_>, node: NodeId) -> Option<SyncFailure> {
    let sync_failure = run.node(node).sync_failure(steady(run, node));
    sync_failure.filter(|_| run.world.node_status(node).up)
}

/// Formats a clock reading in two parts: hours and minutes, such as `12:00`, and seconds, such as
/// `:01.080`. `point` is the decimal sign. A run starts at noon unless a time of day is given.
fn clock_face(run: &Run<'_>, micros: i64, point: &str) -> (String, String) {
    /// The length of a day, in milliseconds.
    const DAY: i64 = 86_400_000;
    let start = settings(run).time_of_day;
    let start = start.map_or(DAY / 2, |start| start.0 as i64 / 1000);
    let ms = (micros.div_euclid(1000) + start).rem_euclid(DAY);
    (
        format!("{:02}:{:02}", ms / 3_600_000, ms / 60_000 % 60),
        format!(":{:02}{point}{:03}", ms / 1000 % 60, ms % 1000),
    )
}

/// Formats a clock reading as a time of day, such as `12:00:01.080`. The short form has only the
/// seconds.
fn time_of_day(run: &Run<'_>, micros: i64) -> Text {
    let (minutes, seconds) = clock_face(run, micros, t!("."));
    Text::from(format!("{minutes}{seconds}")).or(seconds)
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    const WIDTH: u16 = 190;
    let followers = followers(run);
    let mut links = Vec::new();
    for source in sources(run) {
        links.extend(followers.clone().map(|node| Link {
            ends: (NodeId(source), NodeId(node)),
            label: String::new(),
        }));
    }
    let tiers = vec![
        vec![Group::each(0..followers.start, WIDTH)],
        vec![Group::each(followers, WIDTH)],
    ];
    Arrangement {
        links: Some(links),
        ..Arrangement::new(Flow::Down, tiers)
    }
}

/// Builds the headline: the algorithm, the skew and the largest offset, and an alert if
/// synchronization has stalled.
fn headline(run: &Run<'_>) -> Headline {
    let mode = settings(run).mode;
    let any_out_of_bounds =
        (0..run.membership().total()).any(|node| out_of_bounds(run, NodeId(node)));
    let (skew, worst) = skew_and_offset(run.world);
    let skew_exceeded = match (mode, run.world.scenario().max_delay()) {
        // The coordinator misreads each clock by half a message delay at most.
        (Mode::Berkeley, Some(longest)) => skew > longest,
        _ => any_out_of_bounds && skew > Span::ZERO,
    };
    let figure = |label: &str, value, bad| {
        HeadlineMetric::new(label, Text::from(duration(value)).bad_if(bad).observed())
    };
    let ended = run.world.ended();
    let labels = if ended {
        [t!("final skew"), t!("final offset")]
    } else {
        [t!("largest skew"), t!("largest offset")]
    };
    let mut figures = vec![
        figure(labels[0], skew, skew_exceeded),
        figure(labels[1], worst, any_out_of_bounds),
    ];
    if ended {
        let peaks = (0..run.membership().total())
            .filter_map(|node| run.world.worst_clock_error(NodeId(node)));
        figures.extend(
            peaks
                .max()
                .map(|peak| figure(t!("peak offset"), peak.max(worst), false)),
        );
    }
    let system = t(SPEC.title);
    let named = |variant| Text::from(format!("{system}: {variant}")).or(variant);
    Headline {
        title: match mode {
            Mode::None => Text::from(t!("Clocks without synchronization")).or(t!("Clock drift")),
            Mode::Cristian => named("Cristian"),
            Mode::Ntp => named("NTP"),
            Mode::Berkeley => named("Berkeley"),
        },
        figures,
        alert: unreachable(run).or_else(|| failing(run)),
    }
}

/// Returns an alert if every live node fails to synchronize although messages get through.
fn failing(run: &Run<'_>) -> Option<Text> {
    if settings(run).mode == Mode::Berkeley {
        sync_failure(run, NodeId(0))?;
        let full = t!("No poll reply arrives within half the sync interval");
        return Some(Text::from(full).or(t!("Stalled: no reply in time")));
    }
    let nodes = followers(run).map(NodeId);
    let live = nodes.filter(|node| run.world.node_status(*node).up);
    let mut failures = live.map(|node| sync_failure(run, node));
    // Give no alert if no follower is live, or if the first one synchronizes.
    let first_failure = failures.next()??;
    let (full, short) = match first_failure {
        SyncFailure::NoReply => (
            t!("No time reply arrives within the sync interval"),
            t!("Stalled: no reply in time"),
        ),
        SyncFailure::NoMajority => (
            t!("No majority of the time servers replies in time"),
            t!("Stalled: no majority"),
        ),
        SyncFailure::Disagreement => (
            t!("No majority of the time servers agrees on the time"),
            t!("Stalled: no majority"),
        ),
    };
    let all_fail = failures.all(|other| other.is_some());
    all_fail.then(|| Text::from(full).or(short))
}

/// Returns an alert if the sources of time are down or cut off, or if a correct node cannot reach
/// any of them.
fn unreachable(run: &Run<'_>) -> Option<Text> {
    let world = run.world;
    let mode = settings(run).mode;
    let live = |nodes: Range<u16>| nodes.map(NodeId).filter(|node| world.node_status(*node).up);
    let exchanges = |a, b| {
        let silent = world.node_status(a).silent || world.node_status(b).silent;
        !silent && !world.is_link_down(a, b) && !world.is_link_down(b, a)
    };
    let reaches_a_follower = |source| live(followers(run)).any(|node| exchanges(source, node));
    if mode == Mode::None {
        return None;
    } else if live(sources(run)).any(reaches_a_follower) {
        // Some followers reach a source. Give an alert only if a correct node reaches none.
        let mut correct =
            live(followers(run)).filter(|node| NodeCondition::of(world, *node).is_correct());
        let cut_off =
            correct.find(|node| !live(sources(run)).any(|source| exchanges(source, *node)))?;
        let node = run.membership().name(cut_off);
        return Some(Text::from(t!("{Node} cannot synchronize", node)).or(t!("Stalled")));
    }
    // No follower reaches any source.
    let all_sources_down = live(sources(run)).next().is_none();
    let (full, short) = match (mode == Mode::Berkeley, all_sources_down) {
        (true, true) => (t!("The coordinator is down"), t!("Stalled: no coordinator")),
        (true, false) => (
            t!("The coordinator reaches no node"),
            t!("Stalled: no node reached"),
        ),
        (false, true) if sources(run).len() > 1 => (
            t!("All time servers are down"),
            t!("Stalled: no time server"),
        ),
        (false, true) => (t!("The time server is down"), t!("Stalled: no time server")),
        (false, false) => (
            t!("No node reaches a time server"),
            t!("Stalled: no time server"),
        ),
    };
    Some(Text::from(full).or(short))
}

fn label(run: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    MessageLabel::new(match *msg {
        Msg::TimeRequest { .. } => Text::from(t!("time request")).or(t!("time?")),
        Msg::Poll { .. } => t!("poll").into(),
        Msg::Time {
            server: (_, clock), ..
        }
        | Msg::Reading { clock, .. } => time_of_day(run, clock),
        Msg::Adjust { by, .. } => {
            let by = signed(by);
            Text::from(t!("adjust {by}", by)).or(by)
        }
    })
}
