//! Puts a cell into words: its place, and the outcome of each attack.

use super::mark::Mark;
use super::survey::Survey;
use quorumscope_engine::t;
use quorumscope_systems::bound_map::{Attempt, Cell, Measurement};
use yew::prelude::*;

/// A cell's place, and on which side of the bound that is.
fn place(survey: &Survey, cell: Cell) -> String {
    let Cell { n, f } = cell;
    match survey.is_within_bound(cell) {
        true => t!("n = {n}, f = {f}: within the bound", n, f),
        false => t!("n = {n}, f = {f}: beyond the bound", n, f),
    }
}

fn attack(survey: &Survey, attempt: Attempt) -> &'static str {
    let spec = survey.map.scenario().spec;
    let behaviour = attempt.behaviour.and_then(|name| spec.behaviour(name));
    behaviour.map_or_else(|| t!("No Byzantine nodes"), |behaviour| t(behaviour.title))
}

fn outcome(survey: &Survey, measurement: Option<Measurement>) -> String {
    let spec = survey.map.scenario().spec;
    match measurement {
        Some(Measurement::Violated(property)) => spec.violation(property.name),
        Some(Measurement::Ended(kind)) => t(kind.title()).into(),
        Some(Measurement::CutShort) => t!("Stopped at the limit on events").into(),
        Some(Measurement::Rejected) => t!("Not run").into(),
        None => t!("Not run yet").into(),
    }
}

/// The name of a cell for screen readers: its place and its worst outcome.
pub(super) fn label(survey: &Survey, cell: Cell) -> String {
    let worst = survey.worst(cell).map(|(_, measurement)| measurement);
    let (place, outcome) = (place(survey, cell), outcome(survey, worst));
    t!("{place}. {outcome}.", place, outcome)
}

/// Why a cell was not run, if it was not.
pub(super) fn refusal(survey: &Survey, cell: Cell) -> Option<String> {
    let (attempt, Measurement::Rejected) = survey.worst(cell)? else {
        return None;
    };
    let (problem, Cell { n, f }) = (survey.map.scenario_of(attempt).err()?, cell);
    Some(t!("n = {n}, f = {f} is not run: {problem}.", n, f, problem))
}

/// The outcome of each attack in a cell. The one that the cell plays is marked.
pub(super) fn reading(survey: &Survey, cell: Cell) -> Html {
    let played = survey.worst(cell).map(|(attempt, _)| attempt);
    let run = |(attempt, measurement): (Attempt, Option<Measurement>)| {
        html! {
            <li class={classes!((played == Some(attempt)).then_some("played"))}>
                { measurement.map_or(Mark::Unknown, Mark::of).sample() }
                <span><small>{ attack(survey, attempt) }</small>{ " " }{ outcome(survey, measurement) }</span>
            </li>
        }
    };
    html! {
        <div class="map-reading">
            <h3>{ place(survey, cell) }</h3>
            <div id="map-attacks">
                if let Some(refusal) = refusal(survey, cell) {
                    <p>{ refusal }</p>
                } else {
                    <ul>{ for survey.runs(cell).map(run) }</ul>
                }
            </div>
        </div>
    }
}
