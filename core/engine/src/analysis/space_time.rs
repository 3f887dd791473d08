//! The layout and content of a space-time diagram, shared by the page and the exports.
//!
//! Time runs to the right and each node has a lane. A message is an arrow between lanes, and an
//! event at a node is a [`Marker`] on its lane. Renderers choose colours and shapes.

use crate::base::time::Time;
use crate::check::property::PropertyStatus;
use crate::model::protocol::{Claim, NodeId, value_name};
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::trace::{DropReason, Event, EventId, EventKind, Transit};
use crate::{t, text};
use std::iter;

/// The length of a minute, in microseconds.
const MINUTE: f64 = 6e7;
/// The tick intervals to use when ticks are more than 20 seconds apart, in minutes.
const MINUTES: [f64; 10] = [0.5, 1.0, 2.0, 5.0, 10.0, 15.0, 30.0, 60.0, 120.0, 360.0];

/// Maps instants and lanes to coordinates, in the renderer's unit of length.
#[derive(Clone, Copy, Debug)]
pub struct Grid {
    /// The instant at the left edge, in microseconds.
    pub from: f64,
    /// The duration from the left edge to the right edge, in microseconds.
    pub span: f64,
    /// The x coordinate of the left edge.
    pub left: f64,
    /// The distance from the left edge to the right edge.
    pub width: f64,
    /// The y coordinate of the first lane.
    pub top: f64,
    /// The distance between adjacent lanes.
    pub gap: f64,
    /// The nodes, which determine the order of the lanes.
    pub membership: Membership,
}

impl Grid {
    /// Returns the x coordinate of an instant.
    #[must_use]
    pub fn x(&self, at: Time) -> f64 {
        self.left + (at.0 as f64 - self.from) / self.span * self.width
    }

    /// Returns the y coordinate of a node's lane.
    #[must_use]
    pub fn y(&self, node: NodeId) -> f64 {
        self.top + f64::from(self.membership.lane(node)) * self.gap
    }

    /// Returns the instant at the right edge.
    #[must_use]
    pub fn end(&self) -> Time {
        Time((self.from + self.span) as u64)
    }

    /// Returns the interval between axis ticks in microseconds, and the ticks themselves. Ticks
    /// fall on round instants, and are drawn at least the distance `apart` from each other.
    pub fn ticks(&self, apart: f64) -> (u64, impl Iterator<Item = Time> + use<>) {
        let step = round_step(self.span / self.width * apart) as u64;
        let from = self.from as u64;
        let end = self.from + self.span;
        let first_tick = from.div_ceil(step) * step;
        let multiples = iter::successors(Some(first_tick), move |at: &u64| at.checked_add(step));
        let visible = multiples.take_while(move |at| *at as f64 <= end);
        (step, visible.map(Time))
    }
}

/// Returns the smallest round number of microseconds that is at least `min`. A round number is one
/// of [`MINUTES`], or else 1, 2 or 5 times a power of ten.
fn round_step(min: f64) -> f64 {
    let minutes = MINUTES.iter().map(|minutes| minutes * MINUTE);
    // Above 20 seconds, prefer a round number of minutes.
    if min > 2e7
        && let Some(step) = minutes.into_iter().find(|step| *step >= min)
    {
        return step;
    }
    let mut unit = 1.0;
    loop {
        for factor in [1.0, 2.0, 5.0] {
            if factor * unit >= min {
                return factor * unit;
            }
        }
        unit *= 10.0;
    }
}

/// A message to one recipient, delivered or lost.
#[derive(Clone, Copy, Debug)]
pub struct MessageArrow {
    /// The message, as sent to one recipient.
    pub transit: Transit,
    /// When the message arrived or was lost.
    pub ended: Time,
    /// Why the message was lost, or `None` if it was delivered.
    pub lost: Option<DropReason>,
}

impl MessageArrow {
    /// Returns the arrow that ends at `event`, if the event is a delivery or a drop.
    #[must_use]
    pub fn of(event: &Event) -> Option<Self> {
        let (transit, lost) = match &event.kind {
            EventKind::Delivered(transit) => (transit, None),
            EventKind::Dropped(transit, reason) => (transit, Some(*reason)),
            _ => return None,
        };
        Some(Self {
            transit: *transit,
            ended: event.at,
            lost,
        })
    }
}

