//! Renders the playback controls: play, step, the scrubber and the speed.

mod options;
mod scrubber;

use crate::browser::icons::icon;
use crate::features::{Slot, loader};
use crate::widgets::timeline::instant;
use crate::widgets::{PageContext, home_link, icon_button};
use quorumscope_engine::t;
use quorumscope_model::action::Navigation;
use quorumscope_model::action::commands::STEP_UNITS;
use quorumscope_model::view::View;
use quorumscope_session::step::StepDirection;
use scrubber::scrubber;
use yew::prelude::*;

/// Renders the playback controls. `action_handles` are the handles of the script's actions, which
/// lie on the scrubber.
pub(crate) fn transport(context: &PageContext, action_handles: Html) -> Html {
    let view = &context.view;
    let clock = view.clock;
    let (label, title) = if clock.playing {
        (t!("Pause"), t!("Pause (space)"))
    } else {
        (t!("Play"), t!("Play (space)"))
    };
    // An embedded page with sliders has the step buttons in the menu instead.
    let [back, forward] = if view.ui.mode.has_sliders {
        Default::default()
    } else {
        step_buttons(context)
    };
    html! {
        <section class="transport" aria-label={t!("Time")}>
            <div class="buttons">
                { back }
                <button type="button" class="button strong icon play" data-steady="play" aria-label={label} {title} onclick={context.on(Navigation::Toggle)}>
                    { icon(if clock.playing { "pause" } else { "play" }) }
                </button>
                { forward }
            </div>
            { scrubber(context, action_handles) }
            <p class="clock">
                <b>{ instant(view.present.now) }</b>
                { clock_note(&context.view) }
            </p>
            { options::options(context) }
            { home(context) }
        </section>
    }
}

/// Renders the buttons that step back and forward.
fn step_buttons(context: &PageContext) -> [Html; 2] {
    let unit = context.view.ui.timeline.step_unit;
    let present = &context.view.present;
    let [back, forward] = STEP_UNITS
        .iter()
        .find(|(which, ..)| *which == unit)
        .map_or([""; 2], |(.., steps)| steps.map(t));
    let step = |direction| context.on(Navigation::Step(unit, direction, 1));
    [
        icon_button("back", back, present.events == 0, step(StepDirection::Back)),
        icon_button("on", forward, present.ended, step(StepDirection::Forward)),
    ]
}

/// Renders the link that opens an embedded lesson or run as a full page.
fn home(context: &PageContext) -> Html {
    let view = &context.view;
    match view.ui.place.study {
        Some(_) => loader::fill(Slot::Home, context),
        None => home_link(&view.place_link),
    }
}

/// Renders the note beside the clock, which gives the run's length or the status of playback.
fn clock_note(view: &View) -> Html {
    let clock = view.clock;
    let (text, why) = if clock.busy {
        (t!("computing…").into(), None)
    } else if clock
        .repeats_from
        .is_some_and(|rest| view.present.now >= rest && !view.is_out_of_time())
    {
        let why = t!("For the rest of the run, nodes only repeat earlier messages");
        (t!("repeating").into(), Some(why))
    } else if clock.fast_forwarding {
        let why = t!("Idle time and the middle of a long run pass quickly");
        (t!("skipping ahead").into(), Some(why))
    } else if clock.is_adjusted && clock.playing {
        let why = t!("The speed has changed, so that the run can be followed at this latency");
        let text = if clock.speed > clock.normal_speed {
            t!("sped up")
        } else {
            t!("slowed")
        };
        // Unlike the other notes, this one stays in a small frame.
        return html! { <><br /><small title={why}>{ text }</small></> };
    } else if !clock.complete && clock.horizon.0 == 0 {
        (String::new(), None)
    } else {
        let unknown = if clock.complete { "" } else { "…" };
        (t!("of {end}", end = instant(clock.horizon)) + unknown, None)
    };
    html! { <span title={why}>{ " " }{ text }</span> }
}
