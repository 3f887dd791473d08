//! The facts of a violation: short labels that show what conflicts with what, each placed at the
//! node concerned.
//!
//! A system derives the facts from a [`Violation`], which gives access to the witness, the claims
//! that preceded it and the run's checkers. Facts are computed only when they are shown, so they
//! cost a run nothing.

pub mod common;

use crate::analysis::operations::Operations;
use crate::check::property::Witness;
use crate::drawing::stage::Text;
use crate::model::protocol::{Claim, Label, NodeId, Op};
use crate::trace::{Event, EventKind, event_index};
use crate::world::World;

/// How many events before a violation are searched for its facts.
const MAX_EVENTS: usize = 100_000;
/// The maximum number of nodes at which the same fact is shown.
const MAX_ALIKE: usize = 3;

/// What a node did or holds, in a few words, such as `sent $10`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Fact {
    /// The node that the fact is about.
    pub node: NodeId,
    /// The words, and a shorter form for a small stage.
    pub text: Text,
}

/// Creates a fact about a node.
#[must_use]
pub fn fact(node: NodeId, text: impl Into<Text>) -> Fact {
    let text = text.into();
    Fact { node, text }
}

impl Fact {
    /// Sets the shorter form.
    #[must_use]
    pub fn or(self, short: impl Into<String>) -> Self {
        fact(self.node, self.text.or(short))
    }

    /// Pairs this fact with one about the same thing that contradicts it. The stage joins the two
    /// with ≠.
    #[must_use]
    pub fn but(self, other: Self) -> Facts {
        let all = vec![self, other];
        let is_pair = true;
        Facts { all, is_pair }
    }

    /// Combines this fact with one that repeats it or must not follow it.
    #[must_use]
    pub fn and(self, again: Self) -> Facts {
        let all = vec![self, again];
        let is_pair = false;
        Facts { all, is_pair }
    }

    /// Turns this fact into a violation by itself.
    #[must_use]
    pub fn alone(self) -> Facts {
        let all = vec![self];
        let is_pair = false;
        Facts { all, is_pair }
    }
}

/// The facts of one violation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Facts {
    /// The individual facts.
    pub all: Vec<Fact>,
    /// Whether `all` holds two facts that contradict each other. Otherwise, each is a violation by
    /// itself.
    pub is_pair: bool,
}

/// A violation of a property, together with the run that led up to it.
pub struct Violation<'a> {
    /// The run, at or after the violation.
    pub world: &'a dyn World,
    /// The name of the property.
    pub property: &'static str,
    /// The position of the witness among those of its property.
    pub index: usize,
    /// The checker's evidence of the violation.
    pub witness: &'a Witness,
    /// The recent events up to the violation.
    events: &'a [Event],
    /// Whether the last of `events` is the claim in which a checker found the violation.
    has_cause: bool,
}

impl<'a> Violation<'a> {
    /// Looks up the violation at `index` among the witnesses of the property at index `property`.
    #[must_use]
    pub fn new(world: &'a dyn World, property: usize, index: usize) -> Option<Self> {
        let status = world.properties().get(property)?;
        let witness = status.witnesses.get(index)?;
        let log = &world.event_log().events;
        // Ignore the events that were simulated ahead of the present, and those after the
        // violation.
        let past = &log[..event_index(log, world.events())];
        let past = &past[..past.partition_point(|event| event.at <= witness.at)];
        // If the trace records the violation, end the events at the claim that caused it.
        let violation_event = EventKind::Violated {
            property: property as u8,
            witness: index as u32,
        };
        let mut instant = past.iter().rev().take_while(|event| event.at == witness.at);
        let cause = instant
            .find(|event| event.kind == violation_event)
            .map(|instant| instant.cause);
        let end = cause.map_or(past.len(), |id| event_index(past, id + 1));
        Some(Self {
            world,
            property: status.promise.name,
            index,
            witness,
            events: &past[end.saturating_sub(MAX_EVENTS)..end],
            has_cause: cause.is_some(),
        })
    }

