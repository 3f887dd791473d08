//! The `surge` action: a load spike, which scales the arrival rate of requests.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};

pub(crate) const SURGE: Fault = Fault {
    name: names::SURGE,
    title: "Load spike",
    noun: "the load spike",
    description: "The arrival rate of requests rises or falls.",
    start_template: |args| match args.number("per_mille") {
        Some(0) => "The clients pause: they make no new requests.",
        _ => "Requests arrive at {per_mille} of their normal rate.",
    },
    end_template: |args| match args.number("per_mille") {
        Some(0) => "The pause of the clients ends.",
        _ => "The load spike ends.",
    },
    family: Family::Control,
    parameters: &[Parameter::required(
        "per_mille",
        ParameterType::Number {
            min: 0,
            max: 1_000_000,
        },
        "The arrival rate, relative to the normal rate; 0 pauses the clients.",
    )],
    has_duration: true,
    applies_to: |spec| spec.roles.iter().any(|role| role.issues_requests),
    check: always_valid,
    apply: |scope, network| {
        if let Some(per_mille) = scope.args.number("per_mille") {
            network.add_load_spike(scope.action_index, per_mille as u32);
        }
        None
    },
};
