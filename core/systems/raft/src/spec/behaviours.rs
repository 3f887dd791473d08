//! Byzantine behaviours against Raft, which tolerates none.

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

/// Makes a Byzantine server falsify its messages in the way named `lie`, and start elections
/// periodically.
fn with_repeated_elections(scope: &Scope<'_>, lie: &'static str) -> ByzantinePlan {
    ByzantinePlan {
        disruption_period: Some(scope.args.span("every_ms").unwrap_or(Span::from_ms(1000))),
        ..rule(scope, ByzantineAct::Lie(lie))
    }
}

const USURP: Behaviour = Behaviour::new("usurp", |scope| with_repeated_elections(scope, "usurp"))
    .title("Unelected leader")
    .description("Claims to be leader without an election, and sends its own log.")
    .parameters(&[EVERY, TO, PER_MILLE]);
const FALSE_LOG: Behaviour = Behaviour::new("false-log", |scope| {
    with_repeated_elections(scope, "false-log")
})
.title("False log claim")
.description("Claims the most up-to-date log in RequestVote, to bypass the election restriction.")
.parameters(&[EVERY, TO, PER_MILLE]);
const TWO_STORIES: Behaviour = Behaviour::new("two-stories", |scope| {
    rule(scope, ByzantineAct::Lie("two-stories"))
})
.title("Equivocation")
.description(
    "Equivocates as leader, sending every second server a conflicting entry marked as committed.",
)
.parameters(&[TO, PER_MILLE]);
const VOTES: Behaviour = Behaviour::new("votes-for-all", |scope| {
    rule(scope, ByzantineAct::Lie("votes-for-all"))
})
.title("Double voting")
.description("Grants its vote to every candidate, even within one term.")
.parameters(&[TO, PER_MILLE]);
const YES: Behaviour = Behaviour::new("yes-to-all", |scope| {
    rule(scope, ByzantineAct::Lie("yes-to-all"))
})
.title("False acknowledgements")
.description("Acknowledges every entry, stored or not, and votes for every candidate.")
.parameters(&[TO, PER_MILLE]);
const TERMS: Behaviour = Behaviour::new("huge-terms", |scope| {
    rule(scope, ByzantineAct::Lie("huge-terms"))
})
.title("Inflated terms")
.description("Replies with a term that is 1000 too high, which forces the leader to step down.")
.parameters(&[TO, PER_MILLE]);
const BEATS: Behaviour = Behaviour::new("beats-only", |scope| {
    rule(scope, ByzantineAct::Lie("beats-only"))
})
.title("Heartbeats only")
.description("Sends heartbeats as leader, but replicates no entries.")
.parameters(&[TO, PER_MILLE]);
const ANSWERS: Behaviour = Behaviour::new("false-answer", |scope| {
    rule(scope, ByzantineAct::Lie("false-answer"))
})
.title("Wrong replies")
.description("Returns wrong results to clients when it is leader.")
.parameters(&[TO, PER_MILLE]);
