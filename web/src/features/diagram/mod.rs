//! The space-time diagram, which has a line for each node and an arrow for each message.
//!
//! The scene crate draws the diagram. This module owns the canvases for the main run and for a
//! lesson's second run, paints them, and turns the mouse wheel into zooming and panning.

mod lanes;

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::{PageContext, second_run};
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_model::action::{Action, Pointer};
use quorumscope_model::state::features::diagram::{Diagram, scene};
use quorumscope_model::state::pictures;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::BottomPanel;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Diagram)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Bottom).then(|| diagrams(context))
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        // The page normally measures its scale on the stage. A figure without a stage must set the
        // scale here, or presses would miss their targets when the text is enlarged.
        if state.ui.mode.is_figure_without_stage() {
            state.ui.viewport.text_scale = theme.scale;
            state.ui.viewport.scale = theme.scale;
        }
        let version = pictures::diagram_version(state);
        let now = state.track.session.now();
        CANVASES.with_borrow_mut(|[first, second]| {
            // Remember the main diagram's width and scene for the model.
            let built = first.show(version, theme, &mut |size| {
                state.pictures.diagram_width = size.0;
                scene(state, size)
            });
            if let Some(scene) = built {
                state.pictures.diagram = scene;
            }
            second.show(version, theme, &mut |size| {
                let run = state.compared.second_mut();
                run.map(|run| run.diagram(&state.ui, now, size))
                    .unwrap_or_default()
            });
        });
    }
}

thread_local! {
    /// The canvases of the main run and of a lesson's second run.
    static CANVASES: RefCell<[Surface; 2]> = RefCell::default();
}

fn diagrams(context: &PageContext) -> Html {
    let [first, second] =
        CANVASES.with_borrow(|surfaces| surfaces.each_ref().map(|surface| surface.node.clone()));
    let other = first_label(context).and(context.view.comparison.as_ref());
    let second = other.map(|run| second_run::picture(run, second, t!("Space-time diagram").into()));
    second_run::after(diagram(context, &first), second)
}

/// Returns the caption of the first run, if the diagrams of a lesson's two runs are shown.
fn first_label(context: &PageContext) -> Option<String> {
    let ui = &context.view.ui;
    let shows_both = context.view.comparison.is_some() && ui.bottom.panel == BottomPanel::SpaceTime;
    let study = ui.place.study.as_ref().filter(|_| shows_both)?;
    Some(study.runs.labels[0].to_string())
}

/// Renders the main run's canvas, with a description for screen readers.
fn diagram(context: &PageContext, canvas: &NodeRef) -> Html {
    let [from, to] = context.view.diagram_range();
    let act = context.act.clone();
    let onwheel = Callback::from(move |event: WheelEvent| {
        let width = event
            .target_unchecked_into::<web_sys::HtmlCanvasElement>()
            .client_width();
        act.emit(wheel_action(&event, f64::from(width.max(1))));
    });
    // Over a figure, the wheel scrolls the host page.
    let onwheel = (context.view.ui.mode.abilities().has_timeline).then_some(onwheel);
    let ms = |micros: f64| decimal(micros / 1000.0, 3);
    let description = t!(
        "Space-time diagram from {from} to {to} milliseconds: a line for each node, an arrow for \
            each message. The event log gives the same events as text.",
        from = ms(from),
        to = ms(to)
    );
    html! {
        <div class="spacetime" hidden={!context.view.ui.bottom.panel.has(BottomPanel::SpaceTime) || context.view.is_aligned()}>
            if let Some(label) = first_label(context) { <b>{ label }</b> }
            <canvas ref={canvas.clone()} data-picture="diagram" {onwheel} role="img" aria-label={description}></canvas>
            { lanes::buttons(context) }
        </div>
    }
}

/// Converts a wheel event to an action. The vertical wheel zooms around the pointer, and the
/// horizontal wheel or Shift pans.
fn wheel_action(event: &WheelEvent, width: f64) -> Action {
    event.prevent_default();
    let across = event.delta_x();
    let down = event.delta_y();
    if across.abs() > down.abs() {
        return Action::Pointer(Pointer::Pan(across / width));
    }
    if event.shift_key() {
        return Action::Pointer(Pointer::Pan(down / width));
    }
    let factor = if down > 0.0 { 1.2 } else { 1.0 / 1.2 };
    Action::Pointer(Pointer::Zoom(factor, Some(event.offset_x() as f32)))
}
