//! The gallery of presets, a side panel with a card for each ready-made scenario.
//!
//! The gallery lists the presets of one system, grouped by chapter, or the results of a search
//! across all systems. A system's presets are downloaded when they are first needed.

mod featured;
mod picture;

use crate::browser::{parts, sandbox, tasks};
use crate::features::{Feature, Slot};
use crate::widgets::published::{Published, use_published};
use crate::widgets::{Choice, PageContext, collapsible};
use picture::Picture;
use quorumscope_course::search::{self, SearchEntry};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change};
use quorumscope_model::ui::Panel;
use quorumscope_systems::{self as systems, Absent, presets};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The name under which the page remembers that the rest of the presets is shown.
const MORE: &str = "more-scenarios";

/// A preset, with the title of its system.
type ListedPreset = (&'static str, &'static Preset);

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Panel(Panel::Presets)).then(|| html! { <Gallery ..context.clone() /> })
    }
}

/// The gallery's search text and system filter.
#[derive(Clone, Default, PartialEq)]
struct PresetFilter {
    query: String,
    /// The system to list; `None` for the current one.
    system: Option<&'static str>,
}

/// The gallery: one system's presets, or the search results from all systems.
#[component]
fn Gallery(context: &PageContext) -> Html {
    let filter = use_state(PresetFilter::default);
    let rerender = use_force_update();
    use_effect_with(
        (filter.query.trim().is_empty(), filter.system),
        move |(has_no_query, system)| {
            fetch(
                if *has_no_query { *system } else { None },
                !has_no_query,
                rerender,
            );
        },
    );
    let current_system = context.view.scenario.spec.name;
    let system = filter.system.unwrap_or(current_system);
    // Playback rerenders the panel, so the search is memoized.
    let inputs = (filter.query.clone(), system, presets::known().len());
    let lists = use_memo(inputs, |(query, system, _)| listed_presets(query, system));
    let (runs, rest) = &*lists;
    let oninput = {
        let filter = filter.clone();
        Callback::from(move |event: InputEvent| {
            let query = event.target_unchecked_into::<HtmlInputElement>().value();
            let system = filter.system;
            filter.set(PresetFilter { query, system });
        })
    };
    let is_listed = systems::LISTED.iter().any(|listed| listed.name == system);
    let stills = use_published(is_listed.then(|| format!("{system}.html")));
    html! {
        <>
            <div class="tools"><input type="search" aria-label={t!("Search scenarios")} placeholder={t!("Search: quorum, crash, 2f+1")} value={filter.query.clone()} {oninput} /></div>
            { system_choice(&filter, system) }
            <p class="lead" role="status" hidden={!runs.is_empty()}>{ empty_message(&filter, system) }</p>
            { chapters(context, runs) }
            if !rest.is_empty() { { more(context, rest) } }
            if let Published::At(href) = stills {
                <p><a {href} target="_blank" rel="noopener">{ t!("These scenarios as figures for your notes") }</a></p>
            }
        </>
    }
}

/// Renders the section *More scenarios*. Its cards are made only once it is open, because each
/// thumbnail needs a run.
fn more(context: &PageContext, rest: &[ListedPreset]) -> Html {
    let is_open = context.view.ui.side.expanded.contains(&MORE);
    let cards = chapters(context, if is_open { rest } else { &[] });
    let label: String = t!("More scenarios ({count})", count = rest.len());
    collapsible(context, MORE, label, cards)
}

/// Renders the cards of some presets, with a heading wherever the system or the chapter changes.
fn chapters(context: &PageContext, runs: &[ListedPreset]) -> Html {
    let chapters = runs.chunk_by(|one, next| (one.0, one.1.chapter) == (next.0, next.1.chapter));
    let mut position = 0;
    let chapters = chapters.enumerate().map(|(index, cards)| {
        position += cards.len();
        chapter(context, index, cards, position - cards.len())
    });
    chapters.collect()
}

/// Returns the message that explains why no preset is listed.
fn empty_message(filter: &PresetFilter, system: &str) -> String {
    let unavailable = sandbox::unavailable().filter(|_| system == sandbox::SYSTEM);
    if let ("", Some(reason)) = (filter.query.trim(), unavailable) {
        return t!("Labs are not available: {reason}.", reason);
    }
    match filter.query.trim() {
        "" if registry::system(system).missing_to_show().is_some() => t!("Loading…").into(),
        "" => t!("This system has no scenarios yet.").into(),
        query => t!("No scenario matches “{words}”.", words = query),
    }
}

