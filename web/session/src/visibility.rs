//! Decides what the page may show of a run.
//!
//! Five things can hide a part of a run, in any combination: a node's viewpoint, an exercise, the
//! audit, a lesson's unanswered question, and a figure that still plays. Code that shows something
//! need not know about any of them. It names the kind of [`Fact`] that it is about to show, and
//! [`Visibility::allows`] holds the only table of what hides each kind. A new reason for hiding
//! therefore changes only this file.
//!
//! A `Visibility` is a small value that is derived from the state whenever it is needed. It is
//! never stored beside its sources, so it cannot outlive the step or the selection that it comes
//! from.
//!
//! A component is safe even if it never asks. The view reaches it with the hidden fields blank (see
//! the model's `view/restricted.rs`), and it can read the run only through accessors that consult
//! this module (`view/reading.rs`).

use crate::exercise::{Concealment, reveals_fault};
use crate::knowledge::can_observe;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventId};

/// A kind of knowledge about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The script, and anything that contains it: a link, a file or the name of a preset.
    Script,
    /// Which nodes and messages are faulty.
    Faults,
    /// The state of more than one node.
    OtherNodes,
    /// What only an observer of the whole cluster knows now, such as a phase or a metric.
    GlobalState,
    /// What happens after the present instant, including the length of the run.
    Future,
    /// The open chart or critical path.
    Chart,
    /// What becomes of the run, and why. Every restriction hides this, except one that hides only
    /// the chart.
    Outcome,
}

/// What may be shown of the run on the stage. The default hides nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Visibility {
    viewpoint: Option<NodeId>,
    concealment: Concealment,
    hides_future: bool,
    hides_chart: bool,
}

impl Visibility {
    /// Creates the visibility that applies outside a lesson.
    #[must_use]
    pub fn new(viewpoint: Option<NodeId>, concealment: Concealment) -> Self {
        Self {
            viewpoint,
            concealment,
            ..Self::default()
        }
    }

    /// Adds what a lesson's unanswered question hides: the rest of the run, the open chart, or both.
    pub const fn in_lesson(self, hides_future: bool, hides_chart: bool) -> Self {
        Self {
            hides_future,
            hides_chart,
            ..self
        }
    }

    /// Hides the future of a figure's run until the figure has come to rest at its deciding event.
    pub const fn in_figure(self, is_before_rest: bool) -> Self {
        Self {
            hides_future: self.hides_future || is_before_rest,
            ..self
        }
    }

    /// Returns whether this kind of knowledge may be shown.
    #[must_use]
    pub fn allows(self, fact: Fact) -> bool {
        match fact {
            Fact::Script => self.concealment != Concealment::Secret,
            Fact::Faults => self.concealment == Concealment::None,
            Fact::OtherNodes => self.viewpoint.is_none(),
            Fact::GlobalState => self.allows(Fact::Faults) && self.allows(Fact::OtherNodes),
            Fact::Future => !self.hides_future,
            Fact::Chart => self.allows(Fact::GlobalState) && !self.hides_chart,
            Fact::Outcome => self.allows(Fact::GlobalState) && self.allows(Fact::Future),
        }
    }

    /// Returns the visibility of a run that is shown beside the main run. The viewpoint and the
    /// hidden faults belong to the main run only, but a lesson's question is about both runs.
    pub const fn of_compared_run(self) -> Self {
        Self {
            viewpoint: None,
            concealment: Concealment::None,
            ..self
        }
    }

    /// Returns whether an event may be shown at a point where `happened` events have happened.
    #[must_use]
    pub fn shows_event(self, event: &Event, happened: EventId) -> bool {
        if event.id < happened {
            self.shows_once_past(event)
        } else {
            self.allows(Fact::Outcome)
        }
    }

    /// Returns whether an event may be shown once it has happened. This serves indices that are
    /// built ahead of playback.
    pub fn shows_once_past(self, event: &Event) -> bool {
        self.viewpoint.is_none_or(|node| can_observe(event, node))
            && (self.allows(Fact::Faults) || !reveals_fault(event))
    }

    /// Returns whether a verdict that names no violation must be hidden, because it would suggest
    /// an answer.
    #[must_use]
    pub fn withholds_verdict(self) -> bool {
        !self.allows(Fact::Future) || !self.allows(Fact::Faults)
    }

    /// Returns this visibility for a run with this number of nodes. A viewpoint that the run lacks
    /// is dropped.
    pub(crate) fn among(self, nodes: u16) -> Self {
        Self {
            viewpoint: self.viewpoint.filter(|node| node.0 < nodes),
            ..self
        }
    }

    /// Returns how a session must conceal the faults when it describes an instant.
    pub(crate) const fn concealment(self) -> Concealment {
        self.concealment
    }

    /// Returns whether a node's state may be shown.
    #[must_use]
    pub fn shows_node(self, node: NodeId) -> bool {
        self.viewpoint.is_none_or(|viewpoint| viewpoint == node)
    }

    /// Returns whether the audit's marks replace the marks of the faults.
    #[must_use]
    pub fn shows_audit(self) -> bool {
        self.concealment == Concealment::Marks
    }

    /// Returns whether a lesson's question hides the chart, so that a text can be shown in the
    /// chart's place.
    #[must_use]
    pub const fn chart_awaits_answer(self) -> bool {
        self.hides_chart
    }

    /// Returns the node to whose local knowledge the page is limited, if there is one.
    #[must_use]
    pub const fn viewpoint(self) -> Option<NodeId> {
        self.viewpoint
    }
}
