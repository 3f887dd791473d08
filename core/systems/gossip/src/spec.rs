//! The specification of gossip, which tells the engine how to run it: its one node role, messages,
//! settings, script actions and properties.

mod actions;
pub(crate) mod closed_forms;
pub(crate) mod comparable;
pub(crate) mod convergence;
pub(crate) mod data_type;
pub(crate) mod delivery;
pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod right_value;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::stage::illustration::illustrate;
use crate::value::Value;
use crate::{Node, kinds, rules};
use quorumscope_engine::model::spec::{Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;

/// Epidemic replication of a conflict-free replicated data type.
pub const SPEC: &Spec = &Spec::bare::<Node>("gossip")
    .title("Gossip and CRDTs")
    .description(
        "Every replica accepts updates at once, spreads them by calling random peers, and merges \
         the states that it receives.",
    )
    .question("How do replicas converge without coordination?")
    .source(
        "Demers et al., Epidemic Algorithms, PODC, 1987; Shapiro et al., Convergent and \
         Commutative Replicated Data Types, 2011",
    )
    .roles(&[Role {
        bounds: (2, settings::MAX_NODES),
        ..Role::SERVES.default_count(16)
    }])
    .message_kinds(kinds::KINDS)
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        done: "updates seen",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "[value {value}]",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .why_no_false_messages("the algorithm assumes that every node follows it")
    .properties(properties::ALL)
    .workload(&[])
    .assumptions(|world, faults| {
        faults.count_silence_as_crash(world);
    })
    .varied_choices(&["op"])
    .conflicting_choices(&["value"])
    .actions(&[&actions::UPDATE, &actions::GOSSIP])
    .check_action_settings(actions::check)
    .illustration(Some(illustrate))
    .summary_rows(|card| card.rows.len())
    .value_name(Value::name_in)
    .mark(|_, label| Value::name_in(label.digest));
