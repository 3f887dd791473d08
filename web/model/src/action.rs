//! Defines every action that the visitor, the address or a host page can dispatch.
//!
//! An action only describes what should happen. `state::update` is the only code that applies
//! actions. The variants of `Action` are grouped by what they affect, so that a read-only page can
//! refuse all changes to the run with one check. A host page is a page that embeds this one in a
//! frame.

pub mod commands;

use crate::address::options::options;
use crate::address::{has_course_fragment, has_own_lessons};
use crate::edit::by_hand::Intervention;
use crate::edit::forms::FormDraft;
use crate::edit::setup::{Field, ScriptField, reconciled};
use crate::edit::sliders::{Edited, Move, Sliders};
use crate::edit::variation::Variation;
use crate::embed::HostMessage;
use crate::study::CourseAction;
use crate::ui::{BottomPanel, Dialog, LoopMark, Notice, PageRegion, Panel, Picture, PointerPhase};
use quorumscope_course::glossary::Term;
use quorumscope_course::library::TOUR;
use quorumscope_course::prebuilt;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{EventId, MessageId};
use quorumscope_explain::narrator::Level;
use quorumscope_export::link::query_of;
use quorumscope_scene::theme::Theme;
pub use quorumscope_session::playback::Pacing;
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_session::target::Target;
use quorumscope_systems::Presentation;
use quorumscope_systems::bound_map::Cost;
use std::fmt;
use std::rc::Rc;

/// A change of the scenario that a form field makes.
#[derive(Clone)]
pub struct Edit {
    /// The field's id. Consecutive edits of one field start from the same scenario, and are one undo step.
    pub field: Option<Rc<str>>,
    /// Computes the new scenario. This is a closure so that its code is downloaded with the feature
    /// that owns the field.
    pub(crate) change: Rc<EditFn>,
}

type EditFn = dyn Fn(&Scenario, &Sliders<'_>) -> Result<Edited, Problem>;

impl Edit {
    /// Creates an edit that forms an undo step of its own.
    #[must_use]
    pub fn standalone(change: impl Fn(&Scenario) -> Scenario + 'static) -> Self {
        Self {
            field: None,
            change: Rc::new(move |scenario, _| Ok(Edited::plain(scenario, change(scenario)))),
        }
    }

    /// Makes consecutive edits with this id one undo step.
    #[must_use]
    pub fn grouped(mut self, id: &str) -> Self {
        self.field = Some(id.into());
        self
    }

    /// Creates an edit that moves the main setting with this id.
    #[must_use]
    pub fn moving(id: &str, change: Move) -> Self {
        Self {
            field: Some(id.into()),
            change: Rc::new(move |run, sliders| sliders.moved(run, &change)),
        }
    }

    /// Creates an edit that sets a number in the script to `value`.
    #[must_use]
    pub fn of_script(field: ScriptField, value: f64) -> Self {
        Self::standalone(move |scenario| field.with(scenario, value)).grouped(&field.name())
    }

    /// Creates an edit of any other field. The edit also resets the settings that conflict with the
    /// new value.
    #[must_use]
    pub fn of_field(id: Rc<str>, change: Box<dyn Fn(&Scenario) -> Scenario>) -> Self {
        Self {
            field: Some(Rc::clone(&id)),
            change: Rc::new(move |scenario, sliders| {
                let changed = reconciled(change(scenario), &id);
                let field = Field::named(scenario.spec, &id);
                let is_main_setting = field
                    .is_some_and(|field| Field::primary(scenario).contains(&field))
                    || Presentation::of(scenario)
                        .text
                        .is_some_and(|text| *text.name == *id);
                // A main setting goes through the sliders, like the edits made by `moving`.
                if is_main_setting {
                    return sliders.moved(scenario, &Move::Other(changed.into()));
                }
                Ok(Edited::plain(scenario, changed))
            }),
        }
    }
}

impl fmt::Debug for Edit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Edit({:?})", self.field)
    }
}

