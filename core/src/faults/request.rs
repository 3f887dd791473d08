//! Not a failure: a client is asked for one more request.

use super::fine;
use crate::conditions::NodeAction;
use crate::fault::{Family, Fault};
use crate::knob::{Among, Knob, Takes};

pub(super) const REQUEST: Fault = Fault {
    name: "request",
    title: "Send a request",
    noun: "the extra request",
    says: "A client sends one more request, besides its workload.",
    tells: |_| {
        "{Client|The first client} sends one more request[{?read}, a read][, for key {key}][, with a \
        service time of {work_ms}]."
    },
    ends: |_| "",
    family: Family::Control,
    knobs: &[
        Knob::optional(
            "client",
            Takes::Node(Among::Asking),
            "Which client. Default: the first.",
        ),
        Knob::optional("read", Takes::Flag, "The request is a read."),
        Knob::optional(
            "key",
            Takes::Number {
                min: 0,
                max: u32::MAX as i64,
            },
            "The key to read or write. Default: chosen at random.",
        ),
        Knob::optional(
            "work_ms",
            Takes::Span,
            "The request's service time. Default: as in the workload.",
        ),
    ],
    lasts: false,
    fits: |spec| spec.roles.iter().any(|role| role.asks),
    check: fine,
    apply: |scope, _| {
        let first = scope.cast.those(Among::Asking).next();
        let client = scope.args.node("client").or(first)?;
        Some(NodeAction::Request {
            client,
            read: scope.args.flag("read"),
            key: scope.args.number("key").map(|key| key as u32),
            work: scope.args.span("work_ms"),
        })
    },
};
