//! The lists of nodes in a fault's form, which are filled by clicking nodes.

use super::FormDraft;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{Args, Parameter, ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;

/// With more candidate nodes than this, the user types the list instead of clicking nodes.
const MAX_CANDIDATES: usize = 32;

/// The nodes that can be clicked to fill a parameter; `None` if it is not a node list or has too
/// many candidates.
pub fn candidates(parameter: &Parameter, scenario: &Scenario) -> Option<Vec<NodeId>> {
    let among = match parameter.value_type {
        ParameterType::Nodes => NodeFilter::Any,
        ParameterType::Members => NodeFilter::Serving,
        _ => return None,
    };
    let is_valid = |node: &NodeId| {
        let mut args = Args::default();
        args.0.insert(parameter.name, Value::Nodes(vec![*node]));
        (scenario.spec.check_action)(&args, &scenario.membership).is_ok()
    };
    let nodes: Vec<NodeId> = scenario
        .membership
        .matching(among)
        .filter(is_valid)
        .collect();
    (nodes.len() <= MAX_CANDIDATES).then_some(nodes)
}

/// The node-list parameter that clicking a node adds to: the one named `chosen`, or by default the
/// fault's first.
pub fn active(
    fault: &Fault,
    chosen: Option<&str>,
    scenario: &Scenario,
) -> Option<&'static Parameter> {
    let mut lists = fault
        .parameters
        .iter()
        .filter(|parameter| candidates(parameter, scenario).is_some());
    lists.find(|list| chosen.is_none_or(|name| name == list.name))
}

/// The nodes in a list.
pub fn listed(draft: &FormDraft, list: &str) -> Vec<NodeId> {
    let numbers = draft.get(list).split(',');
    numbers
        .filter_map(|number| number.trim().parse().ok().map(NodeId))
        .collect()
}

/// The text of a list with a node added or removed.
pub fn toggled(draft: &FormDraft, list: &str, node: NodeId) -> String {
    let mut nodes = listed(draft, list);
    match nodes.binary_search(&node) {
        Ok(index) => drop(nodes.remove(index)),
        Err(index) => nodes.insert(index, node),
    }
    let numbers: Vec<String> = nodes.iter().map(ToString::to_string).collect();
    numbers.join(", ")
}
