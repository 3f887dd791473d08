//! Fault injection: script actions and Byzantine behaviours, described as data.
//!
//! A [`Fault`] describes itself: its name, its parameters, their meaning and its effect. The
//! scenario parser, forms, links and tests all read this description, so a new fault is one file in
//! `fault/actions/`, and a line each in `fault/names.rs` and [`actions::ALL`]. A [`Behaviour`] does the
//! same for what a Byzantine node does.

pub mod actions;
pub mod behaviours;
pub mod classes;
mod kind;
mod must_act;
pub mod names;
pub(crate) mod reference;
mod sentence;

use crate::base::setters::setters;
use crate::base::time::Time;
use crate::model::parameter::{Args, Parameter, ValidationError};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::primitives::membership::{Membership, NodeFilter};
use crate::{t, text};

pub use crate::network::{Network, NodeAction};
pub use kind::ActionKind;
pub use must_act::MUST_ACT;
pub use reference::{NodeArgument, NodeReference};
pub use sentence::brief::{brief, first_clause};
pub use sentence::{Sending, sentence};

/// A type of script action: a fault, or an input such as a request.
#[derive(Debug)]
pub struct Fault {
    /// Its name in the script's `do`.
    pub name: &'static str,
    /// A title for menus.
    pub title: &'static str,
    /// Its name in the label of a run, as in "Without the crash".
    pub noun: &'static str,
    /// Its effect on the run, in one sentence.
    pub description: &'static str,
    /// The sentence for an action with these arguments: a template for
    /// [`say`](crate::text::template::say). Its fields are the parameters, and a few more that
    /// [`sentence()`] adds.
    pub start_template: fn(&Args) -> &'static str,
    /// The template for the end of such an action; empty if it has no duration.
    pub end_template: fn(&Args) -> &'static str,
    /// Which family it belongs to.
    pub family: Family,
    /// Its parameters.
    pub parameters: &'static [Parameter],
    /// Whether it has a duration, so that it can be given an end time and be healed.
    pub has_duration: bool,
    /// Whether it applies to a system; if not, the parser rejects it and menus hide it.
    pub applies_to: fn(&Spec) -> bool,
    /// Rejects arguments that are valid individually but not in combination.
    pub check: fn(&Args) -> Result<(), ValidationError>,
    /// Applies it to the network, and returns what the simulation must do to nodes.
    pub apply: fn(&Scope<'_>, &mut Network) -> Option<NodeAction>,
}

/// The families of failure, as textbooks name them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Family {
    /// A node crashes, restarts or falls silent.
    Node,
    /// Messages are lost.
    Omission,
    /// Messages, clocks or processors violate their timing.
    Timing,
    /// The network is partitioned, or a link fails.
    Partition,
    /// A node deviates from the protocol arbitrarily.
    Byzantine,
    /// Not a failure: a request, or the end of failures.
    Control,
}

/// A behaviour of a Byzantine node.
#[derive(Debug)]
pub struct Behaviour {
    /// Its name in the scenario.
    pub name: &'static str,
    /// A title for menus.
    pub title: &'static str,
    /// What the Byzantine node does, in one sentence.
    pub description: &'static str,
    /// The sentence with which an ending names this behaviour as a cause: a template in the past
    /// tense, with the field `who`. If it is empty, the ending gives the title instead.
    pub misdeed: &'static str,
    /// Which of the corruptible nodes can have it.
    pub by: NodeFilter,
    /// Its parameters.
    pub parameters: &'static [Parameter],
    /// Turns the arguments into a plan that the simulation executes.
    pub plan: fn(&Scope<'_>) -> crate::network::ByzantinePlan,
}

impl Fault {
    setters! {
        name: &'static str,
        title: &'static str,
        noun: &'static str,
        description: &'static str,
        start_template: fn(&Args) -> &'static str,
        parameters: &'static [Parameter],
        applies_to: fn(&Spec) -> bool,
    }

    setters! {
        validator => check: fn(&Args) -> Result<(), ValidationError>,
    }

    /// Whether it is done to a single message.
    #[must_use]
    pub fn targets_message(&self) -> bool {
        self.parameters
            .iter()
            .any(|parameter| parameter.name == "message")
    }
}

impl Behaviour {
    /// A behaviour of servers, to chain the builder methods to.
    #[must_use]
    pub const fn new(
        name: &'static str,
        plan: fn(&Scope<'_>) -> crate::network::ByzantinePlan,
    ) -> Self {
        Self {
            name,
            title: name,
            description: "",
            misdeed: "",
            by: NodeFilter::Serving,
            parameters: &[],
            plan,
        }
    }

    /// A behaviour that replaces the node's algorithm, through
    /// [`Protocol::adopt_strategy`](crate::model::protocol::Protocol::adopt_strategy). Its messages
    /// are sent unchanged.
    #[must_use]
    pub const fn strategy(name: &'static str) -> Self {
        Self::new(name, |_| crate::network::ByzantinePlan::default())
    }

    setters! {
        title: &'static str,
        description: &'static str,
        misdeed: &'static str,
        parameters: &'static [Parameter],
    }

    setters! {
        nodes => by: NodeFilter,
    }

    /// What the Byzantine node does, as a phrase that follows "it".
    #[must_use]
    pub fn predicate_phrase(&self) -> String {
        let first = t(self.description).split(". ").next().unwrap_or_default();
        sentence::lower(first.trim_end_matches('.'))
    }
}

/// The context in which a script action is applied.
#[derive(Clone, Copy, Debug)]
pub struct Scope<'a> {
    /// Its arguments.
    pub args: &'a Args,
    /// Its index in the script.
    pub action_index: u32,
    /// The nodes and their roles.
    pub membership: &'a Membership,
    /// The current time.
    pub now: Time,
    /// The specification of the simulated system, for resolving names to indices.
    pub spec: &'static Spec,
}

impl Scope<'_> {
    /// The named kinds as a bit mask over their indices; all kinds when none is named.
    #[must_use]
    pub(crate) fn kind_mask(&self, name: &str) -> u64 {
        match self.args.names(name) {
            [] => u64::MAX,
            names => self.spec.mask_of(names),
        }
    }
}

