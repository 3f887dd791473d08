//! UI types shared by the whole page.
//!
//! Depends only on the core, so every module may use it.

mod part;
mod table_kind;

pub use part::Part;
pub use table_kind::TableKind;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::trace::{EventId, MessageId};
use quorumscope_systems::{charts_of, opening};
use std::rc::Rc;

/// A selectable object, shared by all views.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// A message to one recipient.
    Message(MessageId, NodeId),
    /// A log slot (sequence number) at a node.
    Cell(NodeId, u64),
    /// An event of the run.
    Event(EventId),
    /// A directed link.
    Link(NodeId, NodeId),
}

/// The unit of stepping through a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepUnit {
    /// The next event of any kind.
    Event,
    /// The start of the next protocol phase.
    Phase,
    /// The next execution or accepted reply.
    Decision,
    /// The next fault, recovery, leader change or violation.
    TurningPoint,
}

/// The direction of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepDirection {
    /// Forward in time.
    Forward,
    /// Backward in time.
    Back,
}

/// The side panels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The main settings, the experiments and the list of the other panels.
    Overview,
    /// The scenario's settings.
    Settings,
    /// The event log.
    Log,
    /// The inspector of the selection.
    Inspect,
    /// Named scenarios.
    Presets,
    /// Fault injection.
    Faults,
    /// The course, while it is open.
    Lesson,
    /// The comparison with another run.
    Comparison,
    /// What chosen nodes suspect, know and can prove.
    Audit,
}

impl Panel {
    /// The panels that are always available, with the parts that name them in `view=` and `hide=`.
    pub const ALL: [(Part, Self); 5] = [
        (Part::Settings, Self::Settings),
        (Part::Faults, Self::Faults),
        (Part::Log, Self::Log),
        (Part::Inspect, Self::Inspect),
        (Part::Scenarios, Self::Presets),
    ];

    /// Its title, in English.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Overview => text!("Overview"),
            Self::Settings => text!("Settings"),
            Self::Faults => text!("Faults"),
            Self::Log => text!("Event log"),
            Self::Inspect => text!("Inspect"),
            Self::Presets => text!("Scenarios"),
            Self::Lesson => text!("Lesson"),
            Self::Comparison => text!("Side by side"),
            Self::Audit => text!("Audit this run"),
        }
    }
}

/// The panel below the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BottomPanel {
    /// The space-time diagram.
    SpaceTime,
    /// The table with a row per node and a column per log slot.
    Table,
    /// No panel.
    Hidden,
    /// The diagram and the table, side by side.
    Both,
    /// One of the system's charts, by index.
    Chart(u8),
    /// The critical path of a response, with the diagram.
    Path,
    /// The table of failure models.
    Failures,
    /// The map "Which n and f work?".
    Bound,
    /// The audit's proof, which only a figure shows here. The page has it in [`Panel::Audit`].
    Audit,
}

impl BottomPanel {
    /// The default panel of a scenario.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        match opening(scenario).panel {
            quorumscope_engine::declarations::opening::Panel::SpaceTime
            | quorumscope_engine::declarations::opening::Panel::LargeSpaceTime => Self::SpaceTime,
            quorumscope_engine::declarations::opening::Panel::Chart(index) => Self::Chart(index),
        }
    }

    /// The view with this name in a system, if it has one.
    #[must_use]
    pub fn named(name: &str, system: &str) -> Option<Self> {
        match name {
            "stage" => Some(Self::Hidden),
            "spacetime" => Some(Self::SpaceTime),
            "path" => Some(Self::Path),
            "failures" => Some(Self::Failures),
            "bound" => Some(Self::Bound),
            "table" | "ledger" => Some(Self::Table),
            _ => (0..)
                .zip(charts_of(system))
                .find_map(|(index, chart)| (chart.name == name).then_some(Self::Chart(index))),
        }
    }

    /// The scenario's default panel, or else the first that is not `hidden`. Exercises have no
    /// charts.
    #[must_use]
    pub(crate) fn default_visible(scenario: &Scenario, hidden: &[Part], exercise: bool) -> Self {
        let shown = |part| !hidden.contains(&part);
        let charts = shown(Part::Charts) && !exercise;
        match Self::of(scenario) {
            chart @ Self::Chart(_) if charts => chart,
            _ if shown(Part::SpaceTime) => Self::SpaceTime,
            _ if charts => Self::Chart(0),
            _ if shown(Part::Table) => Self::Table,
            _ => Self::Hidden,
        }
    }

    /// Whether it shows runs of its own, and not the run on the stage.
    #[must_use]
    pub const fn has_own_runs(self) -> bool {
        matches!(self, Self::Failures | Self::Bound | Self::Audit)
    }

    /// Whether `part` is shown, alone or beside another.
    #[must_use]
    pub fn has(self, part: Self) -> bool {
        let in_split_view = matches!(part, Self::SpaceTime | Self::Table);
        self == part
            || self == Self::Both && in_split_view
            || (self, part) == (Self::Path, Self::SpaceTime)
    }
}

