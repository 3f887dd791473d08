//! The specification of Chord: its node role, reported steps and engine extensions.

pub(crate) mod actions;
pub(crate) mod connected;
mod ideal;
pub(crate) mod lookups;
pub(crate) mod metrics;
mod properties;
pub(crate) mod ring;
pub(crate) mod settings;

use crate::circle::Peer;
use crate::stage::illustration::illustrate;
use crate::{Node, message, rules};
use quorumscope_engine::model::extensions::{Extensions, Focus};
use quorumscope_engine::model::membership::{Membership, Role};
use quorumscope_engine::model::spec::{Sentences, Spec, Stage, Words};
use quorumscope_engine::{t, text};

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
    .message_kinds(message::KINDS)
    .normal_path(&["find", "next", "found"])
    .rules(rules::ALL)
    .stages(STAGES)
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
    .workload(&[]);

pub(crate) const EXTENSIONS: &Extensions = &Extensions::NONE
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
    .focus(|_| Focus::Property("correct-lookup"))
    .illustration(Some(illustrate))
    .value_name(message::node_in)
    .mark(|stage, label| {
        let (key, node) = (message::key_in(label), message::node_in(label.digest));
        Some(match stage {
            ANSWERED => format!("K{key}: {}", node?),
            JOINED | NEW_SUCCESSOR => t!("successor {node}", node = node?),
            NEW_PREDECESSOR => t!("predecessor {node}", node = node?),
            DEPARTED => t!("departed").into(),
            _ => format!("K{key}"),
        })
    });

/// The names of nodes, in the given order.
pub(crate) fn names(membership: &Membership, peers: &[Peer]) -> String {
    let names: Vec<String> = peers
        .iter()
        .map(|peer| membership.short(peer.node))
        .collect();
    names.join(", ")
}

/// The steps that nodes report, as indices into [`STAGES`]. For `ANSWERED`, the label's `view` is
/// the number of hops.
pub(crate) const JOINED: u8 = 0;
pub(crate) const NEW_SUCCESSOR: u8 = 1;
pub(crate) const NEW_PREDECESSOR: u8 = 2;
pub(crate) const STORED: u8 = 3;
pub(crate) const ANSWERED: u8 = 4;
pub(crate) const DEPARTED: u8 = 5;

const STAGES: &[Stage] = &[
    Stage::new(text!("joined"))
        .description("{Who} {who:joins|join} the ring, with {value} as successor.")
        .is_final(true),
    Stage::new(text!("new-successor"))
        .description("{Who} {who:adopts|adopt} {value} as successor.")
        .is_final(true),
    Stage::new(text!("new-predecessor"))
        .description("{Who} {who:adopts|adopt} {value} as predecessor.")
        .is_final(true),
    Stage::new(text!("stored"))
        .description("{Who} now {who:stores|store} key {slot}.")
        .is_final(true),
    Stage::new(text!("answered"))
        .description(
            "{Who} {who:learns|learn} that {value} owns key {slot}, after {round:# hop|# hops}.",
        )
        .is_final(true),
    Stage::new(text!("departed"))
        .description("{Who} {who:leaves|leave} the ring.")
        .is_final(true),
];
