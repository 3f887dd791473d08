//! Renders the stage, which is a canvas with an invisible button over each node.

use crate::widgets::PageContext;
use crate::widgets::node_label::node_label;
use quorumscope_engine::drawing::stage::Card;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Pointer, UiAction};
use quorumscope_model::view::View;
use quorumscope_scene::description::headline;
use quorumscope_scene::text::hundredths;
use quorumscope_session::present::Actor;
use quorumscope_session::target::Target;
use yew::prelude::*;

/// The maximum number of node buttons; larger clusters use the inspector's list.
const MAX_BUTTONS: usize = 128;
/// The minimum side of a button, in CSS pixels. This is the target size of WCAG AA.
const MIN_SIDE: f32 = 24.0;

/// Renders the stage, with `overlay` on top of it.
pub(crate) fn ring(context: &PageContext, canvas: &NodeRef, overlay: Html) -> Html {
    let view = &context.view;
    let cutting = view.ui.tools.partitioning;
    html! {
        <section class={classes!("stage", cutting.then_some("cutting"), view.ui.tools.menu.map(|_| "asks"))} aria-label={t!("Stage")}>
            <canvas ref={canvas.clone()} data-picture="ring" role="img" aria-label={view.stage_description()}></canvas>
            { buttons(context) }
            <p class="visually-hidden figures">{ headline(&view.present, view.ui.visibility().viewpoint()) }</p>
            { overlay }
        </section>
    }
}

/// Renders an invisible button over each node, because shapes on a canvas can have neither the
/// focus nor a label.
fn buttons(context: &PageContext) -> Html {
    let view = &context.view;
    let present = &view.present;
    if present.actors.len() > MAX_BUTTONS {
        return html! { <div /> };
    }
    let layout = view.layout();
    let scale = view.ui.viewport.scale;
    let lags = present.lags();
    // A finger that begins on a node drags it to another region, and does not scroll.
    let is_movable = layout.has_pins() && view.ui.mode.offers_editors();
    let touch = if is_movable { ";touch-action:none" } else { "" };
    let button = |actor: &Actor| {
        let shape = layout.nodes[actor.id.index()];
        // A table of votes has no place for a client.
        let bounds = Some(shape.bounds()).filter(|bounds| bounds.w > 0.0)?;
        let margin = if shape.card.is_some() { 0.0 } else { 4.0 };
        let side = |length: f32| hundredths(((length + margin) * scale).max(MIN_SIDE));
        let left = hundredths(shape.at.x * scale);
        let top = hundredths(shape.at.y * scale);
        let width = side(bounds.w);
        let height = side(bounds.h);
        let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px{touch}");
        // Of the nodes that share a card, only the first gets a button.
        let shared = shared(view, actor.id).filter(|_| shape.card.is_some());
        if shared.is_some_and(|(first, _)| first != actor.id) {
            return None;
        }
        let lag = lags.get(actor.id.index()).copied().unwrap_or(0);
        let target = Target::Node(actor.id);
        let act = context.act.clone();
        let node = actor.id;
        // Only clicks from the keyboard count here. The stage handles pointers itself, to tell a
        // tap from a drag.
        let onclick = Callback::from(move |event: MouseEvent| {
            if event.detail() == 0 {
                act.emit(Action::Pointer(Pointer::Press(node)));
            }
        });
        let hover = |target| context.on::<FocusEvent>(UiAction::Hover(target));
        let label = shared.map_or_else(|| node_label(view, actor, lag), |(_, card)| card.spoken());
        let is_selected = view.ui.selection.current == Some(target);
        Some(html! {
            <button key={actor.id.0.to_string()} type="button" class={classes!("actor", actor.client.then_some("client"), shape.card.map(|_| "boxed"))} {style}
                data-node={node.to_string()} aria-label={label} aria-expanded={shared.map(|_| "false")} aria-pressed={is_selected.to_string()}
                {onclick} onfocus={hover(Some(target))} onblur={hover(None)}></button>
        })
    };
    html! { <div class="actors" role="group" aria-label={t!("Nodes")}>{ for present.actors.iter().filter_map(button) }</div> }
}

/// Returns the card that `node` shares with other nodes, if it does, together with the first of
/// those nodes. The button of that first node expands the card.
fn shared(view: &View, node: NodeId) -> Option<(NodeId, &Card)> {
    let board = &view.present.board;
    let mut cards = board.arrangement.slots().zip(&board.cards);
    let found = cards.find(|(slot, _)| slot.nodes.len() > 1 && slot.nodes.contains(&node));
    found.map(|(slot, card)| (slot.nodes[0], card))
}
