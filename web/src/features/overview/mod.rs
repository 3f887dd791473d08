//! A system's main settings, with the condition that its algorithm requires of them, such as n ≥ 3f + 1.
//!
//! The code calls that condition the *bound*. The settings are shown in full at the top of the side
//! panel, as one compact row when space is short, or as a row of sliders in an embedded frame.

mod distance;
mod what_changed;

use crate::browser::icons::icon;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::fields::byzantine;
use crate::widgets::fields::main_setting::{input, timeout_mark, timeout_warning};
use crate::widgets::fields::parameters::{ParameterGroup, free_text};
use crate::widgets::stepper::list;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::drawing::schematic::Job;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, commands};
use quorumscope_model::edit::setup::{Field, byzantine_nodes, latency};
use quorumscope_model::ui::Panel;
use quorumscope_systems as systems;
use quorumscope_systems::Presentation;
use what_changed::WhatChanged;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        match slot {
            Slot::Notes => Some(html! { <WhatChanged ..context.clone() /> }),
            Slot::MainSettings if context.view.ui.mode.has_sliders => Some(sliders(context)),
            Slot::MainSettings => Some(primary_settings(context)),
            _ => None,
        }
    }
}

/// Renders the main settings. They are compacted into one row on a narrow screen or above an open
/// panel.
fn primary_settings(context: &PageContext) -> Html {
    let is_overview = context.view.ui.shown_panel() == Some(Panel::Overview);
    let compact = !is_overview || context.view.ui.viewport.narrow;
    let scenario = &context.view.scenario;
    let spec = context.view.scenario.spec;
    let bound = context.view.bound();
    let fields = if compact {
        Field::primary(scenario)
    } else {
        Field::main(scenario)
    };
    let row = |field: Field| {
        let bound = bound
            .as_ref()
            .filter(|bound| bound.setting == field.name(spec));
        let input = input(context, field, bound)?;
        let traitors_shown =
            (field == Field::Byzantine && is_overview).then(|| byzantine_nodes(scenario));
        let behaviour = traitors_shown
            .filter(|traitors| !traitors.is_empty())
            .map(|traitors| list(&byzantine::behaviour(context, &traitors)));
        let occasion = behaviour
            .as_ref()
            .and_then(|_| systems::attack::occasion(scenario));
        let occasion =
            occasion.map(|text| html! { <p class="occasion" role="status">{ text }</p> });
        let timeouts = (field == Field::Latency).then(|| timeout_line(scenario));
        // Offer the distance only if the latency is a primary field. As a fourth field, the latency
        // would disappear once regions are chosen, and take this choice with it.
        let distance = (field == Field::Latency && Field::primary(scenario).contains(&field))
            .then(|| distance::choice(context, compact));
        let bound = bound.map(|bound| bound_line(bound, map_button(context)));
        // Each part keeps its position even when empty. Otherwise a line that appears would replace
        // the focused input.
        let parts = [Some(input), bound, behaviour, occasion, timeouts, distance];
        Some(
            html! { <div key={format!("{} {}", spec.name, field.name(spec))}>{ for parts.map(Option::unwrap_or_default) }</div> },
        )
    };
    html! {
        <section class={classes!("primary-settings", compact.then_some("compact"))} aria-label={t!("Main settings")}>
            { for fields.into_iter().filter_map(row) }
            { is_overview.then(|| input_text(context)).flatten() }
        </section>
    }
}

/// Renders the field for the text that the run processes, if the system has one.
fn input_text(context: &PageContext) -> Option<Html> {
    let parameter = Presentation::of(&context.view.scenario).text?;
    let limit = t!(
        "Each line is a block. Words are counted as typed: “The”, “the” and “the,” differ. Up to {lines} lines and {words} distinct words are drawn.",
        lines = Job::MAX_BLOCKS,
        words = Job::MAX_WORDS
    );
    Some(free_text(
        context,
        ParameterGroup::System,
        parameter,
        "input-text",
        &limit,
    ))
}

/// Renders the main settings of an embedded frame: *Reset*, the bound, and one row of fields.
fn sliders(context: &PageContext) -> Html {
    let scenario = &context.view.scenario;
    let spec = context.view.scenario.spec;
    let bound = context.view.bound();
    let column = |field: Field| {
        let input = input(
            context,
            field,
            bound
                .as_ref()
                .filter(|bound| bound.setting == field.name(spec)),
        )?;
        Some(html! { <div key={format!("{} {}", spec.name, field.name(spec))}>{ input }</div> })
    };
    let original = context
        .view
        .ui
        .side
        .original
        .clone()
        .filter(|original| original != scenario);
    let onclick = original.map(|original| context.on(Change::Watch(original)));
    html! { <>
        <button type="button" class="button bare reset" aria-label={t!("Reset")} title={t!("Reset")} aria-disabled={onclick.is_none().to_string()} {onclick}>{ icon("undo") }<span>{ t!("Reset") }</span></button>
        <section class="primary-settings compact sliders" aria-label={t!("Main settings")}>
            <header>{ bound.as_ref().map_or_else(|| timeout_line(scenario), |bound| bound_line(bound, None)) }</header>
            { for Field::primary(scenario).into_iter().filter_map(column) }
        </section>
    </> }
}

/// Explains the mark on the latency's slider, once the latency is beyond it.
fn timeout_line(scenario: &Scenario) -> Html {
    let mark =
        timeout_mark(scenario).filter(|threshold| latency::mean(&scenario.latency) > *threshold);
    html! { if let Some(mark) = mark { <p class="late" role="status">{ icon("clock") }{ timeout_warning(mark) }</p> } }
}

/// Renders the line that says whether the bound holds.
fn bound_line(bound: &Bound, button: Option<Html>) -> Html {
    let sign = icon(if bound.holds { "check" } else { "broken" });
    html! { <p class={classes!("bound", (!bound.holds).then_some("bad"))}>{ sign }<span><span class="condition">{ &bound.description }</span>{ " " }{ button }</span></p> }
}

/// Renders the button that opens the map of n and f, if the page has such a map.
fn map_button(context: &PageContext) -> Option<Html> {
    let command = commands::bound_map(&context.view);
    command.enabled.then(|| {
        html! { <button type="button" onclick={context.on_all(command.actions)}>{ t(command.title) }</button> }
    })
}
