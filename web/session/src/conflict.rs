//! The conflict that the stage shows: two values, who states which to whom, and the facts of a
//! violation. All of it is read from the events of the run and from its witnesses.

mod callouts;
pub(crate) mod facts;
pub(crate) mod false_messages;
mod statements;
#[cfg(test)]
mod tests;

use quorumscope_engine::declarations::account::Callouts;

use crate::hooks;
use crate::present::Present;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::drawing::stage::{Hue, NodeDecision, Row, Text, Values};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::world::World;
use statements::{Statement, Topic, topic_of};

/// A Byzantine node's card has room for this many different values.
const MAX_TOLD: usize = 3;

/// Finds the conflict of an instant.
pub(crate) type ConflictFinder = fn(&dyn World, &Present) -> Option<Conflict>;

/// The colour and shape of a value while values conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The first conflicting value: blue and square.
    First,
    /// The second: orange and round.
    Second,
    /// Any other value: slate.
    Other,
}

impl Look {
    /// The look of a kind of message, in a system whose kinds are its values.
    #[must_use]
    pub fn of_kind(spec: &Spec, kind: u8) -> Option<Self> {
        let pair = spec.values?.fixed?;
        Some(Self::at(pair.iter().position(|it| *it == u64::from(kind))))
    }

    /// The look of the value at this position in a list of pairs.
    const fn at(position: Option<usize>) -> Self {
        match position {
            Some(position) if position.is_multiple_of(2) => Self::First,
            Some(_) => Self::Second,
            None => Self::Other,
        }
    }

    /// The kind of message that has its shape: a square, a circle or a pentagon.
    #[must_use]
    pub const fn shape(self) -> u8 {
        [1, 0, 5][self as usize]
    }

    /// Its colour.
    #[must_use]
    pub const fn hue(self) -> Hue {
        match self {
            Self::First => Hue::BLUE,
            Self::Second => Hue::ORANGE,
            Self::Other => Hue::SLATE,
        }
    }
}

/// A value that a Byzantine node has sent, and the correct nodes that it was sent to.
#[derive(Clone, Debug, PartialEq)]
pub struct SentValue {
    /// The value's colour and shape.
    pub look: Look,
    /// The value's name.
    pub name: Text,
    /// The recipients, in ascending order.
    pub to: Vec<NodeId>,
    /// The value's number.
    pub value: u64,
}

impl SentValue {
    /// The recipients, with consecutive ones as a range: `R1, R4–R6`.
    #[must_use]
    pub fn recipients(&self, membership: &Membership) -> String {
        ranges(&self.to, membership)
    }
}

/// The names of ascending nodes, with consecutive ones as a range.
pub fn ranges(nodes: &[NodeId], membership: &Membership) -> String {
    let mut parts = Vec::new();
    for run in nodes.chunk_by(|a, b| a.0 + 1 == b.0) {
        let name = |node: &NodeId| membership.short(*node);
        match run {
            [first, _, .., last] => parts.push(format!("{}–{}", name(first), name(last))),
            few => parts.extend(few.iter().map(name)),
        }
    }
    parts.join(", ")
}

/// A fact of a violation.
#[derive(Clone, Debug, PartialEq)]
pub struct ConflictFact {
    /// The node that it is about.
    pub node: NodeId,
    /// The colour and shape of its value.
    pub look: Look,
    /// What the node did, such as `position 1: m1`; the short form is the value alone.
    pub text: Text,
    /// The gauge of the votes that the node acted on.
    pub votes: Option<Row>,
}

/// A node's part in a conflict.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Part {
    /// What a Byzantine node tells whom.
    pub sent_values: Vec<SentValue>,
    /// The value that a correct node has voted for or decided.
    pub holds: Option<Look>,
    /// The value that it is collecting votes for.
    pub counts: Option<Look>,
}

/// The conflict at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Conflict {
    /// The conflicting values with their names, in pairs of a first and a second one; empty if the
    /// system names no values.
    pairs: Vec<(u64, Text)>,
    /// Whether the values look the same in every run, so that their looks reveal nothing.
    pub is_fixed: bool,
    /// Whether the run is over without a violation, so that the stage returns to its first conflict.
    pub is_settled: bool,
    /// The look of each message in flight, in the same order.
    pub flights: Vec<Option<Look>>,
    /// Whether each is beside the point: it passes between Byzantine nodes, or is about another
    /// sequence number while the conflict's own messages are in flight.
    pub is_aside: Vec<bool>,
    /// Each node's part, by its number.
    pub parts: Vec<Part>,
    /// The facts of one violation, or none.
    pub facts: Vec<ConflictFact>,
    /// Whether they are two that conflict; otherwise each is a violation by itself.
    pub is_pair: bool,
    /// Whether they are two nodes' values, which replace a row of their cards.
    pub replaces_rows: bool,
    /// The time of that violation.
    pub at: Time,
    /// The position in the log that all nodes show, because they have violated agreement there or
    /// the run is over. While this is `None`, each node shows what it is working on.
    pub slot: Option<u64>,
}

