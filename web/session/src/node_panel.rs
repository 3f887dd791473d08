//! Builds the panel beside the nodes, which shows what one node knows, or the logs of all servers.
//!
//! There are three kinds of panel: a table of votes, a chain of certificates and a grid of logs.
//! The system supplies the contents, and this module chooses the nodes to show. A system installs
//! the builder of its kind of panel when it loads, which keeps the builders out of the first
//! download.

use crate::hooks;
use crate::present::{Actor, Present};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::illustration::{LogGrid, NodePanel};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use std::any::Any;
use std::mem::take;
use std::rc::Rc;

/// The panel of one instant.
#[derive(Clone, Debug)]
pub struct Panel {
    /// The node whose knowledge the panel shows, or `None` if the panel shows what only the
    /// observer knows.
    pub node: Option<NodeId>,
    /// The server whose links are the only ones drawn.
    pub hub: Option<NodeId>,
    /// The panel's contents, described in sentences.
    pub description: Vec<String>,
    /// The vote table, the chain or the grid of logs. Only the code that draws it knows its type.
    pub data: Rc<dyn Any>,
}

/// The nodes that the user has chosen.
#[derive(Clone, Copy)]
pub(crate) struct Chosen {
    /// The node from whose point of view the run is shown.
    pub(super) viewpoint: Option<NodeId>,
    pub(super) selected: Option<NodeId>,
}

impl Chosen {
    /// Returns the chosen node if it is a server. A viewpoint takes precedence over the selection.
    fn server(self, present: &Present) -> Option<NodeId> {
        let node = self.viewpoint.or(self.selected);
        node.filter(|node| node.index() < present.servers())
    }
}

/// Builds the panel of a run.
pub(crate) type PanelBuilder = fn(&dyn World, &Present, Chosen) -> Option<Panel>;

impl Panel {
    /// Builds the panel for `present`, if the system has a panel and its builder has loaded.
    pub(super) fn of(world: &dyn World, present: &Present, chosen: Chosen) -> Option<Self> {
        let builder = match present.spec.node_panel? {
            NodePanel::Votes(_) => hooks::installed().build_votes,
            NodePanel::Logs(_) => hooks::installed().build_logs,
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
    /// Returns the panel beside the nodes, unless the panel shows something that the `viewpoint`
    /// node cannot know.
    #[must_use]
    pub fn node_panel(&self, viewpoint: Option<NodeId>) -> Option<&Panel> {
        let panel = self.board.node_panel.as_ref();
        panel.filter(|panel| viewpoint.is_none() || viewpoint == panel.node)
    }
}

/// Builds a panel with one server's table of votes.
pub(crate) fn votes(world: &dyn World, present: &Present, chosen: Chosen) -> Option<Panel> {
    let NodePanel::Votes(build) = present.spec.node_panel? else {
        return None;
    };
    let mut table = build(world, &candidates(present, chosen))?;
    Some(Panel {
        node: Some(table.node),
        hub: None,
        description: take(&mut table.description),
        data: Rc::new(table),
    })
}

/// Builds a panel with one server's chain of certificates.
pub(crate) fn chain(world: &dyn World, present: &Present, chosen: Chosen) -> Option<Panel> {
    let NodePanel::Chain(build) = present.spec.node_panel? else {
        return None;
    };
    let mut chain = build(world, &candidates(present, chosen))?;
    // A narrow stage has room for either the chain or the cards. With twins (two copies of one
    // node), the cards are needed, since only they show who is told what.
    chain.is_pipelined &= present.actors.iter().all(|actor| actor.status.twins < 2);
    Some(Panel {
        node: Some(chain.node),
        hub: chain.hub,
        description: take(&mut chain.description),
        data: Rc::new(chain),
    })
}

/// Builds a panel with the grid of the servers' logs.
pub(crate) fn logs(world: &dyn World, present: &Present, chosen: Chosen) -> Option<Panel> {
    let NodePanel::Logs(build) = present.spec.node_panel? else {
        return None;
    };
    let mut grid = build(world, &servers_with_logs(present, chosen));
    Some(Panel {
        node: chosen.viewpoint,
        hub: None,
        description: take(&mut grid.description),
        data: Rc::new(grid),
    })
}

/// Returns the servers whose logs are shown, in ascending order.
///
/// A single node's view and an exercise show only the log of the chosen server. A large cluster shows
/// those of the chosen server and the leaders, and then those of its first servers.
fn servers_with_logs(present: &Present, chosen: Chosen) -> Vec<NodeId> {
    let mut shown = Vec::from_iter(chosen.server(present));
    if chosen.viewpoint.is_some() || present.board.is_concealed {
        return shown;
    }
    let servers = &present.actors[..present.servers()];
    let leaders = servers.iter().filter(|server| server.summary.leads);
    for server in leaders.chain(servers) {
        if shown.len() < LogGrid::MAX_ROWS
            && let Err(position) = shown.binary_search(&server.id)
        {
            shown.insert(position, server.id);
        }
    }
    shown
}

/// Returns the servers whose panel may be shown: the chosen server, or else the servers that are
/// correct and up.
///
/// The last server comes first, since faults and leadership usually begin with the first server. In
/// an exercise the faults have been removed from `present`, so the choice reveals none of them.
fn candidates(present: &Present, chosen: Chosen) -> Vec<NodeId> {
    let servers = &present.actors[..present.servers()];
    if let Some(node) = chosen.server(present) {
        return vec![node];
    }
    let is_sound = |actor: &Actor| NodeCondition::runs_program(&actor.status);
    // If every server is faulty, all of them are candidates.
    let has_no_sound_server = !servers.iter().any(is_sound);
    let sound = servers
        .iter()
        .rev()
        .filter(|server| has_no_sound_server || is_sound(server));
    sound.map(|server| server.id).collect()
}
