//! Finds the conflict that the stage shows: two competing values, who states which value to whom,
//! and the facts of a violation.
//!
//! A conflict arises when nodes send different values for the same view and sequence number, as a
//! Byzantine primary may. Each of the two values then gets a colour and a shape, its [`Look`], so
//! that the viewer can follow it through messages and nodes. If a property has been violated, the
//! conflict also says what the nodes involved did.
//!
//! Everything here is read from the events of the run and from its witnesses, which are the
//! checkers' records of violations.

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

/// The number of different values for which a Byzantine node's card has room.
const MAX_TOLD: usize = 3;

/// Finds the conflict of an instant.
pub(crate) type ConflictFinder = fn(&dyn World, &Present) -> Option<Conflict>;

/// The colour and shape of a value while values conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The first conflicting value: blue and square.
    First,
    /// The second conflicting value: orange and round.
    Second,
    /// Any other value: slate.
    Other,
}

impl Look {
    /// Returns the look of a kind of message, in a system whose message kinds are its values.
    /// Returns `None` for other systems.
    #[must_use]
    pub fn of_kind(spec: &Spec, kind: u8) -> Option<Self> {
        let pair = spec.values?.fixed?;
        Some(Self::at(
            pair.iter().position(|value| *value == u64::from(kind)),
        ))
    }

    /// Returns the look of the value at `position` in a flattened list of pairs. A value without a
    /// position gets [`Look::Other`].
    const fn at(position: Option<usize>) -> Self {
        match position {
            Some(position) if position.is_multiple_of(2) => Self::First,
            Some(_) => Self::Second,
            None => Self::Other,
        }
    }

    /// Returns the number of the message kind that has this look's shape: a square, a circle or a
    /// pentagon.
    #[must_use]
    pub const fn shape(self) -> u8 {
        [1, 0, 5][self as usize]
    }

    /// Returns the colour of this look.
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
    /// Returns the names of the recipients, with consecutive nodes written as a range: `R1, R4–R6`.
    #[must_use]
    pub fn recipients(&self, membership: &Membership) -> String {
        ranges(&self.to, membership)
    }
}

/// Returns the names of `nodes`, which must be in ascending order. Three or more consecutive nodes
/// are written as a range.
pub fn ranges(nodes: &[NodeId], membership: &Membership) -> String {
    let mut parts = Vec::new();
    for run in nodes.chunk_by(|a, b| a.0 + 1 == b.0) {
        let name = |node: &NodeId| membership.short(*node);
        match run {
            [first, _, .., last] => parts.push(format!("{}–{}", name(first), name(last))),
            short_run => parts.extend(short_run.iter().map(name)),
        }
    }
    parts.join(", ")
}

/// What one node did in a violation of a property.
#[derive(Clone, Debug, PartialEq)]
pub struct ConflictFact {
    /// The node that the fact is about.
    pub node: NodeId,
    /// The colour and shape of the node's value.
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
    /// The value for which the node is collecting votes.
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
    /// Whether each message in flight is irrelevant to the conflict. A message is irrelevant if it
    /// passes between Byzantine nodes, or if it is about another sequence number while the
    /// conflict's own messages are in flight.
    pub is_aside: Vec<bool>,
    /// Each node's part, by its number.
    pub parts: Vec<Part>,
    /// The facts of one violation. Empty if there is no violation to show.
    pub facts: Vec<ConflictFact>,
    /// Whether the facts are two that contradict each other. Otherwise each fact is a violation by
    /// itself.
    pub is_pair: bool,
    /// Whether the facts are the values of two nodes, and replace a row on those nodes' cards.
    pub replaces_rows: bool,
    /// The time of the violation.
    pub at: Time,
    /// The position in the log that all nodes show, because they have violated agreement there or
    /// the run is over. While this is `None`, each node shows what it is working on.
    pub slot: Option<u64>,
}

