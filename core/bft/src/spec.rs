//! The parts of a `Spec` that the protocols share: workload settings and Byzantine behaviours.
//!
//! The behaviours are lies that any protocol with proposals and votes can tell. A behaviour only
//! names its lie. The protocol receives that name in `Protocol::false_messages`, and builds the
//! false messages itself.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::spec::Choice;
use quorumscope_engine::model::workload::{
    ARRIVALS, CONCURRENCY, GAP, RATE, READS, REQUEST_BYTES, REQUESTS,
};
use quorumscope_engine::network::ByzantineAct;
use quorumscope_engine::primitives::membership::NodeFilter;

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

/// Returns the behaviour in which a leader sends every recipient two conflicting proposals.
#[must_use]
pub const fn equivocate(description: &'static str) -> Behaviour {
    Behaviour::new("equivocate", |scope| {
        rule(scope, ByzantineAct::Lie("equivocate"))
    })
    .title("Double proposal")
    .misdeed("{Who} {who:was a traitor|were traitors} and sent conflicting proposals.")
    .description(description)
    .parameters(&[TO, PER_MILLE])
}

/// Returns the behaviour in which a server votes for two conflicting values.
#[must_use]
pub const fn double_vote(description: &'static str) -> Behaviour {
    Behaviour::new("double-vote", |scope| {
        rule(scope, ByzantineAct::Lie("double-vote"))
    })
    .title("Double vote")
    .misdeed("{Who} {who:was a traitor|were traitors} and voted twice.")
    .description(description)
    .parameters(&[TO, PER_MILLE])
}

/// The name of the lie that answers a read with the value before the last write.
pub const OLD_VALUE: &str = "old-value";

/// The choice that makes a manually controlled node tell the [`OLD_VALUE`] lie in one reply.
pub const OLD_VALUE_CHOICE: Choice = Choice::new(OLD_VALUE, "a reply with the old value");

/// The parameter that selects which wrong result [`CORRUPT_REPLY`] gives.
pub const RESULT: Parameter = Parameter::new(
    "result",
    ParameterType::Choice(&[INVENTED, OLD_VALUE]),
)
.description(
    "An invented result for every request, or the old value for a read in a run with values. \
         Default: an invented result.",
)
.default_value(DefaultValue::Nothing);

const INVENTED: &str = "invented-result";

/// How sentences word [`RESULT`] and its two values.
pub mod phrases {
    use quorumscope_engine::text;

    /// The phrase for the parameter itself.
    pub const RESULT: (&str, &str) = (super::RESULT.name, text!("with the {value}"));
    /// The phrase for the default value, an invented result.
    pub const INVENTED: (&str, &str) = (super::INVENTED, text!("invented result"));
    /// The phrase for the other value, the value before the last write.
    pub const OLD_VALUE: (&str, &str) = (super::OLD_VALUE, text!("old value"));
}

/// The behaviour in which a server gives clients a [wrong result](crate::service::wrong_result).
pub const CORRUPT_REPLY: Behaviour = Behaviour::new("corrupt-reply", |scope| {
    let lie = match scope.args.name(RESULT.name) {
        Some(OLD_VALUE) => OLD_VALUE,
        _ => "corrupt-reply",
    };
    rule(scope, ByzantineAct::Lie(lie))
})
.title("Corrupt reply")
.misdeed("{Who} {who:was a traitor|were traitors} and sent wrong results to clients.")
.description("Replies to clients with a wrong result.")
.parameters(&[TO, PER_MILLE, RESULT]);

/// The behaviour in which a server proposes although another server is the leader.
pub const OUT_OF_TURN: Behaviour = Behaviour::strategy("out-of-turn")
    .title("Proposal out of turn")
    .misdeed("{Who} {who:was a traitor|were traitors} and proposed out of turn.")
    .description("Proposes an empty block whenever it is another node's turn.")
    .nodes(NodeFilter::Serving);

/// The behaviour in which a leader proposes [altered](crate::request::altered) requests.
pub const INVALID_BLOCK: Behaviour = Behaviour::strategy("invalid-block")
    .title("Invalid block")
    .misdeed(
        "{Who} {who:was a traitor|were traitors} and proposed requests that no client had signed.",
    )
    .description(
        "Alters the requests that it proposes, so that their signatures do not match, and votes \
         for such blocks.",
    )
    .nodes(NodeFilter::Serving);
