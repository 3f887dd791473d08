//! Checks an outcome against a recorded trace, with none of the code that computed the outcome.
//!
//! The check covers the kind, the figure, and the counts that the laws of sentences only bound.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::{DropReason, Event, EventKind, Transit};
use quorumscope_engine::world::{World, issued_requests, open};
use quorumscope_explain::outcome::figure::{DeadlineBars, Figure, Presence, VoteCounts, VoterRoll};
use quorumscope_explain::outcome::{Outcome, OutcomeKind, violation};
use std::collections::{BTreeMap, BTreeSet};

type Checked = Result<(), String>;

fn ensure(holds: bool, what: impl Into<String>) -> Checked {
    holds.then_some(()).ok_or_else(|| what.into())
}

pub(crate) struct Trace<'a> {
    world: &'a dyn World,
    events: &'a [Event],
}

impl<'a> Trace<'a> {
    pub(crate) fn of(world: &'a dyn World) -> Self {
        let events = &world.event_log().events;
        Self { world, events }
    }

    pub(super) fn check(&self, outcome: &Outcome) -> Checked {
        self.check_kind(outcome.kind())?;
        match outcome.figure() {
            Some(Figure::Votes(table)) => self.check_votes(table)?,
            Some(Figure::Roll(roll)) => self.check_roll(roll, outcome.kind())?,
            Some(Figure::Timeline(timeline)) => self.check_timeline(timeline)?,
            None => {}
        }
        let says = outcome.text();
        // A sentence that begins with "With" or "Without" is about another run.
        let mut own = says
            .split(". ")
            .filter(|sentence| !sentence.starts_with("With"));
        own.try_for_each(|sentence| self.check_counts(sentence))
    }

    fn check_counts(&self, sentence: &str) -> Checked {
        let words = Vec::from_iter(sentence.split(' '));
        for (index, word) in words.iter().enumerate() {
            let before = words[..index].join(" ");
            let after = words[index + 1..].join(" ");
            if let Ok(count) = word.parse::<u64>()
                && let Some(possible) = self.counts(&before, &after)
            {
                let what = format!("{sentence}: the trace has {possible:?}");
                ensure(possible.contains(&count), what)?;
            }
        }
        Ok(())
    }

    fn is_correct(&self, node: NodeId) -> bool {
        self.world.node_status(node).honest
    }

