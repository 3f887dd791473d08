//! Defines `Ui`, the state of the user interface, grouped by concern.
//!
//! `Ui` holds choices such as the selection, the open panels and the preferences. None of them
//! affects the run: anything that does belongs in the scenario. `Ui` also answers what the page may
//! show or offer in its current mode and place.

use super::ReasonMode;
use super::mode::Mode;
use crate::edit::forms::FormDraft;
use crate::edit::variation::Variation;
use crate::place::Place;
use crate::study::{Shared, Study};
use crate::ui::{BottomPanel, Dialog, LoopMark, Panel, Picture, SweepRequest};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::glossary::Term;
use quorumscope_course::lesson::Screen;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::Pick;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::MessageId;
use quorumscope_explain::narrator::Level;
use quorumscope_scene::geometry::Rect;
use quorumscope_scene::geometry::{Point, Stroke};
use quorumscope_scene::layout::zoom;
use quorumscope_scene::signs::Sign;
use quorumscope_scene::spacetime::Exhibit;
use quorumscope_scene::spacetime::Window;
use quorumscope_scene::theme::Theme;
use quorumscope_session::step::StepUnit;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::{Fact, Visibility};
use quorumscope_systems::bound_map::Cost;
use std::rc::Rc;

/// The state of the user interface. `address::link_view` defines which parts of it a link restores.
#[derive(Clone, Debug, PartialEq)]
pub struct Ui {
    /// The restrictions that the URL sets.
    pub mode: Mode,
    /// The user's preferences.
    pub preferences: Preferences,
    /// The size of the stage and the layout.
    pub viewport: Viewport,
    /// What is selected.
    pub selection: Selection,
    /// The side panel.
    pub side: SideState,
    /// The panel below the stage.
    pub bottom: BottomState,
    /// The timeline and the step buttons.
    pub timeline: Timeline,
    /// The fault that is being entered.
    pub tools: FaultTools,
    /// The inputs of dialogs.
    pub dialogs: Dialogs,
    /// How the comparison run differs, if there is one.
    pub comparison: Option<Variation>,
    /// Where the visitor is.
    pub place: Place,
}

impl Ui {
    /// Returns whether the stage and the panels stand in one scrolling column, as on a phone.
    #[must_use]
    pub fn is_column(&self) -> bool {
        self.viewport.narrow && self.mode.abilities().fills_window && self.place.study.is_none()
    }

    /// Returns whether there is little room, as on a phone or in a frame.
    #[must_use]
    pub const fn is_tight(&self) -> bool {
        self.viewport.narrow || !self.mode.abilities().fills_window
    }

    /// Returns whether the visitor can break nodes on the stage. A frame allows this only if it
    /// shows the settings.
    #[must_use]
    pub fn can_break(&self) -> bool {
        self.mode.offers_faults() && self.allows(Fact::GlobalState)
    }

    /// Returns whether the run is the visitor's own, so that the page may add more to the script
    /// than they ask for, or change its past.
    ///
    /// A lesson's run belongs to its author, and such changes would give away the faults of an
    /// exercise.
    #[must_use]
    pub fn is_own_run(&self) -> bool {
        self.place.study.is_none() && self.allows(Fact::Faults)
    }

    /// Returns the open step's screen, which replaces the rest of the page.
    #[must_use]
    pub fn screen(&self) -> Option<&Screen> {
        let study = self.place.study.as_ref()?;
        study
            .step()?
            .screen()
            .filter(|_| study.runs.given.is_some())
    }

    /// Returns whether the cards of the plain layout replace the stage.
    #[must_use]
    pub fn shows_cards(&self) -> bool {
        (self.place.study.as_ref()).is_some_and(|study| study.runs.screen.has_cards)
    }

    /// Returns the side panel to show: the chosen panel, or otherwise the first that is offered.
    pub fn shown_panel(&self) -> Option<Panel> {
        let preferred = [self.side.panel, Panel::Lesson, Panel::Overview].into_iter();
        let mut candidates = preferred.chain(Panel::tabs());
        candidates.find(|panel| self.offers(*panel))
    }

    /// Returns the narration's level of detail, which is the user's choice unless the open step
    /// needs more.
    #[must_use]
    pub fn level(&self) -> Level {
        let needed = self
            .place
            .study
            .as_ref()
            .and_then(|study| study.runs.min_level);
        needed.unwrap_or(Level::Summary).max(self.preferences.level)
    }

    /// Sets the user's choice of a level, which overrides the level of the open step.
    pub(crate) fn set_level(&mut self, level: Level) {
        self.preferences.level = level;
        if let Some(study) = &mut self.place.study {
            study.runs.min_level = None;
        }
    }

