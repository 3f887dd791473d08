//! The controls above the bound map: the settings that move the bound, and the switch between
//! outcomes and costs.

use crate::widgets::fields::parameters::{Control, ParameterGroup, control};
use crate::widgets::stepper::Stepper;
use crate::widgets::{ChoiceProps, PageContext};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::bound_map::Survey;
use quorumscope_systems::bound_map::Cost;
use yew::prelude::*;

/// Renders a field for each setting that moves the bound. The fields edit the scenario on the
/// stage.
pub(super) fn fields(context: &PageContext) -> Html {
    let scenario = &context.view.scenario;
    let field = |parameter: &'static Parameter| {
        Some(
            match control(context, ParameterGroup::System, parameter, true)? {
                Control::Choice(props) => switch(&props),
                Control::Number(props) => html! {
                    <>
                        <Stepper id={format!("map-{}", parameter.name)} ..props />
                        if parameter.value_type == ParameterType::Votes {
                            <p>{ quorum_rule(scenario.settings.number(parameter.name), scenario.servers()) }</p>
                        }
                    </>
                },
            },
        )
    };
    let parameters = scenario.spec.parameters.iter();
    let parameters = parameters.filter(|parameter| {
        registry::system(scenario.spec.name).means(parameter.name, Meaning::MovesBound)
    });
    parameters.filter_map(field).collect()
}

/// Explains how the quorum setting of the run on the stage applies to the other cells.
fn quorum_rule(quorum: Option<i64>, n: u16) -> String {
    match quorum {
        Some(quorum) => t!(
            "Every cell uses a quorum of {quorum}, or n if that is less. The line assumes the \
                default quorum.",
            quorum
        ),
        None => t!(
            "This is the default for n = {n}, so every cell uses the smallest safe quorum for its n.",
            n
        ),
    }
}

/// Renders a button for each choice, so that a single click switches between two maps.
fn switch(props: &ChoiceProps) -> Html {
    let button = |(value, title): &(AttrValue, AttrValue)| {
        let chosen = value.to_string();
        let onclick = props.change.reform(move |_: MouseEvent| chosen.clone());
        html! { <button type="button" class="button" aria-pressed={(*value == props.value).to_string()} {onclick} onblur={props.leave.reform(drop)}>{ title }</button> }
    };
    html! { <div class="map-switch" role="group" aria-label={props.label.clone()}>{ for props.options.iter().map(button) }</div> }
}

/// Renders the switch that chooses whether cells show their outcome or one of the costs that the
/// system measures.
pub(super) fn cost_switch(context: &PageContext, survey: &Survey, chosen: Option<Cost>) -> Html {
    let button = |cost: Option<Cost>, title: &'static str| {
        html! { <button type="button" class="button" aria-pressed={(cost == chosen).to_string()} onclick={context.on(UiAction::ShowCost(cost))}>{ title }</button> }
    };
    let costs = Cost::ALL.into_iter().filter_map(|cost| {
        let metric = survey.metric(cost)?;
        Some(button(Some(cost), t(metric.title)))
    });
    html! {
        <div class="map-switch" role="group" aria-label={t!("What the cells show")}>{ button(None, t!("Outcome")) }{ for costs }</div>
    }
}
