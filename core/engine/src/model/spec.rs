//! The static description of a system, for parsers, menus, charts, narration and tests.
//!
//! A [`Spec`] is data. Code that parses or serializes a scenario, or draws or narrates a run,
//! consults it and refers to no system by name.

use crate::base::quorum::Quorums;
use crate::base::setters::setters;
use crate::base::time::Span;
use crate::check::property::Property;
use crate::fault::Behaviour;
use crate::model::decision::Decision;
use crate::model::membership::{Membership, Role};
use crate::model::node_view::Cell;
use crate::model::parameter::{self, Args, Parameter, ParameterType, ValidationError, Value};
use crate::model::protocol::{About, Kind, Label, NodeId, Protocol, Rule};
use crate::model::workload;
use crate::scenario::Scenario;
use crate::text;
use crate::text::template::Fields;
use crate::world::{self, Start};
use std::fmt;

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
    /// Starts a run.
    pub start: Start,
}

/// A state that a log slot passes through at a node, such as prepared or committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stage {
    /// Its name, such as `prepared`.
    pub name: &'static str,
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
            description: "",
            is_final: false,
        }
    }

    setters! {
        description: &'static str,
        is_final: bool,
    }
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
}

impl Uses {
    /// Only messages and timers.
    pub const MESSAGES: Self = Self {
        work: false,
        clock: false,
        events: false,
        untimed: false,
        commands: false,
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

/// A system's terms for generic concepts; `None` if it lacks the concept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Words {
    /// The system's word for a period with one leader, such as `view` or `term`.
    pub round: Option<&'static str>,
    /// A position in the log: `number`, `index`.
    pub slot: Option<&'static str>,
    /// The leader: `primary`, `leader`.
    pub leads: Option<&'static str>,
    /// A node that is not the leader, if there is a term for it: `backup`, `follower`.
    pub follows: Option<&'static str>,
    /// The final state of a value at a node: `executed`, `applied`.
    pub done: &'static str,
}

impl Words {
    /// No rounds, no log, no leader.
    pub const NONE: Self = Self {
        round: None,
        slot: None,
        leads: None,
        follows: None,
        done: text!("done"),
    };
}

/// Narration of generic events: templates for [`say`](crate::text::template::say).
///
/// `{who}` are the nodes. A field has no value if the run does not provide one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sentences {
    /// A client issues the operation `{op}`.
    pub asked: &'static str,
    /// The nodes executed `{value}` at `{slot}`.
    pub applied: &'static str,
    /// The nodes installed the transferred state at `{slot}`.
    pub took_over: &'static str,
    /// The nodes lost their executions after `{slot}`.
    pub rolled_back: &'static str,
    /// The nodes time out and request `{round}`.
    pub gave_up: &'static str,
    /// The nodes join others in requesting `{round}`.
    pub joined: &'static str,
    /// The nodes start `{round}`, with `{leader}` as its leader.
    pub entered: &'static str,
    /// Clients accept the result of `{op}` after `{by}` matching replies.
    pub answered: &'static str,
    /// Clients give up on `{op}`.
    pub failed: &'static str,
    /// Clients use a fallback response for `{op}`.
    pub degraded: &'static str,
    /// The nodes processed `{op}`.
    pub worked: &'static str,
    /// The nodes adjust their clocks by `{by}`; `{back}` is set for a backward step.
    pub set_clock: &'static str,
    /// The nodes suspect `{node}`.
    pub suspects: &'static str,
    /// The nodes no longer suspect `{node}`.
    pub trusts: &'static str,
    /// The nodes vote for `{node}` to lead in `{round}`.
    pub voted: &'static str,
    /// The nodes truncate their logs from `{slot}` on.
    pub erased: &'static str,
    /// The subject of a message about `{op}`, or about request `{number}` if its client is unknown.
    /// This and the next three templates may also use `{digest}`.
    pub request: &'static str,
    /// The text template that says which log position a message concerns. It may use the position
    /// `{slot}`, the view or term `{round}`, and the proposed `{value}`.
    pub slot: &'static str,
    /// The subject of a message about the state at `{slot}`, which is unset before any execution.
    pub state: &'static str,
    /// The subject of a message about `{round}`.
    pub round: &'static str,
    /// The system's word for a no-op value.
    pub null: &'static str,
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
    /// An option with its name in scenarios and its label in menus.
    #[must_use]
    pub const fn new(name: &'static str, title: &'static str) -> Self {
        Self { name, title }
    }
}

