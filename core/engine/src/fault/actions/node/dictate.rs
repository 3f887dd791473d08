//! The `dictate` action, which chooses what a Byzantine node sends in place of one message.

use crate::base::json::MAX_WHOLE;
use crate::fault::actions::{
    KIND, SENDER, SEQUENCE, VIEW, check_message, message_number, message_pattern,
};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::model::spec::Choice;
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;

pub(crate) const DICTATE: Fault = Fault {
    name: names::DICTATE,
    title: "Choose a message",
    noun: "the lie",
    description: "A node lies in one message, to one recipient. It counts as Byzantine.",
    start_template: |args| match args.name("choice") {
        Some("genuine") => {
            "{From|The Byzantine node} sends {to} {kind|message}[ {message}][ ({about})] unchanged."
        }
        Some("withhold") => {
            "{From|The Byzantine node} withholds {kind|message}[ {message}][ ({about})] from {to}."
        }
        Some(choice) if choice == Choice::EXTRA_VOTE.name => {
            "{From|The Byzantine node} sends {to} {kind|message}[ {message}][ ({about})], and {choice}."
        }
        _ => {
            "{From|The Byzantine node} sends {to} {choice} in place of {kind|message}[ {message}][ ({about})]."
        }
    },
    end_template: |_| "",
    family: Family::Byzantine,
    parameters: &[
        Parameter::optional(
            "message",
            ParameterType::Number {
                min: 0,
                max: MAX_WHOLE,
            },
            "The number of a message that a node with the behaviour `puppet` holds back. Default: the first that matches.",
        ),
        Parameter::required("to", ParameterType::Node(NodeFilter::Any), "The recipient."),
        Parameter::required(
            "choice",
            ParameterType::ByzantineChoice,
            "What the recipient gets. If the node cannot forge that, the message is sent unchanged.",
        ),
        SENDER,
        KIND,
        VIEW,
        SEQUENCE,
    ],
    has_duration: false,
    applies_to: |spec| !spec.choices.is_empty(),
    check: check_message,
    apply: |scope, _| {
        Some(NodeAction::Dictate {
            message: message_number(scope.args),
            to: scope.args.node("to")?,
            pattern: message_pattern(scope),
            choice: scope.args.name("choice")?,
        })
    },
};
