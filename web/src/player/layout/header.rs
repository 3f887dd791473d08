//! Renders the header: the current system, the links to Primer, Explore, Course and Labs, the
//! Search and Share buttons, and the menu.

use super::primer;
use crate::browser::icons::icon;
use crate::browser::language::current;
use crate::widgets::PageContext;
use crate::widgets::dropdown::{self, Dropdown};
use crate::widgets::published::{use_figures, use_manual};
use crate::widgets::topic;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction, commands};
use quorumscope_model::study::{CourseAction, Section};
use quorumscope_model::ui::{Dialog, LANGUAGES, PageRegion};
use quorumscope_model::view::View;
use quorumscope_systems::Presentation;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the run's fingerprint, and says whether it matches the fingerprint in the opened link.
fn name(context: &PageContext) -> Html {
    let name = context.view.run_id();
    html! {
        <p class="run" hidden={name.is_none()} title={t!("The run's fingerprint: the same name means the same run, event for event")}>
            { name.unwrap_or_default() }
            <span hidden={!context.view.matches_link}>{ icon("check") }{ t!("the same run as in the link") }</span>
        </p>
    }
}

/// Shortens a system's title for the header, to its abbreviation or to its part before a colon.
fn short(title: &str) -> &str {
    let title = t(title);
    match title.split_once('(') {
        Some((_, abbreviation)) => abbreviation.trim_end_matches(')'),
        None => title.split(':').next().unwrap_or(title),
    }
}

/// Returns the name of the system, or that of the run's topic if the system has several topics.
fn subject(view: &View) -> &'static str {
    let name = Presentation::of(&view.scenario).topic();
    name.and_then(topic::title)
        .unwrap_or_else(|| short(view.scenario.spec.title))
}

/// Returns the title of the chapter or the scenario, or else a summary of the node counts.
fn title(view: &View) -> String {
    match (&view.ui.place.study, view.preset) {
        (Some(study), _) => study.title.to_string(),
        (None, None) if view.given_title().is_none() => view.membership_summary(),
        (None, _) => view.title(),
    }
}

/// Renders the choice of language. Each language is listed by its own name.
fn languages(context: &PageContext) -> Html {
    let current_code = current();
    let onchange = context.act.reform(|event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
        let known = LANGUAGES.into_iter().find(|language| language.0 == chosen);
        UiAction::SetLanguage(known.unwrap_or(LANGUAGES[0]).0).into()
    });
    let option = |(code, name): &(&'static str, &'static str)| {
        html! { <option key={*code} value={*code} lang={*code} selected={current_code == *code}>{ *name }</option> }
    };
    html! {
        <p class="option">
            <label for="language">{ t!("Language") }</label>
            <select id="language" {onchange}>{ for LANGUAGES.iter().map(option) }</select>
        </p>
    }
}

/// Renders the menu's links to the gallery of figures and to the manual, if the site has them.
#[component]
fn CompanionLinks() -> Html {
    let figures = use_figures();
    let manual = use_manual();
    let link = |href: String, title: &str| {
        html! { <a class="item" {href} target="_blank" rel="noopener">{ title }</a> }
    };
    let has_any = figures.is_some() || manual.is_some();
    html! {
        <>
            { figures.map(|href| link(href, t!("Gallery of figures"))) }
            { manual.map(|href| link(href, t!("Manual"))) }
            if has_any { <hr /> }
        </>
    }
}

/// Renders the menu's contents.
fn menu(context: &PageContext) -> Html {
    let groups = [
        commands::sections,
        commands::history,
        commands::tools,
        commands::teaching,
        commands::page,
    ];
    let groups = groups
        .into_iter()
        .map(|group| group(&context.view))
        .filter(|group| !group.is_empty());
    html! {
        <>
            if context.view.ui.viewport.narrow { { primer::link(context, t!("Primer"), Some("item")) } }
            { for groups.map(|group| html! { <>{ dropdown::items(context, group) }<hr /></> }) }
            if context.view.ui.mode.offers_editors() { <CompanionLinks /> }
            { languages(context) }
            { name(context) }
        </>
    }
}

/// Renders the switch between the primer, free exploration, the course and the labs.
fn modes(context: &PageContext) -> Html {
    let current = context.view.ui.place.section();
    let tab = |section, label: &'static str| {
        // Pressing Course or Labs again returns to their lists, but pressing Explore again would do
        // nothing, so it is no button.
        if (current, section) == (Section::Explore, Section::Explore) {
            return html! { <span aria-current="page">{ label }</span> };
        }
        let onclick = context.on(Change::Study(CourseAction::GoTo(section)));
        html! { <button type="button" aria-current={(section == current).then_some("page")} {onclick}>{ label }</button> }
    };
    html! {
        <nav class="modes" aria-label={t!("Mode")} hidden={context.view.ui.mode.locked}>
            { primer::link(context, t!("Primer"), None) }
            { tab(Section::Explore, t!("Explore")) }{ tab(Section::Course, t!("Course")) }{ tab(Section::Labs, t!("Labs")) }
        </nav>
    }
}

/// Renders the header.
pub(crate) fn header(context: &PageContext) -> Html {
    let view = &context.view;
    html! {
        <header class="head">
            <button type="button" class="button skip-link" onclick={context.on(UiAction::ScrollTo(PageRegion::Playback))}>{ t!("Skip to the run") }</button>
            <h1 class="brand">
                <svg viewBox="0 0 32 32" aria-hidden="true">
                    <circle cx="16" cy="16" r="11" fill="none" stroke="var(--kind-2)" stroke-width="3.5" stroke-dasharray="52 17.1" transform="rotate(-90 16 16)" />
                    <circle cx="16" cy="16" r="4" fill="var(--kind-1)" />
                </svg>
                <span>{ "Quorumscope" }</span>
            </h1>
            <button type="button" class="button system" aria-haspopup="dialog" title={t!("Choose another system")} onclick={context.on(UiAction::ShowDialog(Some(Dialog::Systems)))}>
                { subject(view) }
            </button>
            <p class="title">{ title(view) }</p>
            { modes(context) }
            <button type="button" class="button" data-does="search" aria-label={t!("Search")} aria-haspopup="dialog" aria-keyshortcuts="/ Control+K" onclick={context.on(UiAction::ShowDialog(Some(Dialog::Search)))}>
                { icon("search") }<span class="wide">{ t!("Search") }</span>
            </button>
            <button type="button" class="button" data-does="share" aria-label={t!("Share")} onclick={context.on(UiAction::ShowDialog(Some(Dialog::Share)))}>
                { icon("share") }<span class="wide">{ t!("Share") }</span>
            </button>
            <Dropdown class="main-menu" label={t!("Menu")} face={html! { <>{ icon("menu") }<span class="wide">{ t!("Menu") }</span></> }} contents={dropdown::contents(context, menu)} />
        </header>
    }
}
