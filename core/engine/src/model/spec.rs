//! The static description of a system.
//!
//! A [`Spec`] is plain data: the roles, message kinds, rules, settings, Byzantine behaviours and
//! properties of one system. Code that parses a scenario, or draws or narrates a run, consults the
//! `Spec` and never refers to a system by name. That code therefore works unchanged for a new
//! system.
//!
//! The struct is large, but almost every field has a default. A system starts from [`Spec::bare`],
//! and chains builder methods for the fields that it needs.

mod actions;
mod builder;
mod display_names;
mod words;

use crate::base::problem::Problem;
use crate::base::quorum::Quorums;
use crate::base::setters::setters;
use crate::base::time::Span;
use crate::check::assumptions::FaultAssumptions;
use crate::check::property::Property;
use crate::drawing::illustration::{Illustrate, NodePanel, Stays};
use crate::drawing::schematic::Schematic;
use crate::drawing::stage::{Card, Hue, Values};
use crate::fault::{Behaviour, Fault};
use crate::model::decision::Decision;
use crate::model::node_view::LogSlot;
use crate::model::parameter::{self, Args, Parameter, ParameterType, ValidationError, Value};
use crate::model::programmable::Programmable;
use crate::model::protocol::{About, Kind, Label, NodeId, Rule};
use crate::primitives::membership::{Membership, Role};
use crate::scenario::Scenario;
use crate::text;
use crate::text::template::Fields;
use crate::trace::Transit;
use crate::trace::event_log::EventLog;
use crate::world::{Start, World};
pub use actions::ACTION;
use std::fmt;
pub use words::{Sentences, Words};