/// Returns the presets to list first, and those behind *More scenarios*. A search puts all its
/// matches in the first list.
fn listed_presets(query: &str, system: &str) -> (Vec<ListedPreset>, Vec<ListedPreset>) {
    let query = query.trim();
    if !query.is_empty() {
        return (matching_presets(query), Vec::new());
    }
    let mut titles = systems::titles().into_iter();
    let Some((name, title)) = titles.find(|(name, _)| *name == system) else {
        return (Vec::new(), Vec::new());
    };
    let titled = |presets: Vec<&'static Preset>| -> Vec<ListedPreset> {
        presets.into_iter().map(|preset| (title, preset)).collect()
    };
    let (first, rest) = featured::split(registry::system(name).presets());
    (titled(first), titled(rest))
}

/// Returns the presets of all systems that match a query.
fn matching_presets(query: &str) -> Vec<ListedPreset> {
    let hits = search::find(query);
    let fits = |preset: &Preset| {
        let is_this_preset = |hit: &(SearchEntry, _)| matches!(hit.0, SearchEntry::Preset(_, found) if found.name == preset.name);
        hits.iter().any(is_this_preset)
    };
    let runs = systems::titles().into_iter().flat_map(|(name, title)| {
        let runs = registry::system(name).presets().iter().copied();
        runs.map(move |preset| (title, preset))
    });
    runs.filter(|(_, preset)| fits(preset)).collect()
}

/// Loads the `chosen` system, and then renders the gallery again. With `all`, which a search sets,
/// loads every system that needs no JavaScript engine.
fn fetch(chosen: Option<&'static str>, all: bool, rerender: UseForceUpdateHandle) {
    let wanted = |name: &&'static str| (all && *name != sandbox::SYSTEM) || chosen == Some(*name);
    let names = systems::names().into_iter().filter(wanted);
    let absent: Vec<Absent> = names
        .filter_map(|name| registry::system(name).missing_to_show())
        .collect();
    if absent.is_empty() {
        return;
    }
    tasks::spawn(async move {
        for part in absent {
            parts::fetch(part).await;
        }
        rerender.force_update();
    });
}

/// Renders the dropdown that chooses the system, except during a search.
fn system_choice(filter: &UseStateHandle<PresetFilter>, system: &'static str) -> Html {
    let titles = systems::titles();
    if titles.len() < 2 || !filter.query.trim().is_empty() {
        return Html::default();
    }
    let options = titles
        .iter()
        .map(|(name, title)| ((*name).into(), t(title).into()));
    let options: Rc<[(AttrValue, AttrValue)]> = options.collect();
    let filter = filter.clone();
    let change = Callback::from(move |chosen: String| {
        filter.set(PresetFilter {
            system: systems::names().into_iter().find(|name| *name == chosen),
            ..(*filter).clone()
        });
    });
    html! { <Choice id="gallery-system" label={t!("Scenarios of")} {options} value={system} {change} /> }
}

/// Renders a chapter's heading and cards. `position` is the number of cards before it, which
/// staggers the drawing of thumbnails.
fn chapter(context: &PageContext, index: usize, runs: &[ListedPreset], position: usize) -> Html {
    let (system, first_preset) = runs[0];
    let is_current_system = context.view.scenario.spec.title == system;
    let chapter = t(first_preset.chapter.title());
    let title = if is_current_system {
        chapter.to_owned()
    } else {
        format!("{}: {chapter}", t(system))
    };
    let cards = runs.iter().enumerate();
    html! {
        <section key={format!("{system} {index}")}>
            <h2>{ title }</h2>
            <div class="cards">{ for cards.map(|(index, (_, preset))| card(context, preset, position + index)) }</div>
        </section>
    }
}

fn card(context: &PageContext, preset: &'static Preset, position: usize) -> Html {
    let is_current = context
        .view
        .preset
        .is_some_and(|open_preset| open_preset.name == preset.name);
    let act = context.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Change(Change::Watch(Rc::new(preset.scenario()))));
    });
    html! {
        <button key={preset.name} type="button" class={classes!("card", "run", is_current.then_some("current"))} aria-pressed={is_current.to_string()} {onclick}>
            <Picture {preset} theme={context.view.ui.preferences.theme} {position} />
            <b>{ t(preset.title) }</b>
            <span>{ t(preset.story) }</span>
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(query: &str) -> Vec<&'static str> {
        let (runs, _) = listed_presets(query, "pbft");
        runs.into_iter().map(|(_, preset)| preset.name).collect()
    }

    #[test]
    fn search_covers_descriptions_of_all_systems() {
        assert!(!names("").contains(&"five-wrong"));
        assert!(names("2f+1").contains(&"five-wrong"));
        assert!(names("RETRY storm").contains(&"retry-storm"));
        assert!(names("xyzzy").is_empty());
    }
}
