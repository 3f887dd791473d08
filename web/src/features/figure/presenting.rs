//! Reports the current step of a figure to its host page, while the figure is used in a
//! presentation.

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

/// A component that renders nothing, and posts a `step` event whenever the figure's position
/// changes.
#[component]
pub(super) fn Reports(Props { figure }: &Props) -> Html {
    let dots = figure.dots();
    let steps = figure.is_current.then_some(dots.count);
    // Report the time only for the author's run. The host page has no use for times in any other
    // run.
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
    // Download the code for changes in advance, so that answering a question from the class needs
    // no network.
    use_effect_with(figure.instant.is_some(), |is_drawn| {
        if *is_drawn {
            prepare(true);
        }
    });
    Html::default()
}
