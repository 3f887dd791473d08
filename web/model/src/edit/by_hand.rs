//! Offers the faults and repairs that a visitor applies on the stage, and keeps the run busy enough
//! to show their effect.
//!
//! [`offers`] lists what can be done to a node. Each offer holds an [`Intervention`], which the
//! page applies to the run.
//!
//! A fault has no visible effect once the workload is done. Clients therefore get further requests
//! after a fault, and the time limit is raised. A system that runs only once gets the fault earlier
//! instead. These changes become part of the scenario, so that a link reproduces them.

use super::faults::{NodeFault, slowdown};
use super::setup::traitors::behaviour_for;
use super::setup::{Field, byzantine_nodes};
use quorumscope_engine::analysis::requests::{is_steady, unissued};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::{Family, FaultInjection, actions, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::{
    ARRIVALS, PER_CLIENT, RATE, READS, REQUESTS as WORKLOAD_SIZE,
};
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome;
use quorumscope_systems::Presentation;
use quorumscope_systems::comparison::leading;
use serde_json::{Value, json};

/// How many requests follow a fault: one that suffers from the fault, and two that show the cluster
/// afterwards.
const REQUESTS: usize = 3;
/// The wait before the first added request, in message delays. `GAP_DELAYS` is the wait between two
/// rounds of requests.
const LEAD_DELAYS: u64 = 2;
const GAP_DELAYS: u64 = 15;
/// How long an open loop goes on after a fault, in seconds.
const LOAD_SECONDS: usize = 3;
/// The largest number of clients that get added requests.
const MAX_CLIENTS: usize = 8;
/// A run lasts at least this many message delays after a fault.
const AFTERMATH_DELAYS: u64 = 250;

/// What a visitor does to a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Intervention {
    /// Adds these script actions now, in place of a preset's faults and repairs that have not begun.
    Inject(Vec<Value>),
    /// Adds this script action now, and keeps the rest of the script.
    Insert(Value),
    /// Adds this action on one message at an instant, which may lie in the past.
    OfMessage(Value, Transit, Time),
    /// Ends the script actions with these indices now.
    End(Vec<usize>),
    /// Makes a server one of the traitors of the main setting, or correct again.
    Traitor(NodeId, bool),
    /// Crashes or restarts this node, or else the selected one.
    Toggle(Option<NodeId>),
}

/// A fault for a node, or its repair.
#[derive(Clone, Debug)]
pub struct Offer {
    /// The name of the fault's script action. A repair has the name of the fault that it ends.
    pub fault: &'static str,
    /// The name of the fault or of the repair.
    pub title: &'static str,
    /// A one-line description of the effect.
    pub description: String,
    /// Whether the offer is a repair.
    pub is_repair: bool,
    /// The change that accepting the offer makes to the run.
    pub intervention: Intervention,
}

/// Returns the script indices of the lasting faults that are in effect and for which `wanted`
/// holds.
pub fn in_effect(world: &dyn World, wanted: impl Fn(&FaultInjection) -> bool) -> Vec<usize> {
    let ongoing = world.ongoing_faults().into_iter();
    let matching = ongoing.filter(|(_, action)| wanted(action));
    matching.map(|(index, _)| index).collect()
}

/// Returns an offer to add the script action `entry`, or `None` if the action is unknown.
fn offer(description: &str, entry: Value) -> Option<Offer> {
    let fault = actions::find(entry["do"].as_str()?)?;
    Some(Offer {
        fault: fault.name,
        title: t(fault.title),
        description: description.into(),
        is_repair: false,
        intervention: Intervention::Inject(vec![entry]),
    })
}

