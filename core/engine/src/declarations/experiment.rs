//! One-click experiments, which inject a fault into the displayed run or start a variant of its
//! scenario.
//!
//! An experiment adapts to whatever scenario is on the screen, and is offered only where it can
//! have its effect. Each experiment states its expected outcome as a query, which a test evaluates
//! wherever the page offers the experiment.

use crate::analysis::requests::{Requests, all_planned};
use crate::analysis::situation::FirstViolation;
use crate::base::time::Time;
use crate::fault::names;
use crate::model::protocol::NodeId;
use crate::scenario::{Scenario, action_from_value};
use crate::world::{World, issued_requests};
use serde_json::{Value, json};

/// A one-click change to the displayed run.
#[derive(Clone, Copy, Debug)]
pub struct Experiment {
    /// The label of the experiment's button.
    pub title: &'static str,
    /// Returns whether a run is in a state in which the fault can be injected. An experiment that
    /// starts over is offered only if its own run reaches such a state.
    pub ready: fn(&dyn World) -> bool,
    change: Change,
    target: fn(&dyn World) -> Option<NodeId>,
    /// How the scenario must change before the action is injected, if at all.
    setup: Option<Change>,
    promise: &'static str,
}

/// The ways in which an experiment can describe its change.
#[derive(Clone, Copy, Debug)]
enum Change {
    /// A function that returns a script action.
    Action(fn(&Scenario) -> Option<Value>),
    /// A function that returns the fields to replace in the scenario's JSON document.
    Fields(fn(&Scenario) -> Option<Value>),
    /// A function that returns the whole changed scenario.
    Scenario(fn(&Scenario) -> Option<Scenario>),
}

impl Change {
    /// Returns the changed scenario, or `None` if it would be invalid or the same. An action always
    /// gives `None`.
    fn applied_to(self, scenario: &Scenario) -> Option<Scenario> {
        // Drop the author's notes, because they describe the original run.
        let original = scenario.unannotated();
        let patched = |patch| {
            let mut document = original.to_value();
            merge(&mut document, patch);
            document
        };
        let document = match self {
            Self::Action(_) => return None,
            Self::Fields(fields) => patched(fields(scenario)?),
            Self::Scenario(edit) => edit(&original)?.to_value(),
        };
        // Parsing the changed document also validates the change.
        let changed = Scenario::from_value(&document)
            .ok()?
            .with_timeouts_following(&original);
        (changed != original).then_some(changed)
    }
}

/// What an experiment does to a scenario.
#[derive(Clone, Debug, PartialEq)]
pub enum Plan {
    /// Adds this script action to the run of [`Experiment::start`], as soon as the run is ready for
    /// it.
    Inject(Value),
    /// Plays this scenario from its start.
    Rerun(Box<Scenario>),
}

impl Experiment {
    const fn new(title: &'static str, change: Change) -> Self {
        Self {
            title,
            ready: |_| true,
            change,
            target: |_| None,
            setup: None,
            promise: "",
        }
    }

    /// Creates an experiment that injects a script action. This keeps the run on the screen, so use
    /// it for every fault.
    ///
    /// The action's `until_ms` counts from the instant of the injection. Where the action cannot
    /// have its effect, `action` should return `None`, so that the experiment is not offered.
    #[must_use]
    pub const fn inject(title: &'static str, action: fn(&Scenario) -> Option<Value>) -> Self {
        Self::new(title, Change::Action(action))
    }

    /// Creates an experiment that runs the scenario again with some fields replaced.
    #[must_use]
    pub const fn rerun(title: &'static str, fields: fn(&Scenario) -> Option<Value>) -> Self {
        Self::new(title, Change::Fields(fields))
    }

    /// Creates an experiment that runs an edited scenario, such as one with other traitors.
    #[must_use]
    pub const fn edit(title: &'static str, edit: fn(&Scenario) -> Option<Scenario>) -> Self {
        Self::new(title, Change::Scenario(edit))
    }

    /// Makes the experiment wait until `ready` holds for the run. For an experiment that starts
    /// over, `ready` says what its run must show, such as a violation.
    #[must_use]
    pub const fn when(self, ready: fn(&dyn World) -> bool) -> Self {
        Self { ready, ..self }
    }

    /// Injects the action at the node that `target` picks in the run, if it picks one.
    #[must_use]
    pub const fn aimed_at(self, target: fn(&dyn World) -> Option<NodeId>) -> Self {
        Self { target, ..self }
    }

    /// Makes the experiment start over with the scenario that `setup` returns, before the action is
    /// injected.
    ///
    /// `setup` must return `None` if the run already has what the experiment needs, so that the run
    /// is kept.
    #[must_use]
    pub const fn after_editing(self, setup: fn(&Scenario) -> Option<Scenario>) -> Self {
        Self {
            setup: Some(Change::Scenario(setup)),
            ..self
        }
    }

    /// Returns the scenario into which the action is injected. This is `scenario` itself, with all
    /// its faults, unless [`Self::after_editing`] changes it.
    #[must_use]
    pub fn start(&self, scenario: &Scenario) -> Scenario {
        let changed = self.setup.and_then(|setup| setup.applied_to(scenario));
        changed.unwrap_or_else(|| scenario.clone())
    }

    /// States the expected outcome, in the query language of lessons. Only tests evaluate the
    /// query, so a wasm build leaves it out.
    ///
    /// In the query, `before` is the run without the experiment, `at_ms` is the time of an injected
    /// action, and `target` is the action's node.
    #[must_use]
    pub const fn promises(self, query: &'static str) -> Self {
        let is_wasm = cfg!(target_family = "wasm");
        Self {
            promise: if is_wasm { "" } else { query },
            ..self
        }
    }

