//! The view model of the stage (the main visualization): cards, layout, labels and figures.
//!
//! A system gives its [`Staging`] as [`Protocol::STAGING`]; what it leaves out has a default. The
//! page draws the data with a few generic widgets and knows no system by name. Nothing in a run
//! depends on any of it. All texts are translated already.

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

/// The data for the main visualization of a run at the current time, for any system.
pub trait Visuals {
    /// The layout of the cards; constant throughout a run.
    fn arrangement(&self) -> Arrangement;
    /// The title and the key metrics. The stage shows the first two. A figure must equal the metric
    /// of the same name, so one that covers only the recent past has another.
    fn headline(&self) -> Headline;
    /// The card of one node.
    fn card(&self, node: NodeId) -> Card;
    /// A single card that summarizes several similar nodes.
    fn shared_card(&self, nodes: &[NodeId]) -> Card;
    /// What a message in flight carries.
    fn label(&self, transit: &Transit) -> MessageLabel;
    /// The state of one node for reports.
    fn state(&self, node: NodeId) -> Value;
    /// What a node shows where its card does not fit.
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
    /// The fraction that is left of a node's timeout, if the system keeps it apart from its timers.
    fn timeout(&self, _node: NodeId) -> Option<f32> {
        None
    }
    /// The outcome of a run that has come to rest, if the system words its own.
    fn conclusion(&self) -> Option<String> {
        None
    }
}

/// How a system appears in the main visualization: `Staging { card, ..Staging::DEFAULT }`.
///
/// The page calls these functions in every frame, so none may read the whole history of a long run.
/// None may read the future. Once the run has ended, the headline describes all of it.
#[derive(Clone, Copy, Debug)]
pub struct Staging<P: Protocol> {
    /// The layout of the cards. It must depend only on the scenario.
    pub arrangement: fn(&Observer<'_, P>) -> Arrangement,
    /// The title and the key metrics.
    pub headline: fn(&Observer<'_, P>) -> Headline,
    /// The card of a node. It has the same kinds of row at every instant, so that nothing moves.
    pub card: fn(&Observer<'_, P>, NodeId) -> Card,
    /// The card of a [`Slot`] that holds several nodes.
    pub shared_card: fn(&Observer<'_, P>, &[NodeId]) -> Card,
    /// What a message carries.
    pub label: fn(&Observer<'_, P>, &Transit, &P::Msg) -> MessageLabel,
    /// The state of a node for programs: the object `state` of a report, in the system's own terms.
    /// It is never translated, and its fields keep their names and meanings.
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
/// Card data that the card's own node cannot know must be marked, as by [`Text::observed`].
pub struct Observer<'a, P> {
    /// The run.
    pub world: &'a dyn World,
    /// Every node, indexed by ID.
    pub nodes: &'a [P],
}

impl<'a, P> Observer<'a, P> {
    /// The view of a run, if its protocol is `P`.
    #[must_use]
    pub fn of(world: &'a dyn World) -> Option<Self>
    where
        P: Protocol,
    {
        let nodes = world.node_states()?;
        Some(Self { world, nodes })
    }

    /// The state of one node.
    #[must_use]
    pub fn node(&self, node: NodeId) -> &'a P {
        &self.nodes[node.index()]
    }

    /// The cluster's membership.
    #[must_use]
    pub fn membership(&self) -> &'a Membership {
        &self.world.scenario().membership
    }

    /// True time.
    #[must_use]
    pub fn now(&self) -> Time {
        self.world.now()
    }

    /// A card with the name of a node, and no rows yet.
    #[must_use]
    pub fn card(&self, node: NodeId) -> Card {
        Card::of(self.membership(), node)
    }

    /// The remaining fraction of a node's pending timeout, if it has one.
    #[must_use]
    pub fn timeout_left(&self, node: NodeId) -> Option<f32> {
        self.world.timeout_left(node)
    }

    /// The reading of a node's clock, in microseconds.
    #[must_use]
    pub fn local_time(&self, node: NodeId) -> i64 {
        self.now().0.cast_signed() + self.world.node_status(node).ahead
    }

    /// The same without the steps by which the clock was set.
    #[must_use]
    pub fn monotonic_time(&self, node: NodeId) -> i64 {
        self.local_time(node) - self.world.node_status(node).set_ahead
    }
}

/// The header of the main visualization.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Headline {
    /// The system, and its variant if it has several: `Clock synchronisation: Cristian`.
    pub title: Text,
    /// The key metrics. The stage shows the first [two](Self::SHOWN), which are those of the run's
    /// topic, and the inspector all.
    pub figures: Vec<HeadlineMetric>,
    /// Why the system currently cannot make progress, derived from global state that no node sees.
    /// The full text is a whole sentence without its full stop, because an ending may quote it.
    pub alert: Option<Text>,
}

impl Headline {
    /// How many figures the stage shows.
    pub const SHOWN: usize = 2;
}

/// A live metric in the header of the main visualization.
#[derive(Clone, Debug, PartialEq)]
pub struct HeadlineMetric {
    /// What is measured, in lower case: `commit index`.
    pub label: String,
    /// Its value; [`Tone::Bad`] while something is wrong.
    pub value: Text,
    /// Whether it is the system's own count of messages, which replaces the general one.
    pub counts_messages: bool,
}

impl HeadlineMetric {
    /// A metric with this label and value.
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
    /// What it carries: `put x = 7`.
    pub text: Text,
    /// Whether it is routine, as a heartbeat or an acknowledgement is.
    pub faint: bool,
    /// Its colour, where its content matters more than its type: a retry, an order to retreat.
    pub hue: Option<Hue>,
}

impl MessageLabel {
    /// A label in the colour of the message's type.
    #[must_use]
    pub fn new(text: impl Into<Text>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// The label of a routine message.
    #[must_use]
    pub fn faint(text: impl Into<Text>) -> Self {
        Self {
            faint: true,
            ..Self::new(text)
        }
    }
}
