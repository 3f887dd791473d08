//! The controls of a screen: the buttons for its choices, and the button that continues to the next
//! step.

use super::ScreenPage;
use crate::browser::window;
use crate::widgets::lesson::translatable::translatable;
use quorumscope_engine::t;
use quorumscope_model::study::{CourseAction, Phase};
use yew::prelude::*;

/// Renders the rows of buttons below the stage. A listed choice never has the `strong` style, which
/// would make it look chosen.
pub(super) fn controls(page: &ScreenPage<'_>) -> Html {
    let screen = page.screen;
    let runs = &page.study.runs;
    let mut rows = screen.rows(runs.choice);
    let is_listed = !rows.is_empty();
    let has_rows = rows.len() > 1;
    // A screen without listed choices gets a single button, which plays the current choice.
    if !is_listed {
        let has_editable_messages = runs.screen.has_cards
            && (runs.given.as_ref()).is_some_and(|scenario| !screen.addressed(scenario).is_empty());
        let prompt = match screen.prompt.as_str() {
            "" if has_editable_messages => t!("Tap a message to change it."),
            prompt => prompt,
        };
        let label = if has_editable_messages {
            t!("Send")
        } else {
            t!("Play")
        };
        rows.push((prompt, vec![(label, runs.choice)]));
    }
    let is_open = page.study.phase == Phase::Open;
    let button = |&(label, choice): &(&str, usize)| {
        // With several rows, a press in one row keeps the choice of the other, so the current
        // choices are marked from the start.
        let is_chosen = (has_rows || !is_open) && runs.choice == choice;
        let pressed = is_listed.then(|| is_chosen.to_string());
        let class = classes!("button", (!is_listed && is_open).then_some("strong"));
        let onclick = page.act(CourseAction::Try(choice));
        html! { <button type="button" {class} aria-pressed={pressed} {onclick}>{ translatable(label) }</button> }
    };
    let rows = rows.iter().enumerate().map(|(index, (prompt, buttons))| {
        let id = format!("screen-prompt-{index}");
        html! {
            <div role="group" aria-labelledby={id.clone()}>
                <span id={id.clone()}>if !prompt.is_empty() { { translatable(*prompt) } }</span>
                { for buttons.iter().map(button) }
            </div>
        }
    });
    html! { <div class={classes!("screen-controls", has_rows.then_some("rows"))}>{ for rows }{ next_button(page) }</div> }
}

/// Renders the button that continues. The button is emphasised once the learner reaches the
/// screen's first listed result, which is the one that the screen is about.
fn next_button(page: &ScreenPage<'_>) -> Html {
    let view = &page.context.view;
    let screen = page.screen;
    let runs = &page.study.runs;
    if screen.opens_full_page && !view.ui.mode.abilities().navigates && !view.place_link.is_empty()
    {
        let href = window::base_url() + &view.place_link;
        return html! { <a class="button" {href} target="_blank" rel="noopener">{ translatable(format!("{} ↗\u{fe0e}", t!("Open the full page"))) }</a> };
    }
    let is_done = page
        .result()
        .is_some_and(|result| result.result.is_none_or(|index| index == 0));
    let leaves_screens = screen.opens_full_page && view.ui.mode.abilities().navigates;
    let label = match screen.next.as_str() {
        next if (is_done || leaves_screens || screen.is_required) && !next.is_empty() => next,
        _ => t!("Continue"),
    };
    let is_offered = if screen.is_required {
        runs.screen.is_solved
    } else {
        leaves_screens || page.result().is_some()
    };
    let onclick = if leaves_screens {
        page.act(CourseAction::OpenFullPage)
    } else {
        page.open(page.place.1 + 1)
    };
    let class = classes!("button", "onward", if is_done { "strong" } else { "bare" });
    html! { <button type="button" {class} disabled={!is_offered && runs.problem.is_none()} {onclick}>{ translatable(label) }</button> }
}
