//! The faults that a visitor makes on the stage, their repairs, and the work that they need.
//!
//! A fault shows nothing once the work is done. So clients get further requests, and a system that
//! runs once gets the fault earlier. Both become part of the scenario, which a link holds.

use super::setup::{Field, byzantine_nodes, with_traitors};
use quorumscope_core::analysis::outcome::{self, slices::finish};
use quorumscope_core::analysis::requests::{is_steady, unissued};
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::fault::{Family, FaultInjection, actions};
use quorumscope_core::engine::model::knob::{NodeFilter, Value as Argument};
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::stage::duration;
use quorumscope_core::engine::scenario::{Scenario, action_from_value};
use quorumscope_core::engine::trace::{Event, EventKind};
use quorumscope_core::engine::world::{World, issued_requests};
use quorumscope_core::systems::attack::leading;
use quorumscope_core::t;
use serde_json::{Value, json};

/// A slow node's messages take this many message delays longer, which is more than a timeout.
const SLOW_DELAYS: u64 = 50;
/// How many requests follow a fault: one that suffers, and two that show the cluster afterwards.
const REQUESTS: usize = 3;
/// The message delays before the first of them, and between two.
const LEAD_DELAYS: u64 = 2;
const GAP_DELAYS: u64 = 15;
/// Of more clients, only so many get requests.
const MAX_CLIENTS: usize = 8;
/// A run lasts at least this many message delays after a fault.
const AFTERMATH_DELAYS: u64 = 250;

/// What a visitor does to a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Deed {
    /// Adds these script actions now.
    Inject(Vec<Value>),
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
    /// The script action of the fault. Its repair has the same.
    pub fault: &'static str,
    /// The name of the fault or of the repair.
    pub title: &'static str,
    /// What it does, in a line.
    pub description: String,
    /// Whether it is the repair.
    pub is_repair: bool,
    /// What it does to the run.
    pub deed: Deed,
}

/// The indices of the lasting faults that are in effect and `wanted`.
pub fn in_effect(world: &dyn World, wanted: impl Fn(&FaultInjection) -> bool) -> Vec<usize> {
    let begun = world.begun_actions().into_iter();
    let lasting = begun.filter(|it| it.ended.is_none() && it.action.fault.lasts);
    lasting
        .filter(|it| wanted(it.action))
        .map(|it| it.index)
        .collect()
}

/// The offer to add a script action with these arguments.
fn fault(name: &str, description: &str, mut entry: Value) -> Option<Offer> {
    let fault = actions::find(name)?;
    entry["do"] = name.into();
    Some(Offer {
        fault: fault.name,
        title: t(fault.title),
        description: description.into(),
        is_repair: false,
        deed: Deed::Inject(vec![entry]),
    })
}

