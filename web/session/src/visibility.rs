//! Decides what the page may show of a run.
//!
//! Five things hide a part of a run, in any combination: a node's viewpoint, an exercise, the audit,
//! a lesson's unanswered question, and a figure that still plays. No reader knows them. It names the
//! kind of [`Fact`] that it is about to show, and [`Visibility::allows`] has the one table of what
//! hides each kind. So a new reason for hiding changes only this file.
//!
//! A `Visibility` is a small value that is derived from the state whenever it is needed. It is never
//! stored beside its sources, so it cannot outlive the step or the selection that it comes from.
//!
//! A component is safe without asking. The view reaches it with the hidden fields blank
//! (the model's `view/restricted.rs`), and it can read the run only through accessors that ask here
//! (`view/reading.rs`).

use crate::exercise::{Concealment, reveals_fault};
use crate::knowledge::can_observe;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventId};

/// A kind of knowledge about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The script, and whatever holds it: a link, a file or the name of a preset.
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
    /// What becomes of the run, and why. Any restriction but that of a chart hides it.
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
    /// The visibility outside a lesson.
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

    /// Adds what a figure hides until it has come to its rest.
    pub const fn in_figure(self, is_before_rest: bool) -> Self {
        Self {
            hides_future: self.hides_future || is_before_rest,
            ..self
        }
    }

    /// Whether this kind of knowledge may be shown.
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

    /// The visibility of a run beside this one. The viewpoint and the hidden faults belong to the main
    /// run, but a lesson's question is about both.
    pub const fn of_compared_run(self) -> Self {
        Self {
            viewpoint: None,
            concealment: Concealment::None,
            ..self
        }
    }

    /// Whether an event may be shown, when `happened` events have happened.
    #[must_use]
    pub fn shows_event(self, event: &Event, happened: EventId) -> bool {
        if event.id < happened {
            self.shows_once_past(event)
        } else {
            self.allows(Fact::Outcome)
        }
    }

    /// Whether an event may be shown once it has happened, for an index that is built ahead.
    pub fn shows_once_past(self, event: &Event) -> bool {
        self.viewpoint.is_none_or(|node| can_observe(event, node))
            && (self.allows(Fact::Faults) || !reveals_fault(event))
    }

    /// Whether a verdict that names no violation is hidden, because it would suggest an answer.
    #[must_use]
    pub fn withholds_verdict(self) -> bool {
        !self.allows(Fact::Future) || !self.allows(Fact::Faults)
    }

    /// This visibility in a run with so many nodes, without a viewpoint that is not one of them.
    pub(crate) fn among(self, nodes: u16) -> Self {
        Self {
            viewpoint: self.viewpoint.filter(|node| node.0 < nodes),
            ..self
        }
    }

    /// How a session must conceal the faults when it describes an instant.
    pub(crate) const fn concealment(self) -> Concealment {
        self.concealment
    }

    /// Whether a node's state may be shown.
    #[must_use]
    pub fn shows_node(self, node: NodeId) -> bool {
        self.viewpoint.is_none_or(|own| own == node)
    }

    /// Whether the audit's marks take the place of those of the faults.
    #[must_use]
    pub fn shows_audit(self) -> bool {
        self.concealment == Concealment::Marks
    }

    /// Whether a lesson's question hides the chart, for the text that stands in its place.
    #[must_use]
    pub const fn chart_awaits_answer(self) -> bool {
        self.hides_chart
    }

    /// The node whose local knowledge alone is shown.
    #[must_use]
    pub const fn viewpoint(self) -> Option<NodeId> {
        self.viewpoint
    }
}