/// An action that can be dispatched to the app.
#[derive(Clone, Debug)]
pub enum Action {
    /// Moves through the run.
    Navigation(Navigation),
    /// Sets the playback speed.
    Pacing(Pacing),
    /// Edits the scenario. The playback position is kept unless the membership changes.
    Edit(Edit),
    /// Moves through the undo history.
    History(History),
    /// Changes the run in another way.
    Change(Change),
    /// Changes what is selected or shown.
    Ui(UiAction),
    /// Pointer input on a canvas.
    Pointer(Pointer),
    /// Input from the browser or the host page.
    External(External),
}

/// A move to another position in the run. The run itself does not change.
#[derive(Clone, Debug)]
pub enum Navigation {
    /// Plays or pauses.
    Toggle,
    /// Takes a number of steps.
    Step(StepUnit, StepDirection, u32),
    /// Goes to an instant.
    Seek(Time),
    /// Goes to an instant, and pauses.
    PauseAt(Time),
    /// Goes to just after an event.
    GoTo(EventId),
    /// Seeks to this many tenths of the computed run.
    Tenth(u32),
    /// Goes to the end.
    End,
    /// Goes to the start.
    Restart,
    /// Frees the event log, so that a run that is out of memory can continue.
    DropEventLog,
}

/// A move through the undo history.
#[derive(Clone, Copy, Debug)]
pub enum History {
    /// Reverts the last change.
    Undo,
    /// Reapplies the last undone change.
    Redo,
    /// Switches between the runs with and without the last change, at the same instant.
    Flip,
}