/// The description of one system: everything except its state machine.
pub struct Spec {
    /// The system's name in scenarios.
    pub name: &'static str,
    /// The system's name on screen.
    pub title: &'static str,
    /// A one-sentence description.
    pub description: &'static str,
    /// The question that the system answers, which is shown when choosing a system.
    pub question: &'static str,
    /// The paper or the manual that the implementation follows.
    pub source: &'static str,
    /// The roles of the nodes, in the order of their IDs. Pure clients come last.
    pub roles: &'static [Role],
    /// The message kinds, in the order in which an operation uses them.
    pub kinds: &'static [Kind],
    /// The message kinds of the normal case (no faults), by name.
    pub normal_path: &'static [&'static str],
    /// The protocol's rules, in the order in which an operation triggers them.
    pub rules: &'static [&'static Rule],
    /// The names of the timers that are timeouts, whose expiry is narrated. Other timers only
    /// schedule routine work.
    pub timeouts: &'static [&'static str],
    /// The states that a log slot passes through, in order; the first means that a value is
    /// proposed.
    pub stages: &'static [Stage],
    /// The system's terms for generic concepts, such as round and leader.
    pub words: Words,
    /// The system's narration templates for generic events.
    pub sentences: Sentences,
    /// The settings that a scenario can give to the system.
    pub parameters: &'static [Parameter],
    /// Returns the effective value of an omitted setting, if that value depends on the membership.
    pub derived_default: fn(&str, &Args, &Membership) -> Option<Value>,
    /// Rejects settings that are valid individually but inconsistent together. It is also called
    /// for each path that a behaviour lists, with `node` and `path` added to the settings.
    pub check: fn(&Args, &Membership) -> Result<(), ValidationError>,
    /// Returns the quorum sizes, if the system decides by voting.
    pub quorums: Option<fn(&Args, &Membership) -> Quorums>,
    /// The Byzantine behaviours that the system supports, in menu order.
    pub behaviours: &'static [&'static Behaviour],
    /// The reason why the system's Byzantine nodes cannot send false messages, or empty if they
    /// can.
    pub why_no_false_messages: &'static str,
    /// The properties that are checked, in report order.
    pub properties: &'static [&'static Property],
    /// The workload settings. The list is empty if no role issues requests.
    pub workload: &'static [Parameter],
    /// The types of operation that clients can request.
    pub operation_types: &'static [Verb],
    /// The simulator features that the nodes use. Some faults have no effect without them.
    pub uses: Uses,
    /// Returns the machine on which a node runs.
    pub machine: fn(&Scenario, NodeId) -> Machine,
    /// The names of the numeric `NodeDetails::facts` that reports include for each node.
    pub reported: &'static [&'static str],
    /// Returns the bound on the response time while a quorum is available, for a run in which
    /// liveness is guaranteed.
    pub response_bound: fn(&Scenario) -> Option<Span>,
    /// What a manually controlled Byzantine node can send in place of a message.
    pub choices: &'static [Choice],
    /// Returns the choices that the exhaustive adversary search explores.
    pub adversary_choices: fn(&Args, &Membership) -> &'static [&'static str],
    /// The disk images that a restart can recover, besides `everything`, `stale` and `nothing`.
    pub disks: &'static [Choice],
    /// Returns the display name of a slot, if its number has no meaning.
    pub slot_name: fn(u64) -> Option<String>,
    /// How to measure one decision, if this is a consensus system.
    pub decision: Option<&'static Decision>,
    /// The system's own script actions, each made from [`ACTION`]. Action names are unique among
    /// all systems.
    pub actions: &'static [&'static Fault],
    /// Rejects one of the system's own actions if it names a node of the wrong role. This is also
    /// called with `node` alone, to find the nodes that can perform the action.
    pub check_action: fn(&Args, &Membership) -> Result<(), ValidationError>,
    /// Like `check_action`, for limits that depend on the settings, which are its second argument.
    pub check_action_settings: fn(&Args, &Args, &Membership) -> Result<(), ValidationError>,
    /// Returns whether the messages of an action at the first node go to the second node.
    /// `arrives_ms` lists the times of these recipients only.
    pub is_recipient: fn(&Scenario, NodeId, NodeId) -> bool,
    /// Rejects an unsuitable argument of a call. This is set only if the `value` of a `write` is
    /// such an argument.
    pub check_argument: Option<ArgumentCheck>,
    /// Rejects a scenario whose fields are valid one by one but do not fit together, such as an
    /// algorithm and a latency.
    pub check_scenario: fn(&Scenario) -> Result<(), Problem>,
    /// Amends the fault assumptions of a run, for guarantees that depend on what has happened in it.
    pub assumptions: fn(&dyn World, &mut FaultAssumptions),
    /// Returns the property that a scenario deliberately gives up, as hedged requests do by causing
    /// duplicate work. A violation of that property is listed, but never leads the verdict.
    pub trade_off: fn(&Scenario) -> Option<&'static str>,
    /// Returns what a run is about, for systems in which the most serious property would say
    /// little.
    pub focus: fn(&dyn World) -> Focus,
    /// Returns the settings that the nodes get, for a system in which some setting follows from the
    /// script. A forked run keeps its nodes, so only the actions at time zero may count.
    pub node_settings: fn(&Scenario) -> Args,
    /// Names the nodes that the scenario leaves unnamed.
    pub node_names: Option<NodeNames>,
    /// Returns whether channels are FIFO with these settings, unless the scenario says otherwise.
    pub fifo: fn(&Args) -> bool,
    /// Whether the system accepts the `time-out` action. At a node with no pending timeout but with
    /// [`waiting`](crate::model::node_view::NodeSummary::waiting) work, it is handled as a system-specific
    /// action.
    pub forced_timeouts: bool,
    /// Computes the default of a timeout setting from its name, the settings declared before it,
    /// and the message delay (the maximum latency, or the 99.9th percentile if unbounded). `None`
    /// for other settings. The `Parameter` itself declares the value for the default scenario.
    pub default_timeout: fn(&str, &Args, Span) -> Option<Span>,
    /// Returns the name of the value that a label's digest stands for, which is `{value}` in
    /// sentences.
    pub value_name: fn(u64) -> Option<String>,
    /// Returns the diagram label for a `Claim::Reached`, given its index into `Spec::stages`.
    pub mark: fn(u8, Label) -> Option<String>,
    /// The cuts that diagrams draw, if the system records any.
    pub cuts: Option<CutDefinition>,
    /// The intervals that diagrams draw as bars, such as stays in a critical section.
    pub stays: Option<Stays>,
    /// The values that the system's messages state, if those values can conflict.
    pub values: Option<&'static Values>,
    /// Returns the colour of a message, in a system whose colours stand for values. If this is set,
    /// message kinds have no colour of their own.
    pub value_hue: Option<ValueHue>,
    /// The system's own picture for the stage.
    pub illustration: Option<Illustrate>,
    /// A picture of the system's mechanism, for the runs that it suits.
    pub schematic: Option<Schematic>,
    /// A panel beside the ordinary stage, for a system without an illustration.
    pub node_panel: Option<NodePanel>,
    /// Returns how many rows of a node's `Card` are shown until the card is expanded. The default
    /// is two, and the number must not change during a run.
    pub summary_rows: fn(&Card) -> usize,
    /// Whether any message has a [`garbled`](crate::model::protocol::Message::garbled) form.
    pub has_garbled_messages: bool,
    /// Whether the system declares votings. The stage then leaves room for their count of votes
    /// before they have loaded.
    pub has_votings: bool,
    /// Whether requests are numbered across all clients, as in `m3`.
    pub numbers_requests: bool,
    /// Whether the service becomes a key-value store in a run whose script names a key or a value.
    pub optional_values: bool,
    /// Whether a search also chooses its faults view by view. Node 0 must lead the first view, and
    /// a server must report each later one with `Claim::Entered`.
    pub view_schedules: bool,
    /// Whether a label with the digest 0 names a position in a log, rather than a no-op.
    pub labels_positions: bool,
    /// The phrases that sentences use for the parameters and choices of the system's behaviours, by
    /// name. An example is `every {value}`.
    pub phrases: &'static [(&'static str, &'static str)],
    /// The optional parameters of the system's actions for which a search always picks a choice.
    pub varied_choices: &'static [&'static str],
    /// The parameters for which a search picks only from the first two choices, so that actions
    /// often share a choice. For a text, the two choices are A and B.
    pub conflicting_choices: &'static [&'static str],
    /// The setting that says how many servers are members at first, if not all are.
    pub members_setting: Option<&'static str>,
    /// The callbacks of a system whose servers run the user's program.
    pub programmable: Option<&'static Programmable>,
    /// Display names for the timers, kinds of work and node facts whose identifiers are not the
    /// standard terms. Each pair is an identifier and its name in lower case.
    pub labels: &'static [(&'static str, &'static str)],
    /// Starts a run.
    pub start: Start,
}

