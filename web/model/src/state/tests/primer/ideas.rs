//! Checks the claims of the primer's sections on what a distributed system is, and on why one is
//! built.

use super::RestingFigure;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{self, World, issued_requests};
use quorumscope_export::link::read_over;

pub(super) fn failed(figure: &RestingFigure) -> usize {
    Requests::of(&*figure.finished()).failed
}

/// Returns the nodes of the role with this plural name.
pub(super) fn nodes(figure: &RestingFigure, plural: &str) -> Vec<NodeId> {
    let scenario = figure.scenario();
    let mut roles = scenario.spec.roles.iter();
    let role = roles.position(|role| role.plural == plural).unwrap();
    scenario.membership.nodes_of(role).map(NodeId).collect()
}

/// Returns how often the nodes of a role crash in the whole run.
pub(super) fn crashes(figure: &RestingFigure, plural: &str) -> u32 {
    let world = figure.finished();
    let each = nodes(figure, plural).into_iter();
    each.map(|node| world.node_status(node).crashes).sum()
}

fn run_until(scenario: &Scenario, end: Time) -> Box<dyn World> {
    let mut world = world::open(scenario);
    world.run_until(end, u64::MAX);
    world
}

fn measure(world: &dyn World, name: &str) -> f64 {
    let mut all = registry::system(world.scenario().spec.name)
        .metrics()
        .iter();
    let metric = all.find(|metric| metric.name == name).unwrap();
    (metric.measure)(world).unwrap()
}

/// Executes the figure's run with a setting that the figure does not offer.
fn variant(figure: &RestingFigure, name: &str, value: &str) -> Box<dyn World> {
    let (changed, problems) = read_over(figure.scenario(), &[(name.into(), value.into())]);
    assert!(problems.is_empty(), "{problems:?}");
    run_until(&changed, Time::NEVER)
}

#[test]
fn the_client_pays_for_the_trip_twice() {
    let rests = RestingFigure::at_ends("network").map(|figure| {
        let latency = figure.scenario().latency.sampled_mean();
        let wait = figure.world(|world| {
            assert_eq!(world.stats().total_sent(), 2);
            Requests::of(world).slowest.unwrap().0
        });
        assert!(figure.sentence().contains(&format!("{} ms", wait.ms())));
        wait.0 - 2 * latency.0
    });
    assert_eq!(rests[0], rests[1]);
}

#[test]
fn the_gap_between_two_clocks_only_grows_and_faster_with_more_drift() {
    let gaps = RestingFigure::at_ends("clocks").map(|figure| {
        let gap = |tenths: u64| {
            let world = run_until(figure.scenario(), Time(figure.now().0 * tenths / 10));
            measure(&*world, "apart_ms")
        };
        let gaps = Vec::from_iter((0..=10).map(gap));
        assert!(gaps[0] == 0.0 && gaps.is_sorted_by(|less, more| less < more));
        let ahead = |node| figure.world(|world| world.node_status(node).ahead.signum());
        let signs = Vec::from_iter(nodes(&figure, "nodes").into_iter().map(ahead));
        assert_eq!(signs, [1, -1]);
        assert!(figure.sentence().contains(&format!("{} ms", gaps[10])));
        gaps[10]
    });
    assert!(gaps[0] < gaps[1]);
}

#[test]
fn full_queues_turn_requests_away_until_there_are_enough_servers() {
    let [few, many] = RestingFigure::at_ends("scale-out");
    let untouched = RestingFigure::of("scale-out");
    assert!(failed(&few) > failed(&untouched) && failed(&untouched) > 0);
    assert!(few.metric("refused") > 0.0 && untouched.metric("refused") > 0.0);
    assert_eq!(failed(&many), 0);
    // The queues are empty if no request takes longer than the first.
    let world = many.finished();
    let mut waits = issued_requests(&*world).map(|own| own.end().unwrap().since(own.at));
    let first = waits.next().unwrap();
    assert!(waits.all(|wait| wait == first));
    assert_eq!(nodes(&many, "balancers").len(), 1);
}

#[test]
fn the_rates_in_the_text_give_the_number_of_servers() {
    let scenario = RestingFigure::of("scale-out").scenario().clone();
    assert_eq!(scenario.workload.number("rate_per_s"), Some(14));
    assert_eq!(scenario.workload.span("work_ms"), Some(Span::from_ms(200)));
    let fails = [2, 3].map(|n| failed(&RestingFigure::at("scale-out", n)) > 0);
    assert_eq!(fails, [true, false]);
}