impl Conflict {
    /// Returns the conflict at `present`, if there is one and the code that finds it has loaded.
    /// Faults that `present` hides yield no conflict.
    pub(super) fn of(world: &dyn World, present: &Present, callouts: Callouts) -> Option<Self> {
        let find = hooks::installed().find_conflict?;
        let narrowed = callouts::narrowed(callouts, present, world.scenario());
        find(world, narrowed.as_ref().unwrap_or(present))
    }

    /// Finds the conflict at `present`. This is the function that the hooks install.
    pub(crate) fn find(world: &dyn World, present: &Present) -> Option<Self> {
        let values = present.spec.values;
        let mut conflict = Self::default();
        let witness = facts::disagreement(present);
        let decisions = witness
            .and_then(|witness| Some((witness, conflict.add_decisions(world, values?, witness)?)));
        if let Some(values) = values {
            conflict.add_statements(world, present, values, decisions);
        }
        if decisions.is_none() {
            conflict.add_facts(world, present);
        }
        (conflict.pairs.len() + conflict.facts.len() > 0).then_some(conflict)
    }

    /// Adds the facts of two nodes that decided different values. Returns the two values, or `None`
    /// if the system does not know the decisions.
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

    /// Replaces the conflicting pairs. Each value gets its name, and each pair is ordered by the
    /// rank that the system gives to its values.
    fn set_pairs(&mut self, world: &dyn World, values: &Values, pairs: &[[u64; 2]]) {
        self.pairs.clear();
        for &[a, b] in pairs {
            let a_name = (values.name)(world, a);
            let b_name = (values.name)(world, b);
            // The second value goes after the first, unless its rank is lower.
            let b_index = self.pairs.len() + usize::from(a_name.0 <= b_name.0);
            self.pairs.push((a, a_name.1));
            self.pairs.insert(b_index, (b, b_name.1));
        }
    }

    /// Adds the look of each message in flight, and whether the message is irrelevant to the
    /// conflict. `topic` is the view and sequence number of the conflict.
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

    /// Chooses the pair of conflicting values, unless a violation has already determined it, and
    /// adds what the messages and the nodes state. Returns `None` if no values conflict.
    fn add_statements(
        &mut self,
        world: &dyn World,
        present: &Present,
        values: &Values,
        violation: Option<(&Witness, [u64; 2])>,
    ) -> Option<()> {
        let log = world.event_log();
        let (stated, topic) = match values.fixed {
            Some(pair) => {
                self.is_fixed = true;
                self.set_pairs(world, values, &[pair]);
                (statements::current(world, present, values), None)
            }
            None => {
                let contested = statements::contested(world, present, values, violation)?;
                self.set_pairs(world, values, &contested.pairs);
                (contested.statements, contested.topic)
            }
        };
        self.add_flights(log, present, values, topic);
        self.parts = vec![Part::default(); present.actors.len()];
        let topics = if self.is_fixed {
            statements::most_telling(&stated, present.actors.len())
        } else {
            vec![topic; present.actors.len()]
        };
        // A node that is counting votes for a value starts with `Look::Other`, which its statements
        // then refine.
        for actor in &present.actors {
            let summary = &actor.summary;
            let mut part = Part {
                holds: self.look_named(t(summary.phase)),
                ..Part::default()
            };
            let votes = present.votes(summary).map(|(kind, _)| kind);
            let counted_value = votes.and_then(|kind| (values.stated)(log, kind, Label::default()));
            part.counts = counted_value.map(|_| Look::Other);
            self.parts[actor.id.index()] = part;
        }
        for statement in &stated {
            let shown_topic = topics[statement.from.index()];
            // A correct node's statement in a later view settles the same sequence number, so it is
            // shown too, unless the conflict became a violation.
            let is_sequel = violation.is_none()
                && present.actors[statement.from.index()].status.honest
                && topic.is_some_and(|(view, sequence)| {
                    statement.topic.0 > view && statement.topic.1 == sequence
                });
            let is_shown = shown_topic == Some(statement.topic) || is_sequel;
            self.add_statement(world, values, present, statement, is_shown);
        }
        if let Some((_, sequence)) = topic
            && violation.is_none()
        {
            self.add_executions(log, present, sequence);
            self.is_settled = statements::is_over(world, present);
            self.slot = self.is_settled.then_some(sequence);
        }
        Some(())
    }

