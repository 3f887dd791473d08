//! The diagram or chart of a lesson's second run.

use quorumscope_model::view::ComparisonRun;
use yew::prelude::*;

/// The run's title, and its canvas with a text alternative.
pub(crate) fn picture(run: &ComparisonRun, canvas: NodeRef, description: String) -> Html {
    html! {
        <div class="chart second">
            <div class="words"><p class="asks"><b>{ &run.title }</b></p></div>
            <canvas ref={canvas} role="img" aria-label={description}></canvas>
        </div>
    }
}

/// The pictures of both runs. Without keys, the first would inherit the canvas of a second that goes.
pub(crate) fn after(first: Html, second: Option<Html>) -> Html {
    html! { <><key="first">{ first }</><key="second">{ second }</></> }
}
