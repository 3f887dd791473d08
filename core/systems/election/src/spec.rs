//! The specification of elections: the node role, the action `elect` and the reported steps.

pub(crate) mod closed_forms;
mod guarantee;
pub(super) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::message::identifier_in;
use crate::node::Node;
use crate::spec::stages::index::{ADOPTED, ELECTED, STARTED};
use crate::stage::illustration::illustrate;
use crate::{kinds, rules};
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::spec::{ACTION, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{NodeFilter, Role};
use quorumscope_engine::{t, text};

/// Ring and bully elections.
pub const SPEC: &Spec = &Spec::bare::<Node>("election")
    .title("Leader election")
    .description(
        "Nodes elect the highest live identifier as their leader, with the bully algorithm or by \
         passing messages around a ring.",
    )
    .question("How do nodes choose a new leader when the old one crashes?")
    .source(
        "Chang & Roberts, CACM, 1979; Garcia-Molina, Elections in a Distributed Computing System, \
         1982",
    )
    .roles(&[Role {
        bounds: (2, settings::MAX_NODES),
        ..Role::SERVES.default_count(8)
    }])
    .message_kinds(kinds::KINDS)
    .normal_path(&[kinds::ELECTION.name, kinds::COORDINATOR.name])
    .rules(rules::ALL)
    .timeouts(&["ok", "coordinator", "ack", "pong"])
    .stages(stages::STAGES)
    .terminology(Words {
        leads: Some(text!("leader")),
        done: "elections started",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "identifier {value}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .why_no_false_messages("the algorithm assumes that every node follows it")
    .properties(properties::ALL)
    .workload(&[])
    .actions(&[&ELECT])
    .fifo(|_| true)
    .node_names(settings::node_names)
    .assumptions(|world, faults| {
        faults.count_silence_as_crash(world);
        guarantee::note_crash_during_election(world, faults);
    })
    .illustration(Some(illustrate))
    .value_name(|digest| Some(identifier_in(digest)?.to_string()))
    .mark(|stage, label| match stage {
        STARTED => Some(t!("starts").into()),
        ELECTED => Some(t!("wins").into()),
        ADOPTED => Some(t!("leader {id}", id = identifier_in(label.digest)?)),
        _ => None,
    });

const ELECT: Fault = ACTION
    .name("elect")
    .title("Start an election")
    .noun("the election")
    .description(
        "The node starts an election, as if it had found that its leader has crashed. A node that \
         is electing or waiting does nothing.",
    )
    .start_template(|_| "{Node} is asked to start an election.")
    .parameters(
        &[Parameter::new("node", ParameterType::Node(NodeFilter::Any))
            .description("The node that starts.")],
    )
    .applies_to(|spec| spec.name == "election");
