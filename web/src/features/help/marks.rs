//! The legend of all symbols on the page.

use crate::browser::icons::tick_shape;
use crate::browser::image;
use crate::widgets::PageContext;
use crate::widgets::audit::mark;
use quorumscope_engine::audit::is_offered;
use quorumscope_engine::{t, text};
use quorumscope_model::evidence::Standing;
use quorumscope_scene::legend::{self, Entry, SIZE};
use quorumscope_session::marks::{TICKS, TickKind};
use yew::prelude::*;

/// The legend of the vote marks in the replica logs, by CSS class.
const VOTES: [(&str, &str); 3] = [
    (
        "first",
        text!("node 2 voted for or acknowledged the first value in this column"),
    ),
    ("second", text!("the same, for a second value")),
    ("other", text!("the same, for any further value")),
];

/// The legend of the audit's marks.
const STANDINGS: [(Standing, &str); 3] = [
    (
        Standing::Suspected,
        text!("suspected: a timer expired while waiting for this node"),
    ),
    (
        Standing::Known,
        text!("known to be faulty: a chosen node has seen an offence, but cannot prove it"),
    ),
    (
        Standing::Proved,
        text!("proved faulty: its own signatures show an offence"),
    ),
];

/// Renders the legend, grouped by the view in which each symbol appears.
pub(super) fn marks(context: &PageContext) -> Html {
    let present = &context.view.present;
    let has_votes = present.spec.quorums.is_some();
    let shapes = legend::illustration(present);
    html! {
        <>
            <div hidden={shapes.is_empty()}>
                <h3>{ t!("On the stage: this system's figure") }</h3>
                { legend_list(&shapes) }
            </div>
            if present.board.has_rings() {
                <h3>{ t!("On the stage: nodes and their votes") }</h3>
                { legend_list(&legend::nodes(present)) }
                <h3>{ t!("On the stage: the card of a selected node") }</h3>
                { legend_list(&legend::cards()) }
            } else {
                <h3>{ t!("On the stage: cards") }</h3>
                { legend_list(&legend::cards()) }
                <h3>{ t!("On the stage: nodes as dots, where cards do not fit") }</h3>
                { legend_list(&legend::nodes(present)) }
            }
            <h3>{ t!("On the stage: messages and links") }</h3>
            { legend_list(&legend::links_and_messages(present)) }
            <h3>{ t!("On the stage: conflicting values and violations") }</h3>
            { legend_list(&legend::conflicts(present)) }
            if is_offered(present.spec) {
                <h3>{ t!("On the stage: the audit") }</h3>
                <dl class="marks">{ for STANDINGS.iter().map(|(standing, text)| html! { <div><dt>{ mark(*standing) }</dt><dd>{ t(text) }</dd></div> }) }</dl>
            }
            <h3>{ t!("In the space-time diagram") }</h3>
            <p>{ t!("Each node has a line, and time runs to the right. A message is an arrow from its sender's \
                line to its recipient's; a cross marks where it was lost. The vertical line is the current \
                time.") }</p>
            { legend_list(&legend::markers(present.spec)) }
            <h3>{ t!("On the timeline") }</h3>
            <dl class="marks">{ for TICKS.iter().map(|(kind, text)| html! { <div><dt>{ tick(*kind) }</dt><dd>{ t(text) }</dd></div> }) }</dl>
            <div hidden={!has_votes}>
                <h3>{ t!("In the replica logs") }</h3>
                <dl class="marks">{ for VOTES.iter().map(|(class, text)| html! { <div><dt><i class={classes!("mark", *class)}>{ "2" }</i></dt><dd>{ t(text) }</dd></div> }) }</dl>
            </div>
        </>
    }
}

fn legend_list(entries: &[Entry]) -> Html {
    let (width, height) = (SIZE.0.to_string(), SIZE.1.to_string());
    let item = |entry: &Entry| {
        let src = image::data_url(&entry.picture, SIZE);
        html! { <div><dt><img {src} alt="" width={width.clone()} height={height.clone()} /></dt><dd>{ &entry.description }</dd></div> }
    };
    html! { <dl class="marks">{ for entries.iter().map(item) }</dl> }
}

fn tick(kind: TickKind) -> Html {
    html! {
        <svg class="scrub" viewBox="-10 0 20 34" width="20" height="34" aria-hidden="true"><path class={classes!("tick", kind.class())} d={tick_shape(kind)} /></svg>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_tick_has_a_shape_of_its_own() {
        let mut shapes = TICKS.map(|(kind, _)| tick_shape(kind)).to_vec();
        shapes.sort_unstable();
        shapes.dedup();
        assert_eq!(shapes.len(), TICKS.len());
    }
}