    fn voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.world.scenario().membership.nodes_of(0).map(NodeId)
    }

    fn quorum(&self) -> u64 {
        let majority = self.voters().count() as u64 / 2 + 1;
        (self.world.scenario().quorums()).map_or(majority, |quorums| quorums.quorum.into())
    }

    fn delivered(&self) -> impl Iterator<Item = (Time, Transit)> {
        self.events.iter().filter_map(|event| match event.kind {
            EventKind::Delivered(transit) => Some((event.at, transit)),
            _ => None,
        })
    }

    fn claims(&self) -> impl Iterator<Item = (NodeId, &Claim)> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Claimed(claim) => Some((event.node, claim)),
            _ => None,
        })
    }

    fn count(&self, test: impl Fn(&EventKind) -> bool) -> u64 {
        self.events.iter().filter(|event| test(&event.kind)).count() as u64
    }

    fn check_kind(&self, kind: OutcomeKind) -> Checked {
        let properties = self.world.properties();
        let is_unsafe = (properties.iter())
            .any(|property| !property.holds() && property.promise.name != "progress");
        ensure(is_unsafe == (kind == OutcomeKind::Violated), "violated")?;
        let waits = issued_requests(self.world).any(|request| request.response.is_none());
        let traitors = self
            .voters()
            .filter(|voter| !self.is_correct(*voter))
            .count();
        let has_lied = self.delivered().any(|(_, transit)| transit.forged);
        let withheld =
            self.count(|event| matches!(event, EventKind::Dropped(_, DropReason::Withheld)));
        match kind {
            OutcomeKind::Normal => ensure(!waits && traitors == 0, "a fault, or work left"),
            OutcomeKind::NotAttacked => ensure(!waits && !has_lied && withheld == 0, "it acted"),
            OutcomeKind::Tolerated => ensure(!waits && traitors > 0, "no fault, or work left"),
            OutcomeKind::Unguaranteed => ensure(!waits, "work left"),
            OutcomeKind::OutOfTime => {
                ensure(self.world.now() == self.world.scenario().until, "early")
            }
            OutcomeKind::TimeoutTooShort => {
                let fired = self.count(|event| matches!(event, EventKind::TimerFired { .. }));
                ensure(fired > 0, "no timer expired")
            }
            _ => Ok(()),
        }
    }

    /// Returns each set of nodes that sent messages with the same label, or reached a stage with
    /// that label.
    fn supporters(&self) -> Vec<BTreeSet<NodeId>> {
        let mut all: BTreeMap<(u64, u64), BTreeSet<NodeId>> = BTreeMap::new();
        for event in self.events {
            if let EventKind::Sent { label, .. }
            | EventKind::Claimed(Claim::Reached { label, .. }) = event.kind
            {
                let Label {
                    sequence, digest, ..
                } = label;
                all.entry((sequence, digest))
                    .or_default()
                    .insert(event.node);
            }
        }
        all.into_values().collect()
    }

    pub(crate) fn check_votes(&self, table: &VoteCounts) -> Checked {
        let traitors = Vec::from_iter(self.voters().filter(|voter| !self.is_correct(*voter)));
        ensure(table.traitors == traitors, "the traitors")?;
        let kinds = self.world.kinds();
        let is_by_kind = kinds.iter().any(|kind| kind.title == table.values[0]);
        let supporters = self.supporters();
        for row in &table.rows {
            if is_by_kind {
                // The generals' votes are recursive majorities, so the decision is checked instead.
                let name = row.heading.rsplit(' ').next().unwrap_or_default();
                let membership = self.world.scenario().membership;
                let general = self.voters().find(|voter| membership.short(*voter) == name);
                let state = self
                    .world
                    .visuals()
                    .state(general.ok_or("no such general")?);
                let decision = state["decision"].as_str().ok_or("undecided")?;
                ensure(row.result.ends_with(decision), "another decision")?;
                continue;
            }
            let voters = BTreeSet::from_iter(row.votes.iter().map(|vote| vote.0));
            let is_backed = supporters
                .iter()
                .any(|supporter| supporter.is_superset(&voters));
            ensure(
                is_backed,
                format!("{voters:?} did not all vote for one value"),
            )?;
            let count = format!("{} ", voters.len());
            ensure(row.result.starts_with(&count), "the row's count")?;
        }
        Ok(())
    }

    fn check_roll(&self, roll: &VoterRoll, kind: OutcomeKind) -> Checked {
        ensure(roll.needed as u64 == self.quorum(), "the quorum")?;
        ensure(
            roll.members.iter().map(|member| member.0).eq(self.voters()),
            "the voters",
        )?;
        for (node, presence) in &roll.members {
            let fits = match presence {
                Presence::Correct => self.is_correct(*node),
                Presence::Traitor => !self.is_correct(*node),
                _ => {
                    self.world.scenario().script.len()
                        > self.world.scenario().byzantine_by(Time::NEVER).count()
                }
            };
            ensure(fits, format!("node {node} is not {presence:?}"))?;
        }
        let is_short = roll.answering() < roll.needed;
        ensure(
            is_short || kind != OutcomeKind::NoQuorum,
            "there is a quorum",
        )
    }

    fn check_timeline(&self, timeline: &DeadlineBars) -> Checked {
        let has_event = |at: Time| self.events.iter().any(|event| event.at == at);
        let end = self.world.now();
        ensure(
            has_event(timeline.deadline) || timeline.deadline == end,
            "the deadline",
        )?;
        let mut bars = timeline.bars.iter();
        ensure(
            bars.all(|bar| has_event(bar.from) && (has_event(bar.to) || bar.to >= end)),
            "a bar",
        )
    }

    /// Returns the values that a count between these words may have, if its law only bounds it.
    fn counts(&self, before: &str, after: &str) -> Option<Vec<u64>> {
        if before.ends_with("replaced") || before.ends_with("start again") {
            return Some(self.replacements());
        }
        let count = if after.starts_with("loyal general") {
            let has_decided = |node| self.world.visuals().state(node)["decision"].is_string();
            let loyal = self.voters().filter(|node| self.is_correct(*node));
            loyal.filter(|node| has_decided(*node)).count()
        } else if after.starts_with("messages missed") {
            let (_, violated_at) = violation(self.world)?;
            let late = self.events.iter().filter(
                |event| matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == "late"),
            );
            late.filter(|event| event.at <= violated_at && self.is_correct(event.node))
                .count()
        } else {
            return None;
        };
        Some(vec![count as u64])
    }

    /// Returns how often a correct leader can have been replaced needlessly. Without faults, that
    /// is at every change.
    fn replacements(&self) -> Vec<u64> {
        let entered = self.claims().filter(|(node, _)| self.is_correct(*node));
        // Where round 0 is entered, each slot counts its rounds anew.
        let has_slots = self
            .claims()
            .any(|claim| matches!(claim.1, Claim::Entered { round: 0, .. }));
        let mut slots = BTreeMap::new();
        let mut places = BTreeMap::new();
        let scenario = self.world.scenario();
        let mut leaders = Vec::new();
        let mut last = None;
        leaders.extend(
            self.voters()
                .find(|voter| leads_at_first(self.world, *voter)),
        );
        for (node, claim) in entered {
            let (round, leader) = match *claim {
                Claim::Entered {
                    round,
                    leader: Some(leader),
                } => (round, leader),
                Claim::Reached {
                    stage: 1, label, ..
                } if label.sequence == 0 => (label.view, node),
                Claim::Applied { label, .. } if has_slots => {
                    slots.insert(node, label.sequence);
                    places.remove(&node);
                    continue;
                }
                _ => continue,
            };
            let slot = slots.get(&node).copied().unwrap_or(0);
            places.insert(node, (slot, round));
            // Nodes that have missed a decision move on, but replace nobody unless they are a
            // quorum.
            let present = places
                .values()
                .filter(|own| own.0 == slot && own.1 >= round);
            let is_stray = has_slots
                && round > 0
                && scenario.script.is_empty()
                && present.count() < scenario.votes().quorum as usize;
            if !is_stray && last < Some((slot, round)) {
                if has_slots && last.is_none_or(|(before, _)| before < slot) {
                    leaders.pop();
                }
                last = Some((slot, round));
                leaders.push(leader);
            }
        }
        leaders.pop();
        let correct = leaders
            .iter()
            .filter(|leader| self.is_correct(**leader))
            .count() as u64;
        if scenario.script.is_empty() && scenario.quorums().is_some() {
            vec![correct]
        } else {
            (1..=correct + self.failed_rotations()).collect()
        }
    }

    /// Counts the leaders that were given up after they got their turn by rotation, which no claim
    /// records.
    fn failed_rotations(&self) -> u64 {
        let Some(length) = self.world.scenario().settings.number("views_per_leader") else {
            return 0;
        };
        let mut failed = BTreeSet::new();
        let mut entered = BTreeSet::from([1]);
        for (_, claim) in self.claims().filter(|(node, _)| self.is_correct(*node)) {
            match *claim {
                // The node asks for the first view of the next turn.
                Claim::RoundChangeRequested { round, .. } => {
                    failed.insert(i64::from(round) - length)
                }
                Claim::Entered { round, .. } => entered.insert(round.into()),
                _ => continue,
            };
        }
        failed.difference(&entered).count() as u64
    }
}

/// Returns whether a node leads before anything has happened.
fn leads_at_first(world: &dyn World, node: NodeId) -> bool {
    open(world.scenario()).summary(node).leads
}
