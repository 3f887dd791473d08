//! Renders the title, the description and the list of notes that a scenario's author has written.
//!
//! These texts appear as a card in the side panel if that stands beside the stage, and otherwise as
//! a banner above the stage.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use crate::widgets::timeline::instant;
use quorumscope_engine::scenario::Note;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::ui::{Panel, Part};
use quorumscope_model::view::View;
use yew::prelude::*;

/// The key in `ui.side.expanded` that marks the banner as expanded.
const UNFOLDED: &str = "commentary";
/// The key in `ui.side.expanded` that marks the card as collapsed.
const FOLDED: &str = "commentary-folded";
/// The longest title, in characters, that the banner shows in full. `SHORT_DESCRIPTION` is the same
/// limit for the description.
const SHORT_TITLE: usize = 60;
const SHORT_DESCRIPTION: usize = 180;

/// Returns whether the side panel stands beside the stage.
fn has_side(view: &View) -> bool {
    let ui = &view.ui;
    let shown = |part| !ui.mode.hidden.contains(&part);
    ui.mode.abilities().fills_window
        && !ui.viewport.narrow
        && shown(Part::Side)
        && Panel::tabs().any(|tab| shown(Part::SideTab(tab)))
}

/// Renders the card at the top of the side panel. The card can be folded to its title, to make room
/// for the panel.
pub(crate) fn card(context: &PageContext) -> Html {
    let view = &context.view;
    if !view.has_commentary() || !has_side(view) {
        return html! { <div hidden=true></div> };
    }
    let description = view.scenario.description();
    let folded = view.ui.side.expanded.contains(&FOLDED);
    html! {
        <section class="commentary" aria-label={t!("About this scenario")} tabindex="0">
            <h2 dir="auto">{ view.title() }</h2>
            <button type="button" class="button bare" hidden={description.is_empty() && view.notes.is_empty()} aria-label={t!("Description and notes")}
                aria-expanded={(!folded).to_string()} onclick={context.on(UiAction::Expand(FOLDED, !folded))}></button>
            <p id="scenario-description" dir="auto" hidden={folded || description.is_empty()}>{ description.as_str() }</p>
            if !folded { { list(context) } }
        </section>
    }
}

/// Renders the banner above the stage. The notes and the rest of a long description appear when it
/// is unfolded.
pub(crate) fn banner(context: &PageContext) -> Html {
    let view = &context.view;
    if !view.has_commentary() || has_side(view) {
        return html! { <div hidden=true></div> };
    }
    let description = view.scenario.description();
    let title = view.title();
    let is_long = title.chars().count() > SHORT_TITLE
        || description.chars().count() > SHORT_DESCRIPTION
        || description.lines().count() > 2;
    let is_unfolded = view.ui.side.expanded.contains(&UNFOLDED);
    let count = view.notes.len();
    let label = match (is_long, is_unfolded) {
        (true, true) => t!("Show less").into(),
        (true, false) => t!("Show more").into(),
        (false, _) => t!("{count:# note|# notes}", count),
    };
    let clamped = (is_long && !is_unfolded).then_some("clamped");
    html! {
        <section class={classes!("commentary", "banner", clamped)} aria-label={t!("About this scenario")}>
            <h2 dir="auto">{ title }</h2>
            <button type="button" class="button bare" hidden={!is_long && count == 0} aria-expanded={is_unfolded.to_string()}
                onclick={context.on(UiAction::Expand(UNFOLDED, !is_unfolded))}>{ label }</button>
            <p id="scenario-description" dir="auto" hidden={description.is_empty()}>{ description.as_str() }</p>
            if is_unfolded { { list(context) } }
        </section>
    }
}

/// Renders the scenario's notes, as buttons that seek to each note's time.
fn list(context: &PageContext) -> Html {
    let view = &context.view;
    let entry = |note: &Note| {
        let act = context.act.clone();
        let at = note.at;
        let playing = view.clock.playing;
        let onclick = Callback::from(move |_: MouseEvent| {
            if playing {
                act.emit(Action::Navigation(Navigation::Toggle));
            }
            act.emit(Action::Navigation(Navigation::Seek(at)));
            act.emit(Action::Ui(UiAction::Expand(UNFOLDED, false)));
        });
        html! {
            <li>
                <button type="button" aria-current={(view.note == Some(at)).then_some("true")} {onclick}>
                    <span class="when">{ instant(at) }</span>
                    <span class="says" dir="auto">{ note.text.as_str() }</span>
                    if note.pause { <span role="img" aria-label={t!("Playback pauses here")} title={t!("Playback pauses here")}>{ icon("pause") }</span> }
                </button>
            </li>
        }
    };
    html! { <ol aria-label={t!("Author's notes")} hidden={view.notes.is_empty()}>{ for view.notes.iter().map(entry) }</ol> }
}
