//! Describes a script action in the few words that fit a caption.
//!
//! Most actions use the first clause of their full sentence. Those for which even that is too long
//! have a shorter template here.

use super::{fields, planned_lie, template};
use crate::fault::{FaultInjection, NodeReference, names};
use crate::model::protocol::NodeId;
use crate::scenario::Scenario;
use crate::text::template::say;

/// Briefly describes the start of a script action, or its end if `over` is set. If the action is
/// done to `leader`, the text calls that node the leader.
#[must_use]
pub fn brief(
    action: &FaultInjection,
    scenario: &Scenario,
    over: bool,
    leader: Option<NodeId>,
) -> String {
    let args = &action.args;
    let subjects = action.subjects();
    let membership = &scenario.membership;
    let mut fields = fields(action, scenario, None, over).nodes("who", &subjects);
    // Name the leader by its title too, in each field that holds this node.
    if let [node] = subjects[..]
        && leader == Some(node)
        && matches!(scenario.spec.words.leads, Some("leader" | "primary"))
    {
        let title = NodeReference::Leader.phrase(scenario.spec);
        let name = format!("{title} ({})", membership.name(node));
        for field in ["node", "from", "who"] {
            if field == "who" || args.node(field) == Some(node) {
                fields = fields.without(field).text(field, &name);
            }
        }
    }
    // A caption has no room for "the node that crashed last", so name the node directly.
    if let (names::RESTART, [node]) = (action.fault.name, &subjects[..])
        && action.is_bound()
    {
        fields = fields.without("node").node("node", *node);
    }
    match short_template(action, scenario, over) {
        Some(short) => say(short, &fields).counting(membership, 2),
        None => first_clause(&say(template(action, scenario.spec, over), &fields).text),
    }
}

/// Returns a shorter template for an action whose full sentence is too long even in its first
/// clause.
fn short_template(
    action: &FaultInjection,
    scenario: &Scenario,
    over: bool,
) -> Option<&'static str> {
    let args = &action.args;
    let subjects = action.subjects();
    let has = |name: &&str| args.0.contains_key(name);
    let affects_whole_node = !subjects.is_empty() && !["to", "peer", "kinds"].iter().any(has);
    let receives = args.name("direction") == Some("receive");
    let is_one_link = args.node("from").is_some() && args.node("to").is_some();
    let is_discarded =
        args.name("cause") == Some("corruption") && !action.delivers_corruption(scenario.spec);
    let template = match (action.fault.name, over) {
        (names::DICTATE, false) => return planned_lie(action),
        (names::SLOW | names::CUT, false) if args.flag("both") && (has(&"from") || has(&"to")) => {
            two_way_template(action, is_one_link)
        }
        (names::SLOW, false) if affects_whole_node && !has(&"per_mille") => {
            "{From} is slowed down: its messages take {extra_ms} longer."
        }
        (names::SLOW, false) => "Messages[ from {from}][ to {to}] are slowed down.",
        (names::SLOW, true) if affects_whole_node => "{From} is no longer slowed down.",
        (names::SLOW, true) => "Messages are no longer slowed down.",
        (names::CUT, false) if !is_one_link && has(&"kinds") => {
            "The links[ from {from}][ to {to}] fail for some messages."
        }
        (names::CUT, false) if !is_one_link => "The links[ from {from}][ to {to}] fail.",
        (names::CUT, false) if has(&"kinds") => {
            "The link[ from {from}][ to {to}] fails for some messages."
        }
        (names::CUT, false) => "The link[ from {from}][ to {to}] fails.",
        (names::WEAR, false) => "Random crashes begin.",
        (names::CUT, true) => "The link failure ends.",
        (names::ISOLATE, false) => "{Node} is cut off.",
        (names::PARTITION, false) if !subjects.is_empty() => "A partition cuts off {who}.",
        (names::PARTITION, true) => "The partition heals.",
        (names::WEAKEN, false) => "{Node} runs at {per_mille} speed.",
        (names::OMIT, false) if has(&"service_ms") && receives => {
            "The receive buffer of {node|each node} holds only {capacity:one message|# messages}."
        }
        (names::OMIT, false) if has(&"service_ms") => {
            "The router's queue of {node|each node} holds only {capacity:one message|# messages}."
        }
        (names::OMIT, false) if is_discarded && receives => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {peer}][ to {node}] are \
             corrupted and discarded."
        }
        (names::OMIT, false) if is_discarded => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {node}][ to {peer}] are \
             corrupted and discarded."
        }
        (names::OMIT, false)
            if affects_whole_node && !action.delivers_corruption(scenario.spec) && receives =>
        {
            "{Node} loses {per_mille|all} of its incoming messages."
        }
        (names::OMIT, false)
            if affects_whole_node && !action.delivers_corruption(scenario.spec) =>
        {
            "{Node} loses {per_mille|all} of its outgoing messages."
        }
        _ => return None,
    };
    Some(template)
}

/// Returns the template for a slowdown or a link failure that affects both directions.
fn two_way_template(action: &FaultInjection, is_one_link: bool) -> &'static str {
    let is_slowdown = action.fault.name == names::SLOW;
    if is_slowdown && is_one_link {
        "Messages between {from} and {to} are slowed down."
    } else if is_slowdown {
        "Messages to and from [{from}][{to}] are slowed down."
    } else if is_one_link {
        "The link between {from} and {to} fails in both directions[ for some messages{?kinds}]."
    } else {
        "The links[ from {from}][ to {to}] fail in both directions[ for some messages{?kinds}]."
    }
}

/// Returns the first statement of a narration, without the explanation that follows it.
#[must_use]
pub fn first_clause(text: &str) -> String {
    // The clause ends at the first separator, or where a parenthesis that closes the text begins.
    let end = [": ", "; ", ". "]
        .iter()
        .filter_map(|separator| text.find(separator))
        .chain(text.rfind(" (").filter(|_| text.ends_with(").")))
        .min();
    end.map_or_else(|| text.into(), |end| format!("{}.", &text[..end]))
}
