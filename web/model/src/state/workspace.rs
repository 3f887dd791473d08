//! Gives each place on the page its own runs.
//!
//! A *workspace* is a run together with its undo history, its comparison and its view. The visitor
//! has one workspace, and each step of a lesson has another. Only one is on the stage at a time,
//! and its parts are then stored directly in `State`.
//!
//! Moving to another place swaps whole workspaces. No run ever passes from one workspace to
//! another, so whatever a step hides stays in that step.

use super::editing::EditState;
use super::editing::switch_system;
use super::features::links;
use super::history::Bookmarks;
use super::initial::first_bottom;
use super::lesson::LessonState;
use super::narration::notes;
use super::panels;
use super::track::Track;
use super::{Effect, Signal, State};
use crate::action::{External, Navigation};
use crate::address;
use crate::edit::variation::Variation;
use crate::study::{CourseAction, Phase, Section, Study};
use crate::ui::{PageRegion, Panel};
use crate::view::interface::{BottomState, Selection};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::missing_systems;
use quorumscope_scene::spacetime::Window;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::memory;
use quorumscope_session::playback::{Pause, Playback, PlaybackCommand};
use quorumscope_session::session::Session;
use std::mem::{replace, take};
use std::rc::Rc;

/// The number of course pages that are remembered. Only the latest `MAX_WORKSPACES` of them keep
/// their workspace.
const MAX_VISITS: usize = 100;
const MAX_WORKSPACES: usize = 6;

/// A run with its undo history, its comparison and its view, while it is off the stage.
pub(super) struct Workspace {
    track: Track,
    playback: Playback,

    edits: EditState,
    lesson: LessonState,
    comparison: Option<Variation>,
    selection: Selection,
    bottom: BottomState,
    latencies: Vec<Latency>,
    original: Option<Rc<Scenario>>,
    scenario_chosen: bool,
    loop_range: (Option<Time>, Option<Time>),
}

/// Whose workspace is on the stage.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Owner {
    /// The visitor's workspace, used in Explore and on the pages of the course that have no run.
    #[default]
    Visitor,
    /// The workspace of the open step.
    Step,
    /// The stage is vacant. It waits for a lesson, or for the system of the visitor's run.
    Nobody,
}

/// A page of the course, as the visitor left it.
pub(super) struct Visit {
    pub(super) study: Study,
    pub(super) workspace: Option<Box<Workspace>>,
}

/// The workspaces that are off the stage.
#[derive(Default)]
pub(super) struct Workspaces {
    pub(super) owner: Owner,
    /// The visitor's workspace. After a reload, only its bookmark is left.
    own: Option<Box<Workspace>>,
    /// The side panel that was open in Explore.
    own_panel: Option<Panel>,
    /// The course pages that were visited, with the latest last.
    pub(super) visits: Vec<Visit>,
    /// The action that opens a page once a download has ended. Any later move cancels it.
    pub(super) wanted: Option<CourseAction>,
}

/// Goes to Explore, with the visitor's own run.
pub(super) fn explore(state: &mut State) {
    state.workspaces.wanted = None;
    let was_in_course = state.ui.place.study.is_some();
    leave_page(state);
    state.ui.side.panel = state.workspaces.own_panel.take().unwrap_or(Panel::Overview);
    show_own_run(state);
    if was_in_course {
        state.address.followed = None;
        state.emit(Effect::ScrollTo(PageRegion::Place));
    }
}

/// Closes the open page of the course, and sets the workspace of its step aside.
pub(super) fn leave_page(state: &mut State) {
    state.bookmarks.set(Bookmarks::PAGE, "");
    let Some(study) = state.ui.place.study.take() else {
        state.workspaces.own_panel = Some(state.ui.side.panel);
        return;
    };
    // Stop the tests of a lab, which end when their inbox is dropped.
    if study.phase == Phase::Testing {
        state.lesson.stop();
    }
    let workspace = (state.workspaces.owner == Owner::Step).then(|| clear_stage(state));
    state.lesson = LessonState::default();
    let visits = &mut state.workspaces.visits;
    visits.retain(|visit| visit.study.link != study.link);
    visits.push(Visit { study, workspace });
    if visits.len() > MAX_VISITS {
        visits.remove(0);
    }
    // Each call adds at most one workspace, so at most one exceeds the limit.
    let mut with_workspace = visits
        .iter_mut()
        .rev()
        .filter(|visit| visit.workspace.is_some());
    if let Some(oldest) = with_workspace.nth(MAX_WORKSPACES) {
        oldest.workspace = None;
    }
}

/// Sets the visitor's workspace aside, to make room for the workspace of a step.
pub(super) fn yield_stage(state: &mut State) {
    if state.workspaces.owner == Owner::Visitor {
        state.workspaces.own = Some(clear_stage(state));
    }
    (state.workspaces.owner, state.ui.comparison) = (Owner::Step, None);
}

