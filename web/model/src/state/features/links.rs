//! Keeps the run, its link and the browser's address in step.
//!
//! When the address changes, this feature opens the run or the lesson that the address names, and
//! restores its view. When the run changes, the feature writes a new link.
//!
//! A shared link also carries the final trace hash of its author's run. Once the run has been
//! simulated to its end, the hashes are compared, and a notice says if the run now turns out
//! differently.

use crate::action::{Action, Change, External, Navigation};
use crate::address::{self, RequestedRun, RunFingerprint, options::options, outdated_notes};
use crate::state::dialog_links;
use crate::state::editing;
use crate::state::features::comparison::paired_variation;
use crate::state::follow;
use crate::state::history::{self, Bookmarks};
use crate::state::narration::notes;
use crate::state::panels;
use crate::state::speed::{self, FittedRun};
use crate::state::workspace::{self, Owner};
use crate::state::{Controller, Effect, Signal, State, settings};
use crate::study::{CourseAction, Section};
use crate::ui::{LANGUAGE_KEY, LANGUAGES, Notice, PageRegion, Panel};
use quorumscope_engine::analysis::forecast::Forecast;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_export::link::{find_in, is_parameter, missing_systems, query_of, warnings};
use quorumscope_session::notes::for_others;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_session::trail::Trail;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::presets;
use std::rc::Rc;

/// The link of a run, and the estimate of its size.
#[derive(Default)]
pub(crate) struct RunLink {
    fragment: Rc<str>,
    /// The fragment for sharing. It omits the notes that no longer fit the run, which the address
    /// keeps for their author.
    shared: Rc<str>,
    /// Whether the fragment includes the final trace hash.
    has_hash: bool,
    /// The fingerprint from the link that was opened, kept until it has been compared with this
    /// run.
    expected: Option<RunFingerprint>,
    is_confirmed: bool,
    forecast: Option<(Forecast, bool)>,
    /// Whether `forecast` is still the estimate for an earlier scenario.
    needs_forecast: bool,
}

impl RunLink {
    /// Returns the fragment that opens the run. The fragment is empty if the run is too long for a
    /// link.
    pub(crate) fn fragment(&self) -> Rc<str> {
        Rc::clone(&self.fragment)
    }

    /// Returns the fragment for sharing the run with others.
    pub(crate) fn shared(&self) -> Rc<str> {
        Rc::clone(&self.shared)
    }

    /// Returns whether the run has ended with the trace hash of the link that opened it.
    pub(crate) const fn is_confirmed(&self) -> bool {
        self.is_confirmed
    }

    /// Returns the estimated size of the run, and whether there is enough memory for it.
    pub(crate) const fn forecast(&self) -> Option<(Forecast, bool)> {
        self.forecast
    }

    pub(super) fn on_run_changed(&mut self) {
        self.expected = None;
        self.is_confirmed = false;
    }
}

/// The controller that keeps the run, its share link and the browser's URL in sync.
pub struct Links;

impl Controller for Links {
    fn start(&self, state: &mut State) {
        // The page was laid out without the address's options, because their parser had failed to
        // load. Reload to apply them.
        if state.loading.parser_failed && state.view.version > 0 {
            return state.emit(Effect::Reload);
        }
        state.ui.preferences.language = chosen_language(state);
        restore_bookmarks(state);
        identify_scenario(state);
        if let Some(requested) = state.loading.opening.take() {
            restore(state, &requested);
        }
        if state.loading.parser_failed {
            follow_address(state);
        }
    }

    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let is_address_change = matches!(action, Action::External(External::Address));
        if is_address_change {
            follow_address(state);
        }
        is_address_change
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            _ if !state.is_restored() => {}
            Signal::RunChanged => {
                // A run that belongs to nobody becomes the visitor's own as soon as they change it.
                if state.workspaces.owner == Owner::Nobody && state.track.session.can_undo_redo().0
                {
                    state.workspaces.owner = Owner::Visitor;
                }
                identify_scenario(state);
                notes::report_outdated(state);
            }
            Signal::SystemLoaded => {
                if state.address.followed.is_none() {
                    workspace::show_own_run(state);
                }
                identify_scenario(state);
            }
            Signal::Refreshing => {
                // The estimate needs trial runs, which are unnecessary if simulating ahead finds
                // the end.
                let track = &mut state.track;
                if !track.session.is_precomputing()
                    && std::mem::take(&mut track.features.link.needs_forecast)
                {
                    track.features.link.forecast = track.session.forecast();
                }
                if !state.track.features.link.has_hash && state.track.session.final_hash().is_some()
                {
                    verify_trace(state);
                    write_link(state);
                }
                history::write_address(state);
            }
            _ => {}
        }
    }
}

