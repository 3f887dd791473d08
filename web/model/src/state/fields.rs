//! The state that components do not see, by concern.

use super::Controller;
use super::editing::no_effect::NoEffectReason;
use super::history::Written;
use super::narration::announcer::Announcer;
use super::narration::notes::Notes;
use super::settings::Settings;
use crate::action::Action;
use crate::address::RequestedRun;
use crate::narration::narrator::Line;
use crate::narration::narrator::caption::Violation;
use crate::view::critical_path::PathPanel;
use crate::view::{ComparisonRun, Explanation, Harmless};
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use std::any::Any;
use std::rc::Rc;

/// The last change of the run.
#[derive(Default)]
pub struct EditState {
    /// The field that is being edited, and the instant at which that began.
    pub(crate) field: Option<(Rc<str>, Time)>,
    /// What the main settings remember.
    pub(crate) settings: Settings,
    /// Why the last script action was refused.
    pub action_error: Option<Problem>,
    /// When the user injected a fault, if that was the last change.
    pub(crate) injected_at: Option<Time>,
    /// Why the last injected fault had no effect, if it had none.
    pub(crate) no_effect: Option<NoEffectReason>,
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

/// The text that accompanies the run.
#[derive(Default)]
pub(crate) struct NarrationState {
    /// Announcements for screen readers.
    pub(crate) announcer: Announcer,
    /// The author's notes.
    pub(crate) notes: Notes,
    /// The captions that playback has waited for, by their topics.
    pub(crate) said: Vec<crate::narration::narrator::steps::Topic>,
}

/// The evaluation of a lesson's step.
#[derive(Default)]
pub(crate) struct LessonState {
    /// The running `Evaluation`, or the tests of a lab. Its type is erased, so that its code loads only with the course.
    pub(crate) evaluation: Option<Box<dyn Any>>,
    /// The scenario that was last compared with the step's.
    pub(crate) last_checked: Option<Rc<Scenario>>,
}

/// The controllers, and what waits for them.
#[derive(Default)]
pub(crate) struct LoadState {
    /// The loaded controllers, by ascending rank.
    pub(crate) controllers: Vec<(usize, &'static dyn Controller)>,
    /// The parsed initial URL, kept until the view that it describes has been restored.
    pub(crate) opening: Option<RequestedRun>,
    /// The actions that wait for a controller, in order of arrival.
    pub(crate) queued: Vec<Action>,
    /// The URL parser failed to load.
    pub(crate) parser_failed: bool,
    /// The controller of the comparison run has loaded.
    pub(crate) can_compare: bool,
}

/// With three runs, the other two prolong the playback, and keep it from skipping their events.
#[derive(Clone, Copy, Default)]
pub(crate) struct SharedClock {
    /// When the later of them ends.
    pub(crate) end: Time,
    /// Their next event before that.
    pub(crate) due: Option<Time>,
    /// Whether one of them has messages in flight.
    pub(crate) has_traffic: bool,
}

/// What controllers contribute to the next view.
#[derive(Default)]
pub(crate) struct Derived {
    pub(crate) path: Option<Rc<PathPanel>>,
    pub(crate) violations: Rc<[Violation]>,
    pub(crate) explanation: Option<Rc<Explanation>>,
    pub(crate) compared_outcomes: [Option<Rc<Explanation>>; 3],
    pub(crate) harmless: Option<Harmless>,
    pub(crate) conclusion: Option<Line>,
    pub(crate) comparison: Option<ComparisonRun>,
    pub(crate) third_run: Option<ComparisonRun>,
}
