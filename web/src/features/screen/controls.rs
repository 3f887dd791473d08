//! The controls of a screen: its choices, and the way on.

use super::Page;
use crate::browser::window;
use quorumscope_core::t;
use quorumscope_model::study::{CourseAction, Phase};
use yew::prelude::*;

/// The row below the stage. A listed choice is never strong, since that would look chosen.
pub(super) fn controls(page: &Page<'_>) -> Html {
    let (screen, runs) = (page.screen, &page.study.runs);
    let result = runs.attempt.as_ref().filter(|_| page.has_result());
    // The first result is the one that the screen is about.
    let is_done = result.is_some_and(|it| it.result.is_none_or(|index| index == 0));
    let is_told = (runs.given.as_ref()).is_some_and(|it| !screen.addressed(it).is_empty());
    let prompt = match screen.prompt.as_str() {
        "" if is_told => t!("Tap a message to change it."),
        prompt => prompt,
    };
    let mut labels: Vec<&str> = screen.labels().collect();
    let is_listed = !labels.is_empty();
    if !is_listed {
        labels.push(if is_told { t!("Send") } else { t!("Play") });
    }
    let is_suggested = !is_listed && page.study.phase == Phase::Open;
    let choice = |(index, label): (usize, &&str)| {
        let is_chosen = page.study.phase != Phase::Open && runs.choice == index;
        let pressed = is_listed.then(|| is_chosen.to_string());
        let class = classes!("button", is_suggested.then_some("strong"));
        let onclick = page.act(CourseAction::Try(if is_listed {
            index
        } else {
            runs.choice
        }));
        html! { <button type="button" {class} aria-pressed={pressed} {onclick}>{ *label }</button> }
    };
    let next = match screen.next.as_str() {
        next if is_done && !next.is_empty() => next,
        _ => t!("Continue"),
    };
    let link = &page.context.view.place_link;
    html! {
        <div class="screen-controls">
            <div role="group" aria-labelledby="screen-prompt">
                <span id="screen-prompt">{ prompt }</span>
                { for labels.iter().enumerate().map(choice) }
            </div>
            if screen.opens_full_page && !link.is_empty() {
                <a class="button" href={window::base_url() + link} target="_blank" rel="noopener">{ t!("Open the full page") }{ " ↗" }</a>
            } else {
                <button type="button" class={classes!("button", "onward", if is_done { "strong" } else { "bare" })}
                    disabled={!page.has_result() && runs.problem.is_none()} onclick={page.open(page.place.1 + 1)}>{ next }</button>
            }
        </div>
    }
}
