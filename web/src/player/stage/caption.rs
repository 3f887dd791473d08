//! Renders the caption under the stage.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use crate::widgets::annotated::{annotated, unbroken_times};
use quorumscope_engine::t;
use quorumscope_model::action::{History, UiAction};
use quorumscope_model::view::caption::{CaptionKind, choose};
use yew::prelude::*;

/// Renders the caption that the model has chosen for the present instant, with its buttons for
/// "Why?" and "Undo".
pub(crate) fn caption(context: &PageContext) -> Html {
    let view = &context.view;
    let chosen = choose(view);
    let bad = chosen.is_violation.then_some("bad");
    let text = annotated(view, &chosen.text);
    let why_button = html! {
        if chosen.offers_reason { <button type="button" class="button bare more" onclick={context.on(UiAction::ShowReason(true))}>{ t!("Why?") }</button> }
    };
    let reason = match chosen.kind {
        CaptionKind::Narration => None,
        CaptionKind::ReasonAtRest => Some("rest"),
        CaptionKind::ReasonAboveSliders => Some("reason"),
    };
    if let Some(class) = reason {
        return html! { <p class={classes!("caption", class, bad)}><span class="says">{ text }</span>{ why_button }</p> };
    }
    let why = chosen.why.unwrap_or_default();
    html! {
        <p class={classes!("caption", bad, view.clock.playing.then_some("playing"))}>
            <span class="when">{ chosen.when.unwrap_or_default() }</span>
            <span class="lines">
                <span class="says">{ chosen.title.map(|title| html! { <b>{ title }{ ": " }</b> }) }{ text }<span class="why" hidden={why.is_empty()}>{ " " }{ annotated(view, &why) }</span></span>
                <span class="effect" hidden={chosen.effect.is_none()}>{ chosen.effect.as_deref().map(unbroken_times) }</span>
            </span>
            <button type="button" class="button" hidden={!chosen.offers_undo} onclick={context.on(History::Undo)}>{ icon("undo") }{ t!("Undo") }</button>
            { why_button }
        </p>
    }
}
