//! Each place owns its runs. The visitor has one workspace, and each step of a lesson another; only
//! one is on the stage. No run passes from one to another, so what a step hides stays in it.

use super::editing::EditState;
use super::history::Bookmarks;
use super::initial::first_bottom;
use super::lesson::LessonState;
use super::track::Track;
use super::{Effect, Signal, State};
use crate::action::{External, Navigation};
use crate::address;
use crate::edit::variation::Variation;
use crate::playback::{Command, Pause, Playback};
use crate::run::delay::sampled_mean;
use crate::run::exercise::Concealment;
use crate::run::memory;
use crate::run::session::Session;
use crate::scene::spacetime::Window;
use crate::study::{CourseAction, Phase, Section, Study};
use crate::ui::{PageRegion, Panel};
use crate::view::interface::{BottomState, Selection};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::network::latency::Latency;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link::missing_systems;
use std::mem::{replace, take};
use std::rc::Rc;

/// How many pages of the course are remembered, and how many of the latest with their workspace.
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
    /// The visitor's, in Explore and on the pages of the course that have no run.
    #[default]
    Visitor,
    /// The open step's.
    Step,
    /// The stage waits for a lesson, or for the system of the visitor's run.
    Nobody,
}

/// A page of the course, as it was left.
pub(super) struct Visit {
    pub(super) study: Study,
    pub(super) workspace: Option<Box<Workspace>>,
}

/// The workspaces that are off the stage.
#[derive(Default)]
pub(super) struct Workspaces {
    pub(super) owner: Owner,
    /// The visitor's. After a reload, only its bookmark is left.
    own: Option<Box<Workspace>>,
    /// The side panel that was open in Explore.
    own_panel: Option<Panel>,
    /// The latest is last.
    pub(super) visits: Vec<Visit>,
    /// The action that opens a page once a download has ended. Any later move cancels it.
    pub(super) wanted: Option<CourseAction>,
}

impl State {
    /// Goes to Explore, with the visitor's own run.
    pub(super) fn explore(&mut self) {
        self.workspaces.wanted = None;
        let was_in_course = self.ui.place.study.is_some();
        self.leave_page();
        self.ui.side.panel = self.workspaces.own_panel.take().unwrap_or(Panel::Overview);
        self.show_own_run();
        if was_in_course {
            self.address.followed = None;
            self.emit(Effect::ScrollTo(PageRegion::Place));
        }
    }

    /// Closes the open page of the course, and sets the workspace of its step aside.
    pub(super) fn leave_page(&mut self) {
        self.bookmarks.set(Bookmarks::PAGE, "");
        let Some(study) = self.ui.place.study.take() else {
            self.workspaces.own_panel = Some(self.ui.side.panel);
            return;
        };
        // The tests of a lab end when their inbox is dropped.
        if study.phase == Phase::Testing {
            self.lesson.stop();
        }
        let workspace = (self.workspaces.owner == Owner::Step).then(|| self.clear_stage());
        self.lesson = LessonState::default();
        let visits = &mut self.workspaces.visits;
        visits.retain(|it| it.study.link != study.link);
        visits.push(Visit { study, workspace });
        if visits.len() > MAX_VISITS {
            visits.remove(0);
        }
        let mut kept = visits.iter_mut().rev().filter(|it| it.workspace.is_some());
        if let Some(oldest) = kept.nth(MAX_WORKSPACES) {
            oldest.workspace = None;
        }
    }

    /// Sets the visitor's workspace aside for that of a step.
    pub(super) fn yield_stage(&mut self) {
        if self.workspaces.owner == Owner::Visitor {
            self.workspaces.own = Some(self.clear_stage());
        }
        (self.workspaces.owner, self.ui.comparison) = (Owner::Step, None);
    }