    /// Expands or collapses the section with this name.
    pub fn expand(&mut self, name: &'static str, open: bool) {
        self.side.expanded.retain(|other| *other != name);
        self.side.expanded.extend(open.then_some(name));
    }

    /// Returns what may be shown of the run on the stage.
    #[must_use]
    pub fn visibility(&self) -> Visibility {
        let outside_lesson = Visibility::new(self.selection.viewpoint, self.mode.concealment);
        match &self.place.study {
            Some(study) => {
                outside_lesson.in_lesson(study.hides_future(), study.hides_chart(self.bottom.panel))
            }
            None => outside_lesson,
        }
    }

    /// Returns whether this kind of knowledge may be shown.
    #[must_use]
    pub fn allows(&self, fact: Fact) -> bool {
        self.visibility().allows(fact)
    }

    /// Returns how the comparison run differs, unless the course or hidden faults keep that run off
    /// the stage.
    #[must_use]
    pub fn shown_comparison(&self) -> Option<&Variation> {
        if self.place.study.is_some() || !self.allows(Fact::Faults) {
            return None;
        }
        self.comparison.as_ref()
    }

    /// Returns a lesson's comparison run, unless the main run's faults are hidden.
    #[must_use]
    pub fn second_run(&self) -> Option<&Shared<Scenario>> {
        if !self.allows(Fact::Faults) {
            return None;
        }
        self.place.study.as_ref()?.runs.second.as_ref()
    }

    /// Returns the evidence that a lesson shows in its first run, and in the run beside it.
    #[must_use]
    pub fn exhibits(&self) -> [Vec<Exhibit<'_>>; 2] {
        let study = self.place.study.as_ref();
        let step_exhibits = study.map_or(&[][..], Study::exhibits);
        let beside = study.and_then(|study| study.step()?.beside());
        [Some(0), beside].map(|run| {
            step_exhibits
                .iter()
                .filter(|exhibit| run.is_some() && exhibit.run == run)
                .map(|exhibit| Exhibit {
                    events: &exhibit.events,
                    interval: exhibit.interval,
                    label: exhibit.text(),
                })
                .collect()
        })
    }

    /// Returns whether the diagram has logical timestamps. By default, it has them in systems with
    /// scripted events.
    #[must_use]
    pub(crate) fn shows_timestamps(&self, spec: &Spec) -> bool {
        self.bottom.timestamps.unwrap_or(spec.uses.events)
    }

    /// Returns the node that charts are about, and whether they reveal global state.
    #[must_use]
    pub const fn pick(&self) -> Pick {
        let node = match self.selection.current {
            Some(Target::Node(node) | Target::Cell(node, _)) => Some(node),
            _ => None,
        };
        Pick {
            node,
            reveal: self.bottom.revealed,
        }
    }

    /// Returns whether the table of failure models may be shown. The table contains the run's
    /// script, and reveals the outcome.
    #[must_use]
    pub fn allows_failure_table(&self) -> bool {
        [Fact::Script, Fact::Future, Fact::Chart]
            .iter()
            .all(|fact| self.allows(*fact))
    }

    /// Returns whether the page may make and show runs other than the run on the stage. Other runs
    /// could give away the answer to a lesson's question or an assignment.
    #[must_use]
    pub fn allows_other_runs(&self) -> bool {
        !self.mode.locked
            && self.allows(Fact::Script)
            && self.allows(Fact::Future)
            && !self.place.study.as_ref().is_some_and(Study::is_assigned)
    }

    /// Returns whether a dialog is available. Most dialogs would reveal the script of an exercise.
    #[must_use]
    pub fn may_open(&self, dialog: Dialog) -> bool {
        if matches!(dialog, Dialog::LessonEditor | Dialog::Checker) {
            // An author must be able to return from a step that hides its faults.
            return !self.mode.locked
                && self
                    .place
                    .study
                    .as_ref()
                    .map_or(self.allows(Fact::Script), |study| !study.has_keyword());
        }
        if matches!(
            dialog,
            Dialog::Counterexample { .. } | Dialog::Game | Dialog::Presentation
        ) {
            return self.allows_other_runs();
        }
        let in_course = self.place.study.is_some();
        match dialog {
            Dialog::Help | Dialog::Search => true,
            Dialog::Editor(_) if self.mode.locked => false,
            // Neither dialog reveals the run: one shares the step, and the other leaves it.
            Dialog::Share | Dialog::Systems if in_course => true,
            // An exercise offers the formats that hide its faults.
            Dialog::Files if !in_course => true,
            _ => self.allows(Fact::Script),
        }
    }
}