/// Updates what is derived from the scenario: its preset, its estimated size and its link.
fn identify_scenario(state: &mut State) {
    let is_revealed = state.ui.allows(Fact::Script) && state.ui.allows(Fact::Future);
    state.track.preset = is_revealed
        .then(|| presets::matching(&state.track.scenario))
        .flatten();
    if let Some(preset) = state.track.preset {
        settings::note_preset(state, preset.name);
    }
    speed::apply_opening_speed(state);
    state.track.features.link.needs_forecast = true;
    write_link(state);
    state.fetch_in_background(Vec::from_iter(
        registry::system(state.track.scenario.spec.name).missing_to_show(),
    ));
}

/// Restores the view of a link. The link's run must already be on the stage, at the link's moment.
pub(crate) fn restore_view(state: &mut State, requested: &RequestedRun) {
    let view = &requested.view;
    view.set_pacing(&mut state.playback);
    if let Some((at, events)) = view.moment.zip(view.event)
        && state.track.session.destination() == at
        && !state.playback.is_playing()
    {
        state.track.session.seek_within(at, events);
        state.continue_seek();
        // Treat the move as a step, so that the caption describes the event, as it did for the
        // sender.
        state
            .playback
            .apply(PlaybackCommand::Moved { is_step: true });
    }
    match view.rest {
        Some(rest) if view.plays => follow::approach_rest(state, rest),
        Some(rest) if view.moment.is_some() => follow::resume_rest(state, rest),
        _ => {}
    }
    if requested.has_tabs {
        view.restore(
            state.track.scenario.membership.services().end,
            &mut state.ui,
        );
    }
}

/// Restores the view that a link carries, and notes the trace hash that it expects.
fn restore(state: &mut State, requested: &RequestedRun) {
    state.ui.comparison = (state.ui.comparison.take())
        .or_else(|| requested.view.comparison.clone())
        .or_else(|| paired_variation(state.track.preset));
    restore_view(state, requested);
    dialog_links::restore_dialog(state, requested);
    settings::read_address(state);
    let mut sentences = warnings(&state.environment.address(), requested.scenario.spec);
    if !sentences.is_empty() {
        sentences.splice(..0, state.notice.as_ref().map(|notice| notice.text.clone()));
        state.notice.get_or_insert_default().text = sentences.join(" ");
    }
    state
        .track
        .features
        .link
        .expected
        .clone_from(&requested.fingerprint);
    verify_trace(state);
}

/// Returns the language that the address names, or otherwise the language that the user has chosen.
fn chosen_language(state: &State) -> Option<&'static str> {
    let from_address = options(&query_of(&state.address.url)).view.language;
    let stored = state.stored(LANGUAGE_KEY);
    let mut codes = LANGUAGES.iter().map(|language| language.0);
    from_address.or_else(|| codes.find(|code| stored.as_deref() == Some(code)))
}

/// Restores the bookmarks that the page had before a reload.
fn restore_bookmarks(state: &mut State) {
    state.bookmarks = Bookmarks::read(state.environment.entry_state());
    state.bookmarks.set(Bookmarks::PAGE, "");
    if state.environment.is_loaded_from_history() {
        state.bookmarks.set(Bookmarks::STUDENT, "");
    }
    state.ui.dialogs.draft = state.bookmarks.get(Bookmarks::DRAFT).unwrap_or_default();
    let baseline = state.bookmarks.get(Bookmarks::BASELINE);
    if let Some(baseline) = baseline.and_then(|text| FittedRun::read(&text)) {
        speed::set_baseline(state, baseline);
    }
    if state.workspaces.owner != Owner::Nobody {
        return;
    }
    // The visitor has no run on the stage. Prefetch the systems of their bookmarked run, or
    // bookmark the run of the address.
    let key = Bookmarks::key(Section::Explore);
    match state.bookmarks.get(key) {
        Some(visitor_run) => state.fetch_in_background(missing_systems(&visitor_run)),
        None => {
            let visitor_run = address::read(&state.address.url)
                .unwrap_or_default()
                .scenario;
            state
                .bookmarks
                .set(key, &address::link(&visitor_run, None).unwrap_or_default());
        }
    }
}

