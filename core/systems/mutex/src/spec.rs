//! The specification of mutual exclusion, which tells the engine how to run it: its one node role,
//! messages, settings, script action and properties.

pub(crate) mod action;
mod guarantees;
pub(crate) mod metrics;
pub(crate) mod occupancy;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::message::number_in;
use crate::node::Node;
use crate::spec::settings::Algorithm;
use crate::spec::stages::index::{ACCEPTED, ENTERED, EXITED, REJECTED, REQUESTED};
use crate::stage::illustration::illustrate;
use crate::{kinds, rules, voting_sets};
use quorumscope_engine::drawing::illustration::Stays;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::{Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::t;

/// Six algorithms for distributed mutual exclusion.
pub const SPEC: &Spec = &Spec::bare::<Node>("mutex")
    .title("Mutual exclusion")
    .description(
        "Nodes take turns in a critical section by messages alone: with a server, a token, \
         timestamps, votes or leases.",
    )
    .question("How do nodes share a lock without shared memory?")
    .source(rules::TEXTBOOK)
    .roles(&[Role {
        bounds: (3, 64),
        ..Role::SERVES.default_count(5)
    }])
    .message_kinds(kinds::KINDS)
    .normal_path(&[kinds::REQUEST.name])
    .rules(rules::ALL)
    .timeouts(&["lease"])
    .stages(stages::STAGES)
    .terminology(Words {
        done: "entered",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "fencing token {round}",
        state: "[timestamp {slot}]",
        round: "timestamp {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(voting_sets::check)
    .why_no_false_messages("the algorithm assumes that every node follows it")
    .properties(properties::ALL)
    .workload(&[])
    .actions(&[&action::ACQUIRE])
    .check_action_settings(action::check)
    .is_recipient(|scenario, from, to| {
        action::recipients(&scenario.settings, scenario.total_nodes(), from).contains(&to)
    })
    .check_scenario(settings::check_latency)
    .assumptions(guarantees::include_scripted_stays)
    .fifo(|args| Algorithm::of(args).needs_fifo())
    .node_names(node_names)
    .illustration(Some(illustrate))
    .stays(Some(Stays::new(ENTERED, EXITED)))
    .mark(|stage, label| match stage {
        REQUESTED => Some(t!("wanted").into()),
        ACCEPTED => Some(t!("token {token} accepted", token = number_in(label))),
        REJECTED => Some(t!("token {token} rejected", token = number_in(label))),
        _ => None,
    });

/// Names the server and the storage, and leaves the other names empty. Scripts can use these names,
/// so they are not translated.
fn node_names(args: &Args, nodes: u16, _seed: u64) -> Vec<String> {
    let name = |node| match Algorithm::of(args).role(NodeId(node), nodes) {
        settings::Role::Requester => "",
        settings::Role::Server => "Server",
        settings::Role::Storage => "Storage",
    };
    (0..nodes).map(name).map(String::from).collect()
}
