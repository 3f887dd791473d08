//! What a system adds to the engine: script actions of its own, FIFO channels and diagram marks.
//!
//! These options belong to the [`Protocol`](super::protocol::Protocol), and [`Spec::extensions`] returns them.

use crate::base::problem::Problem;
use crate::base::setters::setters;
use crate::base::time::Span;
use crate::check::assumptions::FaultAssumptions;
use crate::fault::{Family, Fault};
use crate::model::illustration::{Illustrate, NodePanel, Stays};
use crate::model::membership::Membership;
use crate::model::parameter::{Args, Parameter, ValidationError, interned};
use crate::model::programmable::Programmable;
use crate::model::protocol::{Label, NodeId};
use crate::model::schematic::Schematic;
use crate::model::spec::Spec;
use crate::model::stage::{Card, Hue, Values};
use crate::network::NodeAction;
use crate::scenario::Scenario;
use crate::trace::Transit;
use crate::trace::event_log::EventLog;
use crate::world::World;

/// Computes names by node number from valid settings, the number of nodes and the seed.
type NodeNames = fn(&Args, u16, u64) -> Vec<String>;

/// The colour of the value that a message carries, if it carries one.
type ValueHue = fn(&Scenario, &EventLog, &Transit) -> Option<Hue>;

/// Checks the arguments of an action, which come first, against the settings.
type ArgumentCheck = fn(&Args, &Args) -> Result<(), ValidationError>;

/// The shape of a request.
pub const DOT: u8 = 0;
/// The shape of a response.
pub const DIAMOND: u8 = 3;
/// A triangle that points up.
pub const TRIANGLE_UP: u8 = 2;
/// A pentagon.
pub const PENTAGON: u8 = 5;
/// A star.
pub const STAR: u8 = 6;
/// A triangle that points down.
pub const TRIANGLE_DOWN: u8 = 7;
/// The shape of a rejection, which no kind has by default.
pub const CROSS: u8 = u8::MAX;

/// What a run is about so far, and so what its verdict says while all is well.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Focus {
    /// The gravest property that holds.
    #[default]
    Gravest,
    /// The property with this name, once it has been checked.
    Property(&'static str),
    /// That no request has failed, once one has its response.
    Requests,
}

