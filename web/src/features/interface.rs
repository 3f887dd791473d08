//! The interface between the player and its features.
//!
//! A feature contributes to the page in two ways. The player asks the loaded features what to show
//! in each `Slot` of its layout. Features never import each other, so a feature that needs
//! another's component asks for an `Inset` instead.

use crate::browser::theme::Theme;
use crate::widgets::PageContext;
use quorumscope_course::curriculum;
use quorumscope_engine::audit::Statement;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_model::edit::setup::Field;
use quorumscope_model::state::snippet::Drawn;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::study::Study;
use quorumscope_model::ui::{Panel, SweepRequest};
use std::rc::Rc;
use yew::{Callback, Html};

/// A part of the page that loads when it is first shown, and then stays.
pub(crate) trait Feature: Sync {
    /// Returns the feature's controller, if it has logic beyond that of its components.
    fn controller(&self) -> Option<&'static dyn Controller> {
        None
    }

    /// Renders what the feature shows in a slot, or returns `None` if it does not use the slot.
    fn view(&self, _: Slot, _: &PageContext) -> Option<Html> {
        None
    }

    /// Renders an inset for another feature, or returns `None` if this feature does not provide it.
    fn inset(&self, _: Inset<'_>) -> Option<Html> {
        None
    }

    /// Paints the feature's canvases. The theme is a new `Rc` whenever the colours may have
    /// changed.
    fn paint(&self, _: &mut State, _: &Rc<Theme>) {}
}

/// A place in the player's layout.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Slot {
    /// Above the phase bar.
    Banner,
    /// Over the stage.
    Overlay,
    /// Beside the stage.
    SecondStage,
    /// Above the caption.
    Notes,
    /// Above the playback controls.
    Prompt,
    /// On the scrubber.
    Timeline,
    /// A frame's link to the full page, while a lesson is open.
    Home,
    /// The status line.
    Status,
    /// Beside the status line.
    Toolbar,
    /// The bar of the bottom panel.
    BottomBar,
    /// The bottom panel.
    Bottom,
    /// A column between the stage and the side panel.
    Column,
    /// The top of the side panel.
    MainSettings,
    /// Between the side panel's tabs and the open panel.
    AbovePanel,
    /// The open side panel.
    Panel(Panel),
    /// In place of the header, the main area and the side panel.
    Screen,
    /// The dialogs. A dialog stays mounted while it is closed, and so keeps its input.
    Dialogs,
}

/// Content that one feature renders for others.
#[derive(Clone, Copy)]
pub(crate) enum Inset<'a> {
    /// A text with links to its glossary terms.
    Glossed(&'a str),
    /// A glossary term's identifier, and the words that mention it.
    Term(&'a str, &'a str),
    /// The symbols and terms on the stage, as items of a list.
    Signs(&'a PageContext),
    /// A formula in LaTeX, and whether it stands on a line of its own.
    Formula(&'a str, bool),
    /// The chart of a parameter sweep.
    Plot(&'a Rc<SweepRequest>),
    /// The throughput of the compared systems against the number of servers.
    Throughput(&'a PageContext),
    /// The buttons that save the stage as a picture or an animation. The callback receives the file
    /// name of a saved image.
    Pictures(&'a PageContext, &'a Callback<Option<String>>),
    /// An invisible component that draws the figure with the given address. The callback receives
    /// the address and the result.
    Snippet(
        &'a PageContext,
        &'a str,
        &'a Callback<(String, Result<Drawn, String>)>,
    ),
    /// Like `Snippet`, but draws the figure that is shown, as its reader has changed it.
    Printout(
        &'a PageContext,
        &'a str,
        &'a Callback<(String, Result<Drawn, String>)>,
    ),
    /// The controls of some fields of the scenario on stage.
    Fields(&'a [Field], &'a PageContext),
    /// The controls that make a hand-out of the open page's lessons.
    Handout(Handout, &'a Study),
    /// A lesson's picture on the front page of its course.
    Cover(&'a curriculum::Entry),
    /// What some nodes received in a finished run: its scenario, those witnesses, and whether the
    /// proofs are shown.
    Evidence(&'a Rc<Scenario>, &'a [NodeId], bool),
    /// The logs of `Evidence` before the user has answered. The callback receives the messages that
    /// are picked.
    Hearing(&'a Rc<Scenario>, &'a [NodeId], &'a Callback<Vec<Statement>>),
}

/// A kind of hand-out that can be made from lessons for a class.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Handout {
    Worksheet,
    RevisionSheet,
    AssignmentLink,
}
