//! The specification of Chord: its node role and optional features.

pub(crate) mod actions;
pub(crate) mod connected;
mod ideal;
pub(crate) mod lookups;
pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod ring;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::circle::Peer;
use crate::spec::stages::index::{ANSWERED, DEPARTED, JOINED, NEW_PREDECESSOR, NEW_SUCCESSOR};
use crate::stage::illustration::illustrate;
use crate::{Node, kinds, message, rules};
use quorumscope_engine::model::spec::{Focus, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{Membership, Role};
use quorumscope_engine::t;

/// The Chord distributed hash table.
pub const SPEC: &Spec = &Spec::bare::<Node>("chord")
    .title("Distributed hash table (Chord)")
    .description(
        "Nodes on an identifier circle find the owner of any key in O(log n) hops, while others \
         join and fail.",
    )
    .question("How do you find a key when no node knows all the others?")
    .source(rules::PAPER)
    .roles(&[Role {
        bounds: (2, 256),
        ..Role::SERVES.default_count(10)
    }])
    .message_kinds(kinds::KINDS)
    .normal_path(&[kinds::FIND.name, kinds::NEXT.name, kinds::FOUND.name])
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        done: "lookups started",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "key {slot}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .derived_default(settings::derived_default)
    .validator(settings::check)
    .why_no_false_messages("the algorithm assumes that every node follows it")
    .properties(properties::ALL)
    .workload(&[])
    .actions(&[
        &actions::LOOKUP,
        &actions::JOIN,
        &actions::STABILIZE,
        &actions::LEAVE,
    ])
    .check_action_settings(settings::check_action)
    .default_timeout(settings::default_timeout)
    .node_names(settings::node_names)
    .assumptions(properties::amend_assumptions)
    .focus(|_| Focus::Property(properties::CORRECT_LOOKUP.name))
    .illustration(Some(illustrate))
    .value_name(message::node_in)
    .mark(|stage, label| {
        let key = message::key_in(label);
        let node = message::node_in(label.digest);
        Some(match stage {
            ANSWERED => format!("K{key}: {}", node?),
            JOINED | NEW_SUCCESSOR => t!("successor {node}", node = node?),
            NEW_PREDECESSOR => t!("predecessor {node}", node = node?),
            DEPARTED => t!("departed").into(),
            _ => format!("K{key}"),
        })
    });

/// Returns the short names of the peers, in the given order and separated by commas.
pub(crate) fn names(membership: &Membership, peers: &[Peer]) -> String {
    let names: Vec<String> = peers
        .iter()
        .map(|peer| membership.short(peer.node))
        .collect();
    names.join(", ")
}
