//! Writes the visitor's current place to the browser's history, so that Back and a reload restore
//! it.
//!
//! After each action, the place is compared with the one that was written last. Another page,
//! system or tool adds a history entry. Any other change replaces the current entry.
//!
//! Each entry also stores *bookmarks*, which are links to what the visitor has left in other
//! places, such as their own run while they are in the course.

use super::dialog_links::sweep_link;
use super::follow;
use super::workspace::Owner;
use super::{Effect, State, settings};
use crate::address::share::{lesson_link, link};
use crate::address::{
    self,
    link_view::{KeptParts, LinkView},
};
use crate::study::Section;
use crate::view::ReasonMode;
use quorumscope_engine::base::json;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::find_in;
use quorumscope_session::visibility::Fact;
use serde_json::{Map, Value};
use std::rc::Rc;

/// An entry of the browser's history.
#[derive(Clone, Debug)]
pub struct HistoryEntry {
    /// The entry's URL.
    pub address: String,
    /// The bookmarks, as JSON.
    pub state: String,
}

/// Links to what the visitor has left in other places.
///
/// Bookmarks are stored with the history entry, so they survive a reload, but no other tab and no
/// later link sees them.
#[derive(Default)]
pub(super) struct Bookmarks {
    links: Map<String, Value>,
    is_unsaved: bool,
}

impl Bookmarks {
    /// The key of the course page that the entry itself shows.
    pub(super) const PAGE: &str = "page";
    /// The key of the scenario editor's draft. Its value is a text, not a link.
    pub(super) const DRAFT: &str = "draft";
    /// The key of the student who has signed in. A later link asks again, and so does Back from
    /// another document, because another student may be at the computer by then.
    pub(super) const STUDENT: &str = "student";
    /// The key of the run to which the speed was fitted. Set only if the latency has changed since.
    pub(super) const BASELINE: &str = "baseline";

    /// Returns the key of the last place that was visited in a section.
    pub(super) const fn key(section: Section) -> &'static str {
        match section {
            Section::Explore => "explore",
            Section::Course => "course",
            Section::Labs => "labs",
        }
    }

    /// Reads the bookmarks from the state of a history entry.
    pub(super) fn read(state: Option<String>) -> Self {
        match state.map(|text| json::parse(&text)) {
            Some(Ok(Value::Object(links))) => Self {
                links,
                is_unsaved: false,
            },
            _ => Self::default(),
        }
    }

    pub(super) fn get(&self, key: &str) -> Option<Rc<str>> {
        let link = self.links.get(key)?.as_str();
        link.filter(|link| !link.is_empty()).map(Rc::from)
    }

    /// Sets a bookmark. An empty link clears the bookmark.
    pub(super) fn set(&mut self, key: &str, link: &str) {
        if self.links.get(key).and_then(Value::as_str).unwrap_or("") != link {
            self.links.insert(key.into(), link.into());
            self.is_unsaved = true;
        }
    }
}

/// The state of the browser's URL.
#[derive(Default)]
pub(crate) struct AddressState {
    /// The address that was last written or followed. The browser's address may lag behind it.
    pub(crate) url: String,
    /// The data from which `url` was written.
    pub(crate) written: Option<Written>,
    /// Whether the page has written this run as parameters.
    pub(crate) was_typed: bool,
    /// Whether the next write replaces the history entry, even if the place has changed.
    pub(crate) keeps_entry: bool,
    /// The run on the stage, while the place in the address has yet to open. The address is kept
    /// until that run changes, so that a reload tries again.
    pub(crate) followed: Option<Rc<Scenario>>,
    /// See [`View::place_link`](crate::view::View::place_link).
    pub(crate) place_link: Rc<str>,
}