/// Goes to the place that the address names. Called after Back, Forward, or a change of the
/// fragment.
fn follow_address(state: &mut State) {
    let address = state.environment.address();
    let entry = state.environment.entry_state();
    let is_return = entry.is_some();
    state.address.url.clone_from(&address);
    state.workspaces.wanted = None;
    if !is_return {
        state.bookmarks.set(Bookmarks::STUDENT, "");
    }
    state
        .loading
        .queued
        .retain(|action| !action.is_for_course());
    // A page of the course is named by the entry's bookmark, or by the address itself.
    let page = Bookmarks::read(entry).get(Bookmarks::PAGE);
    let page = page.or_else(|| address::is_lesson(&address).then(|| address.as_str().into()));
    if let Some(page) = page
        && !state.ui.mode.locked
    {
        state.ui.place.dialog = None;
        return follow_lesson(state, page);
    }
    // Otherwise the address describes a run, whose systems must be loaded first.
    if let Some(&absent) = missing_systems(&address).first() {
        history::hold_address(state);
        return state.load_then(absent, External::Address.into());
    }
    match address::read(&address) {
        Ok(mut requested) => {
            workspace::explore(state);
            if state.options.figure.is_none() {
                requested.restore_notes();
            }
            // If the run was too long for a link, its history entry names no run, so keep the
            // current one.
            let is_typed = query_of(&address).iter().any(|pair| is_parameter(&pair.0));
            if is_return
                && !is_typed
                && find_in(&address).is_none()
                && state.track.features.link.fragment.is_empty()
            {
                requested.scenario = Scenario::clone(&state.track.scenario);
            }
            open_requested(state, &requested, is_return);
        }
        Err(problem) => editing::show_problem(state, &problem),
    }
}

/// Opens the page of the course that a link names, in place of the current history entry.
pub(crate) fn follow_lesson(state: &mut State, link: Rc<str>) {
    history::hold_address(state);
    state.delegate(Change::Study(CourseAction::Follow(link)).into());
}

/// Opens a link's run in Explore. After Back or Forward (`is_return`), also resets the panels and
/// the focus.
fn open_requested(state: &mut State, requested: &RequestedRun, is_return: bool) {
    (state.address.followed, state.address.written) = (None, None);
    state.workspaces.owner = Owner::Visitor;
    if is_return {
        state.ui.place.dialog = None;
        state.ui.side.panel = Panel::Overview;
        state.emit(Effect::ScrollTo(PageRegion::Place));
    }
    if requested.scenario != *state.track.scenario {
        editing::open_scenario(state, &requested.scenario);
    }
    notes::follow_link(state, requested);
    state.ui.comparison = None;
    panels::show_default_bottom_panel(state);
    if let Some(moment) = requested.view.moment {
        state.navigate(&Navigation::PauseAt(moment));
        if requested.view.plays
            && state.ui.mode.abilities().autoplays
            && !state.ui.preferences.reduced_motion
        {
            state.navigate(&Navigation::Toggle);
        }
    }
    restore(state, requested);
}

/// Shows a notice if the run differs from the one that the link's author saw.
fn verify_trace(state: &mut State) {
    let Some(final_hash) = state.track.session.final_hash() else {
        return;
    };
    let Some(expected) = state.track.features.link.expected.take() else {
        return;
    };
    state.track.features.link.is_confirmed = address::hash_prefix(final_hash) == expected.name;
    if state.track.features.link.is_confirmed {
        return;
    }
    let reader = state.track.session.reader();
    let divergence = |trail: Trail| reader.event_log(|run| trail.divergence(&run.events));
    let then = expected.engine;
    let now = quorumscope_export::link::ENGINE;
    let mut text = t!(
        "This link was made with version {then}. In this version, {now}, the run turns out differently.",
        then,
        now
    );
    if let Some((from, to)) = expected.trail.and_then(divergence) {
        text += " ";
        text += &t!(
            "The two runs are identical until {from} and have diverged by {to}.",
            from,
            to
        );
    }
    state.notice = Some(Notice::info(text));
}

/// Updates the run's link, with the final and intermediate trace hashes once they are known.
fn write_link(state: &mut State) {
    let session = &state.track.session;
    let trail = |run: &EventLog| Trail::of(&run.events);
    let end = session
        .final_hash()
        .map(|end| (end, session.reader().event_log(trail)));
    state.track.features.link.has_hash = end.is_some();
    let track = &state.track;
    let run = for_others(Rc::clone(&track.scenario), &track.annotated);
    let shared = address::link(&run, end.clone());
    let link = if notes::are_outdated(track) {
        outdated_notes::link(&run, &track.annotated, end)
    } else {
        shared.clone()
    };
    if link.is_err() && !state.track.features.link.fragment.is_empty() {
        state.notice = Some(Notice::info(t!("This run no longer fits in a link, so the URL will not restore it. Save it as a file.").into()));
    }
    let run_link = &mut state.track.features.link;
    run_link.fragment = link.unwrap_or_default().into();
    run_link.shared = shared.unwrap_or_default().into();
}