impl Conflict {
    /// The conflict of `present`, if it has one. It finds none in faults that `present` hides.
    pub(super) fn of(world: &dyn World, present: &Present, callouts: Callouts) -> Option<Self> {
        let find = hooks::installed().find_conflict?;
        let narrowed = callouts::narrowed(callouts, present, world.scenario());
        find(world, narrowed.as_ref().unwrap_or(present))
    }

    pub(crate) fn find(world: &dyn World, present: &Present) -> Option<Self> {
        let values = present.spec.values;
        let mut conflict = Self::default();
        let witness = facts::disagreement(present);
        let known = witness
            .and_then(|witness| Some((witness, conflict.add_decisions(world, values?, witness)?)));
        if let Some(values) = values {
            conflict.add_statements(world, present, values, known);
        }
        if known.is_none() {
            conflict.add_facts(world, present);
        }
        (conflict.pairs.len() + conflict.facts.len() > 0).then_some(conflict)
    }

    /// Adds what two nodes did with different values, and returns those, if the system knows them.
    fn add_decisions(
        &mut self,
        world: &dyn World,
        values: &Values,
        witness: &Witness,
    ) -> Option<[u64; 2]> {
        let decision = |index| (values.decision)(world, witness, index);
        let facts = [decision(0)?, decision(1)?];
        (self.is_pair, self.replaces_rows, self.at) = (true, true, witness.at);
        self.slot = Some(witness.sequence);
        let pair = [facts[0].value, facts[1].value];
        self.set_pairs(world, values, &[values.fixed.unwrap_or(pair)]);
        for (&node, NodeDecision { value, text, votes }) in witness.nodes.iter().zip(facts) {
            let text = Text::from(text).or((values.name)(world, value).1.full);
            let look = self.look(value);
            self.facts.push(ConflictFact {
                node,
                look,
                text,
                votes,
            });
        }
        Some(pair)
    }

    /// Names the values, and orders each pair by rank.
    fn set_pairs(&mut self, world: &dyn World, values: &Values, pairs: &[[u64; 2]]) {
        self.pairs.clear();
        for &[a, b] in pairs {
            let one = (values.name)(world, a);
            let other = (values.name)(world, b);
            let place = self.pairs.len() + usize::from(one.0 <= other.0);
            self.pairs.push((a, one.1));
            self.pairs.insert(place, (b, other.1));
        }
    }

    /// Adds how each message in flight looks; `topic` is that of the conflict.
    fn add_flights(
        &mut self,
        log: &EventLog,
        present: &Present,
        values: &Values,
        topic: Option<Topic>,
    ) {
        let transits = present.flights.iter().map(|flight| &flight.transit);
        let mut is_under_way = false;
        let is_own = |transit: &Transit| Some(topic_of(transit.label)) == topic;
        for transit in transits.clone() {
            let look = self.look_of(log, values, transit);
            is_under_way |= look.is_some() && is_own(transit);
            self.flights.push(look);
        }
        let is_correct = |node: NodeId| present.actors[node.index()].status.honest;
        for (transit, look) in transits.zip(&self.flights) {
            let colludes = !is_correct(transit.from) && !is_correct(transit.to);
            let is_aside = colludes || is_under_way && !is_own(transit);
            self.is_aside.push(look.is_some() && is_aside);
        }
    }

    /// Chooses the pair of values, unless a violation has, and adds what messages and nodes state.
    fn add_statements(
        &mut self,
        world: &dyn World,
        present: &Present,
        values: &Values,
        violation: Option<(&Witness, [u64; 2])>,
    ) -> Option<()> {
        let log = world.event_log();
        let (all, topic) = match values.fixed {
            Some(pair) => {
                self.is_fixed = true;
                self.set_pairs(world, values, &[pair]);
                (statements::current(world, present, values), None)
            }
            None => {
                let found = statements::contested(world, present, values, violation)?;
                self.set_pairs(world, values, &found.pairs);
                (found.statements, found.topic)
            }
        };
        self.add_flights(log, present, values, topic);
        self.parts = vec![Part::default(); present.actors.len()];
        let topics = if self.is_fixed {
            statements::most_telling(&all, present.actors.len())
        } else {
            vec![topic; present.actors.len()]
        };
        for actor in &present.actors {
            let summary = &actor.summary;
            let mut part = Part::default();
            part.holds = self.look_named(t(summary.phase));
            let votes = present.votes(summary).map(|(kind, _)| kind);
            let counted = votes.and_then(|kind| (values.stated)(log, kind, Label::default()));
            part.counts = counted.map(|_| Look::Other);
            self.parts[actor.id.index()] = part;
        }
        for statement in &all {
            let shown = topics[statement.from.index()];
            // A later view settles the same sequence number, unless the conflict became a violation.
            let is_sequel = violation.is_none()
                && present.actors[statement.from.index()].status.honest
                && topic.is_some_and(|(view, sequence)| {
                    statement.topic.0 > view && statement.topic.1 == sequence
                });
            let is_shown = shown == Some(statement.topic) || is_sequel;
            self.add_statement(world, values, present, statement, is_shown);
        }
        if let Some((_, sequence)) = topic.filter(|_| violation.is_none()) {
            self.add_executions(log, present, sequence);
            self.is_settled = statements::is_over(world, present);
            self.slot = self.is_settled.then_some(sequence);
        }
        Some(())
    }

