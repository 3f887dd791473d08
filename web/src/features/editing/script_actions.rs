//! Shows each action of the script as a handle on the timeline, which can be moved in time by
//! dragging or with the arrow keys.
//!
//! While a handle is dragged, only the handle moves. The scenario is edited when the handle is
//! released.

use crate::widgets::PageContext;
use crate::widgets::timeline::{THUMB, instant, x};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Edit, Navigation, Pointer, UiAction};
use quorumscope_model::edit::setup::with_action_at;
use quorumscope_model::ui::Panel;
use quorumscope_session::visibility::Fact;
use web_sys::Element;
use yew::prelude::*;

/// The most actions that get handles. The handles of a longer script would be too dense to grab.
const MAX_HANDLES: usize = 40;
/// How far an arrow key and a page key move an action.
const STEP: Span = Span::from_ms(10);
const PAGE_STEP: Span = Span::from_ms(100);

/// The index and current time of the action being dragged.
type DraggedAction = (usize, Time);

/// A drag handle for each script action.
#[component]
pub(crate) fn ScriptActions(context: &PageContext) -> Html {
    let dragged = use_state(|| None::<DraggedAction>);
    let view = &context.view;
    let read_only = !view.ui.mode.offers_editors() || !view.ui.allows(Fact::GlobalState);
    let script = &view.scenario.script;
    // The script of an unchanged preset has handles only while the Faults panel is open.
    let is_unchanged_preset = view.preset.is_some() && view.ui.side.panel != Panel::Faults;
    let shown = if read_only || is_unchanged_preset || script.len() > MAX_HANDLES {
        &[][..]
    } else {
        script.as_slice()
    };
    let narrator = view.narrator();
    let handle = |(index, action): (usize, &quorumscope_engine::fault::FaultInjection)| {
        let drag = dragged.filter(|(dragged_index, _)| *dragged_index == index);
        let at = drag.map_or(action.at, |(_, at)| at);
        // A node reference such as `leader` is resolved only once the action has begun.
        let label = if drag.is_some() || action.at > view.present.now {
            narrator.describe_action(&action.unbound())
        } else {
            narrator.describe_action(action)
        };
        let position = format!("left:{}", x(view.timeline.fraction(at)));
        html! {
            <button key={index.to_string()} type="button" role="slider" class={classes!("handle", drag.map(|_| "pulled"))} style={position}
                aria-label={label.clone()} title={format!("{label} {}", t!("Drag it to another time."))} aria-valuemin="0" aria-valuemax={format!("{:.0}", view.timeline.end().max(at).ms())}
                aria-valuenow={format!("{:.0}", at.ms())} aria-valuetext={instant(at)}
                onpointerdown={capture_pointer()} onpointermove={on_drag(context, index, &dragged)} onpointerup={on_release(context, action.at, &dragged)}
                onkeydown={on_key(context, index, action.at)} onblur={context.on::<FocusEvent>(UiAction::LeaveField)}></button>
        }
    };
    html! { <div class="orders" hidden={shown.is_empty()}>{ for shown.iter().enumerate().map(handle) }</div> }
}

fn capture_pointer() -> Callback<PointerEvent> {
    Callback::from(|event: PointerEvent| {
        let handle = event.target_unchecked_into::<Element>();
        let _ = handle.set_pointer_capture(event.pointer_id());
    })
}

/// Returns a handler that moves the dragged handle with the pointer, in whole milliseconds.
fn on_drag(
    context: &PageContext,
    index: usize,
    dragged: &UseStateHandle<Option<DraggedAction>>,
) -> Callback<PointerEvent> {
    let act = context.act.clone();
    let dragged = dragged.clone();
    let timeline = context.view.timeline.clone();
    Callback::from(move |event: PointerEvent| {
        let handle = event.target_unchecked_into::<Element>();
        let Some(track) = handle.closest(".scrub").ok().flatten() else {
            return;
        };
        if event.buttons() != 0 {
            let track = track.get_bounding_client_rect();
            // The timeline is inset by `THUMB` at each end of the track.
            let offset = f64::from(event.client_x()) - track.left() - THUMB;
            let fraction = (offset / (track.width() - 2.0 * THUMB).max(1.0)).clamp(0.0, 1.0);
            dragged.set(Some((
                index,
                Time(timeline.time_at(fraction).ms().round() as u64 * 1000),
            )));
            act.emit(Action::Pointer(Pointer::Hover(Some(fraction))));
        }
    })
}

/// Moves the action to where it was dropped; a click without a drag seeks to it.
fn on_release(
    context: &PageContext,
    at: Time,
    dragged: &UseStateHandle<Option<DraggedAction>>,
) -> Callback<PointerEvent> {
    let act = context.act.clone();
    let dragged = dragged.clone();
    Callback::from(move |_| {
        act.emit(match *dragged {
            Some((index, to)) => move_action(index, to),
            None => Action::Navigation(Navigation::Seek(at)),
        });
        act.emit(Action::Ui(UiAction::LeaveField));
        act.emit(Action::Pointer(Pointer::Hover(None)));
        dragged.set(None);
    })
}

fn on_key(context: &PageContext, index: usize, at: Time) -> Callback<KeyboardEvent> {
    let act = context.act.clone();
    Callback::from(move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" => at + STEP,
            "ArrowLeft" | "ArrowDown" => Time(at.0.saturating_sub(STEP.0)),
            "PageUp" => at + PAGE_STEP,
            "PageDown" => Time(at.0.saturating_sub(PAGE_STEP.0)),
            "Home" => Time::ZERO,
            "Enter" | " " => return act.emit(Action::Navigation(Navigation::Seek(at))),
            _ => return,
        };
        event.prevent_default();
        act.emit(move_action(index, to));
    })
}

/// Reschedules an action; consecutive moves are one undo step.
fn move_action(index: usize, to: Time) -> Action {
    let edit = Edit::standalone(move |scenario| with_action_at(scenario, index, to));
    Action::Edit(edit.grouped(&format!("order-{index}")))
}
