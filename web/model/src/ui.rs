//! Defines the UI types that the whole page shares, such as dialogs, panels and notices.
//!
//! This module depends only on the core, so every other module may use it.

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

/// A dialog that the page can show.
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
        /// Whether the dialog opens on the search, rather than on a stored counterexample.
        searches: bool,
    },
}

/// The highest case number of the game *Find the traitor*.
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
    /// The file in [`Notice::rejected`], at the position of its error.
    Rejected,
}

/// A parameter sweep as the user or a link requested it. The request may be invalid.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepRequest {
    /// The scenario that is varied.
    pub scenario: Rc<Scenario>,
    /// The sweep's JSON document, with the fields `vary`, `seeds`, `metrics`, `heat_map` and
    /// `title`.
    pub document: serde_json::Value,
    /// The run that was last opened from the sweep, and its caption.
    pub opened: Option<(Rc<Scenario>, String)>,
}

impl SweepRequest {
    /// Creates a request from which no run has been opened yet.
    #[must_use]
    pub fn new(scenario: Rc<Scenario>, document: serde_json::Value) -> Rc<Self> {
        Rc::new(Self {
            scenario,
            document,
            opened: None,
        })
    }
}

/// The supported languages, each with its code and its native name.
pub const LANGUAGES: [(&str, &str); 3] = [("en", "English"), ("de", "Deutsch"), ("es", "Español")];

/// The storage key of the chosen language, which the loader reads.
pub const LANGUAGE_KEY: &str = "quorumscope-language";

/// Identifies the deciding event at which playback rests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RestPoint {
    /// The index of the script action whose effect the event decides, or `None` if the event
    /// decides the whole run.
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
    /// Whether to offer other text encodings for the file that the notice is about.
    pub offers_encodings: bool,
    /// Whether the notice reports that a lesson did not arrive. If so, the next attempt closes the
    /// notice.
    pub is_lesson_failure: bool,
    /// Whether the notice says what an experiment has changed. If so, it is shown with the
    /// experiments' buttons.
    pub is_of_experiment: bool,
    /// The text of a scenario file that has an error, so that the notice can offer the editor for
    /// it.
    pub rejected: Option<Rc<str>>,
}

impl Notice {
    /// Creates an informational notice that offers no action.
    #[must_use]
    pub fn info(text: String) -> Self {
        Self {
            text,
            ..Self::default()
        }
    }

    /// Creates an error notice that offers no action.
    #[must_use]
    pub fn error(text: String) -> Self {
        Self {
            is_error: true,
            ..Self::info(text)
        }
    }
}
