//! The traitor leaves one client out.

use crate::conditions::ByzantinePlan;
use crate::fault::Behaviour;
use crate::knob::{Among, Knob, Takes};

pub(super) const IGNORED_CLIENT: Behaviour = Behaviour {
    name: "ignored-client",
    title: "Censor a client",
    says: "Ignores one client and serves the others.",
    by: Among::Serving,
    knobs: &[Knob::optional(
        "client",
        Takes::Node(Among::Asking),
        "The client that it ignores. Default: the first.",
    )],
    plan: |scope| ByzantinePlan {
        ignores: (scope.args.node("client")).or_else(|| scope.cast.those(Among::Asking).next()),
        ..ByzantinePlan::default()
    },
};
