//! The `request` action, which makes a client send one request in addition to the workload, or
//! extends the workload of all clients.

use crate::fault::actions::{CLIENT, client};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::workload::PER_CLIENT;
use crate::network::NodeAction;
use crate::t;

pub(crate) const REQUEST: Fault = Fault {
    name: names::REQUEST,
    title: "Send a request",
    noun: "the extra request",
    description: "A client sends one more request, besides its workload.",
    start_template: |args| match args.number(PER_CLIENT.name) {
        Some(_) => {
            "The load goes on: each client sends {per_client:one more request|# more requests}."
        }
        None => {
            "{Client|The first client} sends one more request[{?read}, a read][, for key {key}][, with a \
            service time of {work_ms}]."
        }
    },
    end_template: |_| "",
    family: Family::Control,
    parameters: &[
        CLIENT,
        Parameter::optional("read", ParameterType::Flag, "The request is a read."),
        Parameter::optional(
            "key",
            ParameterType::Number {
                min: 0,
                max: u32::MAX as i64,
            },
            "The key to read or write. Default: chosen at random.",
        ),
        Parameter::optional(
            "work_ms",
            ParameterType::Span,
            "The request's service time. Default: as in the workload.",
        ),
        PER_CLIENT,
    ],
    has_duration: false,
    applies_to: |spec| spec.roles.iter().any(|role| role.issues_requests),
    check,
    apply: |scope, _| {
        Some(NodeAction::Request {
            client: client(scope)?,
            read: scope.args.flag("read"),
            key: scope.args.number("key").map(|key| key as u32),
            work: scope.args.span("work_ms"),
        })
    },
};

/// Rejects an action that both extends the workload and gives the details of a single request.
fn check(args: &Args) -> Result<(), ValidationError> {
    let has_details = args.flag("read")
        || ["client", "key", "work_ms"]
            .iter()
            .any(|name| args.0.contains_key(name));
    if has_details && args.number(PER_CLIENT.name).is_some() {
        let message = t!("cannot be combined with the fields of a single request");
        return Err(ValidationError::new(PER_CLIENT.name, message));
    }
    Ok(())
}
