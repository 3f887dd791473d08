//! The fields that set the region of each node, when the latency model is "By region".

use crate::widgets::fields::edit;
use crate::widgets::{Choice, PageContext, collapsible};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::{Latency, Regions};
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::setup::regions::moved;
use quorumscope_session::regions::title;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of servers listed.
const MAX_ROWS: u16 = 16;

/// Renders a row for each node, with its region and its latency from node 0.
pub(super) fn region_fields(context: &PageContext, latency: &Latency) -> Html {
    let Latency::Regions(regions) = latency else {
        return Html::default();
    };
    let scenario = &context.view.scenario;
    let options: Rc<[(AttrValue, AttrValue)]> = regions
        .names
        .iter()
        .enumerate()
        .map(|(at, name)| (at.to_string().into(), title(name).into()))
        .collect();
    let node_count = scenario.servers() + scenario.clients();
    // List the first servers, and then at most four clients.
    let rows = (0..scenario.servers().min(MAX_ROWS))
        .chain(scenario.servers()..node_count.min(scenario.servers() + 4));
    let omission_note = (scenario.servers() > MAX_ROWS)
        .then(|| t!("{Nodes} from {first} on are placed as the scenario file says, or else round robin across \
            these regions.", nodes = scenario.membership.serving().1, first = MAX_ROWS));
    let contents = html! {
        <>
            { for rows.map(|node| row(context, regions, NodeId(node), &options)) }
            { for omission_note.map(|text| html! { <p class="hint">{ text }</p> }) }
        </>
    };
    collapsible(context, "places", t!("Region of each node"), contents)
}

fn row(
    context: &PageContext,
    regions: &Regions,
    node: NodeId,
    options: &Rc<[(AttrValue, AttrValue)]>,
) -> Html {
    let id = format!("place-{}", node.0);
    let change = edit(context, &id, move |scenario, region: &String| {
        moved(scenario, node, region.parse().unwrap_or(usize::MAX))
    });
    let membership = &context.view.scenario.membership;
    let delay = numeral(&regions.one_way_latency(NodeId(0), node).ms().to_string());
    let hint = if node.0 == 0 {
        AttrValue::from(t!("latencies are measured from here"))
    } else {
        t!(
            "{way} ms from {node}",
            way = delay,
            node = membership.name(NodeId(0))
        )
        .into()
    };
    html! {
        <Choice key={node.0} {id} label={context.view.name(node)} options={Rc::clone(options)}
            value={regions.region_of(node).to_string()} {hint} {change} leave={context.on(UiAction::LeaveField)} />
    }
}
