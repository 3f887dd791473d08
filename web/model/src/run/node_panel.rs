//! What one node knows, for the panel beside the stage.
//!
//! A system's part installs the builder of its kind of panel, which so stays out of the first
//! download.

use crate::hooks;
use crate::run::present::{Actor, Present};
use quorumscope_engine::check::condition::Condition;
use quorumscope_engine::model::illustration::NodePanel;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use std::any::Any;
use std::mem::take;
use std::rc::Rc;

/// The panel of one instant.
#[derive(Clone, Debug)]
pub struct Panel {
    /// The node whose knowledge it shows.
    pub node: NodeId,
    /// The server whose links are the only ones drawn.
    pub hub: Option<NodeId>,
    /// What it shows, in sentences.
    pub description: Vec<String>,
    /// The vote table or the chain. Only the code that draws it knows its type.
    pub(crate) data: Rc<dyn Any>,
}

/// Builds the panel of a run, given the node that the user has chosen.
pub(crate) type Builder = fn(&dyn World, &Present, Option<NodeId>) -> Option<Panel>;

impl Panel {
    /// The panel of `present`, if its system has one.
    pub(super) fn of(world: &dyn World, present: &Present, chosen: Option<NodeId>) -> Option<Self> {
        let builder = match present.spec.node_panel? {
            NodePanel::Votes(_) => hooks::installed().build_votes,
            _ => hooks::installed().build_chain,
        };
        builder?(world, present, chosen)
    }
}

impl PartialEq for Panel {
    fn eq(&self, other: &Self) -> bool {
        self.description == other.description
    }
}

impl Present {
    /// The panel beside the nodes, unless it shows what the viewpoint node cannot know.
    #[must_use]
    pub fn node_panel(&self, viewpoint: Option<NodeId>) -> Option<&Panel> {
        let panel = self.board.node_panel.as_ref();
        panel.filter(|panel| viewpoint.is_none_or(|node| node == panel.node))
    }
}

pub(crate) fn votes(world: &dyn World, present: &Present, chosen: Option<NodeId>) -> Option<Panel> {
    let NodePanel::Votes(build) = present.spec.node_panel? else {
        return None;
    };
    let mut table = build(world, &candidates(present, chosen))?;
    Some(Panel {
        node: table.node,
        hub: None,
        description: take(&mut table.description),
        data: Rc::new(table),
    })
}

pub(crate) fn chain(world: &dyn World, present: &Present, chosen: Option<NodeId>) -> Option<Panel> {
    let NodePanel::Chain(build) = present.spec.node_panel? else {
        return None;
    };
    let mut chain = build(world, &candidates(present, chosen))?;
    // A narrow stage has room for the chain or for the cards, and only these show who is told what.
    chain.is_pipelined &= present.actors.iter().all(|actor| actor.status.twins < 2);
    Some(Panel {
        node: chain.node,
        hub: chain.hub,
        description: take(&mut chain.description),
        data: Rc::new(chain),
    })
}

/// The servers whose panel may be shown: the chosen one, or else those that are correct and up.
///
/// The last comes first, since faults and leadership usually begin with the first. An exercise has
/// removed the faults from `present`, so the choice reveals none.
fn candidates(present: &Present, chosen: Option<NodeId>) -> Vec<NodeId> {
    let servers = &present.actors[..present.servers()];
    if let Some(node) = chosen.filter(|it| it.index() < servers.len()) {
        return vec![node];
    }
    let is_sound = |actor: &Actor| Condition::runs_program(&actor.status);
    let has_none = !servers.iter().any(is_sound);
    let sound = servers
        .iter()
        .rev()
        .filter(|server| has_none || is_sound(server));
    sound.map(|it| it.id).collect()
}