/// The user's preferences.
#[derive(Clone, Debug, PartialEq)]
pub struct Preferences {
    /// The narration's level of detail.
    pub level: Level,
    /// The code of the language, if the user or the address has chosen one.
    pub language: Option<&'static str>,
    /// The colour theme.
    pub theme: Theme,
    /// Whether to avoid animation.
    pub reduced_motion: bool,
    /// Whether single-key shortcuts are enabled.
    pub shortcuts: bool,
    /// Whether the visitor has ever broken a node, and so needs no hint.
    pub has_broken: bool,
    /// Whether projector mode is on.
    pub projector: bool,
}

/// The size of the stage and the layout.
#[derive(Clone, Debug, PartialEq)]
pub struct Viewport {
    /// The size of the stage, in scene units.
    pub stage: (f32, f32),
    /// CSS pixels per scene unit on the stage.
    pub scale: f32,
    /// CSS pixels per scene unit in the diagram and the charts, which scale only with the page's
    /// text.
    pub text_scale: f32,
    /// Whether the diagram and the replica logs fit side by side.
    pub wide: bool,
    /// Whether the page has one column.
    pub narrow: bool,
}

impl Viewport {
    /// The viewport before the stage is measured.
    pub(crate) const UNMEASURED: Self = Self {
        stage: (0.0, 0.0),
        scale: 1.0,
        text_scale: 1.0,
        wide: false,
        narrow: false,
    };

    /// Magnifies the scene if the stage is large for these nodes.
    pub fn fit(&mut self, membership: &Membership) {
        // Undo the previous magnification first, so that repeated calls do not accumulate.
        let old_zoom = self.scale / self.text_scale;
        let size = (self.stage.0 * old_zoom, self.stage.1 * old_zoom);
        let zoom = zoom(size, membership);
        self.scale = self.text_scale * zoom;
        self.stage = (size.0 / zoom, size.1 / zoom);
    }

    /// CSS pixels per scene unit on a canvas.
    pub const fn scale_of(&self, picture: Picture) -> f32 {
        match picture {
            Picture::Stage => self.scale,
            Picture::Diagram | Picture::Chart => self.text_scale,
        }
    }
}

/// The selection, which all views share.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selection {
    /// The selected target.
    pub current: Option<Target>,
    /// Earlier selections, with the latest last.
    pub history: Vec<Target>,
    /// The target that is under the pointer or has the keyboard focus.
    pub hovered: Option<Target>,
    /// The node that the visitor has just broken or repaired. The node's card and tally would hide
    /// the story, so they stay closed until the node is chosen again.
    pub collapsed: Option<Target>,
    /// The symbol or text on the stage that is pointed at or was tapped, with its area.
    pub sign: Option<(Rect, Sign)>,
    /// The servers that the open accusation names, one bit each. `None` before any choice.
    pub accused: Option<u64>,
    /// The node whose local knowledge alone is shown.
    pub(crate) viewpoint: Option<NodeId>,
    /// The servers whose logs the audit pools, one bit each.
    pub witnesses: u64,
}

impl Selection {
    /// Sets the selected object and the viewpoint.
    pub(crate) const fn focus_on(&mut self, target: Option<Target>, viewpoint: Option<NodeId>) {
        self.current = target;
        self.viewpoint = viewpoint;
    }

    /// Pools the logs of these servers for the audit. If there is only one server, it becomes the
    /// viewpoint.
    pub fn pool(&mut self, witnesses: u64) {
        let lowest_witness = NodeId(witnesses.trailing_zeros() as u16);
        self.witnesses = witnesses;
        self.viewpoint = witnesses.is_power_of_two().then_some(lowest_witness);
    }

    /// Selects something, and adds the previous selection to the history.
    pub fn select(&mut self, target: Option<Target>) {
        const MAX_HISTORY: usize = 50;
        let previous = std::mem::replace(&mut self.current, target);
        self.history.extend(previous.filter(|_| previous != target));
        if self.history.len() > MAX_HISTORY {
            self.history.remove(0);
        }
        self.hovered = None;
        self.collapsed.take_if(|_| target.is_some());
    }
}

