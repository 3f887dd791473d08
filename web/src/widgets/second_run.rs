//! Renders the diagram or chart of a lesson's second run, which is shown for comparison.

use quorumscope_model::view::ComparisonRun;
use yew::prelude::*;

/// Renders the run's title, and its canvas with a text alternative.
pub(crate) fn picture(run: &ComparisonRun, canvas: NodeRef, description: String) -> Html {
    html! {
        <div class="chart second">
            <div class="words"><p class="asks"><b>{ &run.title }</b></p></div>
            <canvas ref={canvas} role="img" aria-label={description}></canvas>
        </div>
    }
}

/// Renders the pictures of both runs in order. Each has a key, because the first picture would
/// otherwise inherit the second's canvas when the second is removed.
pub(crate) fn after(first: Html, second: Option<Html>) -> Html {
    html! { <><key="first">{ first }</><key="second">{ second }</></> }
}
