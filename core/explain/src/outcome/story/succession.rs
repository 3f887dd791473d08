//! Follows the leaders of a run, to explain the changes of leader that no timeout accounts for.
//!
//! There are two such changes. After a repair, a leader may step down because it hears of a higher
//! round. And a traitor may lead a round without having won an election.

use super::plot::{CueWave, Plot};
use super::watch::Mark;
use super::{Beat, BeatRole};
use crate::outcome::word::fields;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::cue::CueRole;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// What happened to a node in a round, and when.
#[derive(Clone, Copy)]
pub(super) struct Turn {
    pub(super) at: Time,
    node: NodeId,
    round: u32,
}

/// The history of the leaders that a replay has seen.
#[derive(Default)]
pub(super) struct Succession {
    /// The rounds in which a leader took office.
    pub(super) led: Vec<u32>,
    /// The latest leader, until it steps down.
    latest: Option<Turn>,
    /// Each time that the latest leader stepped down for a message of a higher round.
    step_downs: Vec<Turn>,
    /// For each round in which correct nodes follow a traitor, when the first one does.
    followed: Vec<Turn>,
}

impl Succession {
    /// Updates the history with one event of the replay.
    pub(super) fn read(&mut self, past: &dyn World, event: &Event) {
        let turn = |node, round| Turn {
            at: event.at,
            node,
            round,
        };
        // A leader that joins a view change has heard from more than one node.
        if let EventKind::Claimed(Claim::RoundChangeRequested { .. } | Claim::Entered { .. }) =
            event.kind
        {
            (self.step_downs).pop_if(|last| (last.node, last.at) == (event.node, event.at));
            // A leader that has moved on by itself has no office left to lose.
            self.latest.take_if(|leader| leader.node == event.node);
        }
        match &event.kind {
            EventKind::Claimed(Claim::Entered {
                round,
                leader: Some(leader),
            }) => {
                let is_latest =
                    |known: Option<&Turn>| known.is_none_or(|known| known.round < *round);
                if *leader == event.node {
                    self.led.push(*round);
                    if is_latest(self.latest.as_ref()) {
                        self.latest = Some(turn(*leader, *round));
                    }
                } else if !past.node_status(*leader).honest && is_latest(self.followed.last()) {
                    self.followed.push(turn(*leader, *round));
                }
            }
            EventKind::Delivered(transit) => {
                let round = transit.label.view;
                let steps_down = |leader: &mut Turn| {
                    leader.node == event.node && leader.round < round && {
                        let summary = past.summary(event.node);
                        summary.round == round && !summary.leads
                    }
                };
                if self.latest.take_if(steps_down).is_some() {
                    self.step_downs.push(turn(event.node, round));
                }
            }
            _ => {}
        }
    }

    /// Returns the traitor that correct nodes follow in `round`, if no correct node has won that
    /// round.
    pub(super) fn usurper(&self, round: u32) -> Option<Turn> {
        let turn = self.followed.iter().find(|turn| turn.round == round)?;
        (!self.led.contains(&round)).then_some(*turn)
    }
}

impl Plot<'_> {
    /// Returns the beat in which a repair deposes the leader, if the story goes on to tell a
    /// timeout.
    pub(super) fn step_down(&self, told: &[CueWave<'_>]) -> Option<Beat> {
        let is_timeout = |mark: &Mark| {
            self.cues[mark.cue].role == CueRole::Detection
                && !self.scenario().membership.is_client(mark.node)
        };
        let timeout = told.iter().rfind(|wave| is_timeout(wave.first))?;
        let mut step_downs = self.run.succession.step_downs.iter();
        let turn = step_downs.find(|turn| (self.onset.at..timeout.first.at).contains(&turn.at))?;
        // Find the server whose timeout began that higher round.
        let stray =
            self.run.marks.iter().find(|mark| {
                mark.label.view == turn.round && mark.at <= turn.at && is_timeout(mark)
            })?;
        let fields = fields(self.scenario())
            .node("old", turn.node)
            .node("who", stray.node)
            .number("round", turn.round);
        let template = "{Old} steps down: {who} has reached the higher {term} {round}.";
        self.is_repair().then(|| {
            Beat::new(
                BeatRole::Detection,
                turn.at..turn.at,
                say(template, &fields).text,
                vec![turn.node],
            )
        })
    }

    /// Returns the beat that replaces a setback in a round that a traitor has seized.
    pub(super) fn usurpation(&self, wave: &CueWave<'_>) -> Option<Beat> {
        let turn = self.run.succession.usurper(wave.first.label.view)?;
        let fields = fields(self.scenario())
            .node("who", turn.node)
            .number("round", turn.round);
        let template = "{Who}, a traitor, leads {term} {round} without an election.";
        let at = turn.at.max(wave.first.at);
        (wave.cue.role == CueRole::Setback).then(|| {
            Beat::new(
                BeatRole::NoRecovery,
                at..at,
                say(template, &fields).text,
                vec![turn.node],
            )
        })
    }
}
