//! The settings of Paxos: their definitions and their parsed values.
//!
//! Numbers in brackets refer to the rules in `docs/systems/paxos.md`.

use crate::flaw;
use crate::quorums::{self, Quorums};
use crate::spec::{ACCEPTORS, PROPOSERS};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::timeouts::fitting;
use quorumscope_engine::{declare, t, text};

/// The settings of one run.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    /// Whether the run uses Multi-Paxos, and so chooses a sequence of values.
    pub(crate) multi: bool,
    /// Whether acceptors tell the learners directly [6].
    pub(crate) all_learn: bool,
    /// The number of proposers that propose a value at the start of the run.
    pub(crate) starters: u16,
    /// The retry timeout, or `None` if proposers never retry.
    pub(crate) retry: Option<Span>,
    pub(crate) backoff: Span,
    pub(crate) quorums: Quorums,
}

const QUORUMS: [&str; 3] = [QUORUM.name, PREPARE_QUORUM.name, ACCEPT_QUORUM.name];
const QUORUM_SIZE: ParameterType = ParameterType::Number { min: 1, max: 200 };

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const MULTI: Parameter = Parameter::new("multi", ParameterType::Flag)
        .title("Multi-Paxos")
        .description(
            "Chooses a sequence of values. One prepare round covers all slots and makes its \
             proposer the leader.",
        )
        .default_value(DefaultValue::Flag(false));

    pub(crate) const LEARN: Parameter =
        Parameter::new("learn", ParameterType::Choice(&["proposer", "all"]))
            .title("Learning")
            .description(
                "Learners hear the decision from the proposer, or one message delay earlier from \
                 all acceptors.",
            )
            .default_value(DefaultValue::Name("proposer"))
            .labels(&[
                ("proposer", text!("From the proposer")),
                ("all", text!("From all acceptors")),
            ]);

    pub(crate) const STARTERS: Parameter =
        Parameter::new("starters", ParameterType::Number { min: 0, max: 26 })
            .title("Initial proposals")
            .description(
                "How many proposers propose at the start of the run: the first A, the second B, \
                 and so on.",
            )
            .default_value(DefaultValue::Number(1));

    pub(crate) const RETRY_MS: Parameter = Parameter::new("retry_ms", ParameterType::Span)
        .title("Retry timeout")
        .description(
            "How long a proposer waits for a decision before it starts a higher ballot; 0 means \
             forever. Default: 200, or five times the maximum latency if that is 50 ms or more.",
        )
        .default_value(DefaultValue::Ms(300));

    pub(crate) const BACKOFF_MS: Parameter = Parameter::new("backoff_ms", ParameterType::Span)
        .title("Random backoff")
        .description(
            "The longest random time that is added to the retry timeout, so that proposers stop \
             preempting each other.",
        )
        .default_value(DefaultValue::Ms(100))
        .needs(&[RETRY_MS.is_on()]);

    pub(crate) const QUORUM: Parameter = Parameter::new("quorum", QUORUM_SIZE)
        .title("Quorum")
        .description("How many acceptors each phase needs. Default: a majority.")
        .default_value(DefaultValue::Nothing);

    pub(crate) const PREPARE_QUORUM: Parameter = Parameter::new("prepare_quorum", QUORUM_SIZE)
        .title("Phase 1 quorum")
        .description("How many promises a proposer needs. Default: the quorum.")
        .default_value(DefaultValue::Nothing);

    pub(crate) const ACCEPT_QUORUM: Parameter = Parameter::new("accept_quorum", QUORUM_SIZE)
        .title("Phase 2 quorum")
        .description(
            "How many acceptances choose a value. Agreement needs that the quorums of the two \
             phases add up to more than the number of acceptors. Default: the quorum.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

/// Returns the default retry timeout for a given message delay. A ballot takes four message delays.
pub(crate) fn default_timeout(name: &str, _: &Args, delay: Span) -> Option<Span> {
    (name == RETRY_MS.name).then(|| fitting(Span::from_ms(200), Span::ZERO, 4, delay))
}

pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    Settings {
        multi: args.flag(MULTI.name),
        all_learn: args.name(LEARN.name) == Some("all"),
        starters: args.number(STARTERS.name).unwrap_or(0) as u16,
        retry: args.span(RETRY_MS.name).filter(|span| *span > Span::ZERO),
        backoff: args.span(BACKOFF_MS.name).unwrap_or_default(),
        quorums: Quorums::of(args, membership),
    }
}

/// Returns the size that a quorum setting has when it is left unset, or `None` for any other
/// setting.
pub(crate) fn meant(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    let size = || Value::Number(quorums::size(name, args, membership).into());
    QUORUMS.contains(&name).then(size)
}

/// Rejects a quorum above the number of acceptors, and more initial proposals than proposers.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let count = membership.count(ACCEPTORS);
    let is_too_large = |name: &&str| args.number(name) > Some(count.into());
    if let Some(name) = QUORUMS.into_iter().find(is_too_large) {
        let message = t!("must not exceed the number of acceptors, {count}", count);
        return Err(ValidationError::new(name, message));
    }
    let count = membership.count(PROPOSERS);
    if read(args, membership).starters > count {
        Err(ValidationError::new(
            STARTERS.name,
            t!("must not exceed the number of proposers, {count}", count),
        ))
    } else {
        Ok(())
    }
}
