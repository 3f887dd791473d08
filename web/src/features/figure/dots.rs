//! The row of dots that shows a figure's current step, and lets the reader choose another.

use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::action::{StepChoice, UiAction};
use quorumscope_model::view::figure::FigureView;
use quorumscope_session::step::StepDirection;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the dots. A transparent slider lies over them, and handles the pointer, touch and the
/// arrow keys.
pub(super) fn dots(context: &PageContext, figure: &FigureView) -> Html {
    let dots = figure.dots();
    let last = dots.count - 1;
    let step = dots.now;
    let oninput = context.act.reform(|event: InputEvent| {
        let index = event
            .target_unchecked_into::<HtmlInputElement>()
            .value_as_number();
        UiAction::ShowStep(StepChoice::At(index as usize)).into()
    });
    // A presenter's remote control sends Page Down and Page Up, which a slider would by default
    // treat the other way round.
    let act = context.act.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let direction = match &*event.key() {
            "PageDown" => StepDirection::Forward,
            "PageUp" => StepDirection::Back,
            _ => return,
        };
        event.prevent_default();
        act.emit(UiAction::ShowStep(StepChoice::Beside(direction)).into());
    });
    // List the keys that the figure keeps. At the first or last step, the key passes to the host
    // page instead, which turns its slide.
    let kept_keys = [(step > 0, "PageUp"), (step < last, "PageDown")];
    let kept_keys = Vec::from_iter(kept_keys.iter().filter(|key| key.0).map(|key| key.1));
    let position = t!("{some} of {all}", some = step + 1, all = last + 1);
    let dot = |index: usize| {
        let class = classes!(
            (index <= step).then_some("past"),
            (index == step).then_some("now"),
            (index >= dots.steps).then_some("position")
        );
        html! { <i {class}></i> }
    };
    html! {
        <div class="steps">
            if last > 0 && figure.instant.is_some() {
                <span style={format!("--count:{}", last + 1)}>
                    { for (0..=last).map(dot) }
                    <input type="range" min="0" max={last.to_string()} value={step.to_string()} aria-label={t!("Step")}
                        aria-valuetext={position} data-keys={kept_keys.join(" ")} {oninput} {onkeydown} />
                </span>
            }
        </div>
    }
}