/// A state that a log slot passes through at a node, such as prepared or committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stage {
    /// The stage's identifier, such as `prepared`.
    pub name: &'static str,
    /// The stage's name on screen, in lower case.
    pub title: &'static str,
    /// The narration when nodes reach the stage. This is a template for
    /// [`say`](crate::text::template::say) with the fields `{who}`, `{slot}`, `{round}` and
    /// `{votes}`, the number of supporting votes.
    pub description: &'static str,
    /// Whether a value at this stage is final.
    pub is_final: bool,
}

impl Stage {
    /// Creates a stage that is not final, for the builder methods to complete.
    #[must_use]
    pub const fn new(name: &'static str) -> Self {
        Self {
            name,
            title: name,
            description: "",
            is_final: false,
        }
    }

    setters! {
        title: &'static str,
        description: &'static str,
        is_final: bool,
    }
}

/// Computes names by node number from valid settings, the number of nodes and the seed.
type NodeNames = fn(&Args, u16, u64) -> Vec<String>;

/// Returns the colour of the value that a message carries, if it carries one.
type ValueHue = fn(&Scenario, &EventLog, &Transit) -> Option<Hue>;

/// Checks the arguments of an action, which come first, against the settings.
type ArgumentCheck = fn(&Args, &Args) -> Result<(), ValidationError>;

/// What a run is about so far, which decides what its verdict says while all is well.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Focus {
    /// The most serious property that holds.
    #[default]
    Gravest,
    /// The property with this name, once it has been checked.
    Property(&'static str),
    /// The fact that no request has failed, once some request has had its response.
    Requests,
}

/// How to find the cuts of a run in its trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CutDefinition {
    /// The index into `Spec::stages` that a node reports when it records its state. The
    /// `Label::view` of that report identifies the cut.
    pub stage: u8,
    /// The index of the kind of message that is highlighted if it crosses a cut.
    pub kind: u8,
}

/// An operation type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verb {
    /// The name of the operation type, such as `write`.
    pub name: &'static str,
    /// Whether the operation is read-only.
    pub reads: bool,
}

/// Plain writes and reads.
pub(crate) const WRITE_AND_READ: &[Verb] = &[
    Verb {
        name: "write",
        reads: false,
    },
    Verb {
        name: "read",
        reads: true,
    },
];

/// The simulator features that nodes use, besides messages and timers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Uses {
    /// Nodes submit work to their machines.
    pub work: bool,
    /// Nodes read their local clocks.
    pub clock: bool,
    /// Nodes handle scripted events.
    pub events: bool,
    /// Nodes use no timeouts and wait only for messages.
    pub untimed: bool,
    /// The leader accepts commands for leadership transfer and membership change.
    pub commands: bool,
    /// Each message answers the one before, so that a single loss ends the exchange.
    pub one_exchange: bool,
}

impl Uses {
    /// Only messages and timers.
    pub const MESSAGES: Self = Self {
        work: false,
        clock: false,
        events: false,
        untimed: false,
        commands: false,
        one_exchange: false,
    };
}

/// The machine that executes a node's work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    /// How many pieces of work the machine runs in parallel. Further pieces are queued.
    pub cores: u16,
    /// The machine's speed, in thousandths of normal speed.
    pub speed_per_mille: u32,
}

/// Returns a machine with one core of normal speed.
#[must_use]
pub(crate) const fn default_machine(_: &Scenario, _: NodeId) -> Machine {
    Machine {
        cores: 1,
        speed_per_mille: 1000,
    }
}

/// An option that a user can choose, such as a Byzantine message or a disk image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The option's name in scenarios.
    pub name: &'static str,
    /// The option's label in menus.
    pub title: &'static str,
}