    /// Puts the visitor's workspace on the stage, if that is vacant.
    pub(super) fn show_own_run(&mut self) {
        if self.workspaces.owner != Owner::Nobody {
            return;
        }
        if let Some(own) = self.workspaces.own.take() {
            self.workspaces.owner = Owner::Visitor;
            return self.resume(*own);
        }
        let link = self
            .bookmarks
            .get(Bookmarks::key(Section::Explore))
            .unwrap_or_default();
        match missing_systems(&link).first() {
            Some(&absent) => self.load_then(absent, External::SystemLoaded.into()),
            None => self.workspaces.owner = Owner::Visitor,
        }
        let requested = address::read(&link).unwrap_or_default();
        self.start_session(&requested.scenario, Concealment::None);
        self.ui.comparison = None;
        self.show_default_bottom_panel();
        if let Some(moment) = requested.view.moment {
            self.navigate(&Navigation::Seek(moment));
        }
        if requested.has_tabs {
            let panel = self.ui.side.panel;
            self.restore_view(&requested);
            if self.ui.place.study.is_some() {
                self.workspaces.own_panel = Some(replace(&mut self.ui.side.panel, panel));
            }
        }
    }

    fn new_session(&self, scenario: &Scenario) -> Session {
        let budget = memory::budget().on_device(self.environment.device_memory());
        Session::with_budget(budget, scenario)
    }

    /// Opens a run without an undo history, paused at its start.
    pub(super) fn start_session(&mut self, scenario: &Scenario, concealment: Concealment) {
        let mut session = self.new_session(scenario);
        session.conceal(concealment);
        self.replace_track(Track::of(session));
        self.on_system_changed();
        self.ui.timeline.loop_range = (None, None);
        self.playback.apply(Command::Pause(Pause::Automatic));
        self.ui.bottom.window = Window::initial(scenario, sampled_mean(&scenario.latency));
        self.on_run_changed();
    }

    /// Hides the faults of the run on the stage, or shows them again.
    pub(super) fn conceal(&mut self, concealment: Concealment) {
        self.track.session.conceal(concealment);
        self.ui.mode.concealment = concealment;
    }

    /// Replaces the main run, and drops what was derived from it.
    fn replace_track(&mut self, track: Track) -> Track {
        self.ui.mode.concealment = track.session.concealment();
        self.compared.clear();
        self.ui.tools = Default::default();
        replace(&mut self.track, track)
    }

    /// Takes the workspace off the stage, for the caller to put another one there. Each of its
    /// parts is left as on a new page, so that the next one inherits nothing.
    fn clear_stage(&mut self) -> Box<Workspace> {
        self.workspaces.owner = Owner::Nobody;
        let mut track = self.replace_track(Track::of(self.new_session(&Scenario::default())));
        track.session.shrink();
        let bottom = first_bottom(&self.options, &self.track.scenario);
        let playback = self.playback.clone();
        self.playback.apply(Command::Reset);
        Box::new(Workspace {
            track,
            playback,
            edits: take(&mut self.edits),
            lesson: take(&mut self.lesson),
            comparison: self.ui.comparison.take(),
            selection: take(&mut self.ui.selection),
            bottom: replace(&mut self.ui.bottom, bottom),
            latencies: take(&mut self.ui.side.latencies),
            original: self.ui.side.original.take(),
            scenario_chosen: take(&mut self.ui.side.scenario_chosen),
            loop_range: take(&mut self.ui.timeline.loop_range),
        })
    }

    /// Puts a workspace back on the stage.
    pub(super) fn resume(&mut self, workspace: Workspace) {
        self.replace_track(workspace.track);
        self.playback = workspace.playback;
        (self.edits, self.lesson) = (workspace.edits, workspace.lesson);
        let ui = &mut self.ui;
        (ui.comparison, ui.selection) = (workspace.comparison, workspace.selection);
        (ui.bottom, ui.timeline.loop_range) = (workspace.bottom, workspace.loop_range);
        ui.side.latencies = workspace.latencies;
        ui.side.original = workspace.original;
        ui.side.scenario_chosen = workspace.scenario_chosen;
        ui.viewport.fit(&self.track.scenario.cast);
        self.load_notes();
        self.signal(Signal::RunChanged);
    }
}