    /// Returns the query that states the expected outcome, or an empty string if there is none.
    #[must_use]
    pub const fn promise(&self) -> &'static str {
        self.promise
    }

    /// Returns the node at which to aim the planned action instead of its own, if any.
    #[must_use]
    pub fn target(&self, world: &dyn World) -> Option<NodeId> {
        (self.target)(world)
    }

    /// Returns what the experiment does to a scenario, or `None` if the result would be invalid or
    /// unchanged.
    #[must_use]
    pub fn plan(&self, scenario: &Scenario) -> Option<Plan> {
        if let Change::Action(action) = self.change {
            let start = self.start(scenario);
            return injection(action(&start)?, &start);
        }
        let changed = self.change.applied_to(scenario)?;
        Some(Plan::Rerun(Box::new(changed)))
    }
}

/// Returns the plan that adds an action, unless the action is invalid or an identical one is still
/// in effect.
fn injection(document: Value, scenario: &Scenario) -> Option<Plan> {
    let injected = action_from_value(&document, scenario, "").ok()?;
    let mut since_last_heal = scenario
        .script
        .iter()
        .rev()
        .take_while(|action| action.fault.name != names::HEAL);
    let is_active = injected.fault.has_duration
        && since_last_heal.any(|earlier| {
            earlier.until.is_none()
                && (earlier.fault.name, &earlier.unbound().args)
                    == (injected.fault.name, &injected.args)
        });
    (!is_active).then_some(Plan::Inject(document))
}

/// Overwrites the fields of `target` with those of `patch`, merging nested objects.
fn merge(target: &mut Value, patch: Value) {
    match patch {
        Value::Object(fields) if target.is_object() => {
            for (name, value) in fields {
                merge(&mut target[name], value);
            }
        }
        value => *target = value,
    }
}

/// Returns whether the named property is violated.
#[must_use]
pub fn is_violated(world: &dyn World, property: &str) -> bool {
    let is_named = |violation: &FirstViolation<'_>| violation.property.name == property;
    FirstViolation::gravest(world.properties(), &is_named).is_some()
}

/// Returns whether no time has passed in the run.
#[must_use]
pub fn is_at_start(world: &dyn World) -> bool {
    world.now() == Time::ZERO
}

/// Returns whether a running server is the leader.
#[must_use]
pub fn has_leader(world: &dyn World) -> bool {
    let mut servers = (0..world.scenario().servers()).map(NodeId);
    servers.any(|node| world.node_status(node).up && world.summary(node).leads)
}

/// Returns whether at least a fifth of the planned requests are still to be issued.
#[must_use]
pub fn has_requests_left(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let scripted = scenario
        .script
        .iter()
        .filter(|action| action.fault.name == names::REQUEST && !action.prolongs_workload());
    let planned = all_planned(world).saturating_add(scripted.count());
    planned == 0 || issued_requests(world).count() <= planned - planned.div_ceil(5)
}

/// Returns whether each client has had about three responses, and the run still [has requests
/// left](has_requests_left).
#[must_use]
pub fn is_under_way(world: &dyn World) -> bool {
    let requests = Requests::of(world);
    // A small workload needs only a quarter of its requests to have ended.
    let enough = (3 * usize::from(world.scenario().clients())).min(requests.asked / 4);
    requests.answered + requests.failed >= enough && has_requests_left(world)
}

/// Returns whether at least a third of the time limit is left.
#[must_use]
pub fn has_time_left(world: &dyn World) -> bool {
    world.now().0 <= world.scenario().until.0 / 3 * 2
}

/// Returns whether a message of the given kind is in flight to the node that [`on_spare`] picks in
/// a role.
#[must_use]
pub fn spare_awaits(world: &dyn World, role: usize, kind: &str) -> bool {
    let node = spare(world.scenario(), role);
    let mut found = false;
    world.in_flight(&mut |flight| {
        found |= Some(flight.transit.to.0) == node
            && world.kinds()[usize::from(flight.transit.kind)].name == kind;
    });
    found
}

/// Returns whether the script applies the action `name` to a node of a role.
#[must_use]
pub fn is_scripted(scenario: &Scenario, name: &str, role: usize) -> bool {
    let nodes = scenario.membership.nodes_of(role);
    scenario.script.iter().any(|action| {
        action.fault.name == name
            && (action.args.node("node")).is_some_and(|node| nodes.contains(&node.0))
    })
}

/// Returns the action `name`, aimed at the last node of a role that the script does not mention
/// yet.
#[must_use]
pub fn on_spare(scenario: &Scenario, name: &str, role: usize) -> Option<Value> {
    Some(json!({ "do": name, "node": spare(scenario, role)? }))
}

/// Returns the last node of a role that the script does not mention.
fn spare(scenario: &Scenario, role: usize) -> Option<u16> {
    let mut nodes = scenario.membership.nodes_of(role);
    nodes.rfind(|node| !is_named(scenario, NodeId(*node)))
}

/// Returns the last server that the script does not crash.
#[must_use]
pub fn last_uncrashed(scenario: &Scenario) -> Option<u16> {
    (0..scenario.servers()).rfind(|node| {
        !scenario.script.iter().any(|action| {
            action.fault.name == names::CRASH && action.args.node("node") == Some(NodeId(*node))
        })
    })
}

/// Returns whether any script action is aimed at `node`.
#[must_use]
pub fn is_named(scenario: &Scenario, node: NodeId) -> bool {
    let mut script = scenario.script.iter();
    script.any(|action| action.args.node("node") == Some(node))
}
