//! Declares the settings of Tendermint, and parses their values.
//!
//! `PARAMETERS` describes each setting for forms and scenario files, and `read` turns the chosen
//! values into the [`Settings`] that nodes use. The timeouts grow by a fixed step in each round of
//! a height, so that they eventually exceed the message delay.

use crate::flaw;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::AtLeast;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{audit, declare};

/// The settings of one run.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    /// The propose timeout P in round 0.
    pub(crate) propose_timeout: Span,
    /// The prevote and precommit timeout W in round 0.
    pub(crate) vote_timeout: Span,
    /// The step S by which both timeouts grow in each further round.
    pub(crate) timeout_step: Span,
    /// The gossip interval G; `None` if validators never gossip.
    pub(crate) gossip: Option<Span>,
    pub(crate) client_timeout: Span,
    /// The most requests in a new value.
    pub(crate) batch: usize,
    /// Whether the run keeps transcripts of messages for the audit.
    pub(crate) is_audited: bool,
}

impl Settings {
    pub(crate) fn propose_timeout_in(&self, round: u32) -> Span {
        self.propose_timeout + self.timeout_step.times(round.into())
    }

    pub(crate) fn vote_timeout_in(&self, round: u32) -> Span {
        self.vote_timeout + self.timeout_step.times(round.into())
    }
}

declare!(
    /// The parameters, in the order of the settings form.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const QUORUM: Parameter = Parameter::new("quorum", ParameterType::Votes)
        .title("Quorum")
        .description(
            "Matching votes needed for a polka and for a decision. Default: more than two thirds \
             of the validators.",
        )
        .default_value(DefaultValue::Nothing)
        .means(Meaning::MovesBound);

    pub(crate) const PROPOSE_TIMEOUT_MS: Parameter =
        Parameter::new("propose_timeout_ms", ParameterType::Period)
            .title("Propose timeout")
            .description(
                "How long a validator waits for the proposal of round 0 before it prevotes nil.",
            )
            .default_value(DefaultValue::Ms(400))
            .needs(&[AtLeast("validators", 2)]);

    pub(crate) const VOTE_TIMEOUT_MS: Parameter =
        Parameter::new("vote_timeout_ms", ParameterType::Period)
            .title("Vote timeout")
            .description(
                "How long a validator waits in round 0 for further prevotes or precommits, once a \
                 quorum has voted without agreeing on a value.",
            )
            .default_value(DefaultValue::Ms(150))
            .needs(&[AtLeast("validators", 2)]);

    pub(crate) const TIMEOUT_STEP_MS: Parameter =
        Parameter::new("timeout_step_ms", ParameterType::Span)
            .title("Timeout increment")
            .description("How much longer both timeouts are in each further round of a height.")
            .default_value(DefaultValue::Ms(50))
            .needs(&[AtLeast("validators", 2)]);

    pub(crate) const GOSSIP_MS: Parameter = Parameter::new("gossip_ms", ParameterType::Span)
        .title("Gossip interval")
        .description(
            "How often a validator tells the others what it holds of an undecided height. 0: \
             never.",
        )
        .default_value(DefaultValue::Ms(1000))
        .needs(&[AtLeast("validators", 2)]);

    pub(crate) const CLIENT_TIMEOUT_MS: Parameter =
        Parameter::new("client_timeout_ms", ParameterType::Period)
            .title("Client timeout")
            .description("How long a client waits for a result before it sends its request again.")
            .default_value(DefaultValue::Ms(1000));

    pub(crate) const BATCH: Parameter = Parameter::new(
        "batch",
        ParameterType::Number {
            min: 1,
            max: 1_000_000,
        },
    )
    .title("Batch size")
    .description("The most requests that a proposer puts into one value.")
    .default_value(DefaultValue::Number(1))
    .needs(&[AtLeast("clients", 2), AtLeast("concurrency", 2)]);

    pub(crate) const AUDIT: Parameter = audit::SETTING;

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

/// Parses a scenario's settings. `args` must already include the defaults.
pub(crate) fn read(args: &Args) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    Settings {
        propose_timeout: span(PROPOSE_TIMEOUT_MS.name),
        vote_timeout: span(VOTE_TIMEOUT_MS.name),
        timeout_step: span(TIMEOUT_STEP_MS.name),
        gossip: args.span(GOSSIP_MS.name).filter(|span| *span > Span::ZERO),
        client_timeout: span(CLIENT_TIMEOUT_MS.name),
        batch: args.number(BATCH.name).unwrap_or(1) as usize,
        is_audited: audit::is_on(args),
    }
}

/// Returns the quorum sizes. A quorum is more than two thirds of the validators, unless the setting
/// `quorum` overrides it.
pub(super) fn quorums(args: &Args, membership: &Membership) -> Quorums {
    let set = args.number(QUORUM.name).map(|quorum| quorum as u32);
    Quorums::supermajority(membership.servers().into()).overridden(set)
}
