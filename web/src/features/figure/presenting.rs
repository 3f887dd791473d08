//! Tells the host page where a figure that is presented stands, and when a key leads out of it.

use super::prepare;
use crate::browser::loader::post_event;
use js_sys::{Object, Reflect};
use quorumscope_model::ui::StepDirection;
use quorumscope_model::view::figure::FigureView;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) figure: Rc<FigureView>,
}

fn post(event: &str, fields: &[(&str, JsValue)]) {
    let data = Object::new();
    for (name, value) in fields {
        let _: Result<bool, JsValue> = Reflect::set(&data, &(*name).into(), value);
    }
    post_event(event, &data);
}

#[component]
pub(super) fn Reports(Props { figure }: &Props) -> Html {
    let steps = figure.current().map(|instant| instant.lead.len() + 1);
    // The host has no use for the instants of a run that a question has changed.
    let at = figure.chosen_moment().filter(|_| figure.original.is_none());
    use_effect_with((figure.step, steps, at), |&(step, steps, at)| {
        if let Some(steps) = steps {
            let [step, steps] = [step + 1, steps].map(|number| (number as u32).into());
            let at = at.map_or(JsValue::NULL, |at| at.ms().into());
            post("step", &[("step", step), ("steps", steps), ("at_ms", at)]);
        }
    });
    use_effect_with(figure.exit, |exit| {
        let key = exit.map(|(direction, _)| match direction {
            StepDirection::Forward => "PageDown",
            StepDirection::Back => "PageUp",
        });
        if let Some(key) = key {
            post("key", &[("key", key.into())]);
        }
    });
    // A question from the class must not wait for the network, or need one.
    use_effect_with(figure.instant.is_some(), |is_drawn| {
        if *is_drawn {
            prepare(true);
        }
    });
    Html::default()
}
