//! The settings of atomic commit: their definitions and their parsed values.

use crate::flaw;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::timeouts::fitting;
use quorumscope_engine::{declare, t};

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) three_phases: bool,
    pub(crate) vote_no: Vec<NodeId>,
    pub(crate) acks: bool,
    pub(crate) cooperative: bool,
    /// How long a coordinator waits for replies, called T.
    pub(crate) timeout: Span,
    /// How long a participant waits for the coordinator, called D.
    pub(crate) doubt: Span,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const PHASES: Parameter =
        Parameter::new("phases", ParameterType::Number { min: 2, max: 3 })
            .title("Phases")
            .description(
                "Two-phase commit, or three-phase commit, which adds a precommit round and lets a \
                 participant replace a crashed coordinator.",
            )
            .default_value(DefaultValue::Number(2));

    pub(crate) const VOTE_NO: Parameter = Parameter::new("vote_no", ParameterType::Nodes)
        .title("No votes")
        .description("The participants that vote no. Default: none.")
        .default_value(DefaultValue::Nothing);

    pub(crate) const ACKS: Parameter = Parameter::new("acks", ParameterType::Flag)
        .title("Acknowledgements")
        .description(
            "Participants acknowledge the decision, and the coordinator resends it until all have.",
        )
        .default_value(DefaultValue::Flag(true));

    pub(crate) const COOPERATIVE: Parameter = Parameter::new("cooperative", ParameterType::Flag)
        .title("Cooperative termination")
        .description(
            "A participant in doubt asks the other participants for the decision, besides the \
             coordinator.",
        )
        .default_value(DefaultValue::Flag(true));

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Coordinator timeout")
        .description(
            "How long a coordinator waits for votes, acknowledgements or state reports (T). \
             Default: 100, or three times the maximum latency if that is 50 ms or more.",
        )
        .default_value(DefaultValue::Ms(180))
        .means(Meaning::Timeout);

    pub(crate) const DOUBT_MS: Parameter = Parameter::new("doubt_ms", ParameterType::Period)
        .title("Participant timeout")
        .description(
            "How long a participant waits for the vote request, and then for the decision (D). \
             Default: 250, or longer if the latency or three-phase commit requires it.",
        )
        .default_value(DefaultValue::Ms(250))
        .means(Meaning::Timeout);

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

/// Returns the default of a timeout setting, long enough to outlast a round trip at the given
/// `delay`. In 3PC, D also outlasts the two rounds of a coordinator.
pub(crate) fn default_timeout(name: &str, args: &Args, delay: Span) -> Option<Span> {
    let config = read(args);
    let (preferred_ms, nested_timeouts) = match name {
        name::TIMEOUT_MS => (100, Span::ZERO),
        name::DOUBT_MS if config.three_phases => (250, config.timeout.times(2)),
        name::DOUBT_MS => (250, Span::ZERO),
        _ => return None,
    };
    Some(fitting(
        Span::from_ms(preferred_ms),
        nested_timeouts,
        2,
        delay,
    ))
}

pub(crate) fn read(args: &Args) -> Settings {
    Settings {
        three_phases: args.number(PHASES.name) == Some(3),
        vote_no: args.nodes(VOTE_NO.name).to_vec(),
        acks: args.flag(ACKS.name),
        cooperative: args.flag(COOPERATIVE.name),
        timeout: args.span(TIMEOUT_MS.name).unwrap_or_default(),
        doubt: args.span(DOUBT_MS.name).unwrap_or_default(),
    }
}

pub(crate) fn check(args: &Args, _: &Membership) -> Result<(), ValidationError> {
    if args.nodes(VOTE_NO.name).contains(&crate::node::COORDINATOR) {
        Err(ValidationError::new(
            VOTE_NO.name,
            t!("must list only participants: the coordinator does not vote"),
        ))
    } else {
        Ok(())
    }
}
