//! Renders the timed notes of a scenario's author, which replace the caption when playback reaches
//! them.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use quorumscope_engine::scenario::Note;
use quorumscope_engine::t;
use quorumscope_model::action::Navigation;
use yew::prelude::*;

/// Renders the caption, or the author's note in its place.
///
/// An invisible copy of the longest note reserves the room, so that no control moves during
/// playback.
pub(crate) fn or_caption(context: &PageContext, caption: Html) -> Html {
    let view = &context.view;
    let moments = view.notes.chunk_by(|one, next| one.at == next.at);
    let Some(longest) = moments.map(text).max_by_key(|text| extent(text)) else {
        return caption;
    };
    let shown = view.shown_notes();
    let is_waiting = shown.iter().any(|note| note.pause) && !view.clock.playing;
    let has_pausing_note = view.notes.iter().any(|note| note.pause);
    let label = if view.is_over() {
        t!("Replay")
    } else {
        t!("Continue")
    };
    html! {
        <div class={classes!("captions", (!shown.is_empty()).then_some("noted"))}>
            { caption }
            <div class="authors-note" role="note" aria-label={t!("Author's note")} hidden={shown.is_empty()}>
                { icon("note") }
                <p tabindex="0" dir="auto">{ text(shown) }</p>
                <button type="button" class="button strong" hidden={!is_waiting} onclick={context.on(Navigation::Toggle)}>{ label }</button>
            </div>
            <div class="note-room" aria-hidden="true">
                { icon("note") }
                <p>{ longest }</p>
                <span class="button strong" hidden={!has_pausing_note}>{ t!("Continue") }</span>
            </div>
        </div>
    }
}

/// Joins the notes of one moment into a text with a line for each.
fn text(notes: &[Note]) -> String {
    let texts: Vec<&str> = notes.iter().map(|note| note.text.as_str()).collect();
    texts.join("\n")
}

/// Estimates the room that a text takes, in characters. A line break leaves about half a line
/// empty.
fn extent(text: &str) -> usize {
    const HALF_A_LINE: usize = 40;
    text.chars().count() + HALF_A_LINE * text.lines().count()
}
