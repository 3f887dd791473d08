//! The demo of availability, which shows that more servers crash more often, but are less often all
//! down together.

use super::{CRASH_BALANCER, ONE_TO_EIGHT, after_fault, first_request};
use crate::charts::PARALLEL;
use crate::spec::metrics::{CRASHES, RETRIES, SERVICE_AVAILABILITY};
use crate::spec::settings;
use crate::stage::outages;
use crate::{BALANCERS, SERVERS};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::declarations::account::{
    StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::{Demo, Slider};
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::metric::{LATENCY_MEAN, MESSAGES_PER_ANSWER};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::parameter::Value as Argument;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use serde_json::json;

/// The number of seeds over which the sliders average. A run has only a few dozen crashes, so one
/// seed does not show how the availability rises.
const SEEDS: u8 = 16;

pub(super) const DEMO: Demo = Demo {
    name: "availability",
    sliders: &[
        Slider {
            closed_form: Some(&PARALLEL),
            ..Slider::new("servers", ONE_TO_EIGHT, [&SERVICE_AVAILABILITY, &CRASHES])
        }
        .averaged(SEEDS),
        Slider::new(
            settings::ATTEMPTS.name,
            &[1, 2, 3, 4, 5],
            [&SERVICE_AVAILABILITY, &RETRIES],
        )
        .averaged(SEEDS),
        Slider::new(
            settings::PROBE_MS.name,
            &[100, 200, 500, 1000, 2000, 4000],
            [&SERVICE_AVAILABILITY, &MESSAGES_PER_ANSWER],
        )
        .averaged(SEEDS),
        // With a higher latency, a request would outlast its client's timeout.
        Slider::new(
            Slider::LATENCY,
            &[10, 20, 30, 50, 70],
            [&SERVICE_AVAILABILITY, &LATENCY_MEAN],
        )
        .averaged(SEEDS),
    ],
    is_premise: |_, action| action.fault.name == names::WEAR,
    experiments: &[
        Experiment::rerun(text!("Use four servers"), |_| {
            Some(json!({ "cast": { "servers": 4 } }))
        })
        .promises("crashes > before.crashes and (failed < before.failed or lost(to = 0))"),
        Experiment::edit(text!("Repair ten times as fast"), |scenario| {
            let mut changed = scenario.clone();
            let wear = changed
                .script
                .iter_mut()
                .find(|action| action.fault.name == names::WEAR)?;
            let repair = wear
                .args
                .span("mttr_ms")
                .filter(|time| *time >= Span::from_ms(1000))?;
            wear.args
                .0
                .insert("mttr_ms", Argument::Span(Span(repair.0 / 10)));
            Some(changed)
        })
        .promises("availability > before.availability"),
        CRASH_BALANCER,
    ],
    account: WrittenAccount::new(
        &["availability"],
        &[|world| super::point(world, conclusion)],
    )
    .after(&[
        first_request(40),
        WrittenStep::at(Trigger::EndOfRequest, |StepContext { world, .. }| {
            let scenario = world.scenario();
            let text = match (wear(scenario), scenario.membership.count(SERVERS)) {
                (None, _) => t!("Each request goes to a server."),
                (_, 1) => t!("The server crashes at random. While it is down, requests fail."),
                _ => t!("Servers crash at random. Requests go to those that are up."),
            };
            Some(text.into())
        })
        .passage(2000),
    ])
    .concluding(),
};

/// Returns the demo's closing caption, which relates the crashes to the failed requests.
fn conclusion(world: &dyn World) -> Option<String> {
    let faulty = FailedNodes::of(world);
    if faulty.has_client() {
        return None;
    } else if faulty.has(BALANCERS) || faulty.has(SERVERS) {
        // A server that stays down is one more crash. Other faults are not counted below.
        let caption = after_fault(world, &faulty);
        if caption.is_some() || Requests::of(world).failed > 0 && !has_only_crashes(world) {
            return caption;
        }
    }
    let Requests {
        asked,
        failed,
        answered,
        ..
    } = Requests::of(world);
    let servers = world.scenario().membership.nodes_of(SERVERS);
    let server_count = servers.len();
    let crashes: u64 = servers
        .map(|node| u64::from(world.node_status(NodeId(node)).crashes))
        .sum();
    match (crashes, failed) {
        (1.., 1..) if server_count > 1 && !were_all_down(world) => Some(t!(
            "With {crashes:one crash|# crashes} among {n} servers, {failed} of {asked} requests {failed:fails|fail}, although some server is always up",
            crashes,
            n = server_count,
            failed,
            asked
        )),
        (1.., 1..) => Some(t!(
            "With {crashes:one crash|# crashes} {n:of the only server|among # servers}, {failed} of {asked} requests {failed:fails|fail}: {n:without a spare, each crash is an outage|redundancy can mask a crash only while another server is up}",
            crashes,
            n = server_count,
            failed,
            asked
        )),
        (1.., 0) if answered == asked => Some(t!(
            "Despite {crashes:one crash|# crashes} {n:of the only server|among # servers}, no request fails",
            crashes,
            n = server_count
        )),
        _ => None,
    }
}

/// Returns whether the only faults are crashes of servers.
fn has_only_crashes(world: &dyn World) -> bool {
    let Scenario {
        script, membership, ..
    } = world.scenario();
    let mut faults = script.iter().filter(|action| action.is_failure());
    faults.all(|action| {
        [names::WEAR, names::CRASH].contains(&action.fault.name)
            && (action.subjects().iter()).all(|node| membership.role_index(*node) == SERVERS)
    })
}

/// Returns whether all servers were ever down together. Such a period begins with a crash, so only
/// the instants of crashes are checked.
fn were_all_down(world: &dyn World) -> bool {
    let servers = world.scenario().membership.nodes_of(SERVERS);
    let outages_by_server = Vec::from_iter(servers.map(|node| outages(world, NodeId(node))));
    outages_by_server.iter().flatten().any(|(crash, _)| {
        (outages_by_server.iter()).all(|server_outages| {
            server_outages
                .iter()
                .any(|(from, to)| (from..to).contains(&crash))
        })
    })
}

/// Returns the script's action that crashes all servers, and only servers, at random for the rest
/// of the run.
fn wear(scenario: &Scenario) -> Option<&FaultInjection> {
    scenario
        .script
        .iter()
        .find(|action| action.args.flag("main_role") && action.until.is_none())
}
