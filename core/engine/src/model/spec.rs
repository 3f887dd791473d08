//! The static description of a system, for parsers, menus, charts, narration and tests.
//!
//! A [`Spec`] is data. Code that parses or serializes a scenario, or draws or narrates a run,
//! consults it and refers to no system by name.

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
    /// Its name in scenarios.
    pub name: &'static str,
    /// Its name on screen.
    pub title: &'static str,
    /// A one-sentence description.
    pub description: &'static str,
    /// The question that it answers, shown when choosing a system.
    pub question: &'static str,
    /// The paper or the manual that it follows.
    pub source: &'static str,
    /// Its roles, in node ID order; pure clients come last.
    pub roles: &'static [Role],
    /// Its message kinds, in the order in which an operation uses them.
    pub kinds: &'static [Kind],
    /// The message kinds of the normal case (no faults), by name.
    pub normal_path: &'static [&'static str],
    /// Its rules, in the order in which an operation triggers them.
    pub rules: &'static [&'static Rule],
    /// The timers that are timeouts, by name: their expiry is narrated. Other timers only schedule
    /// routine work.
    pub timeouts: &'static [&'static str],
    /// The states that a log slot passes through, in order; the first means that a value is
    /// proposed.
    pub stages: &'static [Stage],
    /// Its terms for generic concepts, such as round and leader.
    pub words: Words,
    /// Its narration templates for generic events.
    pub sentences: Sentences,
    /// Its settings.
    pub parameters: &'static [Parameter],
    /// The effective value of an omitted setting, if it depends on the membership.
    pub derived_default: fn(&str, &Args, &Membership) -> Option<Value>,
    /// Rejects settings that are valid individually but inconsistent together. It is also called
    /// for each path that a behaviour lists, with `node` and `path` added to the settings.
    pub check: fn(&Args, &Membership) -> Result<(), ValidationError>,
    /// Its quorum sizes, if it decides by voting.
    pub quorums: Option<fn(&Args, &Membership) -> Quorums>,
    /// Its Byzantine behaviours, in menu order.
    pub behaviours: &'static [&'static Behaviour],
    /// Why its Byzantine nodes cannot send false messages; empty if they can.
    pub why_no_false_messages: &'static str,
    /// Its properties, in report order.
    pub properties: &'static [&'static Property],
    /// Its workload settings; empty if no role issues requests.
    pub workload: &'static [Parameter],
    /// Its operation types.
    pub operation_types: &'static [Verb],
    /// The simulator features that its nodes use; some faults have no effect without them.
    pub uses: Uses,
    /// The machine that a node runs on.
    pub machine: fn(&Scenario, NodeId) -> Machine,
    /// The names of the numeric `NodeDetails::facts` that reports include for each node.
    pub reported: &'static [&'static str],
    /// The bound on response time with a quorum, in a run in which liveness is guaranteed.
    pub response_bound: fn(&Scenario) -> Option<Span>,
    /// What a manually controlled Byzantine node can send in place of a message.
    pub choices: &'static [Choice],
    /// The choices that the exhaustive adversary search explores.
    pub adversary_choices: fn(&Args, &Membership) -> &'static [&'static str],
    /// The disk images that a restart can recover, besides `everything`, `stale` and `nothing`.
    pub disks: &'static [Choice],
    /// The display name of a slot, if its number is not meaningful.
    pub slot_name: fn(u64) -> Option<String>,
    /// How to measure one decision, if it is a consensus system.
    pub decision: Option<&'static Decision>,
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
    /// Names the nodes that the scenario leaves unnamed.
    pub node_names: Option<NodeNames>,
    /// Whether channels are FIFO with these settings, unless the scenario says otherwise.
    pub fifo: fn(&Args) -> bool,
    /// Whether the system accepts the `time-out` action. At a node with no pending timeout but with
    /// [`waiting`](crate::model::node_view::NodeSummary::waiting) work, it is handled as a system-specific
    /// action.
    pub forced_timeouts: bool,
    /// Computes the default of a timeout setting from its name, the settings declared before it,
    /// and the message delay (the maximum latency, or the 99.9th percentile if unbounded). `None`
    /// for other settings. The `Parameter` itself declares the value for the default scenario.
    pub default_timeout: fn(&str, &Args, Span) -> Option<Span>,
    /// The name of the value that a label's digest stands for: `{value}` in sentences.
    pub value_name: fn(u64) -> Option<String>,
    /// The diagram label for a `Claim::Reached`, given its index into `Spec::stages`.
    pub mark: fn(u8, Label) -> Option<String>,
    /// The cuts that diagrams draw, if it records any.
    pub cuts: Option<CutDefinition>,
    /// The intervals that diagrams draw as bars, such as stays in a critical section.
    pub stays: Option<Stays>,
    /// The values that its messages state, if they can conflict.
    pub values: Option<&'static Values>,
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
    /// Whether any of its messages has a [`garbled`](crate::model::protocol::Message::garbled) form.
    pub has_garbled_messages: bool,
    /// Whether it declares votings. The stage leaves room for their tally before they have loaded.
    pub has_votings: bool,
    /// Whether its requests are numbered across all clients, as `m3`.
    pub numbers_requests: bool,
    /// Whether its service becomes a key-value store in a run whose script names a key or a value.
    pub optional_values: bool,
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
    /// The names of those timers, kinds of work and node facts whose identifiers are not the standard
    /// terms: each identifier, and its name in lower case.
    pub labels: &'static [(&'static str, &'static str)],
    /// Starts a run.
    pub start: Start,
}

