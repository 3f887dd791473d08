//! Finds the message in the trace that a script action has dropped, delayed, duplicated or lied
//! about.

use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Voting;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::trace::{DropReason, EventKind, Transit};
use quorumscope_engine::world::World;

/// What an action does to one message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Dropped,
    Delayed,
    Doubled,
    /// The sender forges or withholds the message.
    Lie,
}

impl Fate {
    pub(super) fn of(action: &FaultInjection) -> Option<Self> {
        if action.fault.name != names::TAMPER {
            return action.liar().map(|_| Self::Lie);
        }
        Some(match action.args.name("how")? {
            "drop" => Self::Dropped,
            "delay" => Self::Delayed,
            _ => Self::Doubled,
        })
    }
}

/// A copy of a message that an action has struck, and the fate of that copy.
#[derive(Clone, Copy)]
pub(super) struct Struck {
    pub(super) fate: Fate,
    pub(super) transit: Transit,
    /// The time at which the message arrived or was lost.
    pub(super) ended: Time,
    /// The index in the event log of the arrival or the loss.
    place: usize,
}

impl Struck {
    /// Finds the message that the script action at `index` has struck. Returns `None` if the trace
    /// leaves that in doubt.
    pub(super) fn by(world: &dyn World, index: usize) -> Option<Self> {
        let action = &world.scenario().script[index];
        let log = world.event_log();
        let fate = Fate::of(action).filter(|_| !log.no_effect.contains_key(&(index as u32)))?;
        let shows_fate = |arrow: &MessageArrow| match fate {
            Fate::Lie => is_lie_of(action, arrow, world),
            Fate::Dropped => arrow.lost == Some(DropReason::Chosen) && arrow.ended == action.at,
            Fate::Delayed | Fate::Doubled => {
                (arrow.transit.sent..=arrow.ended).contains(&action.at)
            }
        };
        let mut matches =
            Vec::from_iter(log.events.iter().enumerate().filter_map(|(place, event)| {
                let arrow = MessageArrow::of(event).filter(shows_fate)?;
                is_meant(action, &arrow.transit, world).then_some(Self {
                    fate,
                    transit: arrow.transit,
                    ended: arrow.ended,
                    place,
                })
            }));
        // Prefer the message number that the action gives, but ignore the number if no candidate
        // has it.
        let number = action.args.number("message").map(i64::unsigned_abs);
        let has_number = |candidate: &Self| Some(candidate.transit.message.0) == number;
        if matches.iter().any(has_number) {
            matches.retain(has_number);
        }
        let first = *matches.first()?;
        let is_unambiguous = matches.iter().all(|other| other.transit == first.transit);
        // A lie may apply to many messages, of which the first serves as the example.
        (is_unambiguous || fate == Fate::Lie).then_some(first)
    }

    /// Returns the first instant at which a picture shows the message's fate. `began` is the time
    /// of the fault.
    pub(super) fn settled(&self, began: Time) -> Time {
        match self.fate {
            Fate::Delayed => Time(began.0 + 1),
            _ => Time(began.0 + 1).max(self.ended),
        }
    }

    /// Returns whether messages of this kind are votes in `voting`.
    pub(super) fn is_of(&self, world: &dyn World, voting: &Voting) -> bool {
        voting.votes.contains(&kind_name(&self.transit, world))
    }

    /// Returns the vote that the recipient gets from this message, or would have got.
    pub(super) fn vote(&self, world: &dyn World, voting: &Voting) -> Option<Label> {
        // Turn the event into a delivery, since the message may have been lost.
        let mut arrival = world.event_log().events[self.place].clone();
        (arrival.node, arrival.kind) = (self.transit.to, EventKind::Delivered(self.transit));
        Some(voting.held(world, &arrival)?.label)
    }

    /// Returns whether the message is a proposal: in its round, only one node sends messages of its
    /// kind, and to several recipients.
    pub(super) fn is_proposal(&self, world: &dyn World) -> bool {
        let struck = self.transit;
        let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
        let mut same_kind_and_round = (arrows.map(|arrow| arrow.transit))
            .filter(|other| (other.kind, other.label.view) == (struck.kind, struck.label.view));
        same_kind_and_round
            .clone()
            .all(|other| other.from == struck.from)
            && same_kind_and_round.any(|other| other.to != struck.to)
    }
}

/// Returns whether a message is forged or withheld, and matches the `dictate` action `action`.
#[must_use]
pub fn is_lie_of(action: &FaultInjection, arrow: &MessageArrow, world: &dyn World) -> bool {
    arrow.transit.sent >= action.at
        && (arrow.transit.forged || arrow.lost == Some(DropReason::Withheld))
        && is_meant(action, &arrow.transit, world)
}

fn kind_name(transit: &Transit, world: &dyn World) -> &'static str {
    world.kinds()[usize::from(transit.kind)].name
}

/// Returns whether a message matches all arguments of an action, apart from the message number.
fn is_meant(
    FaultInjection { args, .. }: &FaultInjection,
    transit: &Transit,
    world: &dyn World,
) -> bool {
    let is = |name, actual: u64| {
        args.number(name)
            .is_none_or(|wanted| wanted.unsigned_abs() == actual)
    };
    let kinds = args.names("kinds");
    args.node("to") == Some(transit.to)
        && args.node("from").is_none_or(|from| from == transit.from)
        && (kinds.is_empty() || kinds.contains(&kind_name(transit, world)))
        && is("view", transit.label.view.into())
        && is("sequence", transit.label.sequence)
}