/// A script action: a fault with its arguments, start time and optional end time.
#[derive(Clone, Debug)]
pub struct FaultInjection {
    /// When it takes effect.
    pub at: Time,
    /// When it ends, if ever.
    pub until: Option<Time>,
    /// Its type.
    pub fault: &'static Fault,
    /// Its arguments. A node in them may be a reference: see [`NodeArgument`].
    pub args: Args,
    /// Whether it outlasts a change of the settings: it waits for a leader if it names one, and
    /// moves to another node if its own is removed.
    pub must_act: bool,
    /// What a run has replaced in its own copy of the action.
    pub written: WrittenParts,
}

/// The parts of an action as the document has them, where a run has replaced them.
#[derive(Clone, Debug, Default)]
pub struct WrittenParts {
    /// The arguments that named nodes by a word, such as `"leader"`.
    references: Args,
    /// If it has waited for a leader: its written start, and its real one.
    starts: Option<(Time, Time)>,
}

impl FaultInjection {
    /// An action that begins at once, and does not end.
    #[must_use]
    pub fn new(fault: &'static Fault, args: Args) -> Self {
        Self {
            at: Time::ZERO,
            until: None,
            fault,
            args,
            must_act: false,
            written: WrittenParts::default(),
        }
    }

    /// Its name in a sentence, in English, such as "the crash". That of a fault of one message says
    /// what happens to the message.
    #[must_use]
    pub fn noun(&self) -> &'static str {
        match (self.fault.name, self.args.name("how")) {
            (names::TAMPER, Some("delay")) => text!("the delay of one message"),
            (names::TAMPER, Some("duplicate")) => text!("the duplication of one message"),
            _ => self.fault.noun,
        }
    }

    /// The name of the Byzantine behaviour that it gives to `node`, if any.
    #[must_use]
    pub fn corrupts(&self, node: NodeId) -> Option<&'static str> {
        let behaviour = self.args.name("behaviour")?;
        (self.args.node("node") == Some(node) && self.is_resolved()).then_some(behaviour)
    }

    /// The node that it makes lie in one message. A `dictate` with a number is about a message that
    /// a puppet holds already.
    #[must_use]
    pub fn liar(&self) -> Option<NodeId> {
        let is_lie = self.fault.name == names::DICTATE && self.args.number("message").is_none();
        if is_lie {
            self.args.fixed_node("from")
        } else {
            None
        }
    }

    /// The nodes that it is done to. Of a partition, they are those of its smallest group.
    #[must_use]
    pub fn subjects(&self) -> Vec<NodeId> {
        let groups = self
            .args
            .groups("groups")
            .iter()
            .filter(|_| self.is_resolved());
        // Of two halves, that with node 0 has the first leader or the clients' entry.
        match groups.min_by_key(|group| (group.len(), group.contains(&NodeId(0)))) {
            Some(group) => group.clone(),
            None => Vec::from_iter(
                self.args
                    .fixed_node("node")
                    .or(self.args.fixed_node("from")),
            ),
        }
    }

    /// Whether it corrupts all nodes' messages without a checksum, so that any may seem Byzantine.
    #[must_use]
    pub fn corrupts_all_messages(&self) -> bool {
        self.corrupts_messages() && self.args.node("node").is_none()
    }

    /// Whether it corrupts any messages without a checksum.
    pub fn corrupts_messages(&self) -> bool {
        self.args.0.contains_key("checksum") && !self.args.flag("checksum")
    }

    /// Whether such messages arrive in a system, and are not just lost.
    #[must_use]
    pub fn delivers_corruption(&self, spec: &Spec) -> bool {
        self.corrupts_messages() && spec.delivers_corruption()
    }
}

impl PartialEq for FaultInjection {
    fn eq(&self, other: &Self) -> bool {
        let are_same = |one: &Self, other: &Self| {
            (one.at, one.until) == (other.at, other.until) && one.args == other.args
        };
        self.written_at() == other.written_at()
            && self.fault.name == other.fault.name
            && self.must_act == other.must_act
            && if self.is_bound() || other.is_bound() {
                are_same(&self.unbound(), &other.unbound())
            } else {
                are_same(self, other)
            }
    }
}
