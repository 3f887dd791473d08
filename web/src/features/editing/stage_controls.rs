//! The control that heals a partition: a click on the partition's line on the stage, or on the
//! button that sits on the line.

use crate::widgets::PageContext;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use quorumscope_model::edit::by_hand::{Intervention, in_effect};
use quorumscope_model::view::View;
use quorumscope_model::view::mode::Appearance;
use quorumscope_scene::geometry::{Point, Rect, rect};
use quorumscope_scene::layout::Layout;
use quorumscope_scene::node_button;
use quorumscope_scene::partition::Border;
use quorumscope_scene::text::hundredths;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// Half the width of the band along the line that takes clicks, in scene units.
const REACH: f32 = 7.0;

/// Returns whether the run can be changed, its faults are shown, and the pointer is not being used
/// to draw.
fn is_editable(view: &View) -> bool {
    let tools = &view.ui.tools;
    let is_drawing =
        tools.partitioning || tools.stroke.is_some_and(|stroke| stroke.from != stroke.to);
    view.ui.can_break() && !is_drawing
}

/// Returns the CSS that centres an element on an area of the stage.
fn centred(area: Rect, view: &View) -> String {
    let scale = view.ui.viewport.scale;
    let x = hundredths(area.center().x * scale);
    let y = hundredths(area.center().y * scale);
    format!("left:{x}px;top:{y}px")
}

/// Returns the area of the selected node's open card, which a control must not cover.
fn selected_card(view: &View, layout: &Layout) -> Option<Rect> {
    let selection = &view.ui.selection;
    let Some(Target::Node(node)) = selection.current else {
        return None;
    };
    let card = node_button::open_card(node, &view.present, layout);
    card.filter(|_| selection.collapsed != selection.current)
}

/// Renders a clickable band along the partition's line, and a button on the line. Returns `None` if
/// there is no partition that may be healed.
pub(super) fn heal(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    // In a figure, the button would be a second control, and would cover the label of the figure's
    // still picture.
    let is_offered = is_editable(view) && view.ui.mode.appearance != Appearance::Figure;
    let layout = (is_offered && view.present.is_partitioned()).then(|| view.layout())?;
    let border = Border::of(&view.present, &layout)?;
    let is_partition =
        |action: &FaultInjection| matches!(action.fault.name, names::PARTITION | names::ISOLATE);
    let partitions = view.world_for(Fact::GlobalState, |world| in_effect(world, is_partition))?;
    let onclick: Callback<MouseEvent> = context.on(Change::ByHand(Intervention::End(partitions)));
    let label = t!("Heal partition");
    let title = match view.ui.place.study {
        Some(_) => t!("Ends every partition, loss and delay."),
        None => t!("All nodes reach each other again."),
    };
    let text = if border.has_long_label() {
        label
    } else {
        t!("Heal")
    };
    let card = selected_card(view, &layout);
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1);
    // Move the button aside if the selected node's card would be under it.
    let place = card.map_or(border.label, |card| {
        border.label.clear_of(card.inflate(REACH), stage)
    });
    let transform = format!("scale({})", hundredths(view.ui.viewport.scale));
    Some(html! {
        <>
            <svg class="partition" aria-hidden="true">
                <path d={path(&border, &layout, card)} {transform} stroke-width={hundredths(2.0 * REACH)} onclick={&onclick} />
            </svg>
            <button type="button" class="button on-stage" style={centred(place, view)} aria-label={label} {title} {onclick}>{ text }</button>
        </>
    })
}

/// Returns the SVG path of the line, without the pieces that would take clicks away from a node or
/// its card.
fn path(border: &Border, layout: &Layout, card: Option<Rect>) -> String {
    let is_clear = |point: Point| {
        let nodes = layout.nodes.iter().map(|shape| shape.bounds());
        !nodes
            .chain(card)
            .any(|area| area.inflate(REACH).contains(point))
    };
    let mut path = String::new();
    for [from, to] in border.pieces.iter().filter(|piece| is_clear(piece[0])) {
        let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(|value| value.round() as i32);
        path += &format!("M{x1} {y1}L{x2} {y2}");
    }
    path
}