/// The data from which an address is written.
#[derive(PartialEq)]
pub(crate) struct Written {
    /// The name of the place. `tool` is the query parameter of its open tool.
    name: String,
    tool: String,
    title: String,
    /// The link of the run on the stage, and its view.
    run: (Rc<str>, LinkView),
    /// What parameters such as `n` and `beside` describe: the scenario, and whether it is compared.
    described: (Rc<Scenario>, bool),
}

/// Keeps the address unchanged until its place has opened. Opening the place then adds no history
/// entry.
pub fn hold_address(state: &mut State) {
    state.address.followed = Some(Rc::clone(&state.track.scenario));
}

/// Ends [`hold_address`]. Returns false if the address was not held.
pub(super) fn arrive(state: &mut State) -> bool {
    let was_held = state.address.followed.take().is_some();
    if was_held {
        state.address.written = None;
    }
    was_held
}

/// Returns whether the next refresh has bookmarks to write.
pub(super) const fn has_unsaved_bookmarks(state: &State) -> bool {
    state.bookmarks.is_unsaved && state.address.followed.is_none()
}

/// Builds a history entry for the last address, and marks the bookmarks as saved.
fn entry(state: &mut State) -> HistoryEntry {
    state.bookmarks.is_unsaved = false;
    HistoryEntry {
        address: state.address.url.clone(),
        state: Value::Object(state.bookmarks.links.clone()).to_string(),
    }
}

/// Writes the place to the history, so that Back and a reload restore it.
pub(super) fn write_address(state: &mut State) {
    let keeps_entry = std::mem::take(&mut state.address.keeps_entry);
    if state.address.followed.as_ref() == Some(&state.track.scenario) {
        return;
    }
    arrive(state);
    state
        .bookmarks
        .set(Bookmarks::DRAFT, &state.ui.dialogs.draft);
    let baseline = state.track.baseline;
    let has_own_baseline = state.ui.place.study.is_none() && !baseline.fits(&state.track.scenario);
    let baseline_text = if has_own_baseline {
        baseline.write()
    } else {
        String::new()
    };
    state.bookmarks.set(Bookmarks::BASELINE, &baseline_text);
    // Compare the place with what was written last, and stop if nothing has changed.
    let current = to_write(state);
    let previous = state.address.written.as_ref();
    if previous == Some(&current) && !state.bookmarks.is_unsaved {
        return;
    }
    let has_moved = previous.is_some_and(|written| written.name != current.name);
    let is_new_place = has_moved || previous.is_some_and(|written| written.tool != current.tool);
    let is_edited = previous.is_some_and(|written| written.described != current.described);
    let link = update_links(state, &current);
    let same_run = !has_moved && !is_edited && state.ui.place.study.is_none();
    if state.ui.place.study.is_none() {
        state.address.url = link_view(state).paced(&state.address.url);
    }
    state.address.url = next_address(state, &current, &link, same_run);
    let entry = entry(state);
    // A figure writes no history. A reload then restores the author's run, which is the only run
    // that the figure's sentence fits.
    if state.ui.mode.abilities().has_history {
        // A frame shares the history of its host page, so it never adds an entry.
        state.emit(if is_new_place && !keeps_entry && !state.is_framed() {
            Effect::PushEntry(entry)
        } else {
            Effect::ReplaceEntry(entry)
        });
    }
    state.emit(Effect::SetTitle(current.title.clone()));
    state.address.written = Some(current);
}

