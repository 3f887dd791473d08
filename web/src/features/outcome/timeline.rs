//! Draws intervals of time as bars, with a line at the deadline that they overrun.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::t;
use quorumscope_explain::outcome::figure::{Bar, DeadlineBars};
use yew::prelude::*;

pub(super) fn timeline(timeline: &DeadlineBars) -> Html {
    let bars = &timeline.bars;
    let deadline = timeline.deadline;
    let start = bars.iter().map(|bar| bar.from).fold(deadline, Time::min);
    let end = bars.iter().map(|bar| bar.to).fold(deadline, Time::max);
    // The style sheet takes positions in thousandths of the whole span.
    let per_mille = |at: Time| at.since(start).0.saturating_mul(1000) / end.since(start).0.max(1);
    let bar = |bar: &Bar| {
        let style = format!("--from:{};--to:{}", per_mille(bar.from), per_mille(bar.to));
        let length = duration(bar.to.since(bar.from));
        let is_late = bar.to > deadline;
        let late = t!(
            "ends {time} too late",
            time = duration(bar.to.since(deadline))
        );
        html! {
            <div class={is_late.then_some("late")}>
                <dt>{ &bar.title }</dt>
                <dd class="extent"><i {style}></i>if is_late { <span class="visually-hidden">{ late }</span> }</dd>
                <dd>{ length }</dd>
            </div>
        }
    };
    html! {
        <figure class="intervals" style={format!("--at:{}", per_mille(deadline))}>
            <dl>{ for bars.iter().map(bar) }</dl>
            <figcaption><span>{ &timeline.deadline_title }</span></figcaption>
        </figure>
    }
}
