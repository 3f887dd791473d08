//! The `omit` action, an omission failure that loses a node's outgoing or incoming messages.
//!
//! Loss can be modelled in two ways. With a rate, it is random. With a finite queue, it depends on
//! the load: the node's router queue or receive buffer has a fixed capacity and serves one message
//! at a time, and messages that find it full are dropped.

use crate::base::json::quoted;
use crate::fault::actions::{KINDS, PER_MILLE, add_link_rule};
use crate::fault::{Family, Fault, Scope, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::network::drop_reason::DropReason;
use crate::network::{LinkEffect, Network, Queue, QueueAt};
use crate::registry;
use crate::t;

const ROUTER: &str = "router-queue-overflow";
const BUFFER: &str = "receive-buffer-overflow";
const CORRUPTION: &str = "corruption";

pub(crate) const OMIT: Fault = Fault {
    name: names::OMIT,
    title: "Lose messages",
    noun: "the message loss",
    description: "A node's outgoing or incoming messages are lost, at random or through queue overflow.",
    start_template,
    end_template,
    family: Family::Omission,
    parameters: &[
        Parameter::optional(
            "node",
            ParameterType::NodeOrAll,
            "The node that loses them. Default: every node.",
        ),
        Parameter::optional(
            "direction",
            ParameterType::Choice(&["send", "receive"]),
            "Send omission loses outgoing messages, receive omission incoming ones. Default: send.",
        ),
        Parameter::optional(
            "cause",
            ParameterType::Choice(&[ROUTER, CORRUPTION, BUFFER]),
            "The cause. Default: router queue overflow when sending, receive buffer overflow when receiving.",
        ),
        PER_MILLE,
        Parameter::optional(
            "peer",
            ParameterType::NodeOrAll,
            "The node at the other end. Default: every node.",
        ),
        KINDS,
        Parameter::optional(
            "checksum",
            ParameterType::Flag,
            "For corruption: with a checksum, corrupted messages are discarded; without one, they are delivered if they can still be parsed.",
        ),
        Parameter::optional(
            "capacity",
            ParameterType::Number {
                min: 1,
                max: 1_000_000,
            },
            "Instead of a loss rate: the capacity of the queue or buffer, in messages.",
        ),
        Parameter::optional(
            "service_ms",
            ParameterType::Period,
            "Instead of a loss rate: the service time of the queue or buffer, per message.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check,
    apply: |scope, network| {
        match scope.args.span("service_ms") {
            Some(service) => add_queues(scope, network, service),
            None => add_random_loss(scope, network),
        }
        None
    },
};

fn start_template(args: &Args) -> &'static str {
    match (receives(args), args.span("service_ms").is_some()) {
        (false, true) => {
            "The router's queue of {node|each node} holds {capacity:one message|# messages} and \
             takes {service_ms} for each; messages that arrive when it is full are lost."
        }
        (true, true) => {
            "The receive buffer of {node|each node} holds {capacity:one message|# messages} and \
             takes {service_ms} for each; messages that arrive when it is full are lost."
        }
        (false, _) if unchecked(args) => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages from {node|any node}[ to {peer}] \
                are corrupted, and no checksum detects it."
        }
        (true, _) if unchecked(args) => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages to {node|any node}[ from {peer}] \
                are corrupted, and no checksum detects it."
        }
        (false, _) => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages from {node|any node}[ to {peer}] are lost\
             [: {cause}]."
        }
        (true, _) => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages to {node|any node}[ from {peer}] are lost\
             [: {cause}]."
        }
    }
}

fn end_template(args: &Args) -> &'static str {
    match (receives(args), args.span("service_ms").is_some()) {
        (false, true) => "The limit on the router's queue of {node|each node} ends.",
        (true, true) => "The limit on the receive buffer of {node|each node} ends.",
        (false, _) if unchecked(args) => {
            "The corruption of[ {kinds}] messages from {node|any node}[ to {peer}] ends."
        }
        (true, _) if unchecked(args) => {
            "The corruption of[ {kinds}] messages to {node|any node}[ from {peer}] ends."
        }
        (false, _) => "The loss of[ {kinds}] messages from {node|any node}[ to {peer}] ends.",
        (true, _) => "The loss of[ {kinds}] messages to {node|any node}[ from {peer}] ends.",
    }
}

