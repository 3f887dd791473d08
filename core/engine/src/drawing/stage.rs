//! The data behind the stage, the page's main visualisation: cards, layout, labels and figures.
//!
//! A system describes its appearance with a [`Staging`], which it gives as [`Protocol::STAGING`].
//! Anything that it leaves out has a default. The page reads the result through [`Visuals`] and
//! draws it with a few generic widgets, so it knows no system by name.
//!
//! Nothing in a run depends on this data. All texts are already translated.

mod arrangement;
mod card;
mod defaults;
mod main_value;
mod rings;
mod spoken;
mod values;

pub use arrangement::{Arrangement, Flow, Group, Link, Slot};
pub use card::{Card, Cell, Cells, Dial, Fill, Hue, Row, Text, Tone};
pub use main_value::MainValue;
pub use rings::{InputSource, Ring, RingInput, RingSource, Rings};
pub use spoken::duration;
pub use values::{NodeDecision, Values};

use crate::base::time::Time;
use crate::model::protocol::{NodeId, Protocol};
use crate::primitives::membership::Membership;
use crate::trace::Transit;
use crate::world::World;
use serde_json::Value;

/// Supplies the stage's data for the current instant of a run, whatever its system.
pub trait Visuals {
    /// Returns the layout of the cards, which is constant throughout a run.
    fn arrangement(&self) -> Arrangement;
    /// Returns the title and the key figures, of which the stage shows the first two.
    ///
    /// A figure must equal the metric of the same name, so a figure that covers only the recent
    /// past needs a different name.
    fn headline(&self) -> Headline;
    /// Returns the card of one node.
    fn card(&self, node: NodeId) -> Card;
    /// Returns a single card that summarises several similar nodes.
    fn shared_card(&self, nodes: &[NodeId]) -> Card;
    /// Returns the label that says what a message in flight carries.
    fn label(&self, transit: &Transit) -> MessageLabel;
    /// Returns the state of one node, for reports.
    fn state(&self, node: NodeId) -> Value;
    /// Returns what a node shows when its card does not fit.
    fn main_value(&self, node: NodeId) -> MainValue {
        MainValue::of_card(self.card(node))
    }
    /// Returns the names of the kinds of message that fill the rings around the nodes. The list is
    /// empty if the system shows cards.
    fn ring_kinds(&self) -> &'static [&'static str] {
        &[]
    }
    /// Returns the votes that a node has counted; see [`RingSource::of_node`].
    fn rings(&self, _node: NodeId, _slot: Option<u64>) -> Rings {
        Rings::default()
    }
    /// Returns the remaining fraction of a node's timeout, if the system tracks it separately from
    /// its timers.
    fn timeout(&self, _node: NodeId) -> Option<f32> {
        None
    }
    /// Returns the outcome of a run that has come to rest, if the system has its own wording for
    /// it.
    fn conclusion(&self) -> Option<String> {
        None
    }
}

