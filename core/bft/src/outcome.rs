//! Explains the outcome of a run of a Byzantine replication protocol.
//!
//! Each submodule makes one kind of argument. [`contest`] explains why a second value was not
//! decided, [`fork`] shows how two values were decided, and [`guards`] names the check that made a
//! lie harmless.
//!
//! An argument such as "two quorums share a correct server" is true only under a [`Premise`]. A
//! scenario can break that premise, for example with too many traitors, so [`argue`] checks the
//! premise before it makes the argument.

pub mod contest;
pub mod fork;
pub mod guards;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::outcome::explainer::Reason;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;

/// The assumption on which an argument depends. Every premise also assumes that no rule of the
/// protocol has been removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Premise {
    /// The protocol's rules are intact, and nothing more is assumed.
    Rules,
    /// Any f + 1 servers, and any quorum, include a correct one.
    FewTraitors,
    /// Any two quorums share a correct server that has kept its state.
    Overlap,
}

impl Premise {
    /// Returns whether the premise holds in a run.
    #[must_use]
    pub fn holds(self, world: &dyn World) -> bool {
        let scenario = world.scenario();
        let sizes = world.scenario().votes();
        let servers = (0..scenario.servers()).map(|id| world.node_status(NodeId(id)));
        // A server that has lost state may vote twice, so it counts against the overlap.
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

/// An explanation of why an attack failed: a sentence that tells what happened, a sentence that
/// tells why it did no harm, and the premise of that second sentence.
pub type Defence = (&'static str, &'static str, Premise);

/// Fills in the sentences of a defence. The result always says what happened, but says why it did
/// no harm only if the premise holds in this run.
#[must_use]
pub fn argue(world: &dyn World, defence: Defence, fields: &Fields<'_>) -> Reason {
    let (fact, cause, premise) = defence;
    let cause = if premise.holds(world) { cause } else { "" };
    Reason::new(say(fact, fields).text, say(cause, fields).text)
}

/// A value that conflicts with another, together with the servers that voted for it.
#[derive(Clone, Debug)]
pub struct Side {
    /// The value's rank among the conflicting values, which determines its colour. See
    /// `Values::name`.
    pub rank: u64,
    /// The value's name on the stage.
    pub name: String,
    /// The servers that voted for the value, in ascending order.
    pub voters: Vec<NodeId>,
}
