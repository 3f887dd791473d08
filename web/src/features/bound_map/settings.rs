//! The settings that move the bound, and the conditions under which the map is measured.

use super::reading::refusal;
use super::survey::Survey;
use crate::widgets::fields::parameters::{Control, ParameterGroup, control};
use crate::widgets::stepper::Stepper;
use crate::widgets::{ChoiceProps, PageContext};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::t;
use quorumscope_model::edit::setup::latency;
use quorumscope_systems::declared::{Meaning, means, named};
use yew::prelude::*;

/// The fields of the settings that move the bound. They edit the scenario on the stage.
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
    let parameters = parameters
        .filter(|parameter| means(scenario.spec.name, parameter.name, Meaning::MovesBound));
    html! { <div class="map-settings">{ for parameters.filter_map(field) }</div> }
}

/// What the quorum of the run on the stage means for other cells.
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

/// A button for each choice, so that one click compares two maps.
fn switch(props: &ChoiceProps) -> Html {
    let button = |(value, title): &(AttrValue, AttrValue)| {
        let chosen = value.to_string();
        let onclick = props.change.reform(move |_: MouseEvent| chosen.clone());
        html! { <button type="button" class="button" aria-pressed={(*value == props.value).to_string()} {onclick} onblur={props.leave.reform(drop)}>{ title }</button> }
    };
    html! { <div class="map-switch" role="group" aria-label={props.label.clone()}>{ for props.options.iter().map(button) }</div> }
}

/// What all runs have in common, and why some cells are not run.
pub(super) fn conditions(survey: &Survey) -> Html {
    let scenario = survey.map.scenario();
    let (span, seed) = (latency::mean(&scenario.latency), scenario.seed);
    let mut sentences = vec![t!(
        "The runs use the current settings, with a mean latency of {span} and seed {seed}.",
        span,
        seed
    )];
    if !scenario.script.is_empty() {
        sentences.push(t!("They include the other faults of the scenario.").into());
    }
    if let Some(setting) = named(scenario.spec.name, Meaning::Tolerance).next() {
        sentences.push(t!(
            "The setting {setting} is raised to f where its default is lower.",
            setting
        ));
    }
    sentences.push(t!("Attacks that are not tried may do more harm.").into());
    let mut attempts = survey.map.attempts().iter();
    sentences.extend(attempts.find_map(|attempt| refusal(survey, attempt.cell)));
    html! { <p class="map-conditions">{ sentences.join(" ") }</p> }
}
