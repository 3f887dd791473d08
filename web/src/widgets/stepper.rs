//! Renders the compact fields of the main settings. These fields have no glossary links, so that
//! they can load without the glossary.

use super::{
    ChoiceProps, NumberProps, Typing, error_line, options, slider, stops, text_input, use_typing,
    wrapping,
};
use crate::browser::icons::icon;
use quorumscope_engine::t;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The red mark on a slider, beyond which the run gets into trouble.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Threshold {
    /// The last value before the mark.
    pub(crate) value: u32,
    /// Whether the trouble lies above the mark, and not below it.
    pub(crate) fails_above: bool,
    /// What happens on the failing side of the mark, in a few words.
    pub(crate) consequence: &'static str,
}

/// Renders a number field with a slider, or with minus and plus buttons if the layout has no room
/// for a slider.
#[component]
pub(crate) fn Stepper(props: &NumberProps) -> Html {
    let typing = use_typing(props);
    let button = |sign, label: String, up| {
        let next = neighbour(props, &typing, up);
        let onclick = next.map(|next| {
            typing.on(props, move |typing, props, _: MouseEvent| {
                typing.discard();
                props.change.emit(next);
            })
        });
        html! { <button type="button" class="button icon bare" aria-label={label} aria-disabled={next.is_none().to_string()} {onclick} onblur={props.leave.reform(drop)}>{ icon(sign) }</button> }
    };
    html! {
        <div class="field stepper">
            <span class="named">
                <label for={props.id.clone()}>{ &props.label }if !props.unit.is_empty() { <small>{ format!(", {}", props.unit) }</small> }</label>
                if let Some(note) = &props.note { <small class="detail" title={note}>{ note }</small> }
            </span>
            <span class="number">
                { button("minus", t!("Decrease {label}", label = props.label), false) }
                { text_input(props, &typing) }
                { button("plus", t!("Increase {label}", label = props.label), true) }
            </span>
            <span class="slider">
                { slider(props, &typing) }
                { props.threshold.and_then(|threshold| mark(props, &typing, threshold)) }
            </span>
            { error_line(props, &typing) }
            <span id={format!("{}-hint", props.id)} hidden=true>{ &props.hint }{ props.note.as_ref().map(|note| format!(" ({note})")) }</span>
        </div>
    }
}

/// Renders the threshold's mark and the words that explain it, unless the mark lies outside the
/// slider.
fn mark(props: &NumberProps, typing: &Typing, threshold: Threshold) -> Option<Html> {
    let at = between(props, typing, f64::from(threshold.value));
    let (side, words) = if threshold.fails_above {
        ("above", format!("{} →", threshold.consequence))
    } else {
        ("below", format!("← {}", threshold.consequence))
    };
    let style = format!("--at:{at:.3}");
    // Screen readers get the same fact from the field's hint, or from the sentence below the field.
    (0.0..1.0).contains(&at).then(|| {
        html! { <>
            <i class="threshold" style={style.clone()}></i>
            <span class={classes!("trouble", side)} {style} aria-hidden="true">{ words }</span>
        </> }
    })
}

/// Returns the position halfway between a value and the next value, as a fraction of the slider's
/// length.
fn between(props: &NumberProps, typing: &Typing, value: f64) -> f64 {
    if !props.logarithmic {
        return (value + 0.5 - props.min) / (props.reach - props.min);
    }
    let stops = typing.stops(props, props.reach);
    (stops::position(&stops, value) as f64 + 0.5) / (stops.len() as f64 - 1.0)
}

/// Returns the next value above or below the field's value, or `None` at the end of the range.
fn neighbour(props: &NumberProps, typing: &Typing, up: bool) -> Option<f64> {
    // Bring the value to within one step of the range. NaN, which stands for no limit, becomes one
    // above the maximum.
    let value = props.value.min(props.max + 1.0).max(props.min - 1.0);
    let mut stops = typing.stops(props, props.max).into_iter();
    let next = match (props.logarithmic, up) {
        (true, true) => stops.find(|stop| *stop > value)?,
        (true, false) => stops.rfind(|stop| *stop < value)?,
        (false, true) => value.floor() + 1.0,
        (false, false) => value.ceil() - 1.0,
    };
    (props.min..=props.max).contains(&next).then_some(next)
}

/// Renders a dropdown for a main setting.
pub(crate) fn list(props: &ChoiceProps) -> Html {
    let onchange = props
        .change
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    let chosen = props
        .options
        .iter()
        .find(|(value, _)| *value == props.value);
    let select = html! {
        <select id={props.id.clone()} title={props.hint.clone()} {onchange} onblur={props.leave.reform(drop)}>{ options(props) }</select>
    };
    html! {
        <div class="field list">
            <label for={props.id.clone()}>{ &props.label }</label>
            { wrapping(chosen.map_or("", |(_, title)| title), select) }
        </div>
    }
}