/// The functions that define how a system appears on the stage. Override the ones that you need, as
/// in `Staging { card, ..Staging::DEFAULT }`.
///
/// The page calls these functions for every frame, so none may read the whole history of a long
/// run. None may read the future either. Once the run has ended, the headline describes the whole
/// run.
#[derive(Clone, Copy, Debug)]
pub struct Staging<P: Protocol> {
    /// Returns the layout of the cards, which must depend only on the scenario.
    pub arrangement: fn(&Observer<'_, P>) -> Arrangement,
    /// Returns the title and the key figures.
    pub headline: fn(&Observer<'_, P>) -> Headline,
    /// Returns the card of a node. A card must have the same kinds of row at every instant, so that
    /// nothing moves.
    pub card: fn(&Observer<'_, P>, NodeId) -> Card,
    /// Returns the card for a [`Slot`] that holds several nodes.
    pub shared_card: fn(&Observer<'_, P>, &[NodeId]) -> Card,
    /// Returns the label that says what a message carries.
    pub label: fn(&Observer<'_, P>, &Transit, &P::Msg) -> MessageLabel,
    /// Returns a node's state in the system's own terms, for the `state` object of a report.
    /// Programs read this object, so it is never translated, and its fields keep their names and
    /// meanings.
    pub state: fn(&Observer<'_, P>, NodeId) -> Value,
}

impl<P: Protocol> Staging<P> {
    /// Defaults for any system, derived from its roles and node summaries.
    pub const DEFAULT: Self = Self {
        arrangement: |run| Arrangement::of_roles(run.membership()),
        headline: |run| run.world.default_headline(),
        card: |run, node| run.world.default_card(node),
        shared_card: |run, nodes| run.world.default_shared_card(nodes),
        label: |run, transit, _| run.world.default_label(transit),
        state: |run, node| run.world.default_state(node),
    };
}

/// The global view of a run: the state of every node, and the world around them.
///
/// If a card shows data that its own node cannot know, that data must be marked, for example with
/// [`Text::observed`].
pub struct Observer<'a, P> {
    /// The run.
    pub world: &'a dyn World,
    /// Every node, indexed by ID.
    pub nodes: &'a [P],
}

impl<'a, P> Observer<'a, P> {
    /// Returns the view of a run, or `None` if its protocol is not `P`.
    #[must_use]
    pub fn of(world: &'a dyn World) -> Option<Self>
    where
        P: Protocol,
    {
        let nodes = world.node_states()?;
        Some(Self { world, nodes })
    }

    /// Returns the state of one node.
    #[must_use]
    pub fn node(&self, node: NodeId) -> &'a P {
        &self.nodes[node.index()]
    }

    /// Returns the cluster's membership.
    #[must_use]
    pub fn membership(&self) -> &'a Membership {
        &self.world.scenario().membership
    }

    /// Returns the true time, as opposed to any node's clock.
    #[must_use]
    pub fn now(&self) -> Time {
        self.world.now()
    }

    /// Returns a card with the name of a node, and no rows yet.
    #[must_use]
    pub fn card(&self, node: NodeId) -> Card {
        Card::of(self.membership(), node)
    }

    /// Returns the remaining fraction of a node's pending timeout, if it has one.
    #[must_use]
    pub fn timeout_left(&self, node: NodeId) -> Option<f32> {
        self.world.timeout_left(node)
    }

    /// Returns the reading of a node's clock, in microseconds.
    #[must_use]
    pub fn local_time(&self, node: NodeId) -> i64 {
        self.now().0.cast_signed() + self.world.node_status(node).ahead
    }

    /// Returns [`Self::local_time`] without the jumps by which the clock was set.
    #[must_use]
    pub fn monotonic_time(&self, node: NodeId) -> i64 {
        self.local_time(node) - self.world.node_status(node).set_ahead
    }
}

/// The header of the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Headline {
    /// The name of the system, and its variant if it has several, as in
    /// `Clock synchronisation: Cristian`.
    pub title: Text,
    /// The key figures. The stage shows the first [two](Self::SHOWN), which belong to the run's
    /// topic, and the inspector shows all.
    pub figures: Vec<HeadlineMetric>,
    /// Why the system currently cannot make progress, derived from global state that no node sees.
    ///
    /// The full text must be a whole sentence without its full stop, because a closing caption may
    /// quote it.
    pub alert: Option<Text>,
}

impl Headline {
    /// How many figures the stage shows.
    pub const SHOWN: usize = 2;
}

/// A live figure in the header of the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct HeadlineMetric {
    /// What is measured, in lower case, such as `commit index`.
    pub label: String,
    /// The current value, which has [`Tone::Bad`] while something is wrong.
    pub value: Text,
    /// Whether this is the system's own count of messages, which replaces the general count.
    pub counts_messages: bool,
}

impl HeadlineMetric {
    /// Creates a figure with the given label and value.
    #[must_use]
    pub fn new(label: impl Into<String>, value: impl Into<Text>) -> Self {
        let label = label.into();
        let value = value.into();
        Self {
            label,
            value,
            counts_messages: false,
        }
    }
}

/// The label drawn on a message in flight.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageLabel {
    /// What the message carries, such as `put x = 7`.
    pub text: Text,
    /// Whether the message is routine, like a heartbeat or an acknowledgement.
    pub faint: bool,
    /// A colour for a message whose content matters more than its type, such as a retry or an order
    /// to retreat.
    pub hue: Option<Hue>,
}

impl MessageLabel {
    /// Creates a label in the colour of the message's type.
    #[must_use]
    pub fn new(text: impl Into<Text>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// Creates the label of a routine message.
    #[must_use]
    pub fn faint(text: impl Into<Text>) -> Self {
        Self {
            faint: true,
            ..Self::new(text)
        }
    }
}
