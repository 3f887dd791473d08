//! Renders the scrubber, a timeline of the run computed so far with ticks for notable events.
//!
//! The scrubber is a range input on top of SVG pictures of the track and the ticks. The timeline
//! compresses long lulls, so positions are converted to times through it.

use crate::browser::icons::tick_shape;
use crate::widgets::PageContext;
use crate::widgets::timeline::{THUMB, x};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Navigation, Pointer};
use quorumscope_session::marks::{Tick, TickKind, spaced};
use quorumscope_session::timeline::Timeline;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use web_sys::{HtmlInputElement, PointerEvent};
use yew::prelude::*;

/// The number of slider positions.
const RESOLUTION: f64 = 10_000.0;
/// With more view-change markers than this, some are omitted so that they do not merge into a bar.
const MAX_FLAGS: usize = 16;
/// The minimum distance between two view-change flags, as a fraction of the timeline. Closer flags
/// would overlap.
const MIN_GAP: f64 = 0.025;
/// With more ticks than this, response ticks move below the track so as not to hide it.
const DENSE_TICKS: usize = 80;
/// An iframe narrower than this many pixels has a short timeline.
const NARROW: f32 = 480.0;
/// The minimum distance between markers on a short timeline, as a fraction of its length.
const SHORT_GAP: f64 = 0.14;

/// Renders the scrubber, with the handles of the script's actions.
pub(super) fn scrubber(context: &PageContext, action_handles: Html) -> Html {
    let view = &context.view;
    let part = |at: Time| view.timeline.fraction(at);
    let act = context.act.clone();
    let timeline = view.timeline.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        let at = timeline.time_at(input.value_as_number() / RESOLUTION);
        act.emit(Action::Navigation(Navigation::Seek(at)));
    });
    let onpointermove = {
        let act = context.act.clone();
        Callback::from(move |event: PointerEvent| {
            let input = event.target_unchecked_into::<HtmlInputElement>();
            let width = f64::from(input.client_width()) - 2.0 * THUMB;
            let fraction = (f64::from(event.offset_x()) - THUMB) / width.max(1.0);
            act.emit(Action::Pointer(Pointer::Hover(Some(
                fraction.clamp(0.0, 1.0),
            ))));
        })
    };
    let leave = context.on::<PointerEvent>(Pointer::Hover(None));
    let is_short = !view.ui.mode.abilities().fills_window
        && view.ui.viewport.stage.0 * view.ui.viewport.scale < NARROW;
    let now = part(view.present.now);
    let span = |class: &'static str, from: f64, to: f64| {
        let style = format!("x:{};width:calc({:.5} * (100% - 16px))", x(from), to - from);
        html! { <rect {class} {style} y="16" height="4" rx="2" /> }
    };
    let (from, to) = view.ui.timeline.loop_range;
    let has_no_loop = from.is_none() && to.is_none();
    let from = from.map_or(0.0, part);
    let to = to.map_or(1.0, part);
    html! {
        <div class="scrub">
            <svg aria-hidden="true">
                { span("track", 0.0, 1.0) }
                { span("gone", 0.0, now) }
                <rect class="round" hidden={has_no_loop} style={format!("x:{};width:calc({:.5} * (100% - 16px))", x(from), to - from)} y="5" height="26" rx="3" />
            </svg>
            if view.ui.allows(Fact::OtherNodes) { <Ticks ticks={view.ticks.clone()} timeline={view.timeline.clone()} {is_short} /> }
            <input type="range" min="0" max={RESOLUTION.to_string()} step="1" aria-label={t!("Instant")} aria-valuetext={view.present.now.to_string()}
                value={(now * RESOLUTION).round().to_string()} {oninput} {onpointermove} onpointerleave={leave} />
            { action_handles }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct TicksProps {
    ticks: Rc<[Tick]>,
    timeline: Timeline,
    is_short: bool,
}

/// Renders the ticks. This is a separate component, so that playback does not render the ticks
/// again in each frame. The many response ticks share one SVG path.
#[component]
fn Ticks(
    TicksProps {
        ticks,
        timeline,
        is_short,
    }: &TicksProps,
) -> Html {
    let mut responses = String::new();
    let mut others = Vec::new();
    let stroke = if *is_short || ticks.len() > DENSE_TICKS {
        "24v3"
    } else {
        "10v16"
    };
    let flag_count = ticks
        .iter()
        .filter(|(_, kind)| *kind == TickKind::Round)
        .count();
    let mut next_flag = 0.0;
    let mut compressed = String::new();
    let position = |at| (timeline.fraction(at) * RESOLUTION).round() as u32;
    // Each compressed lull gets a line along the track, and a marker at its middle.
    let mut markers = Vec::new();
    for lull in timeline.breaks() {
        compressed += &format!("M{} 18H{}", position(lull.from), position(lull.to));
        markers.push((Time(lull.from.0.midpoint(lull.to.0)), TickKind::Skip));
    }
    markers.extend(ticks.iter());
    if *is_short {
        markers = spaced(&markers, timeline, SHORT_GAP);
    }
    for (at, kind) in markers {
        let fraction = timeline.fraction(at);
        if kind == TickKind::Response {
            responses += &format!("M{} {stroke}", position(at));
        } else {
            // A flag that is too close to the previous flag is left out.
            match kind {
                TickKind::Round if fraction < next_flag => continue,
                TickKind::Round if flag_count > MAX_FLAGS => {
                    next_flag = fraction + 1.0 / MAX_FLAGS as f64;
                }
                TickKind::Round => next_flag = fraction + MIN_GAP,
                _ => {}
            }
            let style = format!("transform:translateX({})", x(fraction));
            others.push(
                html! { <path class={classes!("tick", kind.class())} {style} d={tick_shape(kind)} /> },
            );
        }
    }
    html! {
        <>
            <svg class="stretched" aria-hidden="true" viewBox={format!("0 0 {RESOLUTION} 36")} preserveAspectRatio="none">
                <path class="compressed" d={compressed} />
                if !responses.is_empty() { <path class="tick answer" d={responses} /> }
            </svg>
            <svg aria-hidden="true">{ for others }</svg>
        </>
    }
}
