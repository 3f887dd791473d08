//! Lists the Byzantine behaviours that a scenario can give to a Raft server.
//!
//! Raft tolerates only crashes, so these behaviours show what a single traitor can break. Each of
//! Raft's own behaviours names a lie, which `server/lies.rs` applies to the server's outgoing
//! messages. General behaviours, such as staying silent, are shared with other systems.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::behaviours::{DELAY, PER_MILLE, PUPPET, SILENT, TO, WITHHOLD, rule};
use quorumscope_engine::fault::{Behaviour, Scope};
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::{ByzantineAct, ByzantinePlan};

/// All Byzantine behaviours, in the order in which menus list them.
pub(super) const ALL: &[&Behaviour] = &[
    &USURP,
    &FALSE_LOG,
    &TWO_STORIES,
    &VOTES,
    &YES,
    &TERMS,
    &BEATS,
    &ANSWERS,
    &SILENT,
    &WITHHOLD,
    &DELAY,
    &PUPPET,
];

const EVERY: Parameter = Parameter::new("every_ms", ParameterType::Period)
    .description("How often it starts a new term. Default: every 1000 ms.")
    .default_value(DefaultValue::Nothing);

/// Returns a plan in which a Byzantine server starts elections periodically, and falsifies its
/// messages with the named `lie`.
fn with_repeated_elections(scope: &Scope<'_>, lie: &'static str) -> ByzantinePlan {
    ByzantinePlan {
        disruption_period: Some(scope.args.span("every_ms").unwrap_or(Span::from_ms(1000))),
        ..rule(scope, ByzantineAct::Lie(lie))
    }
}

const USURP: Behaviour = Behaviour::new("usurp", |scope| with_repeated_elections(scope, "usurp"))
    .title("Unelected leader")
    .misdeed(
        "{Who} {who:was a traitor|were traitors} and claimed to be the leader without an election.",
    )
    .description("Claims to be leader without an election, and sends its own log.")
    .parameters(&[EVERY, TO, PER_MILLE]);
const FALSE_LOG: Behaviour = Behaviour::new("false-log", |scope| {
    with_repeated_elections(scope, "false-log")
})
.title("False log claim")
.misdeed("{Who} {who:was a traitor|were traitors} and falsely claimed to have the newest log.")
.description("Claims the most up-to-date log in RequestVote, to bypass the election restriction.")
.parameters(&[EVERY, TO, PER_MILLE]);
const TWO_STORIES: Behaviour = Behaviour::new("two-stories", |scope| {
    rule(scope, ByzantineAct::Lie("two-stories"))
})
.title("Equivocation")
.misdeed("{Who} {who:was a traitor|were traitors} and sent conflicting log entries.")
.description(
    "Equivocates as leader, sending every second server a conflicting entry marked as committed.",
)
.parameters(&[TO, PER_MILLE]);
const VOTES: Behaviour = Behaviour::new("votes-for-all", |scope| {
    rule(scope, ByzantineAct::Lie("votes-for-all"))
})
.title("Double voting")
.misdeed("{Who} {who:was a traitor|were traitors} and voted for every candidate.")
.description("Grants its vote to every candidate, even within one term.")
.parameters(&[TO, PER_MILLE]);
const YES: Behaviour = Behaviour::new("yes-to-all", |scope| {
    rule(scope, ByzantineAct::Lie("yes-to-all"))
})
.title("False acknowledgements")
.misdeed("{Who} {who:was a traitor|were traitors} and agreed to every entry and every candidate.")
.description("Acknowledges every entry, stored or not, and votes for every candidate.")
.parameters(&[TO, PER_MILLE]);
const TERMS: Behaviour = Behaviour::new("huge-terms", |scope| {
    rule(scope, ByzantineAct::Lie("huge-terms"))
})
.title("Inflated terms")
.misdeed("{Who} {who:was a traitor|were traitors} and replied with inflated terms.")
.description("Replies with a term that is 1000 too high, which forces the leader to step down.")
.parameters(&[TO, PER_MILLE]);
const BEATS: Behaviour = Behaviour::new("beats-only", |scope| {
    rule(scope, ByzantineAct::Lie("beats-only"))
})
.title("Heartbeats only")
.misdeed("{Who} {who:was a traitor|were traitors} and sent heartbeats, but no log entries.")
.description("Sends heartbeats as leader, but replicates no entries.")
.parameters(&[TO, PER_MILLE]);
const ANSWERS: Behaviour = Behaviour::new("false-answer", |scope| {
    rule(scope, ByzantineAct::Lie("false-answer"))
})
.title("Wrong replies")
.misdeed("{Who} {who:was a traitor|were traitors} and sent wrong results to clients.")
.description("Returns wrong results to clients when it is leader.")
.parameters(&[TO, PER_MILLE]);
