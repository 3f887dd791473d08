//! The settings of the FLP vote: their definitions and their parsed values.
//!
//! Numbers in brackets refer to the rules in `docs/systems/vote.md`.

use quorumscope_engine::declare;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The number of crashes tolerated [18].
    pub f: u32,
    /// Whether a process tosses a coin when no value is proposed.
    pub coin: bool,
    /// The processes that start with 1; by default, all but the first.
    starts: Option<Vec<NodeId>>,
}

impl Settings {
    pub(crate) fn initial_value(&self, node: NodeId) -> bool {
        match &self.starts {
            None => node.0 > 0,
            Some(ones) => ones.contains(&node),
        }
    }
}

declare!(
    /// The parameters, in the order of the settings form.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const COIN: Parameter = Parameter::new("coin", ParameterType::Flag)
        .title("Coin toss")
        .description(
            "Ben-Or's algorithm: a process that receives no proposed value picks its next value at \
             random. Off: it picks 0, a deterministic variant that is not in his paper.",
        )
        .default_value(DefaultValue::Flag(false));

    pub(crate) const STARTS: Parameter = Parameter::new("starts", ParameterType::Nodes)
        .title("Initial values")
        .description(
            "The processes that start with 1; all others start with 0. Default: all but the first.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Reads the settings from a scenario's arguments, in which the defaults are already filled in.
pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let starts = args.nodes(STARTS.name);
    Settings {
        f: u32::from(membership.total().saturating_sub(1) / 2),
        coin: args.flag(COIN.name),
        starts: (!starts.is_empty()).then(|| starts.to_vec()),
    }
}

/// Returns the default of the setting `starts`, by which all processes but the first start with 1.
/// Returns `None` for any other setting.
pub(super) fn effective_value(name: &str, _: &Args, membership: &Membership) -> Option<Value> {
    (name == STARTS.name).then(|| Value::Nodes((1..membership.total()).map(NodeId).collect()))
}

/// Accepts the settings, because every combination is valid.
pub(super) const fn check(_: &Args, _: &Membership) -> Result<(), ValidationError> {
    Ok(())
}
