//! The script actions that all systems share, and the helpers for defining them.
//!
//! Each action is defined in its own file, and listed in [`ALL`].

mod input;
mod network;
mod node;

use crate::base::json::MAX_WHOLE;
use crate::fault::{Fault, Scope};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::network::{LinkEffect, LinkRule, MessagePattern, Network};
use crate::primitives::membership::NodeFilter;
use crate::registry;
use crate::t;

/// The script actions that belong to no single system, in menu order.
pub const ALL: &[&Fault] = &[
    &node::crash::CRASH,
    &node::restart::RESTART,
    &node::wear::WEAR,
    &node::silence::SILENCE,
    &network::omit::OMIT,
    &network::duplicate::DUPLICATE,
    &network::reorder::REORDER,
    &network::tamper::TAMPER,
    &network::slow::SLOW,
    &node::pause::PAUSE,
    &node::drift::DRIFT,
    &node::time_out::TIME_OUT,
    &node::set_clock::SET_CLOCK,
    &node::weaken::WEAKEN,
    &network::partition::PARTITION,
    &network::isolate::ISOLATE,
    &network::cut::CUT,
    &network::corrupt::CORRUPT,
    &node::dictate::DICTATE,
    &input::request::REQUEST,
    &input::read_write::READ,
    &input::read_write::WRITE,
    &input::surge::SURGE,
    &input::event::EVENT,
    &input::hand_over::HAND_OVER,
    &input::members::MEMBERS,
    &network::heal::HEAL,
];

/// Finds the action with this name, among [`ALL`] and the actions of the loaded systems.
#[must_use]
pub fn find(name: &str) -> Option<&'static Fault> {
    known().find(|fault| fault.name == name)
}

/// Returns [`ALL`], followed by the system-specific actions of the loaded systems.
pub fn known() -> impl Iterator<Item = &'static Fault> {
    let system_actions = registry::known().into_iter();
    let system_actions = system_actions.flat_map(|spec| spec.actions);
    ALL.iter().chain(system_actions).copied()
}

/// Returns the names of [`ALL`] and of all system-specific actions, including those of systems that
/// are not loaded yet.
pub fn names() -> impl Iterator<Item = &'static str> {
    let systems = registry::listed_names().iter();
    let system_names = systems.flat_map(|name| registry::system(name).action_names());
    ALL.iter()
        .map(|fault| fault.name)
        .chain(system_names.copied())
}

/// Returns the actions that a system accepts, in menu order, with its own actions first.
pub fn accepted_by(spec: &Spec) -> impl Iterator<Item = &'static Fault> {
    let shared = ALL.iter().filter(|fault| (fault.applies_to)(spec));
    spec.actions.iter().chain(shared).copied()
}

/// The parameter for the node that receives an operator command.
const LEADER: Parameter = Parameter::optional(
    "node",
    ParameterType::Node(NodeFilter::Serving),
    "The node that receives the command. Default: the leader.",
);

const OLD_MESSAGES: Parameter = Parameter::optional(
    "old_messages",
    ParameterType::Flag,
    "Messages in flight to the node still arrive after its restart, as with UDP.",
);

const CLIENT: Parameter = Parameter::optional(
    "client",
    ParameterType::Node(NodeFilter::Requesting),
    "Which client. Default: the first.",
);

/// Returns the client that [`CLIENT`] selects, or `None` if there are no clients.
fn client(scope: &Scope<'_>) -> Option<NodeId> {
    let first = scope.membership.matching(NodeFilter::Requesting).next();
    scope.args.node("client").or(first)
}

const FROM: Parameter = Parameter::optional(
    "from",
    ParameterType::NodeOrAll,
    "The sender. Default: every node.",
);
const TO: Parameter = Parameter::optional(
    "to",
    ParameterType::NodeOrAll,
    "The recipient. Default: every node.",
);
const BOTH: Parameter =
    Parameter::optional("both", ParameterType::Flag, "Affects both directions.");
