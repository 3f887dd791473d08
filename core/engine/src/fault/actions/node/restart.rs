//! The `restart` action, which restarts a node from the state on its disk.

use crate::fault::actions::OLD_MESSAGES;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::protocol::DiskState;
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;
use crate::t;

/// The number of writes that a stale disk loses by default.
const LOST_WRITES: u32 = 8;

pub(crate) const RESTART: Fault = Fault {
    name: names::RESTART,
    title: "Restart",
    noun: "the restart",
    description: "The node restarts from the state on its disk, which may be stale.",
    start_template,
    end_template: |_| "",
    family: Family::Node,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node that restarts. If it is running, it crashes first.",
        ),
        Parameter::optional(
            "keeps",
            ParameterType::Disk,
            "The state that survives on its disk. Default: everything.",
        ),
        Parameter::optional(
            "lost_writes",
            ParameterType::Number {
                min: 1,
                max: 1_000_000,
            },
            "How many of its last writes are lost. Default: 8.",
        ),
        OLD_MESSAGES,
    ],
    has_duration: false,
    applies_to: |_| true,
    check,
    apply: |scope, _| {
        let lost = scope.args.number("lost_writes").map(|lost| lost as u32);
        let kept = match scope.args.name("keeps") {
            Some("stale") => DiskState::AllBut(lost.unwrap_or(LOST_WRITES)),
            Some("nothing") => DiskState::Nothing,
            Some("everything") | None => DiskState::Everything,
            Some(image) => DiskState::Image(image),
        };
        scope
            .args
            .node("node")
            .map(|node| NodeAction::Restart(node, kept))
    },
};

fn start_template(args: &Args) -> &'static str {
    match (args.name("keeps"), args.number("lost_writes")) {
        (Some("stale"), Some(_)) => {
            "{Node} restarts without its last {lost_writes:write|# writes}.[{?old_messages} Old messages still arrive.]"
        }
        (Some("stale"), None) => {
            "{Node} restarts without its last 8 writes.[{?old_messages} Old messages still arrive.]"
        }
        (Some("nothing"), _) => {
            "{Node} restarts with an empty disk.[{?old_messages} Old messages still arrive.]"
        }
        (Some("everything") | None, _) => {
            "{Node} restarts with its disk intact.[{?old_messages} Old messages still arrive.]"
        }
        _ => "{Node} restarts with {keeps}.[{?old_messages} Old messages still arrive.]",
    }
}

fn check(args: &Args) -> Result<(), ValidationError> {
    if args.number("lost_writes").is_some() && args.name("keeps") != Some("stale") {
        return Err(ValidationError::new(
            "lost_writes",
            t!("applies only to keeps \"stale\""),
        ));
    }
    Ok(())
}
