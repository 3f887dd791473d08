//! Writes the place to the browser's history: a new entry for another place, and otherwise the
//! current one.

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
    /// Its URL.
    pub address: String,
    /// The bookmarks, as JSON.
    pub state: String,
}

/// Links to what the visitor has left in other places. They are stored with the history entry, so
/// they outlast a reload, but no other tab and no later link sees them.
#[derive(Default)]
pub(super) struct Bookmarks {
    links: Map<String, Value>,
    is_unsaved: bool,
}

impl Bookmarks {
    /// The key of the entry's own page of the course.
    pub(super) const PAGE: &str = "page";
    /// The key of the scenario editor's draft, which is a text.
    pub(super) const DRAFT: &str = "draft";
    /// The key of who has signed in. A later link asks again, and so does Back from another
    /// document, since another student may be at the computer by then.
    pub(super) const STUDENT: &str = "student";
    /// The key of what the speed was fitted to, if the latency has changed since.
    pub(super) const BASELINE: &str = "baseline";

    /// The key of the last place in a section.
    pub(super) const fn key(section: Section) -> &'static str {
        match section {
            Section::Explore => "explore",
            Section::Course => "course",
            Section::Labs => "labs",
        }
    }

    /// Reads the state of a history entry.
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
        link.filter(|it| !it.is_empty()).map(Rc::from)
    }

    /// Sets a bookmark; an empty link clears it.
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
    /// The address that was written or followed last. The browser's may lag behind it.
    pub(crate) url: String,
    /// What that was written from.
    pub(crate) written: Option<Written>,
    /// Whether the page has written this run as parameters.
    pub(crate) was_typed: bool,
    /// Whether the next write replaces the history entry, even if the place has changed.
    pub(crate) keeps_entry: bool,
    /// While the place in the address has yet to open: the run on the stage. The address stays until
    /// that run changes, so that a reload tries again.
    pub(crate) followed: Option<Rc<Scenario>>,
    /// See [`View::place_link`](crate::view::View::place_link).
    pub(crate) place_link: Rc<str>,
}

/// What an address is written from.
#[derive(PartialEq)]
pub(crate) struct Written {
    /// The place's name, and the parameter of its tool.
    name: String,
    tool: String,
    title: String,
    /// The link of the run on the stage, and its view.
    run: (Rc<str>, LinkView),
    /// What parameters such as `n` and `beside` describe: the scenario, and whether it is compared.
    described: (Rc<Scenario>, bool),
}

/// Keeps the address until its place has opened, which then adds no history entry.
pub fn hold_address(state: &mut State) {
    state.address.followed = Some(Rc::clone(&state.track.scenario));
}

/// Ends [`hold_address`]; false if the address was not held.
pub(super) fn arrive(state: &mut State) -> bool {
    let was_held = state.address.followed.take().is_some();
    if was_held {
        state.address.written = None;
    }
    was_held
}

/// Whether the next refresh has bookmarks to write.
pub(super) const fn has_unsaved_bookmarks(state: &State) -> bool {
    state.bookmarks.is_unsaved && state.address.followed.is_none()
}

/// The history entry with the last address.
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
    let differs = state.ui.place.study.is_none() && !baseline.fits(&state.track.scenario);
    let text = if differs {
        baseline.write()
    } else {
        String::new()
    };
    state.bookmarks.set(Bookmarks::BASELINE, &text);
    let now = to_write(state);
    let before = state.address.written.as_ref();
    if before == Some(&now) && !state.bookmarks.is_unsaved {
        return;
    }
    let has_moved = before.is_some_and(|it| it.name != now.name);
    let is_new = has_moved || before.is_some_and(|it| it.tool != now.tool);
    let is_edited = before.is_some_and(|it| it.described != now.described);
    let link = update_links(state, &now);
    let same_run = !has_moved && !is_edited && state.ui.place.study.is_none();
    if state.ui.place.study.is_none() {
        state.address.url = link_view(state).paced(&state.address.url);
    }
    state.address.url = next_address(state, &now, &link, same_run);
    let entry = entry(state);
    // A reload restores the author's figure, to whose run alone its sentence belongs.
    if state.ui.mode.abilities().has_history {
        // A frame shares the history of its host page.
        state.emit(if is_new && !keeps_entry && !state.is_framed() {
            Effect::PushEntry(entry)
        } else {
            Effect::ReplaceEntry(entry)
        });
    }
    state.emit(Effect::SetTitle(now.title.clone()));
    state.address.written = Some(now);
}