/// A change of the run, which a controller applies.
#[derive(Clone, Debug)]
pub enum Change {
    /// Opens a scenario at its start, or says why it is invalid.
    Propose(Rc<Scenario>),
    /// Opens a scenario and plays it.
    Watch(Rc<Scenario>),
    /// Opens a scenario outside the course, paused at an instant.
    OpenAt(Rc<Scenario>, Time),
    /// Applies the editor's scenario. It plays from its start, unless only its annotations differ.
    Revise(Rc<Scenario>),
    /// Switches to the system with this name, and plays its initial scenario.
    System(Rc<str>),
    /// Adds a script action at the current instant, and nothing else.
    Inject(serde_json::Value),
    /// Applies a fault or a repair that the visitor chose. The run is given work for the fault to
    /// act on, and playback follows the result.
    ByHand(Intervention),
    /// Runs a one-click experiment.
    Experiment(&'static Experiment),
    /// Partitions the network into two groups.
    Partition([Vec<u16>; 2]),
    /// Sets what a Byzantine node sends, and resumes playback if it had paused for that.
    Dictate(Vec<serde_json::Value>),
    /// Drops a dragged fault at a point of the stage, or outside it.
    DropFault(&'static str, Option<(f32, f32)>),
    /// Applies the open fault form to the first of these targets that it fits.
    ApplyFault(Vec<Target>),
    /// Turns the setting `audit` on, and opens the audit. If the flag is true, the logs of all
    /// servers are pooled; otherwise none are.
    Audit(bool),
    /// Performs an action in the course.
    Study(CourseAction),
}

/// A change of what is selected or shown; the run stays the same.
#[derive(Clone, Debug)]
pub enum UiAction {
    /// Selects something in all views, or clears the selection.
    Select(Option<Target>),
    /// Highlights what has the keyboard focus.
    Hover(Option<Target>),
    /// Returns to the previous selection.
    Back,
    /// Opens a side panel.
    OpenPanel(Panel),
    /// Opens or closes a fault's form.
    ChooseFault(Option<&'static str>),
    /// Opens a fault's form with these values.
    FillFault(&'static str, FormDraft),
    /// Replaces the values of the open form.
    EditFault(FormDraft),
    /// Ends the undo step of the field that loses the focus.
    LeaveField,
    /// Opens the context menu at a point of the stage, or closes it.
    Menu(Option<(f32, f32)>),
    /// Opens the context menu at this node, or else at the selection.
    MenuHere(Option<NodeId>),
    /// Drags a fault to a point of the page, or ends the drag.
    DragFault(Option<(&'static str, f32, f32)>),
    /// Sets the first visible row of the replica logs.
    Row(usize),
    /// Sorts the replica logs by lag or by node.
    SortByLag(bool),
    /// Sets the last slot that the replica logs show; `None` follows the newest.
    Column(Option<u64>),
    /// Sets the unit of the step buttons.
    StepBy(StepUnit),
    /// Chooses the panel below the stage.
    ShowBottomPanel(BottomPanel),
    /// Like `ShowBottomPanel`, unless the URL hides the panel; not saved as the user's choice.
    SuggestBottomPanel(BottomPanel),
    /// Shows a glossary term and its definition beside the run that illustrates the term. If the
    /// run comes from a figure, the second value is the query that hands the figure to *Share*.
    ShowTerm(&'static Term, Option<Rc<str>>),
    /// Shows the reason for the outcome in place of the panel below the stage, or dismisses it.
    ShowReason(bool),
    /// Expands or collapses the section with this name.
    Expand(&'static str, bool),
    /// Places the chart's cursor at these fractions of its width and height.
    ChartCursor(Option<(f64, f64)>),
    /// Sets whether charts show the ground truth, which no node can observe.
    Reveal(bool),
    /// Chooses the request whose critical path is shown, by client and request number, among those
    /// answered at the current instant.
    ShowPathOf((NodeId, u32)),
    /// Chooses the node that fails in the table of failure models.
    FailNode(NodeId),
    /// Chooses the cost that the map of n and f shows. With `None`, the map shows only the
    /// outcomes.
    ShowCost(Option<Cost>),
    /// Shows logical timestamps in the diagram.
    Timestamps(bool),
    /// Sets whether each compared run has its own diagram, or only the first run has one.
    Align(bool),
    /// Scrolls to a part of the page.
    ScrollTo(PageRegion),
    /// Opens or closes a dialog.
    ShowDialog(Option<Dialog>),
    /// Opens the search at the glossary term with this identifier.
    Define(String),
    /// Sets or discards the parameter sweep.
    Sweep(Option<Rc<crate::ui::SweepRequest>>),
    /// Sets the narration's level of detail.
    SetLevel(Level),
    /// Sets the colour theme.
    SetTheme(Theme),
    /// Enables single-key shortcuts, which interfere with speech input.
    Shortcuts(bool),
    /// Shows or removes a comparison run.
    Compare(Option<Variation>),
    /// Shows only what a node knows.
    Viewpoint(Option<NodeId>),
    /// Chooses the servers whose logs the audit pools, one bit each.
    Witnesses(u64),
    /// Chooses the servers that a lesson's accusation names, one bit each.
    Accuse(Option<u64>),
    /// Chooses a case of the game *Find the traitor* by its number.
    Case(u32),
    /// Makes the diagram's window follow the current instant.
    Follow(bool),
    /// Activates the tool that draws a partition.
    PartitionTool(bool),
    /// Sets an end of the playback loop.
    Loop(LoopMark),
    /// Sets projector mode.
    Projector(bool),
    /// Shows or dismisses a notice.
    Notify(Option<Notice>),
    /// Saves the scenario editor's unapplied text, so that the text survives a reload.
    SaveDraft(Rc<str>),
    /// Overlays the run without the last change (the ghost run).
    ShowGhost(bool),
    /// Reloads the page in the language with this code.
    SetLanguage(&'static str),
    /// Chooses which node list of the fault form receives clicked nodes.
    PickInto(&'static str),
    /// Shows a step of a figure.
    ShowStep(StepChoice),
    /// Presses a button of a presenter's clicker, which sends Page Down or Page Up.
    Clicker(StepDirection),
    /// Chooses the contents that each recipient will get of a Byzantine node's held message.
    ChooseContents((MessageId, Vec<&'static str>)),
}

/// Selects one of the steps of a figure.
#[derive(Clone, Copy, Debug)]
pub enum StepChoice {
    /// The step with this index, or the last step if the index is too large.
    At(usize),
    /// The next or the previous step.
    Beside(StepDirection),
}

/// Pointer input on a canvas, or its keyboard equivalent. Points are in CSS pixels.
#[derive(Clone, Copy, Debug)]
pub enum Pointer {
    /// The pointer hovers over a point, or has left.
    Over(Picture, Option<(f32, f32)>),
    /// A pointer is pressed, dragged or released.
    Contact(Contact),
    /// A node is activated by keyboard.
    Press(NodeId),
    /// A right click or a long press.
    ContextMenu(Picture, f32, f32),
    /// The pointer hovers over this fraction of the timeline.
    Hover(Option<f64>),
    /// Moves the diagram's window by a fraction of its width.
    Pan(f64),
    /// Zooms the diagram by a factor, around a horizontal position or the current instant.
    Zoom(f64, Option<f32>),
}

/// A press, drag or release of a pointer on a canvas.
#[derive(Clone, Copy, Debug)]
pub struct Contact {
    /// The canvas under the pointer.
    pub picture: Picture,
    /// Whether the pointer was pressed, dragged or released.
    pub phase: PointerPhase,
    /// The pointer's id, which distinguishes fingers that touch at the same time.
    pub id: i32,
    /// Whether the pointer is a finger.
    pub is_touch: bool,
    /// The pointer's position, in CSS pixels.
    pub position: (f32, f32),
}

/// Input from the browser or the host page.
#[derive(Clone, Debug)]
pub enum External {
    /// An animation frame, at this wall time in milliseconds.
    Frame(f64),
    /// The stage has a new size.
    Resized {
        /// The stage's width and height, in CSS pixels.
        size: (f32, f32),
        /// The size of the page's text, relative to the default.
        text_scale: f32,
        /// Whether the page has one column.
        narrow: bool,
    },
    /// A message from the host page, and its origin.
    HostMessage(Rc<HostMessage>, Rc<str>),
    /// The address has changed.
    Address,
    /// Files or a text were dropped or pasted on the page.
    Transfer,
    /// A system's presets, metrics and charts have arrived.
    SystemLoaded,
    /// A feature has loaded, or has failed to.
    FeaturesChanged,
    /// A canvas must be painted again, although the run has not changed.
    Repaint,
    /// The operating system or the host page has changed the theme. Unlike a theme that the visitor
    /// chooses, this theme is not saved.
    ThemeChanged(Theme),
}

/// Returns the number of the tour step that `action` opens, where 0 is the beginning. Returns
/// `None` if the action does not open the tour.
pub(crate) fn tour_step(action: &CourseAction) -> Option<usize> {
    let (name, step) = match action {
        CourseAction::Find(name, step) => (name.to_string(), *step),
        CourseAction::Follow(link) if !has_own_lessons(link) && !has_course_fragment(link) => {
            options(&query_of(link)).lesson?
        }
        _ => return None,
    };
    (prebuilt::outline_for(&name) == TOUR).then_some(step)
}

impl Action {
    /// Returns whether this is a request, from the user or a host page, to change the run outside
    /// the course.
    #[must_use]
    pub fn edits_run(&self) -> bool {
        match self {
            Self::Change(_) => !self.is_for_course(),
            Self::External(External::HostMessage(message, _)) => message.edits_run(),
            _ => false,
        }
    }

    /// Returns whether this is an action in the course.
    #[must_use]
    pub const fn is_for_course(&self) -> bool {
        matches!(self, Self::Change(Change::Study(_)))
    }

    /// Returns whether this action opens the tour.
    #[must_use]
    pub fn opens_tour(&self) -> bool {
        matches!(self, Self::Change(Change::Study(action)) if tour_step(action).is_some())
    }

    /// Returns whether this action is a press of the presenter's clicker.
    #[must_use]
    pub const fn is_of_clicker(&self) -> bool {
        matches!(self, Self::Ui(UiAction::Clicker(_)))
    }

    /// Returns whether this action opens the audit.
    #[must_use]
    pub const fn opens_audit(&self) -> bool {
        matches!(self, Self::Change(Change::Audit(_)))
    }

    /// Returns whether this action opens an instructor's own lessons from a link or from files.
    #[must_use]
    pub const fn imports_lessons(&self) -> bool {
        use CourseAction::{OpenFiles, OpenLink};
        matches!(
            self,
            Self::Change(Change::Study(OpenLink(_) | OpenFiles(_)))
        )
    }

    /// Returns whether this action opens the lesson editor.
    #[must_use]
    pub const fn edits_lessons(&self) -> bool {
        use CourseAction::{Edit, EditCopy, EditOwn};
        matches!(
            self,
            Self::Change(Change::Study(Edit(_) | EditCopy(_) | EditOwn(_)))
        )
    }

    /// Returns whether the page may apply this action. A read-only (`locked`) page refuses every
    /// action that changes a run.
    #[must_use]
    pub const fn is_allowed(&self, locked: bool) -> bool {
        !(locked && matches!(self, Self::Edit(_) | Self::History(_) | Self::Change(_)))
    }
}

macro_rules! into_action {
    ($($kind:ident => $variant:ident),*) => {$(
        impl From<$kind> for Action {
            fn from(action: $kind) -> Self {
                Self::$variant(action)
            }
        }
    )*};
}

into_action! {
    Navigation => Navigation, Pacing => Pacing, History => History, Change => Change,
    UiAction => Ui, Pointer => Pointer, External => External
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_systems::RECOVERIES;
    use serde_json::Value;

    /// Returns an example of each variant of `Change`. The exhaustive match keeps the list
    /// complete.
    fn each_change() -> Vec<Change> {
        let mut all = vec![Change::Propose(Rc::new(Scenario::default()))];
        while let Some(next) = match &all[all.len() - 1] {
            Change::Propose(_) => Some(Change::Watch(Rc::new(Scenario::default()))),
            Change::Watch(_) => Some(Change::OpenAt(Rc::default(), Time::ZERO)),
            Change::OpenAt(..) => Some(Change::Revise(Rc::new(Scenario::default()))),
            Change::Revise(_) => Some(Change::Experiment(&RECOVERIES[0])),
            Change::Experiment(_) => Some(Change::System("pbft".into())),
            Change::System(_) => Some(Change::Inject(Value::Null)),
            Change::Inject(_) => Some(Change::ByHand(Intervention::Toggle(None))),
            Change::ByHand(_) => Some(Change::Partition([vec![0], vec![1]])),
            Change::Partition(_) => Some(Change::Dictate(Vec::new())),
            Change::Dictate(_) => Some(Change::DropFault("crash", None)),
            Change::DropFault(..) => Some(Change::ApplyFault(Vec::new())),
            Change::ApplyFault(_) => Some(Change::Audit(false)),
            Change::Audit(_) => Some(Change::Study(CourseAction::Leave)),
            Change::Study(_) => None,
        } {
            all.push(next);
        }
        all
    }

    #[test]
    fn read_only_page_rejects_run_changes() {
        let history = [History::Undo, History::Redo, History::Flip].map(Action::from);
        let changes = each_change().into_iter().map(Action::from).chain(history);
        for action in changes.chain([Action::Edit(Edit::standalone(Clone::clone))]) {
            assert!(action.is_allowed(false), "{action:?}");
            assert!(!action.is_allowed(true), "{action:?}");
        }
        let read_only: [Action; 3] = [
            Navigation::Toggle.into(),
            Pacing::TogglePace.into(),
            UiAction::Viewpoint(None).into(),
        ];
        for action in read_only {
            assert!(action.is_allowed(true), "{action:?}");
        }
    }
}
