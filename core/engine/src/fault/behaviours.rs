//! The Byzantine behaviours that work with any protocol, each in its own file.
//!
//! A system's [`Spec`](crate::model::spec::Spec) lists those that apply to it, along with its own
//! behaviours.

use crate::fault::Scope;
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::{ByzantineAct, ByzantinePlan, ByzantineRule};

mod delay;
mod puppet;
mod replay;
mod silent;
mod two_faced;
mod withhold;

pub use delay::DELAY;
pub use puppet::PUPPET;
pub use replay::REPLAY;
pub use silent::SILENT;
pub use two_faced::SPLIT_CLIENTS;
pub use two_faced::TWO_FACED;
pub use withhold::WITHHOLD;

/// The parameter that selects the recipients to which a behaviour applies.
pub const TO: Parameter = Parameter::optional(
    "to",
    ParameterType::Nodes,
    "Affects only these recipients. Default: all.",
);
/// The parameter that selects the message kinds to which a behaviour applies.
pub const KINDS: Parameter = Parameter::optional(
    "kinds",
    ParameterType::Kinds,
    "Message types affected. Default: all.",
);
/// The parameter for the fraction of messages to which a behaviour applies.
pub const PER_MILLE: Parameter = Parameter::optional(
    "per_mille",
    ParameterType::Number { min: 0, max: 1000 },
    "Fraction of messages affected. Default: all.",
);

/// Returns a plan with a single rule, which applies `act` to the messages that [`TO`], [`KINDS`]
/// and [`PER_MILLE`] select.
#[must_use]
pub fn rule(scope: &Scope<'_>, act: ByzantineAct) -> ByzantinePlan {
    let rule = ByzantineRule {
        to: scope.args.nodes("to").to_vec(),
        kinds: scope.kind_mask("kinds"),
        sequence: None,
        per_mille: scope.args.number("per_mille").unwrap_or(1000) as u32,
        act,
    };
    ByzantinePlan {
        rules: vec![rule],
        ..ByzantinePlan::default()
    }
}