/// The optional features of a system. Start from [`Extensions::NONE`].
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Extensions {
    /// Its own script actions, each made from [`ACTION`]. Their names are unique among all systems.
    pub actions: &'static [&'static Fault],
    /// Rejects one of those actions if it names a node of the wrong role. It is also called with
    /// `node` alone, to find the nodes that can perform the action.
    pub check_action: fn(&Args, &Membership) -> Result<(), ValidationError>,
    /// Like `check_action`, for limits that depend on the settings, which are its second argument.
    pub check_action_settings: fn(&Args, &Args, &Membership) -> Result<(), ValidationError>,
    /// Whether the messages of an action at the first node go to the second. `arrives_ms` lists the
    /// times of these recipients only.
    pub is_recipient: fn(&Scenario, NodeId, NodeId) -> bool,
    /// Set if the `value` of a `write` is the argument of a call: rejects one that is unsuitable.
    pub check_argument: Option<ArgumentCheck>,
    /// Rejects a scenario whose fields are valid one by one, such as an algorithm and a latency.
    pub check_scenario: fn(&Scenario) -> Result<(), Problem>,
    /// Amends the fault assumptions of a run, for guarantees that depend on what has happened in it.
    pub assumptions: fn(&dyn World, &mut FaultAssumptions),
    /// The property that a scenario gives up for the sake of its subject, as hedged requests do
    /// with duplicate work. Its violation is listed, but never leads the verdict.
    pub trade_off: fn(&Scenario) -> Option<&'static str>,
    /// What a run is about, where the gravest property would say little.
    pub focus: fn(&dyn World) -> Focus,
    /// The settings that nodes get, if one follows from the script. A fork keeps its nodes, so only
    /// the actions at time zero may count.
    pub node_settings: fn(&Scenario) -> Args,
    node_names: Option<NodeNames>,
    /// Whether channels are FIFO with these settings, unless the scenario says otherwise.
    pub fifo: fn(&Args) -> bool,
    /// Whether the system accepts the `time-out` action. At a node with no pending timeout but with
    /// [`waiting`](super::node_view::NodeSummary::waiting) work, it is handled as a system-specific
    /// action.
    pub forced_timeouts: bool,
    /// Computes the default of a timeout setting from its name, the settings declared before it,
    /// and the message delay (the maximum latency, or the 99.9th percentile if unbounded). `None`
    /// for other settings. The `Parameter` itself declares the value for the default scenario.
    pub default_timeout: fn(&str, &Args, Span) -> Option<Span>,
    /// The name of the value that a label's digest stands for: `{value}` in sentences.
    pub value_name: fn(u64) -> Option<String>,
    /// The one word for the value of a key that was never written.
    pub initial_value: &'static str,
    /// The diagram label for a `Claim::Reached`, given its index into `Spec::stages`.
    pub mark: fn(u8, Label) -> Option<String>,
    /// The cuts that diagrams draw, if it records any.
    pub cuts: Option<Cuts>,
    /// The intervals that diagrams draw as bars, such as stays in a critical section.
    pub stays: Option<Stays>,
    /// The values that its messages state, if they can conflict.
    pub values: Option<&'static Values>,
    /// The colours of its first kinds of message, where those should differ from the usual order.
    pub hues: &'static [Hue],
    /// Their shapes likewise, each as the index of the kind that usually has it, or as [`CROSS`].
    pub shapes: &'static [u8],
    /// Set if colours stand for values. Kinds of message then have no colour of their own.
    pub value_hue: Option<ValueHue>,
    /// Its own picture for the stage.
    pub illustration: Option<Illustrate>,
    /// A picture of its mechanism, for the runs that it suits.
    pub schematic: Option<Schematic>,
    /// A panel beside the ordinary stage, if it has no illustration.
    pub node_panel: Option<NodePanel>,
    /// How many rows of a node's `Card` are shown until it is expanded; two by default. The number
    /// must not change during a run.
    pub summary_rows: fn(&Card) -> usize,
    /// The narration for a node that becomes leader, if it differs from `Sentences::entered`.
    pub elected: Option<&'static str>,
    /// The narration for applying a slot without a new operation, if it differs from
    /// `Sentences::applied`.
    pub applied_no_op: Option<&'static str>,
    /// Whether sentences call its requests jobs.
    pub jobs: bool,
    /// Whether any of its messages has a [`garbled`](super::protocol::Message::garbled) form.
    pub has_garbled_messages: bool,
    /// Whether it declares votings. The stage leaves room for their tally before they have loaded.
    pub has_votings: bool,
    /// Whether its requests are numbered across all clients, as `m3`.
    pub numbers_requests: bool,
    /// Whether a search also draws its faults view by view. Node 0 must lead the first view, and a
    /// server must report each later one with `Claim::Entered`.
    pub view_schedules: bool,
    /// Whether a label with the digest 0 names a position in a log, rather than a no-op.
    pub labels_positions: bool,
    /// How sentences word a parameter of its behaviours, such as `every {value}`, or a choice.
    pub phrases: &'static [(&'static str, &'static str)],
    /// The optional choices of its actions that a search always draws.
    pub varied_choices: &'static [&'static str],
    /// Those that a search draws from the first two only, so that actions often share one. For
    /// a text, these are A and B.
    pub conflicting_choices: &'static [&'static str],
    /// The setting that says how many servers are members at first, if not all are.
    pub members_setting: Option<&'static str>,
    /// Set if its servers run the user's program.
    pub programmable: Option<&'static Programmable>,
}