/// The state of the side panel.
#[derive(Clone, Debug, PartialEq)]
pub struct SideState {
    /// The open panel.
    pub panel: Panel,
    /// The names of the expanded sections.
    pub expanded: Vec<&'static str>,
    /// The last parameters of each latency model, restored when it is chosen again.
    pub latencies: Vec<Latency>,
    /// The scenario before the first change by a frame's sliders, which *Reset* restores.
    pub original: Option<Rc<Scenario>>,
    /// Whether the user has chosen a scenario, even the default one, since choosing the system.
    pub scenario_chosen: bool,
    /// The glossary term that the run illustrates, and the query that hands the term's figure to
    /// *Share*.
    pub term: Option<(&'static Term, Option<Rc<str>>)>,
    /// Whether the inspector has replaced the overview, which returns when nothing is selected.
    pub returns_to_overview: bool,
}

impl SideState {
    /// Returns the query that hands the term's figure to *Share*, if the run comes from a figure.
    #[must_use]
    pub fn handover(&self) -> Option<&Rc<str>> {
        self.term.as_ref()?.1.as_ref()
    }
}

/// The state of the panel below the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct BottomState {
    /// The open panel.
    pub panel: BottomPanel,
    /// Whether the reason for the outcome replaces the panel.
    pub reason: ReasonMode,
    /// The diagram's time range.
    pub window: Window,
    /// Whether the diagram has logical timestamps; `None` for the system's default.
    pub timestamps: Option<bool>,
    /// Whether each compared run has a diagram; `None` for the default.
    pub aligned: Option<bool>,
    /// The last slot in the replica logs; `None` for the newest.
    pub last_column: Option<u64>,
    /// The first visible row of the replica logs.
    pub first_row: usize,
    /// Whether the replica logs are sorted by lag.
    pub sort_by_lag: bool,
    /// Whether charts show the ground truth that no node can observe.
    pub revealed: bool,
    /// The chart's cursor, as fractions of its width and height.
    pub cursor: Option<(f64, f64)>,
    /// The client and the number of the request whose critical path is shown at its response.
    pub request: Option<(NodeId, u32)>,
    /// The node that fails in the table of failure models; `None` for the leader.
    pub failing: Option<NodeId>,
    /// The cost that the map of n and f shows in its tolerated cells; `None` for their outcome.
    pub cost: Option<Cost>,
}

impl BottomState {
    /// Creates the state of a panel with its default options.
    pub const fn new(panel: BottomPanel, window: Window) -> Self {
        Self {
            panel,
            reason: ReasonMode::Automatic,
            window,
            timestamps: None,
            aligned: None,
            last_column: None,
            first_row: 0,
            sort_by_lag: false,
            revealed: false,
            cursor: None,
            request: None,
            failing: None,
            cost: None,
        }
    }

    /// Opens a panel.
    pub const fn show(&mut self, panel: BottomPanel) {
        (self.panel, self.cursor) = (panel, None);
    }
}

/// The state of the timeline and the step buttons.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The fraction of the timeline under the pointer.
    pub hovered: Option<f64>,
    /// The start and the end of the playback loop.
    pub loop_range: (Option<Time>, Option<Time>),
    /// How far the step buttons move.
    pub step_unit: StepUnit,
}

impl Timeline {
    /// Sets an end of the loop, and keeps the two ends in order.
    pub fn mark(&mut self, mark: LoopMark, now: Time) {
        let range = &mut self.loop_range;
        match mark {
            LoopMark::In => range.0 = Some(now),
            LoopMark::Out => range.1 = Some(now),
            LoopMark::Clear => *range = (None, None),
        }
        // A loop of zero length loses its end.
        if let (Some(from), Some(to)) = *range {
            *range = (Some(from.min(to)), (from != to).then(|| from.max(to)));
        }
    }
}

/// What has opened the context menu.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MenuCause {
    /// The user asked for the menu. The menu takes the focus, and playback waits.
    #[default]
    Asked,
    /// A pointer has selected a node, perhaps only to watch it. The keys still control playback.
    Click,
    /// A key has selected a node. The menu takes the focus.
    Key,
}

/// The fault that is being entered, by form, menu or gesture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FaultTools {
    /// The fault whose form is open.
    pub fault: Option<&'static str>,
    /// The form's values, once they are edited.
    pub draft: Option<FormDraft>,
    /// The form's node list that receives clicked nodes; by default, the first.
    pub picking: Option<&'static str>,
    /// The position of the open context menu.
    pub menu: Option<Point>,
    /// What has opened the context menu.
    pub menu_cause: MenuCause,
    /// The fault that is being dragged, and its position.
    pub dragged: Option<(&'static str, Point)>,
    /// Whether the partition tool is active.
    pub partitioning: bool,
    /// The line that is being drawn on the stage.
    pub stroke: Option<Stroke>,
    /// A Byzantine node's held message, and the contents that each recipient will get.
    pub chosen_contents: Option<(MessageId, Vec<&'static str>)>,
}

/// The inputs of dialogs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dialogs {
    /// The parameter sweep that is open, or that a run was opened from.
    pub sweep: Option<Rc<SweepRequest>>,
    /// The glossary term that the search was opened at.
    pub term: Option<Shared<String>>,
    /// The scenario editor's unapplied text. Empty if there is none.
    pub draft: Rc<str>,
    /// The files that the lesson editor was last asked to open.
    pub lesson_to_edit: Option<Rc<Bundle>>,
    /// The draft with which the lesson editor was closed, unless other lessons were opened since.
    pub edited_lessons: Option<Rc<Bundle>>,
}
