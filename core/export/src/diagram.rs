//! Describes what a diagram of a time range shows, independently of its format: messages, marks,
//! bars, cuts and notes.
//!
//! A mark is something that happens at a node, and a bar is a node's stay in a critical section.
//! Every text comes from the system, through the same functions that the page calls. The formats
//! only arrange and escape these texts, and read no field of a message.

mod marks;
mod messages;

pub(crate) use marks::{Mark, MarkKind};
pub(crate) use messages::{Message, Replay};

use crate::Stretch;
use crate::exercise::reveals_fault;
use crate::writing::{arrows, notes};
use quorumscope_engine::analysis::cuts::Cuts;
use quorumscope_engine::analysis::logical_time::timeline::LogicalTimeline;
use quorumscope_engine::analysis::space_time::MarkerKind;
use quorumscope_engine::analysis::stays::{self, Stay};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Note;
use quorumscope_engine::t;
use quorumscope_engine::trace::{DropReason, EventId};
use quorumscope_engine::world::World;

/// The contents of a diagram, from which every diagram format is written.
pub(crate) struct Diagram<'a> {
    pub(crate) world: &'a dyn World,
    pub(crate) stretch: Stretch,
    /// The logical timeline, for a system whose events are scripted one by one.
    pub(crate) timeline: Option<LogicalTimeline>,
    /// The messages that end in the time range, in order of their ends, followed by those still in
    /// flight.
    pub(crate) messages: Vec<Message>,
    /// The marks, in the order of their events.
    pub(crate) marks: Vec<Mark>,
    pub(crate) bars: Vec<Bar>,
    pub(crate) cuts: Cuts,
    pub(crate) notes: Vec<Note>,
    /// Whether the faults are hidden. A lost message then ends on its way, without a sign or a cause.
    pub(crate) is_exercise: bool,
}

/// A node's stay in the critical section.
pub(crate) struct Bar {
    pub(crate) node: NodeId,
    /// The start and the end of the stay. Each is a time, with the event of the mark there if the
    /// range has one.
    pub(crate) ends: [(Time, Option<EventId>); 2],
    /// Whether another node is inside at the same time.
    pub(crate) overlaps: bool,
}

impl<'a> Diagram<'a> {
    /// Describes a time range. Only scripted events get timestamps.
    pub(crate) fn of(world: &'a dyn World, stretch: Stretch) -> Result<Self, Problem> {
        Self::from_replay(world, stretch, &mut Replay::new(world, stretch.from))
    }

    /// Describes a time range like [`Self::of`], but reuses a replay, which serves all ranges with
    /// the same start.
    pub(crate) fn from_replay(
        world: &'a dyn World,
        stretch: Stretch,
        replay: &mut Replay,
    ) -> Result<Self, Problem> {
        let timeline = LogicalTimeline::of(world)?;
        let from = Time::ZERO;
        let past = arrows::events(world, Stretch { from, ..stretch });
        let mut marks = marks::marks_in(world, timeline.as_ref(), stretch);
        let mut stays = stays::find(past, world.scenario(), Time::NEVER);
        stays.retain(|stay| stay.times[1] >= stretch.from);
        let bars = stays.iter().map(|stay| Bar::of(stay, &mut marks)).collect();
        Ok(Self {
            world,
            stretch,
            messages: messages::messages_in(world, timeline.as_ref(), stretch, replay),
            timeline,
            marks,
            bars,
            cuts: Cuts::of(past, world.scenario()),
            notes: notes::notes_in(world, stretch),
            is_exercise: false,
        })
    }

    /// For an exercise, removes the faults, the violations and the author's commentary.
    pub(crate) fn concealed_if(mut self, is_exercise: bool) -> Self {
        self.is_exercise = is_exercise;
        if is_exercise {
            let log = self.world.event_log();
            self.marks.retain(|mark| {
                let is_sign = matches!(mark.kind, MarkKind::Sign(_));
                !(is_sign && log.event(mark.event).is_some_and(reveals_fault))
            });
            self.messages.retain(|message| {
                !matches!(
                    message.arrow.lost,
                    Some(DropReason::Silent | DropReason::Withheld)
                )
            });
            self.bars.iter_mut().for_each(|bar| bar.overlaps = false);
            self.messages
                .iter_mut()
                .for_each(|message| message.is_duplicate = false);
            self.notes.clear();
        }
        self
    }

    /// Returns the author's title and description. Either may be empty, and both are in an
    /// exercise.
    pub(crate) fn heading(&self) -> (String, String) {
        let scenario = self.world.scenario();
        if self.is_exercise {
            Default::default()
        } else {
            (scenario.title(), scenario.description())
        }
    }

    /// Returns why a message was lost, or `None` if it was not lost or the diagram is an exercise.
    pub(crate) fn loss(&self, message: &Message) -> Option<DropReason> {
        message.arrow.lost.filter(|_| !self.is_exercise)
    }

    /// Gives every event its timestamps, in any system.
    pub(crate) fn add_timestamps(&mut self) -> Result<(), Problem> {
        match self.timeline {
            Some(_) => Ok(()),
            None => marks::add_timestamps(self.world, self.stretch, &mut self.marks),
        }
    }
}

impl Bar {
    /// Creates the bar of a stay, and rewrites the marks at its ends to say that the node enters or
    /// leaves.
    fn of(stay: &Stay, marks: &mut [Mark]) -> Self {
        let [start, end] = stay.times;
        let mut mark_at = |at: Time, is_start: bool| {
            let first = marks.partition_point(|mark| mark.at < at);
            let mut node_marks = (marks[first..].iter_mut())
                .take_while(|mark| mark.at == at)
                .filter(|mark| mark.node == Some(stay.node));
            // A stay can also end at the mark of a script action.
            let mark = node_marks.find(|mark| match (mark.kind, mark.bounds_stay) {
                (MarkKind::Sign(MarkerKind::Action), _) => !is_start,
                (_, enters) => enters == Some(is_start),
            })?;
            if mark.bounds_stay.take().is_some() {
                mark.description = if is_start {
                    t!("enters the critical section").into()
                } else {
                    t!("leaves the critical section").into()
                };
            }
            Some(mark.event)
        };
        Self {
            node: stay.node,
            ends: [(start, mark_at(start, true)), (end, mark_at(end, false))],
            overlaps: stay.overlaps,
        }
    }

    /// Returns the remark that a format without colours must add, if the marks at the bar's ends do
    /// not tell the whole story.
    pub(crate) fn remark(&self) -> Option<&'static str> {
        if self.overlaps {
            Some(t!("this stay in the critical section overlaps another"))
        } else {
            self.ends[0].1.is_none().then(|| self.description())
        }
    }

    /// Returns what the bar stands for, in words.
    pub(crate) fn description(&self) -> &'static str {
        if self.overlaps {
            t!("in the critical section with another node")
        } else {
            t!("in the critical section")
        }
    }
}

#[cfg(test)]
mod tests;