impl Extensions {
    /// No optional feature.
    pub const NONE: Self = Self {
        actions: &[],
        check_action: |_, _| Ok(()),
        check_action_settings: |_, _, _| Ok(()),
        is_recipient: |_, _, _| true,
        check_argument: None,
        check_scenario: |_| Ok(()),
        assumptions: |_, _| {},
        trade_off: |_| None,
        focus: |_| Focus::Gravest,
        node_settings: |scenario| scenario.settings.clone(),
        node_names: None,
        fifo: |_| false,
        forced_timeouts: false,
        default_timeout: |_, _, _| None,
        value_name: |_| None,
        initial_value: crate::text!("value" | "empty"),
        mark: |_, _| None,
        cuts: None,
        stays: None,
        values: None,
        hues: &[],
        shapes: &[],
        value_hue: None,
        illustration: None,
        schematic: None,
        node_panel: None,
        summary_rows: |_| 2,
        elected: None,
        applied_no_op: None,
        jobs: false,
        has_garbled_messages: false,
        has_votings: false,
        numbers_requests: false,
        view_schedules: false,
        labels_positions: false,
        phrases: &[],
        varied_choices: &[],
        conflicting_choices: &[],
        members_setting: None,
        programmable: None,
    };

    /// Names the nodes that the scenario leaves unnamed, from the settings, the number of nodes and
    /// the seed. A node whose entry is empty or missing keeps its number.
    #[must_use]
    pub const fn node_names(mut self, names: NodeNames) -> Self {
        self.node_names = Some(names);
        self
    }

    /// Lets the stage show conflicting values.
    #[must_use]
    pub const fn values(mut self, values: &'static Values) -> Self {
        self.values = Some(values);
        self
    }

    /// Declares that corrupted messages can arrive.
    #[must_use]
    pub const fn with_garbled_messages(mut self) -> Self {
        self.has_garbled_messages = true;
        self
    }

    /// Leaves room for a tally on the stage.
    #[must_use]
    pub const fn with_votings(mut self) -> Self {
        self.has_votings = true;
        self
    }

    /// Adds a panel that shows what one node knows.
    #[must_use]
    pub const fn node_panel(mut self, panel: NodePanel) -> Self {
        self.node_panel = Some(panel);
        self
    }

    /// Gives kinds of message other colours, such as one for each value that they carry.
    #[must_use]
    pub const fn hues(mut self, hues: &'static [Hue]) -> Self {
        self.hues = hues;
        self
    }

    /// Gives kinds of message other shapes, so that a request keeps one along its way.
    #[must_use]
    pub const fn shapes(mut self, shapes: &'static [u8]) -> Self {
        self.shapes = shapes;
        self
    }

    /// Replaces the cards by a picture of the mechanism.
    #[must_use]
    pub const fn schematic(mut self, schematic: Schematic) -> Self {
        self.schematic = Some(schematic);
        self
    }

    /// Colours messages by the values that they carry, and not by their kinds.
    #[must_use]
    pub const fn value_hue(mut self, hue: ValueHue) -> Self {
        self.value_hue = Some(hue);
        self
    }

    /// Limits the recipients of an action's messages.
    #[must_use]
    pub const fn is_recipient(mut self, test: fn(&Scenario, NodeId, NodeId) -> bool) -> Self {
        self.is_recipient = test;
        self
    }

    /// Lets a `write` give its call an argument.
    #[must_use]
    pub const fn check_argument(mut self, check: ArgumentCheck) -> Self {
        self.check_argument = Some(check);
        self
    }

    setters! {
        actions: &'static [&'static Fault],
        check_action: fn(&Args, &Membership) -> Result<(), ValidationError>,
        check_action_settings: fn(&Args, &Args, &Membership) -> Result<(), ValidationError>,
        check_scenario: fn(&Scenario) -> Result<(), Problem>,
        assumptions: fn(&dyn World, &mut FaultAssumptions),
        trade_off: fn(&Scenario) -> Option<&'static str>,
        focus: fn(&dyn World) -> Focus,
        node_settings: fn(&Scenario) -> Args,
        fifo: fn(&Args) -> bool,
        forced_timeouts: bool,
        default_timeout: fn(&str, &Args, Span) -> Option<Span>,
        value_name: fn(u64) -> Option<String>,
        initial_value: &'static str,
        mark: fn(u8, Label) -> Option<String>,
        cuts: Option<Cuts>,
        stays: Option<Stays>,
        illustration: Option<Illustrate>,
        summary_rows: fn(&Card) -> usize,
        elected: Option<&'static str>,
        applied_no_op: Option<&'static str>,
        jobs: bool,
        numbers_requests: bool,
        view_schedules: bool,
        labels_positions: bool,
        phrases: &'static [(&'static str, &'static str)],
        varied_choices: &'static [&'static str],
        conflicting_choices: &'static [&'static str],
        members_setting: Option<&'static str>,
        programmable: Option<&'static Programmable>,
    }
}

