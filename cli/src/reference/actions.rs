//! Documents script actions beyond what the registry declares: gives examples, and explains how
//! their fields combine.

use super::parameters::is_number_or_text;
use quorumscope_engine::fault::{Fault, actions};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use serde_json::json;

/// An example script entry for each action, one per line. An action that has no line is documented
/// without an example.
const EXAMPLES: &str = include_str!("actions.jsonl");

const NOTES: &[(&str, &str)] = &[
    (
        "restart",
        "`lost_writes` requires `\"keeps\": \"stale\"`. The service and gossip systems can undo only \
         their latest writes, and give a warning if you ask for more. Without `old_messages`, every \
         message that was sent to the node before the restart is lost, as with TCP. A message that \
         arrives while the node is down is always lost.",
    ),
    (
        "omit",
        "Only pBFT, HotStuff, Hadoop and the generals deliver corrupted messages; in other systems, `checksum: false` gets a warning. `checksum` requires `\"cause\": \"corruption\"`. `capacity` and `service_ms` must be given \
         together, and cannot be combined with `per_mille`, `peer` or `kinds`.",
    ),
    (
        "tamper",
        "`extra_ms` is required with `\"how\": \"delay\"`, and rejected otherwise. \
         `quorumscope run --trace` shows the message numbers. A message that is held back, or that waits \
         behind such a message, still counts as in flight, and the extra delay is added after the \
         wait. A message in a receive buffer has already arrived.",
    ),
    (
        "slow",
        "A `tail` requires `spread_ms`; `even` is the uniform distribution.",
    ),
    (
        "pause",
        "The node's clock keeps running, but its work stops. If pauses overlap, the pause that ends \
         last decides whether the node first handles its messages or its timers. An action that would \
         make the paused node take a step gets a warning. A restart does not end the pause.",
    ),
    (
        "drift",
        "`ppm` is in parts per million: 50000 is 5 % fast. When the drift begins or ends, the timers \
         that are already running change their speed with the clock.",
    ),
    (
        "corrupt",
        "The fields of the behaviour go into the same object.",
    ),
    (
        "dictate",
        "If you give `from` but not `message`, that node becomes Byzantine, and lies in its next \
         matching message to `to`. Its other messages go out unchanged. A second action that matches \
         the false message changes that message further. A node with the behaviour `puppet` holds its \
         messages back instead. The action then applies to the held message with the number \
         `message`, or else to the first held message that matches `from`, `kinds`, `view` and \
         `sequence`.",
    ),
    ("event", "Give either `to` or `recipients`, but not both."),
];

/// Symbolic node names, which are resolved when the action runs, with their meanings.
pub(crate) const NODE_WORDS: [(&str, &str); 4] = [
    ("leader", "the leader at that moment"),
    ("follower", "the first running server that does not lead"),
    ("followers", "in a list: all servers but the leader"),
    ("crashed", "the node that crashed last and is still down"),
];

/// Returns the actions that a system accepts.
pub fn accepted(spec: &Spec) -> impl Iterator<Item = &'static Fault> {
    actions::accepted_by(spec)
}

/// Returns the fields of an action that a system accepts. For example, not every system has keys or
/// stores values.
pub(crate) fn accepted_fields(spec: &'static Spec, action: &Fault) -> Vec<Parameter> {
    let is_accepted = |parameter: &Parameter| {
        let probe = json!({ "do": action.name, parameter.name: 0 });
        // The probe leaves out the settings, so it cannot decide for fields whose validity depends
        // on them.
        let is_conditional = spec.owns(action) || spec.check_argument.is_some();
        parameter.is_required()
            || !is_number_or_text(parameter)
            || is_conditional && action.uses(parameter, spec)
            || action_from_value(&probe, &Scenario::of(spec), "").is_ok()
    };
    action
        .parameters
        .iter()
        .copied()
        .filter(is_accepted)
        .collect()
}

/// Returns the remark on an action's fields, if there is one.
#[must_use]
pub fn note(action: &Fault) -> Option<&'static str> {
    let found = NOTES.iter().find(|(name, _)| *name == action.name);
    found.map(|(_, note)| *note)
}

/// Returns an example of an action, as JSON. The example is not valid for every system.
#[must_use]
pub fn example(action: &Fault) -> Option<&'static str> {
    let pattern = format!("\"do\": \"{}\"", action.name);
    EXAMPLES.lines().find(|line| line.contains(&pattern))
}