const KINDS: Parameter = Parameter::optional(
    "kinds",
    ParameterType::Kinds,
    "Message types affected. Default: all.",
);
const PER_MILLE: Parameter = Parameter::optional(
    "per_mille",
    ParameterType::Number { min: 0, max: 1000 },
    "Fraction of messages affected. Default: all.",
);

/// Returns the number of the message that an action targets. If only a pattern identifies the
/// message, the result is a number that no message has.
fn message_number(args: &Args) -> u64 {
    args.number("message").map_or(u64::MAX, i64::unsigned_abs)
}

/// Checks that an action on a single message identifies that message, by number or by pattern.
fn check_message(args: &Args) -> Result<(), ValidationError> {
    let names = ["message", SENDER.name, KIND.name, VIEW.name, SEQUENCE.name];
    if names.iter().any(|name| args.0.contains_key(name)) {
        return Ok(());
    }
    let why = t!("is missing: give its number, or any of from, kinds, view and sequence");
    Err(ValidationError::new("message", why))
}

/// The parameter for a message's sender. Together with `KIND`, `VIEW` and `SEQUENCE`, it identifies
/// a message whose number has changed.
const SENDER: Parameter = Parameter::optional(
    "from",
    ParameterType::Node(NodeFilter::Any),
    "The message's sender, used to find it again if its number changes. Default: any.",
);
const KIND: Parameter = Parameter::optional(
    "kinds",
    ParameterType::Kinds,
    "The message type. Default: any.",
);
const VIEW: Parameter = Parameter::optional(
    "view",
    ParameterType::Number {
        min: 0,
        max: u32::MAX as i64,
    },
    "The message's round number (view, term or epoch). Default: any.",
);
const SEQUENCE: Parameter = Parameter::optional(
    "sequence",
    ParameterType::Number {
        min: 0,
        max: MAX_WHOLE,
    },
    "The message's sequence number or index. Default: any.",
);

/// Returns the message pattern given by [`SENDER`], [`KIND`], [`VIEW`] and [`SEQUENCE`].
fn message_pattern(scope: &Scope<'_>) -> MessagePattern {
    let number = |name| scope.args.number(name).map(i64::unsigned_abs);
    let has_kinds = !scope.args.names("kinds").is_empty();
    MessagePattern {
        from: scope.args.node("from"),
        kinds: has_kinds.then(|| scope.kind_mask("kinds")),
        view: number("view").map(|view| view as u32),
        sequence: number("sequence"),
    }
}

/// Returns the fraction of messages that an action affects, in thousandths.
fn per_mille(scope: &Scope<'_>) -> u32 {
    scope.args.number("per_mille").unwrap_or(1000) as u32
}

/// Applies an effect to the links that [`FROM`], [`TO`] and [`BOTH`] select.
fn add_link_rules(scope: &Scope<'_>, network: &mut Network, effect: LinkEffect) {
    let from = scope.args.node("from");
    let to = scope.args.node("to");
    add_link_rule(scope, network, from, to, effect);
    if scope.args.flag("both") && from != to {
        add_link_rule(scope, network, to, from, effect);
    }
}

/// Applies an effect to the links from `from` to `to`, where `None` stands for every node.
fn add_link_rule(
    scope: &Scope<'_>,
    network: &mut Network,
    from: Option<NodeId>,
    to: Option<NodeId>,
    effect: LinkEffect,
) {
    network.add_link_rule(LinkRule {
        action: scope.action_index,
        from,
        to,
        kinds: scope.kind_mask("kinds"),
        per_mille: per_mille(scope),
        effect,
    });
}

/// Accepts any arguments. This is the check for actions whose parameters need no validation in
/// combination.
const fn always_valid(
    _: &crate::model::parameter::Args,
) -> Result<(), crate::model::parameter::ValidationError> {
    Ok(())
}
