//! The actions `lookup`, `join`, `stabilize` and `leave`.

use crate::spec::settings::{self, MAX_ID};
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{
    DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::spec::ACTION;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;

const NODE: ParameterType = ParameterType::Node(NodeFilter::Any);

pub(crate) const LOOKUP: Fault = ACTION
    .name("lookup")
    .title("Look up a key")
    .noun("the lookup")
    .description(
        "The node looks for the owner of a key. The lookup fails if the node is not a member.",
    )
    .start_template(|_| "{Node} looks up key {key}.")
    .parameters(&[
        Parameter::new("node", NODE).description("The origin of the lookup."),
        Parameter::new(
            "key",
            ParameterType::Number {
                min: 0,
                max: MAX_ID,
            },
        )
        .title("Key")
        .description("The identifier of the key."),
    ])
    .applies_to(|spec| spec.name == "chord");

pub(crate) const JOIN: Fault = LOOKUP
    .name("join")
    .title("Join the ring")
    .noun("the join")
    .description("The node joins the ring, unless it is a member already.")
    .start_template(|_| "{Node} is asked to join the ring[ via {via}].")
    .parameters(&[
        Parameter::new("node", NODE).description("The node that joins."),
        Parameter::new("via", NODE)
            .title("Via")
            .description(
                "The member through which it joins. Default: the first other node that answers.",
            )
            .default_value(DefaultValue::Nothing),
    ])
    .validator(|args| {
        if args
            .fixed_node("via")
            .is_some_and(|via| args.fixed_node("node") == Some(via))
        {
            Err(ValidationError::new(
                "via",
                t!("must not be the node that joins"),
            ))
        } else {
            Ok(())
        }
    });

pub(crate) const STABILIZE: Fault = LOOKUP
    .name("stabilize")
    .title("Stabilize")
    .noun("the stabilization")
    .description("The member checks its successor once, and then notifies it.")
    .start_template(|_| "{Node} stabilizes.")
    .parameters(&[Parameter::new("node", NODE).description("The member that stabilizes.")]);

pub(crate) const LEAVE: Fault = LOOKUP
    .name("leave")
    .title("Leave the ring")
    .noun("the departure")
    .description(
        "The member hands its keys to its successor, tells both neighbours, and leaves the ring.",
    )
    .start_template(|_| "{Node} is asked to leave the ring.")
    .parameters(&[Parameter::new("node", NODE).description("The member that leaves.")]);

/// Returns whether the scenario looks up any key, at random or by script. Lookups for ring
/// maintenance do not count.
pub(crate) fn has_lookups(scenario: &Scenario) -> bool {
    let mut actions = scenario.script.iter();
    scenario.settings.number(settings::LOOKUPS.name) > Some(0)
        || actions.any(|action| action.fault.name == LOOKUP.name)
}