#[test]
fn cores_let_a_single_server_carry_more_up_to_a_limit() {
    let fails = |cores: u16, rate: u16| {
        let figure = RestingFigure::at("scale-up", cores).with("rate_per_s", rate);
        assert_eq!(nodes(&figure, "servers").len(), 1);
        failed(&figure) > 0
    };
    assert!(fails(1, 10) && !fails(2, 10) && !fails(4, 20) && fails(4, 30));
    assert!(failed(&RestingFigure::of("scale-up")) > 0);
}

#[test]
fn the_crash_of_a_single_server_stops_everything_whatever_its_cores() {
    for figure in RestingFigure::at_ends("scale-up") {
        let server = nodes(&figure, "servers")[0];
        let crash = serde_json::json!({ "at_ms": 0, "do": "crash", "node": server.0 });
        let mut crashed = figure.scenario().clone();
        let crash = action_from_value(&crash, &crashed, "").unwrap();
        crashed.script.push(crash);
        let requests = Requests::of(&*run_until(&crashed, Time::NEVER));
        assert!(requests.failed > 0 && requests.answered == 0);
    }
}

#[test]
fn the_first_figure_goes_on_without_a_server() {
    let figure = RestingFigure::of("").pressed().unwrap();
    assert_eq!((crashes(&figure, "servers"), failed(&figure)), (1, 0));
}

#[test]
fn a_write_at_the_origin_makes_the_answers_of_caches_stale() {
    assert_eq!(RestingFigure::of("stale").metric("stale"), 0.0);
    assert!(
        RestingFigure::of("stale")
            .pressed()
            .unwrap()
            .metric("stale")
            > 0.0
    );
}

#[test]
fn the_user_sees_one_image_only_if_the_system_chooses() {
    let [named, chosen] = RestingFigure::at_ends("one-image");
    assert!(named.sentence().contains("each runs its own system"));
    assert!(chosen.sentence().contains("single system image"));
}

#[test]
fn spare_servers_close_the_gaps_although_none_is_better() {
    let [one, many] = RestingFigure::at_ends("availability");
    let untouched = RestingFigure::of("availability");
    let answered = [&one, &untouched, &many].map(|own| own.metric("service_availability"));
    assert!(answered[0] < 0.8 && answered[2] > 0.97, "{answered:?}");
    assert!(answered.is_sorted_by(|less, more| less < more));
    assert!(crashes(&many, "servers") > crashes(&one, "servers"));
    for figure in [&one, &untouched, &many] {
        assert!(figure.metric("availability") < 0.8);
    }
}

#[test]
fn a_nearby_cache_answers_sooner_and_can_be_stale() {
    let [none, all] = RestingFigure::at_ends("caching");
    let last_waits = |figure: &RestingFigure| {
        let world = figure.finished();
        let last = |client: NodeId| {
            let request = world.event_log().requests[client.index()].last().unwrap();
            request.end().unwrap().since(request.at)
        };
        Vec::from_iter(nodes(figure, "clients").into_iter().map(last))
    };
    let nearest_origin = last_waits(&none).into_iter().min().unwrap();
    let furthest_cache = last_waits(&all).into_iter().max().unwrap();
    assert!(furthest_cache.times(4) < nearest_origin);
    let stale = |figure| measure(&*variant(figure, "reads_per_mille", "700"), "stale");
    assert!(stale(&none) == 0.0 && stale(&all) > 0.0);
}

#[test]
fn a_request_pays_for_the_distance_only_before_the_first_copy_and_after_its_expiry() {
    let [_, all] = RestingFigure::at_ends("caching");
    let world = all.finished();
    let lifetime = all.scenario().settings.span("ttl_ms").unwrap();
    let wait = |request: &RequestRecord| request.end().unwrap().since(request.at);
    for client in nodes(&all, "clients") {
        let requests = &world.event_log().requests[client.index()];
        let shown = wait(requests.last().unwrap());
        let slow = Vec::from_iter(requests.iter().filter(|request| wait(request) > shown));
        let [first, again] = slow[..] else {
            panic!("{slow:?}");
        };
        assert!(*first == requests[0] && again.end().unwrap().since(first.at) >= lifetime);
        assert!(all.metric("latency_mean_ms") > shown.ms());
    }
}

