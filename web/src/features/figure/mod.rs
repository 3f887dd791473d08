//! The lower part of a figure, which is a small simulation embedded in another page.
//!
//! This feature renders what lies below the figure's picture: the sentence for the current step,
//! the *Play* button, the step dots, the few settings and buttons that the author chose, and a link
//! to the full page.
//!
//! A figure can also move its own controls, to show further positions after the steps of the
//! author's run. The control that was moved is then highlighted.

mod dots;
mod presenting;
mod printing;
mod stored;
mod switch;

use crate::browser::icons::icon;
use crate::browser::{tasks, window};
use crate::features::{Feature, Id, Slot, loader};
use crate::widgets::PageContext;
use crate::widgets::annotated::{annotated, unbroken_percent};
use crate::widgets::fields::main_setting;
use crate::widgets::fields::parameters::Control;
use quorumscope_engine::t;
use quorumscope_export::link::query_of;
use quorumscope_model::action::{Change, Navigation};
use quorumscope_model::address::share::{handover, seconds};
use quorumscope_model::edit::setup::Field;
use quorumscope_model::state::features::figure::{Illustrating, prebuilt};
use quorumscope_model::state::snippet::LONG_SENTENCE;
use quorumscope_model::state::{Controller, Signal, State};
use quorumscope_model::view::View;
use quorumscope_model::view::figure::{Button, FigureView, Position};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

pub(super) struct Entry;

impl Controller for Entry {
    fn start(&self, state: &mut State) {
        prebuilt::set_source(state, stored::file);
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        Illustrating.on(state, signal);
    }
}

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Self)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let figure = context.view.figure.as_deref()?;
        match slot {
            Slot::Notes => Some(sentence(&context.view, figure)),
            Slot::MainSettings => Some(controls(context, figure)),
            Slot::Dialogs if figure.is_presented => {
                Some(html! { <presenting::Reports figure={context.view.figure.clone()?} /> })
            }
            Slot::Dialogs => printing::still(context, figure),
            _ => None,
        }
    }
}

/// Renders the sentence of the current step.
fn sentence(view: &View, figure: &FigureView) -> Html {
    let text = figure.sentence();
    let change = figure.change.as_deref();
    let change = change.filter(|_| figure.lead_step().is_none());
    let change = change.unwrap_or_default();
    let class = classes!(
        "sentence",
        (text.chars().count() + change.chars().count() > LONG_SENTENCE).then_some("long"),
        (!figure.is_current).then_some("pending")
    );
    // Announce changes only after the reader has used the figure. A page of twenty figures must not
    // read out twenty sentences as it loads.
    let was_used = view.can_undo || figure.was_stepped;
    let live = if was_used { "polite" } else { "off" };
    html! {
        <div {class}>
            <p aria-live={live} aria-atomic="true">{ annotated(view, text) }{ " " }<b class="was">{ unbroken_percent(change) }</b></p>
        </div>
    }
}

/// Renders the control for a setting, as a switch if the setting has only two values.
fn setting(context: &PageContext, figure: &FigureView, field: Field) -> Option<Html> {
    let spec = context.view.scenario.spec;
    let bound = context.view.bound();
    let bound = bound.filter(|candidate| candidate.setting == field.name(spec));
    let control = main_setting::fitted(context, field, bound.as_ref())?;
    // A number's limits may depend on another control. Such a number is never a switch, so that it
    // does not change its appearance when the limits move.
    let is_fixed = figure.fields.len() == 1 || figure.range(field).is_some();
    let is_number = matches!(control, Control::Number(_));
    let switch = switch::two_way_switch(&control).filter(|_| is_fixed || !is_number);
    let input = switch.unwrap_or_else(|| main_setting::widget(control));
    let is_moved = matches!(figure.further.shown(), Some(Position::Setting(candidate, _)) if *candidate == field);
    Some(
        html! { <div key={field.name(spec)} class={classes!(is_moved.then_some("moved"))}>{ input }</div> },
    )
}

