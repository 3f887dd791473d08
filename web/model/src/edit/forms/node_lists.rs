//! The lists of nodes in a fault's form, which are filled by clicking nodes.

use super::FormDraft;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{Args, Parameter, ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;

/// With more candidate nodes than this, the user types the list instead of clicking nodes.
const MAX_CANDIDATES: usize = 32;

/// Returns the nodes that can be clicked to fill in a parameter, or `None` if the parameter is not
/// a node list or has too many candidates.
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

/// Returns the node-list parameter to which a click on a node adds: the parameter named `chosen`,
/// or by default the fault's first list.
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

/// Returns the nodes in the draft's field named `list`.
pub fn listed(draft: &FormDraft, list: &str) -> Vec<NodeId> {
    let numbers = draft.get(list).split(',');
    numbers
        .filter_map(|number| number.trim().parse().ok().map(NodeId))
        .collect()
}

/// Returns the text of the field `list`, with `node` added if it was absent and removed otherwise.
pub fn toggled(draft: &FormDraft, list: &str, node: NodeId) -> String {
    let mut nodes = listed(draft, list);
    match nodes.binary_search(&node) {
        Ok(index) => drop(nodes.remove(index)),
        Err(index) => nodes.insert(index, node),
    }
    let numbers: Vec<String> = nodes.iter().map(ToString::to_string).collect();
    numbers.join(", ")
}
