//! Shows the run's title and key numbers as HTML when the stage, which normally draws them, is
//! hidden.

use crate::widgets::PageContext;
use quorumscope_engine::drawing::stage::{Headline, HeadlineMetric, Tone};
use quorumscope_model::ui::Part;
use yew::prelude::*;

/// Renders the headline as one line above whatever is shown instead of the stage.
pub(crate) fn headline(context: &PageContext) -> Html {
    let view = &context.view;
    if !view.ui.mode.hidden.contains(&Part::Stage) {
        return html! { <div hidden=true></div> };
    }
    let headline = view.headline();
    let figure = |HeadlineMetric { label, value, .. }: &HeadlineMetric| {
        let bad = (value.tone == Tone::Bad).then_some("bad");
        html! { <div class={classes!(bad)}><dt>{ label }</dt><dd>{ &value.full }</dd></div> }
    };
    html! {
        <div class="headline">
            <h2>{ &headline.title.full }</h2>
            <dl>{ for headline.figures.iter().take(Headline::SHOWN).map(figure) }</dl>
        </div>
    }
}