/// A region of the page that may be scrolled out of view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageRegion {
    /// The stage.
    Stage,
    /// The place that the visitor has come to.
    Place,
    /// The caption, and then the playback controls.
    Playback,
    /// The side panel.
    Panel,
    /// The verdict above the stage.
    Verdict,
    /// The reason for the outcome, below the stage.
    Reason,
    /// The comparison of outcomes before and after the last edit.
    OutcomeComparison,
    /// The panel below the stage.
    Bottom,
}

/// The dialogs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Share links and embed code.
    Share,
    /// File export and import.
    Files,
    /// Keyboard shortcuts and help on reading the page.
    Help,
    /// The system chooser.
    Systems,
    /// The search and the glossary.
    Search,
    /// The parameter sweep, which is loaded on demand.
    Sweep,
    /// The run as a figure that fills the window.
    Presentation,
    /// The game "Find the traitor", which is loaded on demand.
    Game,
    /// The scenario editor.
    Editor(EditorStart),
    /// The lesson editor, which is loaded with the course.
    LessonEditor,
    /// The instructor's tool for checking students' exported progress (result codes). It is loaded
    /// on demand.
    Checker,
    /// The "Break a rule" dialog, which shows counterexamples for a protocol with one rule
    /// disabled. It is loaded on demand.
    Counterexample {
        /// Whether it opens on the search, and not on a stored counterexample.
        searches: bool,
    },
}

/// The highest number of a case of the game.
pub const MAX_CASE: u32 = 999_999;

/// What the scenario editor shows when it opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditorStart {
    /// The tab that was open last.
    Resume,
    /// The form for title, description, notes and names.
    Form,
    /// The source text.
    Source,
    /// The file of [`Notice::rejected`], at its error.
    Rejected,
}

/// A parameter sweep as the user or a link asked for it; it may be invalid.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepRequest {
    /// The scenario that is varied.
    pub scenario: Rc<Scenario>,
    /// Its `vary`, `seeds`, `metrics`, `heat_map` and `title`.
    pub document: serde_json::Value,
    /// The run that was last opened from it, and its caption.
    pub opened: Option<(Rc<Scenario>, String)>,
}

impl SweepRequest {
    /// A request from which no run has been opened.
    #[must_use]
    pub fn new(scenario: Rc<Scenario>, document: serde_json::Value) -> Rc<Self> {
        Rc::new(Self {
            scenario,
            document,
            opened: None,
        })
    }
}

/// The supported languages: code and native name.
pub const LANGUAGES: [(&str, &str); 3] = [("en", "English"), ("de", "Deutsch"), ("es", "Español")];

/// The storage key of the chosen language; the loader reads it.
pub const LANGUAGE_KEY: &str = "quorumscope-language";

/// The deciding event at which playback rests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RestPoint {
    /// The index of the script action whose effect it decides; `None` for the whole run.
    pub action: Option<usize>,
}

/// Light or dark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// The light theme.
    Light,
    /// The dark theme.
    Dark,
}

/// The canvases that accept pointer gestures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picture {
    /// The stage.
    Stage,
    /// The space-time diagram.
    Diagram,
    /// A chart of the system.
    Chart,
}

/// The kind of a pointer event on a canvas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointerPhase {
    /// The pointer is pressed.
    Down,
    /// The pointer moves while pressed.
    Move,
    /// The pointer is released.
    Up,
    /// The browser cancelled the pointer.
    Cancel,
}

/// A boundary of the playback loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoopMark {
    /// The loop's start.
    In,
    /// The loop's end.
    Out,
    /// Removes the loop.
    Clear,
}

/// A banner message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notice {
    /// Whether something went wrong.
    pub is_error: bool,
    /// The message.
    pub text: String,
    /// Whether to offer a restart with the default scenario.
    pub offer_default: bool,
    /// Whether to offer a reload, because a part of the page did not arrive.
    pub offer_reload: bool,
    /// Whether to offer encodings for the file that it is about.
    pub offers_encodings: bool,
    /// Whether it reports that a lesson did not arrive, so that the next attempt closes it.
    pub is_lesson_failure: bool,
    /// Whether it says what an experiment has changed, and so belongs with their buttons.
    pub is_of_experiment: bool,
    /// The text of a scenario file that has an error, to offer the editor for it.
    pub rejected: Option<Rc<str>>,
}

impl Notice {
    /// A message that offers nothing.
    #[must_use]
    pub fn info(text: String) -> Self {
        Self {
            text,
            ..Self::default()
        }
    }

    /// An error that offers nothing.
    #[must_use]
    pub fn error(text: String) -> Self {
        Self {
            is_error: true,
            ..Self::info(text)
        }
    }
}
