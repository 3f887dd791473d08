//! The details of one cell of the bound map: its position, and the outcome and cost of each attack.

use super::mark::sample;
use quorumscope_model::bound_map::{Mark, Survey};
use quorumscope_systems::bound_map::{Cell, Cost};
use yew::prelude::*;

/// Renders the outcome of each attack in a cell, and highlights the attack that a click on the cell
/// plays.
pub(super) fn reading(survey: &Survey, cell: Cell, cost: Option<Cost>) -> Html {
    let played = survey.worst(cell).map(|run| run.attempt);
    let entry = |number: usize| {
        let attempt = survey.map.attempts()[number];
        let run = survey.run(number);
        let cost = run.and_then(|run| survey.cost_in_words(run, cost?));
        html! {
            <li class={classes!((played == Some(attempt)).then_some("played"))}>
                { sample(run.map_or(Mark::Unknown, |run| run.mark())) }
                <span><small>{ survey.attack(attempt) }</small>{ " " }{ cost.unwrap_or_else(|| survey.outcome(run)) }</span>
            </li>
        }
    };
    html! {
        <div class="map-reading">
            <p class="map-place">{ survey.place(cell) }</p>
            <div id="map-attacks">
                if let Some(refusal) = survey.refusal(cell) {
                    <p>{ refusal }</p>
                } else {
                    <ul>{ for survey.map.runs_of(cell).map(entry) }</ul>
                }
            </div>
        </div>
    }
}
