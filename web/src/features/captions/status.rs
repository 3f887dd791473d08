//! The status line: the hint of the active tool, and the chip that names the selection.

use crate::widgets::{PageContext, icon_button, inspect};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::{Panel, Part};
use quorumscope_model::view::View;
use quorumscope_scene::cut;
use quorumscope_scene::geometry::Stroke;
use quorumscope_scene::node_button::free_place;
use quorumscope_scene::text::hundredths;
use quorumscope_session::target::Target;
use yew::prelude::*;

/// Renders the hint for the partition tool, or for a drag from a node.
pub(crate) fn hint(context: &PageContext) -> Html {
    let text = stroke_hint(&context.view);
    let cancel = context.view.ui.tools.partitioning.then(|| {
        icon_button(
            "cross",
            t!("Cancel"),
            false,
            context.on(UiAction::PartitionTool(false)),
        )
    });
    html! { <p class="hint" hidden={text.is_none()}>{ text.unwrap_or_default() }{ cancel }</p> }
}

/// Renders the hint that nodes can be broken, in a free place on the stage, until the visitor has
/// broken one.
pub(crate) fn first_hint(context: &PageContext) -> Html {
    /// The hint's width and height in CSS pixels, at the default text size.
    const SIZE: (f32, f32) = (120.0, 32.0);
    let view = &context.view;
    let viewport = &context.view.ui.viewport;
    // The hint grows with the text, so its size is converted to scene units to find a free place.
    let zoom = viewport.scale / viewport.text_scale;
    let has_motion = view.clock.playing
        || view
            .present
            .in_flight_by_kind
            .iter()
            .any(|count| *count > 0);
    let size = (SIZE.0 / zoom, SIZE.1 / zoom);
    let place = || free_place(size, &view.present, &view.layout(), has_motion);
    let style = view.hints_at_breaking().then(place).flatten().map(|place| {
        let [x, y] = [place.x, place.y].map(|coordinate| hundredths(coordinate * viewport.scale));
        format!("left:{x}px;top:{y}px")
    });
    let text = style
        .as_ref()
        .map(|_| t!("Click or tap a node to break it."));
    html! { <p class="first-hint" hidden={text.is_none()} {style}>{ text }</p> }
}

/// Describes the effect of the stroke being drawn.
fn stroke_hint(view: &View) -> Option<String> {
    let stroke = view.ui.tools.stroke;
    if !view.ui.tools.partitioning && stroke.is_none() {
        return None;
    }
    if let Some(stroke) = stroke.filter(|stroke| stroke.from_node) {
        return Some(link_drag_hint(view, stroke));
    }
    let sides = stroke.and_then(|stroke| cut::sides(stroke, &view.layout()));
    let membership = &view.present.membership;
    Some(sides.map_or_else(
        || {
            t!(
                "Draw a line between the {nodes} to partition the network.",
                nodes = membership.serving().1
            )
        },
        |sides| {
            t!(
                "{sides}. Release to create the partition.",
                sides = cut::describe(&sides, membership)
            )
        },
    ))
}

/// Describes the link that a drag from a node would select.
fn link_drag_hint(view: &View, stroke: Stroke) -> String {
    let layout = view.layout();
    match (layout.node_at(stroke.from), layout.node_at(stroke.to)) {
        (Some(from), Some(to)) if from != to => {
            let from = view.short_name(from);
            let to = view.short_name(to);
            t!("Link {from} – {to}: release to select it.", from, to)
        }
        _ => t!("Drag to another node to select the link between the two.").into(),
    }
}

/// Renders the chip that names the selected or hovered item, with buttons to open its menu, inspect
/// it and deselect it.
pub(crate) fn chip(context: &PageContext) -> Html {
    let view = &context.view;
    let hovered = view.ui.selection.hovered;
    let chosen = view.ui.selection.current;
    // A lesson's reply already names the event that it highlights.
    let study = view.ui.place.study.as_ref();
    let evidence = study.and_then(|study| study.explained_outcome()?.evidence);
    let lesson_highlight = evidence
        .filter(|evidence| evidence.run == 0)
        .map(|evidence| Target::Event(evidence.event));
    let chosen = chosen.filter(|target| Some(*target) != lesson_highlight);
    let shown = hovered.or(chosen);
    let shows_selection = chosen.is_some() && shown == chosen;
    // A node needs no button for its menu, because a click on the node opens the menu.
    let has_actions = view.ui.mode.offers_editors()
        && !matches!(view.fault_target(), None | Some(Target::Node(_)));
    let is_drawing = view.ui.tools.partitioning || view.ui.tools.stroke.is_some();
    // An open inspector needs no button, unless a narrow layout puts it far below.
    let is_inspector_visible = view.ui.side.panel == Panel::Inspect && !view.ui.viewport.narrow;
    let can_inspect = shows_selection
        && !is_inspector_visible
        && view.ui.mode.abilities().fills_window
        && !view.ui.mode.hidden.contains(&Part::SideTab(Panel::Inspect));
    let label = match shown {
        Some(Target::Event(_)) => t!("Why?"),
        _ => t!("Inspect"),
    };
    html! {
        <div class={classes!("chip", chosen.map(|_| "selected"))} hidden={shown.is_none() || is_drawing}>
            <span class="what">{ shown.map(|target| view.target_label(target)).unwrap_or_default() }</span>
            <button type="button" class="button" hidden={!shows_selection || !has_actions} aria-haspopup="menu"
                aria-expanded={view.ui.tools.menu.is_some().to_string()} onclick={context.on(UiAction::MenuHere(None))}>{ t!("Actions…") }</button>
            <button type="button" class="button" hidden={!can_inspect} onclick={inspect(context)}>{ label }</button>
            <span hidden={!shows_selection}>{ icon_button("cross", t!("Clear selection"), false, context.on(UiAction::Select(None))) }</span>
        </div>
    }
}
