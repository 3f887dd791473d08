//! Parts of a `Spec`: message kinds, and the lies that every protocol with proposals and votes can
//! tell. `Protocol::false_messages` gets the names of the lies.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::parameter::{NodeFilter, Parameter};
use quorumscope_engine::model::workload::{
    ARRIVALS, CONCURRENCY, GAP, RATE, READS, REQUEST_BYTES, REQUESTS,
};
use quorumscope_engine::network::ByzantineAct;

/// The workload settings.
pub const WORKLOAD: &[Parameter] = &[
    REQUESTS,
    GAP,
    READS,
    ARRIVALS,
    RATE,
    CONCURRENCY,
    REQUEST_BYTES,
];

/// Equivocation: a leader sends every recipient two conflicting proposals.
#[must_use]
pub const fn equivocate(description: &'static str) -> Behaviour {
    Behaviour::new("equivocate", |scope| {
        rule(scope, ByzantineAct::Lie("equivocate"))
    })
    .title("Double proposal")
    .description(description)
    .parameters(&[TO, PER_MILLE])
}

/// A server votes for two conflicting values.
#[must_use]
pub const fn double_vote(description: &'static str) -> Behaviour {
    Behaviour::new("double-vote", |scope| {
        rule(scope, ByzantineAct::Lie("double-vote"))
    })
    .title("Double vote")
    .description(description)
    .parameters(&[TO, PER_MILLE])
}

/// A server gives clients a [false result](crate::request::false_result).
pub const CORRUPT_REPLY: Behaviour = Behaviour::new("corrupt-reply", |scope| {
    rule(scope, ByzantineAct::Lie("corrupt-reply"))
})
.title("Corrupt reply")
.description("Replies to clients with a wrong result.")
.parameters(&[TO, PER_MILLE]);

/// A server proposes although another one leads.
pub const OUT_OF_TURN: Behaviour = Behaviour::strategy("out-of-turn")
    .title("Proposal out of turn")
    .description("Proposes an empty block whenever it is another node's turn.")
    .nodes(NodeFilter::Serving);

/// A leader proposes [altered](crate::request::altered) requests.
pub const INVALID_BLOCK: Behaviour = Behaviour::strategy("invalid-block")
    .title("Invalid block")
    .description(
        "Alters the requests that it proposes, so that their signatures do not match, and votes \
         for such blocks.",
    )
    .nodes(NodeFilter::Serving);
