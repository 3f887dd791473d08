//! The caption under the stage, and the hint of the active tool.

use super::transport::instant;
use crate::action::{History, UiAction};
use crate::browser::icons::icon;
use crate::components::PageContext;
use crate::components::widgets::icon_button;
use crate::edit::setup::sampled_mean;
use crate::geometry::Stroke;
use crate::narration::narrator::Tone;
use crate::narration::ongoing;
use crate::run::phases::Progress;
use crate::scene::cut;
use crate::view::View;
use quorumscope_core::analysis::overview::Occurs;
use quorumscope_core::engine::check::verdict::stall_so_far;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::workload::REQUESTS;
use quorumscope_core::systems::comparison::short_title;
use quorumscope_core::t;
use yew::prelude::*;

/// The caption.
pub fn caption(context: &PageContext) -> Html {
    let current = current(&context.view);
    let line = context
        .view
        .caption
        .as_deref()
        .filter(|_| current.is_none());
    let bad = line.is_some_and(|line| line.tone == Tone::Violation);
    let when = line.map(|line| instant(line.last.1));
    let text = match (line, current) {
        (Some(line), _) => line.text.clone(),
        (_, Some(current)) => current,
        _ if context.view.present.events == 0 => opening(&context.view),
        _ if context.view.present.flights.is_empty() => t!("The nodes are waiting.").into(),
        _ => t!("Messages are in flight.").into(),
    };
    let why = line.and_then(|line| line.why.clone()).unwrap_or_default();
    let mut phases = context.view.phases.iter();
    let mechanism = phases
        .find(|it| it.progress == Progress::Current && it.phase.occurs != Occurs::Always && !bad);
    let harmless = context
        .view
        .harmless
        .as_ref()
        .filter(|one| one.recent && !bad);
    let effect = stalled(&context.view).or_else(|| harmless.map(|one| one.explanation.to_string()));
    let why = if effect.is_some() { String::new() } else { why };
    // When two systems or a lesson's two runs are compared, name the one that the caption
    // describes.
    let spec = context.view.present.spec;
    let two = (context.view.comparison.as_ref()).is_some_and(|other| other.present.spec != spec);
    let study = context
        .view
        .ui
        .study
        .as_ref()
        .filter(|_| context.view.comparison.is_some());
    let subject = study
        .map(|it| &*it.runs.labels[0])
        .or(two.then(|| short_title(spec)));
    let mechanism = mechanism.filter(|_| subject.is_none());
    let text = match subject.filter(|_| context.view.caption.is_some()) {
        Some(subject) => format!("{subject}: {text}"),
        None => text,
    };
    html! {
        <p class={classes!("caption", bad.then_some("bad"))}>
            <span class="when">{ when.unwrap_or_default() }</span>
            <span class="lines">
                <span class="says">{ mechanism.map(|it| html! { <b>{ t(it.phase.title) }{ ": " }</b> }) }{ text }<span class="why" hidden={why.is_empty()}>{ format!(" {why}") }</span></span>
                <span class="effect" hidden={effect.is_none()}>{ effect }</span>
            </span>
            <button type="button" class="button" hidden={!context.view.caption_is_edit} onclick={context.on(History::Undo)}>{ icon("undo") }{ t!("Undo") }</button>
        </p>
    }
}

/// Describes the current activity, if the last narrated line is out of date.
fn current(view: &View) -> Option<String> {
    /// A line is out of date after this many message delays.
    const DELAYS: u64 = 4;
    let (line, present) = (view.caption.as_deref()?, &view.present);
    let is_held = view.clock.playing && matches!(line.tone, Tone::Violation | Tone::Action);
    let is_old = present.now.since(line.last.1).0 > DELAYS * sampled_mean(&view.scenario.latency).0;
    if !is_old || is_held || !view.is_global_view() {
        return None;
    }
    let timeout = || {
        view.reader
            .event_log(|log| ongoing::next_timeout(log, present))
    };
    ongoing::in_flight(present).or_else(|| timeout().filter(|_| !view.ui.hides_future()))
}

/// Describes the stall that ended the run, if any; only in the global view.
fn stalled(view: &View) -> Option<String> {
    let open = view.is_over() && !view.ui.hides_future() && view.ui.selection.viewpoint.is_none();
    Some(
        open.then(|| view.reader.with_world(stall_so_far))??
            .description(),
    )
}

/// The caption before the first event.
fn opening(view: &View) -> String {
    let scenario = &view.scenario;
    let mut actions = scenario.script.iter().map(|action| action.fault.name);
    let requests = scenario.workload.number(REQUESTS.name).unwrap_or(0) > 0
        || actions.any(|name| matches!(name, "request" | "read" | "write"));
    let mut roles = view.present.membership.role_ranges();
    let client = roles.find(|(role, nodes)| requests && role.asks && !nodes.is_empty());
    client.map_or_else(
        || t!("Press play.").into(),
        |(role, _)| {
            t!(
                "Press play: a {role} is about to send a request.",
                role = role.noun()
            )
        },
    )
}

/// The hint for the partition tool, or for a drag from a node.
pub fn hint(context: &PageContext) -> Html {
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
    let node = |point| layout.node_at(point).map(|(index, _)| NodeId(index as u16));
    match (node(stroke.from), node(stroke.to)) {
        (Some(from), Some(to)) if from != to => {
            let (from, to) = (view.short_name(from), view.short_name(to));
            t!("Link {from} – {to}: release to select it.", from, to)
        }
        _ => t!("Drag to another node to select the link between the two.").into(),
    }
}