/// The offer to end a node's faults of these names, if it has one.
fn repair(
    world: &dyn World,
    (node, names): (NodeId, &[&'static str]),
    title: &'static str,
    description: &str,
) -> Option<Offer> {
    let is_own = |it: &FaultInjection| names.contains(&it.fault.name) && it.subjects() == [node];
    let own = in_effect(world, is_own);
    (!own.is_empty()).then(|| Offer {
        fault: names[0],
        title,
        description: description.into(),
        is_repair: true,
        deed: Deed::End(own),
    })
}

/// The common faults of a node, with the repair in place of each that it has. Without a `world`,
/// whose faults may be hidden, the node counts as healthy.
#[must_use]
pub fn offers(node: NodeId, scenario: &Scenario, world: Option<&dyn World>) -> Vec<Offer> {
    let mut all = Vec::new();
    if node.0 >= scenario.total_nodes() {
        return all;
    }
    let repair = |names, title, description| repair(world?, (node, names), title, description);
    let me = json!({ "node": node.0 });
    let is_up = world.is_none_or(|it| it.node_status(node).up);
    all.extend(if is_up {
        fault("crash", t!("It stops until you restart it."), me.clone())
    } else {
        let description = t!("It recovers with the state on its disk.");
        let restart = fault("restart", description, me.clone());
        restart.map(|it| Offer {
            fault: "crash",
            is_repair: true,
            ..it
        })
    });
    let extra = slowdown(scenario);
    let slow = t!("Its messages take {delay} longer.", delay = duration(extra));
    let others = [
        (
            repair(
                &["isolate", "partition"],
                t!("Reconnect"),
                t!("It reaches the other nodes again."),
            ),
            fault(
                "isolate",
                t!("It keeps running, but reaches no other node."),
                me,
            ),
        ),
        (
            repair(
                &["slow", "weaken"],
                t!("Normal speed"),
                t!("It is no longer slow."),
            ),
            fault(
                "slow",
                &slow,
                json!({ "from": node.0, "extra_ms": extra.ms() }),
            ),
        ),
        (
            repair(
                &["omit", "silence"],
                t!("Stop the loss"),
                t!("Its messages arrive again."),
            ),
            fault(
                "omit",
                t!("Half of the messages it sends are lost."),
                json!({ "node": node.0, "per_mille": 500 }),
            ),
        ),
    ];
    for (repair, fault) in others {
        all.extend(repair.or(fault.filter(|_| is_up)));
    }
    all.extend(treason(node, scenario).filter(|_| is_up && world.is_some()));
    all
}

/// The offers that a lesson leaves. Its run keeps its start, and its goal counts the actions that
/// were added, so the only repair of a lasting fault is the action that ends them all.
#[must_use]
pub fn in_lesson(mut offers: Vec<Offer>) -> Vec<Offer> {
    let ends = |it: &Offer| matches!(it.deed, Deed::End(_));
    let heal = fault(
        "heal",
        t!("Ends every partition, loss and delay."),
        json!({}),
    );
    let heal = heal.filter(|_| offers.iter().any(ends));
    offers.retain(|it| !ends(it) && it.fault != "corrupt");
    offers.extend(heal.map(|it| Offer {
        is_repair: true,
        ..it
    }));
    offers
}

/// [`SLOW_DELAYS`], rounded to one digit.
fn slowdown(scenario: &Scenario) -> Span {
    let micros = scenario.latency.sampled_mean().0 * SLOW_DELAYS;
    let unit = 10_u64.pow(micros.ilog10());
    Span((micros + unit / 2) / unit * unit).min(Span::MAX)
}

/// The behaviour that the main setting gives to its traitors.
fn behaviour(scenario: &Scenario) -> Option<&'static str> {
    let known = byzantine_nodes(scenario).first().map(|it| it.1);
    known.or(leading(scenario.spec).first().copied())
}

fn treason(node: NodeId, scenario: &Scenario) -> Option<Offer> {
    let behaviour = scenario.spec.behaviour(behaviour(scenario)?)?;
    let allows = |filter| scenario.cast.allows(node, filter);
    let fits = Field::first(scenario.spec).contains(&Field::Byzantine)
        && !scenario.cast.is_client(node)
        && allows(behaviour.by)
        && allows(NodeFilter::Corruptible);
    let is_repair = byzantine_nodes(scenario).iter().any(|it| it.0 == node);
    let (title, description) = if is_repair {
        (
            t!("Make correct"),
            t!("It follows the protocol from the start."),
        )
    } else {
        (t(actions::find("corrupt")?.title), t(behaviour.says))
    };
    fits.then(|| Offer {
        fault: "corrupt",
        title,
        description: description.into(),
        is_repair,
        deed: Deed::Traitor(node, !is_repair),
    })
}

/// The scenario with one traitor more or fewer. It is the attack of the main setting, with its
/// occasion, on the servers that the visitor has chosen.
#[must_use]
pub fn with_traitor(scenario: &Scenario, node: NodeId, is_traitor: bool) -> Scenario {
    let mut chosen = Vec::from_iter(byzantine_nodes(scenario).iter().map(|it| it.0));
    chosen.retain(|it| *it != node);
    if is_traitor {
        chosen.insert(chosen.partition_point(|it| *it < node), node);
    }
    let mut changed = with_traitors(
        scenario,
        chosen.len(),
        behaviour(scenario).unwrap_or_default(),
    );
    let traitors = changed.script.iter_mut();
    let traitors = traitors.filter(|it| it.fault.name == "corrupt" && it.at == Time::ZERO);
    for (action, node) in traitors.zip(chosen) {
        action.args.0.insert("node", Argument::Node(node));
    }
    changed
}

/// Whether an action begins or ends a failure of nodes or links, and so has a story.
#[must_use]
pub fn has_story(action: &FaultInjection) -> bool {
    // A single message is in flight now, and at no other time.
    let is_on_message = action.args.number("message").is_some();
    (action.fault.family != Family::Control || action.fault.name == "heal") && !is_on_message
}

/// The requests to add, so that the clients go on after a fault at the present instant.
#[must_use]
pub fn further_requests(world: &dyn World, at: Time) -> Vec<FaultInjection> {
    let scenario = world.scenario();
    let clients = scenario.cast.matching(NodeFilter::Asking);
    let clients = Vec::from_iter(
        clients
            .filter(|it| world.node_status(*it).honest)
            .take(MAX_CLIENTS),
    );
    let is_request = |it: &&FaultInjection| matches!(it.fault.name, "request" | "read" | "write");
    let scripted = scenario
        .script
        .iter()
        .filter(is_request)
        .filter(|it| it.at >= at);
    let open = issued_requests(world).filter(|it| it.is_open_at(at));
    let planned = unissued(world) + scripted.count() + open.count();
    // A steady load goes on while the run has later requests.
    let asked = world.event_log().asked.iter().flatten();
    let is_loaded = is_steady(world) && asked.filter(|it| it.at > at).count() >= REQUESTS;
    let wanted = match clients.len() {
        _ if is_loaded || scenario.spec.is_programmable() => 0,
        count @ (0 | 1) if count == 0 || scenario.spec.extensions().jobs => count,
        count => REQUESTS.max(2 * count),
    };
    let delay = scenario.latency.sampled_mean();
    let requests = clients
        .iter()
        .cycle()
        .enumerate()
        .take(wanted.saturating_sub(planned));
    let requests = requests.filter_map(|(index, client)| {
        let entry = json!({ "do": "request", "client": client.0 });
        let delays = LEAD_DELAYS + GAP_DELAYS * (index / clients.len()) as u64;
        Some(FaultInjection {
            at: at + delay.times(delays),
            ..action_from_value(&entry, scenario, "").ok()?
        })
    });
    requests.collect()
}

/// The time limit that leaves a fault at an instant its whole story. It rises in large steps, since
/// each rise replays the run.
#[must_use]
pub fn time_limit(scenario: &Scenario, at: Time) -> Time {
    let usual = Scenario::of(scenario.spec).until.since(Time::ZERO);
    let aftermath = scenario
        .latency
        .sampled_mean()
        .times(AFTERMATH_DELAYS)
        .max(Span(usual.0 / 2));
    if at + aftermath <= scenario.until {
        return scenario.until;
    }
    let rounded = (at + aftermath.times(2)).0.next_multiple_of(1_000);
    Time(rounded.min(Span::MAX.0))
}

/// The time limit that a small run needs for its work, so that no limit decides what a fault did.
#[must_use]
pub fn needed_limit(scenario: &Scenario) -> Time {
    /// A press of a button pays for the replay.
    const MAX_STEPS: u64 = 20_000;
    let is_quick = !scenario.spec.is_programmable();
    match is_quick
        .then(|| outcome::finished(scenario, MAX_STEPS))
        .flatten()
    {
        Some(world) => finish(outcome::time_limit::needed(&*world)),
        None => scenario.until,
    }
}

/// For a system that runs once: an earlier instant, if the `nodes` have nothing left to send at
/// `now`. It is just before their first answer to a message, or else the start. The world must have
/// been simulated ahead.
#[must_use]
pub fn in_time(world: &dyn World, nodes: &[NodeId], now: Time) -> Option<Time> {
    let (scenario, log) = (world.scenario(), world.event_log());
    let is_sent = |it: &&Event| {
        matches!(it.what, EventKind::Sent { .. }) && (nodes.is_empty() || nodes.contains(&it.node))
    };
    let mut sent = log.events.iter().filter(is_sent);
    let has_clients = scenario.cast.matching(NodeFilter::Asking).next().is_some();
    if has_clients || sent.clone().next_back().is_some_and(|it| it.at > now) {
        return None;
    }
    let is_answer = |it: &&Event| {
        let causes = std::iter::successors(Some(*it), |it| log.event(it.cause));
        causes
            .take_while(|cause| cause.at == it.at)
            .any(|it| matches!(it.what, EventKind::Delivered(_)))
    };
    let lead = scenario.latency.sampled_mean().0 / 2;
    let at = sent
        .find(is_answer)
        .map_or(0, |it| it.at.0.saturating_sub(lead));
    Some(Time(at)).filter(|it| *it < now)
}