/// Returns the address of the current place.
///
/// The visitor's run is written as readable parameters if they restore all of it, and otherwise as
/// the packed `link`. A packed link that was opened stays packed.
fn next_address(state: &mut State, current: &Written, link: &str, same_run: bool) -> String {
    let url = &state.address.url;
    let run = &*state.track.scenario;
    let typed_view = current.run.1.typed();
    let with = |link: &str, keeps_query| address::of_place(url, &current.tool, link, keeps_query);
    let is_as_opened = same_run && !state.address.was_typed;
    let is_visitors_run =
        state.workspaces.owner == Owner::Visitor && state.ui.place.study.is_none();
    let may_be_typed = is_visitors_run && typed_view.is_some() && state.ui.allows(Fact::Script);
    state.address.was_typed &= same_run;
    if !may_be_typed || is_as_opened && find_in(url).is_some() {
        return with(link, is_as_opened);
    }
    // Leave the address as it was opened, if it still describes the run.
    let view_parameters = typed_view.unwrap_or_default();
    let unchanged = with("", true);
    if is_as_opened
        && view_parameters.is_empty()
        && address::read(&unchanged)
            .is_ok_and(|requested| requested.scenario.canonical() == run.canonical())
    {
        return unchanged;
    }
    let Some(query) = settings::query(state) else {
        return with(link, is_as_opened);
    };
    state.address.was_typed = true;
    with(&(query + &view_parameters), false)
}

/// Collects the data from which the address of the current place is written.
fn to_write(state: &State) -> Written {
    let place = &state.ui.place;
    let run = &state.track.visible_scenario;
    let link = state.track.features.link.fragment();
    Written {
        name: place.name(run),
        tool: place.tool_query(),
        title: place.title(run),
        described: (
            Rc::clone(&state.track.scenario),
            state.ui.comparison.is_some(),
        ),
        run: match place.study {
            // On a course page without a run of its own, the run is the visitor's, and its bookmark
            // holds its view.
            Some(_) if state.workspaces.owner == Owner::Visitor => (link, link_view(state)),
            Some(_) => (link, LinkView::default()),
            None => sweep_link(&state.ui).unwrap_or_else(|| (link, link_view(state))),
        },
    }
}

/// Updates the link that leads out of a frame, and the bookmark of the visitor's run. Returns the
/// link for the address.
fn update_links(state: &mut State, written: &Written) -> Rc<str> {
    let (run, view) = &written.run;
    let key = Bookmarks::key(Section::Explore);
    if state.workspaces.owner == Owner::Visitor {
        state
            .bookmarks
            .set(key, &view.fragment(run).unwrap_or_default());
    }
    if let Some(study) = &state.ui.place.study {
        let page = Some(&study.link).filter(|link| link.starts_with('?'));
        let exit_link =
            page.map(|page| lesson_link("", page, state.ui.preferences.language, false));
        state.address.place_link = exit_link.unwrap_or_default().into();
        return page.cloned().unwrap_or_default();
    }

    let mut exit_view = link_view(state).keeping(KeptParts::default());
    if let Some(twin) = state.track.features.twin.variation() {
        exit_view.comparison = Some(twin.clone());
    }
    let run_link = &state.track.features.link;
    let run = if *run == run_link.fragment() {
        &run_link.shared()
    } else {
        run
    };
    let exit_link = link("", run, &exit_view, None).ok();
    let exit_link = if state.ui.allows(Fact::Script) {
        exit_link
    } else {
        None
    };
    state.address.place_link = exit_link.unwrap_or_default().into();
    state.bookmarks.get(key).unwrap_or_default()
}

/// Returns the view that the address restores. During playback the view has no moment, so a reload
/// starts from the beginning.
fn link_view(state: &State) -> LinkView {
    let is_moment_chosen =
        state.playback.is_at_chosen_moment() || state.ui.bottom.reason == ReasonMode::Asked;
    let is_paused = is_moment_chosen && !state.playback.is_playing() || follow::is_resting(state);
    let now = state.track.session.destination();
    let mut view = LinkView::of(&state.ui, &state.track.scenario, &state.clock(), now);
    // A pause at the start needs a moment only if a reload would otherwise play from there.
    let is_still = !state.ui.mode.abilities().autoplays || state.ui.preferences.reduced_motion;
    if state.playback.is_held() && state.options.autoplay.unwrap_or(!is_still) {
        view.moment = Some(now);
    }
    view.keeping(KeptParts {
        moment: is_paused,
        tabs: true,
        selection: true,
    })
}
