//! Tests that an ending is what the quorum's size or the capacity predicts, and names its real
//! cause.

use super::demos::demos;
use super::experiments::{finished, opening, paused};
use super::*;
use crate::action::{Edit, Navigation};
use crate::edit::by_hand::offers;
use crate::edit::experiments::fitting;
use crate::edit::sliders::{Move, Sliders};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::declarations::demo::{self, Demo};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices;
use quorumscope_engine::world::issued_requests;
use quorumscope_explain::outcome::{self, Grade};
use quorumscope_systems::{self as systems, presets};

/// Returns the opening run after a move of the sliders for n and f.
fn with_traitors(nodes: u16, traitors: usize) -> Scenario {
    let moved = |run: &Scenario, change| Sliders::default().moved(run, &change).unwrap().scenario;
    let resized = moved(&opening("pbft"), Move::Size(nodes));
    moved(&resized, Move::Traitors(traitors))
}

fn assert_lie_costs_one_view_change(sizes: impl Iterator<Item = u16>) {
    let mut wrong = Vec::new();
    for nodes in sizes {
        let bound = usize::from(nodes - 1) / 3;
        for traitors in 1..usize::from(nodes) {
            let world = finished(&with_traitors(nodes, traitors));
            let grade = outcome::explain_blocking(&*world).unwrap().grade();
            let honest = (0..nodes)
                .map(NodeId)
                .filter(|node| world.node_status(*node).honest);
            let view = honest.map(|node| world.summary(node).round).max().unwrap();
            let is_right = if traitors <= bound {
                grade == Grade::Good && view <= 1
            } else {
                grade != Grade::Good
            };
            wrong.extend((!is_right).then(|| format!("n={nodes} f={traitors}: {grade:?}, {view}")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn a_lying_primary_costs_one_view_change_and_too_many_traitors_are_never_green() {
    assert_lie_costs_one_view_change(4..=10);
}

#[test]
#[ignore = "slow tier"]
fn a_lying_primary_costs_one_view_change_in_large_clusters() {
    assert_lie_costs_one_view_change(11..=31);
}

#[test]
fn an_ending_beyond_the_bound_names_the_bound() {
    for (nodes, traitors) in [(4, 2), (4, 3), (7, 3), (7, 5), (7, 6), (10, 9)] {
        let mut page = Page::open(&format!("?n={nodes}&latency=40&autoplay=1"));
        page.act(Action::Edit(Edit::moving(
            "traitors",
            Move::Traitors(traitors),
        )));
        page.story();
        let caption = crate::view::caption::choose(&page.state.view);
        let ending = caption.text + &caption.why.unwrap_or_default();
        assert!(
            ending.contains("tolerate only"),
            "{nodes}, {traitors}: {ending}"
        );
        let is_alone = traitors + 1 == nodes;
        assert_eq!(ending.contains("No two honest"), is_alone, "{ending}");
    }
}

/// Plays to the end, and presses a button.
fn press_at_end(page: &mut Page, title: &str) {
    page.story();
    let mut offered = fitting(&page.state.view.scenario).into_iter();
    let experiment = offered.find(|experiment| experiment.title == title);
    page.act(Change::Experiment(experiment.expect(title)));
}

/// Returns how many requests follow the last fault, and how many of them come per second.
fn load_after_fault(run: &Scenario) -> (usize, f64) {
    let fault = run
        .script
        .iter()
        .rfind(|action| action.is_failure())
        .unwrap();
    let world = finished(run);
    let times = issued_requests(&*world).map(|request| request.at);
    let later = Vec::from_iter(times.filter(|at| *at >= fault.at));
    let span = later
        .iter()
        .max()
        .unwrap()
        .since(*later.iter().min().unwrap());
    (later.len(), (later.len() - 1) as f64 * 1000.0 / span.ms())
}

fn scaling() -> &'static Demo {
    demo::find_demo(&presets::find("scaling").unwrap().scenario()).unwrap()
}

#[test]
fn after_each_crash_requests_fail_exactly_if_the_capacity_is_below_the_load() {
    for is_at_end in [true, false] {
        let mut page = Page::of_demo(scaling());
        page.set(scaling(), 0, 4);
        for servers in [3, 2, 1] {
            let title = "Crash one of four servers";
            if is_at_end {
                page.finish(Navigation::Seek(page.state.view.scenario.until));
            }
            press_at_end(&mut page, title);
            let run = (*page.state.view.scenario).clone();
            let world = finished(&run);
            let failed = Requests::of(&*world).failed;
            let ending = super::experiments::ending(world.scenario());
            assert_eq!(failed > 0, 5 * servers < 14, "{servers}: {ending}");
            assert_eq!(ending.contains("cannot keep up"), failed > 0, "{ending}");
            for rate in [8, 14, 40] {
                let (count, actual) = load_after_fault(&scaling().sliders[2].with(&run, rate));
                assert!(count >= 55, "{servers}, {rate}: {count}");
                assert!(
                    (actual / f64::from(rate) - 1.0).abs() < 0.1,
                    "{rate}: {actual}"
                );
            }
        }
    }
}

#[test]
fn an_overload_is_not_blamed_for_the_failures_of_an_earlier_outage() {
    let preset = presets::find("scaling").unwrap().scenario();
    let mut document = scaling().sliders[0].with(&preset, 3).to_value();
    document["until_ms"] = json!(25_000);
    document["script"] = json!([
        { "do": "crash", "node": 0 },
        { "at_ms": 9_000, "do": "restart", "node": 0 },
        { "at_ms": 12_000, "do": "request", "per_client": 15 },
        { "at_ms": 12_000, "do": "crash", "node": 1 },
    ]);
    let ending = super::experiments::ending(&Scenario::from_value(&document).unwrap());
    assert!(ending.contains("requests failed"), "{ending}");
    assert!(!ending.contains("cannot keep up"), "{ending}");
}

#[test]
fn a_load_balancer_is_not_blamed_for_the_failures_of_an_earlier_server_crash() {
    let preset = presets::find("scaling").unwrap().scenario();
    let mut document = scaling().sliders[0].with(&preset, 3).to_value();
    document["until_ms"] = json!(25_000);
    document["script"] = json!([
        { "do": "crash", "node": 1 },
        { "at_ms": 12_000, "do": "request", "per_client": 15 },
        { "at_ms": 12_000, "do": "crash", "node": 0 },
    ]);
    let ending = super::experiments::ending(&Scenario::from_value(&document).unwrap());
    assert!(ending.contains("requests failed"), "{ending}");
    assert!(!ending.contains("needs the load balancer"), "{ending}");
}

#[test]
fn in_every_demo_the_load_keeps_its_rate_after_a_late_crash() {
    let mut tested = 0;
    for demo in demos() {
        let mut page = Page::of_demo(demo);
        let run = Rc::clone(&page.state.view.scenario);
        let is_open_loop = run.workload.name("arrivals") == Some("even");
        let Some(rate) = run.workload.number("rate_per_s").filter(|_| is_open_loop) else {
            continue;
        };
        page.finish(Navigation::Seek(run.until));
        let crash = offers(NodeId(0), &run, None).remove(0);
        page.act(Change::ByHand(crash.intervention));
        let (count, actual) = load_after_fault(&page.state.view.scenario);
        let is_kept = count >= 8 && (actual / rate as f64 - 1.0).abs() < 0.1;
        assert!(is_kept, "{}: {count} at {actual} /s", demo.name);
        tested += 1;
    }
    assert!(tested >= 4);
}

#[test]
#[ignore = "slow tier"]
fn without_a_fault_no_position_of_a_demos_sliders_fails_for_an_unnamed_cause() {
    let mut wrong = Vec::new();
    for demo in demos() {
        let mut calm = presets::find(demo.name).unwrap().scenario();
        calm.script.clear();
        let sliders = demo.sliders.iter().enumerate();
        let positions =
            Vec::from_iter(sliders.flat_map(|(index, slider)| {
                slider.values.iter().map(move |value| (index, *value))
            }));
        for &(first, one) in &positions {
            for &(second, other) in positions.iter().filter(|(index, _)| *index > first) {
                let run = demo.sliders[second].with(&demo.sliders[first].with(&calm, one), other);
                if crate::edit::setup::check(&run).is_err() {
                    continue;
                }
                let world = finished(&run);
                let requests = Requests::of(&*world);
                let ending = super::experiments::ending(world.scenario());
                let bound = systems::bound(&run);
                let is_overloaded = bound.is_some_and(|bound| !bound.holds);
                let is_named = ending.contains("waits only")
                    || is_overloaded && ending.contains("cannot keep up");
                if requests.answered < requests.asked && !is_named {
                    wrong.push(format!(
                        "{} {first}={one} {second}={other}: {ending}",
                        demo.name
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_typed_latency_that_outlasts_a_timeout_is_named() {
    for (link, ending) in [
        (
            "scaling&n=3&latency=120",
            "A health check takes 240 ms, but the load balancer waits only 200 ms",
        ),
        (
            "availability&n=4&latency=90",
            "A request takes 410 ms, but a client waits only 400 ms",
        ),
        (
            "provider&latency=140",
            "A call takes 330 ms, but the server waits only 300 ms",
        ),
    ] {
        let page = Page::open(&format!("?preset={link}"));
        let told = super::experiments::ending(&page.state.view.scenario);
        assert!(told.starts_with(ending), "{told}");
    }
}

#[test]
fn only_a_users_program_resumes_with_its_timers() {
    for system in systems::LISTED {
        let run = paused(&opening(system.name)).state.view.scenario.clone();
        let mut all = offers(NodeId(0), &run, None).into_iter();
        let pause = all.find(|offer| offer.fault == names::PAUSE).unwrap();
        let crate::edit::by_hand::Intervention::Inject(entries) = pause.intervention else {
            panic!("{}", system.name);
        };
        assert_eq!(entries[0]["first"] == "timers", run.spec.is_programmable());
    }
}

#[test]
fn the_headline_and_the_violation_name_the_same_lost_block() {
    let mut page = Page::open("?preset=parallelism&n=3&replication=1&autoplay=1");
    press_at_end(&mut page, "Crash a DataNode");
    let world = finished(&page.state.view.scenario);
    let mut violated = world.properties().iter().filter(|status| !status.holds());
    let block = violated.next().unwrap().witnesses[0].sequence;
    let headline = quorumscope_engine::analysis::situation::obstacle(&*world).unwrap();
    let named = format!("Block {block}, the input of map 3,");
    assert!(headline.full.contains(&named), "{}", headline.full);
}

#[test]
fn a_timeout_is_called_too_short_for_the_latency_and_not_for_a_loss() {
    let slow = json!({ "latency": { "model": "constant", "ms": 400 } });
    let mut both = slow.clone();
    both["script"] = json!([{ "do": "cut", "kinds": ["reply"], "until_ms": 2000 }]);
    for (run, title) in [
        (
            address::read("?protocol=pbft&loss=10").unwrap().scenario,
            "Running leader replaced",
        ),
        (Scenario::from_value(&slow).unwrap(), "Timeout too short"),
        (Scenario::from_value(&both).unwrap(), "Timeout too short"),
    ] {
        let outcome = outcome::explain_blocking(&*finished(&run)).unwrap();
        assert_eq!(outcome.kind(), outcome::OutcomeKind::TimeoutTooShort);
        assert_eq!(outcome.title(), title);
    }
}

#[test]
fn a_count_at_a_demos_first_violation_is_dated_at_the_end_of_its_run() {
    let mut page = Page::open("?preset=caching&edges=3");
    press_at_end(&mut page, "Write at the origin");
    let caption = |page: &Page| page.state.view.caption.as_ref().unwrap().text.clone();
    page.story();
    assert_eq!(caption(&page), "A read gets an outdated copy.");
    page.finish(Navigation::End);
    let dated = caption(&page);
    assert!(
        dated.starts_with("At ") && dated.contains("outdated copy"),
        "{dated}"
    );
}

#[test]
fn a_demos_ending_that_stays_true_has_no_time_beside_that_of_the_verdict() {
    let mut run = presets::find("parallelism").unwrap().scenario().to_value();
    run["script"] = serde_json::json!([{ "at_ms": 2000, "do": "crash", "node": 1 }]);
    let mut page = paused(&Scenario::from_value(&run).unwrap());
    page.finish(Navigation::End);
    assert!(page.state.view.verdict().violation.is_some());
    assert_eq!(
        page.state.view.caption.as_ref().unwrap().text,
        "Without a DataNode, the job cannot finish."
    );
}

#[test]
fn the_last_messenger_of_an_exchange_without_acknowledgements_is_the_order() {
    let mut page = Page::open("?preset=armies-all-arrive&acks=0");
    press_at_end(&mut page, "Lose the last messenger");
    page.finish(Navigation::End);
    let caption = &page.state.view.caption.as_ref().unwrap().text;
    assert!(caption.contains("His order was lost"), "{caption}");
}

#[test]
fn a_ring_that_is_still_split_has_a_result_and_no_recovery() {
    use outcome::story::{self, BeatRole};
    for (fault, part) in [("isolate", BeatRole::Result), ("crash", BeatRole::Recovery)] {
        let script = json!([{ "at_ms": 1000, "do": fault, "node": 2 }]);
        let run = Scenario::from_value(&json!({ "protocol": "chord", "script": script })).unwrap();
        let stories = slices::finish(story::stories_of(&run));
        assert_eq!(stories[0].beats.last().unwrap().part, part, "{fault}");
    }
}

#[test]
fn servers_that_crash_at_random_are_not_said_to_carry_on() {
    let mut document = presets::find("availability").unwrap().scenario().to_value();
    document["cast"]["servers"] = json!(4);
    let crash = json!({ "at_ms": 9000, "do": "crash", "node": 2 });
    document["script"].as_array_mut().unwrap().push(crash);
    let run = Scenario::from_value(&document).unwrap();
    let account = quorumscope_explain::account::build(&run, Default::default());
    let said = slices::finish(account).point.sentence;
    assert!(said.contains("crashes among 4 servers"), "{said}");
}
