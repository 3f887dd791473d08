//! The arguments that explain a run: why a second value was not decided, why it was, and which check
//! made a lie harmless.

pub mod contest;
pub mod fork;
pub mod guards;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::outcome::explainer::Reason;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;

/// What an argument assumes. Each also assumes that no rule of the protocol is removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Premise {
    /// Nothing else.
    Rules,
    /// Any f + 1 servers, and any quorum, include a correct one.
    FewTraitors,
    /// Any two quorums share a correct server that has kept its state.
    Overlap,
}

impl Premise {
    /// Whether it holds in a run.
    #[must_use]
    pub fn holds(self, world: &dyn World) -> bool {
        let scenario = world.scenario();
        let sizes = world.scenario().votes();
        let servers = (0..scenario.servers()).map(|it| world.node_status(NodeId(it)));
        let faulty =
            servers.filter(|server| !server.honest || server.stale && self == Self::Overlap);
        let faulty = faulty.count() as u32;
        removed(&scenario.settings).is_none()
            && match self {
                Self::Rules => true,
                Self::FewTraitors => faulty < sizes.weak().min(sizes.quorum),
                Self::Overlap => sizes.safe_with(faulty),
            }
    }
}

/// The sentence that tells what happened, the one that tells why it did no harm, and its premise.
pub type Defence = (&'static str, &'static str, Premise);

/// What happened, and the argument too if its premise holds in this run.
#[must_use]
pub fn argue(world: &dyn World, defence: Defence, fields: &Fields<'_>) -> Reason {
    let (fact, cause, premise) = defence;
    let cause = if premise.holds(world) { cause } else { "" };
    Reason::new(say(fact, fields).text, say(cause, fields).text)
}

/// One of two conflicting values, with the servers that voted for it.
#[derive(Clone, Debug)]
pub struct Side {
    /// Its rank among conflicting values, which gives it its colour; see `Values::name`.
    pub rank: u64,
    /// Its name on the stage.
    pub name: String,
    /// Its voters, in ascending order.
    pub voters: Vec<NodeId>,
}
