//! Adapts the engine's shared wording of events and inputs to Hadoop.

use crate::node::NAMENODES;
use crate::presets;
use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::SUSPECTS
        .caption(text!("{Who} declares {node} dead."))
        .cue(Cue::detection(
            "{Who} {who:gets|get} no heartbeat from {node}.",
            "Timeout. {Who} {who:declares|declare} {node} dead.",
        )),
    shared::RETRY.cue(
        Cue::detection(
            "{Who} {who:has|have} no reply yet.",
            "Timeout. {Who} {who:sends its|send their} request again.",
        )
        .minor(),
    ),
    shared::NEW_LEADER.cue(
        Cue::recovery("{Who} takes over as the active NameNode.").means(text!("new NameNode")),
    ),
    shared::TRUSTS.cue(Cue::recovery(
        "{Who} {who:gets|get} a block report from {node}, and {who:uses|use} it again.",
    )),
    shared::absence(NAMENODES).cue(Cue::blocked(
        "A client that reaches no active NameNode cannot finish its job.",
    )),
    shared::named(presets::FIFTEEN_WORDS.name).means(Meaning::OpeningSpeed),
    shared::named("finished_ms").means(Meaning::MainMetric),
];
