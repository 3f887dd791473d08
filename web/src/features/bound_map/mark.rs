//! The signs that stand for outcomes on the map, and their legend.

use quorumscope_engine::t;
use quorumscope_model::bound_map::{Mark, Survey};
use quorumscope_systems::bound_map::Cell;
use yew::prelude::*;

pub(super) fn sign(mark: Mark) -> Html {
    html! { <svg viewBox="0 0 24 24" aria-hidden="true"><path d={mark.svg_path()} /></svg> }
}

/// Renders a sign on its background colour, for use beside a text.
pub(super) fn sample(mark: Mark) -> Html {
    html! { <span class="map-sample" data-mark={mark.name()}>{ sign(mark) }</span> }
}

/// Renders the legend, which explains the bound's line, the frame around the current cell, and each
/// mark that occurs on the map.
pub(super) fn legend(survey: &Survey, current: Cell) -> Html {
    let entry = |mark: Mark| html! { <li>{ sample(mark) }{ mark.meaning() }</li> };
    let Cell { n, f } = current;
    let here = if survey.has(current) {
        t!("On the stage: n = {n}, f = {f}", n, f)
    } else {
        t!("On the stage: n = {n}, f = {f}, outside the map", n, f)
    };
    html! {
        <ul class="map-legend" aria-label={t!("Legend")}>
            <li><span class="map-sample line"></span>{ survey.line_meaning() }</li>
            <li><span class="map-sample current"></span>{ here }</li>
            { for survey.marks().into_iter().map(entry) }
        </ul>
    }
}
