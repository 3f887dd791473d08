//! Tells the host page where a figure that is presented stands.

use super::prepare;
use crate::browser::loader::post_event;
use js_sys::{Object, Reflect};
use quorumscope_model::view::figure::FigureView;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) figure: Rc<FigureView>,
}

fn post_step(fields: &[(&str, JsValue)]) {
    let data = Object::new();
    for (name, value) in fields {
        let _: Result<bool, JsValue> = Reflect::set(&data, &(*name).into(), value);
    }
    post_event("step", &data);
}

#[component]
pub(super) fn Reports(Props { figure }: &Props) -> Html {
    let dots = figure.dots();
    let steps = figure.is_current.then_some(dots.count);
    // The host has no use for the instants of any run but the author's.
    let at = figure.chosen_moment().filter(|_| figure.original.is_none());
    let position = (dots.now, steps, at, figure.is_changed_by_reader());
    use_effect_with(position, |&(step, steps, at, is_changed)| {
        if let Some(steps) = steps {
            post_step(&[
                ("step", (step as u32 + 1).into()),
                ("steps", (steps as u32).into()),
                ("at_ms", at.map_or(JsValue::NULL, |at| at.ms().into())),
                ("changed", is_changed.into()),
            ]);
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