/// How to find the cuts of a run in its trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cuts {
    /// The index into `Spec::stages` that a node reports when it records its state. The
    /// `Label::view` of that report identifies the cut.
    pub stage: u8,
    /// The index of the kind of message that is highlighted if it crosses a cut.
    pub kind: u8,
}

/// The base of a system's own action: `ACTION.name(…).title(…)`. The node in its parameter
/// `node` performs it in [`Protocol::perform`](super::protocol::Protocol::perform).
///
/// A list of numbers in a parameter `arrives_ms` sets when the messages of that step arrive: at the node
/// in the parameter `to`, or else at each other node of the same role.
pub const ACTION: Fault = Fault {
    name: "",
    title: "",
    noun: "",
    description: "",
    start_template: |_| "",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[] as &[Parameter],
    has_duration: false,
    applies_to: |_| false,
    check: |_| Ok(()),
    apply: |scope, _| {
        let node = scope.args.node("node")?;
        Some(NodeAction::Event { node, to: None })
    },
};

impl Spec {
    /// Its optional features.
    #[must_use]
    pub const fn extensions(&self) -> &'static Extensions {
        self.start.extensions
    }

    /// The colour of a kind of message: grey where colours stand for values.
    #[must_use]
    pub fn kind_hue(&self, kind: u8) -> Hue {
        let Extensions {
            hues, value_hue, ..
        } = self.extensions();
        let own = hues.get(usize::from(kind)).copied();
        value_hue.map_or(own.unwrap_or(Hue(kind)), |_| Hue::SLATE)
    }

    /// Whether an action is one of this system's own.
    #[must_use]
    pub fn owns(&self, action: &Fault) -> bool {
        let mut own = self.extensions().actions.iter();
        own.any(|it| it.name == action.name)
    }

    /// Checks the arguments of one of its own actions against the nodes and the settings.
    pub fn check_own_action(
        &self,
        args: &Args,
        settings: &Args,
        membership: &Membership,
    ) -> Result<(), ValidationError> {
        (self.extensions().check_action)(args, membership)?;
        (self.extensions().check_action_settings)(args, settings, membership)
    }

    /// The membership with the system's node names, if it has any and the settings are valid.
    pub(crate) fn name_nodes(
        &self,
        membership: Membership,
        settings: &Args,
        seed: u64,
    ) -> Membership {
        match self.extensions().node_names {
            Some(names) if (self.check)(settings, &membership).is_ok() => {
                let names = names(settings, membership.total(), seed).join("\n");
                membership.with_default_names(interned(&names))
            }
            _ => membership,
        }
    }

    /// Whether a node's role can perform an action; true for all that are not the system's own.
    #[must_use]
    pub fn lets_perform(&self, action: &Fault, node: NodeId, membership: &Membership) -> bool {
        let mut args = Args::default();
        args.0.insert("node", super::parameter::Value::Node(node));
        !self.owns(action) || (self.extensions().check_action)(&args, membership).is_ok()
    }
}

impl Scenario {
    /// Like [`Spec::lets_perform`], but also considers the settings.
    #[must_use]
    pub fn lets_perform(&self, action: &Fault, node: NodeId) -> bool {
        let mut args = Args::default();
        args.0.insert("node", super::parameter::Value::Node(node));
        !self.spec.owns(action)
            || self
                .spec
                .check_own_action(&args, &self.settings, &self.membership)
                .is_ok()
    }

    /// Recomputes the system's node names, which an edit of the settings or the seed outdates.
    pub(crate) fn with_node_names(mut self) -> Self {
        self.membership = self
            .spec
            .name_nodes(self.membership, &self.settings, self.seed);
        self
    }
}
