//! Previews the instant under the pointer while it hovers over the scrubber, the slider of the
//! timeline.

use crate::widgets::PageContext;
use crate::widgets::timeline::instant;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventKind;
use quorumscope_model::view::View;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// How many events are scanned backwards for a narrated line or a message.
const DEPTH: usize = 2_000;
/// No preview is shown within this fraction of the timeline from the thumb.
const NEAR: f64 = 0.02;

/// Renders the preview bubble, which gives the time under the pointer, the protocol's phase at that
/// time, and what happens there.
pub(crate) fn preview(context: &PageContext) -> Html {
    let view = &context.view;
    let at = |part: f64| view.timeline.time_at(part);
    // An exercise does not reveal future events.
    let hovered = if view.ui.allows(Fact::Faults) {
        view.ui.timeline.hovered
    } else {
        None
    };
    // Show no preview near the current time, which the caption already describes.
    let now_fraction = view.timeline.fraction(view.present.now);
    let hovered = hovered.filter(|part| (part - now_fraction).abs() > NEAR);
    let fraction = hovered.unwrap_or_default();
    let (phase, text) = hovered
        .map(|fraction| around(view, at(fraction)))
        .unwrap_or_default();
    html! {
        <p class="bubble" style={format!("--at:{:.1}%", fraction * 100.0)} aria-hidden="true" hidden={hovered.is_none()}>
            <b>{ instant(at(fraction)) }</b>{ phase }<span>{ text }</span>
        </p>
    }
}

/// Returns the phase and the narration at the time `at`. The phase is the kind and round of the
/// last message that was delivered or dropped.
fn around(view: &View, at: Time) -> (String, String) {
    view.events(|events| {
        let transit = events
            .back_from(at)
            .take(DEPTH)
            .find_map(|event| match event.kind {
                EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => Some(transit),
                _ => None,
            });
        let phase = transit.map(|transit| {
            let kind = view
                .present
                .kinds
                .get(usize::from(transit.kind))
                .map_or("", |kind| t(kind.title));
            let round = view.present.spec.words.round;
            let round = round.map(|round| format!(" · {} {}", t(round), transit.label.view));
            format!(" {kind}{}", round.unwrap_or_default())
        });
        let line = events
            .back_from(at)
            .take(DEPTH)
            .find_map(|event| events.narrate(event, view.ui.level()));
        (
            phase.unwrap_or_default(),
            line.map_or_else(String::new, |line| {
                view.present.names().sentence(&line.text)
            }),
        )
    })
}
