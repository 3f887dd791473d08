//! The `event` action: a local event or a send at a node.

use crate::base::time::MAX_MS;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::protocol::ScriptedEvent;
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;
use crate::t;

/// The maximum number of characters in the name of an event or a message.
const LONGEST_NAME: usize = 16;

pub(crate) const EVENT: Fault = Fault {
    name: names::EVENT,
    title: "Event",
    noun: "the event",
    description: "An event occurs at the node: a local event, or the sending of a message.",
    start_template: |args| {
        if args
            .0
            .keys()
            .all(|parameter| matches!(*parameter, "node" | "to"))
        {
            "An event occurs at {node}[: it sends a message to {to}]."
        } else {
            "An event[ {name}] occurs at {node}[: it sends a message to {to}][: it sends a message to {recipients}][, named {message_name}][, to arrive at {arrives_ms} ms][, received as {received_as}]."
        }
    },
    end_template: |_| "",
    family: Family::Control,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node at which the event occurs.",
        ),
        Parameter::optional(
            "to",
            ParameterType::Node(NodeFilter::Any),
            "The recipient of the message. Default: none, a local event.",
        ),
        Parameter::optional(
            "recipients",
            ParameterType::Nodes,
            "Several recipients instead of one: a multicast, which is one event with one timestamp.",
        ),
        Parameter::optional(
            "name",
            ParameterType::TEXT,
            "The name of the event, such as a; at most 16 characters.",
        ),
        Parameter::optional(
            "message_name",
            ParameterType::TEXT,
            "The name of the message, such as m1. Default: the name of the event.",
        ),
        Parameter::optional(
            "received_as",
            ParameterType::TEXT,
            "The names of the receive events, one for each recipient, separated by commas.",
        ),
        Parameter::optional(
            "arrives_ms",
            ParameterType::Numbers {
                min: 0,
                max: MAX_MS as i64,
            },
            "When the message arrives, in whole milliseconds from the start of the run: one time, or one \
                for each recipient. It replaces latency and delays, but does not prevent a loss.",
        ),
    ],
    has_duration: false,
    applies_to: |spec| spec.uses.events,
    check,
    apply: |scope, _| {
        Some(NodeAction::Event {
            node: scope.args.node("node")?,
            to: scope.args.node("to"),
        })
    },
};

/// Checks that the recipients, names and arrival times of an event fit together.
fn check(args: &Args) -> Result<(), ValidationError> {
    let event = ScriptedEvent::of(args);
    let given = |parameter: &str| args.0.contains_key(parameter);
    if given("to") && given("recipients") {
        let message = t!("cannot be combined with \"to\": list all recipients here");
        return Err(ValidationError::new("recipients", message));
    }
    let to_itself = (args.node("node")).is_some_and(|node| event.recipients.contains(&node));
    if to_itself && given("recipients") {
        return Err(ValidationError::new(
            "recipients",
            t!("must not include the sender"),
        ));
    }
    // An event whose only recipient is its own node sends no message.
    let recipient_count = event.recipients.len() - usize::from(to_itself);
    let mut message_parameters = ["message_name", "received_as", "arrives_ms"].into_iter();
    if let Some(parameter) =
        message_parameters.find(|parameter| recipient_count == 0 && given(parameter))
    {
        let message = t!("requires another node in \"to\" or \"recipients\"");
        return Err(ValidationError::new(parameter, message));
    }
    if given("received_as") && event.received_as.len() != recipient_count {
        let message = t!(
            "must have one name for each recipient: {count}",
            count = recipient_count
        );
        return Err(ValidationError::new("received_as", message));
    }
    if event.arrivals.len() > 1 && event.arrivals.len() != recipient_count {
        let message = t!(
            "must be one time, or one for each recipient: {count}",
            count = recipient_count
        );
        return Err(ValidationError::new("arrives_ms", message));
    }
    check_names("name", event.name.as_slice())?;
    check_names("message_name", event.message_name.as_slice())?;
    check_names("received_as", &event.received_as)
}

/// Checks that each name has 1 to [`LONGEST_NAME`] characters, none of them a control character.
fn check_names(parameter: &'static str, names: &[&str]) -> Result<(), ValidationError> {
    let fits = |name: &&str| {
        (1..=LONGEST_NAME).contains(&name.chars().count()) && !name.contains(char::is_control)
    };
    if names.iter().all(fits) {
        return Ok(());
    }
    let message = t!(
        "must be a name of 1 to {most} characters on one line",
        most = LONGEST_NAME
    );
    Err(ValidationError::new(parameter, message))
}