#[test]
fn a_comparison_does_not_repeat_the_sentence() {
    let [none, _] = RestingFigure::at_ends("caching");
    assert!(none.sentence().ends_with("178 ms on average."));
    assert_eq!(none.change(), "Before: 72 ms.");
}

#[test]
fn the_outage_of_the_only_provider_is_yours() {
    let [one, two] = RestingFigure::at_ends("delegation");
    for figure in [&one, &two] {
        let crashed = [crashes(figure, "servers"), crashes(figure, "providers")];
        assert_eq!(crashed, [0, 1]);
    }
    let crash = one.scenario().script[0].at;
    let world = one.finished();
    let later = Vec::from_iter(issued_requests(&*world).filter(|own| own.at >= crash));
    assert!(!later.is_empty() && later.iter().all(|own| own.failed.is_some()));
    assert_eq!(failed(&two), 0);
}

#[test]
fn more_datanodes_finish_sooner_until_each_block_has_its_own() {
    let untouched = RestingFigure::of("hadoop");
    let [first, last] = untouched.ends("n").map(|end| end.parse::<u16>().unwrap());
    let time = |count| {
        let world = RestingFigure::at("hadoop", count).finished();
        Requests::of(&*world).slowest.unwrap().0.ms()
    };
    let times = Vec::from_iter((first..=last).map(time));
    assert!(times[0] > 2.0 * times[times.len() - 1], "{times:?}");
    let gains = Vec::from_iter(times.windows(2).map(|pair| pair[0] - pair[1]));
    let last_gain = gains[gains.len() - 1];
    assert!(
        gains[0] > 0.0 && last_gain.abs() < gains[0] / 10.0,
        "{gains:?}"
    );
}

#[test]
fn idle_machines_take_on_work_once_the_system_chooses() {
    let [named, chosen] = RestingFigure::at_ends("operating-systems");
    let busy = |figure: &RestingFigure| {
        let is_busy = |server: &NodeId| figure.world(|world| world.node_status(*server).load.0 > 0);
        nodes(figure, "servers").into_iter().filter(is_busy).count()
    };
    assert_eq!([busy(&named), busy(&chosen)], [1, 3]);
    assert!(failed(&named) > 0 && failed(&chosen) == 0);
    assert!(named.sentence().contains("network operating system"));
    assert!(chosen.sentence().contains("distributed operating system"));
}

#[test]
fn no_request_gets_through_a_failed_network_however_many_servers_run() {
    let failures = RestingFigure::at_ends("network-failure").map(|figure| {
        let outage = &figure.scenario().script[0];
        let during = outage.at..outage.until.unwrap();
        let world = figure.finished();
        for request in issued_requests(&*world) {
            assert!(!during.contains(&request.at) || request.failed.is_some());
        }
        assert!(during.contains(&figure.now()));
        assert!(Requests::of(&*world).last_response > Some(during.end));
        assert_eq!(
            crashes(&figure, "servers") + crashes(&figure, "balancers"),
            0
        );
        let with_more = Requests::of(&*variant(&figure, "n", "8")).failed;
        assert_eq!(with_more, failed(&figure));
        failed(&figure)
    });
    assert!(0 < failures[0] && failures[0] < failures[1]);
}

#[test]
fn a_quicker_repair_raises_the_availability_and_not_the_reliability() {
    // Measure the share of the time that a server is up, and its mean time between failures.
    let measures = |figure: &RestingFigure, server: u16| {
        let status = figure.world(|world| world.node_status(NodeId(server)));
        let up = Span(figure.now().0 - status.down.0).ms();
        (up / figure.now().ms(), up / f64::from(status.crashes))
    };
    let untouched = RestingFigure::of("reliability");
    let [often, seldom] = [0, 1].map(|server| measures(&untouched, server));
    assert!((often.0 - seldom.0).abs() < 0.01 && 5.0 * often.1 < seldom.1);
    let [quick, slow] = RestingFigure::at_ends("reliability").map(|figure| {
        assert_eq!(measures(&figure, 1), seldom);
        measures(&figure, 0)
    });
    assert!(quick.0 > seldom.0 + 0.05 && slow.0 < seldom.0 - 0.05);
    assert!((quick.1 / slow.1 - 1.0).abs() < 0.25 && 5.0 * quick.1 < seldom.1);
}