/// The kind of event that a marker represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkerKind {
    /// A node reached a tentative protocol state, which may still change.
    Reached(&'static str),
    /// A node reached a final protocol state, such as committed.
    Final(&'static str),
    /// A value was executed; holds the system's term for that.
    Executed(&'static str),
    /// A client accepted a response.
    Answered,
    /// A new round began; holds the system's term for a round.
    Entered(&'static str),
    /// A timer expired.
    Timeout,
    /// A script action started or ended.
    Action,
    /// A property was violated.
    Violated,
    /// Any other `Claim` of a node, such as a suspicion; exports have no text for it.
    Noted,
}

impl MarkerKind {
    /// Returns the translated name of this kind, for a legend.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Self::Reached(stage) | Self::Final(stage) | Self::Executed(stage) => t(stage).into(),
            Self::Answered => t!("response accepted").into(),
            Self::Entered(round) => t!("new {round}", round),
            Self::Timeout => t!("timer expired").into(),
            Self::Action => t!("fault or action").into(),
            Self::Violated => t!("property violated").into(),
            Self::Noted => t!("other").into(),
        }
    }

    /// Returns whether this kind deserves a note in a diagram that has space for only a few notes.
    #[must_use]
    pub const fn notable(self) -> bool {
        !matches!(self, Self::Reached(_) | Self::Final(_) | Self::Noted)
    }
}

/// A marker for an event at one node or at all of them.
#[derive(Clone, Copy, Debug)]
pub struct Marker {
    /// The ID of the marked event.
    pub event: EventId,
    /// The time of the event.
    pub at: Time,
    /// The node at which the event happens, or `None` if it concerns all nodes.
    pub node: Option<NodeId>,
    /// The kind of the event.
    pub kind: MarkerKind,
    /// Whether the event is the end of a script action.
    pub over: bool,
}

impl Marker {
    /// Returns the marker for an event, or `None` if the event is not marked.
    #[must_use]
    pub fn of(event: &Event, scenario: &Scenario) -> Option<Self> {
        let mut node = Some(event.node);
        let kind = match &event.kind {
            EventKind::Claimed(claim) => claimed(claim, scenario)?,
            EventKind::TimerFired { .. } => MarkerKind::Timeout,
            EventKind::ActionStarted(index) | EventKind::ActionEnded(index) => {
                // Skip an action whose target, such as `leader`, matched no node.
                let action = scenario.script.get(*index as usize);
                node = action
                    .filter(|action| action.is_resolved())?
                    .args
                    .node("node");
                MarkerKind::Action
            }
            EventKind::Violated { .. } => MarkerKind::Violated,
            _ => return None,
        };
        Some(Self {
            event: event.id,
            at: event.at,
            node,
            kind,
            over: matches!(event.kind, EventKind::ActionEnded(_)),
        })
    }
}

/// Returns the kind of marker for a node's claim, or `None` if the claim is not marked.
fn claimed(claim: &Claim, scenario: &Scenario) -> Option<MarkerKind> {
    let spec = scenario.spec;
    Some(match claim {
        Claim::Reached { stage, .. } => {
            let stage = spec.stages.get(usize::from(*stage))?;
            if stage.is_final {
                MarkerKind::Final(spec.word(stage.name))
            } else {
                MarkerKind::Reached(spec.word(stage.name))
            }
        }
        Claim::Applied { .. } => MarkerKind::Executed(spec.words.done),
        Claim::Answered { .. } => MarkerKind::Answered,
        Claim::Entered { round, .. } if *round > 0 => {
            MarkerKind::Entered(spec.entered_word().unwrap_or(text!("round")))
        }
        Claim::Entered { .. } => return None,
        Claim::RoundChangeRequested { .. }
        | Claim::StateTransferred { .. }
        | Claim::RolledBack { .. }
        | Claim::Failed { .. }
        | Claim::Worked { .. }
        | Claim::SetClock { .. }
        | Claim::Suspects { .. }
        | Claim::Voted { .. }
        | Claim::Truncated { .. } => MarkerKind::Noted,
    })
}

/// Returns the system's labels for the `Claim::Reached` markers among `events`, which must be
/// ordered by time.
///
/// Labels for the same node and instant are joined, and paired with the last of their events.
#[must_use]
pub fn stage_labels<'a>(
    events: &mut dyn Iterator<Item = &'a Event>,
    scenario: &Scenario,
) -> Vec<(&'a Event, String)> {
    let mut labels: Vec<(&Event, String)> = Vec::new();
    for event in events {
        let Some(text) = stage_label(event, scenario) else {
            continue;
        };
        let mut simultaneous = labels
            .iter_mut()
            .rev()
            .take_while(|label| label.0.at == event.at);
        match simultaneous.find(|label| label.0.node == event.node) {
            Some(label) => *label = (event, format!("{}, {text}", label.1)),
            None => labels.push((event, text)),
        }
    }
    labels
}