/// Puts the visitor's workspace on the stage, if the stage is vacant. After a reload, the run is
/// reopened from its bookmark.
pub(super) fn show_own_run(state: &mut State) {
    if state.workspaces.owner != Owner::Nobody {
        return;
    }
    if let Some(own) = state.workspaces.own.take() {
        state.workspaces.owner = Owner::Visitor;
        return resume(state, *own);
    }
    // No workspace was set aside, so reopen the run from its bookmark.
    let link = state
        .bookmarks
        .get(Bookmarks::key(Section::Explore))
        .unwrap_or_default();
    match missing_systems(&link).first() {
        Some(&absent) => state.load_then(absent, External::SystemLoaded.into()),
        None => state.workspaces.owner = Owner::Visitor,
    }
    let mut requested = address::read(&link).unwrap_or_default();
    requested.restore_notes();
    start_session(state, &requested.scenario, Concealment::None);
    notes::follow_link(state, &requested);
    state.ui.comparison = None;
    panels::show_default_bottom_panel(state);
    if let Some(moment) = requested.view.moment {
        state.navigate(&Navigation::Seek(moment));
    }
    if requested.has_tabs {
        // On a page of the course, the lesson keeps the side panel. The restored panel is saved for
        // the return to Explore.
        let panel = state.ui.side.panel;
        links::restore_view(state, &requested);
        if state.ui.place.study.is_some() {
            state.workspaces.own_panel = Some(replace(&mut state.ui.side.panel, panel));
        }
    }
}

fn new_session(state: &State, scenario: &Scenario) -> Session {
    let budget = memory::budget().on_device(state.environment.device_memory());
    Session::with_budget(budget, scenario)
}

/// Opens a run without an undo history, paused at its start.
pub(super) fn start_session(state: &mut State, scenario: &Scenario, concealment: Concealment) {
    let mut session = new_session(state, scenario);
    session.conceal(concealment);
    replace_track(state, Track::of(session));
    switch_system::on_system_changed(state);
    state.ui.timeline.loop_range = (None, None);
    state
        .playback
        .apply(PlaybackCommand::Pause(Pause::Automatic));
    state.ui.bottom.window = Window::initial(scenario, scenario.latency.sampled_mean());
    state.on_run_changed();
}

/// Hides the faults of the run on the stage, or shows them again.
pub(super) fn conceal(state: &mut State, concealment: Concealment) {
    state.track.session.conceal(concealment);
    state.ui.mode.concealment = concealment;
}

/// Replaces the main run, drops what was derived from it, and returns the previous run.
fn replace_track(state: &mut State, track: Track) -> Track {
    state.ui.mode.concealment = track.session.concealment();
    state.compared.clear();
    state.ui.tools = Default::default();
    replace(&mut state.track, track)
}

/// Takes the workspace off the stage, so that the caller can put another one there. Each part of
/// the state is reset as on a new page, so that the next workspace inherits nothing.
fn clear_stage(state: &mut State) -> Box<Workspace> {
    state.workspaces.owner = Owner::Nobody;
    let mut track = replace_track(state, Track::of(new_session(state, &Scenario::default())));
    track.session.shrink();
    let bottom = first_bottom(&state.options, &state.track.scenario);
    let playback = state.playback.clone();
    state.playback.apply(PlaybackCommand::Reset);
    Box::new(Workspace {
        track,
        playback,
        edits: take(&mut state.edits),
        lesson: take(&mut state.lesson),
        comparison: state.ui.comparison.take(),
        selection: take(&mut state.ui.selection),
        bottom: replace(&mut state.ui.bottom, bottom),
        latencies: take(&mut state.ui.side.latencies),
        original: state.ui.side.original.take(),
        scenario_chosen: take(&mut state.ui.side.scenario_chosen),
        loop_range: take(&mut state.ui.timeline.loop_range),
    })
}

/// Puts a workspace back on the stage.
pub(super) fn resume(state: &mut State, workspace: Workspace) {
    replace_track(state, workspace.track);
    state.playback = workspace.playback;
    (state.edits, state.lesson) = (workspace.edits, workspace.lesson);
    let ui = &mut state.ui;
    (ui.comparison, ui.selection) = (workspace.comparison, workspace.selection);
    (ui.bottom, ui.timeline.loop_range) = (workspace.bottom, workspace.loop_range);
    ui.side.latencies = workspace.latencies;
    ui.side.original = workspace.original;
    ui.side.scenario_chosen = workspace.scenario_chosen;
    ui.viewport.fit(&state.track.scenario.membership);
    notes::load_notes(state);
    state.signal(Signal::RunChanged);
}
