//! Fault injection: script actions and Byzantine behaviours, described as data.
//!
//! A [`Fault`] is a type of script action, such as a crash, and a [`FaultInjection`] is one use of
//! it in a script, with arguments and a time. Inputs such as client requests are script actions
//! too.
//!
//! Each fault describes its own name, parameters and effect. The scenario parser, forms, links and
//! tests all read this description. A new fault therefore needs only one file in `fault/actions/`,
//! and one line each in `fault/names.rs` and [`actions::ALL`]. A [`Behaviour`] describes in the
//! same way what a Byzantine node does.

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
    /// The name that selects the action in a script's `do` field.
    pub name: &'static str,
    /// A title for menus.
    pub title: &'static str,
    /// The noun phrase for the action in the label of a run, as in "Without the crash".
    pub noun: &'static str,
    /// The effect of the action on the run, in one sentence.
    pub description: &'static str,
    /// Returns the template of the sentence for an action with these arguments. See
    /// [`say`](crate::text::template::say). The template's fields are the parameters, and a few
    /// more that [`sentence()`] adds.
    pub start_template: fn(&Args) -> &'static str,
    /// Returns the template for the end of such an action, which is empty if the action has no
    /// duration.
    pub end_template: fn(&Args) -> &'static str,
    /// The family of failure that the action belongs to.
    pub family: Family,
    /// The parameters that the action accepts.
    pub parameters: &'static [Parameter],
    /// Whether the action has a duration, so that it can be given an end time and be healed.
    pub has_duration: bool,
    /// Returns whether the action applies to a system. If not, the parser rejects it and menus hide
    /// it.
    pub applies_to: fn(&Spec) -> bool,
    /// Rejects arguments that are valid individually but not in combination.
    pub check: fn(&Args) -> Result<(), ValidationError>,
    /// Applies the action to the network, and returns anything that the simulation must do to
    /// nodes.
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
    /// The name of the behaviour in a scenario.
    pub name: &'static str,
    /// A title for menus.
    pub title: &'static str,
    /// What the Byzantine node does, in one sentence.
    pub description: &'static str,
    /// The sentence with which a closing caption names this behaviour as a cause. It is a template
    /// in the past tense, with the field `who`. If it is empty, the caption gives the title
    /// instead.
    pub misdeed: &'static str,
    /// Which of the corruptible nodes can have the behaviour.
    pub by: NodeFilter,
    /// The parameters that the behaviour accepts.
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

    /// Returns whether the action targets a single message.
    #[must_use]
    pub fn targets_message(&self) -> bool {
        self.parameters
            .iter()
            .any(|parameter| parameter.name == "message")
    }
}

impl Behaviour {
    /// Creates a behaviour for servers. Use the builder methods to set the other fields.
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

    /// Creates a behaviour that replaces the node's algorithm, through
    /// [`Protocol::adopt_strategy`](crate::model::protocol::Protocol::adopt_strategy). The node's
    /// messages are sent unchanged.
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

    /// Returns what the Byzantine node does, as a phrase that can follow "it".
    #[must_use]
    pub fn predicate_phrase(&self) -> String {
        let first_sentence = t(self.description).split(". ").next().unwrap_or_default();
        sentence::lower(first_sentence.trim_end_matches('.'))
    }
}

/// The context in which a script action is applied.
#[derive(Clone, Copy, Debug)]
pub struct Scope<'a> {
    /// The arguments of the action.
    pub args: &'a Args,
    /// The index of the action in the script.
    pub action_index: u32,
    /// The nodes and their roles.
    pub membership: &'a Membership,
    /// The current time.
    pub now: Time,
    /// The specification of the simulated system, for resolving names to indices.
    pub spec: &'static Spec,
}

impl Scope<'_> {
    /// Returns the message kinds in the argument `name` as a bit mask over their indices. If it
    /// lists none, the mask has all kinds.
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
    /// When the action takes effect.
    pub at: Time,
    /// When the action ends, if ever.
    pub until: Option<Time>,
    /// The type of the action.
    pub fault: &'static Fault,
    /// The arguments of the action. A node among them may be a reference, as [`NodeArgument`]
    /// explains.
    pub args: Args,
    /// Whether the action should still take effect after the settings change. If so, it waits for a
    /// leader if it names one, and moves to another node if its own is removed.
    pub must_act: bool,
    /// The original values of the parts that a run has replaced in its own copy of the action.
    pub written: WrittenParts,
}

/// The parts of an action that a run has replaced, as the scenario document has them.
#[derive(Clone, Debug, Default)]
pub struct WrittenParts {
    /// The arguments that named nodes by a word, such as `"leader"`.
    references: Args,
    /// The written start time and the actual start time, if the action has waited for a leader.
    starts: Option<(Time, Time)>,
}

impl FaultInjection {
    /// Creates an action that begins at time zero and does not end.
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

    /// Returns the English noun phrase for the action, such as "the crash". For a fault that
    /// targets one message, the phrase says what happens to the message.
    #[must_use]
    pub fn noun(&self) -> &'static str {
        match (self.fault.name, self.args.name("how")) {
            (names::TAMPER, Some("delay")) => text!("the delay of one message"),
            (names::TAMPER, Some("duplicate")) => text!("the duplication of one message"),
            _ => self.fault.noun,
        }
    }

    /// Returns the name of the Byzantine behaviour that the action gives to `node`, if any.
    #[must_use]
    pub fn corrupts(&self, node: NodeId) -> Option<&'static str> {
        let behaviour = self.args.name("behaviour")?;
        (self.args.node("node") == Some(node) && self.is_resolved()).then_some(behaviour)
    }

    /// Returns the node that the action makes lie in one message, if any.
    ///
    /// A `dictate` with a message number does not count, because it concerns a message that a
    /// puppet, a node under the user's control, already holds.
    #[must_use]
    pub fn liar(&self) -> Option<NodeId> {
        let is_lie = self.fault.name == names::DICTATE && self.args.number("message").is_none();
        if is_lie {
            self.args.fixed_node("from")
        } else {
            None
        }
    }

    /// Returns the nodes that the action is done to. For a partition, these are the nodes of its
    /// smallest group.
    #[must_use]
    pub fn subjects(&self) -> Vec<NodeId> {
        let groups = self
            .args
            .groups("groups")
            .iter()
            .filter(|_| self.is_resolved());
        // Of two equal halves, take the one without node 0, which is the first leader or the
        // clients' entry point.
        match groups.min_by_key(|group| (group.len(), group.contains(&NodeId(0)))) {
            Some(group) => group.clone(),
            None => Vec::from_iter(
                self.args
                    .fixed_node("node")
                    .or(self.args.fixed_node("from")),
            ),
        }
    }

    /// Returns whether the action corrupts the messages of all nodes without a checksum, so that
    /// any node may seem Byzantine.
    #[must_use]
    pub fn corrupts_all_messages(&self) -> bool {
        self.corrupts_messages() && self.args.node("node").is_none()
    }

    /// Returns whether the action corrupts any messages without a checksum.
    pub fn corrupts_messages(&self) -> bool {
        self.args.0.contains_key("checksum") && !self.args.flag("checksum")
    }

    /// Returns whether the action corrupts messages that the given system then delivers, rather
    /// than just losing them.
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