/// The address of the place. It holds the visitor's run as a person would type it, if that
/// restores all of it, and otherwise `link`. A packed link that was opened stays packed.
fn next_address(state: &mut State, now: &Written, link: &str, same_run: bool) -> String {
    let url = &state.address.url;
    let run = &*state.track.scenario;
    let typed = now.run.1.typed();
    let with = |link: &str, keeps_query| address::of_place(url, &now.tool, link, keeps_query);
    let is_as_opened = same_run && !state.address.was_typed;
    let is_own = state.workspaces.owner == Owner::Visitor && state.ui.place.study.is_none();
    let is_plain = is_own && typed.is_some() && state.ui.allows(Fact::Script);
    state.address.was_typed &= same_run;
    if !is_plain || is_as_opened && find_in(url).is_some() {
        return with(link, is_as_opened);
    }
    let moment = typed.unwrap_or_default();
    let unchanged = with("", true);
    if is_as_opened
        && moment.is_empty()
        && address::read(&unchanged).is_ok_and(|it| it.scenario.canonical() == run.canonical())
    {
        return unchanged;
    }
    let Some(query) = settings::query(state) else {
        return with(link, is_as_opened);
    };
    state.address.was_typed = true;
    with(&(query + &moment), false)
}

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
            // The run beside a list is the visitor's, whose bookmark holds its view.
            Some(_) if state.workspaces.owner == Owner::Visitor => (link, link_view(state)),
            Some(_) => (link, LinkView::default()),
            None => sweep_link(&state.ui).unwrap_or_else(|| (link, link_view(state))),
        },
    }
}

/// Updates the link out and the bookmark of the visitor's run. Returns the address's link.
fn update_links(state: &mut State, written: &Written) -> Rc<str> {
    let (run, view) = &written.run;
    let key = Bookmarks::key(Section::Explore);
    if state.workspaces.owner == Owner::Visitor {
        state
            .bookmarks
            .set(key, &view.fragment(run).unwrap_or_default());
    }
    if let Some(study) = &state.ui.place.study {
        let page = Some(&study.link).filter(|it| it.starts_with('?'));
        let out = page.map(|page| lesson_link("", page, state.ui.preferences.language, false));
        state.address.place_link = out.unwrap_or_default().into();
        return page.cloned().unwrap_or_default();
    }

    let mut shown = link_view(state).keeping(KeptParts::default());
    if let Some(twin) = state.track.features.twin.variation() {
        shown.comparison = Some(twin.clone());
    }
    let own = &state.track.features.link;
    let run = if *run == own.fragment() {
        &own.shared()
    } else {
        run
    };
    let out = link("", run, &shown, None).ok();
    let out = if state.ui.allows(Fact::Script) {
        out
    } else {
        None
    };
    state.address.place_link = out.unwrap_or_default().into();
    state.bookmarks.get(key).unwrap_or_default()
}

/// The view that the address restores. During playback it has no moment, so a reload starts from
/// the beginning.
fn link_view(state: &State) -> LinkView {
    let stays = state.playback.is_at_chosen_moment() || state.ui.bottom.reason == ReasonMode::Asked;
    let is_paused = stays && !state.playback.is_playing() || follow::is_resting(state);
    let now = state.track.session.destination();
    let mut view = LinkView::of(&state.ui, &state.track.scenario, &state.clock(), now);
    // The start needs a moment only where a reload would play from there.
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
