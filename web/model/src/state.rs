//! Defines the state of the page, and [`update`], the only function that applies actions to it.
//!
//! Each piece of the state has one owner. What the screen shows depends only on the state, and
//! never on how the visitor reached it.
//!
//! | Owner | Of |
//! |---|---|
//! | [`Playback`] | whether the run plays, how fast, and why it is paused |
//! | [`Visibility`](quorumscope_session::visibility::Visibility) | what may be shown |
//! | [`features`] | each feature's results, such as the chart, the caption and the outcome |
//! | `settings` | the values of the main settings |
//! | `workspace` | whose run is on the stage, and everything that leaves the stage with it |
//! | `history` | the address and the bookmarks |
//!
//! `State` has methods only for what all owners need: dispatch, frames, deadlines, effects and the
//! view. Everything else is a function of its module, so a file's imports show what the file
//! depends on.
//!
//! The code for playback, the selection and the main settings is always present. Every other
//! concern has a [`Controller`], whose code is downloaded with its feature.
//!
//! Whatever a lesson's step changes must be stored in the step's workspace or in its `StepRuns`,
//! because both end with the step. `tests/arrivals.rs` checks this for every step of the course.

pub mod animation;
mod controller;
pub mod course;
mod dialog_links;
mod dispatch;
pub mod editing;
mod effect;
mod environment;
pub mod features;
mod follow;
mod frame;
mod history;
pub mod host;
mod initial;
pub mod lesson;
mod narration;
mod navigation;
mod need;
mod panels;
pub mod pictures;
mod pointer;
mod settings;
pub mod snippet;
mod speed;
pub mod startup;
pub mod still;
pub mod strip;
#[cfg(test)]
mod tests;
mod track;
mod view_model;
mod workspace;

pub use controller::{Controller, Signal};
pub use effect::Effect;
pub use environment::Environment;
pub use history::{HistoryEntry, hold_address};
pub use lesson::lab::{TestInbox, TestOrder};
pub use need::Need;

use crate::action::{Action, External};
use crate::gesture::Pointers;
use crate::ui::Notice;
use crate::view::{Ui, View};
use controller::LoadState;
use editing::EditState;
use features::comparison::ComparedRuns;
use history::AddressState;
use lesson::LessonState;
use narration::NarrationState;
use pictures::Pictures;
use quorumscope_session::playback::Playback;
use std::cell::Cell;
use std::rc::Rc;
use track::Track;

/// The minimum wall time between DOM updates during playback, in milliseconds.
const RENDER_INTERVAL_MS: f64 = 100.0;
/// The time that simulation may take in one frame, in milliseconds.
pub const SLICE_MS: f64 = 8.0;
/// The time budget for simulating ahead when a run is opened, in milliseconds.
const LOOK_AHEAD_MS: f64 = 50.0;
/// The time budget for background work before an edited run of a large cluster is first painted, in
/// milliseconds.
const BEFORE_PAINT_MS: f64 = 1.0;
/// The largest number of servers for which a cluster is cheap to simulate and to draw.
const SMALL_CLUSTER: u16 = 16;

/// The state of the page.
pub struct State {
    /// The main run.
    pub track: Track,
    /// The runs that are compared with the main run.
    pub compared: ComparedRuns,
    /// The clock of all runs.
    pub playback: Playback,

    /// The last change of the run.
    pub edits: EditState,
    /// What is selected and shown.
    pub ui: Ui,
    /// The banner message.
    pub notice: Option<Notice>,
    /// What the components show.
    pub view: Rc<View>,
    /// What the canvases show.
    pub pictures: Pictures,
    /// The options in the address that the page was opened with.
    pub options: crate::address::options::Options,
    lesson: LessonState,
    narration: NarrationState,
    pointers: Pointers,
    address: AddressState,
    bookmarks: history::Bookmarks,
    workspaces: workspace::Workspaces,
    loading: LoadState,
    /// The wall time of the last render during playback, in milliseconds.
    rendered_at: f64,
    /// The wall time at which the background work of this frame or action must end. `None` until
    /// that work begins.
    background_ends: Cell<Option<f64>>,
    /// Whether background work is cut short so that the next frame can show an edit.
    paints_first: bool,
    environment: Rc<dyn Environment>,
    /// The effects that [`update`] has yet to return.
    effects: Vec<Effect>,
}

/// Applies an action, and returns what the browser must do, in order.
#[must_use]
pub fn update(state: &mut State, action: Action) -> Vec<Effect> {
    // Each action gets its own time for background work.
    state.background_ends.set(None);
    // A frame detects by itself whether the pictures have changed. Any other action is assumed to
    // change them.
    let is_frame = matches!(action, Action::External(External::Frame(_)));
    state.pictures.is_outdated |= !is_frame;
    let needs_render = action.is_allowed(state.ui.mode.locked) && state.dispatch_in_order(action);
    if needs_render {
        state.refresh();
        state.pictures.is_outdated = true;
        state.signal(Signal::ViewChanged);
        state.emit(Effect::Render);
    }
    std::mem::take(&mut state.effects)
}
