//! UI types shared by the whole page.
//!
//! Depends only on the core, so every module may use it.

mod part;
mod table_kind;
pub(crate) mod views;

pub use part::Part;
pub use table_kind::TableKind;
pub use views::{BottomPanel, Content, Panel};

use quorumscope_engine::scenario::Scenario;
use std::rc::Rc;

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