    /// Returns the node at `index` in the witness.
    #[must_use]
    pub fn node(&self, index: usize) -> Option<NodeId> {
        self.witness.nodes.get(index).copied()
    }

    /// Returns the last node of the witness. A witness lists each node only once, so this may also
    /// be the first.
    #[must_use]
    pub fn last_node(&self) -> Option<NodeId> {
        self.witness.nodes.last().copied()
    }

    /// Returns the value at `index` in the witness.
    #[must_use]
    pub fn value(&self, index: usize) -> Option<&'a str> {
        self.witness.values.get(index).map(String::as_str)
    }

    /// Returns the operation that the witness's value at `index` identifies. Only its client and
    /// number are known.
    #[must_use]
    pub fn op(&self, index: usize) -> Option<Op> {
        Some(self.operations().parse(self.value(index)?)?.0)
    }

    /// Returns the display names of the run's operations.
    #[must_use]
    pub fn operations(&self) -> Operations<'a> {
        Operations::of(self.world)
    }

    /// Returns the short name of an operation as on the stage, such as `x = 7`, `m3` or
    /// `C5 req. 3`.
    #[must_use]
    pub fn op_name(&self, op: Op) -> String {
        self.operations().compact(&op.to_string())
    }

    /// Returns the short name of a node.
    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        self.world.scenario().membership.short(node)
    }

    /// Returns the recent events up to the violation, oldest first.
    #[must_use]
    pub const fn events(&self) -> &'a [Event] {
        self.events
    }

    /// Returns whether [`Self::events`] goes back to the start of the run, so that anything missing
    /// from it has not happened.
    #[must_use]
    pub fn has_all_events(&self) -> bool {
        self.events.first().is_some_and(|event| event.id == 0)
    }

    /// Returns the claim in which a checker found the violation, and the node that made it.
    #[must_use]
    pub fn cause(&self) -> Option<(NodeId, &'a Claim)> {
        let (event, claim) = claim_of(self.events.last().filter(|_| self.has_cause)?)?;
        Some((event.node, claim))
    }

    /// Returns the node and label of the [cause](Self::cause), if that claim reports reaching a
    /// stage.
    #[must_use]
    pub fn cause_label(&self) -> Option<(NodeId, Label)> {
        match self.cause()? {
            (node, Claim::Reached { label, .. }) => Some((node, *label)),
            _ => None,
        }
    }

    /// Returns the claims that correct nodes made before the cause, latest first.
    pub fn claims(&self) -> impl Iterator<Item = (&'a Event, &'a Claim)> + use<'a> {
        let world = self.world;
        let skipped = usize::from(self.has_cause);
        let claims = self.events.iter().rev().skip(skipped).filter_map(claim_of);
        claims.filter(move |(event, _)| world.node_status(event.node).honest)
    }

    /// Returns the [claims](Self::claims) that report reaching the stage `wanted`, with their
    /// labels.
    pub fn reached(&self, wanted: u8) -> impl Iterator<Item = (&'a Event, Label)> + use<'a> {
        self.claims().filter_map(move |(event, claim)| match claim {
            Claim::Reached { stage, label, .. } if *stage == wanted => Some((event, *label)),
            _ => None,
        })
    }

    /// Places the same fact at each of the first few nodes of the witness.
    #[must_use]
    pub fn at_each(&self, text: impl Into<Text>) -> Option<Facts> {
        let text = text.into();
        let nodes = self.witness.nodes.iter().take(MAX_ALIKE);
        let all = Vec::from_iter(nodes.map(|node| fact(*node, text.clone())));
        let is_pair = false;
        (!all.is_empty()).then_some(Facts { all, is_pair })
    }
}

fn claim_of(event: &Event) -> Option<(&Event, &Claim)> {
    match &event.kind {
        EventKind::Claimed(claim) => Some((event, claim)),
        _ => None,
    }
}