/// Returns an offer to end the node's faults with one of these `names`, if such a fault is in
/// effect.
fn repair(
    world: &dyn World,
    node: NodeId,
    names: &[&'static str],
    title: &'static str,
    description: &str,
) -> Option<Offer> {
    let is_own =
        |action: &FaultInjection| names.contains(&action.fault.name) && action.subjects() == [node];
    let indices = in_effect(world, is_own);
    (!indices.is_empty()).then(|| Offer {
        fault: names[0],
        title,
        description: description.into(),
        is_repair: true,
        intervention: Intervention::End(indices),
    })
}

/// Returns the common faults of a node. A fault that the node already has is replaced by its
/// repair.
///
/// Without a `world`, as when the run's faults are hidden, the node counts as healthy.
#[must_use]
pub fn offers(node: NodeId, scenario: &Scenario, world: Option<&dyn World>) -> Vec<Offer> {
    let mut offers = Vec::new();
    if node.0 >= scenario.total_nodes() {
        return offers;
    }
    let repair = |names, title, description| repair(world?, node, names, title, description);
    let fault = |fault: NodeFault| offer(&fault.description(), fault.entry(node, scenario));
    let is_up = world.is_none_or(|world| world.node_status(node).up);
    offers.extend(if is_up {
        fault(NodeFault::Crash)
    } else {
        let description = t!("It recovers with the state on its disk.");
        let restart = offer(description, json!({ "do": "restart", "node": node.0 }));
        restart.map(|restart| Offer {
            fault: names::CRASH,
            is_repair: true,
            ..restart
        })
    });
    // Each further fault is paired with its repair, which exists only while the fault is in effect.
    let repair_fault_pairs = [
        (
            repair(
                &[names::ISOLATE, names::PARTITION],
                t!("Reconnect"),
                t!("It reaches the other nodes again."),
            ),
            fault(NodeFault::CutOff),
        ),
        (
            repair(
                &[names::SLOW, names::WEAKEN],
                t!("Normal speed"),
                t!("It is no longer slow."),
            ),
            fault(NodeFault::SlowDown(slowdown(scenario))),
        ),
        (
            repair(
                &[names::OMIT, names::SILENCE],
                t!("Stop the loss"),
                t!("Its messages arrive again."),
            ),
            fault(NodeFault::LoseMessages),
        ),
        (
            repair(
                &[names::PAUSE],
                t!("Resume"),
                t!("It carries on where it stopped."),
            )
            // A crash leaves nothing to resume, and the restart ends the pause.
            .filter(|_| is_up),
            fault(NodeFault::Pause),
        ),
    ];
    // Offer the repair if there is one. Otherwise offer the fault, but only for a node that is up.
    for (repair, fault) in repair_fault_pairs {
        offers.extend(repair.or(fault.filter(|_| is_up)));
    }
    offers.extend(byzantine_offer(node, scenario).filter(|_| is_up && world.is_some()));
    offers
}

/// Restricts the offers to those that a lesson allows.
///
/// A lesson's run must keep its start, and the lesson's goal counts the actions that were added.
/// The only repair of a lasting fault is therefore the action `heal`, which ends them all.
#[must_use]
pub fn in_lesson(mut offers: Vec<Offer>) -> Vec<Offer> {
    let ends = |offer: &Offer| matches!(offer.intervention, Intervention::End(_));
    let heal = offer(
        t!("Ends every partition, loss and delay."),
        json!({ "do": "heal" }),
    );
    let heal = heal.filter(|_| offers.iter().any(ends));
    offers.retain(|offer| !ends(offer) && offer.fault != names::CORRUPT);
    offers.extend(heal.map(|heal| Offer {
        is_repair: true,
        ..heal
    }));
    offers
}

/// Returns the offer to make a server Byzantine, or correct again, if the scenario allows that.
fn byzantine_offer(node: NodeId, scenario: &Scenario) -> Option<Offer> {
    let behaviour = scenario.spec.behaviour(behaviour_for(scenario, node))?;
    let allows = |filter| scenario.membership.allows(node, filter);
    let can_be_traitor = Field::first(scenario.spec).contains(&Field::Byzantine)
        && !scenario.membership.is_client(node)
        && allows(behaviour.by)
        && allows(NodeFilter::Corruptible);
    let is_repair = byzantine_nodes(scenario)
        .iter()
        .any(|traitor| traitor.0 == node);
    let (title, description) = if is_repair {
        (
            t!("Make correct"),
            t!("It follows the protocol from the start."),
        )
    } else {
        (t(actions::find("corrupt")?.title), t(behaviour.description))
    };
    can_be_traitor.then(|| Offer {
        fault: names::CORRUPT,
        title,
        description: description.into(),
        is_repair,
        intervention: Intervention::Traitor(node, !is_repair),
    })
}

/// Returns whether an action begins or ends a failure of nodes or links, so that the captions can
/// tell its story.
#[must_use]
pub(crate) fn has_story(action: &FaultInjection) -> bool {
    // A single message is in flight now, and at no other time.
    let is_on_message = action.fault.targets_message();
    (action.fault.family != Family::Control || action.fault.name == names::HEAL) && !is_on_message
}

/// Returns a script entry that names its node by role, where a role survives a change of the
/// settings better than a number. The roles are the leader and, for a restart, the crashed leader.
#[must_use]
pub(crate) fn by_role(entry: &Value, world: &dyn World) -> Value {
    let mut entry = entry.clone();
    // The other end of a link has only a number.
    let is_link = entry.get("to").or(entry.get("peer")).is_some();
    if is_link || !has_changing_leader(world.scenario()) {
        return entry;
    }
    let (role, node) = if entry["do"] == names::RESTART {
        ("crashed", crashed_by_role(world))
    } else {
        ("leader", leading(world))
    };
    for field in ["node", "from"] {
        if node.is_some_and(|node| entry[field] == node.0) {
            entry[field] = role.into();
        }
    }
    entry
}

/// Returns whether any server may become the leader. Other leaders, such as a coordinator or a
/// commander, are fixed by their node number.
///
/// A specification tells the two kinds apart only by its word for the leader, which is never
/// translated here. A system with another word merely keeps the number, which names the same node.
fn has_changing_leader(scenario: &Scenario) -> bool {
    let spec = scenario.spec;
    let server_roles = spec.roles.iter().filter(|role| role.serves);
    matches!(spec.words.leads, Some("leader" | "primary" | "proposer")) && server_roles.count() == 1
}

/// Returns the node of the latest node fault, if that fault is a crash that named the node by its
/// role.
fn crashed_by_role(world: &dyn World) -> Option<NodeId> {
    // With random crashes, "crashed" could come to mean another node.
    let script = &world.scenario().script;
    if script.iter().any(|action| action.fault.name == names::WEAR) {
        return None;
    }
    let mut actions = world.begun_actions().into_iter().map(|begun| begun.action);
    let latest_fault = actions.rfind(|action| action.fault.family == Family::Node)?;
    let is_crash_by_role = latest_fault.fault.name == names::CRASH && latest_fault.is_bound();
    latest_fault
        .args
        .fixed_node("node")
        .filter(|_| is_crash_by_role)
}

/// The correct clients that get further requests.
fn asking_clients(world: &dyn World) -> Vec<NodeId> {
    let clients = world.scenario().membership.matching(NodeFilter::Requesting);
    let correct = clients.filter(|client| world.node_status(*client).honest);
    correct.take(MAX_CLIENTS).collect()
}

/// Returns the requests to add, so that the clients stay busy after a fault at `at`.
#[must_use]
pub(crate) fn further_requests(world: &dyn World, at: Time) -> Vec<FaultInjection> {
    let missing = missing_requests(world, at);
    further_load(world, at, missing)
        .unwrap_or_else(|| requests(world, at, missing, Spacing::Together))
}

/// Returns the script actions that let an open-loop workload continue at its own rate for at least
/// `count` requests, or `None` for other workloads. Single requests at fixed times would not follow
/// a change of that rate.
pub(crate) fn further_load(
    world: &dyn World,
    at: Time,
    count: usize,
) -> Option<Vec<FaultInjection>> {
    let scenario = world.scenario();
    let number = |name| Some(scenario.workload.number(name)?.unsigned_abs() as usize);
    let requests_per_client = number(WORKLOAD_SIZE.name)?;
    let rate = number(RATE.name)?;
    let client_count = scenario.membership.matching(NodeFilter::Requesting).count();
    let is_open_loop = scenario.workload.name(ARRIVALS.name) != Some("closed");
    if !is_open_loop
        || requests_per_client * client_count == 0
        || is_steady(world)
        || scenario.spec.is_programmable()
    {
        return None;
    }
    // An overload shows only once the queues are full. Where the load is the subject, the remaining
    // servers get the whole workload, as the points of the chart do.
    let mut sliders = Presentation::of(scenario).sliders.iter();
    let (has_too_few_left, wanted_per_client) = if sliders.any(|slider| slider.name == RATE.name) {
        (
            unissued(world) < (requests_per_client - 1) * client_count,
            requests_per_client,
        )
    } else {
        (
            false,
            requests_per_client.min((LOAD_SECONDS * rate).div_ceil(client_count)),
        )
    };
    let mut script = scenario.script.iter();
    let is_already_prolonged = script.any(|action| action.prolongs_workload() && action.at == at);
    let mut entry = json!({ "do": "request" });
    entry[PER_CLIENT.name] = wanted_per_client.max(count.div_ceil(client_count)).into();
    let action = action_from_value(&entry, scenario, "").ok()?;
    let is_needed = (has_too_few_left || count > 0) && !is_already_prolonged;
    Some(Vec::from_iter(
        is_needed.then_some(FaultInjection { at, ..action }),
    ))
}

/// Returns how many requests must be added after `at`, beyond those that are already planned or
/// open.
pub(crate) fn missing_requests(world: &dyn World, at: Time) -> usize {
    let scenario = world.scenario();
    let is_request = |action: &&FaultInjection| {
        matches!(
            action.fault.name,
            names::REQUEST | names::READ | names::WRITE
        )
    };
    let scripted = scenario
        .script
        .iter()
        .filter(is_request)
        .filter(|action| action.at >= at);
    let open = issued_requests(world).filter(|request| request.is_open_at(at));
    let planned = unissued(world) + scripted.count() + open.count();
    // A steady load goes on while the run has later requests.
    let logged_requests = world.event_log().requests.iter().flatten();
    let has_later_load =
        is_steady(world) && logged_requests.filter(|request| request.at > at).count() >= REQUESTS;
    let wanted = match asking_clients(world).len() {
        _ if has_later_load || scenario.spec.is_programmable() => 0,
        // Without a client nothing can be added, and a lone client that submits jobs gets just one.
        count @ (0 | 1) if count == 0 || scenario.spec.words.jobs => count,
        count => REQUESTS.max(2 * count),
    };
    wanted.saturating_sub(planned)
}

/// When the clients send their requests of one round.
#[derive(Clone, Copy)]
pub(crate) enum Spacing {
    Together,
    /// Spread over the round, as a load is.
    Even,
}

/// Returns script actions for `count` requests after `at`, from each client in turn.
pub(crate) fn requests(
    world: &dyn World,
    at: Time,
    count: usize,
    spacing: Spacing,
) -> Vec<FaultInjection> {
    let scenario = world.scenario();
    let clients = asking_clients(world);
    let delay = scenario.latency.sampled_mean();
    let requests = clients.iter().cycle().enumerate().take(count);
    let requests = requests.filter_map(|(index, client)| {
        let mut entry = json!({ "do": "request", "client": client.0 });
        // Writes would bypass what the clients mostly use, such as a cache. The share of reads is
        // in thousandths, so 500 is half.
        if scenario.workload.number(READS.name) > Some(500) {
            entry["read"] = true.into();
        }
        let delays = LEAD_DELAYS
            + match spacing {
                Spacing::Together => GAP_DELAYS * (index / clients.len()) as u64,
                Spacing::Even => GAP_DELAYS * index as u64 / clients.len() as u64,
            };
        Some(FaultInjection {
            at: at + delay.times(delays),
            ..action_from_value(&entry, scenario, "").ok()?
        })
    });
    requests.collect()
}

/// Returns the instant for an action that is added at `now`. Except at the start, the events at
/// `now` have already happened, so the action comes just after them.
pub(crate) fn next_instant(now: Time) -> Time {
    if now == Time::ZERO {
        now
    } else {
        now + Span(1)
    }
}

/// Returns a time limit that leaves room for the whole aftermath of a fault at `at`. The limit
/// rises in large steps, since each rise replays the run.
#[must_use]
pub(crate) fn time_limit(scenario: &Scenario, at: Time) -> Time {
    let default_duration = Scenario::of(scenario.spec).until.since(Time::ZERO);
    let aftermath = scenario
        .latency
        .sampled_mean()
        .times(AFTERMATH_DELAYS)
        .max(Span(default_duration.0 / 2));
    if at + aftermath <= scenario.until {
        return scenario.until;
    }
    // Leave room for two aftermaths, and round up to a whole millisecond.
    let rounded = (at + aftermath.times(2)).0.next_multiple_of(1_000);
    Time(rounded.min(Span::MAX.0))
}

/// Returns the time limit that a small run needs to finish its work, so that the limit does not
/// decide a fault's outcome. Other runs keep their limit.
#[must_use]
pub(crate) fn needed_limit(scenario: &Scenario) -> Time {
    /// The limit on the replay, which runs while a button press is handled.
    const MAX_STEPS: u64 = 20_000;
    let can_replay_quickly = !scenario.spec.is_programmable();
    match can_replay_quickly
        .then(|| outcome::finished(scenario, MAX_STEPS))
        .flatten()
    {
        Some(world) => finish(outcome::time_limit::needed(&*world)),
        None => scenario.until,
    }
}

/// Returns an earlier instant for a fault in a system that runs only once, if the `nodes` have
/// nothing left to send at `now`.
///
/// The instant is just before the nodes' first answer to a message, or else the start of the run.
/// The world must have been simulated ahead.
#[must_use]
pub(crate) fn in_time(world: &dyn World, nodes: &[NodeId], now: Time) -> Option<Time> {
    let scenario = world.scenario();
    let log = world.event_log();
    let is_sent = |event: &&Event| {
        matches!(event.kind, EventKind::Sent { .. })
            && (nodes.is_empty() || nodes.contains(&event.node))
    };
    let mut sends = log.events.iter().filter(is_sent);
    let has_clients = scenario
        .membership
        .matching(NodeFilter::Requesting)
        .next()
        .is_some();
    // The fault need not move if a client can add work, or if the nodes still send something later.
    if has_clients || sends.clone().next_back().is_some_and(|last| last.at > now) {
        return None;
    }
    // A message is an answer if its causes include a delivery at the same instant.
    let is_answer = |event: &&Event| {
        let causes = std::iter::successors(Some(*event), |effect| log.event(effect.cause));
        causes
            .take_while(|cause| cause.at == event.at)
            .any(|cause| matches!(cause.kind, EventKind::Delivered(_)))
    };
    let half_delay = scenario.latency.sampled_mean().0 / 2;
    let at = sends
        .find(is_answer)
        .map_or(0, |answer| answer.at.0.saturating_sub(half_delay));
    Some(Time(at)).filter(|earlier| *earlier < now)
}
