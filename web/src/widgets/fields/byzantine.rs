//! Builds the fields for nodes that are Byzantine from the start: how many there are, which nodes
//! they are, and how they behave.

use super::moving;
use crate::widgets::{Choice, ChoiceProps, NumberField, NumberProps, PageContext};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Edit, UiAction};
use quorumscope_model::edit::setup::{behaviour_menu, byzantine_nodes, with_traitor_toggled};
use quorumscope_model::edit::sliders::Move;
use quorumscope_systems::attack::occasion;
use std::rc::Rc;
use yew::prelude::*;

/// The largest cluster that gets a toggle for each node. Larger clusters get only a count field.
const MAX_NAMED: usize = 128;

/// Renders the Byzantine fields, if the system has Byzantine behaviours.
pub(crate) fn byzantine_fields(context: &PageContext) -> Html {
    let scenario = &context.view.scenario;
    let corruptible: Vec<NodeId> = scenario.membership.matching(NodeFilter::Serving).collect();
    if scenario.spec.behaviours.is_empty() || corruptible.is_empty() {
        return Html::default();
    }

    let traitors = byzantine_nodes(scenario);

    html! {
        <>
            <NumberField ..count(context) />
            { node_toggles(context, &corruptible, &traitors) }
            <Choice ..behaviour(context, &traitors) />
        </>
    }
}

/// Returns the field for the number of Byzantine nodes.
pub(crate) fn count(context: &PageContext) -> NumberProps {
    let scenario = &context.view.scenario;
    let change = moving(context, "traitors", |f: f64| Move::Traitors(f as usize));
    let max = f64::from(scenario.servers());
    yew::props!(NumberProps {
        id: "traitors",
        label: t!("Traitors, f"),
        value: byzantine_nodes(scenario).len() as f64,
        min: 0.0,
        max,
        reach: max,
        change,
        leave: context.on(UiAction::LeaveField)
    })
}

/// A function that returns the scenario with one node toggled.
pub(crate) type ToggleNode = dyn Fn(&Scenario, NodeId) -> Scenario;

/// Renders a switch for each node, which sets whether the node is Byzantine.
fn node_toggles(
    context: &PageContext,
    candidates: &[NodeId],
    traitors: &[(NodeId, &'static str)],
) -> Html {
    let chosen: Vec<NodeId> = traitors.iter().map(|(node, _)| *node).collect();
    switches(
        context,
        t!("Which nodes are Byzantine"),
        candidates,
        &chosen,
        Rc::new(with_traitor_toggled),
    )
}

/// Renders a group with a switch for each node in `all`. The switches of the `chosen` nodes are on.
pub(crate) fn switches(
    context: &PageContext,
    label: &'static str,
    all: &[NodeId],
    chosen: &[NodeId],
    toggle: Rc<ToggleNode>,
) -> Html {
    let switch = move |node: &NodeId| {
        let node = *node;
        let name = context.view.short_name(node);
        let toggle = Rc::clone(&toggle);
        let edit = Action::Edit(Edit::standalone(move |scenario| toggle(scenario, node)));
        html! { <button key={name.clone()} type="button" class="button" aria-pressed={chosen.contains(&node).to_string()} onclick={context.on(edit)}>{ name }</button> }
    };
    html! {
        <div class="who" role="group" aria-label={label} hidden={all.len() > MAX_NAMED}>
            { for all.iter().take(MAX_NAMED).map(switch) }
        </div>
    }
}

/// Returns the grouped dropdown of Byzantine behaviours. `found` lists the nodes that are Byzantine
/// now, with their behaviours.
pub(crate) fn behaviour(context: &PageContext, found: &[(NodeId, &'static str)]) -> ChoiceProps {
    let scenario = &context.view.scenario;
    let behaviour = found.first().map(|(_, behaviour)| *behaviour);
    let mut entries: Vec<(&str, AttrValue, AttrValue)> = behaviour_menu(scenario)
        .into_iter()
        .map(|(group, behaviour)| (group, behaviour.name.into(), t(behaviour.title).into()))
        .collect();
    if behaviour.is_none() {
        entries.insert(0, ("", "".into(), t!("No Byzantine nodes").into()));
    }
    let groups: Rc<[AttrValue]> = entries.iter().map(|(group, ..)| (*group).into()).collect();
    let options: Rc<[(AttrValue, AttrValue)]> = entries
        .into_iter()
        .map(|(_, name, title)| (name, title))
        .collect();
    let hint = behaviour
        .and_then(|name| scenario.spec.behaviour(name))
        .map_or_else(
            || {
                let one = scenario.membership.serving().0;
                t!("Choose a behaviour to make one {one} Byzantine.", one)
            },
            |behaviour| match occasion(scenario) {
                Some(occasion) => format!("{} {occasion}", t(behaviour.description)),
                None => t(behaviour.description).into(),
            },
        );
    let choose = moving(context, "behaviour", Move::Behaviour);
    yew::props!(ChoiceProps {
        id: "behaviour",
        label: t!("Behaviour"),
        options,
        groups,
        value: behaviour.unwrap_or_default(),
        hint: hint,
        change: choose,
        leave: context.on(UiAction::LeaveField)
    })
}
