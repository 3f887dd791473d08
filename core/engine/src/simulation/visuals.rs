//! Connects a system's drawing functions to a run.
//!
//! A system describes its picture with the functions in its
//! [`Staging`](crate::drawing::stage::Staging), which take the protocol's own types. This module
//! puts those functions behind the `Visuals` trait, so that the page can draw any system without
//! knowing its protocol.

use super::Simulation;
use crate::drawing::stage::{
    Arrangement, Card, Headline, MainValue, MessageLabel, Observer, Rings, Visuals,
};
use crate::model::protocol::{NodeId, Protocol};
use crate::trace::Transit;
use crate::world::World;
use serde_json::Value;
use std::any::Any;

/// Finds the body of a message in flight.
pub(super) type BodyOf<'a, P> = Box<dyn Fn(&Transit) -> Option<&'a <P as Protocol>::Msg> + 'a>;

/// The `Visuals` implementation for the nodes of protocol `P`.
pub(super) struct VisualsOf<'a, P: Protocol> {
    pub(super) run: Observer<'a, P>,
    pub(super) body: BodyOf<'a, P>,
}

impl<P: Protocol> Visuals for VisualsOf<'_, P> {
    fn arrangement(&self) -> Arrangement {
        (P::STAGING.arrangement)(&self.run)
    }

    fn headline(&self) -> Headline {
        (P::STAGING.headline)(&self.run)
    }

    fn card(&self, node: NodeId) -> Card {
        (P::STAGING.card)(&self.run, node)
    }

    fn shared_card(&self, nodes: &[NodeId]) -> Card {
        (P::STAGING.shared_card)(&self.run, nodes)
    }

    fn state(&self, node: NodeId) -> Value {
        (P::STAGING.state)(&self.run, node)
    }

    fn main_value(&self, node: NodeId) -> MainValue {
        (P::MAIN_VALUE)(&self.run, node).unwrap_or_else(|| MainValue::of_card(self.card(node)))
    }

    fn ring_kinds(&self) -> &'static [&'static str] {
        P::RINGS.map_or(&[], |source| source.kinds)
    }

    fn rings(&self, node: NodeId, slot: Option<u64>) -> Rings {
        P::RINGS.map_or_else(Rings::default, |source| {
            (source.of_node)(&self.run, node, slot)
        })
    }

    fn timeout(&self, node: NodeId) -> Option<f32> {
        (P::TIMEOUT)(&self.run, node)
    }

    fn conclusion(&self) -> Option<String> {
        (P::CONCLUSION)(&self.run)
    }

    fn label(&self, transit: &Transit) -> MessageLabel {
        match (self.body)(transit) {
            Some(body) => (P::STAGING.label)(&self.run, transit, body),
            None => self.run.world.default_label(transit),
        }
    }
}

impl dyn World {
    /// Returns the visualisation of the run at the current time.
    #[must_use]
    pub fn visuals(&self) -> Box<dyn Visuals + '_> {
        match (self as &dyn Any).downcast_ref::<Simulation>() {
            Some(simulation) => simulation.nodes.visuals(simulation),
            None => Box::new(self),
        }
    }

    /// Returns the fraction that is left of a node's earliest running timer with one of these
    /// names.
    #[must_use]
    pub fn timer_left(&self, node: NodeId, names: &[&str]) -> Option<f32> {
        let simulation = (self as &dyn Any).downcast_ref::<Simulation>()?;
        let (since, due) =
            (simulation.run).timer_interval(simulation.nodes.as_ref(), node, names)?;
        self.now().share_left(since, due)
    }
}