/// A state that a log slot passes through at a node, such as prepared or committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stage {
    /// Its name, such as `prepared`.
    pub name: &'static str,
    /// Its name on screen, in lower case.
    pub title: &'static str,
    /// The narration when nodes reach it: a template for
    /// [`say`](crate::text::template::say) with `{who}`, `{slot}`, `{round}` and `{votes}`,
    /// the number of supporting votes.
    pub description: &'static str,
    /// Whether a value at this stage is final.
    pub is_final: bool,
}

impl Stage {
    /// A stage that is not final, to chain the builder methods to.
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

/// The colour of the value that a message carries, if it carries one.
type ValueHue = fn(&Scenario, &EventLog, &Transit) -> Option<Hue>;

/// Checks the arguments of an action, which come first, against the settings.
type ArgumentCheck = fn(&Args, &Args) -> Result<(), ValidationError>;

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
    /// Its name, such as `write`.
    pub name: &'static str,
    /// Whether it is read-only.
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
    /// How many pieces of work it runs in parallel; the rest are queued.
    pub cores: u16,
    /// Its speed, in thousandths of normal speed.
    pub speed_per_mille: u32,
}

/// One core of normal speed.
#[must_use]
pub(crate) const fn default_machine(_: &Scenario, _: NodeId) -> Machine {
    Machine {
        cores: 1,
        speed_per_mille: 1000,
    }
}

/// An option: its identifier in scenarios and its label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// Its name in the scenario.
    pub name: &'static str,
    /// Its label in menus.
    pub title: &'static str,
}

impl Choice {
    /// A traitor votes for what a traitor has proposed to other nodes.
    pub const RIVAL_VOTE: Self = Self::new("rival-vote", "a vote for the rival proposal");

    /// A traitor sends its message, and with it the vote for which it would have to await a quorum.
    pub const EXTRA_VOTE: Self = Self::new("extra-vote", "an early vote for the next phase");

    /// An option with its name in scenarios and its label in menus.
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
    /// The index of the role whose size is `n`: the first of the server roles that can grow most.
    #[must_use]
    pub fn main_role(&self) -> usize {
        let servers = self.roles.iter().enumerate().filter(|it| it.1.serves);
        servers
            .rev()
            .max_by_key(|server| server.1.bounds.1)
            .map_or(0, |server| server.0)
    }

    /// The default settings.
    #[must_use]
    pub fn defaults(&self) -> Args {
        parameter::defaults(self.parameters)
    }

    /// Sets one setting, or resets it for `None`. Settings that were at their defaults are
    /// recomputed.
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

    /// The colour of a kind of message: grey where colours stand for values.
    #[must_use]
    pub fn kind_hue(&self, kind: u8) -> Hue {
        let own = self.kinds.get(usize::from(kind)).and_then(|own| own.hue);
        (self.value_hue).map_or(own.unwrap_or(Hue(kind)), |_| Hue::SLATE)
    }

    /// The stage of a slot; `None` until a value is accepted.
    #[must_use]
    pub fn stage(&self, cell: &LogSlot) -> Option<&'static Stage> {
        self.stages.get(usize::from(cell.stage?))
    }

    /// The Byzantine behaviour of this name, if the system supports it.
    #[must_use]
    pub fn behaviour(&self, name: &str) -> Option<&'static Behaviour> {
        self.behaviours
            .iter()
            .copied()
            .find(|behaviour| behaviour.name == name)
    }

    /// The names that a parameter of this type accepts; empty if it takes no names.
    #[must_use]
    pub fn names(&self, value_type: ParameterType) -> Vec<&'static str> {
        match value_type {
            ParameterType::Choice(names) => names.to_vec(),
            ParameterType::ByzantineChoice => {
                self.choices.iter().map(|choice| choice.name).collect()
            }
            ParameterType::Disk => self.disk_names().collect(),
            ParameterType::Kinds => self.kinds.iter().map(|kind| kind.name).collect(),
            ParameterType::Behaviour => self.behaviours.iter().map(|one| one.name).collect(),
            _ => Vec::new(),
        }
    }

    /// The display title of the named Byzantine choice or disk state, if there is one.
    #[must_use]
    pub fn title_of(&self, name: &str) -> Option<&'static str> {
        let mut all = self.choices.iter().chain(self.disks);
        all.find(|choice| choice.name == name)
            .map(|choice| choice.title)
    }

    /// The names of all disk states that a node can restart with.
    pub fn disk_names(&self) -> impl Iterator<Item = &'static str> + '_ {
        let images = self.disks.iter().map(|disk| disk.name);
        [text!("everything"), text!("stale")]
            .into_iter()
            .chain(images)
            .chain([text!("nothing")])
    }

    /// The named message kinds as a bit mask over their indices; unknown names are ignored.
    #[must_use]
    pub fn mask_of(&self, names: &[&str]) -> u64 {
        let bit = |name: &&str| self.kinds.iter().position(|kind| kind.name == *name);
        names
            .iter()
            .filter_map(bit)
            .fold(0, |mask, at| mask | 1 << at)
    }
}
