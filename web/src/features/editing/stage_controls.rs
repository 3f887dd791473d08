//! The controls on the stage: crash and restart at the selected node, and heal on a partition's line.

use crate::widgets::PageContext;
use quorumscope_core::t;
use quorumscope_model::action::Change;
use quorumscope_model::geometry::{Point, Rect};
use quorumscope_model::scene::layout::Layout;
use quorumscope_model::scene::node_button;
use quorumscope_model::scene::partition::Border;
use quorumscope_model::text::hundredths;
use quorumscope_model::ui::Target;
use quorumscope_model::view::View;
use quorumscope_model::visibility::Fact;
use serde_json::json;
use yew::prelude::*;

/// The room for a node's button, in CSS pixels at the default text size.
const BUTTON: (f32, f32) = (76.0, 32.0);
/// Half the width of the band along the line that takes clicks, in scene units.
const REACH: f32 = 7.0;

/// Whether the run can be changed, its faults are shown, and the pointer has no other job.
fn is_editable(view: &View) -> bool {
    let (mode, tools) = (&view.ui.mode, &view.ui.tools);
    let is_drawing = tools.partitioning || tools.stroke.is_some_and(|it| it.from != it.to);
    !(mode.embed || mode.locked || is_drawing) && view.ui.allows(Fact::GlobalState)
}

/// Centres an element on an area of the stage.
fn centred(area: Rect, view: &View) -> String {
    let [x, y] =
        [area.center().x, area.center().y].map(|it| hundredths(it * view.ui.viewport.scale));
    format!("left:{x}px;top:{y}px")
}

/// The button that crashes the selected node, or restarts it if it is down.
pub(super) fn crash_or_restart(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    let Target::Node(node) = view.ui.selection.current.filter(|_| is_editable(view))? else {
        return None;
    };
    // A service cannot crash.
    let actor = view.present.actors.get(node.index());
    let actor = actor.filter(|_| node.0 < view.scenario.total_nodes())?;
    let (fault, text, label) = match actor.status.up {
        true => ("crash", t!("Crash"), t!("Crash the selected node")),
        false => ("restart", t!("Restart"), t!("Restart the selected node")),
    };
    let zoom = view.ui.viewport.scale / view.ui.viewport.text_scale;
    let size = (BUTTON.0 / zoom, BUTTON.1 / zoom);
    let style = centred(
        node_button::place(node, size, &view.present, &view.layout())?,
        view,
    );
    let onclick = context.on(Change::Inject(json!({ "do": fault, "node": node.0 })));
    Some(
        html! { <button type="button" class="button on-stage" {style} aria-label={label} {onclick}>{ text }</button> },
    )
}

/// The line of a partition as a target for the pointer, and a button on it.
pub(super) fn heal(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    let layout = (is_editable(view) && view.present.is_partitioned()).then(|| view.layout())?;
    let border = Border::of(&view.present, &layout)?;
    let onclick: Callback<MouseEvent> = context.on(Change::Inject(json!({ "do": "heal" })));
    let (label, title) = (
        t!("Heal partition"),
        t!("Ends every partition, loss and delay."),
    );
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
        !nodes.any(|it| it.bounds().inflate(REACH).contains(point))
    };
    let mut path = String::new();
    for [from, to] in border.pieces.iter().filter(|it| is_clear(it[0])) {
        let [a, b, c, d] = [from.x, from.y, to.x, to.y].map(|it| it.round() as i32);
        path += &format!("M{a} {b}L{c} {d}");
    }
    path
}
