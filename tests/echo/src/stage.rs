//! Describes how the stage and the reports show a node of Echo.

use crate::node::Node;
use quorumscope_core::engine::model::protocol::{NodeId, Protocol};
use quorumscope_core::engine::model::stage::{Observer, Staging};
use serde_json::{Value, json};

/// How Echo's nodes are shown. The default card displays a node's `Protocol::sketch`.
pub(crate) const STAGING: Staging<Node> = Staging {
    state,
    ..Staging::DEFAULT
};

fn state(run: &Observer<'_, Node>, node: NodeId) -> Value {
    json!({ "done": run.node(node).sketch().done })
}
