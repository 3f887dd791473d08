//! Describes how the stage shows failure detection.
//!
//! The nodes stand in a ring. The headline gives the detection time and the number of false
//! positives. While the run is in progress, these figures cover only a window of recent history.
//! Routine messages are drawn faintly, so that late heartbeats, probes and gossip stand out.

mod card;
pub(crate) mod conclusion;
mod state;

use super::spec::{Mode, SPEC};
use super::{Monitor, Msg};
use crate::spec::settings;
pub(super) use card::main_value;
pub(crate) use card::timeout_left;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::condition::silences;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, Hue, MessageLabel, Observer, Staging, Text,
    Tone, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;

pub(super) const STAGING: Staging<Monitor> = Staging {
    arrangement,
    headline,
    card: card::card,
    label,
    state: state::state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("crashed-or-slow"),
    speed: Some(70.0),
    thumbnail_ms: 1020,
    panel: OpeningPanel::Chart(1),
    settings: &[
        settings::TIMEOUT_MS.name,
        settings::BEAT_MS.name,
        "loss",
        settings::MODE.name,
        "monitors",
    ],
};

type Run<'a> = Observer<'a, Monitor>;

/// How many of the latest entries in the run's history the headline's statistics cover.
const WINDOW: usize = 4096;

fn arrangement(run: &Run<'_>) -> Arrangement {
    let nodes = Group::each(0..run.membership().total(), 180);
    Arrangement::new(Flow::Ring, vec![vec![nodes]])
}

/// Returns the index of the first history entry that the statistics cover. Once the run has ended,
/// they cover all entries.
fn first_counted(world: &dyn World) -> usize {
    if world.ended() {
        0
    } else {
        world.history().len().saturating_sub(WINDOW)
    }
}

/// Returns the mean detection time, the number of detections, and the number of false positives,
/// within the covered history.
fn quality(world: &dyn World) -> (Option<Span>, u64, u64) {
    let history = world.history();
    let recent = &history[first_counted(world)..];
    // Find the nodes that were down when the window began, by undoing its crashes and restarts.
    let nodes = (0..world.scenario().membership.total()).map(NodeId);
    let mut down: Vec<bool> = nodes.map(|node| !world.node_status(node).up).collect();
    for entry in recent.iter().rev() {
        if let Annotation::Down | Annotation::Up = entry.annotation {
            down[entry.node.index()] = entry.annotation == Annotation::Up;
        }
    }
    let mut crashed_at: Vec<Option<Time>> = vec![None; down.len()];
    let mut total_detection_time = 0;
    let mut detections = 0;
    let mut false_positives = 0;
    let was_silent = silences(world);
    for entry in recent {
        match entry.annotation {
            Annotation::Down | Annotation::Up => {
                down[entry.node.index()] = entry.annotation == Annotation::Down;
                crashed_at[entry.node.index()] = Some(entry.at);
            }
            Annotation::Suspects(peer, true) if !down[peer.index()] => {
                false_positives +=
                    u64::from(!was_silent(peer, entry.at) && !was_silent(entry.node, entry.at));
            }
            Annotation::Suspects(peer, true) => {
                // A crash from before the window has no recorded time, and is not counted.
                if let Some(crash) = crashed_at[peer.index()] {
                    total_detection_time += entry.at.since(crash).0;
                    detections += 1;
                }
            }
            _ => {}
        }
    }
    let mean = total_detection_time.checked_div(detections).map(Span);
    (mean, detections, false_positives)
}

fn headline(run: &Run<'_>) -> Headline {
    let settings = &run.node(NodeId(0)).context.settings;
    let variant = match settings.mode {
        Mode::Fixed => t!("heartbeats"),
        Mode::Adaptive => t!("adaptive timeout"),
        Mode::Phi => t!("phi accrual"),
        Mode::Swim => "SWIM",
    };
    let (detection, detections, false_positives) = quality(run.world);
    // With several detections, call the figure a mean. A caption may give the time of the last
    // detection, which is a different number.
    let detection_label = if detections > 1 {
        t!("mean detection")
    } else {
        t!("detection time")
    };
    let detection = Text::from(detection.map_or_else(|| "–".into(), duration));
    let count = Text::from(false_positives.to_string()).bad_if(false_positives > 0);
    let false_positives_label = if first_counted(run.world) > 0 {
        t!("recent false positives")
    } else {
        t!("false positives")
    };
    let mut nodes = (0..run.membership().total()).map(NodeId);
    let all_down = nodes.all(|node| !run.world.node_status(node).up);
    let system = t(SPEC.title);
    Headline {
        title: Text::from(format!("{system}: {variant}")).or(system),
        figures: vec![
            HeadlineMetric::new(detection_label, detection.observed()),
            HeadlineMetric::new(false_positives_label, count.observed()),
        ],
        alert: all_down.then(|| t!("All nodes are down").into()),
    }
}

/// Labels a message in flight with its purpose and its first piggybacked update, if any.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let name = |node| run.membership().short(node);
    let (text, is_routine) = match *msg {
        Msg::Heartbeat(_) => return heartbeat(run, transit),
        Msg::Ping { by: None, .. } => (t!("ping").into(), false),
        Msg::Ping { by: Some(by), .. } => (t!("ping for {node}", node = name(by)), false),
        Msg::Ack { whom, .. } if whom == transit.from => (t!("ack").into(), true),
        Msg::Ack { whom, .. } => (t!("ack from {node}", node = name(whom)), false),
        Msg::PingReq { whom, .. } => (format!("{} {}", t!("ping-req"), name(whom)), false),
    };
    let Some(update) = msg.gossip().into_iter().flatten().next() else {
        let short = run.world.default_label(transit).text.full;
        return MessageLabel {
            faint: is_routine,
            ..MessageLabel::new(Text::from(text).or(short))
        };
    };
    let node = name(update.node);
    let gossip = if update.suspected {
        t!("suspect {node}", node)
    } else {
        t!("{node} alive", node)
    };
    MessageLabel {
        hue: update.suspected.then_some(Hue::RED),
        ..MessageLabel::new(Text::from(format!("{text} · {gossip}")).or(text))
    }
}

/// Labels a heartbeat in flight. The label is faint, but turns into a warning once the heartbeat
/// exceeds the maximum latency.
fn heartbeat(run: &Run<'_>, transit: &Transit) -> MessageLabel {
    let longest = run.world.scenario().max_delay();
    if longest.is_none_or(|longest| run.now().since(transit.sent) <= longest) {
        return MessageLabel::faint(t!("heartbeat"));
    }
    let text = Text::from(t!("late heartbeat")).or(t!("late"));
    MessageLabel {
        hue: Some(Hue::ORANGE),
        ..MessageLabel::new(text.toned(Tone::Warn).observed())
    }
}
