//! The audit's marks on the stage. They show whose logs are chosen, and which nodes those logs show
//! to be suspected, known or proved faulty.

use super::chosen;
use crate::widgets::audit::mark;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::evidence::Standing;
use quorumscope_model::view::View;
use quorumscope_scene::text::hundredths;
use yew::prelude::*;

/// Renders the marks for the present instant, each positioned over its node.
pub(super) fn marks(view: &View) -> Html {
    let layout = view.layout();
    let scale = view.ui.viewport.scale;
    let chosen = chosen(view);
    let standings = view.standings(chosen);
    // The style covers a node's shape, with rounded corners for a card and as a circle otherwise.
    let place = |node: NodeId| {
        let shape = layout.nodes.get(node.index())?;
        let bounds = shape.bounds();
        let [x, y, w, h] =
            [bounds.x, bounds.y, bounds.w, bounds.h].map(|length| hundredths(length * scale));
        let radius = if shape.card.is_some() { "7px" } else { "50%" };
        Some(format!(
            "left:{x}px;top:{y}px;width:{w}px;height:{h}px;border-radius:{radius}"
        ))
    };
    let witness = |node| html! { <span class="pooled" style={place(node)}></span> };
    let standing = |&(id, standing): &(NodeId, Standing)| {
        let node = view.name(id);
        let (name, label) = match standing {
            Standing::Suspected => ("suspected", t!("{node}: suspected", node)),
            Standing::Known => ("known", t!("{node}: known to be faulty", node)),
            Standing::Proved => ("proved", t!("{node}: proved faulty", node)),
        };
        html! { <span role="img" aria-label={label} data-marked={id.to_string()} data-standing={name} style={place(id)}>{ mark(standing) }</span> }
    };
    html! { <div class="audit-marks">{ for chosen.iter().map(witness) }{ for standings.iter().map(standing) }</div> }
}