impl Choice {
    /// The choice in which a traitor votes for what a traitor has proposed to other nodes.
    pub const RIVAL_VOTE: Self = Self::new("rival-vote", "a vote for the rival proposal");

    /// The choice in which a traitor sends its message together with the next vote, without waiting
    /// for the quorum that this vote requires.
    pub const EXTRA_VOTE: Self = Self::new("extra-vote", "an early vote for the next phase");

    /// Creates an option from its name in scenarios and its label in menus.
    #[must_use]
    pub const fn new(name: &'static str, title: &'static str) -> Self {
        Self { name, title }
    }
}

impl PartialEq for Spec {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl fmt::Debug for Spec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Spec")
            .field("name", &self.name)
            .finish_non_exhaustive()
    }
}

impl Spec {
    /// Returns the index of the role whose size is `n`. This is the server role with the highest
    /// maximum size, or the first such role if several tie.
    #[must_use]
    pub fn main_role(&self) -> usize {
        let servers = self.roles.iter().enumerate().filter(|role| role.1.serves);
        // On a tie, `max_by_key` returns the last item, so the order is reversed.
        servers
            .rev()
            .max_by_key(|server| server.1.bounds.1)
            .map_or(0, |server| server.0)
    }

    /// Returns the default settings.
    #[must_use]
    pub fn defaults(&self) -> Args {
        parameter::defaults(self.parameters)
    }

    /// Returns a copy of `args` with one setting changed, or reset if `value` is `None`. Settings
    /// that were at their defaults are computed again.
    #[must_use]
    pub fn with(&self, args: &Args, name: &'static str, value: Option<Value>) -> Args {
        parameter::with(self.parameters, args, name, value)
    }

    /// Adds a label's template fields, using the system's names for the slot and the value.
    #[must_use]
    pub fn labelled<'a>(&self, fields: Fields<'a>, about: About, label: Label) -> Fields<'a> {
        let name = (about == About::Number).then(|| (self.slot_name)(label.sequence));
        let value = (self.value_name)(label.digest);
        let fields = fields.maybe("slot", name.flatten()).maybe("value", value);
        fields.label(about, label)
    }

    /// Returns the colour of a message kind, which is grey in a system whose colours stand for
    /// values.
    #[must_use]
    pub fn kind_hue(&self, kind: u8) -> Hue {
        let declared = self.kinds.get(usize::from(kind)).and_then(|kind| kind.hue);
        (self.value_hue).map_or(declared.unwrap_or(Hue(kind)), |_| Hue::SLATE)
    }

    /// Returns the stage of a slot, or `None` until a value is accepted.
    #[must_use]
    pub fn stage(&self, cell: &LogSlot) -> Option<&'static Stage> {
        self.stages.get(usize::from(cell.stage?))
    }

    /// Returns the Byzantine behaviour with this name, if the system supports it.
    #[must_use]
    pub fn behaviour(&self, name: &str) -> Option<&'static Behaviour> {
        self.behaviours
            .iter()
            .copied()
            .find(|behaviour| behaviour.name == name)
    }

    /// Returns the names that a parameter of this type accepts. The list is empty if the type takes
    /// no names.
    #[must_use]
    pub fn names(&self, value_type: ParameterType) -> Vec<&'static str> {
        match value_type {
            ParameterType::Choice(names) => names.to_vec(),
            ParameterType::ByzantineChoice => {
                self.choices.iter().map(|choice| choice.name).collect()
            }
            ParameterType::Disk => self.disk_names().collect(),
            ParameterType::Kinds => self.kinds.iter().map(|kind| kind.name).collect(),
            ParameterType::Behaviour => self
                .behaviours
                .iter()
                .map(|behaviour| behaviour.name)
                .collect(),
            _ => Vec::new(),
        }
    }

    /// Returns the display title of the named Byzantine choice or disk state, if there is one.
    #[must_use]
    pub fn title_of(&self, name: &str) -> Option<&'static str> {
        let mut choices = self.choices.iter().chain(self.disks);
        choices
            .find(|choice| choice.name == name)
            .map(|choice| choice.title)
    }

    /// Returns the names of all disk states with which a node can restart.
    pub fn disk_names(&self) -> impl Iterator<Item = &'static str> + '_ {
        let images = self.disks.iter().map(|disk| disk.name);
        [text!("everything"), text!("stale")]
            .into_iter()
            .chain(images)
            .chain([text!("nothing")])
    }

    /// Returns the named message kinds as a bit mask over their indices. Unknown names are ignored.
    #[must_use]
    pub fn mask_of(&self, names: &[&str]) -> u64 {
        let bit = |name: &&str| self.kinds.iter().position(|kind| kind.name == *name);
        names
            .iter()
            .filter_map(bit)
            .fold(0, |mask, index| mask | 1 << index)
    }
}
