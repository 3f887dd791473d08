//! Renders the menu of the playback controls, which sets the speed, the unit of a step, and loops.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use crate::widgets::dropdown::{self, Dropdown};
use quorumscope_engine::t;
use quorumscope_model::action::commands::{self, STEP_UNITS};
use quorumscope_model::action::{Action, Pacing, UiAction};
use quorumscope_model::ui::Part;
use quorumscope_session::playback::{Pace, RATES, SPEEDS, format_speed, from_slider, to_slider};
use quorumscope_session::step::StepUnit;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The multiples of the normal speed that have a button.
const FACTORS: [f64; 5] = [0.25, 0.5, 1.0, 2.0, 4.0];

/// Renders the menu. The menu's button shows the speed, unless the page has sliders or hides the
/// speed.
pub(super) fn options(context: &PageContext) -> Html {
    let clock = context.view.clock;
    let speed = match clock.pace {
        Pace::Steady => format!("{}×", format_speed(clock.speed / clock.normal_speed)),
        Pace::Events => format!("{}/s", format_speed(clock.rate)),
    };
    let mode = &context.view.ui.mode;
    let (label, face) = if mode.has_sliders || mode.hidden.contains(&Part::Speed) {
        (t!("Playback options").into(), icon("more"))
    } else {
        (
            t!("{speed}: speed and playback options", speed),
            html! { speed },
        )
    };
    html! { <Dropdown class="playback-options" {label} {face} contents={dropdown::contents(context, contents)} /> }
}

fn contents(context: &PageContext) -> Html {
    html! { <>{ speed(context) }{ units(context) }{ dropdown::items(context, commands::playback(&context.view)) }</> }
}

/// Renders a button that sets the speed to a multiple of the normal speed.
fn factor_button(context: &PageContext, factor: f64) -> Html {
    let clock = context.view.clock;
    let speed = factor * clock.normal_speed;
    let is_set = clock.pace == Pace::Steady && (clock.speed / speed - 1.0).abs() < 0.01;
    let onclick = context.on_all(vec![
        Pacing::SetPace(Pace::Steady).into(),
        Pacing::Speed(speed).into(),
    ]);
    html! { <button type="button" class="button" aria-pressed={is_set.to_string()} {onclick}>{ format!("{}×", format_speed(factor)) }</button> }
}

/// Renders the buttons and the logarithmic slider for the speed, or for the rate if playback is
/// paced by events.
fn speed(context: &PageContext) -> Html {
    let clock = context.view.clock;
    let by_events = clock.pace == Pace::Events;
    let (value, range) = if by_events {
        (clock.rate, RATES)
    } else {
        (clock.speed, SPEEDS)
    };
    let act = context.act.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let position = event
            .target_unchecked_into::<HtmlInputElement>()
            .value_as_number();
        let value = from_slider(position, range);
        act.emit(if by_events {
            Action::Pacing(Pacing::Rate(value))
        } else {
            Action::Pacing(Pacing::Speed(value))
        });
    });
    let label = if by_events {
        t!("{rate} events a second", rate = format_speed(value))
    } else {
        t!("1 s shows {span}", span = span(value))
    };

    html! {
        <div class="speed">
            <p>{ for FACTORS.map(|factor| factor_button(context, factor)) }</p>
            <input type="range" min="0" max="1000" step="1" aria-label={t!("Speed")} aria-valuetext={label.clone()}
                value={to_slider(value, range).to_string()} {oninput} />
            <output>{ label }</output>
        </div>
    }
}

/// Renders the choice of the unit by which the step buttons move.
fn units(context: &PageContext) -> Html {
    let unit = context.view.ui.timeline.step_unit;
    let onchange = context.act.reform(|event: Event| {
        let index = event
            .target_unchecked_into::<HtmlSelectElement>()
            .selected_index();
        Action::Ui(UiAction::StepBy(
            STEP_UNITS[(index.max(0) as usize).min(STEP_UNITS.len() - 1)].0,
        ))
    });
    let option = |(which, name, _): &(StepUnit, &'static str, [&'static str; 2])| {
        html! { <option key={*name} value={*name} selected={*which == unit}>{ t(name) }</option> }
    };
    html! { <p class="option">
        <label for="step-unit">{ t!("Step by") }</label>
        <select id="step-unit" {onchange}>{ for STEP_UNITS.iter().map(option) }</select>
        if context.view.ui.mode.has_sliders { { Html::from_iter(super::step_buttons(context)) } }
    </p> }
}

/// Formats a duration in seconds or milliseconds.
fn span(ms: f64) -> String {
    if ms >= 1000.0 {
        format!("{} s", format_speed(ms / 1000.0))
    } else {
        format!("{} ms", format_speed(ms))
    }
}
