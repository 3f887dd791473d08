//! The settings of logical clocks: how many events the nodes generate, and how often.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::declare;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::primitives::membership::Membership;

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The number of random events that each node generates.
    pub events: u32,
    /// The mean time between a node's random events.
    pub gap: Span,
}

declare!(
    /// The settings, in display order.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const EVENTS: Parameter =
        Parameter::new("events", ParameterType::Number { min: 0, max: 1000 })
            .title("Random events per node")
            .description("How many local or send events each node generates. Actions can add more.")
            .default_value(DefaultValue::Number(5));

    pub(crate) const GAP_MS: Parameter = Parameter::new("gap_ms", ParameterType::Period)
        .title("Event interval")
        .description("The mean time between the events that a node generates.")
        .default_value(DefaultValue::Ms(60))
        .needs(&[EVENTS.is_on()]);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Reads the settings from a scenario's arguments, in which the defaults are already filled in.
pub(crate) fn read(args: &Args) -> Settings {
    Settings {
        events: args.number(EVENTS.name).unwrap_or(0).unsigned_abs() as u32,
        gap: args.span(GAP_MS.name).unwrap_or_default(),
    }
}

/// Accepts the settings, because every combination is valid.
pub(super) const fn check(_: &Args, _: &Membership) -> Result<(), ValidationError> {
    Ok(())
}