/// Returns the text that the system writes at an event's marker, if any.
#[must_use]
pub fn stage_label(event: &Event, scenario: &Scenario) -> Option<String> {
    match &event.kind {
        EventKind::Claimed(Claim::Reached { stage, label, .. }) => {
            (scenario.spec.mark)(*stage, *label)
        }
        _ => None,
    }
}

/// Returns the label and a short description for an event's marker.
///
/// Operations keep their identifiers, such as `c5#3`, because resolving them needs the run.
#[must_use]
pub fn marker_texts(
    event: &Event,
    scenario: &Scenario,
    properties: &[PropertyStatus],
) -> Option<(String, String)> {
    let title = |index: u32| {
        let title = scenario.script.get(index as usize)?.fault.title;
        // Translations keep their case: some languages capitalize nouns anywhere in a sentence.
        Some(match t(title) {
            english if english == title => {
                let (first, rest) = title.split_at_checked(1)?;
                first.to_ascii_lowercase() + rest
            }
            other => other.to_owned(),
        })
    };
    let twice = |marker_texts: String| (marker_texts.clone(), marker_texts);
    Some(match &event.kind {
        EventKind::Claimed(claim) => claim_texts(claim, scenario)?,
        EventKind::TimerFired { timer } => {
            let timer = scenario.spec.word(timer);
            (t(timer).to_owned(), t!("{timer} timer expired", timer))
        }
        EventKind::ActionStarted(index) => twice(title(*index)?),
        EventKind::ActionEnded(index) => twice(t!("end: {order}", order = title(*index)?)),
        EventKind::Violated { property, .. } => {
            let name = properties.get(usize::from(*property))?.promise.name;
            let name = scenario.spec.property_title(name);
            (name.clone(), t!("{name} is violated", name))
        }
        _ => return None,
    })
}

/// Returns the label and description for a node's claim, preferring the system's own label.
fn claim_texts(claim: &Claim, scenario: &Scenario) -> Option<(String, String)> {
    let kind = claimed(claim, scenario)?;
    if let (
        Claim::Reached { stage, label, .. },
        MarkerKind::Reached(name) | MarkerKind::Final(name),
    ) = (claim, kind)
        && let Some(mark) = (scenario.spec.mark)(*stage, *label)
    {
        // Add the stage's name unless the system's label already contains it.
        let description = if mark.contains(t(name)) {
            mark.clone()
        } else {
            format!("{}: {mark}", t(name))
        };
        return Some((mark, description));
    }
    Some(match (claim, kind) {
        (Claim::Reached { label, .. }, MarkerKind::Reached(stage) | MarkerKind::Final(stage)) => (
            label.sequence.to_string(),
            format!("{} {}", t(stage), label.sequence),
        ),
        (Claim::Applied { label, ops, .. }, MarkerKind::Executed(done)) => (
            label.sequence.to_string(),
            format!("{} {}: {}", t(done), label.sequence, value_name(ops)),
        ),
        (Claim::Answered { op, .. }, _) => {
            (op.to_string(), t!("accepted the response to {op}", op))
        }
        (Claim::Entered { round, .. }, MarkerKind::Entered(word)) => (
            format!("{} {round}", t(word)),
            t!("entered {word} {round}", word, round),
        ),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::primitives::membership::Role;

    #[test]
    fn steps_are_round() {
        assert_eq!(round_step(0.2), 1.0);
        assert_eq!(round_step(3.0), 5.0);
        assert_eq!(round_step(7_300.0), 10_000.0);
        assert_eq!(round_step(20.0), 20.0);
        assert_eq!(round_step(3e7), 3e7);
        assert_eq!(round_step(4e9), 7.2e9);
        assert_eq!(round_step(4e10), 5e10);
    }

    #[test]
    fn clients_have_the_first_lanes_and_time_runs_to_the_right() {
        let grid = Grid {
            from: 1_000.0,
            span: 10_000.0,
            left: 40.0,
            width: 100.0,
            top: 20.0,
            gap: 10.0,
            membership: Membership::with_default_counts(&[Role::SERVES, Role::CLIENT]),
        };
        assert_eq!((grid.y(NodeId(4)), grid.y(NodeId(0))), (20.0, 30.0));
        assert_eq!(grid.x(Time(6_000)), 90.0);
        assert_eq!(grid.end(), Time(11_000));
        let (step, ticks) = grid.ticks(30.0);
        let ticks: Vec<Time> = ticks.collect();
        assert_eq!((step, ticks), (5_000, vec![Time(5_000), Time(10_000)]));
    }
}
