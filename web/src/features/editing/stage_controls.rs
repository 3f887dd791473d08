//! The controls on the stage: the faults of the selected node, and heal on a partition's line.

use crate::widgets::{PageContext, inspect};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::edit::by_hand::{Intervention, Offer, in_effect, offers};
use quorumscope_model::geometry::{Point, Rect};
use quorumscope_model::scene::layout::Layout;
use quorumscope_model::scene::node_button;
use quorumscope_model::scene::partition::Border;
use quorumscope_model::text::hundredths;
use quorumscope_model::ui::{Panel, Target};
use quorumscope_model::view::View;
use quorumscope_model::view::mode::Appearance;
use quorumscope_model::visibility::Fact;
use yew::prelude::*;

/// The room for one of a node's buttons, and around all of them, in CSS pixels at the default text size.
const BUTTON_WIDTH: f32 = 112.0;
const BUTTON_HEIGHT: f32 = 36.0;
const PADDING: f32 = 4.0;
/// Half the width of the band along the line that takes clicks, in scene units.
const REACH: f32 = 7.0;

/// Whether the run can be changed, its faults are shown, and the pointer has no other job.
fn is_editable(view: &View) -> bool {
    let tools = &view.ui.tools;
    let is_drawing =
        tools.partitioning || tools.stroke.is_some_and(|stroke| stroke.from != stroke.to);
    view.ui.can_break() && !is_drawing
}

/// Centres an element on an area of the stage.
fn centred(area: Rect, view: &View) -> String {
    let scale = view.ui.viewport.scale;
    let x = hundredths(area.center().x * scale);
    let y = hundredths(area.center().y * scale);
    format!("left:{x}px;top:{y}px")
}

/// The faults of the selected node beside it, or their repairs, and the way to its details.
pub(super) fn node_faults(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    let Target::Node(node) = view.ui.selection.current.filter(|_| is_editable(view))? else {
        return None;
    };
    let mut all = view.world_for(Fact::GlobalState, |world| {
        offers(node, &view.scenario, Some(world))
    })?;
    if let Some(figure) = &view.figure {
        all.retain(|offer| !figure.is_moved_by(offer, &view.scenario));
    }
    // A lesson has its own tools, and needs the stage for its picture.
    let is_lesson = view.ui.place.study.is_some();
    if is_lesson {
        all.truncate(1);
    }
    if all.is_empty() || view.ui.tools.menu.is_some() {
        return None;
    }
    let is_inspected = view.ui.side.panel == Panel::Inspect && !view.ui.viewport.narrow;
    let has_details = !(is_lesson || is_inspected || !view.ui.mode.abilities().fills_window)
        && view.ui.offers(Panel::Inspect);
    let count = all.len() + usize::from(has_details);
    let columns = count.min(2);
    let rows = count.div_ceil(2);
    // The buttons grow with the text, and their place is found in scene units.
    let zoom = view.ui.viewport.scale / view.ui.viewport.text_scale;
    let size = (
        (columns as f32 * BUTTON_WIDTH + PADDING) / zoom,
        (rows as f32 * BUTTON_HEIGHT + PADDING) / zoom,
    );
    let place = node_button::place(node, size, &view.present, &view.layout())?;
    let style = format!("{};--columns:{columns}", centred(place, view));
    let button = |offer: Offer| {
        let act = context.act.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            act.emit(Change::ByHand(offer.intervention.clone()).into());
            // The buttons and the open card would cover the story. A keyboard keeps its place.
            let is_by_pointer = event.detail() > 0;
            if is_by_pointer && !is_lesson {
                act.emit(UiAction::Select(None).into());
            }
        });
        let class = classes!("button", offer.is_repair.then_some("strong"));
        html! { <button key={offer.fault} type="button" {class} title={offer.description} {onclick}>{ offer.title }</button> }
    };
    let is_in_the_way =
        view.clock.playing && view.ui.selection.collapsed == Some(Target::Node(node));
    let name = view.present.membership.name(node);
    let label = view
        .present
        .names()
        .sentence(&t!("Faults of {node}", node = name));
    Some(html! {
        <div class={classes!("node-faults", "on-stage", is_in_the_way.then_some("aside"))} role="group" aria-label={label} {style}>
            <>{ for all.into_iter().map(button) }</>
            if has_details { <button type="button" class="button bare" onclick={inspect(context)}>{ t!("Inspect") }</button> }
        </div>
    })
}

/// The line of a partition as a target for the pointer, and a button on it.
pub(super) fn heal(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    // In a figure it would be a second control, over the label that the still has.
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
    let transform = format!("scale({})", hundredths(view.ui.viewport.scale));
    Some(html! {
        <>
            <svg class="partition" aria-hidden="true">
                <path d={path(&border, &layout)} {transform} stroke-width={hundredths(2.0 * REACH)} onclick={&onclick} />
            </svg>
            <button type="button" class="button on-stage" style={centred(border.label, view)} aria-label={label} {title} {onclick}>{ text }</button>
        </>
    })
}

/// The pieces of the line as SVG, without those that would take a click from a node.
fn path(border: &Border, layout: &Layout) -> String {
    let is_clear = |point: Point| {
        let mut nodes = layout.nodes.iter();
        !nodes.any(|shape| shape.bounds().inflate(REACH).contains(point))
    };
    let mut path = String::new();
    for [from, to] in border.pieces.iter().filter(|piece| is_clear(piece[0])) {
        let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(|value| value.round() as i32);
        path += &format!("M{x1} {y1}L{x2} {y2}");
    }
    path
}
