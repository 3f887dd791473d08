//! Parts of a `Spec`: message kinds, and the lies that every protocol with proposals and votes can
//! tell. `Protocol::false_messages` gets the names of the lies.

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

/// Equivocation: a leader sends every recipient two conflicting proposals.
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

/// A server votes for two conflicting values.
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

/// That lie, for one reply.
pub const OLD_VALUE_CHOICE: Choice = Choice::new(OLD_VALUE, "a reply with the old value");

/// Which wrong result [`CORRUPT_REPLY`] gives.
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

    /// The parameter.
    pub const RESULT: (&str, &str) = (super::RESULT.name, text!("with the {value}"));
    /// Its default.
    pub const INVENTED: (&str, &str) = (super::INVENTED, text!("invented result"));
    /// Its other value.
    pub const OLD_VALUE: (&str, &str) = (super::OLD_VALUE, text!("old value"));
}

/// A server gives clients a [wrong result](crate::service::wrong_result).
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

/// A server proposes although another one leads.
pub const OUT_OF_TURN: Behaviour = Behaviour::strategy("out-of-turn")
    .title("Proposal out of turn")
    .misdeed("{Who} {who:was a traitor|were traitors} and proposed out of turn.")
    .description("Proposes an empty block whenever it is another node's turn.")
    .nodes(NodeFilter::Serving);

/// A leader proposes [altered](crate::request::altered) requests.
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