    /// Updates the value that each node holds to the value that it has executed at `sequence`. A
    /// deceived node that has caught up thus no longer shows the value that it voted for.
    fn add_executions(&mut self, log: &EventLog, present: &Present, sequence: u64) {
        for (node, entries) in log.executed.iter().enumerate() {
            let index = entries.partition_point(|entry| entry.sequence < sequence);
            let entry = entries.get(index);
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

    /// Adds a statement to its sender's part in the conflict. `is_shown` says whether the statement
    /// is about the topic on the stage.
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
        let working_topic: Topic = (sender.summary.round, sender.summary.slot);
        if statement.topic == working_topic {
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
        // Keep the values in the order of their looks, and the recipients of each in ascending
        // order.
        let sent_values = &mut part.sent_values;
        if sent_values.len() < MAX_TOLD && sent_values.iter().all(|sent| sent.value != value) {
            let name = (values.name)(world, value).1;
            let to = Vec::new();
            let place = sent_values.partition_point(|sent| sent.look as u8 <= look as u8);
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
        if let Some(entry) = sent_values.iter_mut().find(|sent| sent.value == value)
            && let Err(place) = entry.to.binary_search(&to)
        {
            entry.to.insert(place, to);
        }
    }

    fn look(&self, value: u64) -> Look {
        Look::at(self.pairs.iter().position(|pair| pair.0 == value))
    }

    /// Returns whether values are shown by their looks throughout the stage, and not only in the
    /// facts of a violation.
    #[must_use]
    pub fn has_values(&self) -> bool {
        !self.pairs.is_empty()
    }

    /// Returns the look of a message, or `None` if the message states no value or no values
    /// conflict.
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

    /// Returns the look of the conflicting value whose full or short name is `name`.
    #[must_use]
    pub fn look_named(&self, name: &str) -> Option<Look> {
        let mut candidates = self.pairs.iter().filter(|_| !name.is_empty());
        let found = candidates
            .find(|(_, value_name)| value_name.full == name || value_name.short == name)?;
        Some(self.look(found.0))
    }

    /// Returns the name of the conflicting value that has this look, or `None` for [`Look::Other`].
    pub fn name_of(&self, look: Look) -> Option<&Text> {
        Some(&self.pairs.get(..2)?.get(look as usize)?.1)
    }

    /// Returns the fact that replaces a row of the node's card, if there is one.
    #[must_use]
    pub fn fact(&self, node: NodeId) -> Option<&ConflictFact> {
        (self.facts.iter()).find(|fact| fact.node == node && self.replaces_rows)
    }

    /// Returns the values that a node has sent, with their recipients. The result is empty unless
    /// the node is Byzantine.
    #[must_use]
    pub fn sent_values(&self, node: NodeId) -> &[SentValue] {
        self.parts
            .get(node.index())
            .map_or(&[], |part| &part.sent_values)
    }

    /// Describes a node's part in the conflict for screen readers: `tells R2: m1; tells R3: m2`.
    #[must_use]
    pub fn spoken(&self, node: NodeId, membership: &Membership) -> Option<String> {
        let sent = self.sent_values(node).iter().map(|sent| {
            let recipients = t!("tells {node}", node = sent.recipients(membership));
            format!("{recipients}: {}", sent.name.full)
        });
        let mut parts: Vec<String> = sent.collect();
        let own_facts = self.facts.iter().filter(|fact| fact.node == node);
        parts.extend(own_facts.map(|fact| fact.text.full.clone()));
        (!parts.is_empty()).then(|| parts.join("; "))
    }
}