    /// A deceived node that has caught up holds what it has executed, and not what it voted for.
    fn add_executions(&mut self, log: &EventLog, present: &Present, sequence: u64) {
        for (node, entries) in log.executed.iter().enumerate() {
            let place = entries.partition_point(|entry| entry.sequence < sequence);
            let entry = entries.get(place);
            let look = entry
                .filter(|entry| entry.sequence == sequence && entry.at <= present.now)
                .map(|entry| self.look(entry.digest));
            if let Some(part) = self.parts.get_mut(node)
                && part.holds.is_some()
                && look.is_some_and(|look| look != Look::Other)
            {
                part.holds = look;
            }
        }
    }

    /// Adds a statement to its sender's part; `is_shown` if it is about the topic on the stage.
    fn add_statement(
        &mut self,
        world: &dyn World,
        values: &Values,
        present: &Present,
        statement: &Statement,
        is_shown: bool,
    ) {
        let value = statement.value;
        let sender = &present.actors[statement.from.index()];
        let look = self.look(value);
        let part = &mut self.parts[sender.id.index()];
        let working: Topic = (sender.summary.round, sender.summary.slot);
        if statement.topic == working {
            part.counts = part.counts.and(Some(look));
        }
        if !is_shown {
            return;
        }
        if sender.status.honest {
            part.holds = if self.is_fixed {
                part.holds
            } else {
                Some(look)
            };
            return;
        }
        // Byzantine nodes collude, so what they tell each other is no lie.
        let is_correct = |to: &NodeId| present.actors[to.index()].status.honest;
        let Some(to) = statement.to.filter(is_correct) else {
            return;
        };
        let sent_values = &mut part.sent_values;
        if sent_values.len() < MAX_TOLD && sent_values.iter().all(|it| it.value != value) {
            let name = (values.name)(world, value).1;
            let to = Vec::new();
            let place = sent_values.partition_point(|it| it.look as u8 <= look as u8);
            sent_values.insert(
                place,
                SentValue {
                    look,
                    name,
                    to,
                    value,
                },
            );
        }
        if let Some(told) = sent_values.iter_mut().find(|it| it.value == value)
            && let Err(place) = told.to.binary_search(&to)
        {
            told.to.insert(place, to);
        }
    }

    /// The look of a value.
    fn look(&self, value: u64) -> Look {
        Look::at(self.pairs.iter().position(|pair| pair.0 == value))
    }

    /// Whether values are shown by their looks, and not only in the facts of a violation.
    #[must_use]
    pub fn has_values(&self) -> bool {
        !self.pairs.is_empty()
    }

    /// The look of a message, if it states a value.
    #[must_use]
    pub(crate) fn look_of(
        &self,
        log: &EventLog,
        values: &Values,
        transit: &Transit,
    ) -> Option<Look> {
        let value = (values.stated)(log, transit.kind, transit.label)?;
        self.has_values().then(|| self.look(value))
    }

    /// The look of the conflicting value with this name, in its full or its short form.
    #[must_use]
    pub fn look_named(&self, name: &str) -> Option<Look> {
        let mut all = self.pairs.iter().filter(|_| !name.is_empty());
        let found = all.find(|(_, it)| it.full == name || it.short == name)?;
        Some(self.look(found.0))
    }

    /// The name of one of the two values in conflict.
    pub fn name_of(&self, look: Look) -> Option<&Text> {
        Some(&self.pairs.get(..2)?.get(look as usize)?.1)
    }

    /// The fact that replaces a row of a node's card, if one does.
    #[must_use]
    pub fn fact(&self, node: NodeId) -> Option<&ConflictFact> {
        (self.facts.iter()).find(|fact| fact.node == node && self.replaces_rows)
    }

    /// What a node tells whom; empty unless it is Byzantine.
    #[must_use]
    pub fn sent_values(&self, node: NodeId) -> &[SentValue] {
        self.parts
            .get(node.index())
            .map_or(&[], |part| &part.sent_values)
    }

    /// A node's part in words, for screen readers: `tells R2: m1; tells R3: m2`.
    #[must_use]
    pub fn spoken(&self, node: NodeId, membership: &Membership) -> Option<String> {
        let told = self.sent_values(node).iter().map(|told| {
            let recipients = t!("tells {node}", node = told.recipients(membership));
            format!("{recipients}: {}", told.name.full)
        });
        let mut parts: Vec<String> = told.collect();
        let own = self.facts.iter().filter(|fact| fact.node == node);
        parts.extend(own.map(|fact| fact.text.full.clone()));
        (!parts.is_empty()).then(|| parts.join("; "))
    }
}
