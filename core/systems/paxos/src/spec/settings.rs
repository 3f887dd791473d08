//! The settings of Paxos: their definitions and their parsed values.

use crate::flaw;
use crate::quorums::{self, Quorums};
use crate::spec::{ACCEPTORS, PROPOSERS};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::knob::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::shared::timeouts::fitting;
use quorumscope_engine::t;

/// The settings of one run.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    pub(crate) multi: bool,
    /// Whether acceptors tell the learners directly [6].
    pub(crate) all_learn: bool,
    pub(crate) starters: u16,
    /// `None` if a proposer never retries.
    pub(crate) retry: Option<Span>,
    pub(crate) backoff: Span,
    pub(crate) quorums: Quorums,
}

const QUORUMS: [&str; 3] = ["quorum", "prepare_quorum", "accept_quorum"];
const QUORUM_SIZE: ParameterType = ParameterType::Number { min: 1, max: 200 };

pub(crate) const PARAMETERS: &[Parameter] = &[
    Parameter::setting(
        "multi",
        "Multi-Paxos",
        "Chooses a sequence of values. One prepare round covers all slots and makes its proposer the leader.",
        ParameterType::Flag,
        DefaultValue::Flag(false),
    ),
    Parameter::setting(
        "learn",
        "Learning",
        "Learners hear the decision from the proposer, or one message delay earlier from all acceptors.",
        ParameterType::Choice(&["proposer", "all"]),
        DefaultValue::Name("proposer"),
    ),
    Parameter::setting(
        "starters",
        "Initial proposals",
        "How many proposers propose at the start of the run: the first A, the second B, and so on.",
        ParameterType::Number { min: 0, max: 26 },
        DefaultValue::Number(1),
    ),
    Parameter::setting(
        "retry_ms",
        "Retry timeout",
        "How long a proposer waits for a decision before it starts a higher ballot; 0 means forever. \
            Default: 200, or five times the maximum latency if that is 50 ms or more.",
        ParameterType::Span,
        DefaultValue::Ms(300),
    ),
    Parameter::setting(
        "backoff_ms",
        "Random backoff",
        "The longest random time that is added to the retry timeout, so that proposers stop preempting each other.",
        ParameterType::Span,
        DefaultValue::Ms(100),
    ),
    Parameter::setting(
        "quorum",
        "Quorum",
        "How many acceptors each phase needs. Default: a majority.",
        QUORUM_SIZE,
        DefaultValue::Nothing,
    ),
    Parameter::setting(
        "prepare_quorum",
        "Phase 1 quorum",
        "How many promises a proposer needs. Default: the quorum.",
        QUORUM_SIZE,
        DefaultValue::Nothing,
    ),
    Parameter::setting(
        "accept_quorum",
        "Phase 2 quorum",
        "How many acceptances choose a value. Agreement needs that the quorums of the two phases add up to more than the number of acceptors. Default: the quorum.",
        QUORUM_SIZE,
        DefaultValue::Nothing,
    ),
    flaw::SETTING,
];

/// A ballot takes four message delays.
pub(crate) fn default_timeout(name: &str, _: &Args, delay: Span) -> Option<Span> {
    (name == "retry_ms").then(|| fitting(Span::from_ms(200), Span::ZERO, 4, delay))
}

pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    Settings {
        multi: args.flag("multi"),
        all_learn: args.name("learn") == Some("all"),
        starters: args.number("starters").unwrap_or(0) as u16,
        retry: args.span("retry_ms").filter(|it| *it > Span::ZERO),
        backoff: args.span("backoff_ms").unwrap_or_default(),
        quorums: Quorums::of(args, membership),
    }
}

pub(crate) fn meant(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    let size = || Value::Number(quorums::size(name, args, membership).into());
    QUORUMS.contains(&name).then(size)
}

pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let count = membership.count(ACCEPTORS);
    let is_too_large = |name: &&str| args.number(name) > Some(count.into());
    if let Some(name) = QUORUMS.into_iter().find(is_too_large) {
        let message = t!("must not exceed the number of acceptors, {count}", count);
        return Err(ValidationError::new(name, message));
    }
    let count = membership.count(PROPOSERS);
    match read(args, membership).starters > count {
        true => Err(ValidationError::new(
            "starters",
            t!("must not exceed the number of proposers, {count}", count),
        )),
        false => Ok(()),
    }
}
