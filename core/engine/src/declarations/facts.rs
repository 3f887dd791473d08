//! The facts of a violation: what conflicts with what, each at the node that holds it.
//!
//! A system reads them from the fields of a witness, the claims that preceded it, and its checkers.
//! That happens only when they are shown, so they cost a run nothing.

pub mod common;

use crate::analysis::operations::Operations;
use crate::check::property::Witness;
use crate::drawing::stage::Text;
use crate::model::protocol::{Claim, Label, NodeId, Op};
use crate::trace::{Event, EventKind, event_index};
use crate::world::World;

/// How many events before a violation are searched for its facts.
const MAX_EVENTS: usize = 100_000;
/// The most nodes at which the same fact is shown.
const MAX_ALIKE: usize = 3;

/// What a node did or holds, in a few words: `sent $10`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Fact {
    /// The node.
    pub node: NodeId,
    /// The words, and a shorter form for a small stage.
    pub text: Text,
}

/// A fact about a node.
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

    /// This fact, and a different one about the same thing, which contradicts it. The stage joins
    /// them with ≠.
    #[must_use]
    pub fn but(self, other: Self) -> Facts {
        let all = vec![self, other];
        let is_pair = true;
        Facts { all, is_pair }
    }

    /// This fact, and one that repeats it or must not follow it.
    #[must_use]
    pub fn and(self, again: Self) -> Facts {
        let all = vec![self, again];
        let is_pair = false;
        Facts { all, is_pair }
    }

    /// This fact as a violation by itself.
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
    /// The facts.
    pub all: Vec<Fact>,
    /// Whether they are two that conflict; otherwise each is a violation by itself.
    pub is_pair: bool,
}

/// One violation of a property, and the run up to it.
pub struct Violation<'a> {
    /// The run, at or after the violation.
    pub world: &'a dyn World,
    /// The name of the property.
    pub property: &'static str,
    /// The position of the witness among those of its property.
    pub index: usize,
    /// The witness.
    pub witness: &'a Witness,
    /// The recent events up to the violation.
    events: &'a [Event],
    /// Whether the last of them is the claim in which a checker found the violation.
    has_cause: bool,
}

impl<'a> Violation<'a> {
    /// The violation with this index, of the property with this index.
    #[must_use]
    pub fn new(world: &'a dyn World, property: usize, index: usize) -> Option<Self> {
        let status = world.properties().get(property)?;
        let witness = status.witnesses.get(index)?;
        let log = &world.event_log().events;
        let past = &log[..event_index(log, world.events())];
        let past = &past[..past.partition_point(|it| it.at <= witness.at)];
        let broken = EventKind::Violated {
            property: property as u8,
            witness: index as u32,
        };
        let mut instant = past.iter().rev().take_while(|it| it.at == witness.at);
        let cause = instant
            .find(|it| it.kind == broken)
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

    /// The node with this index in the witness.
    #[must_use]
    pub fn node(&self, index: usize) -> Option<NodeId> {
        self.witness.nodes.get(index).copied()
    }

    /// The last node of the witness. It lists a node once, so this may also be the first.
    #[must_use]
    pub fn last_node(&self) -> Option<NodeId> {
        self.witness.nodes.last().copied()
    }

    /// The value with this index in the witness.
    #[must_use]
    pub fn value(&self, index: usize) -> Option<&'a str> {
        self.witness.values.get(index).map(String::as_str)
    }

    /// The operation that the value with this index identifies: its client and its number.
    #[must_use]
    pub fn op(&self, index: usize) -> Option<Op> {
        Some(self.operations().parse(self.value(index)?)?.0)
    }

    /// The display names of operations.
    #[must_use]
    pub fn operations(&self) -> Operations<'a> {
        Operations::of(self.world)
    }

    /// The short name of an operation: `x = 7`, `m3` or `C5 req. 3`, as on the stage.
    #[must_use]
    pub fn op_name(&self, op: Op) -> String {
        self.operations().compact(&op.to_string())
    }

    /// The short name of a node.
    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        self.world.scenario().membership.short(node)
    }

    /// The recent events up to the violation, oldest first.
    #[must_use]
    pub const fn events(&self) -> &'a [Event] {
        self.events
    }

    /// Whether those events begin with the run, so that what they lack has not happened.
    #[must_use]
    pub fn has_all_events(&self) -> bool {
        self.events.first().is_some_and(|event| event.id == 0)
    }

    /// The claim in which a checker found the violation, and its node.
    #[must_use]
    pub fn cause(&self) -> Option<(NodeId, &'a Claim)> {
        let (event, claim) = claim_of(self.events.last().filter(|_| self.has_cause)?)?;
        Some((event.node, claim))
    }

    /// The same, if that claim is a stage: its node and its label.
    #[must_use]
    pub fn cause_label(&self) -> Option<(NodeId, Label)> {
        match self.cause()? {
            (node, Claim::Reached { label, .. }) => Some((node, *label)),
            _ => None,
        }
    }

    /// The claims of correct nodes before the cause, the latest first.
    pub fn claims(&self) -> impl Iterator<Item = (&'a Event, &'a Claim)> + use<'a> {
        let world = self.world;
        let before = usize::from(self.has_cause);
        let all = self.events.iter().rev().skip(before).filter_map(claim_of);
        all.filter(move |(event, _)| world.node_status(event.node).honest)
    }

    /// Those of them that report this stage, with their labels.
    pub fn reached(&self, wanted: u8) -> impl Iterator<Item = (&'a Event, Label)> + use<'a> {
        self.claims().filter_map(move |(event, claim)| match claim {
            Claim::Reached { stage, label, .. } if *stage == wanted => Some((event, *label)),
            _ => None,
        })
    }

    /// The same fact at the first nodes of the witness.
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