impl Sentences {
    /// The default templates, for a system that has none of its own.
    pub const PLAIN: Self = Self {
        asked: "{Who} {who:issues|issue} {op}.",
        applied: "{Who} {who:completes|complete} {value}[ at {slot}].",
        took_over: "{Who} {who:installs|install} the transferred state[ up to {slot}].",
        rolled_back: "{Who} {who:has|have} lost {who:its|their} state[ after {slot}].",
        gave_up: "{Who} {who:times|time} out and {who:requests|request} round {round}.",
        joined: "{Who} {who:joins|join} others in requesting round {round}.",
        entered: "{Who} {who:begins|begin} round {round}[, led by {leader}].",
        answered: "{Who} accepts the response to {op} from {by:one node|# nodes}.",
        failed: "{Who} {who:gives|give} up on {op}.",
        degraded: "{Who} {who:uses|use} a fallback response for {op}.",
        worked: "{Who} {who:has|have} processed {op}.",
        set_clock: "{Who} sets its clock {back|ahead} by {by}.",
        suspects: "{Who} {who:suspects|suspect} {node}.",
        trusts: "{Who} no longer {who:suspects|suspect} {node}.",
        voted: "{Who} {who:votes|vote} for {node}.",
        erased: "{Who} {who:deletes|delete} {who:its|their} entries from {slot} on.",
        request: "[{op}][request {number}]",
        slot: "[{value} at ]{slot}",
        state: "[up to {slot}]",
        round: "round {round}",
        null: text!("nothing"),
    };

    /// The template for the subject of a message or a rule.
    #[must_use]
    pub const fn about(&self, about: About) -> &'static str {
        match about {
            About::Request => self.request,
            About::Number => self.slot,
            About::State => self.state,
            About::View => self.round,
        }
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
    /// A minimal spec: a name, a state machine, and defaults for everything else.
    ///
    /// Chain the builder methods to it: `Spec::bare::<P>("…").title("…").roles(…)`.
    #[must_use]
    pub const fn bare<P: Protocol>(name: &'static str) -> Self {
        Self {
            name,
            title: name,
            description: "",
            question: "",
            source: "",
            roles: &[],
            kinds: &[],
            normal_path: &[],
            rules: &[],
            timeouts: &[],
            stages: &[],
            words: Words::NONE,
            sentences: Sentences::PLAIN,
            parameters: &[],
            derived_default: |_, _, _| None,
            check: |_, _| Ok(()),
            quorums: None,
            behaviours: &[],
            why_no_false_messages: "",
            properties: &[],
            workload: workload::PLAIN,
            operation_types: WRITE_AND_READ,
            uses: Uses::MESSAGES,
            machine: default_machine,
            reported: &[],
            response_bound: |_| None,
            choices: &[],
            adversary_choices: |_, _| &[],
            disks: &[],
            slot_name: |_| None,
            decision: None,
            start: world::start::<P>(),
        }
    }

    setters! {
        title: &'static str,
        source: &'static str,
        roles: &'static [Role],
        rules: &'static [&'static Rule],
        stages: &'static [Stage],
        quorums: Option<fn(&Args, &Membership) -> Quorums>,
        behaviours: &'static [&'static Behaviour],
        workload: &'static [Parameter],
        machine: fn(&Scenario, NodeId) -> Machine,
        decision: Option<&'static Decision>,
    }

    setters! {
        description: &'static str,
        question: &'static str,
        normal_path: &'static [&'static str],
        timeouts: &'static [&'static str],
        parameters: &'static [Parameter],
        derived_default: fn(&str, &Args, &Membership) -> Option<Value>,
        why_no_false_messages: &'static str,
        properties: &'static [&'static Property],
        operation_types: &'static [Verb],
        response_bound: fn(&Scenario) -> Option<Span>,
        adversary_choices: fn(&Args, &Membership) -> &'static [&'static str],
        slot_name: fn(u64) -> Option<String>,
    }

    setters! {
        message_kinds => kinds: &'static [Kind],
        terminology => words: Words,
        narration => sentences: Sentences,
        validator => check: fn(&Args, &Membership) -> Result<(), ValidationError>,
        features => uses: Uses,
        reported_facts => reported: &'static [&'static str],
        byzantine_choices => choices: &'static [Choice],
        disk_images => disks: &'static [Choice],
    }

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
        let value = (self.extensions().value_name)(label.digest);
        let fields = fields.maybe("slot", name.flatten()).maybe("value", value);
        fields.label(about, label)
    }

    /// The stage of a slot; `None` until a value is accepted.
    #[must_use]
    pub fn stage(&self, cell: &Cell) -> Option<&'static Stage> {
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
