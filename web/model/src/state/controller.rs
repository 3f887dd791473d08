//! Defines controllers, and queues the actions whose controller has not loaded yet.
//!
//! A controller holds the decisions of one feature, and is downloaded with that feature. `update`
//! offers it the actions that the core of the page does not handle, and tells it about changes
//! through a `Signal`. An action that no controller accepts waits in a queue, and is retried when
//! another feature has loaded.
//!
//! A controller's code stays in its feature's download only as long as `update` reaches it solely
//! through this trait. A direct call would move the code into the player.

use super::pointer;
use super::{State, settings};
use crate::action::{Action, External, StepChoice};
use crate::address::RequestedRun;
use quorumscope_course::progress::Progress;
use quorumscope_engine::scenario::Scenario;

/// Makes the decisions of one feature.
pub trait Controller: Sync {
    /// Initialises the controller. Called once, when the feature has loaded.
    fn start(&self, _: &mut State) {}

    /// Applies a change or an [`External`] input. Returns false if the action is not meant for this
    /// controller.
    fn apply(&self, _: &mut State, _: &Action) -> bool {
        false
    }

    /// Reacts to something that happened.
    fn on(&self, _: &mut State, _: Signal<'_>) {}
}

/// A notification that is sent to every controller.
#[derive(Clone, Copy)]
pub enum Signal<'a> {
    /// The main run has a new scenario.
    RunChanged,
    /// A system's presets, metrics and charts have arrived.
    SystemLoaded,
    /// An undo (true) or a redo (false) has replaced this scenario.
    HistoryMoved(&'a Scenario, bool),
    /// An animation frame has advanced the main run.
    Advanced,
    /// The canvases are about to be painted.
    Painting,
    /// The chart was pressed, at its cursor.
    ChartPressed,
    /// The reader has chosen a step of the figure.
    StepChosen(StepChoice),
    /// The view is about to be rebuilt.
    Refreshing,
    /// An action has ended with a new view.
    ViewChanged,
    /// The learner's progress is about to change.
    Recording,
    /// The learner's progress has changed. The value is the previous progress.
    Recorded(&'a Progress),
    /// The learner has answered, as these xAPI statements say.
    Answered(&'a crate::study::work::Statements),
}

/// The loaded controllers, and the work that waits for other code to load.
#[derive(Default)]
pub(crate) struct LoadState {
    /// The loaded controllers, by ascending rank.
    pub(crate) controllers: Vec<(usize, &'static dyn Controller)>,
    /// The parsed initial URL, kept until the view that it describes has been restored.
    pub(crate) opening: Option<RequestedRun>,
    /// The actions that wait for a controller, in order of arrival.
    pub(crate) queued: Vec<Action>,
    /// Whether the URL parser failed to load.
    pub(crate) parser_failed: bool,
}

impl State {
    /// Adds a controller. Controllers are called by ascending `rank`, in whichever order they load.
    /// Queued actions reach it with the next [`External::FeaturesChanged`].
    pub fn install(&mut self, rank: usize, controller: &'static dyn Controller) {
        let controllers = &mut self.loading.controllers;
        if let Err(index) = controllers.binary_search_by_key(&rank, |controller| controller.0) {
            controllers.insert(index, (rank, controller));
            controller.start(self);
        }
    }

    /// Returns whether the controller of this rank is installed.
    #[must_use]
    pub fn has_controller(&self, rank: usize) -> bool {
        self.loading
            .controllers
            .iter()
            .any(|controller| controller.0 == rank)
    }

    /// Sends a signal to every controller, in order of rank.
    pub fn signal(&mut self, signal: Signal<'_>) {
        for index in 0..self.loading.controllers.len() {
            self.loading.controllers[index].1.on(self, signal);
        }
    }

    /// Returns whether the view that the address describes has been restored. Until then no
    /// controller gets an action, because that view belongs to the first run.
    #[must_use]
    pub const fn is_restored(&self) -> bool {
        self.loading.opening.is_none()
    }

    /// Returns whether an action is waiting for its controller.
    #[must_use]
    pub const fn is_waiting(&self) -> bool {
        !self.loading.queued.is_empty()
    }

    /// Applies an action, and returns whether the DOM needs an update.
    ///
    /// If a change of the run is still queued, the action is queued behind it, because a seek or a
    /// selection may refer to the changed run.
    pub(super) fn dispatch_in_order(&mut self, action: Action) -> bool {
        let is_ordered = match &action {
            Action::External(input) => matches!(input, External::HostMessage(..)),
            Action::Pointer(_) => false,
            _ => true,
        };
        if is_ordered && self.loading.queued.iter().any(Action::edits_run) {
            self.loading.queued.push(action);
            return false;
        }
        self.dispatch(action)
    }

    /// Passes an action to its controller, or queues it. Ends any drag and closes the menu.
    pub(super) fn delegate(&mut self, action: Action) {
        if !self.apply_by_controller(&action) {
            self.loading.queued.push(action);
        }
    }

    /// Like [`Self::delegate`], but returns false instead of queueing the action.
    pub(super) fn apply_by_controller(&mut self, action: &Action) -> bool {
        settings::finish_search(self);
        (self.ui.tools.dragged, self.edits.field) = (None, None);
        let mut indices = 0..self.loading.controllers.len();
        let is_applied = self.is_restored()
            && indices.any(|index| self.loading.controllers[index].1.apply(self, action));
        pointer::set_menu(self, None);
        is_applied
    }

    /// Dispatches the queued actions again, in order. An action whose controller is still missing
    /// returns to the queue.
    pub(super) fn retry_queued(&mut self) {
        for action in std::mem::take(&mut self.loading.queued) {
            self.dispatch_in_order(action);
        }
    }
}
