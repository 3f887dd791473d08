//! Defines the behaviour in which a Byzantine replica sends CHECKPOINTs with the digest of a wrong
//! state. `replica::lies` builds the false messages.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::network::ByzantineAct;

pub(super) const LYING_CHECKPOINT: Behaviour = Behaviour::new("lying-checkpoint", |scope| {
    rule(scope, ByzantineAct::Lie("lying-checkpoint"))
})
.title("Wrong checkpoints")
.misdeed("{Who} {who:was a traitor|were traitors} and sent false checkpoints.")
.description(
    "Sends CHECKPOINTs with the digest of a wrong state. Several such replicas collude: they \
     report the same wrong state and withhold the proof of the correct one.",
)
.parameters(&[TO, PER_MILLE]);
