//! Tells what becomes of the few nodes that a Byzantine leader has deceived, while the others go
//! on.
//!
//! The deceived nodes vote for a value that gets no quorum, complain in vain, and then execute what
//! the others did. These beats end the story of such an attack, because the fate of the requests
//! says nothing about those nodes.

use super::plot::{CueWave, Plot};
use super::{Beat, BeatRole, words};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::cue::{CueRole, Sign};
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

/// An occasion on which a correct node executes a different value from the one that it voted for.
pub(super) struct Correction {
    at: Time,
    node: NodeId,
    held: Label,
    executed: Label,
}

/// Finds the corrections of a run.
#[derive(Default)]
pub(super) struct Corrections {
    /// For each node, its first vote in each slot that it has yet to execute.
    votes: Vec<Vec<Label>>,
    pub(super) all: Vec<Correction>,
}

impl Corrections {
    /// Notes a node's first vote in a slot, and records a correction if the node later executes
    /// another value.
    pub(super) fn read(&mut self, past: &dyn World, event: &Event) {
        let Some(values) = past.scenario().spec.values else {
            return;
        };
        self.votes.resize(past.nodes(), Vec::new());
        let node = event.node;
        let votes = &mut self.votes[event.node.index()];
        match event.kind {
            EventKind::Sent { kind, label, .. }
                if (values.stated)(past.event_log(), kind, label).is_some()
                    && votes.iter().all(|vote| vote.sequence != label.sequence) =>
            {
                votes.push(label);
            }
            EventKind::Claimed(Claim::Applied { label, .. }) => {
                let own_vote = votes.iter().find(|vote| vote.sequence == label.sequence);
                if let Some(&held) = own_vote.filter(|vote| vote.digest != label.digest)
                    && past.node_status(node).honest
                {
                    self.all.push(Correction {
                        at: event.at,
                        node,
                        held,
                        executed: label,
                    });
                }
                votes.retain(|vote| vote.sequence > label.sequence);
            }
            _ => {}
        }
    }
}

impl Plot<'_> {
    /// Returns the beats that follow the fault, if the run has all of them and the traitor stays in
    /// office.
    pub(super) fn dissent(&self) -> Option<Vec<Beat>> {
        let (complaint, outvoted) = self.vain_complaint()?;
        let corrections = self.corrections(complaint)?;
        let world = &*self.run.world;
        let last_correction = *corrections.last()?;
        let decided_at = world
            .event_log()
            .decided
            .get(&last_correction.executed.sequence)?
            .at;
        // The others' replies are seen first.
        let wait_start = decided_at + self.delay.times(2);
        let complained_at = complaint.end();
        let heard_at = complaint.end() + self.delay;
        // Give up unless the beats have room: the decision, the complaint and the correction must
        // follow each other in that order.
        if wait_start + self.delay > complaint.first.at || heard_at >= corrections[0].at {
            return None;
        }
        let beat = |part, during, sentence, nodes: &[NodeId]| {
            Beat::new(part, during, sentence, nodes.to_vec())
        };
        let told = |part, at: Time, wave: &CueWave<'_>| {
            let sentence = words::cue(world, wave.cue.caption, wave.first, &wave.nodes);
            beat(part, at..at, sentence, &wave.nodes)
        };
        // The deceived nodes are those that complain and are later corrected.
        let mut deceived = Vec::new();
        for node in &complaint.nodes {
            let is_corrected = corrections
                .iter()
                .any(|correction| correction.node == *node);
            deceived.extend(is_corrected.then_some(*node));
        }
        let holds_sentence = words::holds(world, &deceived, last_correction.held);
        let outvoted_sentence = words::outvoted(self.scenario(), outvoted, complaint.nodes.len());
        let mut beats = vec![
            beat(
                BeatRole::Wait,
                wait_start..complained_at,
                holds_sentence,
                &deceived,
            ),
            told(BeatRole::Detection, complained_at, complaint),
            beat(
                BeatRole::Result,
                heard_at..heard_at,
                outvoted_sentence,
                &complaint.nodes,
            ),
        ];
        // Add the last recovery step between the complaint and the correction, and then the
        // correction itself.
        let is_help = |wave: &&CueWave<'_>| {
            wave.cue.role == CueRole::Recovery
                && heard_at < wave.first.at
                && wave.end() < last_correction.at
        };
        let helping_wave = self.waves.iter().rfind(is_help);
        beats.extend(helping_wave.map(|wave| told(BeatRole::Recovery, wave.end(), wave)));
        let values = [last_correction.executed, last_correction.held];
        let sentence = words::corrected(
            world,
            &deceived,
            values,
            self.is_answered_after(last_correction),
        );
        beats.push(beat(
            BeatRole::Recovery,
            last_correction.at..last_correction.at,
            sentence,
            &deceived,
        ));
        Some(beats)
    }

    /// Returns the first timeout that accuses the Byzantine leader, and the template that says why
    /// the complaint fails.
    fn vain_complaint(&self) -> Option<(&CueWave<'_>, &'static str)> {
        let is_replaced = self.waves.iter().any(|wave| wave.cue.sign == Sign::Leader);
        if is_replaced || !self.subjects.contains(&self.onset.leader?) {
            return None;
        }
        // Find the first wave whose sign also has a cue for being masked.
        let (complaint, sentence) = self.waves.iter().find_map(|wave| {
            let mut cues = self.cues.iter();
            let cue = cues.find(|cue| (cue.sign, cue.role) == (wave.cue.sign, CueRole::Masked))?;
            Some((wave, cue.caption))
        })?;
        // More complaints than this would make the other nodes join in.
        let is_few = complaint.nodes.len() < self.scenario().quorums()?.weak() as usize;
        is_few.then_some((complaint, sentence))
    }

    /// Returns the first correction at a complaining node, followed by the same correction at the
    /// other such nodes.
    fn corrections(&self, complaint: &CueWave<'_>) -> Option<Vec<&Correction>> {
        let mut at_complainers = self.run.corrections.iter().filter(|correction| {
            (self.onset.at..self.next).contains(&correction.at)
                && complaint.nodes.contains(&correction.node)
        });
        let first = at_complainers.next()?;
        let same_vote = at_complainers.filter(|other| other.held == first.held);
        Some([first].into_iter().chain(same_vote).collect())
    }

    /// Returns whether the losing value is a request that gets its response after the correction.
    fn is_answered_after(&self, correction: &Correction) -> bool {
        let world = &*self.run.world;
        let ops = world.event_log().value(correction.held.digest);
        let Some([op]) = ops.map(|ops| &ops[..]) else {
            return false;
        };
        let request = issued_requests(world).find(|request| request.op == *op);
        let answered = request.and_then(|request| request.response);
        answered.is_some_and(|(at, _)| at > correction.at)
    }
}