/// Renders a button that runs an experiment.
///
/// Once the button has nothing left to do, it resets the figure instead, which lets it keep the
/// focus. If the figure has pressed the button itself, the title stays, to tell the reader what has
/// changed.
fn button(
    context: &PageContext,
    figure: &FigureView,
    button: &Button,
    reset: Option<Callback<MouseEvent>>,
) -> Html {
    let experiment_title = button.experiment.title;
    let is_moved = figure.further.shown() == Some(&Position::Button(experiment_title));
    let title = if button.is_spent && !is_moved {
        t!("Reset")
    } else {
        t(experiment_title)
    };
    let onclick = if button.is_spent {
        reset
    } else {
        Some(context.on(Change::Experiment(button.experiment)))
    };
    let pressed = (button.is_spent && is_moved).then_some("true");
    html! {
        <div key={experiment_title} class={classes!(is_moved.then_some("moved"))}>
            <button type="button" class="button act" aria-pressed={pressed} {onclick}>{ title }</button>
        </div>
    }
}

/// Starts to download the code that a change will need, as soon as the reader reaches for a
/// control.
fn prepare(has_buttons: bool) {
    for id in [Some(Id::Replays), has_buttons.then_some(Id::Editing)] {
        if let Some(id) = id.filter(|id| loader::get(*id).is_none()) {
            tasks::spawn(async move {
                loader::load(id).await;
            });
        }
    }
}

/// Returns the address that opens the run in the full page, at the reader's step. The page's
/// *Share* dialog then starts from this figure.
fn full_page(view: &View, figure: &FigureView) -> String {
    let link = &*view.place_link;
    let (query, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
    let mut address = window::base_url() + query;
    let mut parameters = query_of(&window::address());
    // The further positions (`then`) start from the author's run, so drop them if the run has been
    // changed.
    parameters.retain(|(name, _)| figure.original.is_none() || !name.eq_ignore_ascii_case("then"));
    let handover_parameter = handover(view.scenario.spec.name, &parameters);
    let moment = figure
        .chosen_moment()
        .map(|at| format!("t={}", seconds(at)));
    let projector = figure.is_presented.then(|| "projector=1".into());
    for parameter in [handover_parameter, moment, projector]
        .into_iter()
        .flatten()
    {
        address.push(if address.contains('?') { '&' } else { '?' });
        address += &parameter;
    }
    address + fragment
}

/// Moves the focus to *Play*, and passes the click on. *Reset* hides itself when clicked, and would
/// otherwise lose the focus.
fn leave_for_play(click: MouseEvent) -> MouseEvent {
    let play =
        window::document().and_then(|page| page.query_selector(".figure-controls .play").ok()?);
    if let Some(play) = play {
        let _ = play.unchecked_into::<HtmlElement>().focus();
    }
    click
}

/// Renders the row of controls: *Play*, the dots, the settings and buttons, *Reset* and the link to
/// the full page.
fn controls(context: &PageContext, figure: &FigureView) -> Html {
    let view = &context.view;
    let (icon_name, label) = if view.clock.playing {
        ("pause", t!("Pause"))
    } else {
        ("play", t!("Play"))
    };
    let reset = (figure.original.clone()).map(|run| context.on(Change::Watch(run)));
    let fields = figure.fields.iter();
    let settings = fields.filter_map(|field| setting(context, figure, *field));
    let mut inputs = Vec::from_iter(settings);
    inputs.extend(
        (figure.buttons.iter())
            .map(|figure_button| button(context, figure, figure_button, reset.clone())),
    );
    let reset = reset.filter(|_| {
        figure
            .buttons
            .iter()
            .all(|figure_button| !figure_button.is_spent)
    });
    let class = classes!("figure-controls", (inputs.len() > 1).then_some("several"));
    let has_buttons = !figure.buttons.is_empty();
    html! {
        <section {class} aria-label={t!("Main settings")}>
            <button type="button" class="button strong icon play" data-steady="play" aria-label={label} title={label} onclick={context.on(Navigation::Toggle)}>{ icon(icon_name) }</button>
            { dots::dots(context, figure) }
            <div class="settings" onpointerover={move |_| prepare(has_buttons)} onfocusin={move |_| prepare(has_buttons)}>{ for inputs }</div>
            <button type="button" class={classes!("button", "bare", "icon", reset.is_none().then_some("unused"))} aria-label={t!("Reset")} title={t!("Reset")} onclick={reset.map(|reset| reset.reform(leave_for_play))}>{ icon("undo") }</button>
            <a class="open" href={full_page(view, figure)} target="_blank" rel="noopener" title={t!("Open in Quorumscope")}>{ t!("Open") }{ "\u{a0}↗\u{fe0e}" }</a>
        </section>
    }
}
