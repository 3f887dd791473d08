//! The `read` and `write` actions, each of which makes a client send one request for a given key.

use crate::fault::actions::{CLIENT, always_valid, client};
use crate::fault::{Family, Fault, Scope, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::model::spec::Spec;
use crate::model::workload;
use crate::network::NodeAction;

const KEY: Parameter = Parameter::optional(
    "key",
    ParameterType::Number {
        min: 0,
        max: u32::MAX as i64,
    },
    "The key, by its name (x, y, z, k3, k4 and so on) or its number from 0. Default: x.",
);

pub(crate) const READ: Fault = Fault {
    name: names::READ,
    title: "Read",
    noun: "the read",
    description: "A client reads a key, besides its workload.",
    start_template: |_| "{Client|The first client} sends a read[ of {key}].",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[CLIENT, KEY],
    has_duration: false,
    applies_to,
    check: always_valid,
    apply: |scope, _| request(scope, true),
};

pub(crate) const WRITE: Fault = Fault {
    name: names::WRITE,
    title: "Write",
    noun: "the write",
    description: "A client writes a value to a key, besides its workload.",
    start_template: |_| "{Client|The first client} sends a write[ of {value}][ to {key}].",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[
        CLIENT,
        KEY,
        Parameter::optional(
            "value",
            ParameterType::TEXT,
            "A whole number, or a text of at most 16 characters; each write to a key needs its own. \
                Default: a number that no other write has. For a remote procedure, it is the argument of \
                the call.",
        ),
    ],
    has_duration: false,
    applies_to,
    check: always_valid,
    apply: |scope, _| request(scope, false),
};

fn applies_to(spec: &Spec) -> bool {
    spec.workload_has(&workload::READS)
}

fn request(scope: &Scope<'_>, read: bool) -> Option<NodeAction> {
    Some(NodeAction::Request {
        client: client(scope)?,
        read,
        key: Some(scope.args.number("key").unwrap_or(0) as u32),
        work: None,
    })
}

impl Fault {
    /// Returns whether a parameter of this action applies to a system. Not all systems have keys or
    /// store values.
    #[must_use]
    pub fn uses(&self, parameter: &Parameter, spec: &Spec) -> bool {
        match (self.name, parameter.name) {
            (names::READ | names::WRITE, "key") => {
                spec.takes_values() || spec.workload_has(&workload::KEYS)
            }
            ("write", "value") => spec.takes_values() || spec.check_argument.is_some(),
            _ => true,
        }
    }
}
