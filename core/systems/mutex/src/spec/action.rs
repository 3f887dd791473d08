//! The action `acquire`: a node requests the critical section.

use crate::spec::settings::{Algorithm, Role};
use crate::voting_sets;
use quorumscope_engine::base::time::MAX_MS;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::ACTION;
use quorumscope_engine::primitives::membership::{Membership, NodeFilter};
use quorumscope_engine::t;

pub(crate) const ACQUIRE: Fault = ACTION
    .name("acquire")
    .title("Request the lock")
    .noun("the lock request")
    .description("The node requests the critical section, unless it is already waiting or inside.")
    .start_template(|_| {
        "{Node} is asked to acquire the lock[, with timestamp {timestamp}][, and to hold it for \
         {hold_ms}][; its request is to arrive at {arrives_ms} ms]."
    })
    .parameters(&[
        Parameter::new("node", ParameterType::Node(NodeFilter::Any))
            .description("The node that requests."),
        Parameter::new("hold_ms", ParameterType::Span)
            .title("Hold time")
            .description(
                "How long it stays in the critical section. Default: the hold time of the \
                 settings.",
            )
            .default_value(DefaultValue::Nothing),
        Parameter::new(
            "timestamp",
            ParameterType::Number {
                min: 0,
                max: 1_000_000_000,
            },
        )
        .title("Timestamp")
        .description(
            "The timestamp of the request, if that is above the node's Lamport clock. Default: \
             the clock plus 1.",
        )
        .default_value(DefaultValue::Nothing),
        Parameter::new(
            "arrives_ms",
            ParameterType::Numbers {
                min: 0,
                max: MAX_MS as i64,
            },
        )
        .description(
            "When the request arrives, in whole milliseconds from the start of the run: one \
             time, or one for each recipient, in order. It replaces latency and delays, but does \
             not prevent a loss.",
        )
        .default_value(DefaultValue::Nothing),
    ])
    .applies_to(|spec| spec.name == "mutex");

/// Returns the other nodes to which `from` sends its request, in ascending order.
pub(super) fn recipients(settings: &Args, nodes: u16, from: NodeId) -> Vec<NodeId> {
    let others = (0..nodes).map(NodeId).filter(|node| *node != from);
    match Algorithm::of(settings) {
        Algorithm::Central | Algorithm::Lease => {
            others.filter(|node| node.0 == nodes - 1).collect()
        }
        Algorithm::TokenRing => Vec::new(),
        Algorithm::Lamport | Algorithm::RicartAgrawala => others.collect(),
        Algorithm::Maekawa => voting_sets::others(settings, from, nodes).to_vec(),
    }
}

/// Checks an `acquire` action against the algorithm. The storage cannot request the lock, and
/// `arrives_ms` must match the request's recipients.
pub(super) fn check(
    args: &Args,
    settings: &Args,
    membership: &Membership,
) -> Result<(), ValidationError> {
    let node = args.fixed_node("node");
    let nodes = membership.total();
    if node.is_some_and(|node| Algorithm::of(settings).role(node, nodes) == Role::Storage) {
        let message = t!("must not be the storage, which never requests the lock");
        return Err(ValidationError::new("node", message));
    }
    // If the node is only chosen during the run, count the recipients of node 0.
    let recipient_count = recipients(settings, nodes, node.unwrap_or_default()).len();
    let message = match args.numbers("arrives_ms").len() {
        0 => return Ok(()),
        _ if recipient_count == 0 => {
            t!("does not apply, because this request takes no message").into()
        }
        times if times == 1 || times == recipient_count => return Ok(()),
        _ => t!(
            "must be one time, or one for each recipient: {count}",
            count = recipient_count
        ),
    };
    Err(ValidationError::new("arrives_ms", message))
}