/// Returns whether corruption goes undetected because there is no checksum.
fn unchecked(args: &Args) -> bool {
    args.0.contains_key("checksum") && !args.flag("checksum")
}

impl Spec {
    /// Returns whether a corrupted message can be delivered in this system.
    ///
    /// If the system cannot parse any corrupted message, corruption amounts to loss even without a
    /// checksum. A system that another program defines need not declare this, and is assumed to
    /// deliver them.
    #[must_use]
    pub fn delivers_corruption(&self) -> bool {
        self.has_garbled_messages || !registry::system(self.name).is_listed()
    }
}

fn receives(args: &Args) -> bool {
    args.name("direction") == Some("receive")
}

/// Returns the cause of the loss, which by default is the queue in the fault's direction.
fn cause(args: &Args) -> &'static str {
    let default = if receives(args) { BUFFER } else { ROUTER };
    args.name("cause").unwrap_or(default)
}

/// Adds random loss or corruption to the links.
fn add_random_loss(scope: &Scope<'_>, network: &mut Network) {
    let node = scope.args.node("node");
    let peer = scope.args.node("peer");
    let (from, to) = if receives(scope.args) {
        (peer, node)
    } else {
        (node, peer)
    };
    let effect = match cause(scope.args) {
        CORRUPTION if unchecked(scope.args) && scope.spec.delivers_corruption() => {
            LinkEffect::Corrupt
        }
        CORRUPTION => LinkEffect::Lose(DropReason::Corruption),
        BUFFER => LinkEffect::Lose(DropReason::ReceiveBufferOverflow),
        _ => LinkEffect::Lose(DropReason::RouterQueueOverflow),
    };
    add_link_rule(scope, network, from, to, effect);
}

/// Gives the node, or each node, a finite queue.
fn add_queues(scope: &Scope<'_>, network: &mut Network, service: crate::base::time::Span) {
    let side = if receives(scope.args) {
        QueueAt::Ingress
    } else {
        QueueAt::Egress
    };
    let capacity = scope.args.number("capacity").unwrap_or(1).unsigned_abs();
    let node_ids = 0..scope.membership.total();
    let nodes: Vec<NodeId> = match scope.args.node("node") {
        Some(node) => vec![node],
        None => node_ids.map(NodeId).collect(),
    };
    for node in nodes {
        network.add_queue(Queue::new(
            scope.action_index,
            node,
            side,
            service,
            capacity,
        ));
    }
}

/// Checks that the arguments describe either random loss or a finite queue, and not a mixture.
fn check(args: &Args) -> Result<(), ValidationError> {
    let given = |name| args.0.contains_key(name);
    if given("checksum") && cause(args) != CORRUPTION {
        return Err(ValidationError::new(
            "checksum",
            t!("applies only to cause \"corruption\""),
        ));
    }
    // Random loss needs no further checks. The rest of the function concerns a finite queue.
    if !given("capacity") && !given("service_ms") {
        return Ok(());
    }
    if !given("capacity") {
        let message = t!("is missing: service_ms requires it");
        return Err(ValidationError::new("capacity", message));
    }
    if !given("service_ms") {
        let message = t!("is missing: capacity requires it");
        return Err(ValidationError::new("service_ms", message));
    }
    for name in ["per_mille", "peer", "kinds"] {
        if given(name) {
            let message = t!("does not apply to a finite queue, where loss depends on load");
            return Err(ValidationError::new(name, message));
        }
    }
    let queue_cause = if receives(args) { BUFFER } else { ROUTER };
    if cause(args) != queue_cause {
        let message = t!(
            "must be {cause} for a finite queue in this direction",
            cause = quoted(queue_cause)
        );
        return Err(ValidationError::new("cause", message));
    }
    Ok(())
}
